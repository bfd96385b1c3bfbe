//! CSV parser with separator detection.
//!
//! It replaces the `csv` crate's reader, which keeps the quotes of a cell that is padded with spaces, accepts an
//! unclosed quote by merging the following rows into one cell, and does not count lines that end in a lone CR.

use std::borrow::Cow;
use std::cmp::Reverse;

use crate::{CellKind, Error, ErrorKind, HEADING_SEARCH_ROWS, IsHeading, Table};

/// In order of preference.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// How much of a file is used to detect the separator.
const SAMPLE_BYTES: usize = 1024 * 1024;

pub(super) fn read(text: &str, is_heading: IsHeading<'_>) -> Result<Table, Error> {
    let (separator, position) = declared_separator(text).unwrap_or_else(|| (detect_separator(text, is_heading), 0));
    let mut table =
        Table { separator: Some(separator), ends_mid_line: !text.ends_with(['\n', '\r']), ..Table::default() };
    // Growing would copy both and raise the peak memory. Unused capacity is never touched.
    table.text.reserve(text.len());
    table.cells.reserve(text.len() / 6);
    Parser { text, position, line: 1, separator }.fill(&mut table, usize::MAX)?;
    Ok(table)
}

/// The separator in a first line such as `sep=;`, and the offset of that line's end.
fn declared_separator(text: &str) -> Option<(u8, usize)> {
    let line = text.split(['\n', '\r']).next()?;
    match line.trim_start_matches('"').as_bytes().split_at_checked(4)? {
        (prefix, [separator, ..]) if prefix.eq_ignore_ascii_case(b"sep=") => {
            (separator.is_ascii() && *separator != b'"').then_some((*separator, line.len()))
        }
        _ => None,
    }
}

/// The separator that gives the most known headings, or else the most rows of equal width.
fn detect_separator(text: &str, is_heading: IsHeading<'_>) -> u8 {
    let text = &text[..text.floor_char_boundary(SAMPLE_BYTES)];
    let score = |&(preference, separator): &(usize, u8)| {
        let mut sample = Table::default();
        // A wrong separator or the end of the sample causes quote errors. The rows before them still count.
        Parser { text, position: 0, line: 1, separator }.fill(&mut sample, HEADING_SEARCH_ROWS).ok();
        let (index, known) = sample.heading_row(is_heading).unwrap_or_default();
        let width = sample.records().nth(index).map_or(0, |headings| headings.width());
        let regular_rows = sample.records().filter(|record| width > 1 && record.width() == width).count();
        (known, regular_rows, width, Reverse(preference))
    };
    SEPARATORS.into_iter().enumerate().max_by_key(score).map_or(b',', |(_, separator)| separator)
}

struct Parser<'a> {
    text: &'a str,
    position: usize,
    line: u32,
    separator: u8,
}

impl<'a> Parser<'a> {
    fn fill(&mut self, table: &mut Table, max_rows: usize) -> Result<(), Error> {
        while self.peek().is_some() && table.rows.len() < max_rows {
            let line = self.line;
            let mut width = 0;
            loop {
                table.push_cell(line, width, &self.cell()?, CellKind::Text)?;
                width += 1;
                if !self.accept(self.separator) {
                    break;
                }
            }
            self.accept(b'\r');
            self.accept(b'\n');
            self.line += 1;
            table.end_row(line, width)?;
        }
        Ok(())
    }

    /// Reads up to the next separator or line break outside quotes.
    fn cell(&mut self) -> Result<Cow<'a, str>, Error> {
        self.skip_padding();
        if self.accept(b'"') {
            return self.quoted_cell();
        }
        let start = self.position;
        while !self.is_at_cell_end() {
            self.position += 1;
        }
        Ok(Cow::Borrowed(&self.text[start..self.position]))
    }

    fn quoted_cell(&mut self) -> Result<Cow<'a, str>, Error> {
        let start = self.position;
        loop {
            self.position += self.text[self.position..].find('"').ok_or_else(|| self.quote_error())? + 1;
            if !self.accept(b'"') {
                break;
            }
        }
        let content = &self.text[start..self.position - 1];
        self.skip_padding();
        if !self.is_at_cell_end() {
            return Err(self.quote_error());
        }
        self.line += line_breaks(content.as_bytes());
        Ok(if content.contains('"') { Cow::Owned(content.replace("\"\"", "\"")) } else { Cow::Borrowed(content) })
    }

    fn quote_error(&self) -> Error {
        let message = "A cell starts with a quote but does not end with one. Add the closing quote, and write a quote \
                       inside a cell as two quotes (\"\").";
        Error::at(self.line, ErrorKind::InvalidQuotes, message)
    }

    fn skip_padding(&mut self) {
        while self.peek().is_some_and(|byte| matches!(byte, b' ' | b'\t') && byte != self.separator) {
            self.position += 1;
        }
    }

    fn is_at_cell_end(&self) -> bool {
        self.peek().is_none_or(|byte| byte == self.separator || byte == b'\n' || byte == b'\r')
    }

    fn accept(&mut self, byte: u8) -> bool {
        let is_next = self.peek() == Some(byte);
        self.position += usize::from(is_next);
        is_next
    }

    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.position).copied()
    }
}

/// Counts LF, CRLF and lone CR.
pub(super) fn line_breaks(bytes: &[u8]) -> u32 {
    let ends_line = |&(at, &byte): &(usize, &u8)| byte == b'\n' || (byte == b'\r' && bytes.get(at + 1) != Some(&b'\n'));
    bytes.iter().enumerate().filter(ends_line).count() as u32
}
