//! Compares the reader with serde_json.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, json};

use super::*;

#[derive(Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
struct Order {
    number: u32,
    #[serde(default)]
    is_paid: bool,
    note: Option<String>,
    lines: Vec<Line>,
    events: Vec<Event>,
    parcels: BTreeMap<u8, (char, f64)>,
    payment: Payment,
    extra: Value,
}

#[derive(Debug, PartialEq, Deserialize)]
struct Line {
    sku: Sku,
    #[serde(flatten)]
    amounts: BTreeMap<String, i64>,
}

#[derive(Debug, PartialEq, Deserialize)]
struct Sku(String);

#[derive(Debug, PartialEq, Deserialize)]
enum Event {
    Placed,
    Noted(String),
    Split(u8, u8),
    Shipped { parcel: u8 },
}

#[derive(Debug, PartialEq, Deserialize)]
#[serde(tag = "kind")]
enum Payment {
    Card { last4: String },
}

fn order() -> Value {
    json!({
        "number": 7,
        "is_paid": true,
        "note": "a \"quoted\" word",
        "lines": [{"sku": "TEA", "net": -5}, {"sku": "POT"}],
        "events": ["Placed", {"Placed": null}, {"Noted": "ü"}, {"Split": [1, 2]}, {"Shipped": {"parcel": 1}}],
        "parcels": {"1": ["S", 0.5]},
        "payment": {"last4": "4242", "kind": "Card"},
        "extra": {"a": [null, 1, -1, 1.5, "b", false]},
    })
}

fn pointers(value: &Value, at: &str) -> Vec<String> {
    let within: Vec<_> = match value {
        Value::Array(items) => items.iter().enumerate().map(|(index, item)| (index.to_string(), item)).collect(),
        Value::Object(entries) => entries.iter().map(|(key, value)| (key.clone(), value)).collect(),
        _ => Vec::new(),
    };
    within.into_iter().flat_map(|(key, value)| pointers(value, &format!("{at}/{key}"))).chain([at.to_owned()]).collect()
}

#[test]
fn every_value_in_every_place_is_read_or_refused_as_by_serde_json() {
    let values = json!([null, true, 0, 300, -1, 1.5, u64::MAX, "", "1", "true", "Placed", "Noted", [], {}, {"x": 1}]);
    let mut accepted = 0;
    for pointer in pointers(&order(), "") {
        for value in values.as_array().unwrap() {
            let mut order = order();
            *order.pointer_mut(&pointer).unwrap() = value.clone();
            let (text, case) = (order.to_string(), format!("{value} at {pointer}"));
            let expected = serde_json::from_str::<Order>(&text).ok();
            assert_eq!(from_str(&text).ok(), expected, "{case}");
            assert_eq!(from_value(order).ok(), expected, "{case}");
            accepted += usize::from(expected.is_some());
        }
    }
    assert!(accepted > 100, "{accepted}");
}

fn mismatch(json: &str) -> String {
    let Mismatch { path, error } = Tree::parse(json.as_bytes()).unwrap().read::<Order>().unwrap_err();
    format!("{path}: {error}")
}

