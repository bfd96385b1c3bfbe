//! Conversion to Stripe amounts: integers in a unit that is not always the currency's minor unit.

use events::Money;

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
    let code = money.currency().code();
    if UNCERTAIN.contains(&code) {
        return None;
    }
    let (digits, step) = match code {
        code if WHOLE.contains(&code) => (0, 1),
        code if THOUSANDTHS.contains(&code) => (3, 10),
        _ => (2, 1),
    };
    let mut amount = money.decimal().normalize();
    if amount.scale() > digits {
        return None;
    }
    amount.rescale(digits);
    i64::try_from(amount.mantissa()).ok().filter(|units| units % step == 0)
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
        }
    }

    #[test]
    fn what_stripe_cannot_take_exactly_is_not_rounded() {
        for (amount, currency) in [("5.124", "KWD"), ("10.50", "MGA"), ("5", "UGX")] {
            assert_eq!(units(amount, currency), None, "{amount} {currency}");
        }
    }
}
