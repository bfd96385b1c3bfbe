//! The tax report's period and its CSV file.

use std::ops::Range;

use chrono::{DateTime, Days, TimeZone, Utc};
use orders_client::tax_report::{TaxPeriod, TaxReportRow};
use service::Error;

use crate::record::model::start_of;

const FORMULA_STARTS: [char; 4] = ['=', '+', '-', '@'];

/// Validates a period, and returns the time that it covers in `zone`.
pub fn instants(period: TaxPeriod, zone: &impl TimeZone) -> Result<Range<DateTime<Utc>>, Error> {
    period.validate()?;
    Ok(start_of(period.from, zone)..start_of(period.to + Days::new(1), zone))
}

/// Writes the rows as CSV, with a heading.
pub fn to_csv(rows: &[TaxReportRow]) -> Result<String, Error> {
    let mut file = csv::Writer::from_writer(Vec::new());
    let heading =
        ["country", "region", "tax_percent", "vat_category", "currency", "net", "tax", "gross", "orders", "tax_name"];
    file.write_record(heading).map_err(Error::internal)?;
    for row in rows {
        let record = [
            as_text(row.country_code.as_deref()),
            as_text(row.region_code.as_deref()),
            row.percent.map(String::from).unwrap_or_default(),
            row.category_code().unwrap_or_default().to_owned(),
            row.gross.currency().code().to_owned(),
            row.net.amount(),
            row.tax.amount(),
            row.gross.amount(),
            row.orders.to_string(),
            as_text(row.name.as_deref()),
        ];
        file.write_record(record).map_err(Error::internal)?;
    }
    let bytes = file.into_inner().map_err(|error| Error::internal(error.into_error()))?;
    String::from_utf8(bytes).map_err(Error::internal)
}

/// Keeps a spreadsheet from running a shopper's text as a formula, also one that splits cells at another separator.
pub fn as_text(text: Option<&str>) -> String {
    let text = text.unwrap_or_default().replace(|it: char| it == ';' || it.is_control(), " ");
    // A spreadsheet that splits at this comma would drop the quotes that follow it.
    let text = FORMULA_STARTS
        .iter()
        .chain(&['"'])
        .fold(text, |text, start| text.replace(&format!(",{start}"), &format!(", {start}")));
    if text.trim_start().starts_with(FORMULA_STARTS) { format!("'{text}") } else { text }
}

#[cfg(test)]
mod tests {
    use chrono::FixedOffset;

    use super::*;

    fn period(from: &str, to: &str) -> TaxPeriod {
        TaxPeriod { from: from.parse().unwrap(), to: to.parse().unwrap() }
    }

    #[test]
    fn a_period_is_whole_days_in_the_shops_time_zone() {
        let covered = instants(period("2027-01-01", "2027-01-31"), &FixedOffset::east_opt(3600).unwrap()).unwrap();
        assert_eq!(covered.start.to_rfc3339(), "2026-12-31T23:00:00+00:00");
        assert_eq!(covered.end.to_rfc3339(), "2027-01-31T23:00:00+00:00");
    }

    #[test]
    fn a_period_is_at_most_a_leap_year() {
        assert!(instants(period("2028-01-01", "2028-12-31"), &Utc).is_ok());
        for (from, to) in [("2028-01-01", "2029-01-01"), ("2027-01-02", "2027-01-01"), ("0001-01-01", "0001-01-01")] {
            assert!(instants(period(from, to), &Utc).is_err(), "{from} to {to}");
        }
    }

    #[test]
    fn text_starts_no_formula_after_either_separator() {
        for (typed, written) in [("Example;=3+4;", "Example =3+4 "), ("A,=1", "A, =1"), ("A,\"=1,", "A, \"=1,")] {
            assert_eq!(as_text(Some(typed)), written);
        }
    }

    #[test]
    fn a_region_is_never_a_formula() {
        for (typed, written) in [("NY", "NY"), ("=1+1", "'=1+1"), ("\t@A1", "' @A1"), ("A;=1", "A =1")] {
            assert_eq!(as_text(Some(typed)), written);
        }
    }
}
