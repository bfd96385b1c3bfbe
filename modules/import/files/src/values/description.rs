//! Descriptions, as plain text and as sanitised HTML.

use catalogue_values::{html, limits};

use super::text::{composed, cut};
use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::Row;
use crate::{Field, IssueCode};

/// More tags than this would not fit the length limit.
const TAGS: usize = 30_000;

/// A product's `description` and `description_html`.
pub(crate) type Descriptions = (Field<String>, Field<String>);

/// Refuses a row whose description would take too long to parse.
pub(crate) fn check_markup(row: Row<'_>) -> Result<(), Rejection> {
    for column in [Column::Description, Column::DescriptionHtml, Column::ShortDescription] {
        if let Some(markup) =
            row.peek(column).filter(|text| column == Column::DescriptionHtml || html::has_markup(text))
        {
            html::check(markup).map_err(|limit| super::invalid(row, column, &format!("{limit}.")))?;
        }
    }
    Ok(())
}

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
    let accepts_http = row.sheet.options.accepts_http_images;
    let is_http_image = |tag: &str| {
        tag.get(..3).is_some_and(|name| name.eq_ignore_ascii_case("img"))
            && html::source_of(tag).is_some_and(|url| url.starts_with("http://"))
    };
    let mut lost = html::lost_media(&markup[..end]).filter(|tag| !(accepts_http && is_http_image(tag)));
    if let Some(first) = lost.next() {
        let first = quoted(html::source_of(first).unwrap_or(first));
        let others = match lost.count() {
            0 => String::new(),
            count => format!(" and {count} more"),
        };
        let message = format!(
            "A description can embed only YouTube and Vimeo videos and images with an https address, so it loses \
             {first}{others}."
        );
        row.notice(IssueCode::ValueIgnored, message);
    }
    // Cells that pass alone can exceed a limit once they are joined or cleaned.
    let sanitize = if accepts_http { html::sanitize_for_download } else { html::sanitize };
    let clean = match sanitize(&composed(&markup[..end])) {
        Ok(clean) => clean,
        Err(limit) => {
            row.notice(IssueCode::ValueIgnored, format!("The description is left out, because it {limit}."));
            return (Field::Absent, Field::Absent);
        }
    };
    for url in html::linked_documents(&clean).take(limits::IMAGES) {
        let message =
            format!("The description links to {}. Only images move, so put this file elsewhere.", quoted(&url));
        row.notice(IssueCode::CheckValues, message);
    }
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
