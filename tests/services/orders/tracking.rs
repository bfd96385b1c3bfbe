//! Tracking information of shipped orders.

use domain::{OrderStatus, Tracking};
use orders::OrdersConfig;
use orders_client::{Order, OrdersApi, ShipOrder};
use serde_json::{Value, json};
use service::idempotency::{self, Operation};
use service::{Caller, Error};

use crate::orders::support::{Checkout, Shop, default_config, refusal, with_key};

fn parcel(number: &str) -> Tracking {
    let url = Some(format!("https://example.com/parcels/{number}"));
    Tracking { carrier: "DHL".to_owned(), number: number.to_owned(), url }
}

async fn ship(shop: &Shop, caller: &Caller, it: &Checkout, number: &str) -> Result<Order, Error> {
    shop.orders.ship(caller, it.id(), ShipOrder { tracking: Some(parcel(number)), ..Default::default() }).await
}

#[tokio::test]
async fn the_customer_sees_the_tracking_number_and_staff_can_correct_it() {
    let shop = Shop::open().await;
    let (admin, it) = (&shop.admin, shop.order_in(OrderStatus::Confirmed).await);
    let shipped = ship(&shop, admin, &it, "1Z-WRONG").await.unwrap();
    assert_eq!((shipped.status, &shipped.tracking), (OrderStatus::Shipped, &Some(parcel("1Z-WRONG"))));
    assert_eq!(shop.orders.order(&shop.user(it.0.user_id), it.id()).await.unwrap(), shipped);
    let (event, envelope) = shop.events_of(&it).await.pop().unwrap();
    assert_eq!(event, "OrderShipped");
    assert_eq!(envelope["payload"]["tracking"], serde_json::to_value(parcel("1Z-WRONG")).unwrap());

    let corrected = ship(&shop, admin, &it, "1Z-RIGHT").await.unwrap();
    let expected = Order {
        tracking: Some(parcel("1Z-RIGHT")),
        version: shipped.version + 1,
        updated_at: corrected.updated_at,
        ..shipped
    };
    assert_eq!(corrected, expected, "nothing else changes");
    assert_eq!(
        ship(&shop, admin, &it, "1Z-RIGHT").await.unwrap(),
        corrected,
        "the same tracking number changes nothing"
    );
    assert_eq!(refusal(shop.orders.ship(admin, it.id(), ShipOrder::default()).await), "order_not_shippable");
    assert_eq!(shop.event_types(&it).await.iter().filter(|event| *event == "OrderShipped").count(), 1);
    let entries = "SELECT count(*) FROM orders.operator_acts WHERE action = 'order.ship'";
    assert_eq!(shop.number(entries).await, 2);

    shop.orders.deliver(admin, it.id(), Default::default()).await.unwrap();
    assert_eq!(refusal(ship(&shop, admin, &it, "1Z-LATE").await), "order_not_shippable");
    assert_eq!(shop.order(&it).await.tracking, Some(parcel("1Z-RIGHT")));
}

#[tokio::test]
async fn shipping_accepts_an_empty_body_and_rejects_an_invalid_one() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let path = format!("/orders/{}/ship", it.id());
    let send = async |body: Option<Value>| shop.http(Some(&shop.admin), "POST", &path, body).await;
    for (tracking, field) in [
        (json!({"carrier": " ", "number": "1"}), "tracking.carrier"),
        (json!({"carrier": "DHL", "number": "1".repeat(101)}), "tracking.number"),
        (json!({"carrier": "DHL", "number": "1", "url": "javascript:alert(1)"}), "tracking.url"),
        (json!({"carrier": "DHL", "number": "1", "url": "https://a b"}), "tracking.url"),
    ] {
        let response = send(Some(json!({ "tracking": tracking }))).await;
        assert_eq!(response.refusal(), (422, "validation_failed".to_owned()), "{tracking}");
        assert_eq!(response.json()["fields"][0]["field"], field, "{tracking}");
    }
    assert_eq!(shop.status(&it).await, OrderStatus::Confirmed);
    let shipped = send(None).await;
    assert_eq!((shipped.status, &shipped.json()["tracking"]), (200, &Value::Null));
    assert!(
        shop.events_of(&it).await.pop().unwrap().1["payload"].get("tracking").is_none(),
        "the event has no tracking field"
    );
}

#[tokio::test]
async fn setting_a_tracking_number_is_idempotent() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let keyed = with_key(&shop.admin, "ship-1");
    let first = ship(&shop, &keyed, &it, "1").await.unwrap();
    let last = ship(&shop, &shop.admin, &it, "2").await.unwrap();
    assert_eq!(ship(&shop, &keyed, &it, "1").await.unwrap(), first, "the stored response is replayed");
    assert_eq!(shop.order(&it).await, last, "the replay has no effect");
    assert_eq!(refusal(ship(&shop, &keyed, &it, "3").await), "idempotency_key_reused");
}

#[tokio::test]
async fn a_shipment_response_stored_by_the_previous_release_is_replayed() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Shipped).await;
    let keyed = with_key(&shop.admin, "ship-1");
    let before = Operation::new(orders_client::OrdersClient::SHIP, &keyed, None, &it.id()).unwrap();
    let mut response = serde_json::to_value(shop.order(&it).await).unwrap();
    response.as_object_mut().unwrap().remove("tracking");
    idempotency::write(&shop.database, before, move |_| Box::pin(async move { Ok(response) })).await.unwrap();
    assert_eq!(shop.orders.ship(&keyed, it.id(), ShipOrder::default()).await.unwrap(), shop.order(&it).await);
}

#[tokio::test]
async fn tracking_is_erased_with_the_address() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let it = shop.order_in(OrderStatus::Confirmed).await;
    ship(&shop, &shop.admin, &it, "1").await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 1);
    assert_eq!(shop.order(&it).await.tracking, None);
    // A tracking number that is set much later is erased by a new process, which scans all orders.
    ship(&shop, &shop.admin, &it, "2").await.unwrap();
    assert_eq!(shop.order(&it).await.tracking, Some(parcel("2")));
    shop.replica().forget_addresses().await.unwrap();
    assert_eq!(shop.order(&it).await.tracking, None);
}
