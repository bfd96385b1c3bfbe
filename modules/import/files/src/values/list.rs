//! Lists of tags and categories. Commas separate items, `>` nests categories, and a backslash escapes `,`, `>` and `\`.

use std::collections::HashSet;
use std::hash::Hash;

use catalogue_values::limits;

use super::text;
use crate::columns::Column;
use crate::issue::quoted;
use crate::sheet::Row;
use crate::{CategoryPath, IssueCode};

const ESCAPED: [char; 3] = [',', '>', '\\'];

/// Splits at separators that are not escaped. The parts keep their escapes.
pub(crate) fn split(text: &str, separator: char) -> impl Iterator<Item = &str> {
    let mut is_escaped = false;
    let is_separator = move |c: char| {
        let splits = c == separator && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        splits
    };
    text.split(is_separator).map(str::trim).filter(|part| !part.is_empty())
}

pub(crate) fn unescape(text: &str) -> String {
    let mut chars = text.chars().peekable();
    let mut plain = String::with_capacity(text.len());
    while let Some(c) = chars.next() {
        plain.push(chars.next_if(|next| c == '\\' && ESCAPED.contains(next)).unwrap_or(c));
    }
    plain
}

/// Escapes backslashes and the given separators.
pub(crate) fn escape(text: &str, separators: &[char]) -> String {
    let escaped = |c| (c == '\\' || separators.contains(&c)).then_some('\\').into_iter().chain([c]);
    text.chars().flat_map(escaped).collect()
}

/// The items of a comma-separated cell.
pub(crate) fn items(text: &str) -> impl Iterator<Item = String> {
    split(text, ',').map(unescape)
}

/// The `Tags` column, if the file has it.
pub(crate) fn tags_column(row: Row<'_>) -> Option<Vec<String>> {
    row.sheet.has(Column::Tags).then(|| tags(row, items(row.get(Column::Tags).unwrap_or_default())))
}

pub(crate) fn tags(row: Row<'_>, tags: impl Iterator<Item = impl AsRef<str>>) -> Vec<String> {
    let tags = tags.filter_map(|tag| text::line(row, tag.as_ref(), limits::TEXT_CHARS));
    distinct(row, tags, String::clone, limits::TAGS, "tags")
}

/// The paths in a comma-separated cell.
pub(crate) fn paths(row: Row<'_>, column: Column) -> impl Iterator<Item = CategoryPath> {
    split(row.get(column).unwrap_or_default(), ',').map(move |text| path(row, text))
}

/// A path such as `Clothing > Hats`. It is empty if it has no names.
pub(crate) fn path(row: Row<'_>, text: &str) -> CategoryPath {
    let mut names = split(text, '>').flat_map(|name| top_level(row, &unescape(name)));
    let path = names.by_ref().take(limits::CATEGORY_DEPTH).collect();
    if names.next().is_some() {
        let message = format!("The category {} is cut to {} levels.", quoted(text), limits::CATEGORY_DEPTH);
        row.notice(IssueCode::Truncated, message);
    }
    path
}

/// A path of one name, whatever characters it has.
pub(crate) fn top_level(row: Row<'_>, name: &str) -> CategoryPath {
    text::line(row, name, limits::CATEGORY_NAME_CHARS).into_iter().collect()
}

/// Category names are case-insensitive.
pub(crate) fn categories(row: Row<'_>, paths: impl Iterator<Item = CategoryPath>) -> Vec<CategoryPath> {
    let paths = paths.filter(|path| !path.is_empty());
    distinct(row, paths, |path| path.join("\n").to_lowercase(), limits::CATEGORIES, "categories")
}

/// The first `limit` different items, with a notice if there are more.
pub(crate) fn distinct<T, K: Eq + Hash>(
    row: Row<'_>,
    items: impl Iterator<Item = T>,
    key: impl Fn(&T) -> K,
    limit: usize,
    plural: &str,
) -> Vec<T> {
    let mut seen = HashSet::new();
    let mut items = items.filter(|item| seen.insert(key(item)));
    let mut kept: Vec<T> = items.by_ref().take(limit).collect();
    if items.next().is_some() {
        row.notice(IssueCode::Truncated, format!("Only the first {limit} {plural} are imported."));
    }
    kept.shrink_to_fit();
    kept
}
