//! Stock, the contents of bundles, weight and net content.

use catalogue_values::limits;
use catalogue_values::number::{DecimalSeparator, Number};
use rust_decimal::Decimal;
use rust_decimal::prelude::ToPrimitive;

use super::{describe, ignore, invalid, is_any, json_cell, number};
use crate::columns::{Column, WeightUnit};
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::{Component, Field, IssueCode, NetContent, Unit};

/// Starting stock. A negative one becomes 0.
pub(crate) fn stock(row: Row<'_>) -> Result<Option<u32>, Rejection> {
    let Some(units) = whole_number(row, Column::Stock)? else { return Ok(None) };
    if units < 0 {
        row.notice(IssueCode::NegativeStock, describe(row, Column::Stock, "is negative, so the stock is 0."));
    }
    Ok(Some(u32::try_from(units).unwrap_or(0)))
}

/// A quantity that replaces the shop's.
pub(crate) fn counted(row: Row<'_>, column: Column) -> Result<Option<u32>, Rejection> {
    let units = whole_number(row, column)?.map(u32::try_from).transpose();
    units.map_err(|_| invalid(row, column, "is negative. A count must be 0 or more."))
}

pub(crate) fn low_stock_threshold(row: Row<'_>) -> Field<u32> {
    let is_valid = |units: &Decimal| units.is_integer() && *units <= Decimal::from(1_000_000);
    measure(row, Column::LowStock, |number| Some(number.value).filter(is_valid)?.to_u32())
}

/// The contents of a bundle.
pub(crate) fn components(row: Row<'_>) -> Result<Field<Vec<Component>>, Rejection> {
    // Merchants' own lists can have a column of this name with plain text, which is reported as unused.
    if !row.sheet.has(Column::Components) || row.peek(Column::Components).is_some_and(|it| !it.starts_with(['[', '{']))
    {
        return Ok(Field::Absent);
    }
    let all: Vec<Component> = json_cell(row, Column::Components, r#"[{"sku": "TEA", "quantity": 2}]"#)?;
    let is_valid = |one: &Component| {
        (1..=999).contains(&one.quantity) && all.iter().filter(|other| other.sku == one.sku).count() == 1
    };
    if all.len() > 30 || !all.iter().all(is_valid) {
        return Err(invalid(row, Column::Components, "needs up to 30 different SKUs, each with 1 to 999 units."));
    }
    Ok(if all.is_empty() { Field::Empty } else { Field::Value(all) })
}

pub(crate) fn whole_number(row: Row<'_>, column: Column) -> Result<Option<i64>, Rejection> {
    let Some(number) = number::read(row, column, |written| number::for_whole_numbers(row, column, written))? else {
        return Ok(None);
    };
    if !number.value.is_integer() || !is_any(&number.label, &["", "pc", "pcs", "pieces", "units"]) {
        return Err(invalid(row, column, "is not a whole number. Write the number of units."));
    }
    let units = number.value.to_i64().filter(|&units| units <= i64::from(limits::STOCK));
    units.map(Some).ok_or_else(|| invalid(row, column, &format!("is above the highest stock, {}.", limits::STOCK)))
}

/// The weight in grams, from the column of whichever unit the file has.
pub(crate) fn weight(row: Row<'_>) -> Field<u32> {
    let unit = WeightUnit::ALL.into_iter().map(|(unit, _)| unit).find(|&unit| row.sheet.has(Column::Weight(unit)));
    unit.map_or(Field::Absent, |unit| weight_in(row, Column::Weight(unit), unit))
}

pub(crate) fn weight_in(row: Row<'_>, column: Column, unit: WeightUnit) -> Field<u32> {
    measure(row, column, |number| {
        let written = WeightUnit::ALL.into_iter().find(|(_, symbol)| symbol.eq_ignore_ascii_case(&number.label));
        let unit = if number.label.is_empty() { unit } else { written?.0 };
        let grams_per_unit = match unit {
            WeightUnit::Gram => Decimal::ONE,
            WeightUnit::Kilogram => Decimal::ONE_THOUSAND,
            WeightUnit::Pound => Decimal::new(45_359_237, 5),
            WeightUnit::Ounce => Decimal::new(28_349_523_125, 9),
        };
        number.value.checked_mul(grams_per_unit)?.round().to_u32().filter(|&grams| grams <= limits::WEIGHT_GRAMS)
    })
}

pub(crate) fn net_content(row: Row<'_>) -> Field<NetContent> {
    measure(row, Column::NetContent, |number| {
        let word = row.get(Column::NetContentUnit).unwrap_or(&number.label).to_lowercase();
        let (unit, factor) = match word.as_str() {
            "mg" => (Unit::G, Decimal::new(1, 3)),
            "cl" => (Unit::Ml, Decimal::TEN),
            "mm" => (Unit::M, Decimal::new(1, 3)),
            "cm" => (Unit::M, Decimal::new(1, 2)),
            "m²" => (Unit::M2, Decimal::ONE),
            word => (word.parse().ok()?, Decimal::ONE),
        };
        let amount = number.value.checked_mul(factor)?.normalize();
        let is_in_range = amount > Decimal::ZERO && amount <= Decimal::from(limits::NET_CONTENT);
        (is_in_range && amount.scale() <= limits::NET_CONTENT_DECIMALS).then_some(NetContent { amount, unit })
    })
}

/// An optional number. One that cannot be used leaves the shop's value as it is.
fn measure<T>(row: Row<'_>, column: Column, convert: impl FnOnce(Number) -> Option<T>) -> Field<T> {
    if !row.sheet.has(column) {
        return Field::Absent;
    }
    // Three decimal places are normal here, except for grams and units. Spreadsheets pair a decimal comma with semicolons.
    let usual = if row.sheet.table.separator == Some(b';') { DecimalSeparator::Comma } else { DecimalSeparator::Point };
    let is_whole = matches!(column, Column::Weight(WeightUnit::Gram) | Column::ProductWeight | Column::LowStock);
    match number::read(row, column, |written| (written == usual && !is_whole).then_some(usual)) {
        Ok(None) => Field::Empty,
        Ok(Some(number)) => convert(number).map_or_else(
            || {
                ignore(row, column, "is out of range, or its unit is missing or not supported.");
                Field::Absent
            },
            Field::Value,
        ),
        Err(rejection) => {
            row.notice(IssueCode::ValueIgnored, format!("{} The value is not imported.", rejection.message));
            Field::Absent
        }
    }
}
