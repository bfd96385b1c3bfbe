//! The limit on declined payments per network.

use std::time::Duration;

use events::CartCheckoutInitiated;
use orders::OrdersConfig;
use orders_client::{OrdersApi, PlaceOrder};
use service::{Caller, Quota, TokenKeys};

use crate::orders::support::{Checkout, Shop, default_config};

#[tokio::test]
async fn declines_block_only_new_card_payments_from_their_network_until_they_expire() {
    let declines = Quota { limit: 2, window: Duration::from_secs(600) };
    let shop = Shop::closed(OrdersConfig { declines, ..default_config() }).await;
    shop.consume(&shop.orders);
    let keys = TokenKeys::new("a secret of at least thirty-two bytes", None).unwrap();
    let shopper_at = |address: &str| {
        let it = Checkout::new().0;
        let address_signer = Some(keys.address_signer().clone());
        let caller = Caller { address: address.parse().ok(), address_signer, ..shop.user(it.user_id) };
        (shop.cart_of(Checkout(CartCheckoutInitiated { network: caller.network(), ..it })), caller)
    };
    let [paid, first, second, late] = ["192.0.2.1"; 4].map(shopper_at);
    for ((it, caller), outcome) in
        [(&paid, paid.0.processed()), (&first, first.0.declined()), (&second, second.0.declined())]
    {
        shop.orders.place(caller, it.input()).await.unwrap();
        for event in [it.initiated(), it.reserved(), outcome] {
            shop.deliver_events(vec![event]).await;
        }
    }
    assert_eq!(shop.number("SELECT count(network) FROM orders.orders").await, 0, "decided orders keep no network");

    let replica = shop.replica();
    let refused = replica.place(&late.1, late.0.input()).await.unwrap_err();
    assert_eq!((refused.status.as_u16(), &*refused.code), (429, "too_many_declined_payments"));
    assert!(!shop.checkout_was_called(&late.0));
    for (it, caller) in [paid, shopper_at("192.0.2.2")] {
        assert_eq!(replica.place(&caller, it.input()).await.unwrap().id, it.id());
    }
    let (it, caller) = shopper_at("192.0.2.1");
    replica.place(&caller, PlaceOrder { payment_method: "bank_transfer".to_owned(), ..it.input() }).await.unwrap();

    let expire = "UPDATE orders.declined_payments SET expires_at = now() WHERE order_id = $1";
    shop.owner.execute(expire, &[&first.0.id()]).await.unwrap();
    shop.replica().place(&late.1, late.0.input()).await.unwrap();
}
