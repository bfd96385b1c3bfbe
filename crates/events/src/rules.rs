//! Validation rules that requests of several services share. Use them as `#[garde(custom(line))]`.

use crate::Money;

/// Fails with the message unless the condition holds.
pub fn require(condition: bool, message: &'static str) -> garde::Result {
    if condition { Ok(()) } else { Err(garde::Error::new(message)) }
}

/// Rejects a text that is empty or only whitespace.
pub fn filled(text: &str, (): &()) -> garde::Result {
    require(!text.trim().is_empty(), "must not be empty")
}

/// Rejects control characters, including line breaks.
pub fn line(text: &str, (): &()) -> garde::Result {
    require(!text.contains(char::is_control), "must be one line, without control characters")
}

/// Rejects control characters other than line breaks and tabs.
pub fn lines(text: &str, (): &()) -> garde::Result {
    let is_forbidden = |character: char| character.is_control() && !matches!(character, '\n' | '\r' | '\t');
    require(!text.contains(is_forbidden), "must not contain control characters")
}

/// Rejects an amount below zero.
pub fn not_negative(amount: &Money, (): &()) -> garde::Result {
    require(!amount.is_negative(), "must not be negative")
}
