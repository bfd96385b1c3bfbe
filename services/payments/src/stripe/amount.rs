//! Conversion to and from Stripe amounts: integers in a unit that is not always the currency's minor unit.

use domain::{Currency, Money};
use rust_decimal::Decimal;

/// Zero-decimal currencies: 500 yen is 500.
const WHOLE: [&str; 15] =
    ["BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND", "VUV", "XAF", "XOF", "XPF"];
/// Three-decimal currencies. Card networks accept only multiples of ten.
const THOUSANDTHS: [&str; 5] = ["BHD", "JOD", "KWD", "OMR", "TND"];
/// Unsupported, because Stripe's documentation is inconsistent about the unit (whole shillings or hundredths). A wrong
/// guess would charge a hundred times too much.
const UNCERTAIN: [&str; 1] = ["UGX"];

/// Stripe's minimum charges in the currencies in which it pays shops.
const MINIMUMS: [(&str, &str); 10] = [
    ("0.30", "GBP"),
    ("0.50", "AUD BRL CAD CHF EUR INR NZD SGD USD"),
    ("2", "AED MYR PLN RON"),
    ("2.50", "DKK"),
    ("3", "NOK SEK"),
    ("4", "HKD"),
    ("10", "MXN THB"),
    ("15", "CZK"),
    ("50", "JPY"),
    ("175", "HUF"),
];
/// Other currencies must reach one of those minimums after conversion. These amounts are worth over 0.50 EUR.
const ESTIMATES: [(&str, &str); 9] = [
    ("1", "BHD BMD BSD FKP GIP JOD KWD KYD OMR PAB SHP"),
    ("3", "AWG AZN BAM BBD BGN BND BYN BZD FJD GEL ILS PEN PGK QAR SAR TND TOP WST XCD XCG"),
    ("20", "BOB BWP CNY GTQ HNL LSL MAD MDL MOP MVR NAD SBD SCR SLE SZL TJS TTD ZAR ZMW"),
    ("50", "AFN DOP EGP GMD MKD MUR MZN NIO PHP SRD TRY TWD UAH UYU"),
    ("200", "ALL BDT CVE DJF DZD ETB GYD HTG ISK JMD KES KGS LRD NPR PKR RSD RUB VUV XPF YER"),
    ("1000", "AMD AOA CLP CRC KMF KRW KZT LKR RWF SOS XAF XOF"),
    ("5000", "ARS BIF CDF COP KHR MGA MMK MNT MWK NGN TZS"),
    ("20000", "GNF IDR LAK PYG UZS VND"),
    ("100000", "LBP"),
];

/// Returns the smallest amount that Stripe can be expected to charge.
pub(super) fn minimum(currency: Currency) -> Option<Money> {
    let (amount, _) = MINIMUMS.iter().chain(&ESTIMATES).find(|(_, codes)| codes.contains(currency.code()))?;
    Money::parse(amount, currency).ok()
}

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

/// Returns the smallest amount that both Stripe and the currency can express.
pub(super) fn step(currency: Currency) -> Option<Money> {
    let (_, units) = unit(currency)?;
    from_stripe(units, currency).or_else(|| Money::from_minor(1, currency).ok())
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
    fn the_step_is_the_smallest_amount_that_stripe_takes() {
        let steps =
            ["EUR", "HUF", "ISK", "KWD", "MGA", "UGX"].map(|code| step(code.parse().unwrap()).map(Money::minor));
        assert_eq!(steps, [Some(1), Some(1), Some(1), Some(10), Some(100), None]);
    }

    #[test]
    fn an_amount_that_stripe_cannot_represent_is_not_rounded() {
        for (amount, currency) in [("5.124", "KWD"), ("10.50", "MGA"), ("5", "UGX")] {
            assert_eq!(units(amount, currency), None, "{amount} {currency}");
        }
    }
}
