//! The rows and columns of a tax rate file: by its English or German headings, or else by WooCommerce's order.

use spreadsheets::{Cell, Record, Table};

use super::{Messages, number, shortened};

const COLUMN_NAMES: &str = "country, state, postal codes, cities, rate, name, priority, compound, shipping, tax class";
const COLUMNS: usize = 10;

/// A column. The variants are in WooCommerce's order.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    Country,
    Region,
    PostalCodes,
    Cities,
    Rate,
    Name,
    Priority,
    Compound,
    Shipping,
    Class,
}

/// The words that identify a heading. The first match counts, so `Tax rate class` is the class.
const WORDS: &[(Column, &[&str])] = &[
    (Column::Class, &["class", "klasse"]),
    (Column::Compound, &["compound", "zusammengesetzt"]),
    (Column::Region, &["bundes"]),
    (Column::Country, &["country", "land", "länder"]),
    (Column::Region, &["state", "provin", "region"]),
    (Column::PostalCodes, &["post", "zip", "plz"]),
    (Column::Cities, &["city", "cities", "town", "stadt"]),
    (Column::Shipping, &["shipping", "versand"]),
    (Column::Priority, &["priorit"]),
    (Column::Name, &["name", "bezeichnung"]),
    (Column::Rate, &["rate", "percent", "satz"]),
];

/// The position of each [`Column`] that the file has.
type Positions = [Option<usize>; COLUMNS];

/// The position of the rates in a file.
pub(super) struct Layout<'a> {
    table: &'a Table,
    headings: Option<Record<'a>>,
    /// Index of the first row below any title and headings.
    first_rate: usize,
    positions: Positions,
}

/// Returns whether a text is an English or German heading.
pub fn is_heading(text: &str) -> bool {
    meaning(text).is_some()
}

fn meaning(text: &str) -> Option<Column> {
    if text.len() > 40 || text.contains(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let text = text.to_lowercase();
    WORDS.iter().find(|(_, words)| words.iter().any(|word| text.contains(*word))).map(|(column, _)| *column)
}

/// Headings may be translated, so a long row without numbers counts too.
fn is_heading_row(row: Record<'_>) -> bool {
    let has = |column: Column| row.cells().any(|cell| meaning(cell.text) == Some(column));
    let is_named = has(Column::Country) && has(Column::Rate);
    (is_named || row.cells().count() >= COLUMNS - 1) && row.cells().all(|cell| number(cell.text).is_none())
}

fn is_rate_row(row: Record<'_>) -> bool {
    let has_country = addresses::country(row.text(Column::Country as usize)).is_some();
    row.width() >= COLUMNS - 1 && (has_country || number(row.text(Column::Rate as usize)).is_some())
}

impl<'a> Layout<'a> {
    /// Finds the headings, if there are any, and warns of the rows and columns that are not read.
    pub(super) fn of(table: &'a Table, warnings: &mut Messages) -> Result<Layout<'a>, String> {
        let start = table.records().enumerate().find(|(_, row)| is_heading_row(*row) || is_rate_row(*row));
        let (index, first) =
            start.ok_or_else(|| format!("this is not a tax rate file; it must have ten columns: {COLUMN_NAMES}"))?;
        let headings = Some(first).filter(|row| is_heading_row(*row));
        let positions = headings.map_or(Ok(in_order_from(0)), positions_of)?;
        for title in table.records().take(index) {
            warnings.add(title.line(), "skipped, because it is above the table");
        }
        let layout = Layout { table, headings, first_rate: index + usize::from(headings.is_some()), positions };
        let mut unread: Vec<usize> = Vec::new();
        for row in layout.rows() {
            for Cell { column, .. } in row.cells().filter(|cell| !positions.contains(&Some(cell.column))) {
                if !unread.contains(&column) {
                    unread.push(column);
                    let heading = headings.and_then(|headings| headings.cell(column));
                    let heading = heading.map(|cell| format!(" (`{}`)", shortened(cell.text))).unwrap_or_default();
                    warnings.add(row.line(), &format!("column {}{heading} is not read", column + 1));
                }
            }
        }
        Ok(layout)
    }

    /// Returns the rows with rates. Files that were joined repeat their headings.
    pub fn rows(&self) -> impl Iterator<Item = Record<'a>> {
        let headings = self.headings;
        let is_repeat = move |row: &Record<'a>| {
            headings.is_some_and(|it| it.cells().map(|cell| cell.text).eq(row.cells().map(|cell| cell.text)))
        };
        self.table.records().skip(self.first_rate).filter(move |row| !is_repeat(row))
    }

    /// Returns the text of a row's cell; `None` if the file lacks the column.
    pub fn text<'r>(&self, row: Record<'r>, column: Column) -> Option<&'r str> {
        self.positions[column as usize].map(|position| row.text(position))
    }

    /// Returns whether the file's cells are separated by commas.
    pub fn splits_at_commas(&self) -> bool {
        self.table.separator == Some(b',')
    }

    /// Refuses a CSV row that ends early. Only the tax class, which is usually empty, may be left off.
    pub fn check_width(&self, row: Record<'_>) -> Result<(), String> {
        let last = self.positions[..Column::Class as usize].iter().flatten().max();
        if self.table.separator.is_some() && last.is_some_and(|last| row.width() <= *last) {
            return Err(format!("the row has only {} columns; the columns are: {COLUMN_NAMES}", row.width()));
        }
        Ok(())
    }
}

fn in_order_from(first: usize) -> Positions {
    std::array::from_fn(|column| Some(first + column))
}

fn positions_of(headings: Record<'_>) -> Result<Positions, String> {
    let line = headings.line();
    let mut positions: Positions = [None; COLUMNS];
    let (mut unknown, mut repeated) = (None, None);
    for cell in headings.cells() {
        match meaning(cell.text) {
            Some(column) if positions[column as usize].is_none() => positions[column as usize] = Some(cell.column),
            Some(_) => repeated = Some(cell.text),
            None => unknown = Some(cell.text),
        }
    }
    let standard = in_order_from(headings.cells().next().map_or(0, |cell| cell.column));
    let is_in_order = positions.iter().zip(standard).all(|(found, usual)| found.is_none() || *found == usual);
    // Other languages have some of these words by chance, as in `Région` or `Nom de classe`.
    let is_understood = [Column::Country, Column::Rate].iter().all(|column| positions[*column as usize].is_some());
    if headings.cells().count() >= COLUMNS - 1 && (is_in_order || !is_understood) {
        return Ok(standard);
    }
    // An unknown heading may stand for a missing column, without which a rate would apply too widely.
    match repeated.or(unknown.filter(|_| positions.contains(&None))) {
        Some(heading) => Err(format!(
            "line {line}: the meaning of the column `{}` is unclear; remove it, or give each column one of these \
             headings: {COLUMN_NAMES}",
            shortened(heading)
        )),
        None => Ok(positions),
    }
}
