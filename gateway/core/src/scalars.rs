//! Parses the money and the ids of inputs.

use std::str::FromStr;

use domain::Currency;
use graphql::{Decimal, ID, InputObject};
use service::Error;

/// An exact amount of money.
#[derive(Debug, InputObject)]
pub struct MoneyInput {
    /// The amount, with no more decimal places than the currency has.
    pub amount: Decimal,
    /// ISO 4217 code of the currency, e.g. EUR.
    pub currency_code: String,
}

impl MoneyInput {
    /// Parses the amount. An error names the invalid part of the input `field`.
    pub fn money(&self, field: &str) -> Result<domain::Money, Error> {
        let currency: Currency = self.currency_code.parse().map_err(|error: domain::MoneyError| {
            Error::invalid(format!("{field}.currency_code"), "invalid", error.to_string())
        })?;
        domain::Money::parse(&self.amount.0, currency)
            .map_err(|error| Error::invalid(format!("{field}.amount"), "invalid", error.to_string()))
    }
}

/// Parses an id from an input. A malformed id is a validation error on `field`.
pub fn id_of<T: FromStr>(id: &ID, field: &str) -> Result<T, Error> {
    id.parse().map_err(|_| Error::invalid(field, "invalid", "must be a valid id"))
}

/// Like [`id_of`], for an input that may be left out.
pub fn optional_id<T: FromStr>(id: Option<&ID>, field: &str) -> Result<Option<T>, Error> {
    id.map(|id| id_of(id, field)).transpose()
}

#[cfg(test)]
mod tests {
    use graphql::input::Input;
    use graphql::output::{Resolve, Shape};
    use graphql::{DateTime, Value};

    use super::*;

    #[test]
    fn a_float_is_not_a_decimal() {
        assert!(Decimal::parse(Some(Value::from(1.5))).is_err());
        assert_eq!(Decimal::parse(Some(Value::from("1.50"))).unwrap().0, "1.50");
    }

    #[test]
    fn money_is_exact_and_its_faults_name_the_field() {
        let input = |amount: &str, currency: &str| MoneyInput {
            amount: Decimal(amount.to_owned()),
            currency_code: currency.to_owned(),
        };
        assert_eq!(input("9.9", "EUR").money("price").unwrap().amount(), "9.90");
        let field = |amount, currency| input(amount, currency).money("price").unwrap_err().fields[0].field.clone();
        assert_eq!(field("9.999", "EUR"), "price.amount");
        assert_eq!(field("1e3", "EUR"), "price.amount");
        assert_eq!(field("9.99", "Euro"), "price.currency_code");
    }

    #[test]
    fn times_are_in_utc() {
        let time = DateTime::parse(Some(Value::from("2026-03-01T10:30:00+01:00"))).unwrap();
        assert!(matches!(time.shape(), Shape::Leaf(text) if text == Value::from("2026-03-01T09:30:00Z")));
    }
}
