//! Conversion to and from Stripe amounts: integers in a unit that is not always the currency's minor unit.

use events::{Currency, Money};
use rust_decimal::Decimal;

/// Zero-decimal currencies: 500 yen is 500.
const WHOLE: [&str; 15] =
    ["BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND", "VUV", "XAF", "XOF", "XPF"];
/// Three-decimal currencies. Card networks accept only multiples of ten.
const THOUSANDTHS: [&str; 5] = ["BHD", "JOD", "KWD", "OMR", "TND"];
/// Unsupported, because Stripe's documentation is inconsistent about the unit (whole shillings or hundredths). A wrong
/// guess would charge a hundred times too much.
const UNCERTAIN: [&str; 1] = ["UGX"];

/// Converts an amount to Stripe's units, or returns `None` if that cannot be done exactly. Currencies not listed above
/// use hundredths, including the Icelandic króna, which has no minor unit.
pub(super) fn of_stripe(money: Money) -> Option<i64> {
    let (digits, step) = unit(money.currency())?;
    let mut amount = money.decimal().normalize();
    if amount.scale() > digits {
        return None;
    }
    amount.rescale(digits);
    i64::try_from(amount.mantissa()).ok().filter(|units| units % step == 0)
}

/// Converts an amount in Stripe's units, or returns `None` if it is negative or the currency cannot express it.
pub(super) fn from_stripe(units: i64, currency: Currency) -> Option<Money> {
    let (digits, _) = unit(currency)?;
    Money::from_decimal(Decimal::new(units, digits).normalize(), currency).ok().filter(|money| !money.is_negative())
}

/// Returns the decimal places of Stripe's unit, and the number that amounts must be a multiple of.
fn unit(currency: Currency) -> Option<(u32, i64)> {
    match currency.code() {
        code if UNCERTAIN.contains(&code) => None,
        code if WHOLE.contains(&code) => Some((0, 1)),
        code if THOUSANDTHS.contains(&code) => Some((3, 10)),
        _ => Some((2, 1)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn units(amount: &str, currency: &str) -> Option<i64> {
        of_stripe(Money::parse(amount, currency.parse().unwrap()).unwrap())
    }

    #[test]
    fn amounts_are_exact_in_every_kind_of_currency() {
        for (amount, currency, expected) in [
            ("12.99", "EUR", 1299),
            ("0.50", "USD", 50),
            ("500", "JPY", 500),
            ("10", "MGA", 10),
            ("5", "ISK", 500),
            ("10.45", "HUF", 1045),
            ("800.45", "TWD", 80045),
            ("5.12", "KWD", 5120),
            ("0", "EUR", 0),
            ("999999999999.99", "EUR", 99_999_999_999_999),
        ] {
            assert_eq!(units(amount, currency), Some(expected), "{amount} {currency}");
            let currency = currency.parse().unwrap();
            assert_eq!(from_stripe(expected, currency), Money::parse(amount, currency).ok());
        }
    }

    #[test]
    fn an_amount_that_stripe_cannot_represent_is_not_rounded() {
        for (amount, currency) in [("5.124", "KWD"), ("10.50", "MGA"), ("5", "UGX")] {
            assert_eq!(units(amount, currency), None, "{amount} {currency}");
        }
    }
}
