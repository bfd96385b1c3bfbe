//! Values of custom fields.

use catalogue_values::number::DecimalSeparator;
use domain::{FieldType, MetadataChange};

use super::time::Written;
use super::{labels, parse_flag};
use crate::Format;
use crate::columns::Column;
use crate::columns::fields::FieldColumn;
use crate::sheet::Row;

/// The change in a cell, with spreadsheets' flags, dates and decimal commas converted. An empty cell removes the value.
pub(crate) fn read(row: Row<'_>, FieldColumn { position, field, .. }: &FieldColumn) -> MetadataChange {
    let column = Column::Custom(*position);
    let has_comma = row
        .sheet
        .decimal_separator(column)
        .map_or(row.sheet.table.separator == Some(b';'), |shown| shown == DecimalSeparator::Comma);
    let value = row.get(column).map(|cell| match field.kind {
        FieldType::Boolean => parse_flag(cell).map_or_else(|| cell.to_owned(), |flag| flag.to_string()),
        FieldType::Date => Written::parse(cell)
            .and_then(|date| date.day(row.sheet.date_order))
            .map_or_else(|| cell.to_owned(), |day| day.to_string()),
        FieldType::Number if has_comma => cell.replace(',', "."),
        FieldType::Text if row.sheet.layout.format == Format::Shopify && field.key.starts_with("shopify.") => {
            labels::of_list(cell, &field.key)
        }
        _ => cell.strip_prefix('\'').filter(|code| crate::is_number_like(code)).unwrap_or(cell).to_owned(),
    });
    MetadataChange { key: field.key.clone(), value }
}
