//! Descriptions, as plain text and as sanitised HTML.

use super::text::{composed, cut};
use crate::sheet::Row;
use crate::{Field, IssueCode, html, limits};

/// Parsing deeply nested HTML takes quadratic time. More tags than this would not fit the length limit anyway.
const TAGS: usize = 30_000;

/// A product's `description` and `description_html`.
pub(crate) type Descriptions = (Field<String>, Field<String>);

/// A cell of plain text that may have been pasted as HTML.
pub(crate) fn from_text(row: Row<'_>, cell: Field<&str>) -> Descriptions {
    match cell {
        Field::Absent => (Field::Absent, Field::Absent),
        Field::Empty => (Field::Empty, Field::Empty),
        Field::Value(text) if html::has_markup(text) => from_markup(row, text),
        Field::Value(text) => (plain(row, text), Field::Empty),
    }
}

/// A cell of HTML. Without tags it keeps its line breaks.
pub(crate) fn from_html(row: Row<'_>, cell: Field<&str>) -> Descriptions {
    match cell {
        Field::Value(text) if !html::has_markup(text) => (plain(row, &html::decode_entities(text)), Field::Empty),
        cell => from_text(row, cell),
    }
}

pub(crate) fn from_markup(row: Row<'_>, markup: &str) -> Descriptions {
    let end = markup.match_indices('<').nth(TAGS).map_or(markup.len(), |(position, _)| position);
    if end < markup.len() {
        row.notice(IssueCode::Truncated, format!("The description is cut after {TAGS} HTML tags."));
    }
    let clean = html::sanitize(&composed(&markup[..end]));
    let text = plain(row, &html::text_of_sanitized(&clean));
    if cut(&clean, limits::DESCRIPTION_HTML_CHARS).is_some() {
        let limit = limits::DESCRIPTION_HTML_CHARS;
        let message = format!("The description has over {limit} characters of HTML, so it is imported as plain text.");
        row.notice(IssueCode::Truncated, message);
        return (text, Field::Empty);
    }
    let shows_markup = clean.contains('<') && (text.value().is_some() || clean.contains("<img"));
    (text, shows_markup.then_some(clean).into())
}

pub(crate) fn plain(row: Row<'_>, text: &str) -> Field<String> {
    let text = composed(text.trim());
    let kept = cut(&text, limits::DESCRIPTION_CHARS).inspect(|_| {
        row.notice(
            IssueCode::Truncated,
            format!("The description is cut to {} characters.", limits::DESCRIPTION_CHARS),
        );
    });
    Some(kept.unwrap_or(&text)).filter(|text| !text.is_empty()).map(str::to_owned).into()
}
