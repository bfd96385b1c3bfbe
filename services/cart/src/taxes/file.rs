//! Reader of WooCommerce's tax rate CSV: a heading row in any language, and ten columns by position.

use std::borrow::Cow;
use std::collections::HashMap;
use std::slice;

use cart_client::taxes::{MAX_TAX_RATES, SetTaxRate, TaxRate};
use csv::{ReaderBuilder, StringRecord, Trim};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use events::Percent;
use service::{Error, FieldError};

use super::model;

const COLUMNS: usize = 10;
const COLUMN_NAMES: &str = "country, state, postal codes, cities, rate, name, priority, compound, shipping, tax class";
/// A word of each English heading, in the standard order.
const HEADINGS: [&str; COLUMNS] =
    ["country", "state", "post", "city", "rate", "name", "priority", "compound", "shipping", "class"];
/// Maximum number of errors, and of warnings, that are listed.
const MAX_MESSAGES: usize = 100;

/// The contents of a valid file.
#[derive(Debug, Default)]
pub struct RateFile {
    /// The rates in file order, each with its own scope.
    pub rates: Vec<TaxRate>,
    /// The line of each rate, from 1.
    pub lines: Vec<u64>,
    /// Things to check.
    pub warnings: Vec<String>,
}

/// Messages about lines, of which only the first are kept.
#[derive(Default)]
struct Messages {
    listed: Vec<String>,
    omitted: usize,
}

impl Messages {
    fn add(&mut self, line: u64, message: &str) {
        if self.listed.len() < MAX_MESSAGES {
            self.listed.push(format!("line {line}: {message}"));
        } else {
            self.omitted += 1;
        }
    }

    fn finish(mut self) -> Vec<String> {
        self.listed.extend((self.omitted > 0).then(|| format!("and {} more", self.omitted)));
        self.listed
    }
}

/// Collects rates, and compares each with the earlier ones.
#[derive(Default)]
struct Collector {
    rates: Vec<TaxRate>,
    lines: Vec<u64>,
    /// Position of the rate with each scope.
    by_scope: HashMap<String, usize>,
    /// Position of the first rate that lists each single postal code or city.
    by_place: HashMap<String, usize>,
    warnings: Messages,
}

/// Returns the 422 error for a file that cannot be imported.
pub fn invalid_file(message: String) -> Error {
    Error::invalid("file", "invalid", message)
}

/// Reads a whole file. Errors: 422 with one entry per invalid line.
pub fn read(bytes: &[u8]) -> Result<RateFile, Error> {
    let (mut collector, mut errors) = (Collector::default(), Messages::default());
    let text = decode(bytes, &mut collector.warnings)?.replace("\r\n", "\n").replace('\r', "\n");
    let fits = |delimiter: &u8| records(&text, *delimiter).next().is_some_and(|(_, first)| has_all_columns(&first));
    let Some(delimiter) = b",;\t|".iter().copied().find(fits) else {
        let message = format!("this is not a tax rate CSV file; its first row must have ten columns: {COLUMN_NAMES}");
        return Err(invalid_file(message));
    };
    let mut rows = records(&text, delimiter).peekable();
    let headings = rows.next_if(|(_, first)| is_heading_row(first));
    let order = headings.and_then(|(_, headings)| order_of(&headings)).unwrap_or(std::array::from_fn(|column| column));
    for (line, row) in rows {
        if let Err(message) = rate_of(&row, order).and_then(|input| collector.add(line, &input)) {
            errors.add(line, &message);
        }
        if collector.rates.len() > MAX_TAX_RATES {
            return Err(invalid_file(format!("line {line}: a shop can have at most {MAX_TAX_RATES} tax rates")));
        }
    }
    let errors: Vec<_> =
        errors.finish().into_iter().map(|message| FieldError::new("file", "invalid", message)).collect();
    if !errors.is_empty() {
        return Err(Error::validation(errors));
    }
    if collector.rates.is_empty() {
        return Err(invalid_file("the file has headings but no rates".to_owned()));
    }
    Ok(RateFile { rates: collector.rates, lines: collector.lines, warnings: collector.warnings.finish() })
}

impl Collector {
    fn add(&mut self, line: u64, input: &SetTaxRate) -> Result<(), String> {
        let mut warnings = Vec::new();
        let rate = model::checked(input, &mut warnings).map_err(|error| error.message.into_owned())?;
        let position = self.rates.len();
        let first = *self.by_scope.entry(model::scope(&rate)).or_insert(position);
        if first != position {
            let earlier = self.lines[first];
            if !charges_alike(&self.rates[first], &rate) {
                return Err(format!(
                    "line {earlier} has another rate for the same place, class and priority; remove one, or change a \
                     priority to add them up"
                ));
            }
            self.warnings.add(line, &format!("skipped, because it repeats the rate of line {earlier}"));
            return Ok(());
        }
        let places: Vec<(&String, String)> = if rate.postal_codes.is_empty() {
            rate.cities.iter().map(|city| (city, model::scope_with(&rate, &[], slice::from_ref(city)))).collect()
        } else {
            // Only the first city is compared, so that the keys stay small.
            let cities = rate.cities.get(..1).unwrap_or_default();
            rate.postal_codes
                .iter()
                .map(|code| (code, model::scope_with(&rate, slice::from_ref(code), cities)))
                .collect()
        };
        for (place, key) in places {
            let first = *self.by_place.entry(key).or_insert(position);
            if first != position && !charges_alike(&self.rates[first], &rate) {
                warnings.push(format!("line {} also lists {place}, and its rate applies there", self.lines[first]));
            }
        }
        for warning in warnings {
            self.warnings.add(line, &warning);
        }
        self.rates.push(rate);
        self.lines.push(line);
        Ok(())
    }
}

