//! Cancellation safety: clients disconnect at every await point of a request. The pool has one connection, so any
//! leftover state would reach the next request.

use axum::Router;
use serde_json::json;
use service::Caller;
use testkit::{eventually, polled};

use crate::orders::support::{Checkout, SOON, Shop, TestResponse, default_config, send_request, with_key};

async fn place(app: &Router, caller: &Caller, it: &Checkout) -> TestResponse {
    let body = json!({ "cart_id": it.0.cart_id, "payment_method": it.0.payment_method,
        "shipping_address": it.0.shipping_address });
    send_request(app.clone(), Some(caller), "POST", "/orders", Some(body)).await
}

/// Counts the rows of an order, its saga and its lines in one snapshot.
async fn stored(shop: &Shop, it: &Checkout) -> [i64; 3] {
    let sql = "SELECT (SELECT count(*) FROM orders.orders WHERE id = $1) AS orders,
                      (SELECT count(*) FROM orders.saga_states WHERE order_id = $1) AS sagas,
                      (SELECT count(*) FROM orders.order_items WHERE order_id = $1) AS lines";
    let row = shop.owner.query_one(sql, &[&it.id()]).await.unwrap();
    ["orders", "sagas", "lines"].map(|column| row.get(column))
}

/// Waits until no transaction is open.
async fn wait_for_no_transaction(shop: &Shop, after: &str) {
    let sql = "SELECT count(*) FROM pg_stat_activity
               WHERE datname = current_database() AND state LIKE 'idle in transaction%'";
    eventually(SOON, || async {
        match shop.number(sql).await {
            0 => Ok(()),
            open => Err(format!("{after}: {open} open transactions")),
        }
    })
    .await;
}

async fn disconnect_at_every_await(shop: &Shop, caller_of: impl Fn(&Checkout) -> Caller) {
    let app = shop.app_over_a_pool_of_one();
    for times in 0.. {
        let it = shop.cart();
        let caller = caller_of(&it);
        let response = polled(times, place(&app, &caller, &it)).await;
        let after = format!("hung up after {times} polls");
        let found = stored(shop, &it).await;
        assert!(matches!(found, [0, 0, 0] | [1, 1, 2]), "{after}: incomplete order, {found:?}");
        wait_for_no_transaction(shop, &after).await;

        let again = place(&app, &caller, &it).await;
        assert_eq!(again.status, 202, "{after}: {:?}", again.json());
        assert_eq!(again.json()["id"], it.id().to_string(), "{after}");
        assert_eq!(stored(shop, &it).await, [1, 1, 2], "{after}");
        if let Some(first) = response {
            assert_eq!(first.json()["id"], again.json()["id"]);
            assert!(times > 2, "expected disconnects at several awaits, got {times}");
            return;
        }
    }
}

#[tokio::test]
async fn a_client_disconnect_at_any_await_leaves_a_complete_order_or_none() {
    let shop = Shop::closed(default_config()).await;
    disconnect_at_every_await(&shop, |it| shop.user(it.0.user_id)).await;
    disconnect_at_every_await(&shop, |it| with_key(&shop.user(it.0.user_id), &it.id().to_string())).await;
}
