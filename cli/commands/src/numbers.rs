//! `prost numbers`: shows and raises the counters of order, invoice and credit note numbers.

use std::str::FromStr;

use orders::lifecycle::restore::{LAST_NUMBERS, RAISE_ORDERS, RAISE_SERIES};
use tokio_postgres::Client;

use crate::{
    backup::connect,
    data_folder::DataFolder,
    error::{Error, Result},
    operator::Confirmation,
    session::{self, Needs},
    terminal,
};

/// Leaves the counters room to go on.
const MAX_DIGITS: usize = 12;

/// Options of `numbers`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// The last number that was issued elsewhere, e.g. P-100250 or INV-2026-000123; repeat for each series
    #[arg(long, value_name = "NUMBER")]
    continue_after: Vec<Number>,
    #[command(flatten)]
    confirmation: Confirmation,
}

/// The number of an order, an invoice or a credit note.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Number {
    /// Prefix and year of a document's number; `None` for an order's.
    series: Option<String>,
    sequence: i64,
}

impl FromStr for Number {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Number, &'static str> {
        const EXPECTED: &str =
            "expected an order number such as P-100250, or a document number such as INV-2026-000123";
        let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        let is_word = |part: &&str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
        let text = text.trim().to_ascii_uppercase();
        let (series, digits) = text.rsplit_once('-').ok_or(EXPECTED)?;
        let sequence = digits.parse::<i64>().ok().filter(|n| *n > 0 && is_digits(digits) && digits.len() <= MAX_DIGITS);
        let series = match series.split('-').collect::<Vec<_>>().as_slice() {
            ["P"] => None,
            parts @ [_, .., year] if year.len() == 4 && is_digits(year) && parts.iter().all(is_word) => {
                Some(series.to_owned())
            }
            _ => return Err(EXPECTED),
        };
        Ok(Number { series, sequence: sequence.ok_or(EXPECTED)? })
    }
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    for Number { series, sequence } in &options.continue_after {
        let series = series.as_deref().unwrap_or("P");
        options.confirmation.require(&format!("A counter cannot be lowered again. Raise {series} to {sequence}?"))?;
    }
    let (refused, last) = session::run(&folder, Needs::Databases, async |settings, _| {
        let client = connect(settings, orders::SERVICE).await?;
        Ok((continue_after(&client, &options.continue_after).await?, last(&client).await?))
    })
    .await?;
    terminal::print(&format!("Last numbers: {last}\n"))?;
    if refused.is_empty() { Ok(()) } else { Err(Error::failed(refused.join("\n"), "A counter can only be raised")) }
}

/// Lists the last number of each series on one line.
pub async fn last(client: &Client) -> Result<String> {
    let numbers: Vec<String> = client.query(LAST_NUMBERS, &[]).await?.iter().map(|row| row.get(0)).collect();
    Ok(if numbers.is_empty() { "none".to_owned() } else { numbers.join(", ") })
}

/// Raises the counters in the schema of orders. Returns a line for each number that is below its counter.
pub async fn continue_after(client: &Client, numbers: &[Number]) -> Result<Vec<String>> {
    let mut lines = Vec::new();
    for Number { series, sequence } in numbers {
        let raised = match series {
            Some(series) => client.query_opt(RAISE_SERIES, &[series, sequence]).await?,
            None => client.query_opt(RAISE_ORDERS, &[sequence]).await?,
        };
        if raised.is_none() {
            let series = series.as_deref().unwrap_or("P");
            lines.push(format!("--continue-after {series}-{sequence} has no effect: the shop has a higher number"));
        }
    }
    Ok(lines)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_the_shop_prints_them() {
        for (text, series, sequence) in [
            ("P-100250", None, 100_250),
            ("INV-2026-000123", Some("INV-2026"), 123),
            (" test-cn-eu-2026-7 ", Some("TEST-CN-EU-2026"), 7),
            ("P-2026-000009", Some("P-2026"), 9),
        ] {
            assert_eq!(text.parse(), Ok(Number { series: series.map(str::to_owned), sequence }), "{text}");
        }
        for text in
            ["", "123", "INV-2026", "2026-5", "INV-26-5", "INV-2026-0", "INV--2026-5", "P-+5", "P-9999999999999"]
        {
            assert!(text.parse::<Number>().is_err(), "{text}");
        }
    }
}
