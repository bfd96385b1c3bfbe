//! Saga tests: the happy path and failed orders.

use domain::{OrderStatus, StockRefusal};
use orders_client::OrdersApi;
use serde_json::Value;

use crate::orders::support::{Checkout, Shop};

#[tokio::test]
async fn a_successful_order_passes_through_every_state() {
    let shop = Shop::open().await;
    let it = shop.cart();
    shop.place(&it).await;
    let mut seen = Vec::new();
    for step in [it.initiated(), it.reserved(), it.processed()] {
        shop.deliver_events(vec![step]).await;
        seen.push((shop.status(&it).await.as_str(), shop.reservation_statuses(&it).await.first().cloned()));
    }
    let reservation_status = |status: &str| Some(status.to_owned());
    assert_eq!(
        seen,
        [
            ("CART_VALIDATED", None),
            ("INVENTORY_RESERVED", reservation_status("held")),
            ("CONFIRMED", reservation_status("committed"))
        ]
    );
    let published = shop.events_of(&it).await;
    let summary: Vec<_> = published
        .iter()
        .map(|(event_type, envelope)| (event_type.as_str(), envelope["aggregate_version"].as_i64().unwrap()))
        .collect();
    assert_eq!(summary, [("OrderPlaced", 2), ("PaymentRequested", 3), ("OrderConfirmed", 4)]);
    let statuses = |at: usize| published[at].1["payload"]["statuses"].clone();
    assert_eq!(
        statuses(2),
        Value::from(vec!["PAYMENT_PROCESSED", "CONFIRMED"]),
        "the transient state is published too"
    );
    assert_eq!(published[1].1["payload"]["amount"]["amount"], "24.48");
    for (_, envelope) in &published {
        assert_eq!(envelope["correlation_id"], it.0.correlation_id.to_string());
        assert!(envelope["causation_id"].is_string(), "each event has its causation id");
    }
    assert_eq!(shop.saga(&it).await.saga.expires_at, None, "no deadline is left");
}

#[tokio::test]
async fn the_timeline_lists_events_of_all_services() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Compensated).await;
    let timeline = shop.orders.timeline(&shop.user(it.0.user_id), it.id()).await.unwrap();
    let story: Vec<_> =
        timeline.iter().map(|entry| (entry.event.as_str(), entry.service.as_str(), entry.detail.as_deref())).collect();
    let expected = [
        ("CartCheckoutInitiated", "cart", None),
        ("OrderPlaced", "orders", None),
        ("StockReserved", "products", None),
        ("PaymentRequested", "orders", None),
        ("PaymentFailed", "payments", Some("PAYMENT_DECLINED")),
        ("OrderFailed", "orders", Some("PAYMENT_DECLINED")),
        ("ReleaseRequested", "orders", None),
        ("StockReleased", "products", None),
        ("ReopenRequested", "orders", None),
        ("CartReopened", "cart", None),
        ("OrderRolledBack", "orders", None),
    ];
    assert_eq!(story, expected);
    assert!(timeline.is_sorted_by_key(|entry| entry.at));
}

#[tokio::test]
async fn clock_skew_between_services_does_not_reorder_the_timeline() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::CartValidated).await;
    let mut reserved = it.reserved();
    reserved.envelope.timestamp -= std::time::Duration::from_secs(3600);
    shop.deliver_events(vec![reserved]).await;
    let timeline = shop.saga(&it).await.timeline;
    let events: Vec<&str> = timeline.iter().map(|entry| entry.event.as_str()).collect();
    assert_eq!(events, ["CartCheckoutInitiated", "OrderPlaced", "StockReserved", "PaymentRequested"]);
    assert!(timeline[2].at < timeline[1].at, "each service reports its own clock");
}

#[tokio::test]
async fn a_declined_payment_is_compensated_in_reverse_order() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Failed).await;
    let order = shop.order(&it).await;
    assert_eq!(order.failure_code.as_deref(), Some("PAYMENT_DECLINED"));
    assert_eq!(order.failure_reason.as_deref(), Some("Your card was declined."));
    let log = |detail: orders_client::SagaDetail| -> Vec<(String, String)> {
        detail.compensations.into_iter().map(|compensation| (compensation.event, compensation.status)).collect()
    };
    let entry = |event: &str, status: &str| (event.to_owned(), status.to_owned());
    assert_eq!(shop.saga(&it).await.saga.owed, ["RELEASE", "REOPEN"]);
    assert_eq!(log(shop.saga(&it).await), [entry("ReleaseRequested", "requested")]);

    shop.deliver_events(vec![it.reopened()]).await; // out of order: not requested yet
    assert_eq!(shop.saga(&it).await.saga.owed, ["RELEASE", "REOPEN"]);
    shop.deliver_events(vec![it.released()]).await;
    assert_eq!(
        shop.status(&it).await,
        OrderStatus::Failed,
        "the status changes only after the stock is released and the cart reopened"
    );
    assert_eq!(shop.reservation_statuses(&it).await, ["released", "released"]);
    shop.deliver_events(vec![it.reopened()]).await;
    assert_eq!(shop.status(&it).await, OrderStatus::Compensated);
    let done = shop.saga(&it).await;
    assert!(done.compensations.iter().all(|compensation| compensation.completed_at.is_some()));
    assert_eq!(log(done), [entry("ReleaseRequested", "completed"), entry("ReopenRequested", "completed")]);
    assert_eq!(shop.event_types(&it).await.last().unwrap(), "OrderRolledBack");
}

