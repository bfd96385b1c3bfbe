//! Shopify's inventory: a row for each variant and location, or a row for each variant with a column for each location.

use std::collections::HashMap;

use catalogue_values::limits;
use products_client::locations::MAX_LOCATIONS;
use spreadsheets::Record;

use super::{Fault, StockLevel, at, repeated};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::{Row, Sheet};
use crate::values::{customs, invalid, missing, quantity, text};
use crate::{IssueCode, Severity};

fn is_not_stocked(text: &str) -> bool {
    text.replace('\u{a0}', " ").eq_ignore_ascii_case("not stocked")
}

pub(crate) fn is_quantity(text: &str) -> bool {
    is_not_stocked(text) || text.replace([',', '.', ' ', '\u{a0}', '−'], "").parse::<f64>().is_ok()
}

/// Takes the unknown columns that have quantities for locations, unless the file has the other layout.
pub(crate) fn add_locations(
    positions: &mut HashMap<Column, usize>,
    unknown: impl Iterator<Item = usize>,
    rows: &[Record<'_>],
) {
    let of_other_layout = [Column::Location, Column::Available, Column::OnHand, Column::OnHandNew];
    if !of_other_layout.iter().any(|column| positions.contains_key(column)) {
        let mut has_quantities = vec![false; limits::COLUMNS];
        for cell in rows.iter().flat_map(|row| row.cells()) {
            has_quantities[cell.column] = has_quantities[cell.column] || is_quantity(cell.text);
        }
        positions.extend((0..).map(Column::StockAt).zip(unknown.filter(|&position| has_quantities[position])));
    }
}

pub(super) fn locations(sheet: &Sheet) -> impl Iterator<Item = Column> {
    (0..).map(Column::StockAt).take_while(|&column| sheet.has(column))
}

/// A location's name as the shop can store it.
fn location_name(written: &str) -> String {
    let name = text::composed(written).replace(|it: char| it.is_control() || it == '\u{a0}', " ");
    text::cut(&name, 100).unwrap_or(&name).trim().to_owned()
}

/// The names of as many locations as a shop can have. The units of further ones count only towards the total.
pub(super) fn location_names(sheet: &Sheet) -> Vec<String> {
    let headings = locations(sheet).map(|column| sheet.layout.label(sheet.layout.positions[&column]));
    let cells = sheet.rows().filter_map(|row| row.get(Column::Location)).map(str::to_owned);
    let mut names: Vec<String> = Vec::new();
    for name in headings.chain(cells).map(|written| location_name(&written)) {
        if names.len() < MAX_LOCATIONS && !name.is_empty() && !names.iter().any(|it| it.eq_ignore_ascii_case(&name)) {
            names.push(name);
        }
    }
    names
}

fn options(row: Row<'_>) -> impl Iterator<Item = &str> {
    let values = (1..=3).filter_map(move |number| row.get(Column::OptionValue(number)));
    values.filter(|value| !value.replace('\u{a0}', " ").eq_ignore_ascii_case("Default Title"))
}

/// Shopify does not require SKUs to be unique, so the handle and the options come first.
pub(super) fn key(row: Row<'_>) -> String {
    let handle = row.get(Column::Handle).map(|handle| row.sheet.slug_of(handle));
    let mut parts: Vec<&str> = handle.as_deref().into_iter().collect();
    if handle.is_some() && row.get(Column::OptionValue(1)).is_some() {
        parts.extend(options(row));
    } else if row.get(Column::Sku).is_some() {
        parts.push(text::code(row, Column::Sku));
    }
    text::composed(&parts.join(" / ")).replace('\u{a0}', " ")
}

pub(super) fn read(rows: &[Row<'_>], names: &[String]) -> Result<StockLevel, Fault> {
    let first = rows[0];
    let (mut seen, mut all) = (HashMap::new(), Vec::new());
    for &row in rows {
        match seen.insert(row.get(Column::Location), row).map(|earlier| repeated(row, earlier)) {
            None => all.extend(available(row).map_err(at(row))?),
            Some(repeat) if repeat.severity == Severity::Skipped => row.notice(repeat.code, repeat.message),
            Some(conflict) => return Err((row.line(), conflict)),
        }
    }
    let units: i128 = all.iter().map(|(_, units)| units).sum();
    if units < 0 {
        first.notice(IssueCode::NegativeStock, format!("{units} units are available, so the stock is 0."));
    }
    let units_at = |name: &String| {
        let units: i128 = all.iter().filter(|(at, _)| at.eq_ignore_ascii_case(name)).map(|(_, units)| units).sum();
        u32::try_from(units.max(0)).unwrap_or(u32::MAX).min(limits::STOCK)
    };
    level(first, units.max(0), names.iter().map(units_at).collect()).map_err(at(first))
}

fn level(row: Row<'_>, units: i128, by_location: Vec<u32>) -> Result<StockLevel, Rejection> {
    let available = u32::try_from(units).ok().filter(|&units| units <= limits::STOCK).ok_or_else(|| {
        Rejection::refused(IssueCode::InvalidValue, format!("{units} is above the highest stock, {}.", limits::STOCK))
    })?;
    let (handle, sku) = (text::handle(row), text::intact(row, Column::Sku));
    if handle.is_none() && sku.is_none() {
        return Err(match row.get(Column::Sku) {
            Some(_) => invalid(row, Column::Sku, text::LOST_DIGITS),
            None => Rejection::refused(IssueCode::MissingValue, "The row needs a handle or a SKU."),
        });
    }
    let values = options(row).filter_map(|value| text::line(row, value, limits::TEXT_CHARS));
    let options = row.sheet.has(Column::OptionValue(1)).then(|| values.collect());
    let (tariff_code, origin_country) =
        (customs::tariff_code(row).apply(None), customs::origin_country(row).apply(None));
    Ok(StockLevel { handle, options, sku, available, by_location, tariff_code, origin_country })
}

/// The units in a row that can be sold, by location. Those on hand include the ones that orders and reserves have taken.
fn available(row: Row<'_>) -> Result<Vec<(String, i128)>, Rejection> {
    let units = |column| match row.get(column) {
        Some(text) if is_not_stocked(text) => Ok(Some(0)),
        _ => quantity::whole_number(row, column).map(|units| units.map(i128::from)),
    };
    let no_quantity =
        || Rejection::refused(IssueCode::MissingValue, "The row has no quantity. Write 0 if it is sold out.");
    if row.sheet.has(Column::StockAt(0)) {
        let of =
            |column| Ok((location_name(&row.heading(column)), units(column)?.ok_or_else(|| missing(row, column))?));
        return locations(row.sheet).map(of).collect();
    }
    let taken = units(Column::Committed)?.unwrap_or(0) + units(Column::Unavailable)?.unwrap_or(0);
    let available = match (units(Column::Available)?, units(Column::OnHand)?, units(Column::OnHandNew)?) {
        (Some(available), Some(current), Some(new)) => available + new - current,
        (Some(available), _, None) => available,
        (_, current, new) => new.or(current).ok_or_else(no_quantity)? - taken,
    };
    Ok(vec![(location_name(row.get(Column::Location).unwrap_or_default()), available)])
}
