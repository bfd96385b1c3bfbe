//! Tests of the deletion of finished checkouts with their carts, and of abandoned carts.

use std::time::Duration;

use cart::CartConfig;
use cart_client::{CartApi, CartStatus};
use domain::{CartId, OrderStatus};
use events::{CartCheckoutInitiated, OrderConfirmed, ReopenRequested};

use crate::cart::support::{Shop, checkout, default_config, refusal};

fn confirmed(begun: &CartCheckoutInitiated) -> OrderConfirmed {
    OrderConfirmed {
        order_id: begun.order_id,
        user_id: begun.user_id,
        cart_id: begun.cart_id,
        statuses: vec![OrderStatus::Confirmed],
        lines: begun.lines.clone(),
        total: begun.total,
        discounts: Vec::new(),
        test: false,
    }
}

fn reopen(begun: &CartCheckoutInitiated) -> ReopenRequested {
    let CartCheckoutInitiated { order_id, user_id, cart_id, .. } = *begun;
    ReopenRequested { order_id, user_id, cart_id, statuses: vec![OrderStatus::Failed] }
}

#[tokio::test]
async fn pruning_deletes_finished_checkouts_and_their_ordered_carts() {
    let shop = Shop::open_with(CartConfig { kept_days: 0, ..default_config() }).await;
    let (ada, product) = (shop.shopper(), shop.product("12.50").await);
    let open = shop.cart_with(&ada, product, 1).await;
    let undecided = shop.carts.checkout(&ada, open.id, checkout()).await.expect("begun");
    let ordered = shop.cart_with(&ada, product, 1).await;
    let order = shop.carts.checkout(&ada, ordered.id, checkout()).await.expect("begun");
    shop.deliver_event(&confirmed(&order), 2).await;
    let returned = shop.cart_with(&ada, product, 3).await;
    let refused = shop.carts.checkout(&ada, returned.id, checkout()).await.expect("begun");
    shop.deliver_event(&reopen(&refused), 2).await;

    assert_eq!(shop.carts.prune_checkouts().await.expect("pruned"), 2);
    assert_eq!(shop.carts.prune_checkouts().await.expect("once"), 0);
    assert_eq!(refusal(shop.carts.get(&ada, ordered.id).await), "cart_not_found");
    assert_eq!(shop.number("SELECT count(*) FROM inventory_locks").await, 0);
    assert_eq!(shop.get(&ada, returned.id).await.items[0].quantity, 3, "a reopened cart is kept");
    let repeated = shop.carts.checkout(&ada, open.id, checkout()).await.expect("the same");
    assert_eq!(repeated, undecided, "a pending checkout is unchanged");

    // A late request to reopen a deleted cart still gets a reply; otherwise it would be retried for ever.
    shop.deliver_event(&reopen(&order), 3).await;
    assert_eq!(shop.recorded("CartReopened").await, 2);
}

#[tokio::test]
async fn carts_that_were_abandoned_long_ago_are_deleted() {
    let config = CartConfig { abandoned_after: Duration::from_secs(3600), kept_days: 30, ..default_config() };
    let shop = Shop::open_with(config).await;
    let (ada, product) = (shop.shopper(), shop.product("2.00").await);
    let owner = shop.testbed.owner().await;
    let left = async |days: i32| -> CartId {
        let cart = shop.cart_with(&ada, product, 1).await;
        let sql = "UPDATE cart.carts SET created_at = now() - interval '3 hours',
            updated_at = now() - interval '2 hours' WHERE id = $1";
        owner.execute(sql, &[&cart.id]).await.expect("aged");
        assert_eq!(shop.carts.abandon_idle_carts().await.expect("swept"), 1);
        let sql = "UPDATE cart.carts SET abandoned_at = now() - make_interval(days => $2) WHERE id = $1";
        owner.execute(sql, &[&cart.id, &days]).await.expect("aged");
        cart.id
    };
    let (old, young) = (left(31).await, left(29).await);
    assert_eq!(shop.carts.prune_abandoned().await.expect("pruned"), 1);
    assert_eq!(refusal(shop.carts.get(&ada, old).await), "cart_not_found");
    assert_eq!(shop.get(&ada, young).await.status, CartStatus::Abandoned);
}
