//! Postal code patterns, and the forms in which postal codes, regions and cities are compared. Tax rates and
//! shipping methods share them.

use std::fmt;

use addresses::Country;
use unicode_normalization::UnicodeNormalization;

use crate::taxes::Place;

/// Postal codes in the form of [`postal_key`].
///
/// Only British codes have a first part of varying length, so only their patterns can need a space: `PH42*` is a
/// district, `PH4 2*` a sector of another, and `PH4 *` that other district without PH40 to PH49.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Pattern {
    /// One code.
    Exact(String),
    /// All codes with this beginning: `902*`.
    Prefix(String),
    /// All codes whose beginning lies between two ends of equal length: `90210...90215`.
    Range(String, String),
}

impl Pattern {
    /// Checks and normalises a pattern. Adds to `warnings` where it corrects a code, or where none can match.
    pub fn parse(text: &str, country: Option<&Country>, warnings: &mut Vec<String>) -> Result<Pattern, String> {
        let malformed = || {
            format!(
                "`{text}` is not a postal code (90210), a prefix (902*) or a rising range whose ends have the same \
                 length (90210...90215)"
            )
        };
        let key = |part: &str| {
            let is_plain = part.chars().all(|c| c.is_ascii_alphanumeric() || c.is_whitespace() || c == '-');
            Some(pattern_key(part, country)).filter(|key| is_plain && !key.is_empty()).ok_or_else(malformed)
        };
        // Spreadsheets turn three dots into an ellipsis.
        match Pattern::split(&text.replace('…', "...")) {
            Pattern::Prefix(prefix) => Ok(Pattern::Prefix(key(&prefix)?)),
            Pattern::Exact(code) => {
                let code = with_leading_zeros(key(&code)?, country, warnings);
                if let Some(country) = country.filter(|country| !country.accepts_postal_code(&code)) {
                    warnings.push(format!(
                        "`{text}` is not a complete postal code of {}, so no address matches it; end a prefix with *, \
                         and write a range with three dots",
                        country.name
                    ));
                }
                Ok(Pattern::Exact(code))
            }
            Pattern::Range(from, to) => {
                let mut end = |part: &str| match part.trim().strip_suffix('*') {
                    Some(prefix) => key(prefix),
                    None => key(part.trim()).map(|code| with_leading_zeros(code, country, warnings)),
                };
                let (from, to) = (end(&from)?, end(&to)?);
                if from.len() == to.len() && from <= to { Ok(Pattern::Range(from, to)) } else { Err(malformed()) }
            }
        }
    }

    /// Splits a pattern into its parts, without checking or normalising them.
    pub fn split(text: &str) -> Pattern {
        match (text.split_once("..."), text.strip_suffix('*')) {
            (Some((from, to)), _) => Pattern::Range(from.to_owned(), to.to_owned()),
            (None, Some(prefix)) => Pattern::Prefix(prefix.to_owned()),
            (None, None) => Pattern::Exact(text.to_owned()),
        }
    }

    /// Returns the beginning that all matching codes share.
    pub fn stem(&self) -> &str {
        self.fixed().split(' ').next().unwrap_or_default()
    }

    fn fixed(&self) -> &str {
        match self {
            Pattern::Exact(code) | Pattern::Prefix(code) => code,
            Pattern::Range(from, to) => {
                let shared = from.bytes().zip(to.bytes()).take_while(|(a, b)| a == b).count();
                from.get(..shared).unwrap_or_default()
            }
        }
    }

    /// Returns the lowest code that matches, or its beginning.
    pub fn first(&self) -> &str {
        let (Pattern::Exact(code) | Pattern::Prefix(code) | Pattern::Range(code, _)) = self;
        code
    }

