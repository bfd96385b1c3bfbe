//! Numbers as people and spreadsheets write them: `1,299.50`, `1.299,50 €`, `1 299,5`, `1'299.-`, `1.2995E3`.

use std::borrow::Cow;

use domain::Currency;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use spreadsheets::{Cell, CellKind};
use unicode_normalization::UnicodeNormalization;

use self::DecimalSeparator::{Comma, Point};

/// Further digits are noise from binary floating point, as in 19.990000000000002.
const DECIMAL_PLACES: u32 = 9;

/// The sign between a number's whole part and its fraction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DecimalSeparator {
    /// 1,299.50
    Point,
    /// 1.299,50
    Comma,
}

impl DecimalSeparator {
    /// `.` or `,`.
    pub fn as_char(self) -> char {
        match self {
            DecimalSeparator::Point => '.',
            DecimalSeparator::Comma => ',',
        }
    }
}

/// A number in a cell.
pub struct Number {
    /// Its value.
    pub value: Decimal,
    /// The currency sign or unit beside it.
    pub label: String,
}

/// Why a cell cannot be read as a number.
pub enum NumberError {
    /// It is not a number.
    Invalid,
    /// It can mean this whole number, or one with three decimal places.
    Ambiguous(String),
}

impl Number {
    /// Reads a cell. `decide` is given the separator in an ambiguous number, and returns the decimal separator.
    pub fn read(
        cell: Cell<'_>,
        decide: impl FnOnce(DecimalSeparator) -> Option<DecimalSeparator>,
    ) -> Result<Number, NumberError> {
        let parts = Parts::new(cell.text).ok_or(NumberError::Invalid)?;
        let separator = match (cell.kind, parts.notation()) {
            (CellKind::Number, _) | (_, Notation::Plain) => Point,
            (_, Notation::Shows(separator)) => separator,
            (_, Notation::Ambiguous(written)) => {
                decide(written).ok_or_else(|| NumberError::Ambiguous(parts.digits.replace(written.as_char(), "")))?
            }
        };
        Ok(Number { value: parts.value(separator).ok_or(NumberError::Invalid)?, label: parts.label })
    }
}

/// Reads a cell such as `1.299,50 €`. `None` unless it is clearly an amount in the currency.
pub fn read_amount(cell: Cell<'_>, currency: Currency) -> Option<Decimal> {
    let number = Number::read(cell, |written| (currency.digits() == 3).then_some(written)).ok()?;
    is_sign_of(&number.label, currency).then_some(number.value)
}

/// Whether the text beside an amount is nothing, or the currency's code or symbol.
pub fn is_sign_of(label: &str, currency: Currency) -> bool {
    label.is_empty()
        || label.eq_ignore_ascii_case(currency.code())
        || iso_currency::Currency::from_code(currency.code()).is_some_and(|iso| {
            let symbol = iso.symbol().symbol;
            let symbol = symbol.trim_end_matches('.');
            symbol == label || (label == "$" && symbol.contains('$'))
        })
}

/// The decimal separator that a text proves, if it is a number.
pub fn shown_separator(text: &str) -> Option<DecimalSeparator> {
    if !text.contains(['.', ',']) {
        return None;
    }
    let parts = Parts::new(text)?;
    match parts.notation() {
        Notation::Shows(separator) => parts.value(separator).map(|_| separator),
        Notation::Plain | Notation::Ambiguous(_) => None,
    }
}

enum Notation {
    /// No point or comma.
    Plain,
    Shows(DecimalSeparator),
    /// One point or comma before exactly three digits.
    Ambiguous(DecimalSeparator),
}

/// Returns the ASCII form of a full-width character, a space or a minus sign. Unicode's compatibility form would also
/// turn raised and circled digits into plain ones, and so 12⁹⁹ into 1299.
fn plain(sign: char) -> char {
    match sign {
        '！'..='～' => char::from_u32(u32::from(sign) - 0xFEE0).unwrap_or(sign),
        '−' => '-',
        _ if !sign.is_ascii() && sign.is_whitespace() => ' ',
        _ => sign,
    }
}

