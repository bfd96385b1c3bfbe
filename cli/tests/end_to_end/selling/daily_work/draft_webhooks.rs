//! Draft orders as a webhook sees them.

use serde_json::{Map, Value, json};

use super::customer_sync::next_events;
use super::{Desk, SOON};
use crate::support::drafts::draft_input;

const EMAIL: &str = "drafted@example.com";

pub async fn each_change_of_a_draft_reaches_a_webhook(desk: &Desk) {
    let (admin, seen) = (&desk.admin, &mut 0);
    let input = json!({"url": desk.shop.url("gateway"), "events": ["customer.deleted"]});
    let webhook = admin.mutate("CreateWebhook", "webhook { id }", input).await["webhook"]["id"].take();
    admin.draft("earlier@example.com", json!({})).await;
    let events = ["created", "updated", "completed", "deleted"].map(|name| format!("draft_order.{name}"));
    admin.mutate("UpdateWebhook", "", json!({"id": webhook, "events": events})).await;

    let id = admin.draft(EMAIL, json!({})).await;
    let data = next_events(desk, &webhook, seen, &["draft_order.created"]).await;
    assert!(data["id"] == id && data["email"] == EMAIL && data["shippingAddress"]["city"] == "Berlin", "{data}");
    assert!(data["items"][0]["productId"].is_null() && data["total"]["amount"] == "10.00", "{data}");
    let manual = include_str!("../../../../../docs/developers/webhooks.md");
    let example = manual.split_once("### Draft order\n\n```json").and_then(|(_, rest)| rest.split_once("```"));
    let example: Value = serde_json::from_str(example.expect("an example").0).expect("JSON");
    let keys = |object: &Value| object.as_object().into_iter().flat_map(Map::keys).cloned().collect::<Vec<_>>();
    assert_eq!([keys(&example), keys(&example["items"][0])], [keys(&data), keys(&data["items"][0])]);

    let items = json!([{"productId": desk.product, "quantity": 2}]);
    admin.mutate("UpdateDraftOrder", "", draft_input(EMAIL, json!({"id": id, "items": items}))).await;
    let data = next_events(desk, &webhook, seen, &["draft_order.updated"]).await;
    assert!(data["items"][0]["productId"] == desk.product && data["items"][0]["quantity"] == 2, "{data}");

    let order = admin.complete(&id, "paid").await;
    let data = next_events(desk, &webhook, seen, &["draft_order.completed"]).await;
    assert!(data["orderId"] == order && data["orderNumber"].is_string(), "{data}");
    admin.order_in(&order, &["CONFIRMED"], SOON).await;
    admin.mutate("DeleteDraftOrder", "", json!({"id": id})).await;
    assert_eq!(next_events(desk, &webhook, seen, &["draft_order.deleted"]).await, json!({"id": id, "deleted": true}));

    let email = json!({"email": "erased@example.com"});
    let customer = admin.mutate("CreateCustomer", "customer { id }", email).await["customer"]["id"].take();
    admin.draft("erased@example.com", json!({})).await;
    assert_eq!(next_events(desk, &webhook, seen, &["draft_order.created"]).await["email"], "erased@example.com");
    admin.mutate("EraseCustomer", "", json!({"id": customer})).await;
    next_events(desk, &webhook, seen, &["draft_order.deleted"]).await;
    let log = json!(desk.list(&format!("webhookDeliveries(webhookId: {webhook})"), "payload").await).to_string();
    assert!(!log.contains("@example.com") && !log.contains("Probst"), "{log}");
}
