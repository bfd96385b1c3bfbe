//! Watchdog tests: deadlines pass without a reply.

use std::time::Duration;

use domain::OrderStatus;
use orders::OrdersConfig;
use orders::checkout::saga::MAX_ASKED;
use orders_client::{OrdersApi, SagaFilter, ShipOrder};
use service::PageQuery;
use testkit::eventually;

use crate::orders::support::{Checkout, SOON, Shop, default_config, refusal};

async fn wait_for(shop: &Shop, it: &Checkout, status: &str) {
    eventually(SOON, || async {
        let now = shop.saga(it).await.saga.status;
        if now == status { Ok(()) } else { Err(format!("{now}, not {status}")) }
    })
    .await;
}

#[tokio::test]
async fn an_expired_deadline_fails_the_order_and_compensates_possible_effects() {
    let shop = Shop::watched(default_config()).await;
    for (status, pending) in [
        (OrderStatus::Pending, vec!["REOPEN"]),
        (OrderStatus::CartValidated, vec!["RELEASE", "REOPEN"]),
        (OrderStatus::InventoryReserved, vec!["REFUND", "RELEASE", "REOPEN"]), // the payment may have succeeded
    ] {
        let it = shop.order_in(status).await;
        shop.expire_deadline(&it).await;
        wait_for(&shop, &it, "FAILED").await;
        let (order, saga) = (shop.order(&it).await, shop.saga(&it).await);
        assert_eq!((order.status, order.failure_code.as_deref()), (OrderStatus::Failed, Some("EXPIRED")));
        assert_eq!(saga.saga.owed, pending, "{status}");
        let failed = saga.timeline.iter().find(|entry| entry.event == "OrderFailed").unwrap();
        assert_eq!(failed.detail.as_deref(), Some("EXPIRED"));
    }
}

#[tokio::test]
async fn deadlines_come_from_the_configuration() {
    let config = OrdersConfig {
        reservation_deadline: Duration::from_millis(20),
        compensation_delay: Duration::from_millis(1),
        compensation_delay_max: Duration::from_millis(2),
        ..default_config()
    };
    let shop = Shop::watched(config).await;
    let it = shop.cart();
    shop.place(&it).await;
    wait_for(&shop, &it, "STUCK").await;
    assert_eq!(shop.order(&it).await.failure_code.as_deref(), Some("EXPIRED"));
    shop.wait_until_idle().await;
    let published = shop.event_types(&it).await;
    assert_eq!(
        published.len(),
        1 + usize::from(MAX_ASKED),
        "expected one failure and {MAX_ASKED} attempts: {published:?}"
    );
}

/// After an outage, the reply may still be waiting in a queue.
#[tokio::test]
async fn deadlines_are_enforced_only_after_the_startup_grace_period() {
    const HEARING: Duration = Duration::from_millis(500);
    let config = OrdersConfig { watch_interval: Duration::from_millis(10), hearing_time: HEARING, ..default_config() };
    let shop = Shop::closed(config).await;
    shop.consume(&shop.orders);
    let it = shop.order_in(OrderStatus::InventoryReserved).await;
    shop.expire_deadline(&it).await;
    let begun = std::time::Instant::now();
    shop.watch(&shop.orders);
    wait_for(&shop, &it, "FAILED").await;
    assert!(begun.elapsed() >= HEARING, "{:?}", begun.elapsed());
}

#[tokio::test]
async fn resting_states_have_no_deadline() {
    let shop = Shop::watched(default_config()).await;
    use OrderStatus::{Cancelled, Compensated, Confirmed, Delivered, Shipped};
    for status in [Confirmed, Shipped, Delivered, Compensated, Cancelled] {
        let it = shop.order_in(status).await;
        assert_eq!(shop.saga(&it).await.saga.expires_at, None, "{status}");
    }
}

