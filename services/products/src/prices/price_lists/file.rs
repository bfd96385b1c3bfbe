//! The CSV file of a list's fixed prices. No I/O.

use std::collections::HashMap;

use domain::{Currency, Money, ProductId};
use products_client::price_lists::{Number, PriceChange};
use service::{Error, FieldError};
use spreadsheets::{CsvWriter, Record, Table, quoted};

use super::terms::check_amount;

/// The first line of an export. The byte order mark makes Excel read it as UTF-8.
pub const HEADINGS: &str = "\u{feff}SKU,Name,Base price,Price,Currency\n";
const MAX_ROWS: usize = 50_000;
/// Maximum number of errors, and of warnings, that are listed.
const MAX_MESSAGES: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Column {
    Sku,
    Price,
    Currency,
    /// Exported for the reader, and not imported.
    Information,
}

fn column(heading: &str) -> Option<Column> {
    match heading.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "").as_str() {
        "sku" | "variantsku" | "artikelnummer" => Some(Column::Sku),
        "price" | "variantprice" | "amount" | "preis" => Some(Column::Price),
        "currency" | "currencycode" | "währung" => Some(Column::Currency),
        "name" | "baseprice" => Some(Column::Information),
        _ => None,
    }
}

/// A file with valid headings.
pub struct PriceFile {
    table: Table,
    first_row: usize,
    width: usize,
    sku: usize,
    price: usize,
    currency: Option<usize>,
    pub warnings: Vec<String>,
}

impl PriceFile {
    /// Errors: 422 if the file is unreadable or lacks a column.
    pub fn read(bytes: &[u8]) -> Result<PriceFile, Error> {
        let invalid = |message: String| Error::invalid("file", "invalid", message);
        let no_headings = || invalid("the file needs the column headings SKU and Price".to_owned());
        let is_heading = |text: &str| column(text).is_some();
        let table = Table::read(bytes, None, &is_heading).map_err(|error| {
            invalid(error.line.map(|line| format!("line {line}: ")).unwrap_or_default() + &error.message)
        })?;
        let (position, _) = table.heading_row(&is_heading).ok_or_else(no_headings)?;
        let headings = table.records().nth(position).ok_or_else(no_headings)?;
        let (line, width) = (headings.line(), headings.width());

        let mut warnings = Vec::from_iter(table.notices.iter().map(|it| format!("line {}: {}", it.line, it.message)));
        warnings.extend((position > 0).then(|| format!("line {line}: the rows above the headings are ignored")));
        let mut columns = HashMap::new();
        for cell in headings.cells() {
            match column(cell.text) {
                None => warnings.push(format!("line {line}: the column {} is ignored", quoted(cell.text))),
                Some(known) => {
                    if columns.insert(known, cell.column).is_some() && known != Column::Information {
                        return Err(invalid(format!("line {line}: the column {} repeats another", quoted(cell.text))));
                    }
                }
            }
        }
        warnings.truncate(MAX_MESSAGES);
        let (&sku, &price) = columns.get(&Column::Sku).zip(columns.get(&Column::Price)).ok_or_else(no_headings)?;
        let (first_row, currency) = (position + 1, columns.get(&Column::Currency).copied());
        if !(1..=MAX_ROWS).contains(&(table.records().len() - first_row)) {
            return Err(invalid(format!("the file must have 1 to {MAX_ROWS} rows below its headings")));
        }
        Ok(PriceFile { table, first_row, width, sku, price, currency, warnings })
    }

    fn rows(&self) -> impl Iterator<Item = Record<'_>> {
        self.table.records().skip(self.first_row)
    }

    /// The SKU of each row.
    pub fn skus(&self) -> Vec<&str> {
        self.rows().map(|row| row.text(self.sku)).collect()
    }

    /// Returns the change of each row, given its variant. Errors: 422 with one entry per invalid line.
    pub fn changes(&self, variants: &[Option<ProductId>], currency: Currency) -> Result<Vec<PriceChange>, Error> {
        let (mut changes, mut errors, mut lines) = (Vec::new(), Vec::new(), HashMap::new());
        for (row, variant) in self.rows().zip(variants) {
            let change = self.amount(row, currency).and_then(|amount| {
                let sku = quoted(row.cell(self.sku).ok_or("the SKU is missing")?.text);
                let product_id = variant.ok_or_else(|| format!("no product has the SKU {sku}"))?;
                match lines.insert(product_id, row.line()) {
                    Some(earlier) => Err(format!("the SKU {sku} is already on line {earlier}")),
                    None => Ok(PriceChange { product_id, amount }),
                }
            });
            match change {
                Ok(change) => changes.push(change),
                Err(message) => errors.push(format!("line {}: {message}", row.line())),
            }
        }
        if errors.is_empty() {
            return Ok(changes);
        }
        let more = (errors.len() > MAX_MESSAGES).then(|| format!("and {} more", errors.len() - MAX_MESSAGES));
        let messages = errors.into_iter().take(MAX_MESSAGES).chain(more);
        Err(Error::validation(messages.map(|message| FieldError::new("file", "invalid", message)).collect()))
    }

    fn amount(&self, row: Record<'_>, currency: Currency) -> Result<Option<Number>, String> {
        // An unquoted 12,50 must not be read as 12, nor a row that was cut off as a removal.
        let is_misaligned = row.width() <= self.price || row.cells().any(|cell| cell.column >= self.width);
        if is_misaligned && self.table.separator.is_some() {
            return Err(format!("the row has {} cells, but there are {} headings", row.width(), self.width));
        }
        let stated = self.currency.and_then(|column| row.cell(column));
        if let Some(other) = stated.filter(|cell| !cell.text.eq_ignore_ascii_case(currency.code())) {
            return Err(format!("the currency is {}, but the price list is in {currency}", quoted(other.text)));
        }
        let Some(cell) = row.cell(self.price) else { return Ok(None) };
        let invalid = |problem: String| format!("the price {} {problem}", quoted(cell.text));
        let amount = catalogue_values::number::read_amount(cell, currency)
            .ok_or_else(|| invalid(format!("must be an amount in {currency}, such as 1299 or 12.50")))?;
        check_amount(amount, currency).map_err(invalid)?;
        Ok(Some(Number(amount)))
    }
}

/// A variant and its fixed price.
pub struct ExportRow {
    pub product_id: ProductId,
    pub sku: String,
    pub name: String,
    pub base_price: Money,
    pub price: Option<Money>,
}

/// Writes rows for [`HEADINGS`], in which a spreadsheet finds no formula.
pub fn write(rows: &[ExportRow], currency: Currency) -> String {
    let mut writer = CsvWriter::new(b',');
    for row in rows {
        let prices = [row.base_price.amount(), row.price.map(Money::amount).unwrap_or_default()];
        writer.texts([&row.sku, &row.name]).numbers(prices).texts([currency.code()]).end_row();
    }
    writer.finish()
}
