//! Completeness of the OpenAPI documents. `cli/tests/schemathesis.sh` checks that the responses match them.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::release::json_schema::{entries, items, resolve};
use crate::support::client::http;
use crate::support::shop::SERVICES;
use crate::support::{Shop, Transport};

/// Texts with no bound but the size of a request.
const UNBOUNDED: &[&[&str]] = &[
    // Only compared with something that the shop has or issued.
    &["cursor", "token", "refresh_token", "password", "current_password", "expected_address_stamp", "number"],
    &["about", "blog", "file", "previous_name", "queue", "slug", "status"],
    // These have a syntax of their own.
    &["If-Match", "Prefer", "stripe-signature", "brands", "options", "fields", "tags"],
    &["extensions", "operationName", "query", "variables"],
];

#[tokio::test]
async fn every_operation_states_its_security_errors_and_bounds() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let mut gaps = BTreeSet::new();
    for service in SERVICES {
        let response = http().get(format!("{}/openapi.json", shop.url(service))).send().await;
        let document: Value = response.expect("a response").json().await.expect("JSON");
        assert!(entries(&document["paths"]).count() > 10, "{service}");
        for (path, operations) in entries(&document["paths"]) {
            for (method, operation) in entries(operations) {
                let found = gaps_of(operation, &document);
                gaps.extend(found.iter().map(|gap| format!("{} {path} lacks {gap}", method.to_uppercase())));
            }
        }
    }
    assert!(gaps.is_empty(), "{gaps:#?}");
}

fn gaps_of(operation: &Value, document: &Value) -> Vec<String> {
    let mut gaps = Vec::new();
    let responses = &operation["responses"];
    let body = &resolve(&operation["requestBody"], document)["content"];
    let takes_token = items(&operation["security"]).any(|way| *way == json!({"bearer": []}));
    let takes_id = items(&operation["parameters"]).any(|item| item["in"] == "path" && item["name"] == "id");
    let takes_input = body.is_object() || items(&operation["parameters"]).next().is_some();
    for (is_missing, gap) in [
        (!operation["security"].is_array(), "security"),
        (takes_id && responses["404"].is_null(), "404"),
        (takes_token && responses["401"].is_null(), "401"),
        ((takes_token || takes_input) && responses["400"].is_null(), "400"),
    ] {
        gaps.extend(is_missing.then(|| gap.to_owned()));
    }
    for (status, response) in entries(responses).filter(|(status, _)| status.starts_with(['4', '5'])) {
        gaps.extend(resolve(response, document)["content"].is_null().then(|| format!("the body of {status}")));
    }
    for parameter in items(&operation["parameters"]) {
        gaps.extend(missing_bounds(parameter["name"].as_str().expect("a name"), &parameter["schema"], document));
    }
    gaps.extend(entries(body).flat_map(|(_, content)| missing_bounds("the body", &content["schema"], document)));
    gaps
}

fn missing_bounds(name: &str, schema: &Value, document: &Value) -> Vec<String> {
    let schema = resolve(schema, document);
    let is = |kind: &str| schema["type"] == kind || items(&schema["type"]).any(|one| one == kind);
    let has_any = |keywords: &[&str]| keywords.iter().any(|keyword| schema.get(keyword).is_some());
    let is_formatted = has_any(&["format"]) && schema["format"] != "password";
    let is_free_text = is("string") && !is_formatted && !has_any(&["maxLength", "pattern", "enum"]);
    let is_unbounded = (is_free_text && !UNBOUNDED.concat().contains(&name))
        || (is("integer") && !has_any(&["maximum", "format"]))
        || (name == "limit" && !has_any(&["maximum"]))
        || (is("array") && !has_any(&["maxItems"]));
    let alternatives = ["allOf", "anyOf", "oneOf"].into_iter().flat_map(|keyword| items(&schema[keyword]));
    let same_name = alternatives.chain(schema.get("items")).map(|inner| (name, inner));
    let inner = same_name.chain(entries(&schema["properties"]).map(|(name, inner)| (name.as_str(), inner)));
    let gaps = inner.flat_map(|(name, inner)| missing_bounds(name, inner, document));
    gaps.chain(is_unbounded.then(|| format!("a bound on {name}"))).collect()
}