#[test]
fn a_mismatch_names_its_place() {
    for (json, expected) in [
        ("{}", ": missing field `number`"),
        (r#"{"number": null}"#, "number: invalid type: null, expected u32"),
        (r#"{"number": 1, "number": 2}"#, "number: duplicate field `number`"),
        (r#"{"lines": [], "colour": 1}"#, "colour: unknown field `colour`"),
        (r#"{"lines": [{"sku": "A"}, {"net": 1}]}"#, "lines[1]: missing field `sku`"),
        (r#"{"lines": [{"sku": 1}]}"#, "lines[0].sku: invalid type: integer `1`, expected a string"),
        (r#"{"events": [{"Shipped": {"parcel": 256}}]}"#, "events[0].Shipped.parcel: invalid value: integer `256`"),
        (r#"{"events": ["Lost"]}"#, "events[0]: unknown variant `Lost`"),
        (r#"{"events": [1]}"#, "events[0]: invalid type: integer `1`, expected enum Event"),
        (r#"{"parcels": {"1": ["S", 1, 2]}}"#, "parcels.1: invalid length 3"),
    ] {
        assert!(mismatch(json).starts_with(expected), "{json}: {}", mismatch(json));
    }
}

#[test]
fn an_error_names_its_place() {
    let error = from_str::<Order>(r#"{"lines": [{}]}"#).unwrap_err();
    assert_eq!(error.to_string(), "lines[0]: missing field `sku`");
}

#[test]
fn an_ignored_field_is_named_or_refused() {
    let json = r#"[{"Shipped": {"parcel": 1}}, {"Shipped": {"parcel": 2, "weight": {"kg": 1}}}]"#;
    let tree = Tree::parse(json.as_bytes()).unwrap();
    assert!(tree.read::<Vec<Event>>().is_ok());
    assert_eq!(tree.ignored(), ["[1].Shipped.weight"]);
    let refusal = |json| from_str_strict::<Vec<Event>>(json).unwrap_err().to_string();
    assert_eq!(refusal(json), "unknown field `[1].Shipped.weight`");
    assert_eq!(refusal(r#"[{"Shipped": {"parcle": 1}}]"#), "unknown field `[0].Shipped.parcle`");
    assert!(from_str_strict::<Order>(&order().to_string()).is_ok());
}

#[derive(Debug, PartialEq, Deserialize)]
struct Parcel {
    number: u8,
}

/// Returns whether this crate, and whether serde_json, accepts the text.
fn accepts<T: DeserializeOwned>(json: &str) -> (bool, bool) {
    (from_str::<T>(json).is_ok(), serde_json::from_str::<T>(json).is_ok())
}

#[test]
fn a_list_is_not_a_struct() {
    assert_eq!(mismatch("[7]"), ": invalid type: sequence, expected struct Order");
    assert_eq!(accepts::<Parcel>("[7]"), (false, true));
}

#[test]
fn broken_text_is_refused_in_an_ignored_field() {
    assert_eq!(accepts::<Parcel>(r#"{"number": 7, "other": "\ud800"}"#), (false, true));
}

#[test]
fn a_key_is_read_like_a_parameter() {
    assert_eq!(accepts::<BTreeMap<u8, ()>>(r#"{"+1": null, "02": null}"#), (true, false));
}

#[test]
fn numbers_have_64_bits() {
    assert_eq!(accepts::<u128>("18446744073709551616"), (false, true));
    assert_eq!(from_str::<f32>("1e39").unwrap(), f32::INFINITY);
}

#[test]
fn a_raw_value_is_refused() {
    assert_eq!(accepts::<Box<serde_json::value::RawValue>>("{}"), (false, true));
}

#[test]
fn text_after_the_value_and_deep_nesting_are_refused() {
    assert!(from_str::<u8>("1 2").unwrap_err().is_syntax());
    let nested = |levels: usize| from_str::<Value>(&("[".repeat(levels) + &"]".repeat(levels)));
    assert!(nested(127).is_ok() && nested(128).is_err());
}

#[test]
fn parameters_are_read_as_the_type_requires() {
    #[derive(Debug, PartialEq, Deserialize)]
    struct Query {
        limit: Option<u8>,
        q: String,
        all: bool,
        after: Event,
    }
    let read = |limit: &'static str| {
        let parameters = [("limit", limit), ("q", "12"), ("all", "true"), ("after", "Placed")];
        Tree::of_parameters(parameters.map(|(name, value)| (name.into(), value.into())).into()).read::<Query>()
    };
    assert_eq!(read("5").unwrap(), Query { limit: Some(5), q: "12".into(), all: true, after: Event::Placed });
    let Mismatch { path, error } = read("many").unwrap_err();
    assert_eq!(format!("{path}: {error}"), "limit: invalid digit found in string");
}
