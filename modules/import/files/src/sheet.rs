//! The rows of a table, with cells addressed by their meaning.

use std::cell::{Cell as Flag, OnceCell};
use std::collections::{BTreeSet, HashMap};

use catalogue_values::number::{self, DecimalSeparator};
use catalogue_values::{limits, slug};
use domain::FieldType;
use spreadsheets::{Cell, CellKind, IsHeading, NoticeKind, Record, Table};

use crate::columns::{Column, Layout, Vocabulary};
use crate::issue::{Rejection, Report};
use crate::values::time::DateOrder;
use crate::{Field, Format, IssueCode, ReadError, ReadOptions};

pub(crate) struct Sheet {
    pub layout: Layout,
    pub options: ReadOptions,
    pub report: Report,
    pub table: Table,
    /// Includes repeated headings and totals, which `records` does not.
    pub row_count: u32,
    /// The numbers in the headings of repeating columns, ascending.
    pub numbers: Vec<u16>,
    /// The order of day and month that the file's unambiguous dates show.
    pub date_order: Option<DateOrder>,
    /// Position in the table.
    heading_row: usize,
    /// Positions in the table.
    records: Vec<usize>,
    /// The widest that a row may be, where that is checked.
    max_width: usize,
    /// Whether the file writes the empty cells at the end of a row.
    pads_rows: bool,
    decimal_separators: HashMap<Column, DecimalSeparator>,
    /// By position: whether a value of the column has been read.
    used: Vec<Flag<bool>>,
    /// The handles that give each slug.
    handles: OnceCell<HashMap<String, BTreeSet<String>>>,
}

impl Sheet {
    pub fn read(bytes: &[u8], options: &ReadOptions) -> Result<Self, ReadError> {
        let vocabulary = Vocabulary::new(options);
        let read = |is_heading: IsHeading<'_>| Table::read(bytes, options.encoding.as_deref(), is_heading);
        let table = read(&|text| vocabulary.knows(text))?;
        // In a workbook with sheets of several kinds, the products come first.
        if table.notices.iter().any(|notice| notice.kind == NoticeKind::SheetsIgnored)
            && !table.records().take(1).flat_map(Record::cells).any(|cell| vocabulary.marks_products(cell.text))
            && let Ok(sheet) = Sheet::new(read(&|text| vocabulary.knows_of_products(text))?, &vocabulary, options)
        {
            return Ok(sheet);
        }
        Sheet::new(table, &vocabulary, options)
    }

    fn new(table: Table, vocabulary: &Vocabulary, options: &ReadOptions) -> Result<Self, ReadError> {
        let report = Report::default();
        for notice in &table.notices {
            report.notice(notice.line, notice.kind.into(), notice.message.as_str());
        }
        let heading_row = vocabulary.heading_row(&table).ok_or_else(ReadError::empty)?;
        let mut records: Vec<Record<'_>> = table.records().skip(heading_row.index() + 1).collect();
        if records.len() > limits::ROWS as usize {
            return Err(spreadsheets::Error::too_many_rows().into());
        }
        let layout = Layout::new(heading_row, &records, vocabulary, options)?;
        if heading_row.index() > 0 {
            report.notice(heading_row.line(), IssueCode::RowsIgnored, "The rows above these headings are not read.");
        }
        let row_count = records.len() as u32;
        remove_other_rows(&mut records, heading_row, &report);
        let numbers: BTreeSet<u16> = layout.positions.keys().filter_map(|column| column.number()).collect();
        let width = layout.headings.len();
        Ok(Sheet {
            options: options.clone(),
            report,
            row_count,
            numbers: numbers.into_iter().collect(),
            date_order: date_order(&layout, &records),
            heading_row: heading_row.index(),
            // Some programs end every row but the headings with a separator.
            max_width: records.iter().map(|record| record.width()).min().unwrap_or(0).max(heading_row.width()),
            pads_rows: records.iter().any(|record| record.width() >= width && record.cell(width - 1).is_none()),
            decimal_separators: decimal_separators(&layout, &records),
            handles: OnceCell::new(),
            used: vec![Flag::new(false); width],
            records: records.into_iter().map(Record::index).collect(),
            layout,
            table,
        })
    }

