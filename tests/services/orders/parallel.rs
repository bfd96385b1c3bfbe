//! Concurrency tests: several instances of the orders service on one database.

use domain::OrderStatus;
use orders_client::{OrdersApi, ShipOrder};
use testkit::eventually;

use crate::orders::support::{Checkout, SOON, Shop, default_config, refusal};

/// Each transition needs its own version, because projections drop events that are not newer.
#[tokio::test]
async fn a_writer_blocked_on_a_saga_sees_the_committed_version() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::InventoryReserved).await;
    let mut other = shop.test.owner().await;
    let tx = other.transaction().await.unwrap();
    tx.execute("SELECT 1 FROM orders.saga_states WHERE order_id = $1 FOR UPDATE", &[&it.id()]).await.unwrap();
    tx.execute("UPDATE orders.saga_states SET updated_at = now() WHERE order_id = $1", &[&it.id()]).await.unwrap();
    tx.execute("UPDATE orders.orders SET version = version + 1 WHERE id = $1", &[&it.id()]).await.unwrap();
    let before = shop.order(&it).await.version;

    let (orders, caller, id) = (shop.orders.clone(), shop.user(it.0.user_id), it.id());
    let cancelling = tokio::spawn(async move { orders.cancel(&caller, id, Default::default()).await });
    shop.wait_for_blocked_saga().await;
    tx.commit().await.unwrap();
    let cancelled = cancelling.await.unwrap().unwrap();
    assert_eq!((cancelled.status, cancelled.version), (OrderStatus::Cancelling, before + 2));
}

#[tokio::test]
async fn a_staff_cancellation_that_loses_to_the_shoppers_is_not_audited() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let mut other = shop.test.owner().await;
    let tx = other.transaction().await.unwrap();
    for cancel in [
        "UPDATE orders.saga_states SET status = 'CANCELLING', ending = 'CANCELLATION', asked = 1,
             compensation_log = '{REFUND,RELEASE}' WHERE order_id = $1",
        "UPDATE orders.orders SET status = 'CANCELLING', version = version + 1 WHERE id = $1",
    ] {
        tx.execute(cancel, &[&it.id()]).await.unwrap();
    }
    let (orders, admin, id) = (shop.orders.clone(), shop.admin.clone(), it.id());
    let cancelling = tokio::spawn(async move { orders.cancel(&admin, id, Default::default()).await });
    shop.wait_for_blocked_saga().await;
    tx.commit().await.unwrap();
    assert_eq!(cancelling.await.unwrap().unwrap().status, OrderStatus::Cancelling);
    assert_eq!(
        shop.number("SELECT count(*) FROM orders.operator_acts").await,
        0,
        "the staff request had no effect to audit"
    );
}

#[tokio::test]
async fn two_consumers_of_each_queue_move_every_saga_once() {
    let shop = Shop::closed(default_config()).await;
    let orders: Vec<Checkout> = (0..40).map(|_| shop.cart()).collect();
    let (first, second) = (shop.replica(), shop.replica());
    shop.consume(&first);
    shop.consume(&second);
    let drafts_for = |step: fn(&Checkout) -> events::Draft| orders.iter().map(step).collect::<Vec<_>>();
    for round in [drafts_for(Checkout::initiated), drafts_for(Checkout::reserved), drafts_for(Checkout::processed)] {
        // Each event is repeated under a new id and delivered twice, so that both consumers have work.
        let again = round.iter().map(|draft| {
            let mut again = draft.clone();
            again.envelope.event_id = domain::EventId::new();
            again
        });
        let both: Vec<_> = round.iter().cloned().chain(again).collect();
        shop.deliver_events(both).await;
    }
    for it in &orders {
        let order = shop.order(it).await;
        assert_eq!((order.status, order.version), (OrderStatus::Confirmed, 4));
        assert_eq!(shop.event_types(it).await, ["OrderPlaced", "PaymentRequested", "OrderConfirmed"]);
    }
}

#[tokio::test]
async fn two_watchdogs_expire_every_saga_once() {
    let shop = Shop::watched(default_config()).await;
    shop.watch(&shop.replica());
    let mut orders = Vec::new();
    for _ in 0..120 {
        let it = shop.cart();
        shop.place(&it).await;
        orders.push(it);
    }
    shop.owner.batch_execute("UPDATE orders.saga_states SET expires_at = now()").await.unwrap();
    eventually(SOON, || async {
        let failed = shop.number("SELECT count(*) FROM orders.orders WHERE status = 'FAILED'").await;
        if failed == 120 { Ok(()) } else { Err(format!("{failed} of 120 failed")) }
    })
    .await;
    for it in &orders {
        assert_eq!(shop.event_types(it).await, ["OrderFailed", "ReopenRequested"]);
        assert_eq!(shop.order(it).await.version, 2);
    }
}

#[tokio::test]
async fn only_one_of_a_concurrent_shipment_and_cancellation_succeeds() {
    let shop = Shop::open().await;
    for _ in 0..10 {
        let it = shop.order_in(OrderStatus::Confirmed).await;
        let other = shop.replica();
        let (shipped, cancelled) =
            tokio::join!(other.ship(&shop.admin, it.id(), ShipOrder::default()), shop.cancel(&it, None));
        match shop.status(&it).await {
            OrderStatus::Shipped => assert_eq!(refusal(cancelled), "order_not_cancellable"),
            OrderStatus::Cancelling => assert_eq!(refusal(shipped), "order_not_shippable"),
            status => panic!("{status}: {shipped:?} {cancelled:?}"),
        }
    }
}
