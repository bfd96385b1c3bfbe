//! URL slugs: lower-case letters and digits of any script, and hyphens.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use crate::limits;

/// Makes a valid slug from a name. A name without letters or digits gives `product`.
pub fn from_name(name: &str) -> String {
    let lower = name.nfc().flat_map(char::to_lowercase);
    // Apostrophes and leftover accents are inside words, so they must not become hyphens.
    let kept: String =
        lower.filter(|&c| is_letter_or_digit(c) || !(is_combining_mark(c) || "'’".contains(c))).collect();
    let words: Vec<&str> = kept.split(|c| !is_letter_or_digit(c)).filter(|word| !word.is_empty()).collect();
    if words.is_empty() {
        return "product".to_owned();
    }
    let slug: String = words.join("-").chars().take(limits::TEXT_CHARS).collect();
    slug.trim_end_matches('-').to_owned()
}

/// Whether a text is a slug of 1 to 255 characters.
pub fn is_valid(slug: &str) -> bool {
    (1..=limits::TEXT_CHARS).contains(&slug.chars().count()) && slug.chars().all(|c| c == '-' || is_letter_or_digit(c))
}

fn is_letter_or_digit(c: char) -> bool {
    c.is_alphanumeric() && !c.is_uppercase()
}
