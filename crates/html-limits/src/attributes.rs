//! Counts attributes before parsing. html5ever compares each with all earlier ones before it reports their tag.

/// A position within a tag.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum State {
    Start,
    TagName,
    BeforeName,
    Name,
    AfterName,
    BeforeValue,
    Quoted(u8),
    Unquoted,
}

/// Whether a tag may have more than `max` attributes. Only a parser knows which `<` starts a tag, so all are followed.
pub(crate) fn exceed(html: &str, max: usize) -> bool {
    if html.len() < 2 * max {
        return false;
    }
    // The state of each possible tag, and the number of attributes that it may still have.
    let mut tags: Vec<(State, usize)> = Vec::new();
    let mut is_exceeded = false;
    for byte in html.bytes() {
        tags.retain_mut(|(state, left)| {
            let Some(next) = next(*state, byte) else { return false };
            if next == State::Name && *state != State::Name {
                is_exceeded |= *left == 0;
                *left = left.saturating_sub(1);
            }
            *state = next;
            true
        });
        if byte == b'<' {
            tags.sort_unstable();
            tags.dedup_by_key(|(state, _)| *state);
            tags.push((State::Start, max));
        }
    }
    is_exceeded
}

/// Returns `None` at the end of the tag.
fn next(state: State, byte: u8) -> Option<State> {
    use State::{AfterName, BeforeName, BeforeValue, Name, Quoted, Start, TagName, Unquoted};
    let is_space = byte.is_ascii_whitespace();
    Some(match (state, byte) {
        (Quoted(quote), _) if byte == quote => BeforeName,
        (Quoted(_), _) | (Start, b'/') => state,
        (Start, _) if byte.is_ascii_alphabetic() => TagName,
        (Start, _) | (_, b'>') => return None,
        (BeforeValue, _) if is_space => BeforeValue,
        (Name | AfterName, _) if is_space => AfterName,
        _ if is_space => BeforeName,
        (BeforeValue, b'"' | b'\'') => Quoted(byte),
        (BeforeValue | Unquoted, _) => Unquoted,
        (_, b'/') => BeforeName,
        (TagName, _) => TagName,
        (Name | AfterName, b'=') => BeforeValue,
        (BeforeName | Name | AfterName, _) => Name,
    })
}
