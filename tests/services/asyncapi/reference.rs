//! Generates `docs/reference/events.md` from the AsyncAPI document, and checks the committed page.

use serde_json::Value;

use crate::asyncapi::generator;

const INTRODUCTION: &str = "\
# Events

<!-- Generated from the AsyncAPI document by ./prost generate. Do not edit. -->

[Consuming events](../developers/events.md) explains how to receive these events. [asyncapi.json](../asyncapi.json) has their JSON
Schemas and examples. Every message is an [Envelope](#envelope), and each event's section lists the fields of its
`payload`. An optional field may be absent or null.

| Event | Exchange | Routing key | Consumed by |
|---|---|---|---|
";

/// `./prost generate` runs this test with `UPDATE_SCHEMA` set, which writes the file.
#[test]
fn the_committed_event_reference_is_up_to_date() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/events.md");
    let page = page(&generator::document());
    if std::env::var_os("UPDATE_SCHEMA").is_some() {
        std::fs::write(path, &page).unwrap();
    }
    let committed = std::fs::read_to_string(path).unwrap_or_default();
    assert!(committed == page, "docs/reference/events.md is out of date; run ./prost generate");
}

fn page(document: &Value) -> String {
    let (messages, schemas) = (&document["components"]["messages"], &document["components"]["schemas"]);
    let mut page = INTRODUCTION.to_owned();
    for (name, message) in entries(messages) {
        let exchange = channels(document, name, "routingKey").join(", ");
        let queues = channels(document, name, "queue");
        let consumers: Vec<&str> = queues.iter().filter_map(|queue| queue.split('.').next()).collect();
        let (link, key) = (link(name), text(&message["x-routing-key"]));
        page += &format!("| {link} | `{exchange}` | `{key}` | {} |\n", consumers.join(", "));
    }
    page += "\n## Payloads\n";
    page.extend(entries(messages).map(|(name, _)| section(name, &schemas[name])));
    page += "\n## Shared types\n";
    let shared = entries(schemas).filter(|(name, schema)| messages.get(name).is_none() && has_section(schema));
    page.extend(shared.map(|(name, schema)| section(name, schema)));
    // Ids and other plain strings get no section to link to.
    for (name, schema) in entries(schemas).filter(|(_, schema)| !has_section(schema)) {
        page = page.replace(&link(name), &type_of(schema));
    }
    page
}

/// Returns the members of an object by name, whether or not `serde_json` keeps their insertion order.
fn entries(object: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let mut all: Vec<_> = object.as_object().into_iter().flatten().map(|(name, value)| (&**name, value)).collect();
    all.sort_by_key(|(name, _)| *name);
    all.into_iter()
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().replace('\n', " ").replace('|', "\\|")
}

fn link(name: &str) -> String {
    format!("[{name}](#{})", name.to_lowercase().replace('.', ""))
}

/// Returns the queues (`queue`) or exchanges (`routingKey`) that carry a message.
fn channels<'a>(document: &'a Value, message: &str, kind: &str) -> Vec<&'a str> {
    let of_kind = entries(&document["channels"]).filter(|(_, channel)| channel["bindings"]["amqp"]["is"] == kind);
    of_kind.filter(|(_, channel)| channel["messages"].get(message).is_some()).map(|(name, _)| name).collect()
}

fn has_section(schema: &Value) -> bool {
    schema.get("properties").is_some() || schema.get("enum").is_some()
}

fn section(name: &str, schema: &Value) -> String {
    let mut section = format!("\n### {name}\n\n{}\n\n", text(&schema["description"]));
    if schema.get("enum").is_some() {
        let values: Vec<String> = items(&schema["enum"]).map(|value| format!("`{}`", text(value))).collect();
        return format!("{section}One of {}.\n", values.join(", "));
    }
    section += "| Field | Type | Meaning |\n|---|---|---|\n";
    for (field, property) in entries(&schema["properties"]) {
        // A nullable reference is `oneOf` the described reference and null.
        let described = items(&property["oneOf"]).find(|choice| choice["type"] != "null").unwrap_or(property);
        let optional = if items(&schema["required"]).any(|required| required == field) { "" } else { ", optional" };
        section += &format!("| `{field}` | {}{optional} | {} |\n", type_of(described), text(&described["description"]));
    }
    section
}

fn type_of(schema: &Value) -> String {
    let schema = items(&schema["allOf"]).next().unwrap_or(schema);
    if let Some((_, name)) = text(&schema["$ref"]).rsplit_once('/') {
        link(name)
    } else if schema["type"] == "array" {
        format!("list of {}", type_of(&schema["items"]))
    } else if schema["type"] == "string" && schema.get("format").is_some() {
        text(&schema["format"])
    } else {
        text(items(&schema["type"]).next().unwrap_or(&schema["type"]))
    }
}
