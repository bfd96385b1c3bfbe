//! Parses the ids of arguments.

use std::str::FromStr;

use graphql::ID;
use service::Error;

/// Parses an id from an input. A malformed id is a validation error on `field`.
pub fn id_of<T: FromStr>(id: &ID, field: &str) -> Result<T, Error> {
    id.parse().map_err(|_| Error::invalid(field, "invalid", "must be a valid id"))
}

#[cfg(test)]
mod tests {
    use domain::Money;
    use graphql::input::{Deferred, Input};
    use graphql::output::{Resolve, Shape};
    use graphql::{DateTime, Decimal, Value, value};

    #[test]
    fn a_float_is_not_a_decimal() {
        assert!(Decimal::parse(Some(Value::from(1.5))).is_err());
        assert_eq!(Decimal::parse(Some(Value::from("1.50"))).unwrap().0, "1.50");
    }

    #[test]
    fn money_is_exact_and_its_faults_name_the_field() {
        let parse = |amount: &str, currency: &str| {
            Deferred::<Money>::parse(Some(value!({"amount": amount, "currencyCode": currency}))).unwrap().0
        };
        assert_eq!(parse("9.9", "EUR").unwrap().amount(), "9.90");
        assert_eq!(parse("9.999", "EUR").unwrap_err().path, "amount");
        assert_eq!(parse("1e3", "EUR").unwrap_err().path, "amount");
        assert_eq!(parse("9.99", "Euro").unwrap_err().path, "currencyCode");
    }

    #[test]
    fn times_are_in_utc() {
        let time = DateTime::parse(Some(Value::from("2026-03-01T10:30:00+01:00"))).unwrap();
        assert!(matches!(time.shape(), Shape::Leaf(text) if text == Value::from("2026-03-01T09:30:00Z")));
    }
}