#[tokio::test]
async fn a_compensation_is_retried_with_backoff_then_gets_stuck_and_can_be_resumed() {
    let shop = Shop::watched(default_config()).await;
    let it = shop.order_in(OrderStatus::Failed).await;
    let mut delays = Vec::new();
    for attempts in 1..=i32::from(MAX_ASKED) {
        eventually(SOON, || async {
            let now = shop.saga(&it).await.saga.asked;
            if now == attempts { Ok(()) } else { Err(format!("{now} attempts, not {attempts}")) }
        })
        .await;
        let saga = shop.saga(&it).await.saga;
        delays.push((saga.expires_at.unwrap() - saga.updated_at).num_seconds());
        shop.expire_deadline(&it).await;
    }
    assert_eq!(delays, [10, 20, 40, 80, 160, 300, 300, 300, 300, 300]);
    wait_for(&shop, &it, "STUCK").await;
    let stuck = shop.saga(&it).await;
    assert_eq!((stuck.saga.expires_at, shop.status(&it).await), (None, OrderStatus::Failed));
    assert_eq!(stuck.compensations.len(), 1, "one compensation, regardless of its attempts");
    let attempts = |published: Vec<String>| published.iter().filter(|event| *event == "ReleaseRequested").count();
    assert_eq!(attempts(shop.event_types(&it).await), usize::from(MAX_ASKED));
    let filter = SagaFilter { status: Some("STUCK".to_owned()), user_id: None };
    let listed = shop.orders.sagas(&shop.admin, filter, PageQuery::default()).await.unwrap();
    assert_eq!(listed.items, std::slice::from_ref(&stuck.saga));

    let resumed = shop.orders.retry_saga(&shop.admin, it.0.correlation_id.uuid()).await.unwrap();
    assert_eq!((resumed.saga.status.as_str(), resumed.saga.asked), ("FAILED", 1));
    assert!(resumed.saga.expires_at.is_some());
    assert_eq!(attempts(shop.event_types(&it).await), usize::from(MAX_ASKED) + 1);
    assert_eq!(refusal(shop.orders.retry_saga(&shop.admin, stuck.saga.id).await), "saga_not_stuck");
    for word in [it.released(), it.reopened()] {
        shop.deliver_events(vec![word]).await;
    }
    assert_eq!(shop.status(&it).await, OrderStatus::Compensated);
    assert_eq!(refusal(shop.orders.retry_saga(&shop.admin, it.id().uuid()).await), "saga_not_stuck");
}

#[tokio::test]
async fn a_stuck_saga_accepts_a_late_reply() {
    let shop = Shop::watched(default_config()).await;
    let it = shop.order_in(OrderStatus::Cancelling).await;
    let jump = "UPDATE orders.saga_states SET asked = $2, expires_at = now() WHERE order_id = $1";
    shop.owner.execute(jump, &[&it.id(), &i32::from(MAX_ASKED)]).await.unwrap();
    wait_for(&shop, &it, "STUCK").await;
    assert_eq!(shop.status(&it).await, OrderStatus::Cancelling, "stuck is never an order's status");
    shop.deliver_events(vec![it.refunded()]).await;
    wait_for(&shop, &it, "CANCELLING").await;
    assert_eq!(shop.saga(&it).await.saga.owed, ["RELEASE", "REOPEN"]);
}

#[tokio::test]
async fn an_unreadable_saga_does_not_block_the_deadlines_of_others() {
    let shop = Shop::watched(default_config()).await;
    let (broken, garbled) = (shop.order_in(OrderStatus::Failed).await, shop.order_in(OrderStatus::Pending).await);
    let sound = shop.order_in(OrderStatus::CartValidated).await;
    for (column, it) in [("ending = NULL", &broken), ("payload = '{}'", &garbled)] {
        let damage = format!(
            "UPDATE orders.saga_states SET {column}, expires_at = now() - interval '1 hour' WHERE order_id = $1"
        );
        shop.owner.execute(&damage, &[&it.id()]).await.unwrap();
    }
    shop.expire_deadline(&sound).await;
    wait_for(&shop, &sound, "FAILED").await;
    let postponed = "SELECT count(*) FROM orders.saga_states WHERE expires_at > now() + interval '4 minutes'
        AND (ending IS NULL AND status = 'FAILED' OR payload = '{}')";
    assert_eq!(shop.number(postponed).await, 2);

    // Nor does it block the events of other sagas. Its own are dead-lettered until it is repaired and they are
    // replayed.
    shop.deliver_events(vec![broken.released(), sound.released()]).await;
    assert_eq!(shop.saga(&sound).await.saga.owed, ["REOPEN"]);
    assert_eq!(shop.saga(&broken).await.saga.owed, ["RELEASE", "REOPEN"]);
    assert_eq!(shop.dead_letters().await, 2, "both deliveries");
    assert_eq!(refusal(shop.orders.ship(&shop.admin, broken.id(), ShipOrder::default()).await), "internal_error");
    let mend = "UPDATE orders.saga_states SET ending = 'FAILURE', expires_at = now() WHERE order_id = $1";
    shop.owner.execute(mend, &[&broken.id()]).await.unwrap();
    shop.deliver_events(vec![broken.released()]).await;
    assert_eq!(shop.saga(&broken).await.saga.owed, ["REOPEN"]);
}