    pub fn rows(&self) -> impl DoubleEndedIterator<Item = Row<'_>> {
        (0..self.records.len()).map(|index| self.row(index))
    }

    /// The row at a position in [`rows`](Self::rows).
    pub fn row(&self, index: usize) -> Row<'_> {
        Row { sheet: self, record: self.table.record(self.records[index]) }
    }

    pub fn has(&self, column: Column) -> bool {
        self.layout.positions.contains_key(&column)
    }

    /// Whether the file has any of a repeating column.
    pub fn has_numbered(&self, column: fn(u16) -> Column) -> bool {
        self.numbers.iter().any(|&number| self.has(column(number)))
    }

    pub fn heading_line(&self) -> u32 {
        self.table.record(self.heading_row).line()
    }

    /// The separator that the options or the file's unambiguous numbers show for a column.
    pub fn decimal_separator(&self, column: Column) -> Option<DecimalSeparator> {
        self.options.decimal_separator.or_else(|| self.decimal_separators.get(&column).copied())
    }

    /// Whether any row has a value at a position.
    pub fn has_data(&self, position: usize) -> bool {
        self.rows().any(|row| row.record.cell(position).is_some())
    }

    /// The start of each line's product name. A row without a name has that of an earlier row with its handle.
    pub fn product_names(&self) -> HashMap<u32, String> {
        const SHOWN_CHARS: usize = 100;
        let mut by_handle: HashMap<&str, &str> = HashMap::new();
        let named = self.rows().filter_map(|row| {
            let handle = row.peek(Column::Handle);
            let name = row.peek(Column::Name).or_else(|| by_handle.get(handle?).copied())?;
            by_handle.extend(handle.map(|handle| (handle, name)));
            Some((row.line(), name.chars().filter(|it| !it.is_control()).take(SHOWN_CHARS).collect()))
        });
        named.collect()
    }

    /// The slug of a Shopify handle. Of `tea™` and `tea`, the one that is a slug as written keeps it.
    pub fn slug_of(&self, handle: &str) -> String {
        let spelt = |handle: &str| crate::values::text::composed(handle).to_lowercase();
        let usual = |handle: &str| if slug::is_valid(handle) { handle.to_owned() } else { slug::from_name(handle) };
        let handles = self.handles.get_or_init(|| {
            let mut handles: HashMap<_, BTreeSet<_>> = HashMap::new();
            for handle in self.rows().filter_map(|row| row.peek(Column::Handle)).map(spelt) {
                handles.entry(usual(&handle)).or_default().insert(handle);
            }
            handles
        });
        let handle = spelt(handle);
        let slug = usual(&handle);
        let is_shared = slug != handle && handles.get(&slug).is_some_and(|all| all.len() > 1);
        if is_shared { crate::distinct_slug(&handle) } else { slug }
    }

    /// Counts a column as used before its values are read.
    pub fn mark_used(&self, position: usize) {
        self.used[position].set(true);
    }

    /// Columns with data of which no value was read. A known column does not count if only rejected rows fill it.
    pub fn unused_columns(&self) -> Vec<String> {
        let rejected = self.report.rejected_lines();
        let mut is_known = vec![false; limits::COLUMNS];
        self.layout.positions.values().for_each(|&position| is_known[position] = true);
        let mut is_unused = vec![false; limits::COLUMNS];
        for Row { record, .. } in self.rows() {
            let is_rejected = rejected.contains(&record.line());
            for Cell { column, .. } in record.cells() {
                let is_excused = is_rejected && (is_known[column] || column >= self.used.len());
                is_unused[column] |= !is_excused && !self.used.get(column).is_some_and(Flag::get);
            }
        }
        (0..limits::COLUMNS).filter(|&position| is_unused[position]).map(|at| self.layout.label(at)).collect()
    }
}

/// Removes repeated headings, as in concatenated files, and a row of totals at the end.
fn remove_other_rows(records: &mut Vec<Record<'_>>, heading_row: Record<'_>, report: &Report) {
    let skip =
        |record: Record<'_>, message| report.reject(record.line(), Rejection::skipped(IssueCode::RowsIgnored, message));
    records.retain(|&record| {
        let is_repeat = record.cells().map(|cell| cell.text).eq(heading_row.cells().map(|cell| cell.text));
        if is_repeat {
            skip(record, "The row repeats the headings.");
        }
        !is_repeat
    });
    let is_totals = |record: &mut Record<'_>| {
        let mut cells = record.cells().map(|cell| cell.text);
        let label = cells.next().unwrap_or_default().trim_end_matches(':');
        ["Total", "Totals", "Sum", "Summe", "Gesamt"].contains(&label)
            && !cells.any(|text| text.contains(char::is_alphabetic))
    };
    if let Some(record) = records.pop_if(is_totals) {
        skip(record, "The row contains totals.");
    }
}