    /// Checks a code in the form of [`postal_key`]. A five-digit ZIP code also matches its ZIP+4 codes.
    pub fn matches(&self, code: &str, country: Option<&Country>) -> bool {
        let (from, to) = match self {
            Pattern::Exact(exact) => {
                let has_zip_codes = country.is_some_and(|it| it.label(addresses::Field::PostalCode) == "zip");
                return code == exact || (has_zip_codes && code.len() == 9 && code.get(..5) == Some(exact.as_str()));
            }
            Pattern::Prefix(prefix) => (prefix.as_str(), prefix.as_str()),
            Pattern::Range(from, to) => (from.as_str(), to.as_str()),
        };
        let begins = |code: &str| code.get(..from.len()).is_some_and(|start| (from..=to).contains(&start));
        let Some(outward) = outward_code(code).filter(|_| country.is_some_and(is_british)) else { return begins(code) };
        if from.contains(' ') {
            // SW1A is a part of the district SW1.
            let district = outward.trim_end_matches(|c: char| c.is_ascii_alphabetic());
            return is_short_district(district) && begins(&format!("{district} {}", &code[district.len()..]));
        }
        let takes_sector_for_district = is_short_district(outward) && from.len() == outward.len() + 1;
        begins(code) && !takes_sector_for_district
    }

    /// Like [`Pattern::matches`], for shipping: `PA1...PA9` ends before PA10. Stored tax rates rely on including it.
    pub fn serves(&self, code: &str, country: &Country) -> bool {
        let is_short_range = matches!(self, Pattern::Range(from, to) if from != to && is_short_district(from));
        let has_two_digits = outward_code(code).is_some_and(|it| it.bytes().filter(u8::is_ascii_digit).count() > 1);
        self.matches(code, Some(country)) && !(is_british(country) && is_short_range && has_two_digits)
    }

    /// Ranks patterns that match the same code: a longer stem wins, then a code, then a range.
    pub fn specificity(&self) -> (usize, u8) {
        let kind = match self {
            Pattern::Exact(_) => 2,
            Pattern::Range(..) => 1,
            Pattern::Prefix(_) => 0,
        };
        (self.fixed().len(), kind)
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Pattern::Exact(code) => f.write_str(code),
            Pattern::Prefix(prefix) => write!(f, "{prefix}*"),
            Pattern::Range(from, to) => write!(f, "{from}...{to}"),
        }
    }
}

/// Reduces a postal code to upper-case ASCII letters and digits, without a country prefix as in `D-80331`.
pub fn postal_key(text: &str, country: Option<&Country>) -> String {
    let code = text.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase();
    let starts_with_digit = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
    let rest = code.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    let letters = &code[..code.len() - rest.len()];
    let is_prefix = country.is_some_and(|it| starts_with_digit(it.postal_code_example) || letters == it.code);
    if is_prefix && !rest.is_empty() { rest.to_owned() } else { code }
}

/// Like [`postal_key`], but keeps the space of a British pattern that has another meaning without it.
fn pattern_key(text: &str, country: Option<&Country>) -> String {
    let (first, second) = text.trim_start().split_once(char::is_whitespace).unwrap_or_default();
    let (district, sector) = (postal_key(first, country), second.trim());
    let may_be_british = country.map_or(district.len() > 1, is_british);
    let is_sector = matches!(sector.as_bytes(), [] | [b'0'..=b'9']);
    match may_be_british && is_short_district(&district) && is_sector {
        true => format!("{district} {sector}"),
        false => postal_key(text, country),
    }
}

fn is_british(country: &Country) -> bool {
    matches!(country.code, "GB" | "GG" | "IM" | "JE")
}

/// Returns the first part of a complete British code, whose second is always a digit and two letters.
fn outward_code(code: &str) -> Option<&str> {
    let (outward, inward) = code.split_at_checked(code.len().checked_sub(3)?)?;
    matches!(inward.as_bytes(), [b'0'..=b'9', b'A'..=b'Z', b'A'..=b'Z']).then_some(outward)
}

/// Returns whether a text is a district with one digit, such as PH4.
fn is_short_district(text: &str) -> bool {
    matches!(text.trim_start_matches(|c: char| c.is_ascii_alphabetic()).as_bytes(), [b'0'..=b'9'])
}

