//! Reads the fields of a reply. Serde's errors quote values, which may be personal, and cannot depend on the request.

use domain::{Currency, Money};
use serde_json::Value;

/// In minor units. Far below the range of [`Money`], so that a price cannot make a total overflow.
const MAX_PRICE: i64 = 10_000_000_000;

/// The first field of a reply that breaks the protocol.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{field} {rule}")]
pub struct InvalidReply {
    /// The path, e.g. `options[0].price.amount`.
    pub field: String,
    /// The rule, e.g. `is required`.
    pub rule: String,
}

pub type Read<T> = Result<T, InvalidReply>;

/// A value and its path. An absent one is null.
pub struct Field<'a> {
    path: String,
    pub value: &'a Value,
}

impl<'a> Field<'a> {
    pub fn root(value: &'a Value) -> Field<'a> {
        Field { path: String::new(), value }
    }

    pub fn get(&self, name: &str) -> Field<'a> {
        let path = if self.path.is_empty() { name.to_owned() } else { format!("{}.{name}", self.path) };
        Field { path, value: &self.value[name] }
    }

    pub fn invalid(&self, rule: &str) -> InvalidReply {
        let rule = if self.value.is_null() { "is required" } else { rule };
        InvalidReply { field: self.path.clone(), rule: rule.to_owned() }
    }

    pub fn optional<T>(&self, read: impl FnOnce(&Self) -> Read<T>) -> Read<Option<T>> {
        (!self.value.is_null()).then(|| read(self)).transpose()
    }

    /// Reads each item of an array. `read` also gets the items before it.
    pub fn list<T>(&self, max: usize, read: impl Fn(&Self, &[T]) -> Read<T>) -> Read<Vec<T>> {
        let values = self.value.as_array().filter(|values| values.len() <= max);
        let values = values.ok_or_else(|| self.invalid(&format!("must be an array of at most {max} items")))?;
        let mut items = Vec::with_capacity(values.len());
        for (at, value) in values.iter().enumerate() {
            let item = read(&Field { path: format!("{}[{at}]", self.path), value }, &items)?;
            items.push(item);
        }
        Ok(items)
    }

    pub fn parsed<T>(&self, rule: &str, parse: impl FnOnce(&str) -> Option<T>) -> Read<T> {
        self.value.as_str().and_then(parse).ok_or_else(|| self.invalid(rule))
    }

    /// Reads one line of text, in which line breaks and tabs become spaces.
    pub fn text(&self, max_chars: usize) -> Read<String> {
        let text = self.value.as_str().filter(|text| !text.trim().is_empty() && text.chars().count() <= max_chars);
        let text = text.ok_or_else(|| self.invalid(&format!("must be a string of 1 to {max_chars} characters")))?;
        let text = text.replace(['\n', '\r', '\t'], " ");
        if text.contains(char::is_control) {
            Err(self.invalid("must not contain control characters"))
        } else {
            Ok(text)
        }
    }

    /// Reads a text for people, cut to one line of 500 characters. It may quote a shopper or a provider, whose words must
    /// not invalidate a refusal.
    pub fn message(&self) -> Read<String> {
        let text = self.value.as_str().map(str::trim).filter(|text| !text.is_empty());
        let text = text.ok_or_else(|| self.invalid("must be a string that is not empty"))?;
        Ok(text.chars().take(500).map(|c| if c.is_control() { ' ' } else { c }).collect())
    }

    /// Reads an optional message. An empty one counts as absent.
    pub fn remark(&self) -> Read<Option<String>> {
        if self.value == "" { Ok(None) } else { self.optional(Self::message) }
    }

    pub fn unique_text<'b>(&self, max_chars: usize, mut earlier: impl Iterator<Item = &'b String>) -> Read<String> {
        let text = self.text(max_chars)?;
        if earlier.any(|other| *other == text) { Err(self.invalid("must be unique")) } else { Ok(text) }
    }

    pub fn money(&self) -> Read<Money> {
        let (amount, rule) = (self.get("amount"), r#"must be a decimal string such as "4.90""#);
        let text = amount.parsed(rule, |text| Some(text.to_owned()))?;
        let currency: Currency =
            self.get("currencyCode").parsed("must be an ISO 4217 code", |code| code.parse().ok())?;
        let money = Money::parse(&text, currency).ok().filter(|money| !money.is_negative());
        money.ok_or_else(|| {
            amount.invalid(&format!("must be an amount of 0 or more with at most {} decimal places", currency.digits()))
        })
    }

    /// Checks that the money of this field is small enough to be added up.
    pub fn as_price(&self, money: Money) -> Read<Money> {
        if money.minor() > MAX_PRICE { Err(self.get("amount").invalid("is too large")) } else { Ok(money) }
    }

    pub fn money_in(&self, currency: Currency) -> Read<Money> {
        let money = Some(self.money()?).filter(|money| money.currency() == currency);
        money.ok_or_else(|| self.get("currencyCode").invalid(&format!("must be {currency}")))
    }
}
