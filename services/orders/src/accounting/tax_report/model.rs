//! The tax report's period and its CSV file.

use std::ops::Range;

use chrono::{DateTime, Days, TimeZone, Utc};
use orders_client::tax_report::{TaxPeriod, TaxReportRow};
use service::Error;
use spreadsheets::CsvWriter;

use crate::record::model::start_of;

/// Validates a period, and returns the time that it covers in `zone`.
pub fn instants(period: TaxPeriod, zone: &impl TimeZone) -> Result<Range<DateTime<Utc>>, Error> {
    period.validate()?;
    Ok(start_of(period.from, zone)..start_of(period.to + Days::new(1), zone))
}

/// Writes the rows as CSV, with a heading.
pub fn to_csv(rows: &[TaxReportRow]) -> String {
    let mut file = CsvWriter::new(b',');
    let heading =
        ["country", "region", "tax_percent", "vat_category", "currency", "net", "tax", "gross", "orders", "tax_name"];
    file.texts(heading).texts(["taxable"]).end_row();
    for row in rows {
        file.shopper_texts([row.country_code.as_deref(), row.region_code.as_deref()].map(Option::unwrap_or_default))
            .numbers([row.percent.map(String::from).unwrap_or_default()])
            .texts([row.category_code().unwrap_or_default(), row.gross.currency().code()])
            .numbers([row.net.amount(), row.tax.amount(), row.gross.amount(), row.orders.to_string()])
            .shopper_texts([row.name.as_deref().unwrap_or_default()])
            .numbers([row.taxable.unwrap_or(row.net).amount()])
            .end_row();
    }
    file.finish()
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
        let mut file = CsvWriter::new(b'|');
        file.shopper_texts(["NY", "=1+1", "\t@A1", "Example;=3+4;", "A,=1", "A,\"=1,"]).end_row();
        assert_eq!(file.finish(), "NY|'=1+1|'@A1|Example =3+4|A, =1|\"A, \"\"=1,\"\n");
    }
}
