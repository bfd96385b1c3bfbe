//! Rules for rating and changing translations.

use std::collections::{BTreeMap, HashMap, HashSet};

use domain::Language;
use serde::{Deserialize, Serialize};
use service::{Error, FieldError};
use sha2::{Digest, Sha256};

use crate::TranslationStatus::{Missing, Outdated, Translated};
use crate::{
    SaveTranslations, SavedTranslations, TextChange, TextFormat, TranslatableKind, Translation, TranslationField,
    TranslationFilter, TranslationStatus,
};

/// Maximum number of invalid changes that a response names.
const MAX_ERRORS: usize = 100;

/// Turns a service's HTML or Markdown into safe HTML. Errors: 422.
pub type Render = fn(TranslatableKind, &str) -> Result<Markup, Error>;

/// A formatted text, ready to be shown. Both fields are absent for plain text.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Markup {
    /// Sanitised HTML.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub html: Option<String>,
    /// The text of the HTML.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plain: Option<String>,
}

/// The stored translation of one field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The translation.
    pub text: String,
    fingerprint: String,
    /// The rendered translation.
    #[serde(flatten)]
    pub markup: Markup,
}

impl Entry {
    /// Whether the translation was saved for this original.
    pub fn translates(&self, original: &str) -> bool {
        self.fingerprint == fingerprint(original)
    }

    /// Returns the translation without formatting.
    pub fn plain(&self) -> String {
        self.markup.plain.as_ref().unwrap_or(&self.text).clone()
    }
}

/// The stored translations of one object into one language, by field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Texts(BTreeMap<String, Entry>);

impl Texts {
    /// Returns a field's translation.
    pub fn get(&self, key: &str) -> Option<&Entry> {
        self.0.get(key)
    }

    /// Replaces a `String` or an `Option<String>` with the field's translation, if there is one.
    pub fn replace<T: From<String>>(&self, key: &str, target: &mut T) {
        if let Some(entry) = self.get(key) {
            *target = entry.text.clone().into();
        }
    }

    /// Like [`Texts::replace`], for a field that [`Translation::wording`] added.
    pub fn reword(&self, label: &str, target: &mut String) {
        self.replace(&wording_key(label, target), target);
    }
}

/// Identifies an original text. It starts with a letter, so that no spreadsheet reads it as a number.
pub fn fingerprint(original: &str) -> String {
    format!("t{}", hex::encode(&Sha256::digest(original.as_bytes())[..6]))
}

/// Returns the key of a text that has no id, such as a menu link's title. It does not depend on the text's position.
pub fn wording_key(label: &str, original: &str) -> String {
    format!("{label}.{}", fingerprint(original))
}

/// Parses the language of a translation. `first` is the language of the originals. Errors: 422.
pub fn target_language(tag: &str, first: Language) -> Result<Language, Error> {
    let message = match Language::ALL.into_iter().find(|language| language.as_str().eq_ignore_ascii_case(tag)) {
        Some(language) if language != first => return Ok(language),
        Some(_) => "is the shop's first language; edit the original text instead".to_owned(),
        None => format!("must be one of {}", Language::ALL.map(Language::as_str).join(", ")),
    };
    Err(Error::invalid("language", "invalid", message))
}

impl Translation {
    /// An object without fields.
    pub fn new(kind: TranslatableKind, id: String, title: &str) -> Translation {
        Translation { id, kind, title: title.to_owned(), fields: Vec::new() }
    }

    /// Adds an untranslated field, unless the object has it.
    pub fn field(&mut self, key: &str, format: TextFormat, max_length: usize, original: Option<&str>) {
        if self.fields.iter().all(|field| field.key != key) {
            let (key, original) = (key.to_owned(), original.unwrap_or_default().to_owned());
            self.fields.push(TranslationField { key, format, max_length, original, text: None, status: Missing });
        }
    }

    /// Adds an untranslated field with a [`wording_key`].
    pub fn wording(&mut self, label: &str, format: TextFormat, max_length: usize, original: &str) {
        self.field(&wording_key(label, original), format, max_length, Some(original));
    }

    /// Returns the most urgent status of the fields.
    pub fn status(&self) -> TranslationStatus {
        self.fields.iter().map(|field| field.status).min().unwrap_or(Translated)
    }

    /// Fills in the translations, and drops the fields that are empty in both languages.
    pub(crate) fn with_texts(mut self, texts: &Texts) -> Translation {
        self.fields.retain_mut(|field| {
            let Some(entry) = texts.get(&field.key) else { return !field.original.trim().is_empty() };
            field.text = Some(match (field.format, &entry.markup.html) {
                // The original has changed its format. Plain text was never sanitised, so it must not pass as HTML.
                (TextFormat::Html, None) => entry.text.replace('&', "&amp;").replace('<', "&lt;"),
                (TextFormat::Text, Some(_)) => entry.plain(),
                _ => entry.text.clone(),
            });
            field.status = if entry.translates(&field.original) { Translated } else { Outdated };
            true
        });
        self
    }

