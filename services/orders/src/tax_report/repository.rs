//! SQL of the tax report.

use database::{Connection, Row};
use events::{Currency, Money, Percent, TaxCategory};
use orders_client::tax_report::TaxReportRow;
use rust_decimal::Decimal;
use service::Error;

use crate::books::model::Period;
use crate::books::repository::{is_counted, refund_movements};

database::statements! {
    /// An order without valid tax lines counts as one line without a rate.
    TAX_REPORT = concat!("SELECT currency::text AS currency, country_code, region_code, percent, category,
               sum(net) AS net, sum(tax) AS tax, sum(orders) AS orders
        FROM (
            SELECT currency, country_code, region_code, (tax_line #>> '{rate,percent}')::numeric AS percent,
                   CASE tax_line #>> '{rate,category}'
                       WHEN 'standard' THEN 'S' WHEN 'zero' THEN 'Z' WHEN 'exempt' THEN 'E' WHEN 'export' THEN 'G' END
                       AS category,
                   coalesce((tax_line #>> '{net,amount}')::numeric, total - tax) AS net,
                   coalesce((tax_line #>> '{amount,amount}')::numeric, tax) AS tax, 1 AS orders
            FROM sales LEFT JOIN LATERAL jsonb_array_elements(tax_lines) AS lines (tax_line) ON true
            WHERE sold_at >= $1 AND sold_at < $2 AND ", is_counted!(), "
            UNION ALL
            SELECT currency, country_code, region_code, tax_percent, tax_category, sign * (gross - tax), sign * tax, 0
            FROM ", refund_movements!(), "
            CROSS JOIN LATERAL (
                SELECT currency, tax_percent, tax_category, gross, tax FROM order_refund_parts
                WHERE refund_id = movement.id AND gross > 0 OFFSET 0) AS part) AS entry
        GROUP BY 1, 2, 3, 4, 5 ORDER BY 1, 2, 3, 4 DESC NULLS LAST, 5 LIMIT $4");
}

/// Sums the tax lines of a period's sales, minus its refunds, into at most `limit` rows.
pub async fn rows(db: &Connection, period: &Period, limit: i64) -> Result<Vec<TaxReportRow>, Error> {
    let rows = db.query(TAX_REPORT, &[&period.start, &period.end, &period.shop.live, &limit]).await?;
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
        category: row.get::<_, Option<&str>>("category").and_then(TaxCategory::from_code),
        net,
        tax,
        gross: net.plus(tax).map_err(Error::internal)?,
        orders: row.get("orders"),
    })
}
