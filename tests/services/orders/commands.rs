//! User commands: cancel, ship and deliver.

use domain::OrderStatus;
use events::OrderCancelled;
use orders_client::{CancelOrder, OrdersApi, ShipOrder};

use crate::orders::support::{Shop, refusal, with_key};

#[tokio::test]
async fn cancelling_compensates_the_completed_steps() {
    let shop = Shop::open().await;
    for (status, pending) in [
        (OrderStatus::Pending, vec!["REOPEN"]),
        (OrderStatus::CartValidated, vec!["RELEASE", "REOPEN"]),
        (OrderStatus::InventoryReserved, vec!["REFUND", "RELEASE", "REOPEN"]),
        (OrderStatus::Confirmed, vec!["REFUND", "RELEASE"]), // an ordered cart stays ordered
    ] {
        let it = shop.order_in(status).await;
        let order = shop.cancel(&it, Some("changed my mind")).await.unwrap();
        assert_eq!(order.status, OrderStatus::Cancelling, "{status}");
        assert_eq!(shop.saga(&it).await.saga.owed, pending, "{status}");
        assert_eq!(shop.cancel(&it, Some("twice")).await.unwrap(), order, "a second cancellation changes nothing");
        for compensation in pending {
            shop.deliver_events(vec![match compensation {
                "REFUND" => it.refunded(),
                "RELEASE" => it.released(),
                _ => it.reopened(),
            }])
            .await;
        }
        let order = shop.order(&it).await;
        assert_eq!(order.status, OrderStatus::Cancelled);
        assert!(order.cancelled_at.is_some() && order.failure_code.is_none());
        assert!(shop.reservation_statuses(&it).await.iter().all(|reservation| reservation == "released"));
        let (last, envelope) = shop.events_of(&it).await.pop().unwrap();
        let published: OrderCancelled = serde_json::from_value(envelope["payload"].clone()).unwrap();
        assert_eq!((last.as_str(), published.reason.as_deref()), ("OrderCancelled", Some("changed my mind")));
        let end = shop.saga(&it).await.timeline.pop().unwrap();
        assert_eq!((end.event.as_str(), end.detail.as_deref()), ("OrderCancelled", Some("changed my mind")));
        assert_eq!(shop.cancel(&it, None).await.unwrap(), order, "a cancelled order stays cancelled");
    }
}

#[tokio::test]
async fn a_shopper_reads_their_own_reason_for_cancelling_but_not_that_of_staff() {
    let shop = Shop::open().await;
    for (is_staff, expected) in [(false, Some("suspected fraud")), (true, None)] {
        let it = shop.order_in(OrderStatus::Confirmed).await;
        let shopper = shop.user(it.0.user_id);
        let input = CancelOrder { reason: Some("suspected fraud".to_owned()) };
        shop.orders.cancel(if is_staff { &shop.admin } else { &shopper }, it.id(), input).await.unwrap();
        for event in [it.refunded(), it.released()] {
            shop.deliver_events(vec![event]).await;
        }
        shop.owner.batch_execute("DELETE FROM orders.operator_acts").await.unwrap();
        for (reader, expected) in [(&shopper, expected), (&shop.admin, Some("suspected fraud"))] {
            let entries = shop.orders.timeline(reader, it.id()).await.unwrap();
            assert_eq!(entries.last().unwrap().detail.as_deref(), expected);
            assert_eq!(shop.orders.timelines(reader, &[it.id()]).await.unwrap()[0].entries, entries);
        }
    }
}

#[tokio::test]
async fn failed_and_shipped_orders_cannot_be_cancelled() {
    let shop = Shop::open().await;
    for status in [OrderStatus::Failed, OrderStatus::Compensated, OrderStatus::Shipped, OrderStatus::Delivered] {
        let it = shop.order_in(status).await;
        let published = shop.event_types(&it).await;
        assert_eq!(refusal(shop.cancel(&it, None).await), "order_not_cancellable", "{status}");
        assert_eq!(shop.event_types(&it).await, published);
    }
}

#[tokio::test]
async fn only_confirmed_orders_ship_and_only_shipped_orders_are_delivered() {
    let shop = Shop::open().await;
    let admin = &shop.admin;
    for status in OrderStatus::ALL {
        if status == OrderStatus::PaymentProcessed {
            continue; // no order stays in that status
        }
        let it = shop.order_in(status).await;
        if status != OrderStatus::Shipped {
            assert_eq!(
                refusal(shop.orders.deliver(admin, it.id(), Default::default()).await),
                "order_not_deliverable",
                "{status}"
            );
        }
        if status != OrderStatus::Confirmed {
            assert_eq!(
                refusal(shop.orders.ship(admin, it.id(), ShipOrder::default()).await),
                "order_not_shippable",
                "{status}"
            );
            continue;
        }
        let shipped = shop.orders.ship(admin, it.id(), ShipOrder::default()).await.unwrap();
        assert!(shipped.status == OrderStatus::Shipped && shipped.shipped_at.is_some());
        let delivered = shop.orders.deliver(admin, it.id(), Default::default()).await.unwrap();
        assert!(delivered.status == OrderStatus::Delivered && delivered.delivered_at.is_some());
        assert_eq!((delivered.shipped_at, delivered.version), (shipped.shipped_at, 6));
        assert_eq!(shop.event_types(&it).await[3..], ["OrderShipped", "OrderDelivered"]);
    }
}

