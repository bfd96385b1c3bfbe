//! Shopify's translations. The rows of one type and id are one record.

use super::{Fault, at};
use crate::IssueCode;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{missing, text};

/// An object of the old shop, with its texts in all languages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TranslatedObject {
    /// Shopify's type in upper case, such as `PRODUCT`.
    pub kind: String,
    /// Shopify's id, which no other export has.
    pub id: String,
    /// The original handle, if its type has one.
    pub handle: Option<String>,
    /// Its rows.
    pub texts: Vec<TranslatedText>,
}

/// One field in one language.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TranslatedText {
    /// Shopify's name for the field, in lower case.
    pub field: String,
    /// The language tag, in lower case.
    pub locale: String,
    /// The only market that shows it.
    pub market: Option<String>,
    /// The text in the shop's first language.
    pub original: String,
    /// Empty if there is none.
    pub translation: String,
    /// Whether the original has changed since it was translated.
    pub is_outdated: bool,
}

fn cell(row: Row<'_>, column: Column) -> String {
    text::composed(row.get(column).unwrap_or_default()).into_owned()
}

fn id(row: Row<'_>) -> &str {
    text::digits(row, Column::Id).trim_start_matches('\'')
}

pub(super) fn key(row: Row<'_>) -> String {
    format!("{} {}", cell(row, Column::RowType).to_uppercase(), id(row))
}

pub(super) fn read(rows: &[Row<'_>]) -> Result<TranslatedObject, Fault> {
    let mut texts = Vec::new();
    for &row in rows {
        let required = [Column::RowType, Column::FieldName, Column::Locale];
        if let Some(column) = required.into_iter().find(|column| row.get(*column).is_none()) {
            return Err(at(row)(missing(row, column)));
        }
        texts.push(TranslatedText {
            field: cell(row, Column::FieldName).to_lowercase(),
            locale: cell(row, Column::Locale).to_lowercase(),
            market: row.get(Column::Market).map(str::to_owned),
            original: cell(row, Column::Original),
            translation: cell(row, Column::Translation),
            is_outdated: cell(row, Column::Status).eq_ignore_ascii_case("outdated"),
        });
    }
    let (kind, id) = (cell(rows[0], Column::RowType).to_uppercase(), id(rows[0]).to_owned());
    if text::is_rounded(&id) {
        let message = "A spreadsheet has rounded the ids, which say which rows belong together. Export the file again.";
        return Err(at(rows[0])(Rejection::refused(IssueCode::InvalidValue, message)));
    }
    let handle = texts.iter().find(|text| text.field == "handle").map(|text| text.original.to_lowercase());
    Ok(TranslatedObject { kind, id, handle, texts })
}