    pub(crate) fn passes(&self, filter: &TranslationFilter) -> bool {
        let has_status = |status| match status {
            Translated => self.status() == Translated,
            Missing | Outdated => self.fields.iter().any(|field| field.status == status),
        };
        let contains = |wanted: String| {
            let texts = self.fields.iter().flat_map(|field| field.text.iter().chain([&field.original]));
            self.id.to_lowercase() == wanted || texts.map(|text| text.to_lowercase()).any(|text| text.contains(&wanted))
        };
        !self.fields.is_empty()
            && filter.status.is_none_or(has_status)
            && filter.q.as_ref().map(|text| text.trim().to_lowercase()).is_none_or(contains)
    }
}

/// Returns the texts of the changed objects after the changes. Errors: see [`crate::save`].
pub(crate) fn apply(
    originals: &[Translation],
    mut stored: BTreeMap<String, Texts>,
    input: &SaveTranslations,
    render: Render,
) -> Result<(BTreeMap<String, Texts>, SavedTranslations), Error> {
    let originals: HashMap<&str, &Translation> = originals.iter().map(|one| (one.id.as_str(), one)).collect();
    let unknown = |id: &str| format!("nothing that can be translated has the id {id:?}");
    if let [id] = input.ids().as_slice()
        && !originals.contains_key(id.as_str())
    {
        return Err(Error::not_found("translatable_not_found", "nothing that can be translated has this id"));
    }
    let (mut errors, mut seen, mut changed) = (Vec::new(), HashSet::new(), 0);
    for (index, change) in input.changes.iter().enumerate() {
        let outcome = match originals.get(change.id.as_str()) {
            None => Err(("id", unknown(&change.id))),
            Some(_) if !seen.insert((&change.id, &change.key)) => Err(("key", "the field is named twice".to_owned())),
            Some(original) => apply_one(original, stored.entry(change.id.clone()).or_default(), change, render),
        };
        match outcome {
            Ok(differs) => changed += usize::from(differs),
            Err((part, message)) => {
                errors.push(FieldError::new(format!("changes[{index}].{part}"), "invalid", message))
            }
        }
    }
    errors.truncate(MAX_ERRORS);
    let Some(first) = input.changes.first().filter(|_| errors.is_empty()) else {
        return Err(Error::validation(errors));
    };
    for (id, texts) in &mut stored {
        texts.0.retain(|key, _| originals[id.as_str()].fields.iter().any(|field| field.key == *key));
    }
    let first = originals[first.id.as_str()].clone().with_texts(&stored[&first.id]);
    Ok((stored, SavedTranslations { changed, first }))
}

/// Returns whether the change had an effect, or else its invalid part and the reason.
fn apply_one(
    original: &Translation,
    texts: &mut Texts,
    change: &TextChange,
    render: Render,
) -> Result<bool, (&'static str, String)> {
    let Some(field) = original.fields.iter().find(|field| field.key == change.key) else {
        return Err(("key", format!("the object has no field {:?}; its original may have changed", change.key)));
    };
    let mut text = change.text.trim().replace("\r\n", "\n");
    if text.is_empty() {
        return Ok(texts.0.remove(&field.key).is_some());
    }
    if domain::rules::length(&text) > field.max_length {
        return Err(("text", format!("must have at most {} characters", field.max_length)));
    }
    if field.format == TextFormat::Line && text.contains(char::is_control) {
        return Err(("text", "must be one line of text".to_owned()));
    }
    if text.contains(|c: char| c.is_control() && !matches!(c, '\n' | '\t')) {
        return Err(("text", "must not contain control characters".to_owned()));
    }
    if change.fingerprint.is_some() && texts.get(&field.key).is_some_and(|entry| entry.text == text) {
        return Ok(false);
    }
    let markup = match field.format {
        TextFormat::Line | TextFormat::Text => Markup::default(),
        TextFormat::Html if !text.contains(['<', '&']) => Markup::default(),
        TextFormat::Html | TextFormat::Markdown => render(original.kind, &text).map_err(|error| {
            ("text", error.fields.first().map_or(&error.message, |field| &field.message).to_string())
        })?,
    };
    if field.format == TextFormat::Html {
        text = markup.html.clone().unwrap_or(text);
    }
    let entry =
        Entry { text, fingerprint: change.fingerprint.clone().unwrap_or_else(|| fingerprint(&field.original)), markup };
    Ok(texts.0.insert(field.key.clone(), entry.clone()) != Some(entry))
}
