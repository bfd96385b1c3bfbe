//! A limited discount code under parallel checkouts, in two cart processes that are killed.

use futures_util::{StreamExt, stream};
use serde_json::json;
use service::Role;
use testkit::{eventually, reserve_ports};
use tokio::task::JoinSet;

use super::RECOVERY;
use crate::support::hosted::persist;
use crate::support::shop::is_ready;
use crate::support::{Client, Shop, Transport, oracle};

const LIMIT: usize = 10;
const ORDERS: usize = 200;

const BLOCKED: &str = "SELECT count(*) FROM pg_stat_activity
    WHERE datname = current_database() AND cardinality(pg_blocking_pids(pid)) > 0";

/// Retries a checkout until it is decided. Returns the order, or `None` if the code is used up.
async fn check_out(shopper: &Client, cart: &str, method: &str) -> Option<String> {
    let key = uuid::Uuid::new_v4().to_string();
    persist(|| async {
        let payload = shopper.try_checkout(cart, method, Some(&key)).await?;
        match payload["order"]["id"].as_str() {
            Some(order) => Ok(Some(order.to_owned())),
            None if payload["userErrors"][0]["code"] == "DISCOUNT_EXHAUSTED" => Ok(None),
            None => Err(payload.to_string()),
        }
    })
    .await
}

async fn wait_until(owner: &tokio_postgres::Client, count: &str, least: i64) {
    eventually(RECOVERY, || async {
        let found = oracle::count(owner, count).await;
        if found >= least { Ok(()) } else { Err(format!("{count}: {found}")) }
    })
    .await;
}

/// Starts a gateway whose cart service is on `port`, and returns its URL.
async fn gateway_to(shop: &mut Shop, port: &str) -> String {
    let first = shop.setting("CART_PORT").to_owned();
    shop.change_setting("CART_PORT", Some(port));
    let gateway = shop.another_gateway().await;
    shop.change_setting("CART_PORT", Some(&first));
    gateway
}

async fn start_second_cart(shop: &mut Shop, port: &str) {
    shop.start_replica_on("cart", port);
    is_ready("the second cart", &format!("http://127.0.0.1:{port}")).await;
}

#[tokio::test]
async fn exactly_ten_of_200_checkouts_get_a_code_and_unsold_orders_give_it_back() {
    let mut shop = Shop::in_processes(Transport::Postgres).await;
    let port = reserve_ports().start.to_string();
    start_second_cart(&mut shop, &port).await;
    let gateways = [shop.url("gateway"), gateway_to(&mut shop, &port).await];
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Sale", "20.00", 1_000).await;
    let code = admin.create_code("50", LIMIT).await;
    let shoppers = gateways.iter().cycle().take(ORDERS).map(|gateway| admin.signed_in(Role::User).at(gateway.clone()));
    let (product, code) = (&product, &code);
    let filling = stream::iter(shoppers).map(|shopper| async move {
        let cart = shopper.cart_with_code(product, code).await;
        (shopper, cart)
    });
    let carts: Vec<(Client, String)> = filling.buffer_unordered(8).collect().await;

    // The locked counter keeps all checkouts open, so that the first kill hits them before any use is taken.
    let (owner, blocker) = (shop.database.owner().await, shop.database.owner().await);
    blocker.batch_execute("BEGIN; SELECT FROM cart.discounts FOR UPDATE").await.expect("lock the counter");
    let mut checkouts = JoinSet::new();
    for (shopper, cart) in carts {
        checkouts.spawn(async move {
            let order = check_out(&shopper, &cart, "pm_card_visa").await;
            (shopper, cart, order)
        });
    }
    wait_until(&owner, BLOCKED, 2).await;
    shop.crash_replica("cart");
    start_second_cart(&mut shop, &port).await;
    blocker.batch_execute("ROLLBACK").await.expect("unlock the counter");
    wait_until(&owner, "SELECT count(*) FROM cart.redemptions", 1).await;
    shop.crash("cart");
    shop.start("cart");
    shop.ready().await;

    let (winners, losers): (Vec<_>, Vec<_>) =
        checkouts.join_all().await.into_iter().partition(|(.., order)| order.is_some());
    assert_eq!(winners.len(), LIMIT);
    oracle::holds(&shop, 0, RECOVERY).await;
    let discounted = "SELECT count(*) FROM orders.orders WHERE status = 'CONFIRMED' AND total = 10";
    assert_eq!(oracle::count(&owner, discounted).await, LIMIT as i64);
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM orders.orders").await, LIMIT as i64);
    admin.wait_for_uses(code, LIMIT).await;

    let (winner, _, order) = &winners[0];
    winner.mutate("CancelOrder", "", json!({"id": order})).await;
    admin.wait_for_uses(code, LIMIT - 1).await;
    for ((shopper, cart, _), (method, end)) in
        losers.iter().zip([("pm_card_chargeDeclined", "COMPENSATED"), ("pm_card_visa", "CONFIRMED")])
    {
        let order = check_out(shopper, cart, method).await.expect("a use was given back");
        assert_eq!(shopper.order_in(&order, &[end], RECOVERY).await["total"]["amount"], "10.00");
    }
    let (shopper, cart, _) = &losers[2];
    assert_eq!(check_out(shopper, cart, "pm_card_visa").await, None);
    oracle::holds(&shop, 0, RECOVERY).await;
}