#[tokio::test]
async fn a_failed_reservation_reopens_the_cart_and_reports_the_reason() {
    let shop = Shop::open().await;
    for (refusal, code, step) in [
        (StockRefusal::OutOfStock, "OUT_OF_STOCK", "not enough in stock"),
        (StockRefusal::PriceChanged, "PRICE_CHANGED", "the price has changed"),
        (StockRefusal::ProductUnavailable, "PRODUCT_UNAVAILABLE", "no longer available"),
    ] {
        let it = shop.order_in(OrderStatus::CartValidated).await;
        shop.deliver_events(vec![it.refused(refusal)]).await;
        let order = shop.order(&it).await;
        assert_eq!((order.status, order.failure_code.as_deref()), (OrderStatus::Failed, Some(code)));
        let reason = order.failure_reason.unwrap();
        assert!(reason.contains("Morning Coffee") && reason.contains(step), "{reason}");
        assert_eq!(shop.event_types(&it).await, ["OrderPlaced", "OrderFailed", "ReopenRequested"]);
        shop.deliver_events(vec![it.reopened()]).await;
        assert_eq!(shop.status(&it).await, OrderStatus::Compensated);
    }
}

#[tokio::test]
async fn a_hundred_duplicates_of_every_event_change_nothing() {
    let shop = Shop::open().await;
    let it = shop.cart();
    shop.place(&it).await;
    let steps = [it.initiated(), it.reserved(), it.processed()];
    for step in &steps {
        for _ in 0..98 {
            shop.publish(step).await;
        }
        shop.deliver_events(vec![step.clone()]).await;
    }
    let (order, published, timeline) =
        (shop.order(&it).await, shop.event_types(&it).await, shop.saga(&it).await.timeline);
    assert_eq!((order.status, order.version), (OrderStatus::Confirmed, 4));
    assert_eq!(published, ["OrderPlaced", "PaymentRequested", "OrderConfirmed"]);
    assert_eq!((timeline.len(), shop.reservation_statuses(&it).await.len()), (6, 2));

    for step in &steps {
        for _ in 0..100 {
            shop.publish(step).await;
        }
    }
    shop.wait_until_idle().await;
    assert_eq!(shop.order(&it).await, order);
    assert_eq!((shop.event_types(&it).await, shop.saga(&it).await.timeline), (published, timeline));
}

#[tokio::test]
async fn replies_repeated_under_a_new_event_id_change_nothing() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let order = shop.order(&it).await;
    shop.deliver_events(vec![it.initiated(), it.reserved(), it.processed(), it.partly_refunded()]).await;
    assert_eq!(shop.order(&it).await, order);
    assert_eq!(shop.event_types(&it).await.len(), 3);
    assert_eq!(shop.reservation_statuses(&it).await, ["committed", "committed"]);
}

#[tokio::test]
async fn a_returned_refund_appears_in_the_customers_timeline() {
    let shop = Shop::open().await;
    for status in [OrderStatus::Delivered, OrderStatus::Cancelled] {
        let it = shop.order_in(status).await;
        let order = shop.order(&it).await;
        shop.deliver_events(vec![it.refund_returned()]).await;
        let timeline = shop.orders.timeline(&shop.user(it.0.user_id), it.id()).await.unwrap();
        let last = timeline.last().unwrap();
        assert_eq!((last.event.as_str(), last.service.as_str()), ("RefundReturned", "payments"));
        assert_eq!(shop.order(&it).await, order, "{status}");
    }
}

#[tokio::test]
async fn a_reopened_cart_can_become_another_order() {
    let shop = Shop::open().await;
    let first = shop.order_in(OrderStatus::Compensated).await;
    let again = Checkout(events::CartCheckoutInitiated {
        order_id: domain::OrderId::new(),
        correlation_id: domain::CorrelationId::new(),
        ..first.0.clone()
    });
    shop.deliver_events(vec![again.initiated()]).await;
    assert_eq!(shop.order(&again).await.cart_id, shop.order(&first).await.cart_id);
    assert_eq!(shop.status(&again).await, OrderStatus::CartValidated);
    assert_eq!(shop.status(&first).await, OrderStatus::Compensated);
}
