//! The app protocol's OpenAPI document. All requests go to one URL, so each is listed under `webhooks`.

use std::collections::BTreeMap;

use apps::protocol::{
    BuyLabel, CreatePayment, GetPanel, GetPayment, GetShippingRates, GetTaxRates, ListDiscounts, ListPanels,
    QuoteLabel, ReadTracking, RefundPayment, Request, RunAction, ValidateCheckout, VoidLabel, VoidPayment,
};
use serde_json::{Value, json};
use utoipa::{PartialSchema, ToSchema};

const HEADERS: [(&str, &str); 3] = [
    ("webhook-id", "A new id for each attempt."),
    ("webhook-timestamp", "The time of the attempt, in seconds since 1970."),
    ("webhook-signature", "Standard Webhooks signatures, separated by spaces. One must match."),
];

/// Returns the document as JSON.
pub fn document() -> String {
    let mut schemas = BTreeMap::new();
    let webhooks = BTreeMap::from([
        operation::<ValidateCheckout>(&mut schemas),
        operation::<ListDiscounts>(&mut schemas),
        operation::<GetShippingRates>(&mut schemas),
        operation::<GetTaxRates>(&mut schemas),
        operation::<CreatePayment>(&mut schemas),
        operation::<GetPayment>(&mut schemas),
        operation::<VoidPayment>(&mut schemas),
        operation::<RefundPayment>(&mut schemas),
        operation::<QuoteLabel>(&mut schemas),
        operation::<BuyLabel>(&mut schemas),
        operation::<VoidLabel>(&mut schemas),
        operation::<ReadTracking>(&mut schemas),
        operation::<ListPanels>(&mut schemas),
        operation::<GetPanel>(&mut schemas),
        operation::<RunAction>(&mut schemas),
    ]);
    let description =
        "The requests that Prost posts to an app's URL. Ignore unknown fields: later releases may add some.";
    let document = json!({
        "openapi": "3.1.0",
        "info": {"title": "Prost app protocol", "version": "1", "description": description},
        // Optional in OpenAPI 3.1, but openapi-python-client requires it.
        "paths": {},
        "webhooks": webhooks,
        "components": {"schemas": schemas},
    });
    format!("{document:#}\n")
}

fn operation<R: Request<Reply: ToSchema> + ToSchema>(schemas: &mut BTreeMap<String, Value>) -> (&'static str, Value) {
    let headers = HEADERS.map(|(name, description)| {
        json!({"name": name, "in": "header", "required": true, "description": description, "schema": {"type": "string"}})
    });
    let body = json!({
        "type": "object",
        "required": ["type", "data"],
        "properties": {"type": {"type": "string", "const": R::TYPE}, "data": reference::<R>(schemas)},
    });
    let (max_kib, timeout_s) = (R::MAX_REPLY_KIB, R::TIMEOUT.as_secs());
    let post = json!({
        "operationId": R::TYPE,
        "tags": [R::CAPABILITY],
        "description": schemas[&*R::name()]["description"],
        "parameters": headers,
        "requestBody": {"required": true, "content": {"application/json": {"schema": body}}},
        "responses": {
            "200": {
                "description": format!("At most {max_kib} KiB, within {timeout_s} s."),
                "content": {"application/json": {"schema": reference::<R::Reply>(schemas)}},
            },
            "401": {"description": "The signature is missing, wrong or more than five minutes old."},
        },
    });
    (R::TYPE, json!({"post": post}))
}

/// Adds a type and those that it uses to `schemas`, and returns a reference to it.
fn reference<T: ToSchema>(schemas: &mut BTreeMap<String, Value>) -> Value {
    let mut used = vec![(T::name().into_owned(), <T as PartialSchema>::schema())];
    T::schemas(&mut used);
    schemas.extend(used.into_iter().map(|(name, schema)| (name, json!(schema))));
    json!({"$ref": format!("#/components/schemas/{}", T::name())})
}
