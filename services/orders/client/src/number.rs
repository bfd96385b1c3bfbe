//! Order numbers: how shoppers and merchants refer to an order. See `docs/adr/0038-order-numbers.md`.

use std::str::FromStr;

use domain::OrderId;
use serde::{Deserialize, Serialize};

/// Number of hexadecimal digits in a short number.
const SHORT_DIGITS: usize = 8;
/// Number of digits in the first sequential number.
const FIRST_DIGITS: usize = 6;
/// Error message for an invalid order number.
const NO_NUMBER: &str = "an order number looks like P-100001, or like 420BB03E for an older order";

/// An order number to search for, in its stored form:
///
/// - `P-100001`: a sequential number.
/// - `420BB03E`: a short number, the last eight digits of an order id. Several orders can share it.
/// - `420BB03E-2`: the second of the older orders that share a short number.
///
/// Parsing ignores case, spaces and a leading `#`. It also accepts `P100001` and `100001`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct OrderNumber(String);

impl OrderNumber {
    /// Returns the short number of an order, which the previous release shows as its number.
    pub fn short(id: OrderId) -> OrderNumber {
        OrderNumber(format!("{:08X}", id.uuid().as_u128() & 0xFFFF_FFFF))
    }

    /// Returns the number in upper case.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for OrderNumber {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<OrderNumber, &'static str> {
        let text = text.split_whitespace().collect::<String>().to_ascii_uppercase();
        let text = text.strip_prefix('#').unwrap_or(&text);
        let is_decimal = |text: &str| (1..20).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
        let is_short = |text: &str| text.len() == SHORT_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        if is_short(text) || text.split_once('-').is_some_and(|(short, rank)| is_short(short) && is_decimal(rank)) {
            return Ok(OrderNumber(text.to_owned()));
        }
        let digits = text.strip_prefix("P-").or_else(|| text.strip_prefix('P')).unwrap_or(text);
        (is_decimal(digits) && digits.len() >= FIRST_DIGITS)
            .then(|| OrderNumber(format!("P-{digits}")))
            .ok_or(NO_NUMBER)
    }
}

impl TryFrom<String> for OrderNumber {
    type Error = &'static str;

    fn try_from(text: String) -> Result<OrderNumber, &'static str> {
        text.parse()
    }
}

impl From<OrderNumber> for String {
    fn from(number: OrderNumber) -> String {
        number.0
    }
}
