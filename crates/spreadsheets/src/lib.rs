//! Reads a CSV, zipped CSV or xlsx file into a table of text cells. It detects the encoding, the separator, the sheet
//! and the row of headings, so that every importer accepts files as people and spreadsheets save them.
//! [`CsvWriter`] writes the exports.

mod archive;
mod delimited;
mod encoding;
mod problems;
mod write;
mod xlsx;

use std::cmp::Reverse;

pub use problems::{Error, ErrorKind, Notice, NoticeKind, quoted};
pub use write::{BYTE_ORDER_MARK, CsvWriter};

/// Maximum size of a file, and of an xlsx file's unpacked contents (200 MB).
pub const FILE_BYTES: usize = 200 * 1024 * 1024;
/// Maximum number of rows below the headings.
pub const ROWS: u32 = 1_000_000;
/// Maximum number of columns in a row. The same as Excel's limit.
pub const COLUMNS: usize = 16_384;

/// Checks whether a text is a heading that the importer knows.
pub type IsHeading<'a> = &'a dyn Fn(&str) -> bool;

/// The headings must be within this many rows of the top.
const HEADING_SEARCH_ROWS: usize = 50;

/// The non-empty rows of a file. Only non-empty cells are stored, all in one string, because exports are mostly empty
/// cells and a sheet can have a huge range.
#[derive(Default)]
pub struct Table {
    text: String,
    cells: Vec<StoredCell>,
    rows: Vec<StoredRow>,
    /// Name of the text encoding.
    pub encoding: &'static str,
    /// `None` for xlsx.
    pub separator: Option<u8>,
    /// Whether a CSV file ends without a line break, as one does that was cut off.
    pub ends_mid_line: bool,
    /// Things to check.
    pub notices: Vec<Notice>,
}

#[derive(Clone, Copy)]
struct StoredCell {
    /// The cell's text starts where that of the previous cell ends.
    end: u32,
    column: u16,
    kind: CellKind,
}

struct StoredRow {
    line: u32,
    width: u32,
    cells_end: u32,
}

/// How a cell was stored in the file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CellKind {
    /// Text, which every cell of a CSV file is.
    Text,
    /// A spreadsheet number. Its text has a decimal point and no grouping.
    Number,
}

/// A non-empty cell.
#[derive(Clone, Copy)]
pub struct Cell<'a> {
    /// Position in the row, from 0.
    pub column: usize,
    /// The trimmed text.
    pub text: &'a str,
    /// How the cell was stored.
    pub kind: CellKind,
}

/// A row of a table.
#[derive(Clone, Copy)]
pub struct Record<'a> {
    table: &'a Table,
    index: usize,
}

impl Table {
    /// Reads a file. `encoding` is a label such as `windows-1250`, and is detected by default. A byte order mark
    /// overrides it.
    pub fn read(bytes: &[u8], encoding: Option<&str>, is_heading: IsHeading<'_>) -> Result<Table, Error> {
        if bytes.len() > FILE_BYTES {
            return Err(Error::too_large("The file is"));
        }
        let mut notices = Vec::new();
        let mut unpacked = None;
        if bytes.starts_with(b"PK\x03\x04") {
            unpacked = archive::unpack(bytes, &mut notices)?;
            if unpacked.is_none() {
                return Ok(Table { encoding: "UTF-8", ..xlsx::read(bytes, is_heading)? });
            }
        }
        let bytes = unpacked.as_deref().unwrap_or(bytes);
        let (text, encoding) = encoding::decode(bytes, encoding, &mut notices)?;
        Ok(Table { encoding: encoding.name(), notices, ..delimited::read(&text, is_heading)? })
    }

