//! Records of a shop's previous software, as an import job sends them.

use domain::UserId;
use serde_json::{Value, json};
use service::{Claims, Role, TokenKeys};
use uuid::Uuid;

use super::Shop;
use super::shop::JWT_SECRET;

pub fn euros(amount: &str) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

/// Builds a paid order of 20.00 by ines@example.com. Its number is also its day in May 2024.
pub fn order(number: u8, changes: Value) -> Value {
    let mut order = json!({
        "key": number.to_string(), "number": format!("#{number}"), "placed_at": format!("2024-05-{number:02}T12:00:00Z"),
        "email": "ines@example.com", "payment": "PAID", "fulfillment": "FULFILLED", "is_cancelled": false,
        "items": [{"name": "Assam", "quantity": 2, "total": euros("16.00")}], "discount": euros("0.00"),
        "shipping": euros("4.00"), "tax": euros("1.31"), "tax_included": true, "total": euros("20.00"), "refunded": euros("0.00"),
        "billing_address": {"full_name": "Ines Probst", "line1": "", "city": "", "postal_code": "", "country_code": ""},
        "note": "Ring twice",
    });
    for (field, value) in changes.as_object().expect("an object") {
        order[field] = value.clone();
    }
    order
}

pub fn batch(import: &str, source: &str, records: &Value) -> Value {
    json!({"batch": {"import_id": import, "source": source, "dry_run": false}, "records": records})
}

/// Sends a batch of `customers`, `orders`, `passwords` or `gift-cards`, and returns the effect of each record.
pub async fn send(shop: &Shop, kind: &str, batch: &Value) -> Vec<String> {
    let owner = match kind {
        "passwords" => "users",
        "gift-cards" => "payments",
        _ => "orders",
    };
    let url = format!("{}/imported-{kind}", shop.url(owner));
    let admin = Claims::new(UserId::new(), "admin@example.com".to_owned(), "admin".to_owned(), Role::Admin);
    let token = TokenKeys::new(JWT_SECRET, None).expect("a valid secret").sign(&admin).expect("a token");
    let request = super::client::http().post(&url).bearer_auth(token.reveal()).json(batch);
    let response: Value = request.send().await.expect("a response").json().await.expect("JSON");
    let outcomes = response["items"].as_array().unwrap_or_else(|| panic!("{response}"));
    outcomes.iter().map(|it| it["effect"].as_str().expect("an effect").to_owned()).collect()
}

/// Imports one record.
pub async fn import_one(shop: &Shop, kind: &str, record: Value) {
    assert_ne!(send(shop, kind, &batch(&Uuid::now_v7().to_string(), "shopify", &json!([record]))).await, ["refused"]);
}
