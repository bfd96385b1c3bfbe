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

/// Counts the characters of a text with line breaks. HTML's `maxlength` counts a break once, but a form submits it as
/// CR LF. An emoji that `maxlength` counts twice counts once here, so all that a browser lets through fits.
pub fn length(text: &str) -> usize {
    text.chars().count() - text.matches("\r\n").count()
}

/// Rejects a text with a [`length`] over `max`, and control characters other than line breaks and tabs.
pub fn lines(max: usize) -> impl Fn(&str, &()) -> garde::Result {
    let is_forbidden = |character: char| character.is_control() && !matches!(character, '\n' | '\r' | '\t');
    move |text, ()| {
        if length(text) > max {
            return Err(garde::Error::new(format!("must be at most {max} characters")));
        }
        require(!text.contains(is_forbidden), "must not contain control characters")
    }
}

/// Rejects an amount below zero.
pub fn not_negative(amount: &Money, (): &()) -> garde::Result {
    require(!amount.is_negative(), "must not be negative")
}
