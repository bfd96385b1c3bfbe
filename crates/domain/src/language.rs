//! The shoppers' languages. Each is a file in `languages`, with its formats and the texts that the server writes.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::OnceLock;

use serde::{Deserialize, Serialize, Serializer};
use utoipa::openapi::schema::Schema;
use utoipa::openapi::{ObjectBuilder, RefOr, Type};

/// The tag and content of each language's file, listed by `build.rs`.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/languages.rs"));

/// A language of the storefront, emails and invoices. The default is English.
///
/// Deserialises from any language tag (`de`, `de-AT`). Unsupported languages fall back to English, so that a later
/// release can add more.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize)]
#[serde(try_from = "String")]
pub struct Language(u8);

#[derive(Deserialize)]
struct LanguageFile {
    formats: Formats,
    /// Translations by their English text.
    texts: BTreeMap<String, String>,
}

/// The number and date formats of a language.
#[derive(Debug, Deserialize)]
pub struct Formats {
    decimal_separator: String,
    /// Separator of thousands.
    pub group_separator: String,
    /// The percent sign, with the space before it if there is one.
    pub percent_sign: String,
    /// `strftime` pattern of dates in invoices, where month names are English.
    pub document_date: String,
    /// `strftime` pattern of dates in emails, where `%B` stands for one of `months`.
    pub long_date: String,
    /// Month names, as written in a date.
    pub months: [String; 12],
}

#[expect(non_upper_case_globals, reason = "they are used like the variants of an enum")]
impl Language {
    /// English (`en`).
    pub const English: Language = Language(0);
    /// German (`de`).
    pub const German: Language = Language(1);
}

impl Language {
    /// All supported languages: English, German, and the others by tag.
    pub const ALL: [Language; FILES.len()] = {
        let (mut all, mut index) = ([Language::English; FILES.len()], 0);
        while index < all.len() {
            all[index] = Language(index as u8);
            index += 1;
        }
        all
    };

    /// Returns the language tag, e.g. `de`.
    pub fn as_str(self) -> &'static str {
        FILES[usize::from(self.0)].0
    }

    /// Returns the language's file, which is parsed on first use.
    fn file(self) -> &'static LanguageFile {
        static PARSED: [OnceLock<LanguageFile>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];
        let index = usize::from(self.0);
        PARSED[index].get_or_init(|| json::from_str(FILES[index].1).expect("a test parses every language file"))
    }

    /// Returns the formats of numbers and dates.
    pub fn formats(self) -> &'static Formats {
        &self.file().formats
    }

    /// Returns the decimal point or comma.
    pub fn decimal_separator(self) -> &'static str {
        &self.formats().decimal_separator
    }

    /// Translates an English text. A note after `|` distinguishes texts that are equal only in English, and is not shown.
    ///
    /// Pass a literal: a test looks for each in the language files.
    pub fn text(self, english: &str) -> &str {
        match self.file().texts.get(english) {
            Some(translation) => translation,
            None => english.split_once('|').map_or(english, |(text, _)| text),
        }
    }

    /// Translates an English text, and replaces each `{name}` in it with the value of that name.
    pub fn fill(self, english: &str, values: &[(&str, &str)]) -> String {
        let value_of = |name| values.iter().find(|(key, _)| *key == name).map_or(name, |(_, value)| *value);
        let parts = self.text(english).split(['{', '}']).enumerate();
        parts.map(|(index, part)| if index % 2 == 1 { value_of(part) } else { part }).collect()
    }

    /// Returns the language of a tag such as `de-AT`, if it is supported.
    pub fn spoken(tag: &str) -> Option<Language> {
        let primary = tag.split(['-', '_']).next().unwrap_or_default().trim();
        Language::ALL.into_iter().find(|language| primary.eq_ignore_ascii_case(language.as_str()))
    }

    /// Returns the language among `offered` that an `Accept-Language` header ranks highest, if it lists one.
    pub fn accepted_among(header: &str, offered: &[Language]) -> Option<Language> {
        let wish = |entry: &str| {
            let (tag, weight) = entry.split_once(';').unwrap_or((entry, "q=1"));
            let weight: f32 = weight.trim().strip_prefix("q=")?.trim().parse().ok()?;
            Some((Language::spoken(tag)?, weight))
                .filter(|(language, weight)| *weight > 0.0 && offered.contains(language))
        };
        // On equal weights, the first entry wins.
        let best = header.split(',').filter_map(wish).reduce(|best, next| if next.1 > best.1 { next } else { best });
        best.map(|(language, _)| language)
    }
}

