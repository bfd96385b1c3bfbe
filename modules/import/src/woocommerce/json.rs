//! Loosely typed JSON. Depending on its version and plugins, WooCommerce sends a number as a string, a missing value as
//! `""` or `false`, and a list as an object.

use catalogue_values::html;
use chrono::{DateTime, NaiveDateTime, Utc};
use domain::{Currency, Money};
use rust_decimal::{Decimal, RoundingStrategy};
use serde_json::Value;
use spreadsheets::quoted;

/// A string or a number as written; empty for any other value.
pub fn raw(value: &Value) -> String {
    match value {
        Value::String(text) => text.trim().replace('\0', ""),
        Value::Number(number) => number.to_string(),
        _ => String::new(),
    }
}

/// A text without the HTML entities that WordPress stores; `None` if it is empty.
pub fn text(value: &Value) -> Option<String> {
    Some(html::decode_entities(&raw(value)).into_owned()).filter(|text| !text.is_empty())
}

pub fn flag(value: &Value) -> bool {
    value.as_bool().unwrap_or_else(|| matches!(raw(value).as_str(), "1" | "yes" | "true"))
}

/// An id, where 0 means none.
pub fn id(value: &Value) -> Option<u64> {
    raw(value).parse().ok().filter(|&id| id > 0)
}

pub fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten().chain(value.as_object().into_iter().flat_map(|object| object.values()))
}

/// Parses a field, if it has a value. Errors: why its record is refused.
pub fn field<T>(record: &Value, name: &str, parse: impl Fn(&str) -> Option<T>) -> Result<Option<T>, String> {
    let (value, written) = (&record[name], raw(&record[name]));
    if written.is_empty() && !value.is_array() && !value.is_object() {
        return Ok(None);
    }
    parse(&written).map(Some).ok_or_else(|| format!("The field \"{name}\" has the invalid value {}.", quoted(&written)))
}

pub fn missing(name: &str) -> String {
    format!("The field \"{name}\" is missing.")
}

/// A number, or 0 if it is missing. Its bound keeps sums from overflowing.
pub fn number(record: &Value, name: &str) -> Result<Decimal, String> {
    let parse = |text: &str| {
        let number = text.parse::<Decimal>().or_else(|_| Decimal::from_scientific(text)).ok()?;
        (number.abs() < Decimal::from(i64::MAX)).then_some(number)
    };
    Ok(field(record, name, parse)?.unwrap_or_default())
}

/// Rounds an amount: WooCommerce's number of decimal places is a setting.
pub fn money(amount: Decimal, currency: Currency) -> Result<Money, String> {
    let rounded = amount.round_dp_with_strategy(currency.digits(), RoundingStrategy::MidpointAwayFromZero);
    Money::from_decimal(rounded, currency).map_err(|_| format!("The amount {amount} is too large."))
}

/// A `_gmt` field, which has no offset.
pub fn time(record: &Value, name: &str) -> Result<Option<DateTime<Utc>>, String> {
    field(record, name, |text| text.parse::<NaiveDateTime>().map(|time| time.and_utc()).or_else(|_| text.parse()).ok())
}

/// Why a record is not imported.
pub enum LeftOut {
    Skipped(&'static str),
    Refused(String),
}

impl From<String> for LeftOut {
    fn from(reason: String) -> LeftOut {
        LeftOut::Refused(reason)
    }
}