/// Restores up to two zeros that a spreadsheet has removed from a numeric postal code.
fn with_leading_zeros(code: String, country: Option<&Country>, warnings: &mut Vec<String>) -> String {
    let Some(country) = country else { return code };
    let is_numeric = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let width = country.postal_code_example.len();
    let is_short = (1..=2).contains(&width.saturating_sub(code.len()));
    if !is_short || !is_numeric(&code) || !is_numeric(country.postal_code_example) {
        return code;
    }
    let padded = format!("{code:0>width$}");
    if country.accepts_postal_code(&code) || !country.accepts_postal_code(&padded) {
        return code;
    }
    warnings.push(format!("the postal code {code} was read as {padded}"));
    padded
}

/// Returns the code of a region; `None` if the country has a list of regions and this one is not on it.
pub fn region_key(text: &str, country: &Country) -> Option<String> {
    let text = text.trim();
    if country.regions().next().is_none() {
        let code = text.to_uppercase();
        let own = code.strip_prefix(country.code).and_then(|rest| rest.strip_prefix('-')).unwrap_or(&code);
        return Some(own.to_owned()).filter(|own| !own.is_empty());
    }
    // WooCommerce writes ISO codes as JP13 and TR34. Its numbers for other countries, such as CN2, are its own.
    let number = text.strip_prefix(country.code).filter(|_| matches!(country.code, "JP" | "TR"));
    let similar = || {
        let key = city_key(text);
        country.regions().find(|region| !key.is_empty() && [region.code, region.name].map(city_key).contains(&key))
    };
    country.region(text).or_else(|| country.region(number?)).or_else(similar).map(|region| region.code.to_owned())
}

/// Returns the code of a place's region: the one that it names, or else the only one of its postal code.
pub fn region_of(place: &Place) -> Option<String> {
    let country = addresses::country(&place.country_code.to_string())?;
    let derived = || match country.regions_at(place.postal_code.as_deref()?)[..] {
        [region] => Some(region.code.to_owned()),
        _ => None,
    };
    place.region_code.as_deref().and_then(|text| region_key(text, country)).or_else(derived)
}

/// Reduces a text to upper-case letters and digits. Stored scopes are hashes of this form, so it must not change.
pub fn letters_and_digits(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_uppercase).collect()
}

/// Returns the forms in which a city is compared: without accents, and with them spelled out as in `Buesingen`.
pub fn city_keys(text: &str) -> [String; 2] {
    if text.is_ascii() {
        let key = city_key(text);
        return [key.clone(), key];
    }
    let upper: String = text.nfc().flat_map(char::to_uppercase).collect();
    let spelled = upper.replace('Ä', "AE").replace(['Ö', 'Ø'], "OE").replace('Ü', "UE").replace('Å', "AA");
    [city_key(text), city_key(&spelled)]
}

/// Ignores case, accents, spaces and punctuation, so that `St. Jérôme` equals `SAINT-JEROME`.
fn city_key(text: &str) -> String {
    let is_accent = |c: &char| ('\u{300}'..='\u{36f}').contains(c);
    let plain: String = text.nfkd().filter(|c| !is_accent(c)).nfc().flat_map(char::to_uppercase).collect();
    let mut key = String::with_capacity(plain.len());
    for word in plain.split(|c: char| !c.is_alphanumeric()) {
        let word = match word {
            "SAINT" | "SANKT" => "ST",
            "SAINTE" => "STE",
            "FORT" => "FT",
            "MOUNT" => "MT",
            _ => word,
        };
        for letter in word.chars() {
            match letter {
                'Ø' => key.push('O'),
                'Ł' => key.push('L'),
                'Đ' | 'Ð' => key.push('D'),
                'Æ' => key.push_str("AE"),
                'Œ' => key.push_str("OE"),
                'ẞ' => key.push_str("SS"),
                _ => key.push(letter),
            }
        }
    }
    key
}