fn date_order(layout: &Layout, records: &[Record<'_>]) -> Option<DateOrder> {
    let times = layout.positions.iter().filter(|(column, _)| column.holds_times()).map(|(_, &position)| position);
    let fields =
        layout.fields.iter().filter(|column| column.field.kind == FieldType::Date).map(|column| column.position);
    let texts = times.chain(fields).flat_map(|position| records.iter().map(move |record| record.text(position)));
    let mut shown = texts.filter_map(DateOrder::shown_by);
    let first = shown.next()?;
    shown.all(|order| order == first).then_some(first)
}

/// Decides per column. A column that has no telling number follows the prices.
fn decimal_separators(layout: &Layout, records: &[Record<'_>]) -> HashMap<Column, DecimalSeparator> {
    let shown_at = |position: usize| {
        let cells = records.iter().filter_map(|record| record.cell(position));
        let texts = cells.filter(|cell| cell.kind == CellKind::Text).map(|cell| cell.text);
        let mut shown = Vec::new();
        for separator in texts.filter_map(number::shown_separator) {
            if !shown.contains(&separator) {
                shown.push(separator);
            }
        }
        shown
    };
    let numeric = layout.positions.iter().filter(|(column, _)| column.holds_numbers());
    let shown: Vec<_> = numeric.map(|(&column, &position)| (column, shown_at(position))).collect();
    let in_prices: Vec<DecimalSeparator> =
        shown.iter().filter(|(column, _)| column.holds_prices()).flat_map(|(_, shown)| shown.clone()).collect();
    let unanimous =
        |shown: &[DecimalSeparator]| shown.first().copied().filter(|first| shown.iter().all(|s| s == first));
    shown
        .iter()
        .filter_map(|(column, shown)| Some((*column, unanimous(if shown.is_empty() { &in_prices } else { shown })?)))
        .collect()
}

/// A row below the headings.
#[derive(Clone, Copy)]
pub(crate) struct Row<'a> {
    pub sheet: &'a Sheet,
    record: Record<'a>,
}

impl<'a> Row<'a> {
    pub fn line(self) -> u32 {
        self.record.line()
    }

    pub fn is_last(self) -> bool {
        self.sheet.records.last() == Some(&self.record.index())
    }

    /// The positions and texts of the non-empty cells.
    pub fn texts(self) -> impl Iterator<Item = (usize, &'a str)> {
        self.record.cells().map(|cell| (cell.column, cell.text))
    }

    /// A non-empty cell. Reading it marks its column as used.
    pub fn cell(self, column: Column) -> Option<Cell<'a>> {
        let cell = self.record.cell(*self.sheet.layout.positions.get(&column)?)?;
        self.sheet.used[cell.column].set(true);
        Some(cell)
    }

    /// The text of a non-empty cell.
    pub fn get(self, column: Column) -> Option<&'a str> {
        self.cell(column).map(|cell| cell.text)
    }

    /// Like [`get`](Self::get), but the column does not count as used.
    pub fn peek(self, column: Column) -> Option<&'a str> {
        self.record.cell(*self.sheet.layout.positions.get(&column)?).map(|cell| cell.text)
    }

    /// The non-empty cells of columns that have no meaning.
    pub fn unknown_cells(self) -> impl Iterator<Item = Cell<'a>> {
        let positions = &self.sheet.layout.positions;
        self.record.cells().filter(move |cell| !positions.values().any(|&position| position == cell.column))
    }

    /// Returns a cell, distinguishing a missing column from an empty cell.
    pub fn field(self, column: Column) -> Field<&'a str> {
        if self.sheet.has(column) { self.get(column).into() } else { Field::Absent }
    }

    /// The column's heading as the file has it, for messages.
    pub fn heading(self, column: Column) -> String {
        self.sheet.layout.positions.get(&column).map(|&position| self.sheet.layout.label(position)).unwrap_or_default()
    }

    pub fn notice(self, code: IssueCode, message: impl Into<String>) {
        self.sheet.report.notice(self.line(), code, message);
    }

    pub fn reject(self, rejection: Rejection) {
        self.sheet.report.reject(self.line(), rejection);
    }

    /// Refuses a CSV row whose cells may have shifted or been cut off. Other programs' files often leave out empty
    /// cells at the end of a row; in Prost's format such a cell would clear a value.
    pub fn check_width(self) -> Result<(), Rejection> {
        let sheet = self.sheet;
        if sheet.table.separator.is_none() {
            return Ok(());
        }
        let (width, expected) = (self.record.width(), sheet.layout.headings.len());
        let is_strict = sheet.layout.format == Format::Prost;
        let has_records = sheet.layout.kind.is_some();
        let is_cut_off = || {
            let previous = sheet.rows().nth_back(1);
            sheet.table.ends_mid_line
                && self.is_last()
                && previous.map_or(has_records, |row| row.record.width() >= expected)
        };
        let overflows = self
            .record
            .cells()
            .next_back()
            .is_some_and(|cell| cell.column >= sheet.table.record(sheet.heading_row).width());
        let fix = if overflows || ((is_strict || has_records) && width > sheet.max_width) {
            "Put quotes around cells that contain the separator."
        } else if width < expected && (is_strict || (has_records && sheet.pads_rows) || is_cut_off()) {
            "Add the missing cells, and check that the file is complete."
        } else {
            return Ok(());
        };
        let message = format!("There are {expected} headings, but the number of cells in this row is {width}. {fix}");
        Err(Rejection::refused(IssueCode::CellCount, message))
    }
}
