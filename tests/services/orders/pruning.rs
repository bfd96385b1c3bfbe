//! Order retention: old orders are deleted and never recreated.

use domain::{OrderId, OrderStatus};
use orders::OrdersConfig;
use orders_client::OrdersApi;
use testkit::id_of_days_ago;

use crate::orders::support::{Checkout, Shop, default_config, refusal};

async fn keeping_for_400_days() -> Shop {
    let shop = Shop::closed(OrdersConfig { kept_days: Some(400), ..default_config() }).await;
    shop.consume(&shop.orders);
    shop
}

/// Backdates the creation and last change of all orders by these numbers of days. Returns their ids.
async fn aged(shop: &Shop, placed_days: i32, changed_days: i32) -> Vec<OrderId> {
    let sql = "UPDATE orders.orders
        SET created_at = now() - make_interval(days => $1), updated_at = now() - make_interval(days => $2) RETURNING id";
    shop.owner.query(sql, &[&placed_days, &changed_days]).await.unwrap().iter().map(|row| row.get(0)).collect()
}

#[tokio::test]
async fn only_old_finished_orders_are_deleted_with_one_event_each() {
    use OrderStatus::{Cancelled, Cancelling, Compensated, Confirmed, Delivered, Failed, Pending, Shipped};
    let shop = keeping_for_400_days().await;
    let mut over = Vec::new();
    for status in [Shipped, Delivered, Compensated, Cancelled] {
        over.push(shop.order_in(status).await);
    }
    for status in [Pending, Confirmed, Failed, Cancelling] {
        shop.order_in(status).await;
    }
    // No worker runs here to compare the refunded orders with their payments.
    shop.owner.batch_execute("DELETE FROM orders.sale_checks").await.unwrap();
    for (placed_days, changed_days, deleted) in [(401, 29, 0), (399, 399, 0), (401, 31, 4), (401, 401, 0)] {
        assert_eq!(shop.orders.prune(aged(&shop, placed_days, changed_days).await).await.unwrap(), deleted);
    }
    for (it, was_shipped) in over.iter().zip([true, true, false, false]) {
        assert_eq!(refusal(shop.orders.order(&shop.admin, it.id()).await), "order_not_found");
        assert_eq!(shop.event_types(it).await.iter().filter(|published| *published == "OrderDeleted").count(), 1);
        assert_eq!(shop.events_of(it).await.last().unwrap().1["payload"]["was_shipped"], was_shipped);
    }
    assert_eq!(shop.number("SELECT count(*) FROM orders.saga_states").await, 4);
}

#[tokio::test]
async fn pruning_skips_an_order_with_a_locked_saga_or_a_pending_refund_check() {
    let shop = keeping_for_400_days().await;
    shop.order_in(OrderStatus::Shipped).await;
    let old = aged(&shop, 401, 401).await;
    shop.owner.batch_execute("BEGIN; SELECT FROM orders.saga_states FOR NO KEY UPDATE").await.unwrap();
    assert_eq!(shop.orders.prune(old.clone()).await.unwrap(), 0);
    shop.owner.batch_execute("COMMIT").await.unwrap();
    shop.owner.batch_execute("INSERT INTO orders.sale_checks SELECT id FROM orders.orders").await.unwrap();
    assert_eq!(shop.orders.prune(old.clone()).await.unwrap(), 0, "its refunds are not compared yet");
    shop.owner.batch_execute("DELETE FROM orders.sale_checks").await.unwrap();
    assert_eq!(shop.orders.prune(old).await.unwrap(), 1);
}

#[tokio::test]
async fn a_checkout_older_than_the_retention_period_creates_no_order() {
    let shop = Shop::open().await;
    let (mut late, mut too_late) = (Checkout::new(), Checkout::new());
    late.0.order_id = OrderId(id_of_days_ago(300));
    too_late.0.order_id = OrderId(id_of_days_ago(365));
    shop.deliver_events(vec![late.initiated(), too_late.initiated()]).await;
    let too_late = shop.cart_of(too_late);
    let repeated = shop.orders.place(&shop.user(too_late.0.user_id), too_late.input()).await;
    assert_eq!(refusal(repeated), "order_not_found");
    assert_eq!(shop.status(&late).await, OrderStatus::CartValidated);
    assert_eq!(shop.number("SELECT count(*) FROM orders.orders").await, 1);
    assert_eq!(shop.dead_letters().await, 2, "both deliveries");
}

#[tokio::test]
async fn orders_are_kept_forever_by_default() {
    let shop = Shop::open().await;
    shop.order_in(OrderStatus::Delivered).await;
    assert_eq!(shop.orders.prune(aged(&shop, 10_000, 10_000).await).await.unwrap(), 0);
}
