//! Batching tests: many orders in few transactions.

use domain::{OrderStatus, StockRefusal};
use events::Draft;
use testkit::eventually;

use crate::orders::support::{Checkout, SOON, Shop, default_config};

#[tokio::test]
async fn a_batch_has_the_same_effect_as_its_messages_one_by_one() {
    let shop = Shop::closed(default_config()).await;
    let orders: Vec<Checkout> = (0..60).map(|_| shop.cart()).collect();
    // Half of the orders were placed; the requests of the others were interrupted.
    for checkout in orders.iter().step_by(2) {
        shop.place(checkout).await;
    }
    for checkout in &orders {
        shop.publish(&checkout.initiated()).await;
    }
    shop.consume(&shop.orders);
    shop.wait_until_idle().await;
    expect(&shop, &orders, |_| OrderStatus::CartValidated).await;
    assert!(transactions(&shop).await <= 2, "they were written in batches");

    // Each event arrives twice, and some are replies to requests that were not sent yet.
    shop.deliver_events(drafts_for(&orders, |at, it| match at % 3 {
        0 => vec![it.reserved()],
        1 => vec![it.refused(StockRefusal::OutOfStock)],
        _ => vec![it.reserved(), it.reserved(), it.released()],
    }))
    .await;
    let failed = |at: usize| at % 3 == 1;
    expect(&shop, &orders, |at| if failed(at) { OrderStatus::Failed } else { OrderStatus::InventoryReserved }).await;

    shop.deliver_events(drafts_for(&orders, |at, it| match at % 3 {
        0 => vec![it.processed(), it.processed()],
        1 => vec![],
        _ => vec![it.declined(), it.partly_refunded()],
    }))
    .await;
    expect(&shop, &orders, |at| if at % 3 == 0 { OrderStatus::Confirmed } else { OrderStatus::Failed }).await;

    shop.deliver_events(drafts_for(&orders, |at, it| if at % 3 == 2 { vec![it.released()] } else { vec![] })).await;
    shop.deliver_events(drafts_for(
        &orders,
        |at, it| if at % 3 == 0 { vec![] } else { vec![it.reopened(), it.initiated()] },
    ))
    .await;
    expect(&shop, &orders, |at| if at % 3 == 0 { OrderStatus::Confirmed } else { OrderStatus::Compensated }).await;
    for (at, it) in orders.iter().enumerate() {
        let reservations = shop.reservation_statuses(it).await;
        let expected: &[&str] = match at % 3 {
            0 => &["committed", "committed"],
            1 => &[],
            _ => &["released", "released"],
        };
        assert_eq!(reservations, expected);
        let versions: Vec<i64> =
            shop.events_of(it).await.iter().map(|(_, event)| event["aggregate_version"].as_i64().unwrap()).collect();
        assert!(versions.is_sorted(), "{versions:?}");
        assert_eq!(versions.last(), Some(&shop.order(it).await.version));
    }
}

fn drafts_for(orders: &[Checkout], build: impl Fn(usize, &Checkout) -> Vec<Draft>) -> Vec<Draft> {
    orders.iter().enumerate().flat_map(|(at, it)| build(at, it)).collect()
}

async fn expect(shop: &Shop, orders: &[Checkout], status: impl Fn(usize) -> OrderStatus) {
    for (at, it) in orders.iter().enumerate() {
        assert_eq!(shop.status(it).await, status(at), "order {at}");
    }
}

/// Counts the transactions that last wrote the sagas.
async fn transactions(shop: &Shop) -> i64 {
    shop.number("SELECT count(DISTINCT xmin::text) FROM orders.saga_states").await
}

#[tokio::test]
async fn storing_the_same_orders_concurrently_does_not_deadlock() {
    let shop = Shop::closed(default_config()).await;
    let known = shop.cart();
    shop.place(&known).await;
    let mut orders = [shop.cart(), shop.cart()];
    orders.sort_by_key(Checkout::id);
    let store =
        "INSERT INTO orders.orders (id, user_id, cart_id, currency, subtotal, total, status, saga_correlation_id,
            payment_method, shipping_address)
        SELECT $1, user_id, gen_random_uuid(), currency, subtotal, total, status, gen_random_uuid(), payment_method,
            shipping_address
        FROM orders.orders WHERE id = $2";
    let other = shop.test.owner().await;
    other.batch_execute("BEGIN; SET LOCAL lock_timeout = '500ms'").await.unwrap();
    other.execute(store, &[&orders[0].id(), &known.id()]).await.unwrap();

    for checkout in orders.iter().rev() {
        shop.publish(&checkout.initiated()).await;
    }
    shop.consume(&shop.orders);
    let waiting =
        "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
    eventually(SOON, || async {
        if shop.number(waiting).await == 1 { Ok(()) } else { Err("no session is blocked".to_owned()) }
    })
    .await;
    other.execute(store, &[&orders[1].id(), &known.id()]).await.expect("the order is not stored yet");
    other.batch_execute("ROLLBACK").await.unwrap();
    shop.wait_until_idle().await;
    expect(&shop, &orders, |_| OrderStatus::CartValidated).await;
}

#[tokio::test]
async fn checkout_and_compensation_events_in_reverse_order_give_the_same_result() {
    let shop = Shop::open().await;
    let it = shop.cart();
    let all = || vec![it.reopened(), it.released(), it.declined(), it.reserved(), it.initiated()];
    shop.place(&it).await;
    // Early messages are dropped, so the other services reply again, as they do when a request is repeated.
    eventually(SOON, || async {
        shop.deliver_events(all()).await;
        let status = shop.status(&it).await;
        if status == OrderStatus::Compensated { Ok(()) } else { Err(status.to_string()) }
    })
    .await;
    let published = shop.event_types(&it).await;
    let expected =
        ["OrderPlaced", "PaymentRequested", "OrderFailed", "ReleaseRequested", "ReopenRequested", "OrderRolledBack"];
    assert_eq!(published, expected);
}
