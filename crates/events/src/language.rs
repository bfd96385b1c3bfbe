//! Languages of the emails sent to shoppers.

use serde::{Deserialize, Serialize};
use utoipa::openapi::schema::Schema;
use utoipa::openapi::{ObjectBuilder, RefOr, Type};

/// A language that emails can be written in.
///
/// Deserialises from any language tag (`de`, `de-AT`). Unsupported languages fall back to English, so that a later
/// release can add more.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub enum Language {
    /// English (`en`).
    #[default]
    #[serde(rename = "en")]
    English,
    /// German (`de`).
    #[serde(rename = "de")]
    German,
}

impl Language {
    /// All supported languages.
    pub const ALL: [Language; 2] = [Language::English, Language::German];

    /// Returns the language tag, e.g. `de`.
    pub fn as_str(self) -> &'static str {
        match self {
            Language::English => "en",
            Language::German => "de",
        }
    }

    /// Returns the language of a tag such as `de-AT`, if it is supported.
    pub fn spoken(tag: &str) -> Option<Language> {
        let primary = tag.split(['-', '_']).next().unwrap_or_default().trim();
        Language::ALL.into_iter().find(|language| primary.eq_ignore_ascii_case(language.as_str()))
    }

    /// Returns the supported language that an `Accept-Language` header ranks highest, if it lists one.
    pub fn accepted(header: &str) -> Option<Language> {
        let wish = |entry: &str| {
            let (tag, weight) = entry.split_once(';').unwrap_or((entry, "q=1"));
            let weight: f32 = weight.trim().strip_prefix("q=")?.trim().parse().ok()?;
            Some((Language::spoken(tag)?, weight)).filter(|(_, weight)| *weight > 0.0)
        };
        // On equal weights, the first entry wins.
        let best = header.split(',').filter_map(wish).reduce(|best, next| if next.1 > best.1 { next } else { best });
        best.map(|(language, _)| language)
    }
}

/// The tag length that RFC 5646 requires implementations to support.
const MAX_TAG_BYTES: usize = 35;

impl utoipa::PartialSchema for Language {
    fn schema() -> RefOr<Schema> {
        let description = "A language tag, e.g. `de` or `de-AT`. Unsupported languages fall back to English.";
        let tag = ObjectBuilder::new().schema_type(Type::String).max_length(Some(MAX_TAG_BYTES));
        tag.description(Some(description)).examples(["de"]).into()
    }
}

impl utoipa::ToSchema for Language {
    fn name() -> std::borrow::Cow<'static, str> {
        "Language".into()
    }
}

impl TryFrom<String> for Language {
    type Error = &'static str;

    fn try_from(tag: String) -> Result<Language, &'static str> {
        if tag.len() > MAX_TAG_BYTES {
            return Err("a language tag, such as de-AT, has at most 35 characters");
        }
        Ok(Language::spoken(&tag).unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accept_language_selects_the_preferred_supported_language() {
        for (header, language) in [
            ("de-AT,de;q=0.9,en;q=0.8", Some(Language::German)),
            ("fr-FR, en;q=0.5, de;q=0.7", Some(Language::German)),
            ("en-GB,de", Some(Language::English)),
            ("de;q=0, fr", None),
            ("*", None),
            ("", None),
        ] {
            assert_eq!(Language::accepted(header), language, "{header}");
        }
    }

    #[test]
    fn an_unsupported_language_falls_back_to_english() {
        let read = |tag: &str| serde_json::from_value::<Language>(serde_json::json!(tag)).unwrap();
        assert_eq!(["de", "DE-ch", "en", "fr", ""].map(read).map(Language::as_str), ["de", "de", "en", "en", "en"]);
        assert_eq!(serde_json::to_value(Language::German).unwrap(), "de");
        assert!(serde_json::from_value::<Language>("de-".repeat(12).into()).is_err(), "an invalid tag");
    }
}