    /// The non-empty rows.
    pub fn records(&self) -> impl ExactSizeIterator<Item = Record<'_>> + Clone {
        (0..self.rows.len()).map(|index| Record { table: self, index })
    }

    /// The row at a position in [`records`](Self::records).
    pub fn record(&self, index: usize) -> Record<'_> {
        Record { table: self, index }
    }

    /// The index of the row that most looks like headings, and how many of its cells are known headings.
    pub fn heading_row(&self, is_heading: IsHeading<'_>) -> Option<(usize, usize)> {
        let top = self.records().take(HEADING_SEARCH_ROWS);
        let widest = top.clone().map(|record| record.cells().count()).max()?;
        let scored = top.map(|record| {
            let filled = record.cells().count();
            let known = record.cells().filter(|cell| is_heading(cell.text)).count();
            // A single known word in a short row is more likely a title, or a label such as "Name:".
            let known = if known > 1 || filled * 2 > widest { known } else { 0 };
            (known, if known == 0 { filled } else { 0 }, Reverse(record.index))
        });
        scored.max().map(|(known, _, Reverse(index))| (index, known))
    }

    /// Adds a cell to the current row: trimmed, unescaped, with `\n` line breaks and without other control characters
    /// than tabs. Columns must ascend.
    fn push_cell(&mut self, line: u32, column: usize, text: &str, kind: CellKind) -> Result<(), Error> {
        let is_padding = |c: char| c.is_whitespace() || c.is_control() || c == '\u{feff}';
        let text = text.trim_matches(is_padding);
        let text = text.strip_prefix('\'').filter(|rest| write::needs_apostrophe(rest)).map_or(text, str::trim_start);
        if text.is_empty() {
            return Ok(());
        }
        if column >= COLUMNS {
            let message = format!("The row has more than {} columns. Check its line breaks.", COLUMNS);
            return Err(Error::at(line, ErrorKind::UnsupportedFile, message));
        }
        let is_unwanted = |c: char| c.is_control() && c != '\n' && c != '\t';
        if text.contains(is_unwanted) {
            self.text.extend(text.replace("\r\n", "\n").replace('\r', "\n").chars().filter(|&c| !is_unwanted(c)));
        } else {
            self.text.push_str(text);
        }
        // Decoding at most triples the size of a file, so offsets fit into 32 bits.
        self.cells.push(StoredCell { end: self.text.len() as u32, column: column as u16, kind });
        Ok(())
    }

    /// Ends the current row, and drops it if it is empty. `width` includes empty cells.
    fn end_row(&mut self, line: u32, width: usize) -> Result<(), Error> {
        let cells_end = self.cells.len() as u32;
        if self.rows.last().map_or(0, |row| row.cells_end) < cells_end {
            self.rows.push(StoredRow { line, width: width as u32, cells_end });
        }
        if self.rows.len() > ROWS as usize + HEADING_SEARCH_ROWS {
            return Err(Error::too_many_rows());
        }
        Ok(())
    }

    fn cell(&self, index: usize) -> Cell<'_> {
        let start = index.checked_sub(1).map_or(0, |previous| self.cells[previous].end);
        let StoredCell { end, column, kind } = self.cells[index];
        Cell { column: column.into(), text: &self.text[start as usize..end as usize], kind }
    }
}

impl<'a> Record<'a> {
    /// The row's position in [`Table::records`].
    pub fn index(self) -> usize {
        self.index
    }

    /// The physical line on which the row starts, or the row number in a sheet.
    pub fn line(self) -> u32 {
        self.table.rows[self.index].line
    }

    /// Number of cells, including empty ones.
    pub fn width(self) -> usize {
        self.table.rows[self.index].width as usize
    }

    /// The non-empty cells.
    pub fn cells(self) -> impl DoubleEndedIterator<Item = Cell<'a>> {
        self.range().map(move |index| self.table.cell(index))
    }

    /// The cell in a column, unless it is empty.
    pub fn cell(self, column: usize) -> Option<Cell<'a>> {
        let range = self.range();
        let found = self.table.cells[range.clone()].binary_search_by_key(&column, |cell| cell.column.into());
        found.ok().map(|offset| self.table.cell(range.start + offset))
    }

    /// The text in a column, which may be empty.
    pub fn text(self, column: usize) -> &'a str {
        self.cell(column).map_or("", |cell| cell.text)
    }

    fn range(self) -> std::ops::Range<usize> {
        let start = self.index.checked_sub(1).map_or(0, |previous| self.table.rows[previous].cells_end);
        start as usize..self.table.rows[self.index].cells_end as usize
    }
}
