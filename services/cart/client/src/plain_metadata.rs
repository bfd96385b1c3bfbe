//! Keeps a line's plain metadata from passing for one of its product's inputs, which the shop checks and charges for.

use domain::{Language, LineDetail, Metadata, MetadataError, ProductInput};
use unicode_normalization::UnicodeNormalization;

/// Like [`ProductInput::accept`], after [`check_keys`].
pub fn accept(inputs: &[ProductInput], field: &str, metadata: &Metadata) -> Result<Metadata, MetadataError> {
    check_keys(inputs, field, metadata)?;
    ProductInput::accept(inputs, field, metadata)
}

/// Refuses a plain entry whose key reads like the key or label of an input. Errors name the request's `field`.
pub fn check_keys(inputs: &[ProductInput], field: &str, metadata: &Metadata) -> Result<(), MetadataError> {
    let is_plain = |key: &str| inputs.iter().all(|input| input.key != key);
    for item in metadata.items().iter().filter(|item| !item.value.is_empty() && is_plain(&item.key)) {
        let key = letters(&item.key);
        let is_alike = |input: &&ProductInput| key == letters(&input.key) || key == letters(&input.label);
        if let Some(input) = inputs.iter().find(is_alike).filter(|_| !key.is_empty()) {
            let message = format!("{} must be sent with the key \"{}\", not {:?}", input.label, input.key, item.key);
            return Err(MetadataError { field: field.to_owned(), message });
        }
    }
    Ok(())
}

/// Returns a text without its case, accents, spaces and punctuation.
fn letters(text: &str) -> String {
    text.nfkd().flat_map(char::to_lowercase).filter(|c| c.is_alphanumeric()).collect()
}

/// Returns the label that people read. No check finds every look-alike, so each plain key is marked as the customer's.
pub fn label(detail: &LineDetail<'_>, language: Language) -> String {
    match detail.input {
        Some(input) => input.label.clone(),
        None => {
            let key = detail.key.replace(['"', '“', '”', '„', '«', '»'], "'");
            language.fill("Customer note “{key}”", &[("key", &key)])
        }
    }
}
