//! Order placement: from a cart to a stored order.

use domain::OrderStatus;
use futures_util::future::join_all;
use orders_client::{CancelOrder, OrdersApi};
use service::Caller;

use crate::orders::support::{Checkout, Shop, eur, refusal, with_key};

#[tokio::test]
async fn a_checkout_is_stored_once_as_pending() {
    let shop = Shop::open().await;
    let checkout = shop.cart();
    let order = shop.place(&checkout).await;
    assert_eq!((order.id, order.status, order.version), (checkout.id(), OrderStatus::Pending, 1));
    assert_eq!((order.subtotal, order.shipping_total, order.total), (eur("24.48"), eur("0.00"), eur("24.48")));
    let lines: Vec<_> = order.items.iter().map(|item| (item.name.as_str(), item.quantity, item.line_total)).collect();
    assert_eq!(lines, [("Morning Coffee", 2, eur("19.98")), ("Evening Tea", 1, eur("4.50"))]);
    let skus: Vec<_> = order.items.iter().map(|item| item.sku.as_deref()).collect();
    assert_eq!(skus, [Some("MORNING COFFEE"), Some("EVENING TEA")]);
    assert_eq!(order.shipping_address.as_ref(), Some(&checkout.0.shipping_address));
    assert_eq!(order.correlation_id, checkout.0.correlation_id);

    assert_eq!(shop.place(&checkout).await, order, "a repeated request returns the same order");
    assert_eq!(shop.order(&checkout).await, order, "the order is readable once the response is sent");
    assert_eq!(shop.number("SELECT count(*) FROM orders.order_items").await, 2);
    assert_eq!(shop.saga(&checkout).await.saga.status, "PENDING");
    assert!(shop.events_of(&checkout).await.is_empty(), "nothing is published before the cart's event arrives");
}

#[tokio::test]
async fn parallel_checkouts_of_one_cart_create_one_order() {
    let shop = Shop::open().await;
    let checkout = shop.cart();
    let (placed, ()) = tokio::join!(
        join_all((0..20).map(|_| shop.place(&checkout))),
        shop.deliver_events(vec![checkout.initiated()]) // the event arrives among the requests
    );
    assert!(placed.iter().all(|order| order.id == checkout.id() && order.items.len() == 2));
    assert_eq!(shop.number("SELECT count(*) FROM orders.orders").await, 1);
    assert_eq!(shop.status(&checkout).await, OrderStatus::CartValidated);
    assert_eq!(shop.event_types(&checkout).await, ["OrderPlaced"]);
}

#[tokio::test]
async fn the_event_creates_the_order_if_the_request_died() {
    let shop = Shop::open().await;
    let checkout = shop.cart();
    shop.deliver_events(vec![checkout.initiated()]).await;
    let order = shop.order(&checkout).await;
    assert_eq!((order.status, order.items.len(), order.total), (OrderStatus::CartValidated, 2, eur("24.48")));
    assert_eq!(shop.place(&checkout).await, order, "a late request gets the current order");
    assert_eq!(shop.event_types(&checkout).await, ["OrderPlaced"]);
}

#[tokio::test]
async fn errors_of_the_cart_service_are_passed_on() {
    let shop = Shop::open().await;
    let unknown = Checkout::new();
    let placed = shop.orders.place(&shop.shopper(), unknown.input()).await;
    assert_eq!(refusal(placed), "cart_not_found");
    let nobody = Caller::anonymous(domain::CorrelationId::new());
    assert_eq!(shop.orders.place(&nobody, unknown.input()).await.unwrap_err().status.as_u16(), 401);
    assert_eq!(shop.number("SELECT count(*) FROM orders.orders").await, 0);
}

#[tokio::test]
async fn a_repeated_request_succeeds_while_the_cart_service_is_down() {
    let shop = Shop::open().await;
    let checkout = shop.cart();
    let owner = shop.user(checkout.0.user_id);
    let placed = shop.orders.place(&with_key(&owner, "checkout-1"), checkout.input()).await.unwrap();
    let lonely = shop.replica_without_cart().await;
    assert_eq!(lonely.place(&with_key(&owner, "checkout-1"), checkout.input()).await.unwrap(), placed);
    let other = shop.cart();
    let reused = lonely.place(&with_key(&owner, "checkout-1"), other.input()).await;
    assert_eq!(refusal(reused), "idempotency_key_reused");
    assert_eq!(refusal(lonely.place(&with_key(&owner, "checkout-2"), checkout.input()).await), "unavailable");
}

/// Otherwise the cart would check out, and its event would place and charge an order that the shopper saw fail.
#[tokio::test]
async fn a_reused_idempotency_key_is_rejected_before_the_cart_is_checked_out() {
    let shop = Shop::open().await;
    let (earlier, it) = (shop.cart(), shop.cart());
    let owner = with_key(&shop.user(earlier.0.user_id), "one for all");
    shop.place(&earlier).await;
    shop.orders.cancel(&owner, earlier.id(), CancelOrder { reason: None }).await.unwrap();
    assert_eq!(refusal(shop.orders.place(&owner, it.input()).await), "idempotency_key_reused");
    assert!(shop.checkout_was_called(&earlier) && !shop.checkout_was_called(&it));
}
