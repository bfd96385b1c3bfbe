//! Plans the rows of a stock count.

use std::collections::HashMap;

use catalogue_files::{Format, Record, RecordFile, StockCount};
use products::importing::stockroom::Stockroom;
use products_client::imports::{FieldChange, ImportLine};
use products_client::stockroom::CountedUnits;
use products_client::{Product, StockPolicy};
use service::imports::{Effect, Outcome};

use super::{locations, stock};

/// The locations at which a whole file counts each SKU, and each barcode without its leading zeros.
pub type Listed = HashMap<(Option<String>, Option<String>), Vec<Option<String>>>;

/// Empty unless the file is a count.
pub fn listed(file: &RecordFile) -> Listed {
    let mut all = Listed::new();
    for index in (0..file.count()).filter(|_| file.format == Format::Prost) {
        if let Some(Record::Count(row)) = file.entry(index).record {
            all.entry((row.sku, row.barcode.as_deref().map(digits))).or_default().push(row.location);
        }
    }
    all
}

/// Scanners and spreadsheets add and remove the leading zeros of barcodes.
fn digits(barcode: &str) -> String {
    barcode.trim_start_matches('0').to_owned()
}

/// Counts the rows in `room`, and returns the result of each. `variants` are those that have their SKUs or barcodes.
pub fn plan(
    rows: &[StockCount],
    listed: &Listed,
    variants: &[Product],
    room: &mut Stockroom,
    reason: &str,
) -> Vec<(Outcome, ImportLine)> {
    let mut count = |row: &StockCount, line: &mut ImportLine| -> Result<Outcome, String> {
        let variant = find(row, variants)?;
        *line = named(variant);
        let all = room.locations().to_vec();
        let place = |name: &Option<String>| match name {
            Some(name) => locations::named(&all, name),
            None => all.iter().find(|location| location.is_default),
        };
        let unknown = || format!("The shop has no location \"{}\".", row.location.as_deref().unwrap_or_default());
        let location = place(&row.location).ok_or_else(unknown)?;
        if !variant.components.is_empty() {
            return Err(format!("\"{}\" is a bundle. Count its components instead.", variant.name));
        }
        let codes = [(Some(variant.sku.clone()), None), (None, variant.barcode.as_deref().map(digits))];
        if codes.iter().filter_map(|code| listed.get(code)).flatten().filter(|it| place(it) == Some(location)).count()
            > 1
        {
            return Err("Another row counts this variant here too. Give both the same code and location.".to_owned());
        }
        if row.expected_on_hand == Some(row.on_hand) {
            return Ok(Outcome::new(Effect::Unchanged));
        }
        if !room.is_complete() {
            return Err(stock::NOT_READY.to_owned());
        }
        let before = room.on_hand(variant.id, Some(location.id)).map_err(|error| error.message.to_string())?;
        if let Some(expected) = row.expected_on_hand.filter(|expected| *expected != before) {
            let changed = format!("{expected} were on hand at the export, and {before} are now.");
            if before != row.on_hand {
                return Err(format!("{changed} Count again."));
            }
            let advice = format!("{changed} Count again if units have left or arrived since your count.");
            return Ok(Outcome::new(Effect::Unchanged).with_message(advice));
        }
        let (product_id, location_id) = (variant.id, Some(location.id));
        let units = CountedUnits { product_id, location_id, on_hand: row.on_hand, expected_on_hand: None };
        room.count(&units, reason).map_err(|error| format!("The count cannot be saved: {}.", error.message))?;
        if before == row.on_hand {
            return Ok(Outcome::new(Effect::Unchanged));
        }
        line.changes.push(change(before, row.on_hand, (all.len() > 1).then_some(&location.name)));
        let mut outcome = Outcome::new(Effect::Changed);
        if variant.stock_policy == StockPolicy::Untracked {
            outcome.messages.push(stock::UNTRACKED.to_owned());
        }
        Ok(outcome)
    };
    Vec::from_iter(rows.iter().map(|row| {
        let mut line = ImportLine::default();
        (count(row, &mut line).unwrap_or_else(Outcome::refused), line)
    }))
}

/// A report entry that names a variant.
pub fn named(variant: &Product) -> ImportLine {
    ImportLine { sku: Some(variant.sku.clone()), name: Some(variant.name.clone()), ..ImportLine::default() }
}

/// A change of the units on hand.
pub fn change(from: i32, to: i32, location_name: Option<&String>) -> FieldChange {
    let (from, to, location_name) = (from.to_string(), to.to_string(), location_name.cloned());
    FieldChange { field: "on_hand".to_owned(), from, to, location_name }
}

fn find<'a>(row: &StockCount, variants: &'a [Product]) -> Result<&'a Product, String> {
    if let Some(sku) = &row.sku {
        let found = variants.iter().find(|variant| variant.sku == *sku);
        return found.ok_or_else(|| format!("No variant has the SKU \"{sku}\". Check its case and leading zeros."));
    }
    let barcode = row.barcode.as_deref().unwrap_or_default();
    let is_same = |own: &String| own.trim_start_matches('0') == barcode.trim_start_matches('0');
    match Vec::from_iter(variants.iter().filter(|variant| variant.barcode.as_ref().is_some_and(is_same)))[..] {
        [] => Err(format!("No variant has the barcode \"{barcode}\".")),
        [only] => Ok(only),
        [one, other, ..] => {
            let (one, other) = (&one.sku, &other.sku);
            Err(format!("The barcode \"{barcode}\" belongs to both \"{one}\" and \"{other}\". Add the SKU to the row."))
        }
    }
}
