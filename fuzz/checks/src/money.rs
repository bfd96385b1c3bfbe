//! Amounts in the APIs, tax rates, and prices in imported files. The first byte selects the currency, and the rest is
//! the amount.

use catalogue_files::ReadOptions;
use catalogue_values::limits;
use catalogue_values::number::DecimalSeparator;
use chrono::NaiveDate;
use domain::Percent;
use domain::{Currency, Money};
use serde_json::json;

/// Currencies with their numbers of decimal places. The characters `0` to `3` select them in this order.
const CURRENCIES: [(&str, usize); 4] = [("EUR", 2), ("JPY", 0), ("KWD", 3), ("CLF", 4)];

/// Checks the parsers against integer arithmetic on the digits.
pub fn check(input: &[u8]) {
    let Some((selector, Ok(text))) = input.split_first().map(|(first, rest)| (first, str::from_utf8(rest))) else {
        return;
    };
    let (code, places) = CURRENCIES[usize::from(*selector) % CURRENCIES.len()];
    let currency: Currency = code.parse().expect("a currency");

    let money = Money::parse(text, currency).ok();
    let expected = scaled(text, places).filter(|minor| minor.abs() <= Money::MAX_MINOR.into());
    assert_eq!(money.map(|money| money.minor().into()), expected);
    assert_eq!(serde_json::from_value(json!({"amount": text, "currency": code})).ok(), money);
    if let Some(money) = money {
        check_round_trips(money, places);
    }

    let percent = text.parse::<Percent>().ok();
    let expected = scaled(text, 4).filter(|millionths| !text.starts_with('-') && *millionths <= 1_000_000);
    assert_eq!(percent.map(|percent| percent.millionths().into()), expected);
    assert_eq!(percent.and_then(|percent| percent.to_string().parse().ok()), percent);

    if let Some(price) = imported(text, currency, None) {
        check_imported(text, price);
    }
}

/// Returns a plain decimal number times 10^`places`, if that is an integer.
fn scaled(text: &str, places: usize) -> Option<i128> {
    let (sign, digits) = text.strip_prefix('-').map_or((1, text), |digits| (-1, digits));
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let all = [whole, fraction].concat();
    let fraction = fraction.trim_end_matches('0');
    if text.len() > 24 || all.is_empty() || !all.bytes().all(|byte| byte.is_ascii_digit()) || fraction.len() > places {
        return None;
    }
    Some(sign * format!("0{whole}{fraction:0<places$}").parse::<i128>().ok()?)
}

fn check_round_trips(money: Money, places: usize) {
    let (amount, currency) = (money.amount(), money.currency());
    assert_eq!(scaled(&amount, places), Some(money.minor().into()));
    assert_eq!(amount.split_once('.').map_or(0, |(_, fraction)| fraction.len()), places);
    assert_eq!(serde_json::from_value(json!(money)).ok(), Some(money));
    assert_eq!(Money::from_decimal(money.decimal(), currency), Ok(money));
    if (0..=limits::PRICE_MINOR).contains(&money.minor()) {
        let (whole, fraction) = amount.split_once('.').unwrap_or((&amount, ""));
        let groups: Vec<_> = whole.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
        for (thousands, separator) in [(",", DecimalSeparator::Point), (".", DecimalSeparator::Comma)] {
            let written = format!("{}{}{fraction} {currency}", groups.join(thousands), separator.as_char());
            assert_eq!(imported(&written, currency, Some(separator)), Some(money), "{written}");
        }
    }
}

/// However a price is written, it has the digits of its cell: none is added, and none is lost.
fn check_imported(cell: &str, price: Money) {
    assert!((0..=limits::PRICE_MINOR).contains(&price.minor()));
    let digit = |sign: char| match sign {
        '０'..='９' => char::from_digit(u32::from(sign) - u32::from('０'), 10),
        _ => Some(sign).filter(char::is_ascii_digit),
    };
    let digits: String = cell.chars().filter_map(digit).collect();
    // An exponent has digits of its own, and the tenth decimal place is rounded away.
    let has_exponent = cell.chars().skip_while(|sign| digit(*sign).is_none()).any(|sign| "eEｅＥ".contains(sign));
    if !has_exponent && digits.len() < 10 {
        assert_eq!(price.minor().to_string().trim_matches('0'), digits.trim_matches('0'));
    }
}

/// Returns the price that an import reads from a cell.
fn imported(cell: &str, currency: Currency, decimal_separator: Option<DecimalSeparator>) -> Option<Money> {
    let file = format!("\u{feff}sku,name,price\nT-1,Tea,\"{}\"\n", cell.replace('"', "\"\""));
    let options = ReadOptions { decimal_separator, ..ReadOptions::new(currency, NaiveDate::default()) };
    catalogue_files::read(file.as_bytes(), &options).ok()?.products.first()?.variants.first()?.price
}
