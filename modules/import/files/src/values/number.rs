//! Numbers in a file, whose other cells can decide an ambiguous one.

use catalogue_values::number::DecimalSeparator::{self, Comma, Point};
use catalogue_values::number::{Number, NumberError};

use super::{describe, invalid};
use crate::IssueCode;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;

/// Reads a cell. `fallback` decides an ambiguous number if neither the options nor the file do; it is given the
/// separator in the number.
pub(crate) fn read(
    row: Row<'_>,
    column: Column,
    fallback: impl FnOnce(DecimalSeparator) -> Option<DecimalSeparator>,
) -> Result<Option<Number>, Rejection> {
    let Some(cell) = row.cell(column) else { return Ok(None) };
    let decide = |written| row.sheet.decimal_separator(column).or_else(|| fallback(written));
    Number::read(cell, decide).map(Some).map_err(|error| match error {
        NumberError::Invalid => invalid(row, column, "is not a number. Write digits, such as 12 or 12.50."),
        NumberError::Ambiguous(whole) => {
            let problem = format!(
                "can mean {whole} or a number with three decimal places. Choose the decimal separator, or write the \
                 number without a thousands separator."
            );
            Rejection::refused(IssueCode::AmbiguousNumber, describe(row, column, &problem))
        }
    })
}

/// The fallback for a column of whole numbers: `2,500` can only be thousands, but `2,000` stays ambiguous.
pub(crate) fn for_whole_numbers(row: Row<'_>, column: Column, written: DecimalSeparator) -> Option<DecimalSeparator> {
    let other = if written == Point { Comma } else { Point };
    row.get(column).filter(|text| !text.contains("000")).map(|_| other)
}
