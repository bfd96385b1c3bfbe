//! Normal form of email addresses, in which they are stored, compared and sent.

use domain::rules::is_invisible;

use crate::{Error, FieldError};

/// Maximum length of an address (RFC 5321).
pub const MAX_BYTES: usize = 254;
/// The suffix that is reserved for closed accounts.
const CLOSED_ADDRESS: &str = "@deleted.invalid";

/// Returns the normal form of the field `email`, if email can be sent to it.
pub fn parse(text: &str) -> Result<String, FieldError> {
    let text = normalize(text);
    if text.len() > MAX_BYTES {
        return Err(FieldError::new("email", "too_long", "email address must be at most 254 characters"));
    }
    // garde also accepts stray dots and IP addresses, to which no email can be sent.
    let is_deliverable = text.rsplit_once('@').is_some_and(|(local, domain)| {
        let top_level = domain.rsplit_once('.').map_or("", |(_, label)| label);
        !local.split('.').any(str::is_empty) && top_level.contains(|c: char| c.is_ascii_alphabetic())
    });
    let is_reserved = text.to_ascii_lowercase().ends_with(CLOSED_ADDRESS);
    if !text.is_ascii() || !is_deliverable || is_reserved || garde::rules::email::parse_email(&text).is_err() {
        return Err(FieldError::new("email", "invalid", "enter a valid email address, such as ada@example.com"));
    }
    Ok(text)
}

/// Like [`parse`], for a request's only check.
pub fn checked(text: &str) -> Result<String, Error> {
    parse(text).map_err(|field| Error::validation(vec![field]))
}

/// Removes invisible marks and surrounding whitespace, and converts an international domain to punycode. Keeps the case
/// of ASCII addresses. It does not validate, so it also suits look-ups and the start of an address.
pub fn normalize(text: &str) -> String {
    let visible = |text: &str| text.replace(is_invisible, "");
    let Some((local, domain)) = text.rsplit_once('@') else { return visible(text).trim().to_owned() };
    let plain = visible(domain).trim_end().to_owned();
    let domain = if plain.is_ascii() {
        plain
    } else {
        // Joiners are part of some Persian and Indic names. IDNA rejects them everywhere else.
        let joined = domain.replace(|c: char| is_invisible(c) && !matches!(c, '\u{200C}' | '\u{200D}'), "");
        idna::domain_to_ascii(joined.trim_end()).or_else(|_| idna::domain_to_ascii(&plain)).unwrap_or(plain)
    };
    format!("{}@{domain}", visible(local).trim_start())
}

/// Whether two spellings name the same address, ignoring case.
pub fn is_same(one: &str, other: &str) -> bool {
    normalize(one).eq_ignore_ascii_case(&normalize(other))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_an_address_have_one_normal_form() {
        for (typed, normal) in [
            (" Mira@Example.com\n", "Mira@Example.com"),
            ("\u{202A} mira@example.com\u{A0}\u{202C}", "mira@example.com"),
            ("\u{FEFF}mi\u{AD}ra@exam\u{200B}ple.com\u{200E}", "mira@example.com"),
            ("mira@BÜCHER.example", "mira@xn--bcher-kva.example"),
            ("\u{2066}mira@bu\u{308}\u{200D}cher。example\u{2069}", "mira@xn--bcher-kva.example"),
            ("mira@straße.example", "mira@xn--strae-oqa.example"),
            ("mira@نامه\u{200C}ای.example", "mira@xn--mgba3gch31f060k.example"),
            ("\u{202A}mir", "mir"),
        ] {
            assert_eq!(normalize(typed), normal, "{typed:?}");
        }
        assert!(is_same("MIRA@bücher.example", "mira@XN--bcher-kva.example"));
        assert!(!is_same("mira@bücher.example", "mira@bucher.example"));
    }
}
