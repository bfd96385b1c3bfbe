//! Order numbers: the short form of an order id that shoppers and merchants see.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// Number of hexadecimal digits in an order number.
const DIGITS: usize = 8;
/// Error message for an invalid order number.
const NO_NUMBER: &str = "an order number must be 8 hexadecimal digits";

/// Order number: the last eight hexadecimal digits of the order id, which vary the most. Shown in the storefront and
/// console. Collisions are possible but rare.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct OrderNumber(String);

impl OrderNumber {
    /// Returns the number in lower case, as it appears in the id.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for OrderNumber {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<OrderNumber, &'static str> {
        let is_number = text.len() == DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        is_number.then(|| OrderNumber(text.to_ascii_lowercase())).ok_or(NO_NUMBER)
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
