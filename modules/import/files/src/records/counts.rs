//! A stock count: a row for each variant and location, as in Prost's stock export.

use super::{Fault, StockCount, at};
use crate::IssueCode;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{invalid, quantity, text};

fn code_column(row: Row<'_>) -> Column {
    if row.get(Column::Sku).is_some() { Column::Sku } else { Column::Barcode }
}

pub(super) fn key(row: Row<'_>) -> String {
    let code = text::code(row, code_column(row));
    let prefix = if code_column(row) == Column::Barcode && !code.is_empty() { "Barcode " } else { "" };
    match row.get(Column::Location).filter(|_| !code.is_empty()) {
        Some(location) => format!("{prefix}{code} ({location})"),
        None => format!("{prefix}{code}"),
    }
}

/// Adds up the rows of a variant at a location, such as those of two shelves.
pub(super) fn read(rows: &[Row<'_>]) -> Result<StockCount, Fault> {
    let mut sum = read_row(rows[0]).map_err(at(rows[0]))?;
    for &row in &rows[1..] {
        let more = read_row(row).map_err(at(row))?;
        if sum.expected_on_hand.or(more.expected_on_hand).is_some() {
            let message = format!("Line {} counts this variant too. Add them up in one row.", rows[0].line());
            return Err((row.line(), Rejection::refused(IssueCode::DuplicateRecord, message)));
        }
        sum.on_hand = sum.on_hand.saturating_add(more.on_hand);
    }
    if rows.len() > 1 {
        rows[0].notice(IssueCode::DuplicateRecord, format!("{} rows add up to {}.", rows.len(), sum.on_hand));
    }
    Ok(sum)
}

fn read_row(row: Row<'_>) -> Result<StockCount, Rejection> {
    let units = |column| match quantity::whole_number(row, column)?.map(i32::try_from).transpose() {
        Ok(units) => Ok(units),
        Err(_) => Err(invalid(row, column, "is out of range.")),
    };
    let Some(on_hand) = units(Column::OnHand)? else {
        return Err(Rejection::skipped(IssueCode::MissingValue, "The row has no count. Write 0 if none are left."));
    };
    let expected_on_hand = units(Column::ExpectedOnHand)?;
    if on_hand < 0 && Some(on_hand) != expected_on_hand {
        return Err(invalid(row, Column::OnHand, "is negative. A count must be 0 or more."));
    }
    let column = code_column(row);
    let code = text::intact(row, column).ok_or_else(|| match row.get(column) {
        Some(_) => invalid(row, column, text::LOST_DIGITS),
        None => Rejection::refused(IssueCode::MissingValue, "The row needs a SKU or a barcode."),
    })?;
    let (sku, barcode) = if column == Column::Sku { (Some(code), None) } else { (None, Some(code)) };
    Ok(StockCount { sku, barcode, location: text::short(row, Column::Location), on_hand, expected_on_hand })
}
