//! Conversion of utoipa's schemas to the JSON Schemas of the AsyncAPI document.
//!
//! utoipa emits draft 2020-12, as used by OpenAPI 3.1, while AsyncAPI's dialect is a superset of draft 7. Where they
//! differ, the output uses keywords that both support, so that all tools validate the same way.

use serde_json::{Map, Value, json};
use utoipa::openapi::{RefOr, Schema};

/// Where the document keeps its schemas, and utoipa's references point.
pub const SCHEMAS: &str = "#/components/schemas/";

/// The timestamp of every example. It matches the time in the example `event_id`.
const TIME: &str = "2025-09-15T03:15:15.847Z";
/// The pattern of an address's `country_code`.
const COUNTRY_PATTERN: &str = "^[A-Za-z]{2}$";

/// The schema of a type.
pub fn of(schema: RefOr<Schema>) -> Value {
    common(serde_json::to_value(schema).expect("a schema is JSON"))
}

/// Rewrites a schema with keywords that both drafts support.
fn common(schema: Value) -> Value {
    let Value::Object(words) = schema else { return schema };
    let mut common: Map<String, Value> = words.into_iter().map(|(word, value)| common_word(word, value)).collect();
    // These bounds apply to requests, which share some types with events. A consumer reads any text.
    common.retain(|word, value| !(word.ends_with("Length") || (word == "pattern" && *value == COUNTRY_PATTERN)));
    // Draft 7 ignores keywords beside a reference.
    if common.len() > 1
        && let Some(reference) = common.remove("$ref")
    {
        common.insert("allOf".to_owned(), json!([{ "$ref": reference }]));
    }
    Value::Object(common)
}

fn common_word(word: String, value: Value) -> (String, Value) {
    let value = match (word.as_str(), value) {
        ("example", one) => return ("examples".to_owned(), json!([one])),
        ("properties", Value::Object(fields)) => {
            fields.into_iter().map(|(name, field)| (name, common(field))).collect()
        }
        ("allOf" | "anyOf" | "oneOf", Value::Array(parts)) => parts.into_iter().map(common).collect(),
        ("items", items) => common(items),
        (_, value) => value,
    };
    (word, value)
}

/// Builds an example value from the examples of the schema's parts. A string field without an example becomes null.
pub fn example(schema: &Value, schemas: &Map<String, Value>) -> Value {
    let first = |word: &str| schema[word].as_array().and_then(|values| values.first());
    if let Some(given) = first("examples").or_else(|| first("enum")) {
        return given.clone();
    }
    if let Some(name) = schema["$ref"].as_str().and_then(|reference| reference.strip_prefix(SCHEMAS)) {
        return example(&schemas[name], schemas);
    }
    if let Some(part) = first("allOf").or_else(|| first("oneOf")) {
        return example(part, schemas);
    }
    let kind = schema["type"].as_str().or_else(|| schema["type"][0].as_str());
    match kind.unwrap_or_default() {
        "object" => {
            let fields = schema["properties"].as_object().into_iter().flatten();
            let is_required = |name: &str| schema["required"].as_array().is_some_and(|all| all.contains(&json!(name)));
            let of_field = |name: &str, field: &Value| match example(field, schemas) {
                // An optional flag is left out if it is false.
                Value::Bool(false) if !is_required(name) => json!(true),
                value => value,
            };
            fields.map(|(name, field)| (name.clone(), of_field(name, field))).collect()
        }
        "array" if schema["items"] == json!({"type": "string"}) => json!(["text"]),
        "array" => json!([example(&schema["items"], schemas)]),
        "integer" => json!(1),
        "boolean" => json!(false),
        "string" if schema["format"] == "date-time" => json!(TIME),
        _ => Value::Null,
    }
}
