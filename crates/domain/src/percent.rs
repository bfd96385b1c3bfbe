//! Exact percentages, for tax rates and discounts.

use std::fmt;
use std::str::FromStr;

use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A percentage from 0 to 100 with up to four decimal places. Serialised without trailing zeros: `19`, `8.875`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
#[serde(try_from = "String", into = "String")]
#[schema(value_type = String, pattern = r"^[0-9]+(\.[0-9]+)?$", examples("19"))]
pub struct Percent(u32);

impl Percent {
    /// Zero percent.
    pub const ZERO: Percent = Percent(0);

    /// One hundred percent.
    pub const HUNDRED: Percent = Percent(1_000_000);

    /// Converts parts per million. Returns `None` above 100 %.
    pub fn from_millionths(millionths: u32) -> Option<Percent> {
        (millionths <= Percent::HUNDRED.0).then_some(Percent(millionths))
    }

    /// Returns the value in parts per million: 19 % is 190,000.
    pub fn millionths(self) -> u32 {
        self.0
    }

    /// Converts thousandths of a percent. Returns `None` above 100 %.
    pub fn from_thousandths(thousandths: u32) -> Option<Percent> {
        Percent::from_millionths(thousandths.checked_mul(10)?)
    }

    /// Returns the value in thousandths of a percent, rounded half up: 19 % is 19,000.
    pub fn thousandths(self) -> u32 {
        (self.0 + 5) / 10
    }

    /// Returns whether the fourth decimal is used. The released columns and the events' `thousandths` round it.
    pub fn has_four_decimals(self) -> bool {
        !self.0.is_multiple_of(10)
    }

    /// Returns the value as a decimal, for NUMERIC columns.
    pub fn decimal(self) -> Decimal {
        Decimal::new(self.0.into(), 4)
    }

    /// Converts a decimal. Returns `None` if it is outside 0 to 100 or has more than four decimal places.
    pub fn from_decimal(percent: Decimal) -> Option<Percent> {
        let mut exact = percent.normalize();
        if exact.scale() > 4 {
            return None;
        }
        exact.rescale(4);
        u32::try_from(exact.mantissa()).ok().and_then(Percent::from_millionths)
    }
}

impl FromStr for Percent {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        let is_plain = text.len() <= 24 && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
        let decimal = is_plain.then(|| Decimal::from_str_exact(text).ok()).flatten();
        decimal.and_then(Percent::from_decimal).ok_or_else(|| {
            format!("`{text}` is not a percentage; use a number from 0 to 100 with at most four decimals, such as 19")
        })
    }
}

graphql::output_as!(Percent => graphql::Decimal);
graphql::input_as!(Percent => graphql::Decimal, graphql::scalars::from_str);

impl fmt::Display for Percent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.decimal().normalize().fmt(f)
    }
}

impl TryFrom<String> for Percent {
    type Error = String;
    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

impl From<Percent> for String {
    fn from(percent: Percent) -> String {
        percent.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentage_is_exact_and_in_range() {
        for (text, shown) in [("19", "19"), ("19.000", "19"), ("8.4375", "8.4375"), ("0", "0"), ("100.0", "100")] {
            assert_eq!(text.parse::<Percent>().unwrap().to_string(), shown);
        }
        for text in ["", "-1", "100.0001", "7.12345", "1e1", "19 %", "."] {
            assert!(text.parse::<Percent>().is_err(), "{text}");
        }
    }
}