struct Parts {
    is_negative: bool,
    /// With separators.
    digits: String,
    exponent: Option<i8>,
    label: String,
}

impl Parts {
    fn new(text: &str) -> Option<Parts> {
        let text: Cow<'_, str> = if text.is_ascii() { text.into() } else { text.chars().map(plain).collect() };
        let first = text.find(|c: char| c.is_ascii_digit())?;
        let is_leading_separator =
            text[..first].strip_suffix(['.', ',']).is_some_and(|before| !before.ends_with(char::is_alphabetic));
        let (prefix, rest) = text.split_at(first - usize::from(is_leading_separator));
        let length = rest.find(|c: char| !c.is_ascii_digit() && !".,'’ ".contains(c)).unwrap_or(rest.len());
        let (digits, mut suffix) = rest.split_at(length);

        let exponent = suffix.strip_prefix(['e', 'E']).and_then(|exponent| exponent.parse().ok());
        if exponent.is_some() {
            suffix = "";
        } else if digits.ends_with(['.', ',']) {
            // 12,- is a whole amount.
            suffix = suffix.trim_start_matches(['-', '–']);
        }
        let label: String = (prefix.replacen(['-', '+'], "", 1) + suffix).nfkc().collect();
        Some(Parts {
            is_negative: prefix.contains('-'),
            digits: digits.trim_end().to_owned(),
            exponent,
            label: label.trim().trim_end_matches('.').to_owned(),
        })
    }

    fn notation(&self) -> Notation {
        let Some(position) = self.digits.rfind(['.', ',']) else { return Notation::Plain };
        let (last, other) = if self.digits[position..].starts_with('.') { (Point, Comma) } else { (Comma, Point) };
        let (whole, fraction) = (&self.digits[..position], &self.digits[position + 1..]);
        if whole.contains(last.as_char()) {
            Notation::Shows(other)
        } else if fraction.len() == 3
            && (1..=3).contains(&whole.len())
            && !whole.starts_with('0')
            && self.exponent.is_none()
        {
            Notation::Ambiguous(last)
        } else {
            Notation::Shows(last)
        }
    }

    fn value(&self, separator: DecimalSeparator) -> Option<Decimal> {
        let (whole, fraction) = self.digits.split_once(separator.as_char()).unwrap_or((&self.digits, ""));
        let groups: Vec<&str> = whole.split(|c: char| !c.is_ascii_digit()).collect();
        let is_grouped_properly = match groups.as_slice() {
            // India groups by two above the thousands.
            [first, middle @ .., last] => {
                (1..=3).contains(&first.len())
                    && middle.iter().all(|group| (2..=3).contains(&group.len()))
                    && last.len() == 3
            }
            _ => true,
        };
        if !is_grouped_properly || !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        let decimal = format!("0{}.{fraction}0", groups.concat());
        let value = match self.exponent {
            Some(exponent) => Decimal::from_scientific(&format!("{decimal}e{exponent}")).ok()?,
            None => decimal.parse().ok()?,
        };
        Some(if self.is_negative { -value } else { value }.round_dp(DECIMAL_PLACES).normalize())
    }
}

/// Whether a spreadsheet would change a SKU or barcode by reading it as a number, as it does `007`, `1.10` and
/// more than 15 digits. Such a code is exported with an apostrophe, and so is one that only looks escaped.
pub fn is_number_like(code: &str) -> bool {
    let code = code.trim_start_matches('\'');
    let is_kept = code.len() <= 15 && code.parse::<u64>().is_ok_and(|number| number.to_string() == code);
    code.starts_with(|c: char| c.is_ascii_digit()) && code.replace(',', ".").parse::<f64>().is_ok() && !is_kept
}

/// Keeps a spreadsheet from reading a code as a number.
pub fn escape_code(code: &str) -> String {
    if is_number_like(code) { format!("'{code}") } else { code.to_owned() }
}
