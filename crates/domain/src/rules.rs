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

/// Unicode's `Default_Ignorable_Code_Point`: direction marks, zero-width spaces, soft hyphens and so on.
pub fn is_invisible(c: char) -> bool {
    matches!(
        u32::from(c),
        0xAD | 0x34F | 0x61C | 0x115F..=0x1160 | 0x17B4..=0x17B5 | 0x180B..=0x180F | 0x200B..=0x200F | 0x202A..=0x202E
            | 0x2060..=0x206F | 0x3164 | 0xFE00..=0xFE0F | 0xFEFF | 0xFFA0 | 0xFFF0..=0xFFF8 | 0x1BCA0..=0x1BCA3
            | 0x1D173..=0x1D17A | 0xE0000..=0xE0FFF
    )
}

/// Returns whether a text shows nothing.
pub fn is_blank(text: &str) -> bool {
    text.chars().all(|c| c.is_whitespace() || is_invisible(c))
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
