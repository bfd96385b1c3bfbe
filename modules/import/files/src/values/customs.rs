//! Tariff codes and countries of origin.

use products_client::tariff_digits;

use super::{ignore, text};
use crate::columns::Column;
use crate::issue::quoted;
use crate::sheet::Row;
use crate::{Field, IssueCode};

/// The digits of a tariff code. Those of food and plants start with a zero, which spreadsheets remove.
pub(crate) fn tariff_code(row: Row<'_>) -> Field<String> {
    cell(row, Column::TariffCode, || {
        let mut code = text::intact(row, Column::TariffCode)?;
        // No code has 5 digits. Few countries use 7 or 9, so those stay as they are.
        if matches!(code.len(), 5 | 7 | 9) && code.bytes().all(|it| it.is_ascii_digit()) && !code.starts_with('0') {
            let effect = if code.len() == 5 { "It is restored" } else { "Check it" };
            let message = format!("The tariff code {} has probably lost a leading zero. {effect}.", quoted(&code));
            row.notice(IssueCode::CheckValues, message);
            code = format!("{code:0>6}");
        }
        let digits = tariff_digits(&code);
        if digits.is_none() {
            ignore(row, Column::TariffCode, "is not a tariff code. Write 6 to 12 digits.");
        }
        digits
    })
}

pub(crate) fn origin_country(row: Row<'_>) -> Field<String> {
    cell(row, Column::OriginCountry, || Some(text::country(row, Column::OriginCountry)?.code.to_owned()))
}

/// A cell that cannot be read keeps the shop's value.
fn cell(row: Row<'_>, column: Column, read: impl FnOnce() -> Option<String>) -> Field<String> {
    match row.field(column) {
        Field::Value(_) => read().map_or(Field::Absent, Field::Value),
        other => other.map(str::to_owned),
    }
}
