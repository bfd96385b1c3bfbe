//! Validation rules for the texts of the settings. An empty text clears a setting, so most rules accept it.

use chrono_tz::Tz;
use domain::Language;
use domain::rules::require;

/// Accepts a group of search synonyms.
pub fn synonyms(text: &str, (): &()) -> garde::Result {
    let count = text.split(',').filter(|entry| entry.contains(char::is_alphanumeric)).count();
    require((2..=10).contains(&count), "must be 2 to 10 words or phrases, separated by commas")
}

pub(crate) fn email(text: &str, (): &()) -> garde::Result {
    let is_valid = text.is_empty() || garde::rules::email::parse_email(text).is_ok();
    require(is_valid && text.len() <= 254 && !text.contains(char::is_control), "must be an email address")
}

pub(crate) fn country(text: &str, (): &()) -> garde::Result {
    require(text.is_empty() || addresses::country(text).is_some(), "must be a two-letter country code, such as US")
}

pub(crate) fn color(text: &str, (): &()) -> garde::Result {
    let is_hex = |digits: &str| digits.len() == 6 && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
    require(text.is_empty() || text.strip_prefix('#').is_some_and(is_hex), "must be a colour such as #1a7f5a")
}

/// Accepts the prefix of invoice numbers, which also becomes part of file names.
pub(crate) fn prefix(text: &str, (): &()) -> garde::Result {
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9'));
    require(
        text.is_empty() || text.split('-').all(is_word),
        "must be capital letters and digits, such as INV or INV-EU",
    )
}

/// Accepts a path, or an http, https or mailto URL. Browsers read `//host` and `/\host` as other sites.
pub fn link(text: &str, (): &()) -> garde::Result {
    let lower = text.to_ascii_lowercase();
    let rest = ["https://", "http://", "mailto:", "/"].iter().find_map(|start| lower.strip_prefix(start));
    let is_link = rest.is_some_and(|rest| !rest.starts_with('/') && (!rest.is_empty() || text == "/"));
    let is_plain = !text.contains(|c: char| c.is_control() || c.is_whitespace() || c == '\\');
    require(
        text.is_empty() || (is_link && is_plain),
        "must be a path such as /pages/about, or start with https://, http:// or mailto:, and have no spaces",
    )
}

/// Accepts the URL of an upload, or an https URL.
pub fn image_url(text: &str, (): &()) -> garde::Result {
    let rest = text.strip_prefix("/pictures/").or_else(|| text.strip_prefix("https://"));
    let is_url = rest.is_some_and(|rest| !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_graphic()));
    require(text.is_empty() || is_url, "must be the URL of an uploaded image, or start with https://")
}

/// Returns the file name in the path of an uploaded font: the SHA-256 hash of its contents, and its format.
pub fn font_file(path: &str) -> Option<&str> {
    let file = path.strip_prefix("/fonts/")?;
    let hash = file.strip_suffix(".woff2").or_else(|| file.strip_suffix(".woff"))?;
    (hash.len() == 64 && hash.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))).then_some(file)
}

pub(crate) fn font_url(text: &str, (): &()) -> garde::Result {
    require(text.is_empty() || font_file(text).is_some(), "must be the path of an uploaded font")
}

pub(crate) fn language(text: &str, (): &()) -> garde::Result {
    let tags = Language::ALL.map(Language::as_str);
    if tags.contains(&text) { Ok(()) } else { Err(garde::Error::new(format!("must be one of {}", tags.join(", ")))) }
}

/// Accepts a language with an optional script and region, which every browser's `Intl` can parse.
pub(crate) fn locale(text: &str, (): &()) -> garde::Result {
    let letters = |part: &str, count: usize| part.len() == count && part.bytes().all(|byte| byte.is_ascii_alphabetic());
    let is_region =
        |part: &str| letters(part, 2) || (part.len() == 3 && part.bytes().all(|byte| byte.is_ascii_digit()));
    let mut parts = text.split('-').peekable();
    let has_language = parts.next().is_some_and(|part| letters(part, 2) || letters(part, 3));
    parts.next_if(|part| letters(part, 4));
    parts.next_if(|part| is_region(part));
    require(text.is_empty() || (has_language && parts.next().is_none()), "must be a locale such as en-US or de-CH")
}

pub(crate) fn time_zone(text: &str, (): &()) -> garde::Result {
    require(text.parse::<Tz>().is_ok(), "must be an IANA time zone, such as America/New_York")
}
