//! The typed reader of `json`. The input is read as several types, and serde_json must give the same value or refuse it
//! too, apart from the differences that `json` lists.

use std::collections::BTreeMap;
use std::fmt::Debug;

use chrono::{DateTime, Utc};
use domain::Money;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use uuid::Uuid;

/// Has every shape that serde derives. Its fields are optional, so that short inputs reach each.
#[derive(Debug, PartialEq, Default, Deserialize)]
#[serde(default)]
struct Order {
    id: Option<Uuid>,
    at: Option<DateTime<Utc>>,
    total: Option<Money>,
    numbers: (u8, i16, u32, i64, u64, f64),
    paid: bool,
    #[serde(deserialize_with = "json::present")]
    note: Option<Option<String>>,
    lines: Vec<Line>,
    events: Vec<Event>,
    payments: Vec<Payment>,
    parcels: BTreeMap<i8, (char, ())>,
    flags: BTreeMap<bool, Sku>,
    size: Option<Size>,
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
#[serde(deny_unknown_fields)]
enum Event {
    Placed,
    Noted(String),
    Split(u8, u8),
    Shipped { parcel: u8 },
}

#[derive(Debug, PartialEq, Deserialize)]
#[serde(tag = "kind")]
enum Payment {
    Cash,
    Card { last4: String },
}

#[derive(Debug, PartialEq, Deserialize)]
#[serde(untagged)]
enum Size {
    Grams(u32),
    Name(String),
    Sides([f64; 2]),
}

/// Checks that both readers agree on the input.
pub fn check(input: &[u8]) {
    check_as::<Value>(input);
    check_as::<Order>(input);
    check_as::<Vec<Event>>(input);
    check_as::<(String, Option<i32>)>(input);
    check_as::<BTreeMap<u64, Size>>(input);
}

fn check_as<T: DeserializeOwned + PartialEq + Debug>(input: &[u8]) {
    let found = json::from_slice::<T>(input);
    // The whole input must be valid, also the fields that the type ignores.
    let Ok(value) = serde_json::from_slice::<Value>(input) else {
        return assert!(found.is_err(), "{found:?}");
    };
    compare(input, found, serde_json::from_slice(input));
    compare(input, json::from_value::<T>(value.clone()), serde_json::from_value(value));
}

fn compare<T: PartialEq + Debug>(input: &[u8], found: Result<T, json::Error>, expected: Result<T, serde_json::Error>) {
    match (found, expected) {
        (Ok(found), Ok(expected)) => assert_eq!(found, expected),
        (Err(_), Err(_)) => {}
        (Err(error), Ok(_)) if error.to_string().contains("invalid type: sequence, expected struct") => {}
        (Ok(_), Err(_)) if may_have_loose_key(input) => {}
        (found, expected) => panic!("json gives {found:?}, and serde_json {expected:?}"),
    }
}

/// Whether a key may be a number or a boolean in a spelling that JSON does not allow, such as `"+1"` or `"01"`.
fn may_have_loose_key(input: &[u8]) -> bool {
    let is_loose = |text: &[u8]| {
        matches!(text, [b'"', b'+', ..] | [b'"', b'-', b'0', ..] | [b'"', b'0', b'0'..=b'9', ..])
            || text.starts_with(br"\u00")
    };
    // Each part but the last ends with a key.
    let mut parts = input.split(|byte| *byte == b':').rev().skip(1);
    parts.any(|part| part.rsplit(|byte| b"{,".contains(byte)).take(1).any(|key| key.windows(4).any(is_loose)))
}
