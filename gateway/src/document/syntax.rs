//! The lexer, and a rewrite of valid GraphQL that async-graphql's parser misreads.
//!
//! That parser allows nothing between the tokens of a type, no comment after `on`, and no escape for characters beyond
//! U+FFFF. The rewrite keeps lines and columns, so error locations still refer to the client's text.

use std::iter::{from_fn, repeat_n};
use std::ops::Range;

/// Returns the byte ranges of the tokens, without whitespace, commas and comments. Accepts any text.
pub fn tokens(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut at = 0;
    from_fn(move || {
        loop {
            let (start, rest) = (at, &text.as_bytes()[at..]);
            let first = text[at..].chars().next()?;
            at += match rest[0] {
                b'#' => run(rest, |byte| byte != b'\n' && byte != b'\r'),
                b'"' => string_length(rest),
                b'.' => run(&rest[..rest.len().min(3)], |byte| byte == b'.'),
                byte if is_word(byte) => run(rest, is_word),
                _ => first.len_utf8(),
            };
            if !matches!(first, ' ' | '\t' | '\r' | '\n' | ',' | '#' | '\u{feff}') {
                return Some(start..at);
            }
        }
    })
}

/// Whether a byte can be part of a name or number.
pub fn is_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'-'
}

fn run(bytes: &[u8], is_in: impl Fn(u8) -> bool) -> usize {
    bytes.iter().position(|byte| !is_in(*byte)).unwrap_or(bytes.len())
}

/// Returns the length of the string literal at the start of `bytes`, or of all of `bytes` if it is unterminated.
fn string_length(bytes: &[u8]) -> usize {
    let (open, escape): (&[u8], &[u8]) = match bytes.starts_with(b"\"\"\"") {
        true => (b"\"\"\"", b"\\\"\"\""),
        false => (b"\"", b"\\"),
    };
    let mut at = open.len();
    while at < bytes.len() {
        if bytes[at..].starts_with(escape) {
            at += escape.len().max(2);
        } else if bytes[at..].starts_with(open) {
            return at + open.len();
        } else {
            at += 1;
        }
    }
    bytes.len()
}

/// Returns an equivalent document that the parser accepts.
pub fn normalised(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    // Blanks that are not written yet. Those within a type move behind it.
    let mut blanks = String::new();
    let (mut end, mut previous, mut is_in_type) = (0, [""; 3], false);
    for range in tokens(text) {
        blanks.extend(text[end..range.start].chars().map(blank));
        end = range.end;
        let token = &text[range];
        let continues_type = is_in_type && (previous[2] == "[" || token == "!" || token == "]");
        is_in_type = continues_type || (previous[0] == "$" && previous[2] == ":");
        if !continues_type {
            out.push_str(&blanks);
            blanks.clear();
        }
        if token.starts_with('"') && !token.starts_with("\"\"\"") {
            let string = with_plain_escapes(token);
            blanks.extend(repeat_n(' ', token.chars().count().saturating_sub(string.chars().count())));
            out.push_str(&string);
        } else {
            out.push_str(token);
        }
        previous = [previous[1], previous[2], token];
    }
    out.push_str(&blanks);
    out.extend(text[end..].chars().map(blank));
    out
}

fn blank(ignored: char) -> char {
    if matches!(ignored, '\n' | '\r') { ignored } else { ' ' }
}

/// Resolves surrogate pairs and `\u{…}` in a string literal. Invalid escapes stay, for the parser to report.
fn with_plain_escapes(mut string: &str) -> String {
    let mut out = String::with_capacity(string.len());
    while let Some((before, escape)) = string.split_once('\\') {
        out.push_str(before);
        string = match surrogate_pair(escape).or_else(|| braced(escape)) {
            Some((character, rest)) if character.is_ascii() => {
                out.push_str(&format!("\\u{:04X}", u32::from(character)));
                rest
            }
            Some((character, rest)) => {
                out.push(character);
                rest
            }
            None => {
                let (escaped, rest) = escape.split_at(escape.chars().next().map_or(0, char::len_utf8));
                out.push('\\');
                out.push_str(escaped);
                rest
            }
        };
    }
    out + string
}

fn surrogate_pair(escape: &str) -> Option<(char, &str)> {
    let (high, rest) = escape.strip_prefix('u')?.split_at_checked(4)?;
    let (low, rest) = rest.strip_prefix("\\u")?.split_at_checked(4)?;
    let units = [u16::try_from(hexadecimal(high)?).ok()?, u16::try_from(hexadecimal(low)?).ok()?];
    let character = char::decode_utf16(units).next()?.ok()?;
    (character.len_utf16() == 2).then_some((character, rest))
}

/// NUL counts as invalid, because no request may contain it.
fn braced(escape: &str) -> Option<(char, &str)> {
    let inner = escape.strip_prefix("u{")?;
    let (digits, rest) = inner.split_at(run(inner.as_bytes(), |byte| byte.is_ascii_hexdigit()));
    let character = char::from_u32(hexadecimal(digits)?).filter(|character| *character != '\0')?;
    Some((character, rest.strip_prefix('}')?))
}

fn hexadecimal(digits: &str) -> Option<u32> {
    u32::from_str_radix(digits, 16).ok().filter(|_| !digits.starts_with('+'))
}

#[cfg(test)]
mod tests {
    use async_graphql::parser::parse_query;

    use super::*;

    #[test]
    fn the_rewrite_keeps_meaning_and_positions() {
        for (text, expected) in [
            ("query($a:[ ID ! ] ! =[] $b: Int !){a}", "query($a:[ID!]!     =[] $b: Int! ){a}"),
            ("query($a: [#é\n[ID,]\n]) {a}", "query($a: [[ID]]  \n \n) {a}"),
            ("{... on#\nQuery {a(b: $c d: [ e f ])}}", "{... on \nQuery {a(b: $c d: [ e f ])}}"),
            (r#"{a(b: "\uD83C\udf75")}"#, r#"{a(b: "🍵"           )}"#),
            (r#"{a(b: "\u{1F375}\u{22}")}"#, r#"{a(b: "🍵\u0022"        )}"#),
        ] {
            assert_eq!(normalised(text), expected);
            assert!(parse_query(expected).is_ok(), "{expected}");
        }
        for same in [r#"{a(b: "\\uD83C\\uDF75 # \u00e9\u00e9")}"#, r#"{a(b: """\uD83C\uDF75""")}"#] {
            assert_eq!(normalised(same), same);
        }
    }

    #[test]
    fn invalid_documents_stay_invalid() {
        for escape in
            [r"\uD83C", r"\uDF75\uD83C", r"\uD83C\u0041", r"\u{0}", r"\u{D83C}", r"\u{110000}", r"\u{}", r"\é"]
        {
            assert!(parse_query(normalised(&format!("{{a(b: \"{escape}\")}}"))).is_err(), "{escape}");
        }
        for invalid in ["[I D]", "ID ! !", "[ ]", "[ ID"] {
            assert!(parse_query(normalised(&format!("query($a: {invalid}) {{a}}"))).is_err(), "{invalid}");
        }
    }
}
