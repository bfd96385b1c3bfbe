//! The CSV reader of all imported files. The input is a file.

use std::collections::HashSet;
use std::mem::take;

use catalogue_files::{Contents, ReadOptions, RecordFile, Severity};
use chrono::NaiveDate;
use domain::Currency;
use spreadsheets::{ErrorKind, Table};

/// The line on which a row starts, and all its cells.
type Row = (u32, Vec<String>);

/// Compares the reader with a state machine for each separator, and imports the file.
pub fn check(input: &[u8]) {
    // Workbooks are read by a library, and a longer file can exceed the limit of columns.
    if input.starts_with(b"PK") || input.len() >= spreadsheets::COLUMNS {
        return;
    }
    let text = String::from_utf8_lossy(input);
    for separator in [',', ';', '\t', '|'] {
        let file = format!("\u{feff}sep={separator}\n{text}");
        assert_eq!(read(&file), expected(&text, separator), "separator {separator:?}");
    }
    check_import(input);
}

/// The rows, or the line of a quote error.
fn read(file: &str) -> Result<Vec<Row>, u32> {
    let table = Table::read(file.as_bytes(), None, &|_| false).map_err(|error| {
        assert!(matches!(error.kind, ErrorKind::InvalidQuotes), "{}", error.message);
        error.line.expect("a line")
    })?;
    let rows = table.records().map(|row| (row.line(), (0..row.width()).map(|at| row.text(at).to_owned()).collect()));
    Ok(visible(rows))
}

#[derive(Clone, Copy, PartialEq)]
enum State {
    BeforeCell,
    Unquoted,
    Quoted,
    /// After a quote inside a quoted cell, which ends it unless another follows.
    Quote,
    AfterQuoted,
}

/// RFC 4180 with any line ends, padding around quoted cells, and literal quotes inside unquoted cells.
fn expected(text: &str, separator: char) -> Result<Vec<Row>, u32> {
    let (mut rows, mut cells, mut cell) = (Vec::new(), Vec::new(), String::new());
    // The first line declares the separator.
    let (mut state, mut line, mut row_line, mut quote_line) = (State::BeforeCell, 2, 2, 2);
    for c in text.replace("\r\n", "\n").replace('\r', "\n").chars().chain(['\n']) {
        state = match (state, c) {
            (State::Quoted, '"') => State::Quote,
            (State::Quoted, _) | (State::Quote, '"') => {
                cell.push(c);
                State::Quoted
            }
            _ if c == separator || c == '\n' => {
                cells.push(take(&mut cell));
                if c == '\n' {
                    rows.push((row_line, take(&mut cells)));
                    row_line = line + 1;
                }
                State::BeforeCell
            }
            (State::BeforeCell, ' ' | '\t') => State::BeforeCell,
            (State::BeforeCell, '"') => {
                quote_line = line;
                State::Quoted
            }
            (State::BeforeCell | State::Unquoted, _) => {
                cell.push(c);
                State::Unquoted
            }
            (State::Quote | State::AfterQuoted, ' ' | '\t') => State::AfterQuoted,
            (State::Quote | State::AfterQuoted, _) => return Err(quote_line),
        };
        line += u32::from(c == '\n');
    }
    if state == State::Quoted { Err(quote_line) } else { Ok(visible(rows.into_iter())) }
}

/// Removes what the reader may remove: padding, control characters, leading apostrophes and empty rows.
fn visible(rows: impl Iterator<Item = Row>) -> Vec<Row> {
    let clean = |cell: &String| {
        let cell = cell.replace(|c: char| (c.is_control() && c != '\n' && c != '\t') || c == '\u{feff}', "");
        cell.trim_start_matches(|c: char| c == '\'' || c.is_whitespace()).trim_end().to_owned()
    };
    let cleaned = rows.map(|(line, cells)| (line, cells.iter().map(clean).collect::<Vec<_>>()));
    cleaned.filter(|(_, cells)| cells.iter().any(|cell| !cell.is_empty())).collect()
}

/// With its encoding, separator and format detected, a file gives an error or variants with their own SKUs and lines.
fn check_import(input: &[u8]) {
    let catalogue = match catalogue_files::open(input.to_vec(), &ReadOptions::new(Currency::EUR, NaiveDate::default()))
    {
        Ok(Contents::Products(catalogue)) => catalogue,
        Ok(Contents::Records(file)) => return check_records(&file),
        Err(_) => return,
    };
    let (mut skus, mut lines) = (HashSet::new(), HashSet::new());
    for variant in catalogue.products.iter().flat_map(|product| &product.variants) {
        assert!(!variant.sku.is_empty() && skus.insert(&variant.sku) && lines.insert(variant.line), "{variant:?}");
    }
}

/// An entry is the same each time, and has either a record or one reason why not.
fn check_records(file: &RecordFile) {
    for (index, entry) in file.entries().enumerate() {
        let reasons = entry.issues.iter().filter(|issue| issue.severity != Severity::Notice).count();
        assert_eq!(reasons, usize::from(entry.record.is_none()), "{entry:?}");
        assert_eq!(entry, file.entry(index));
    }
}
