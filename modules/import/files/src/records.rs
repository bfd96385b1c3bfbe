//! A shop's exports other than products. Opening a file groups its rows by key. A record is built only when it is
//! requested, so that a large file takes no more memory than its table.

mod address;
mod checks;
mod counts;
mod customers;
mod discounts;
mod gift_cards;
pub(crate) mod inventory;
mod model;
mod orders;
pub(crate) mod passwords;
mod redirects;
mod reviews;
pub(crate) mod sale;
pub(crate) mod translations;

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use catalogue_values::limits;

pub use self::model::{Entry, Kind, Record, RecordFile, Redirect, Review, StockCount, StockLevel};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::{Row, Sheet};
use crate::values::{text, time};
use crate::{Format, IssueCode, ReadError};

/// The rows of an entry, by their positions in the sheet.
enum Group {
    /// Never empty.
    Rows(Vec<usize>),
    /// A row with the key of an earlier one, where a record has only one row.
    Repeat { index: usize, first: usize },
}

/// Why a record is left out, and the line at fault.
type Fault = (u32, Rejection);

fn at(row: Row<'_>) -> impl Fn(Rejection) -> Fault + use<> {
    let line = row.line();
    move |rejection| (line, rejection)
}

pub(crate) fn open(kind: Kind, sheet: Sheet) -> Result<RecordFile, ReadError> {
    let namesakes = namesakes(kind, &sheet);
    let groups = groups(kind, &sheet, &namesakes);
    checks::check(kind, &sheet, groups.len())?;
    for (_, &position) in sheet.layout.positions.iter().filter(|(column, _)| **column != Column::Unread) {
        sheet.mark_used(position);
    }
    let is_inventory = kind == Kind::Inventory && sheet.layout.format == Format::Shopify;
    let locations = if is_inventory { inventory::location_names(&sheet) } else { Vec::new() };
    Ok(RecordFile {
        locations: locations.clone(),
        kind,
        format: sheet.layout.format,
        site: None,
        encoding: sheet.table.encoding.to_owned(),
        rows: sheet.row_count,
        headings: sheet.layout.headings.clone(),
        unused_columns: sheet.unused_columns(),
        issues: sheet.report.take(),
        count: groups.len(),
        unmoderated_reviews: sheet.rows().filter(|&row| kind == Kind::Reviews && reviews::is_unmoderated(row)).count(),
        read_entry: {
            let reader =
                Mutex::new(Reader { kind, notation: discounts::Notation::of(&sheet), namesakes, locations, sheet });
            Box::new(move |index| reader.lock().unwrap_or_else(PoisonError::into_inner).entry(&groups[index]))
        },
    })
}

/// Identifies a row's record. Empty if the row does not.
fn key(kind: Kind, row: Row<'_>) -> String {
    match kind {
        Kind::Inventory if row.sheet.layout.format == Format::Prost => counts::key(row),
        Kind::Inventory => inventory::key(row),
        Kind::Redirects => redirects::key(row),
        Kind::Customers => customers::key(row),
        Kind::Passwords => passwords::email(row).unwrap_or_default().to_lowercase(),
        Kind::Orders => text::digits(row, Column::Name).to_owned(),
        Kind::Discounts => text::digits(row, discounts::name_column(row)).to_uppercase(),
        Kind::Reviews => reviews::key(row),
        Kind::Translations => translations::key(row),
        Kind::GiftCards => customers::id(row).unwrap_or_default().to_owned(),
    }
}

/// By line: a number from 2 for a record that has the key of an older one.
type Namesakes = HashMap<u32, usize>;

/// Reviews and automatic discounts have no unique key. The numbers do not depend on the order of the rows.
fn namesakes(kind: Kind, sheet: &Sheet) -> Namesakes {
    let since = match kind {
        Kind::Reviews => Column::CreatedAt,
        Kind::Discounts if !sheet.has(Column::DiscountCode) => Column::Start,
        _ => return Namesakes::new(),
    };
    let mut by_key = HashMap::<_, Vec<_>>::new();
    sheet.rows().for_each(|row| by_key.entry(key(kind, row).to_lowercase()).or_default().push(row));
    let mut numbers = Namesakes::new();
    for mut rows in by_key.into_iter().filter(|(key, _)| !key.is_empty()).map(|(_, rows)| rows) {
        rows.sort_by_cached_key(|&row| (time::read(row, since).ok(), Vec::from_iter(row.texts())));
        for (repeats, number) in rows.chunk_by(|one, other| one.texts().eq(other.texts())).zip(1..).skip(1) {
            numbers.extend(repeats.iter().map(|row| (row.line(), number)));
        }
    }
    numbers
}

