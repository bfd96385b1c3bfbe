//! Reader of WooCommerce's tax rate file.

mod layout;

use std::collections::HashMap;
use std::slice;

use cart_client::taxes::{MAX_TAX_RATES, SetTaxRate, TaxRate};
use domain::Percent;
use layout::{Column, Layout};
use rust_decimal::Decimal;
use service::{Error, FieldError};
use spreadsheets::{Record, Table};
use unicode_normalization::UnicodeNormalization;

use super::model;

/// Maximum number of errors, and of warnings, that are listed.
const MAX_MESSAGES: usize = 100;

/// The contents of a valid file.
#[derive(Debug, Default)]
pub struct RateFile {
    /// The rates in file order, each with its own scope.
    pub rates: Vec<TaxRate>,
    /// The line of each rate, from 1.
    pub lines: Vec<u32>,
    /// The line of each rate that is marked as compound, by its scope.
    pub compound: HashMap<String, u32>,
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
    fn add(&mut self, line: u32, message: &str) {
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
    lines: Vec<u32>,
    compound: HashMap<String, u32>,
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
    let table = Table::read(bytes, None, &layout::is_heading).map_err(|error| {
        invalid_file(error.line.map(|line| format!("line {line}: ")).unwrap_or_default() + &error.message)
    })?;
    for notice in &table.notices {
        collector.warnings.add(notice.line, &notice.message);
    }
    let layout = Layout::of(&table, &mut collector.warnings).map_err(invalid_file)?;
    for row in layout.rows() {
        let line = row.line();
        if let Err(message) = rate_of(row, &layout).and_then(|input| collector.add(line, &input)) {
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
    let Collector { rates, lines, compound, mut warnings, .. } = collector;
    let highest = rates.iter().zip(&lines).max_by_key(|(rate, _)| rate.percent);
    // A spreadsheet stores a cell that shows 19% as 0.19.
    let is_fraction = |percent: Percent| percent != Percent::ZERO && percent.decimal() < Decimal::ONE;
    if let Some((rate, line)) = highest.filter(|(rate, _)| is_fraction(rate.percent)) {
        warnings.add(*line, &format!("the highest rate is only {} %; write 19 for 19 %, not 0.19", rate.percent));
    }
    Ok(RateFile { rates, lines, compound, warnings: warnings.finish() })
}

impl Collector {
    fn add(&mut self, line: u32, (input, is_compound): &(SetTaxRate, bool)) -> Result<(), String> {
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
        self.compound.extend(is_compound.then(|| (model::scope(&rate), line)));
        self.rates.push(rate);
        self.lines.push(line);
        Ok(())
    }
}

fn charges_alike(one: &TaxRate, other: &TaxRate) -> bool {
    (one.percent, one.taxes_shipping) == (other.percent, other.taxes_shipping)
}

/// Returns a row's rate, and whether it is marked as compound.
fn rate_of(row: Record<'_>, layout: &Layout<'_>) -> Result<(SetTaxRate, bool), String> {
    layout.check_width(row)?;
    let cell = |column: Column| layout.text(row, column).unwrap_or_default();
    let (rate, name) = (cell(Column::Rate), cell(Column::Name));
    if layout.splits_at_commas() && [rate, name].iter().all(|text| text.parse::<u32>().is_ok()) {
        return Err(format!("the comma in the rate `{rate},{name}` splits it into two cells; write {rate}.{name}"));
    }
    let priority = Some(cell(Column::Priority)).filter(|text| !text.is_empty()).map(|text| {
        let whole = number(text).filter(Decimal::is_integer).and_then(|number| i32::try_from(number).ok());
        whole.ok_or_else(|| format!("the priority `{}` is not a whole number", shortened(text)))
    });
    // Tools that read a postal code as a number write it back as 6101.0.
    let list = |text: &str| text.strip_suffix(".0").unwrap_or(text).split([';', '\n']).map(str::to_owned).collect();
    let input = SetTaxRate {
        country_code: Some(cell(Column::Country).nfkc().collect()),
        region_code: Some(cell(Column::Region).to_owned()),
        postal_codes: list(cell(Column::PostalCodes)),
        cities: list(cell(Column::Cities)),
        tax_class: Some(cell(Column::Class).to_owned()),
        priority: priority.transpose()?,
        name: Some(name.to_owned()),
        taxes_shipping: layout.text(row, Column::Shipping).map(|text| flag("shipping", text)).transpose()?,
        ..SetTaxRate::new(percent(rate)?)
    };
    Ok((input, flag("compound", cell(Column::Compound))?))
}

/// Reads a number with a decimal point or comma and any percent sign. No column has thousands.
fn number(cell: &str) -> Option<Decimal> {
    let plain: String = cell.nfkc().collect();
    let text = plain.trim_end_matches('%').trim_end().replace(',', ".");
    let number = match text.contains(['e', 'E']) {
        true => Decimal::from_scientific(&text).ok(),
        false => text.parse::<Decimal>().ok(),
    };
    // Further digits are noise from binary floating point, as in 6.3499999999999996.
    number.filter(|_| !text.contains('_')).map(|number| number.round_dp(9))
}

fn percent(cell: &str) -> Result<Percent, String> {
    number(cell).and_then(Percent::from_decimal).ok_or_else(|| {
        format!("the rate `{}` must be 0 to 100 with at most four decimals, such as 19 or 8.4375", shortened(cell))
    })
}

fn flag(column: &str, cell: &str) -> Result<bool, String> {
    match (cell.to_lowercase().as_str(), number(cell)) {
        ("yes" | "y" | "true" | "ja" | "wahr", _) => Ok(true),
        ("" | "no" | "n" | "false" | "nein" | "falsch", _) => Ok(false),
        (_, Some(number)) if number.is_zero() || number == Decimal::ONE => Ok(!number.is_zero()),
        _ => Err(format!("the {column} column must be 1 or 0, not `{}`", shortened(cell))),
    }
}

fn shortened(cell: &str) -> String {
    cell.chars().filter(|c| !c.is_control()).take(40).collect()
}
