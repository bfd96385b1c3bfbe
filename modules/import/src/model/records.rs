//! Splits a file of other records than products into batches.

use std::collections::HashMap;

use catalogue_files::{Entry, Kind, Record, RecordFile, Severity};
use domain::Money;
use products_client::imports::RecordKind;
use service::Error;
use service::imports::{MAX_BYTES, MAX_RECORDS, Outcome};

use super::report;

/// A record and its place in the file.
#[derive(Clone)]
pub struct Row {
    /// The record's first line, or the line at fault.
    pub line: u32,
    /// The record's email address, number, code, path or SKU. It can be empty.
    pub label: String,
    /// See [`report::key`].
    pub key: i64,
    /// An order's total.
    pub total: Option<Money>,
    /// An order that can be priced again.
    pub sale: Option<catalogue_files::PastSale>,
    /// Notices, each with its line.
    pub notices: Vec<(u32, String)>,
    /// The record, or why it is left out.
    pub record: Result<Record, Outcome>,
}

/// The records of the rows that have this variant of [`Record`].
macro_rules! records_of {
    ($rows:expr, $variant:ident) => {
        $rows.iter().filter_map(|row| match &row.record {
            Ok(catalogue_files::Record::$variant(record)) => Some(record.clone()),
            _ => None,
        })
    };
}
pub(crate) use records_of;

/// The rows that have a record, each with it.
pub fn readable(rows: &[Row]) -> impl Iterator<Item = (&Row, &Record)> {
    rows.iter().filter_map(|row| Some((row, row.record.as_ref().ok()?)))
}

/// A cursor in a file.
pub struct Batches {
    file: Box<RecordFile>,
    position: usize,
    /// How often each label has occurred, so that namesakes get different keys.
    occurrences: HashMap<i64, i64>,
}

impl Batches {
    /// A cursor before the first record.
    pub fn new(file: Box<RecordFile>) -> Batches {
        Batches { file, position: 0, occurrences: HashMap::new() }
    }

    /// Reads the batch that starts at `position`, which never moves back. It is empty at the end of the file.
    pub fn at(&mut self, position: usize) -> Result<Vec<Row>, Error> {
        while self.position < position.min(self.file.count()) {
            self.advance(self.file.entry(self.position));
        }
        let (mut rows, mut bytes) = (Vec::new(), 0);
        while rows.len() < MAX_RECORDS && self.position < self.file.count() {
            let entry = self.file.entry(self.position);
            bytes += entry.record.as_ref().map_or(Ok(0), sent_bytes).map_err(Error::internal)?;
            if bytes > MAX_BYTES && !rows.is_empty() {
                break;
            }
            rows.push(self.advance(entry));
        }
        Ok(rows)
    }

    fn advance(&mut self, entry: Entry) -> Row {
        self.position += 1;
        let Entry { mut line, label, record, issues, total, sale } = entry;
        let (mut notices, mut rejection) = (Vec::new(), Outcome::refused("The row cannot be read."));
        for issue in issues {
            match issue.severity {
                Severity::Notice => notices.push((issue.line, issue.message)),
                Severity::Skipped => (line, rejection) = (issue.line, Outcome::skipped(issue.message)),
                Severity::Refused => (line, rejection) = (issue.line, Outcome::refused(issue.message)),
            }
        }
        let name = match self.file.kind {
            _ if label.is_empty() => format!("line {line}"),
            // Two sources can use the same order numbers.
            Kind::Orders => format!("{} {label}", self.file.format),
            _ => label.to_lowercase(),
        };
        let key = report::key(kind(self.file.kind), &name);
        let earlier = self.occurrences.entry(key).and_modify(|count| *count += 1).or_default();
        Row { line, label, key: key.wrapping_add(*earlier), total, sale, notices, record: record.ok_or(rejection) }
    }
}

/// The size of a record in a request to its owner.
fn sent_bytes(record: &Record) -> serde_json::Result<usize> {
    let json = match record {
        Record::Stock(_)
        | Record::Count(_)
        | Record::Redirect(_)
        | Record::Translations(_)
        | Record::Review(_)
        | Record::GiftCard(..)
        | Record::Withdrawn => return Ok(0),
        Record::Customer(customer) => serde_json::to_vec(customer)?,
        Record::Password(password) => serde_json::to_vec(password)?,
        Record::Order(order) => serde_json::to_vec(order)?,
        Record::Discount(discount) => serde_json::to_vec(discount)?,
    };
    Ok(json.len())
}

/// The kind of import for a kind of file.
pub fn kind(kind: Kind) -> RecordKind {
    match kind {
        Kind::Inventory => RecordKind::Inventory,
        Kind::Redirects => RecordKind::Redirects,
        Kind::Customers => RecordKind::Customers,
        Kind::Passwords => RecordKind::Passwords,
        Kind::Orders => RecordKind::Orders,
        Kind::Discounts => RecordKind::Discounts,
        Kind::Translations => RecordKind::Translations,
        Kind::Reviews => RecordKind::Reviews,
        Kind::GiftCards => RecordKind::GiftCards,
    }
}

/// The headings that a file's headings can be mapped to.
pub fn standard_headings(wanted: RecordKind) -> Vec<String> {
    Kind::ALL
        .into_iter()
        .find(|file| kind(*file) == wanted)
        .map_or_else(catalogue_files::standard_headings, Kind::standard_headings)
}
