//! Records of a shop's previous software, as an import job sends them.

use serde_json::{Value, json};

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
