//! Personal data retention: addresses are erased and orders are kept.

use domain::OrderStatus;
use orders::OrdersConfig;
use orders_client::{OrdersApi, ShipOrder};

use crate::orders::support::{Checkout, Shop, default_config};

#[tokio::test]
async fn finished_orders_lose_only_their_addresses() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let over = [OrderStatus::Shipped, OrderStatus::Delivered, OrderStatus::Compensated, OrderStatus::Cancelled];
    let mut forgetful = Vec::new();
    for status in over {
        forgetful.push(shop.order_in(status).await);
    }
    let words = "SELECT (SELECT count(*) FROM orders.orders WHERE cancel_reason IS NOT NULL)
                      + (SELECT count(*) FROM orders.timeline WHERE event = 'OrderCancelled' AND detail IS NOT NULL)";
    assert_eq!(shop.number(words).await, 2);
    let to_ship = shop.order_in(OrderStatus::Confirmed).await;
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 4);
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 0, "once");
    for (it, status) in forgetful.iter().zip(over) {
        let order = shop.order(it).await;
        assert_eq!((order.status, order.shipping_address.is_none()), (status, true));
        assert_eq!((order.total, order.items.len()), (it.0.total, it.0.lines.len()));
        shop.saga(it).await;
    }
    assert!(shop.order(&to_ship).await.shipping_address.is_some(), "an unshipped order needs its address");
    let kept = "SELECT count(*) FROM orders.saga_states WHERE payload #>> '{shipping_address,line1}' <> ''";
    assert_eq!(shop.number(kept).await, 1);
    assert_eq!(shop.number(words).await, 0);

    // The next scan starts at the first unfinished order and skips those already erased.
    let restored = "UPDATE orders.orders SET shipping_address = '{}' WHERE id = $1";
    shop.owner.execute(restored, &[&forgetful[0].id()]).await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 0);
    shop.orders.ship(&shop.admin, to_ship.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 1, "the order that was skipped is erased now");
    assert!(shop.order(&to_ship).await.shipping_address.is_none());
    assert_eq!(shop.replica().forget_addresses().await.unwrap(), 1, "a new process scans all orders");
}

#[tokio::test]
async fn recent_orders_keep_their_addresses() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Delivered).await;
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 0);
    assert!(shop.order(&it).await.shipping_address.is_some());
}

#[tokio::test]
async fn the_checkout_event_alone_stores_note_and_consent_and_the_note_is_erased_with_the_address() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let (mut it, consent) = (Checkout::new(), Some("2026-03-31T10:00:00Z".parse().unwrap()));
    it.0.customer_note = Some("Ring twice".to_owned());
    it.0.newsletter_consent_at = consent;
    for event in [it.initiated(), it.reserved(), it.processed()] {
        shop.deliver_events(vec![event]).await;
    }
    let order = shop.orders.ship(&shop.admin, it.id(), ShipOrder::default()).await.unwrap();
    assert_eq!((order.customer_note.as_deref(), order.newsletter_consent_at), (Some("Ring twice"), consent));
    shop.orders.forget_addresses().await.unwrap();
    let order = shop.order(&it).await;
    assert_eq!((order.customer_note, order.newsletter_consent_at), (None, consent));
}