fn numbered(name: String, row: Row<'_>, namesakes: &Namesakes) -> String {
    namesakes.get(&row.line()).map(|number| format!("{name} ({number})")).unwrap_or(name)
}

fn groups(kind: Kind, sheet: &Sheet, namesakes: &Namesakes) -> Vec<Group> {
    let spans_rows = matches!(kind, Kind::Inventory | Kind::Orders | Kind::Translations);
    let mut groups = Vec::new();
    let mut by_key = HashMap::new();
    for (index, row) in sheet.rows().enumerate() {
        let key = numbered(key(kind, row), row, namesakes);
        let position = if key.is_empty() { groups.len() } else { *by_key.entry(key).or_insert(groups.len()) };
        match groups.get_mut(position) {
            Some(Group::Rows(rows)) if spans_rows => rows.push(index),
            Some(Group::Rows(rows)) => {
                let first = rows[0];
                groups.push(Group::Repeat { index, first });
            }
            _ => groups.push(Group::Rows(vec![index])),
        }
    }
    groups
}

struct Reader {
    kind: Kind,
    notation: discounts::Notation,
    namesakes: Namesakes,
    locations: Vec<String>,
    sheet: Sheet,
}

impl Reader {
    fn entry(&self, group: &Group) -> Entry {
        let sheet = &self.sheet;
        let mut sale = None;
        let (row, label, total, result) = match group {
            Group::Rows(indexes) => {
                let rows: Vec<Row<'_>> = indexes.iter().map(|&index| sheet.row(index)).collect();
                let result = self.record(&rows);
                let total = match &result {
                    Ok(Record::Order(order)) => {
                        sale = sale::of_rows(order, &rows);
                        Some(order.total)
                    }
                    _ => orders::total(&rows),
                };
                (rows[0], numbered(key(self.kind, rows[0]), rows[0], &self.namesakes), total, result)
            }
            Group::Repeat { index, first } => {
                let row = sheet.row(*index);
                (row, String::new(), None, Err((row.line(), repeated(row, sheet.row(*first)))))
            }
        };
        if let Err((line, rejection)) = &result {
            // Notices do not apply to a record that is left out.
            sheet.report.take();
            sheet.report.reject(*line, rejection.clone());
        }
        let label = text::cut(&label, 2 * limits::TEXT_CHARS).unwrap_or(&label).to_owned();
        Entry { line: row.line(), label, record: result.ok(), issues: sheet.report.take(), total, sale }
    }

    fn record(&self, rows: &[Row<'_>]) -> Result<Record, Fault> {
        for &row in rows {
            row.check_width().map_err(at(row))?;
        }
        let row = rows[0];
        Ok(match self.kind {
            Kind::Inventory if self.sheet.layout.format == Format::Prost => Record::Count(counts::read(rows)?),
            Kind::Inventory => Record::Stock(inventory::read(rows, &self.locations)?),
            Kind::Translations => Record::Translations(Box::new(translations::read(rows)?)),
            Kind::Redirects => Record::Redirect(redirects::read(row).map_err(at(row))?),
            Kind::Customers => Record::Customer(Box::new(customers::read(row).map_err(at(row))?)),
            Kind::Passwords => Record::Password(passwords::read(row).map_err(at(row))?),
            Kind::Orders => Record::Order(Box::new(orders::read(rows)?)),
            Kind::Discounts => {
                let number = self.namesakes.get(&row.line()).copied();
                Record::Discount(Box::new(discounts::read(row, self.notation, number).map_err(at(row))?))
            }
            Kind::Reviews => Record::Review(Box::new(reviews::read(row).map_err(at(row))?)),
            Kind::GiftCards => gift_cards::read(row).map_err(at(row))?,
        })
    }
}

fn repeated(row: Row<'_>, first: Row<'_>) -> Rejection {
    if row.texts().eq(first.texts()) {
        return Rejection::skipped(IssueCode::DuplicateRecord, format!("The row repeats line {}.", first.line()));
    }
    let message = format!("Line {} is for the same record, but has other values. Remove one of them.", first.line());
    Rejection::refused(IssueCode::DuplicateRecord, message)
}
