//! Amounts and dates in the shop's locale.
//!
//! ICU4X would cover every locale, but its data is large and emails exist in few languages. The tables here follow
//! CLDR for common locales; any other is written like English.

use chrono::{DateTime, Datelike, Utc};
use chrono_tz::Tz;
use domain::{Language, Money};

/// No-break space, which keeps an amount on one line.
const SPACE: &str = "\u{a0}";

/// The language and region of a BCP 47 tag.
pub(crate) struct Locale<'a> {
    language: &'a str,
    region: &'a str,
}

/// Position of the currency symbol.
enum Symbol {
    Before,
    BeforeWithSpace,
    After,
}

impl<'a> Locale<'a> {
    /// Parses a tag such as `en`, `de-CH` or `zh-Hant-TW`.
    pub fn parse(tag: &'a str) -> Locale<'a> {
        let mut subtags = tag.split('-');
        let language = subtags.next().unwrap_or_default();
        Locale { language, region: subtags.take(2).find(|subtag| subtag.len() == 2).unwrap_or_default() }
    }

    /// Formats an amount, e.g. `$1,234.50` or `1.234,50 €`.
    pub fn money(&self, money: Money) -> String {
        let (group, point, position) = self.pattern();
        let amount = money.amount();
        let (sign, digits) = amount.strip_prefix('-').map_or(("", amount.as_str()), |digits| ("-", digits));
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        let first = whole.len() % 3;
        let groups = [&whole[..first]].into_iter().filter(|first| !first.is_empty());
        let groups: Vec<&str> = groups.chain((first..whole.len()).step_by(3).map(|at| &whole[at..at + 3])).collect();
        let point = if fraction.is_empty() { "" } else { point };
        let number = format!("{}{point}{fraction}", groups.join(group));
        let symbol = self.symbol(money.currency().code());
        match position {
            Symbol::Before if !symbol.ends_with(char::is_alphabetic) => format!("{sign}{symbol}{number}"),
            Symbol::Before | Symbol::BeforeWithSpace => format!("{sign}{symbol}{SPACE}{number}"),
            Symbol::After => format!("{sign}{number}{SPACE}{symbol}"),
        }
    }

    /// Returns the group separator, the decimal separator and the symbol's position.
    fn pattern(&self) -> (&'static str, &'static str, Symbol) {
        match (self.language, self.region) {
            ("de" | "it", "CH" | "LI") => ("’", ".", Symbol::BeforeWithSpace),
            ("de", "AT") | ("nl", _) | ("pt", "BR" | "") | ("es", "AR" | "CO" | "UY") => {
                (".", ",", Symbol::BeforeWithSpace)
            }
            ("es", "MX" | "US" | "PE") => (",", ".", Symbol::Before),
            ("tr" | "id", _) | ("es", "CL") => (".", ",", Symbol::Before),
            ("de" | "es" | "it" | "da" | "el" | "ro" | "hr" | "sl" | "is" | "ca" | "sr" | "vi", _) => {
                (".", ",", Symbol::After)
            }
            (
                "fr" | "pt" | "pl" | "cs" | "sk" | "sv" | "fi" | "nb" | "no" | "hu" | "bg" | "et" | "lv" | "lt" | "uk"
                | "ru",
                _,
            ) => (SPACE, ",", Symbol::After),
            _ => (",", ".", Symbol::Before),
        }
    }

    /// Returns a currency's symbol, or its code where the symbol would be ambiguous.
    fn symbol(&self, code: &'static str) -> &'static str {
        let is_local = !self.region.is_empty() && code.starts_with(self.region);
        match code {
            "EUR" => "€",
            "GBP" => "£",
            "JPY" => "¥",
            "INR" => "₹",
            "KRW" => "₩",
            "BRL" => "R$",
            "USD" if ["CA", "AU", "NZ", "MX", "SG", "HK", "GB", "AR", "CL", "CO"].contains(&self.region) => "US$",
            "USD" => "$",
            "CAD" | "AUD" | "NZD" | "MXN" | "SGD" | "ARS" | "CLP" | "COP" if is_local => "$",
            "SEK" | "NOK" | "ISK" if is_local => "kr",
            "DKK" if is_local => "kr.",
            "PLN" if is_local => "zł",
            "CZK" if is_local => "Kč",
            "HUF" if is_local => "Ft",
            "TRY" if is_local => "₺",
            _ => code,
        }
    }

    /// Formats the day of `at` in `zone`, with the month's name in the email's language.
    pub fn date(&self, at: DateTime<Utc>, zone: Tz, language: Language) -> String {
        let at = at.with_timezone(&zone);
        let formats = language.formats();
        let pattern =
            if language == Language::English && self.is_american() { "%B %-d, %Y" } else { &formats.long_date };
        at.format(&pattern.replace("%B", &formats.months[at.month0() as usize])).to_string()
    }

    /// Formats the day and time of `at`, with the abbreviation of `zone`.
    pub fn date_time(&self, at: DateTime<Utc>, zone: Tz, language: Language) -> String {
        let time = if language == Language::English && self.is_american() { "%-I:%M %p %Z" } else { "%H:%M %Z" };
        format!("{}, {}", self.date(at, zone, language), at.with_timezone(&zone).format(time))
    }

    fn is_american(&self) -> bool {
        matches!((self.language, self.region), ("en", "") | (_, "US" | "CA"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_follow_the_locale() {
        for (locale, amount, currency, expected) in [
            ("en", "29.00", "USD", "$29.00"),
            ("en-CA", "29.00", "USD", "US$29.00"),
            ("en-CA", "29.00", "CAD", "$29.00"),
            ("en-US", "29.00", "CAD", "CAD 29.00"),
            ("en", "1234567", "JPY", "¥1,234,567"),
            ("de", "1234.50", "EUR", "1.234,50 €"),
            ("de-CH", "1234.50", "CHF", "CHF 1’234.50"),
            ("fr-FR", "0.00", "EUR", "0,00 €"),
        ] {
            let money = Money::parse(amount, currency.parse().unwrap()).unwrap();
            assert_eq!(Locale::parse(locale).money(money).replace(SPACE, " "), expected);
        }
    }

    #[test]
    fn dates_follow_the_time_zone() {
        let at = "2027-03-01T02:30:00Z".parse().unwrap();
        for (locale, zone, language, expected) in [
            ("en-US", Tz::America__Los_Angeles, Language::English, "February 28, 2027, 6:30 PM PST"),
            ("de-DE", Tz::Europe__Berlin, Language::English, "1 March 2027, 03:30 CET"),
            ("de-DE", Tz::Europe__Berlin, Language::German, "1. März 2027, 03:30 CET"),
            ("es", Tz::Europe__Madrid, Language::spoken("es").unwrap(), "1 de marzo de 2027, 03:30 CET"),
        ] {
            assert_eq!(Locale::parse(locale).date_time(at, zone, language), expected);
        }
    }
}
