//! WordPress shortcodes such as `[video mp4="a.mp4"][/video]`, which only WordPress can show.

use std::collections::HashSet;

/// Those of WordPress and WooCommerce that work without attributes.
const BUILT_IN: [&str; 6] = ["audio", "embed", "gallery", "playlist", "products", "video"];

/// Returns the text without shortcodes, and the first one. Text between an opening and a closing one stays.
pub(super) fn remove(text: &str) -> Option<(String, &str)> {
    let closed: HashSet<&str> = brackets(text).filter_map(|(_, inner)| inner.strip_prefix('/')).collect();
    let mut found = brackets(text).filter(|(_, inner)| is_shortcode(inner, &closed)).peekable();
    let &(first_start, first) = found.peek()?;
    let (mut kept, mut position) = (String::with_capacity(text.len()), 0);
    for (start, inner) in found {
        kept.push_str(&text[position..start]);
        position = start + inner.len() + 2;
    }
    kept.push_str(&text[position..]);
    Some((kept, &text[first_start..first_start + first.len() + 2]))
}

/// The offset and contents of each innermost pair of square brackets.
fn brackets(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.match_indices('[').filter_map(move |(start, _)| {
        let rest = &text[start + 1..];
        let end = rest.find(['[', ']'])?;
        rest[end..].starts_with(']').then(|| (start, &rest[..end]))
    })
}

/// Ordinary text has brackets too, as in `[2 pack]` or `[new]`, so a shortcode needs a further sign.
fn is_shortcode(inner: &str, closed: &HashSet<&str>) -> bool {
    let (name, attributes) = inner.split_once(char::is_whitespace).unwrap_or((inner, ""));
    let name = name.trim_matches('/');
    let is_name = name.starts_with(|c: char| c.is_ascii_lowercase())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_' || c == '-');
    let has_attribute = attributes.split_once('=').is_some_and(|(key, _)| key.ends_with(char::is_alphanumeric));
    let is_bare = attributes.trim_matches(['/', ' ']).is_empty();
    is_name && (has_attribute || closed.contains(name) || (is_bare && (name.contains('_') || BUILT_IN.contains(&name))))
}
