//! The types of metadata values, for custom fields and shoppers' inputs.

use chrono::NaiveDate;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::rules;

/// The type of a custom field or of a shopper's input. Every value is sent and stored as a string.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum FieldType {
    /// Plain text.
    #[default]
    Text,
    /// A decimal number, e.g. `-12.5`.
    Number,
    /// `true` or `false`.
    Boolean,
    /// A day, e.g. `2026-12-24`.
    Date,
    /// One of the choices, in the shop's first language.
    Choice,
    /// HTML, which is sanitised before it is shown.
    RichText,
    /// The slug of a content page.
    Page,
}

/// Limits of a value, in addition to its type.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::InputObject)]
#[serde(default, deny_unknown_fields)]
pub struct FieldLimits {
    /// Maximum number of characters of a text: 1 to 2,000. A line break counts as one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 2000)]
    pub max_length: Option<u32>,
    /// The lowest number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30, examples("0"))]
    #[graphql(with = decimal_text)]
    pub min: Option<String>,
    /// The highest number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30, examples("99.5"))]
    #[graphql(with = decimal_text)]
    pub max: Option<String>,
    /// The values of a choice: up to 100 different lines of at most 100 characters. Without any, all values pass.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100, max_length = 100)]
    pub choices: Vec<String>,
}

impl FieldType {
    /// Returns whether `value` counts as given: it is neither blank nor an unticked box.
    pub fn is_filled(self, value: &str) -> bool {
        !(value.trim().is_empty() || (self == FieldType::Boolean && value == "false"))
    }

    /// Returns the rule that `value` breaks, e.g. "must be true or false". The empty text is no value, and passes.
    pub fn check(self, limits: &FieldLimits, value: &str) -> Result<(), String> {
        let is_date = || value.len() == 10 && value.parse::<NaiveDate>().is_ok_and(|day| day.to_string() == value);
        let is_slug = || value.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        let exceeded = limits.max_length.filter(|max| rules::length(value) > *max as usize);
        Err(match (self, exceeded) {
            _ if value.is_empty() => return Ok(()),
            (_, Some(max)) => format!("must be at most {max} characters"),
            (Self::Number, _) => match (parse_number(value), limits.range()) {
                (None, ..) => "must be a number, such as 12.5".to_owned(),
                (Some(number), [Some(min), _]) if number < min => format!("must be at least {min}"),
                (Some(number), [_, Some(max)]) if number > max => format!("must be at most {max}"),
                _ => return Ok(()),
            },
            (Self::Boolean, _) if !matches!(value, "true" | "false") => "must be true or false".to_owned(),
            (Self::Date, _) if !is_date() => "must be a date, such as 2026-12-24".to_owned(),
            (Self::Choice, _) if !limits.choices.is_empty() && limits.choices.iter().all(|choice| choice != value) => {
                format!("must be one of: {}", limits.choices.join(", "))
            }
            (Self::Page, _) if !is_slug() => "must be the slug of a page, such as size-chart".to_owned(),
            _ => return Ok(()),
        })
    }
}

/// Parses digits with an optional minus sign and decimal point.
fn parse_number(text: &str) -> Option<Decimal> {
    let mut parts = text.strip_prefix('-').unwrap_or(text).split('.');
    let is_plain =
        text.len() <= 30 && parts.all(|part| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit()));
    is_plain.then(|| Decimal::from_str_exact(text).ok()).flatten()
}

impl FieldLimits {
    fn range(&self) -> [Option<Decimal>; 2] {
        [&self.min, &self.max].map(|limit| limit.as_deref().and_then(parse_number))
    }

    /// Checks that the limits suit `kind`. Returns the name of the invalid limit, and the broken rule.
    pub fn check(&self, kind: FieldType) -> Result<(), (&'static str, &'static str)> {
        let is_bad_choice = |(index, choice): (usize, &String)| {
            let is_line = choice.trim() == choice && !choice.contains(char::is_control);
            !is_line || !(1..=100).contains(&choice.chars().count()) || self.choices[..index].contains(choice)
        };
        for (name, limit) in [("min", &self.min), ("max", &self.max)] {
            if limit.as_deref().is_some_and(|limit| kind != FieldType::Number || parse_number(limit).is_none()) {
                return Err((name, "must be a number, and is only for the type number"));
            }
        }
        Err(if self.max_length.is_some() && !matches!(kind, FieldType::Text | FieldType::RichText) {
            ("max_length", "is only for texts")
        } else if self.max_length.is_some_and(|max| !(1..=2000).contains(&max)) {
            ("max_length", "must be 1 to 2000")
        } else if matches!(self.range(), [Some(min), Some(max)] if min > max) {
            ("max", "must not be less than the minimum")
        } else if kind != FieldType::Choice && !self.choices.is_empty() {
            ("choices", "is only for the type choice")
        } else if self.choices.len() > 100 {
            ("choices", "must have at most 100 entries")
        } else if self.choices.iter().enumerate().any(is_bad_choice) {
            ("choices", "must be different lines of 1 to 100 characters, without spaces around them")
        } else {
            return Ok(());
        })
    }
}

fn decimal_text(number: Option<graphql::Decimal>) -> Option<String> {
    number.map(String::from)
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::FieldType::{Boolean, Choice, Date, Number, Page, Text};
    use super::*;

    #[test]
    fn a_value_must_have_its_type_and_keep_its_limits() {
        for (kind, limits, valid, invalid) in [
            (Text, json!({"max_length": 3}), "äöü|a\r\nb|🎁🎁🎁|", "abcd|a\r\n\nb"),
            (Number, json!({}), "0|-12.50|", "x|1,5|1e3|1_0|NaN|.5|1.|1.2.3|+1| 1|-"),
            (Number, json!({"min": "1", "max": "2.5"}), "1|2.50", "0.99|2.51"),
            (Boolean, json!({}), "true|false", "yes|TRUE|1"),
            (Date, json!({}), "2028-02-29", "2027-02-29|2027-1-1|24.12.2026|+12027-01-01"),
            (Choice, json!({"choices": ["Oak", "Ash"]}), "Oak|Ash", "oak|Elm"),
            (Page, json!({}), "size-chart", "/pages/a|https://a.example"),
        ] {
            let limits: FieldLimits = from_value(limits).unwrap();
            assert_eq!(limits.check(kind), Ok(()));
            valid.split('|').for_each(|value| assert_eq!(kind.check(&limits, value), Ok(()), "{value}"));
            invalid.split('|').for_each(|value| assert!(kind.check(&limits, value).is_err(), "{value}"));
        }
    }

    #[test]
    fn a_limit_that_does_not_suit_the_type_is_named() {
        for (kind, limits, name) in [
            (Date, json!({"max_length": 3}), "max_length"),
            (Text, json!({"max_length": 0}), "max_length"),
            (Text, json!({"min": "1"}), "min"),
            (Number, json!({"min": "2", "max": "1"}), "max"),
            (Text, json!({"choices": ["A"]}), "choices"),
            (Choice, json!({"choices": ["A", "A"]}), "choices"),
            (Choice, json!({"choices": [""]}), "choices"),
        ] {
            assert_eq!(from_value::<FieldLimits>(limits).unwrap().check(kind).unwrap_err().0, name);
        }
    }
}
