//! Customers as another system sees them: webhooks and metadata.

use serde_json::{Value, json};
use testkit::eventually;

use super::customers::register;
use super::{Desk, Processes, SOON};

const EMAIL: &str = "ines@example.com";

#[tokio::test]
async fn another_system_follows_customers_and_stores_its_ids() {
    let mut desk = Desk::open(Processes::Separate).await;
    each_change_of_consent_reaches_a_webhook(&mut desk).await;
    metadata_is_set_by_the_id_of_the_record_with_or_without_an_account(&desk).await;
    Box::pin(super::fields::values_are_checked_and_shown_by_label(&mut desk)).await;
    Box::pin(super::draft_webhooks::each_change_of_a_draft_reaches_a_webhook(&desk)).await;
    consent_does_not_follow_a_new_address(&desk).await;
}

/// Waits until a webhook's log has exactly these events after its first `seen`. Returns the data of the last.
pub async fn next_events(desk: &Desk, webhook: &Value, seen: &mut usize, expected: &[&str]) -> Value {
    let (field, earlier) = (format!("webhookDeliveries(webhookId: {webhook})"), *seen);
    *seen += expected.len();
    eventually(SOON, || async {
        let parse = |text: &Value| serde_json::from_str(text.as_str().expect("a payload")).expect("JSON");
        let bodies: Vec<Value> = desk.list(&field, "payload").await.iter().rev().skip(earlier).map(parse).collect();
        let is_complete = bodies.iter().map(|body| body["type"].clone()).eq(expected.iter().map(|name| json!(name)));
        bodies.last().filter(|_| is_complete).map(|body| body["data"].clone()).ok_or_else(|| format!("{bodies:?}"))
    })
    .await
}

async fn each_change_of_consent_reaches_a_webhook(desk: &mut Desk) {
    let (admin, public, seen) = (desk.admin.clone(), desk.shop.client(), &mut 0);
    let input = json!({"url": desk.shop.url("gateway"), "events": ["product.deleted"]});
    let webhook = admin.mutate("CreateWebhook", "webhook { id }", input).await["webhook"]["id"].take();
    admin.mutate("CreateCustomer", "", json!({"email": "earlier@example.com"})).await;
    let events = ["customer.created", "customer.updated", "customer.consent_updated", "customer.deleted"];
    admin.mutate("UpdateWebhook", "", json!({"id": webhook, "events": events})).await;

    public.mutate("SubscribeToNewsletter", "", json!({"email": EMAIL})).await;
    let text = desk.mail.next_email().await.text;
    let token = text.split_once("/newsletter#").expect("a link").1.split_whitespace().next();
    public.mutate("ConfirmNewsletter", "", json!({"token": token})).await;
    let data = next_events(desk, &webhook, seen, &["customer.created", "customer.consent_updated"]).await;
    assert!(data["email"] == EMAIL && data["newsletterConsentAt"].is_string(), "{data}");
    let manual = include_str!("../../../../../docs/developers/webhooks.md");
    let example = manual.split_once("### Customer\n\n```json").and_then(|(_, rest)| rest.split_once("```"));
    let example: serde_json::Map<String, Value> = serde_json::from_str(example.expect("an example").0).expect("JSON");
    assert!(example.keys().eq(data.as_object().expect("an object").keys()), "{data}");

    let id = &data["id"];
    admin.mutate("UpdateCustomer", "", json!({"id": id, "newsletterConsent": false})).await;
    let withdrawn = next_events(desk, &webhook, seen, &["customer.updated", "customer.consent_updated"]).await;
    assert_eq!(withdrawn["newsletterConsentAt"], Value::Null);
    admin.mutate("EraseCustomer", "", json!({"id": id})).await;
    assert_eq!(next_events(desk, &webhook, seen, &["customer.deleted"]).await, json!({"id": id, "deleted": true}));
    let log = json!(desk.list(&format!("webhookDeliveries(webhookId: {webhook})"), "payload").await);
    assert!(!log.to_string().contains(EMAIL), "{log}");
}

async fn consent_does_not_follow_a_new_address(desk: &Desk) {
    let (admin, public) = (&desk.admin, desk.shop.client());
    let input = json!({"email": "noor@example.com", "username": "noor", "password": "a long enough password"});
    let account = public.mutate("RegisterUser", "token user { id }", input).await;
    let (id, noor) = (&account["user"]["id"], public.with_token(account["token"].as_str().expect("a token")));
    for (client, mutation, email) in
        [(&noor, "UpdateProfile", "noor@example.org"), (admin, "UpdateCustomer", "noor@example.net")]
    {
        let subscribe = || admin.try_mutate("UpdateCustomer", "", json!({"id": id, "newsletterConsent": true}));
        eventually(SOON, subscribe).await;
        let input = match mutation {
            "UpdateCustomer" => json!({"id": id, "email": email}),
            _ => json!({"email": email, "currentPassword": "a long enough password"}),
        };
        client.mutate(mutation, "", input).await;
        let moved = eventually(SOON, || async {
            let customer = desk.get(&format!("customer(id: {id}) {{ email newsletterConsentAt }}")).await;
            if customer["email"] == email { Ok(customer) } else { Err(customer.to_string()) }
        });
        assert_eq!(moved.await["newsletterConsentAt"], Value::Null, "{mutation}");
    }
}

async fn metadata_is_set_by_the_id_of_the_record_with_or_without_an_account(desk: &Desk) {
    let create = async |email: &str| {
        desk.admin.mutate("CreateCustomer", "customer { id }", json!({"email": email})).await["customer"]["id"].take()
    };
    let set = async |id: &Value, list: Value| {
        let input = json!({"id": id, "privateMetadata": list});
        desk.admin.mutate("UpdateCustomerMetadata", "user { privateMetadata { value } }", input).await["user"].take()
    };
    let (id, duplicate) = (create(EMAIL).await, create("ines@exmaple.com").await);
    assert_eq!(set(&id, json!([{"key": "b", "value": "kept"}])).await, Value::Null);
    set(&duplicate, json!([{"key": "a", "value": "merged"}, {"key": "b", "value": "lost"}])).await;
    desk.admin.mutate("UpdateCustomer", "", json!({"id": duplicate, "email": EMAIL})).await;
    let field = format!("customer(id: {id}) {{ privateMetadata {{ value }} }}");
    assert_eq!(desk.get(&field).await["privateMetadata"], json!([{"value": "merged"}, {"value": "kept"}]));
    assert!(!desk.get(&format!("customerData(id: {id})")).await.to_string().contains("merged"));

    register(desk, EMAIL, "ines").await;
    desk.wait_for("customers(hasAccount: true) { edges { node { id } } }", json!({"edges": [{"node": {"id": id}}]}))
        .await;
    let account = set(&id, json!([{"key": "a"}, {"key": "c", "value": "new"}])).await;
    assert_eq!(account["privateMetadata"], json!([{"value": "new"}]));
    assert_eq!(desk.get(&field).await["privateMetadata"], json!([{"value": "kept"}, {"value": "new"}]));
}