#[tokio::test]
async fn staff_actions_on_orders_are_recorded_in_the_audit_log() {
    let shop = Shop::open().await;
    let (sent, returned, own) = (
        shop.order_in(OrderStatus::Confirmed).await,
        shop.order_in(OrderStatus::Confirmed).await,
        shop.order_in(OrderStatus::Confirmed).await,
    );
    let admin = &shop.admin;
    shop.orders.ship(admin, sent.id(), ShipOrder::default()).await.unwrap();
    shop.orders.deliver(admin, sent.id(), Default::default()).await.unwrap();
    let lost = CancelOrder { reason: Some("lost in the post".to_owned()) };
    shop.orders.cancel(admin, returned.id(), lost).await.unwrap();
    shop.cancel(&own, Some("changed my mind")).await.unwrap();
    assert_eq!(refusal(shop.orders.ship(admin, own.id(), ShipOrder::default()).await), "order_not_shippable");
    for done in [&returned, &own] {
        let too_late = CancelOrder { reason: Some("once more".to_owned()) };
        shop.orders.cancel(admin, done.id(), too_late).await.unwrap();
    }

    let sql = "SELECT action, subject_id, correlation_id, actor, reason FROM orders.operator_acts ORDER BY id";
    let entries = shop.owner.query(sql, &[]).await.unwrap();
    let published: Vec<(String, uuid::Uuid, Option<String>)> =
        entries.iter().map(|row| (row.get("action"), row.get("subject_id"), row.get("reason"))).collect();
    let is = |action: &str, id: domain::OrderId, reason: Option<&str>| {
        (action.to_owned(), id.uuid(), reason.map(str::to_owned))
    };
    assert_eq!(
        published,
        [
            is("order.ship", sent.id(), None),
            is("order.deliver", sent.id(), None),
            is("order.cancel", returned.id(), Some("lost in the post")),
        ],
        "shoppers' own actions and actions without effect are not audited"
    );
    assert!(entries.iter().all(|row| row.get::<_, String>("actor") == admin.actor().unwrap()));
    let saga = shop.order(&sent).await.correlation_id.uuid();
    assert_eq!(entries[0].get::<_, Option<uuid::Uuid>>("correlation_id"), Some(saga), "found by the order");
}

#[tokio::test]
async fn another_users_order_is_not_found_except_for_admins() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::CartValidated).await;
    let (owner, stranger) = (shop.user(it.0.user_id), shop.shopper());
    assert_eq!(refusal(shop.orders.order(&stranger, it.id()).await), "order_not_found");
    assert_eq!(refusal(shop.orders.timeline(&stranger, it.id()).await), "order_not_found");
    assert_eq!(refusal(shop.orders.cancel(&stranger, it.id(), Default::default()).await), "order_not_found");
    assert_eq!(shop.orders.order(&owner, it.id()).await.unwrap(), shop.order(&it).await);
    assert_eq!(shop.orders.timeline(&owner, it.id()).await.unwrap().len(), 2);
    let cancelled = shop.orders.cancel(&shop.admin, it.id(), Default::default()).await.unwrap();
    assert_eq!(cancelled.status, OrderStatus::Cancelling, "an admin may");
}

#[tokio::test]
async fn shipping_an_order_is_idempotent() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let keyed = with_key(&shop.admin, "ship-1");
    let shipped = shop.orders.ship(&keyed, it.id(), ShipOrder::default()).await.unwrap();
    shop.orders.deliver(&shop.admin, it.id(), Default::default()).await.unwrap();
    assert_eq!(
        shop.orders.ship(&keyed, it.id(), ShipOrder::default()).await.unwrap(),
        shipped,
        "the stored response is replayed"
    );
    assert_eq!(refusal(shop.orders.deliver(&keyed, it.id(), Default::default()).await), "idempotency_key_reused");
}

#[tokio::test]
async fn an_overlong_reason_is_rejected() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Pending).await;
    let error = shop.cancel(&it, Some(&"x".repeat(501))).await.unwrap_err();
    assert_eq!((error.code.as_ref(), error.fields[0].field.as_str()), ("validation_failed", "reason"));
    assert_eq!(shop.status(&it).await, OrderStatus::Pending);
    shop.cancel(&it, Some(&"ü".repeat(500))).await.unwrap();
}
