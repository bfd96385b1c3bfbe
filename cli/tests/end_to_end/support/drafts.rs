//! Client operations for orders that staff enter.

use serde_json::{Value, json};

use super::Client;

pub fn eur(amount: &str) -> Value {
    json!({"amount": amount, "currencyCode": "EUR"})
}

pub fn address_of(name: &str) -> Value {
    json!({"fullName": name, "line1": "Teeweg 1", "city": "Berlin", "postalCode": "10115", "countryCode": "DE"})
}

/// Returns the input for a draft with one custom line of 10.00, except for the given fields.
pub fn draft_input(email: &str, fields: Value) -> Value {
    let mut input = json!({"email": email, "shippingAddress": address_of("Ines Probst"),
        "items": [{"name": "Gift box", "quantity": 1, "unitPrice": eur("10.00")}]});
    input.as_object_mut().expect("an object").extend(fields.as_object().expect("an object").clone());
    input
}

impl Client {
    /// Creates a draft from [`draft_input`], and returns its id.
    pub async fn draft(&self, email: &str, fields: Value) -> Value {
        self.mutate("CreateDraftOrder", "draftOrder { id }", draft_input(email, fields)).await["draftOrder"]["id"]
            .take()
    }

    /// Completes a draft, and returns its order's id.
    pub async fn complete(&self, draft: &Value, method: &str) -> String {
        let payload =
            self.mutate("CompleteDraftOrder", "order { id }", json!({"id": draft, "paymentMethod": method})).await;
        payload["order"]["id"].as_str().expect("an id").to_owned()
    }
}
