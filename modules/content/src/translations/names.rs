//! Translations of the names of discounts and taxes, and of exemption reasons. Each wording is an object of its own, whose
//! id holds the original. Earlier orders therefore keep their translation after a renaming.

use translation::TextFormat::Line;
use translation::{TranslatableKind, Translation};

const PREFIX: &str = "shop:";
const MAX_CHARS: usize = 200;

/// Describes a name.
pub fn describe(name: &str) -> Translation {
    let mut described = Translation::new(TranslatableKind::Shop, format!("{PREFIX}{name}"), name);
    described.field("name", Line, MAX_CHARS, Some(name));
    described
}

/// Returns the original of the name with this id.
pub fn original(id: &str) -> Option<&str> {
    id.strip_prefix(PREFIX)
}