graphql::output_as!(Language => String);
graphql::input_as!(Language => String, |tag| Language::try_from(tag).map_err(graphql::input::InputError::invalid));

impl fmt::Display for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Debug for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl Serialize for Language {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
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
    use std::collections::BTreeSet;
    use std::fs;
    use std::path::Path;

    use super::*;

    /// Adds the literals that the files below `path` translate.
    fn collect_texts(path: &Path, texts: &mut BTreeSet<String>) {
        if path.is_dir() {
            return fs::read_dir(path).unwrap().for_each(|entry| collect_texts(&entry.unwrap().path(), texts));
        }
        if path.extension().is_none_or(|it| it != "rs") || path.ends_with("tests.rs") {
            return;
        }
        let source = fs::read_to_string(path).unwrap();
        let arguments = [".text(", ".fill("].into_iter().flat_map(|call| source.split(call).skip(1));
        texts.extend(
            arguments.filter_map(|rest| Some(rest.trim_start().strip_prefix('"')?.split_once('"')?.0.to_owned())),
        );
    }

    #[test]
    fn every_language_translates_exactly_the_texts_in_use_with_their_placeholders() {
        let mut used = BTreeSet::new();
        for path in [
            "crates/domain/src/purchase_rules.rs",
            "crates/mail/src",
            "gateway/site/src",
            "gateway/src/routes/test_payments.rs",
            "gateway/src/routes/unsubscribe.rs",
            "services/cart/client/src/plain_metadata.rs",
            "services/orders/invoice/src",
            "services/orders/src/accounting/invoices",
            "services/payments/src/page.rs",
        ] {
            collect_texts(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path), &mut used);
        }
        let placeholders = |text: &'static str| text.split(['{', '}']).skip(1).step_by(2).collect::<BTreeSet<_>>();
        for language in &Language::ALL[1..] {
            let texts = &language.file().texts;
            let translated: BTreeSet<String> = texts.keys().cloned().collect();
            assert_eq!(&used ^ &translated, BTreeSet::new(), "missing or unused in {language}.json");
            for (english, text) in texts {
                assert!(!text.is_empty() && placeholders(text) == placeholders(english), "{language}: {english}");
            }
            let germany = addresses::country("DE").unwrap();
            assert_ne!(germany.name_in(language.as_str()), germany.name, "run crates/addresses/generate.py");
        }
    }

    #[test]
    fn a_value_is_not_read_as_a_placeholder_and_a_note_is_not_shown() {
        let values = [("page", "{count}"), ("count", "2")];
        assert_eq!(Language::German.fill("Page {page} of {count}", &values), "Seite {count} von 2");
        assert_eq!(Language::English.text("Tax|name of a rate"), "Tax");
    }

    #[test]
    fn accept_language_selects_the_preferred_offered_language() {
        for (header, language) in [
            ("de-AT,de;q=0.9,en;q=0.8", Some(Language::German)),
            ("fr-FR, en;q=0.5, de;q=0.7", Some(Language::German)),
            ("en-GB,de", Some(Language::English)),
            ("de;q=0, fr", None),
            ("*", None),
            ("", None),
        ] {
            assert_eq!(Language::accepted_among(header, &[Language::English, Language::German]), language, "{header}");
        }
    }

    #[test]
    fn an_unsupported_language_falls_back_to_english() {
        let read = |tag: &str| serde_json::from_value::<Language>(serde_json::json!(tag)).unwrap();
        assert_eq!(
            ["de", "DE-ch", "en", "fr-CH", "tlh", ""].map(read).map(Language::as_str),
            ["de", "de", "en", "fr", "en", "en"]
        );
        assert_eq!(serde_json::to_value(Language::German).unwrap(), "de");
        assert!(serde_json::from_value::<Language>("de-".repeat(12).into()).is_err(), "an invalid tag");
    }
}
