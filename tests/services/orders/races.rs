//! Race test: a thousand orders whose payment arrives just as their deadline passes.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use domain::OrderStatus;
use events::Draft;
use orders::OrdersConfig;
use testkit::eventually;
use uuid::Uuid;

use crate::orders::support::{Checkout, SOON, Shop, default_config};

const ORDERS: usize = 400;
const AT_ONCE: usize = 50;
/// The number of extra orders that are paid clearly in time, and of those paid clearly too late.
const CLEAR: usize = 25;

/// Returns the sorted types of the events published for each order.
async fn event_types_by_order(shop: &Shop) -> BTreeMap<String, Vec<String>> {
    let sql = "SELECT aggregate_id::text AS id, array_agg(event_type ORDER BY event_type) AS types FROM orders.events
               WHERE event_type NOT IN ('OrderPlaced', 'PaymentRequested') GROUP BY aggregate_id";
    let rows = shop.owner.query(sql, &[]).await.unwrap();
    rows.iter().map(|row| (row.get("id"), row.get("types"))).collect()
}

fn ids(orders: &[Checkout]) -> Vec<Uuid> {
    orders.iter().map(|it| it.id().uuid()).collect()
}

/// Waits until the query returns the expected number of orders.
async fn counts(shop: &Shop, sql: &str, wanted: usize) {
    eventually(3 * SOON, || async {
        let found = shop.number(sql).await;
        if found == wanted as i64 { Ok(()) } else { Err(format!("{found} orders instead of {wanted}: {sql}")) }
    })
    .await;
}

/// Pays some orders long after their deadline, and some long before.
async fn pay_clearly(shop: &Shop, late: &[Checkout], in_time: &[Checkout]) {
    let set = "UPDATE orders.saga_states SET expires_at = now() + $2::float8 * interval '1 second'
               WHERE order_id = ANY ($1)";
    shop.owner.execute(set, &[&ids(in_time), &3_600.0]).await.unwrap();
    shop.owner.execute(set, &[&ids(late), &0.0]).await.unwrap();
    counts(shop, "SELECT count(*) FROM orders.orders WHERE status = 'FAILED'", CLEAR).await;
    shop.deliver_events(late.iter().chain(in_time).map(Checkout::processed).collect()).await;
}

/// The reservation's expiry is the saga's deadline. Whichever comes first decides; the other changes nothing.
#[tokio::test]
async fn payments_that_race_their_deadline_are_confirmed_or_refunded() {
    // No service replies, and no request is repeated.
    let hour = Duration::from_secs(3600);
    let config = OrdersConfig { compensation_delay: hour, compensation_delay_max: hour, ..default_config() };
    let shop = Shop::watched(config).await;
    let other = shop.replica();
    shop.consume(&other);
    shop.watch(&other);
    let orders: Vec<Checkout> = (0..ORDERS + 2 * CLEAR).map(|_| shop.cart()).collect();
    let drafts_for = |build: fn(&Checkout) -> Draft| orders.iter().map(build).collect::<Vec<_>>();
    shop.deliver_events(drafts_for(Checkout::initiated)).await;
    shop.deliver_events(drafts_for(Checkout::reserved)).await;
    let (racing, clear) = orders.split_at(ORDERS);
    let (late, in_time) = clear.split_at(CLEAR);
    pay_clearly(&shop, late, in_time).await;
    let mut takes = Duration::from_millis(100);
    for round in racing.chunks(AT_ONCE) {
        let (begun, ids) = (Instant::now(), ids(round));
        // Each deadline is random, within the time that the previous round of payments took.
        let sql = "UPDATE orders.saga_states SET expires_at = now() + random() * $2::float8 * interval '1 second'
                   WHERE order_id = ANY ($1)";
        shop.owner.execute(sql, &[&ids, &takes.as_secs_f64()]).await.unwrap();
        shop.deliver_events(round.iter().map(Checkout::processed).collect()).await;
        takes = begun.elapsed();
    }
    counts(&shop, "SELECT count(*) FROM orders.orders WHERE status NOT IN ('CONFIRMED', 'FAILED')", 0).await;
    shop.wait_until_idle().await;

    for (orders, status) in [(late, OrderStatus::Failed), (in_time, OrderStatus::Confirmed)] {
        for order in orders {
            assert_eq!(shop.status(order).await, status);
        }
    }
    let statuses = shop.owner.query("SELECT id::text, status FROM orders.orders", &[]).await.unwrap();
    let published = event_types_by_order(&shop).await;
    let mut confirmed = 0;
    for row in &statuses {
        let (id, status): (String, String) = (row.get("id"), row.get("status"));
        let expected: &[&str] = match status.as_str() {
            "CONFIRMED" => &["OrderConfirmed"],
            _ => &["OrderFailed", "RefundRequested"],
        };
        assert_eq!(published[&id], expected, "order {id} is {status}");
        confirmed += usize::from(status == "CONFIRMED");
    }
    println!("{confirmed} of {} orders were paid in time", statuses.len());
    assert_eq!(statuses.len(), orders.len());
}