fn charges_alike(one: &TaxRate, other: &TaxRate) -> bool {
    (one.percent, one.taxes_shipping) == (other.percent, other.taxes_shipping)
}

/// Decodes UTF-8 and UTF-16, with or without a byte order mark, and anything else as Windows-1252.
fn decode<'a>(bytes: &'a [u8], warnings: &mut Messages) -> Result<Cow<'a, str>, Error> {
    if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xD0\xCF\x11\xE0") {
        return Err(invalid_file("the file is a workbook or an archive; save the rates as CSV".to_owned()));
    }
    let (encoding, mark_bytes) = Encoding::for_bom(bytes).unwrap_or(match bytes {
        [1..=255, 0, 1..=255, 0, ..] => (UTF_16LE, 0),
        [0, 1..=255, 0, 1..=255, ..] => (UTF_16BE, 0),
        _ => (UTF_8, 0),
    });
    let bytes = &bytes[mark_bytes..];
    if let Some(text) = encoding.decode_without_bom_handling_and_without_replacement(bytes) {
        return Ok(text);
    }
    if encoding != UTF_8 {
        return Err(invalid_file("the file is not valid UTF-16; save it as UTF-8".to_owned()));
    }
    let valid = &bytes[..Encoding::utf8_valid_up_to(bytes)];
    let line = valid.split(|byte| *byte == b'\n').count() as u64;
    warnings.add(line, "the file is not UTF-8, so it was read as Windows-1252; check names and cities with accents");
    Ok(WINDOWS_1252.decode_without_bom_handling(bytes).0)
}

/// Returns the rows with their line numbers, without blank rows and Excel's `sep=` line.
fn records(text: &str, delimiter: u8) -> impl Iterator<Item = (u64, StringRecord)> {
    let reader = ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .trim(Trim::All)
        .delimiter(delimiter)
        .from_reader(text.as_bytes());
    let rows = reader.into_records().map(move |row| {
        let row = row.expect("a flexible reader of valid UTF-8 in memory cannot fail");
        let (line, byte) = row.position().map_or((1, 0), |start| (start.line(), start.byte()));
        // A row's position is before the empty lines that precede it.
        let rest = text.as_bytes().get(byte as usize..).unwrap_or_default();
        (line + rest.iter().take_while(|byte| **byte == b'\n').count() as u64, row)
    });
    rows.filter(|(line, row)| {
        let is_hint = *line == 1 && row.get(0).is_some_and(|cell| cell.starts_with("sep="));
        !is_hint && row.iter().any(|cell| !cell.is_empty())
    })
}

fn has_all_columns(row: &StringRecord) -> bool {
    row.len() >= COLUMNS && row.iter().skip(COLUMNS).all(str::is_empty)
}

/// Headings may be translated, so they are recognised by what they are not: a country code, or numbers.
fn is_heading_row(row: &StringRecord) -> bool {
    row[0].len() > 2 && !row[4].contains(|c: char| c.is_ascii_digit())
}

/// Finds the columns by their English headings, in case they were rearranged. `None` for other headings.
fn order_of(headings: &StringRecord) -> Option<[usize; COLUMNS]> {
    let mut order = [0; COLUMNS];
    for (index, word) in HEADINGS.into_iter().enumerate() {
        let column = headings.iter().position(|it| it.to_lowercase().replace("zip", "post").contains(word))?;
        if order[..index].contains(&column) {
            return None;
        }
        order[index] = column;
    }
    Some(order)
}

fn rate_of(row: &StringRecord, order: [usize; COLUMNS]) -> Result<SetTaxRate, String> {
    if !has_all_columns(row) {
        return Err(format!("the row has {} columns instead of ten: {COLUMN_NAMES}", row.len()));
    }
    let [country, region, postal_codes, cities, rate, name, priority, compound, shipping, class] =
        order.map(|column| &row[column]);
    if flag("compound", compound)? {
        return Err(
            "compound rates are not supported; if no other rate applies in the same place, set Compound to 0, \
                    and otherwise enter the combined rate"
                .to_owned(),
        );
    }
    let priority = Some(priority).filter(|text| !text.is_empty()).map(|text| {
        text.parse::<i32>().map_err(|_| format!("the priority `{}` is not a whole number", shortened(text)))
    });
    let list = |cell: &str| cell.split(';').map(str::to_owned).collect::<Vec<_>>();
    Ok(SetTaxRate {
        country_code: Some(country.to_owned()),
        region_code: Some(region.to_owned()),
        postal_codes: list(postal_codes),
        cities: list(cities),
        tax_class: Some(class.to_owned()),
        priority: priority.transpose()?,
        name: Some(name.to_owned()),
        taxes_shipping: Some(flag("shipping", shipping)?),
        ..SetTaxRate::new(percent(rate)?)
    })
}

fn percent(cell: &str) -> Result<Percent, String> {
    cell.trim_end_matches('%').trim_end().replace(',', ".").parse().map_err(|_| {
        format!(
            "the rate `{}` must be 0 to 100 and need at most three decimals, such as 8.875 or 19.0000",
            shortened(cell)
        )
    })
}

fn flag(column: &str, cell: &str) -> Result<bool, String> {
    match cell.to_lowercase().as_str() {
        "1" | "yes" | "true" => Ok(true),
        "" | "0" | "no" | "false" => Ok(false),
        _ => Err(format!("the {column} column must be 1 or 0, not `{}`", shortened(cell))),
    }
}

fn shortened(cell: &str) -> String {
    cell.chars().filter(|c| !c.is_control()).take(40).collect()
}
