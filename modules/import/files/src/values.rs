//! Cell parsers that all formats share. They keep every value within the [`limits`](catalogue_values::limits).
//!
//! An invalid SKU, price, stock, flag or JSON cell refuses its row. Any other value is cut or left out, with a notice.

pub(crate) mod customs;
pub(crate) mod date;
pub(crate) mod description;
pub(crate) mod fields;
pub(crate) mod images;
pub(crate) mod labels;
pub(crate) mod list;
pub(crate) mod metadata;
pub(crate) mod number;
pub(crate) mod presentation;
pub(crate) mod price;
pub(crate) mod quantity;
pub(crate) mod selling;
pub(crate) mod tax;
pub(crate) mod text;
pub(crate) mod time;

use serde::de::DeserializeOwned;

use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::Row;
use crate::{Format, IssueCode};

/// Includes the words that Excel writes for TRUE and FALSE in the supported languages.
const YES: [&str; 11] = ["1", "1.0", "true", "yes", "y", "wahr", "vrai", "vero", "verdadero", "verdadeiro", "waar"];
const NO: [&str; 9] = ["0", "0.0", "false", "no", "n", "falsch", "faux", "falso", "onwaar"];

/// Whether a text is one of some lower-case words.
pub(crate) fn is_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| word.eq_ignore_ascii_case(text))
}

pub(crate) fn parse_flag(text: &str) -> Option<bool> {
    is_any(text, &YES).then_some(true).or_else(|| is_any(text, &NO).then_some(false))
}

/// A yes-or-no cell. `words` are the format's own, with their meanings.
pub(crate) fn flag(row: Row<'_>, column: Column, words: &[(&str, bool)]) -> Result<Option<bool>, Rejection> {
    let Some(text) = row.get(column) else { return Ok(None) };
    let own = words.iter().find(|(word, _)| word.eq_ignore_ascii_case(text)).map(|&(_, meaning)| meaning);
    own.or_else(|| parse_flag(text)).map(Some).ok_or_else(|| {
        let own: String = words.iter().map(|(word, _)| format!("{word}, ")).collect();
        invalid(row, column, &format!("is not known. Write {own}true or false."))
    })
}

/// Whether the variant is shipped.
pub(crate) fn requires_shipping(row: Row<'_>) -> Option<bool> {
    lenient_flag(row, Column::RequiresShipping)
}

/// A cell with true or false. An unknown word is only a notice.
pub(crate) fn lenient_flag(row: Row<'_>, column: Column) -> Option<bool> {
    let flag = parse_flag(row.get(column)?);
    if flag.is_none() {
        ignore(row, column, "is not known. Write true or false.");
    }
    flag
}

/// A JSON cell, or the default for an empty one. An unknown key refuses the row, because it may be a misspelt limit or
/// price. `example` is a valid cell.
pub(crate) fn json_cell<T: DeserializeOwned + Default>(
    row: Row<'_>,
    column: Column,
    example: &str,
) -> Result<T, Rejection> {
    match row.get(column) {
        // PHP writes an empty object as a list.
        Some("[]") if row.sheet.layout.format == Format::WooCommerce => Ok(T::default()),
        Some(cell) => json::from_str_strict(cell).map_err(|error| unreadable(row, column, &error.to_string(), example)),
        None => Ok(T::default()),
    }
}

fn unreadable(row: Row<'_>, column: Column, cause: &str, example: &str) -> Rejection {
    let cause = text::cut(cause, 200).unwrap_or(cause).replace("sequence", "list").replace("a map", "an object");
    invalid(row, column, &format!("cannot be read: {cause}. Write JSON such as {example}."))
}

/// Refuses a row for a cell. `problem` continues the sentence after the heading and the value.
pub(crate) fn invalid(row: Row<'_>, column: Column, problem: &str) -> Rejection {
    Rejection::refused(IssueCode::InvalidValue, describe(row, column, problem))
}

/// Reports that an optional value is left out.
pub(crate) fn ignore(row: Row<'_>, column: Column, problem: &str) {
    row.notice(IssueCode::ValueIgnored, format!("{} The value is not imported.", describe(row, column, problem)));
}

/// Refuses a row for an empty cell.
pub(crate) fn missing(row: Row<'_>, column: Column) -> Rejection {
    let message = format!("Column {} is empty. Fill it in, or export the file again.", quoted(&row.heading(column)));
    Rejection::refused(IssueCode::MissingValue, message)
}

/// The meaning of a keyword. Case does not matter, and a space equals an underscore.
pub(crate) fn keyword<T: Copy>(row: Row<'_>, column: Column, words: &[(&str, T)]) -> Result<Option<T>, Rejection> {
    let Some(text) = row.get(column).map(|text| text.replace([' ', '\u{a0}'], "_")) else { return Ok(None) };
    let found = words.iter().find(|(word, _)| word.eq_ignore_ascii_case(&text));
    found.map(|&(_, meaning)| Some(meaning)).ok_or_else(|| {
        let known: Vec<&str> = words.iter().map(|&(word, _)| word).collect();
        invalid(row, column, &format!("is not known. Write one of: {}.", known.join(", ")))
    })
}

pub(crate) fn describe(row: Row<'_>, column: Column, problem: &str) -> String {
    format!("Column {}: {} {problem}", quoted(&row.heading(column)), quoted(row.get(column).unwrap_or_default()))
}
