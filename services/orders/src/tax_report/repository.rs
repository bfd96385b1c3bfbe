//! SQL of the tax report.

use std::ops::Range;

use chrono::{DateTime, Utc};
use database::{Connection, Row};
use events::{Currency, Money, Percent, TaxCategory};
use orders_client::tax_report::TaxReportRow;
use rust_decimal::Decimal;
use service::Error;
use tokio_postgres::types::Json;

use crate::repository::id_range;

database::statements! {
    /// An order without valid tax lines counts as one line without a rate. Older addresses may have `UK` for `GB`.
    TAX_REPORT = "SELECT currency::text AS currency,
               replace(coalesce(tax_country, shipping_address ->> 'country_code'), 'UK', 'GB') AS country_code,
               upper(coalesce(tax_region, shipping_address ->> 'region_code')) AS region_code,
               (tax_line #>> '{rate,percent}')::numeric AS percent, tax_line #> '{rate,category}' AS category,
               sum(coalesce((tax_line #>> '{net,amount}')::numeric, total - tax_total - included_tax)) AS net,
               sum(coalesce((tax_line #>> '{amount,amount}')::numeric, tax_total + included_tax)) AS tax,
               count(*) AS orders
        FROM orders LEFT JOIN LATERAL
            jsonb_array_elements(CASE WHEN priced_subtotal = subtotal THEN price_details -> 'tax_lines' END)
                AS tax_lines (tax_line) ON true
        WHERE id >= $1 AND id < $2 AND created_at >= $3 AND created_at < $4
          AND status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')
        GROUP BY 1, 2, 3, 4, 5 ORDER BY 1, 2, 3, 4 DESC NULLS LAST, 5 LIMIT $5";
}

/// Sums the tax lines of the sold orders that were placed in a period, into at most `limit` rows.
pub async fn rows(db: &Connection, placed: Range<DateTime<Utc>>, limit: i64) -> Result<Vec<TaxReportRow>, Error> {
    let (first, last) = id_range(Some(placed.start), Some(placed.end));
    let rows = db.query(TAX_REPORT, &[&first, &last, &placed.start, &placed.end, &limit]).await?;
    rows.iter().map(row_from).collect()
}

fn row_from(row: &Row) -> Result<TaxReportRow, Error> {
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    let money = |column: &str| Money::from_decimal(row.get(column), currency).map_err(Error::internal);
    let (net, tax) = (money("net")?, money("tax")?);
    Ok(TaxReportRow {
        country_code: row.get("country_code"),
        region_code: row.get("region_code"),
        percent: row.get::<_, Option<Decimal>>("percent").and_then(Percent::from_decimal),
        category: row.get::<_, Option<Json<TaxCategory>>>("category").map(|Json(category)| category),
        net,
        tax,
        gross: net.plus(tax).map_err(Error::internal)?,
        orders: row.get("orders"),
    })
}
