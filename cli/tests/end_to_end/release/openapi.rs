//! REST compatibility: every request that a release accepted is still accepted, and its response keeps its shape.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::json_schema::{Comparison, Direction, entries, items, resolve};
use super::snapshot::Snapshot;
use crate::support::client::http;
use crate::support::{Shop, Transport};

/// Returns the breaking changes between two OpenAPI documents.
fn breaks(released: &Value, current: &Value) -> Vec<String> {
    let input = Comparison { released, current, direction: Direction::Input };
    let output = Comparison { released, current, direction: Direction::Output };
    let mut breaks = Vec::new();
    for (path, operations) in entries(&released["paths"]) {
        for (method, old) in entries(operations) {
            let name = format!("{} {path}", method.to_uppercase());
            match current["paths"][path].get(method) {
                Some(new) => {
                    breaks.extend(request_breaks(&input, &name, old, new));
                    breaks.extend(response_breaks(&output, &name, old, new));
                }
                None => breaks.push(format!("{name} was removed")),
            }
        }
    }
    breaks
}

fn request_breaks(input: &Comparison<'_>, operation: &str, old: &Value, new: &Value) -> Vec<String> {
    let mut breaks = Vec::new();
    if was_public(operation, old) && !is_public(new) {
        breaks.push(format!("{operation} newly requires a token"));
    }
    let (old, new) = (request_parts(old, input.released), request_parts(new, input.current));
    for (name, old) in &old {
        let path = format!("{operation} {name}");
        match new.get(name) {
            Some(new) => {
                breaks.extend(input.breaks(&path, &old["schema"], &new["schema"]));
                breaks.extend(content_breaks(input, &path, old, new));
            }
            None => breaks.push(format!("{path} was removed")),
        }
    }
    for (name, new) in &new {
        if new["required"] == true && old.get(name).is_none_or(|old| old["required"] != true) {
            breaks.push(format!("{operation} {name} is newly required"));
        }
    }
    breaks
}

/// Release 0.1.0 omits `security` from many protected operations. They list a 401 response, or are admin routes.
fn was_public(name: &str, operation: &Value) -> bool {
    let is_undocumented = operation.get("security").is_none();
    let looks_protected = operation["responses"].get("401").is_some() || name.contains(" /admin/");
    is_public(operation) && !(is_undocumented && looks_protected)
}

fn is_public(operation: &Value) -> bool {
    let requirements: Vec<&Value> = items(&operation["security"]).collect();
    requirements.is_empty() || requirements.contains(&&json!({}))
}

/// Returns an operation's parameters and body, by labels such as `query limit`.
fn request_parts<'a>(operation: &'a Value, document: &'a Value) -> BTreeMap<String, &'a Value> {
    let label = |parameter: &Value| ["in", "name"].map(|key| parameter[key].as_str().expect(key)).join(" ");
    let parameters = items(&operation["parameters"]).map(|parameter| resolve(parameter, document));
    let body = operation.get("requestBody").map(|body| ("body".to_owned(), resolve(body, document)));
    parameters.map(|parameter| (label(parameter), parameter)).chain(body).collect()
}

fn response_breaks(output: &Comparison<'_>, operation: &str, old: &Value, new: &Value) -> Vec<String> {
    let mut breaks = Vec::new();
    for (status, old) in entries(&old["responses"]) {
        let path = format!("{operation} response {status}");
        match new["responses"].get(status) {
            Some(new) => {
                let (old, new) = (resolve(old, output.released), resolve(new, output.current));
                let removed = entries(&old["headers"]).filter(|(name, _)| new["headers"].get(name).is_none());
                breaks.extend(removed.map(|(name, _)| format!("{path} header {name} was removed")));
                breaks.extend(content_breaks(output, &path, old, new));
            }
            // No client depends on an error that can no longer occur.
            None if status.starts_with(['4', '5']) => {}
            None => breaks.push(format!("{path} was removed")),
        }
    }
    breaks
}

fn content_breaks(comparison: &Comparison<'_>, path: &str, old: &Value, new: &Value) -> Vec<String> {
    let compare = |(media_type, old): (&String, &Value)| match new["content"].get(media_type) {
        // A schema does not constrain a file. Release 0.1.0 describes some files as lists of numbers.
        Some(new) if new["schema"]["format"] == "binary" => Vec::new(),
        Some(new) => comparison.breaks(path, &old["schema"], &new["schema"]),
        None => vec![format!("{path} can no longer be {media_type}")],
    };
    entries(&old["content"]).flat_map(compare).collect()
}

#[tokio::test]
async fn the_released_operations_are_still_served() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    for snapshot in Snapshot::all() {
        let mut all = Vec::new();
        for service in snapshot.names_in("openapi") {
            let response = http().get(format!("{}/openapi.json", shop.url(&service))).send().await;
            let current: Value = response.expect("a response").json().await.expect("JSON");
            let breaks = breaks(&snapshot.json(&format!("openapi/{service}.json")), &current);
            all.extend(breaks.iter().map(|one| format!("{service}: {one}")));
        }
        snapshot.assert_compatible(&all);
    }
}

#[test]
fn breaking_changes_are_reported() {
    let example = r#"{"paths": {"/carts": {"post": {"security": [{}, {"bearer": []}],
        "parameters": [{"in": "query", "name": "limit", "required": false, "schema": {"type": "integer"}}],
        "requestBody": {"content": {"application/json": {"schema": {"properties": {"sku": {}}}}}},
        "responses": {"201": {"content": {"application/json": {"schema": {"properties": {"id": {}}}}}}}}}}}"#;
    for (from, to, expected) in [
        ("post", "put", "POST /carts was removed"),
        ("[{}, ", "[", "POST /carts newly requires a token"),
        ("limit", "first", "POST /carts query limit was removed"),
        ("false", "true", "POST /carts query limit is newly required"),
        ("integer", "boolean", "POST /carts query limit can no longer be integer"),
        ("sku", "code", "POST /carts body.sku was removed"),
        ("201", "200", "POST /carts response 201 was removed"),
        (r#""id""#, r#""key""#, "POST /carts response 201.id was removed"),
    ] {
        let [released, current] =
            [example, &example.replace(from, to)].map(|text| serde_json::from_str::<Value>(text).expect("JSON"));
        assert_eq!(breaks(&released, &current), [expected]);
    }
}
