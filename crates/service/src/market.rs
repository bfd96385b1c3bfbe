//! The request headers that select prices and translations.

use axum::http::{HeaderMap, HeaderName};
use domain::{Language, Market};

use crate::Error;

/// Header with the shopper's country, such as `CH`.
pub const COUNTRY: HeaderName = HeaderName::from_static("prost-country");
/// Header with the shopper's currency, such as `CHF`.
pub const CURRENCY: HeaderName = HeaderName::from_static("prost-currency");
/// Header with the language of the shop's content, such as `fr`.
pub const LANGUAGE: HeaderName = HeaderName::from_static("prost-language");

/// Reads a request's market and language. Errors: 400 `invalid_header`.
pub fn from_headers(headers: &HeaderMap) -> Result<(Market, Option<Language>), Error> {
    let country = |code: &str| {
        (code.len() == 2 && code.bytes().all(|byte| byte.is_ascii_alphabetic())).then(|| code.to_ascii_uppercase())
    };
    let market = Market {
        country_code: read(headers, &COUNTRY, "a two-letter country code", country)?,
        currency: read(headers, &CURRENCY, "a currency code", |code| code.to_ascii_uppercase().parse().ok())?,
    };
    Ok((market, read(headers, &LANGUAGE, "a supported language, such as de", Language::spoken)?))
}

fn read<T>(
    headers: &HeaderMap,
    name: &HeaderName,
    expected: &str,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<Option<T>, Error> {
    let invalid = || Error::bad_request("invalid_header", format!("the header {name} must be {expected}"));
    headers.get(name).map(|value| value.to_str().ok().and_then(parse).ok_or_else(invalid)).transpose()
}

/// Returns the headers that [`from_headers`] reads.
pub fn to_headers(market: &Market, language: Option<Language>) -> impl Iterator<Item = (HeaderName, &str)> {
    let values = [
        (COUNTRY, market.country_code.as_deref()),
        (CURRENCY, market.currency.map(|currency| currency.code())),
        (LANGUAGE, language.map(|language| language.as_str())),
    ];
    values.into_iter().filter_map(|(name, value)| Some((name, value?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(headers: &[(HeaderName, &str)]) -> Result<(Market, Option<Language>), Error> {
        from_headers(&headers.iter().map(|(name, value)| (name.clone(), value.parse().unwrap())).collect())
    }

    #[test]
    fn headers_are_normalised_and_forwarded() {
        let (market, language) = parse(&[(COUNTRY, "ch"), (CURRENCY, "chf"), (LANGUAGE, "de-CH")]).unwrap();
        let sent: Vec<_> = to_headers(&market, language).collect();
        assert_eq!(sent, [(COUNTRY, "CH"), (CURRENCY, "CHF"), (LANGUAGE, "de")]);
        assert_eq!(parse(&[]).unwrap(), (Market::default(), None));
    }

    #[test]
    fn an_invalid_header_is_named() {
        for name in [COUNTRY, CURRENCY, LANGUAGE] {
            assert!(parse(&[(name.clone(), "Swiss")]).unwrap_err().message.contains(name.as_str()));
        }
    }
}
