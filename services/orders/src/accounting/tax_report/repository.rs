//! SQL of the tax report.

use database::{Connection, Row};
use domain::{Currency, Money, Percent, ReverseCharge, TaxCategory};
use orders_client::tax_report::TaxReportRow;
use rust_decimal::Decimal;
use service::Error;

use crate::accounting::books::model::Period;
use crate::accounting::books::repository::{is_counted, is_revenue, refund_movements, sold};

database::statements! {
    /// An order without valid tax lines counts as one line without a rate. A rate with components gives a row for each,
    /// split per sale or refund as in `TaxLine::per_tax`, so that the report agrees with the documents. Only the
    /// first has the net amount.
    TAX_REPORT = concat!("SELECT currency::text AS currency, coalesce(owed_to ->> 'country_code', country_code) AS country_code,
               CASE WHEN owed_to IS NULL THEN region_code ELSE owed_to ->> 'region_code' END AS region_code,
               coalesce(component.percent, entry.percent) AS percent, category, component.name,
               sum(CASE WHEN nth > 1 THEN 0 ELSE sign * net END) AS net, sum(sign * net) AS taxable,
               sum(sign * coalesce(component.tax, entry.tax)) AS tax, sum(orders) AS orders
        FROM (
            SELECT currency, country_code, region_code, (tax_line #>> '{rate,percent}')::numeric AS percent,
                   CASE coalesce(tax_line #>> '{rate,reverse_charge}', tax_line #>> '{rate,category}')
                       WHEN 'goods' THEN 'K' WHEN 'services' THEN 'AE'
                       WHEN 'standard' THEN 'S' WHEN 'zero' THEN 'Z' WHEN 'exempt' THEN 'E' WHEN 'export' THEN 'G' END
                       AS category,
                   tax_line #> '{rate,components}' AS components, tax_line #> '{rate,owed_to}' AS owed_to,
                   scale((tax_line #>> '{net,amount}')::numeric) AS digits,
                   coalesce((tax_line #>> '{net,amount}')::numeric, total - tax) AS net,
                   coalesce((tax_line #>> '{amount,amount}')::numeric, tax) AS tax, 1 AS sign, orders
            FROM ", sold!(), " LEFT JOIN LATERAL jsonb_array_elements(tax_lines) AS lines (tax_line) ON true
            WHERE total > 0 OR gift_cards = 0
            UNION ALL
            SELECT currency, country_code, region_code, percent, tax_category, components, owed_to,
                   CASE WHEN components IS NOT NULL THEN (SELECT scale((tax_lines #>> '{0,net,amount}')::numeric)
                                                          FROM sales WHERE order_id = movement.order_id) END,
                   net, tax, sign, 0
            FROM ", refund_movements!(), "
            CROSS JOIN LATERAL (
                SELECT currency, coalesce((tax_rate ->> 'percent')::numeric, tax_percent) AS percent, tax_category,
                       tax_rate -> 'components' AS components, tax_rate -> 'owed_to' AS owed_to,
                       sum(gross - tax) AS net, sum(tax) AS tax
                FROM order_refund_parts WHERE refund_id = movement.id AND gross > 0 AND ", is_revenue!(), " GROUP BY 1, 2, 3, 4, 5) AS part) AS entry
        LEFT JOIN LATERAL (
            SELECT name, percent, nth,
                   CASE WHEN nth = jsonb_array_length(components) THEN entry.tax ELSE least(entry.tax, sum(own) OVER upto) END
                       - least(entry.tax, sum(own) OVER upto - own) AS tax
            FROM (SELECT listed ->> 'name' AS name, (listed ->> 'percent')::numeric AS percent, nth,
                         round(entry.net * (listed ->> 'percent')::numeric * 0.01, digits) AS own
                  FROM jsonb_array_elements(components) WITH ORDINALITY AS list (listed, nth)) AS rounded
            WHERE components IS NOT NULL WINDOW upto AS (ORDER BY nth)) AS component ON true
        GROUP BY 1, 2, 3, 4, 5, 6 ORDER BY 1, 2, 3, 4 DESC NULLS LAST, 5, 6 LIMIT $4");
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
    let code: Option<&str> = row.get("category");
    let reverse_charge = code.and_then(ReverseCharge::from_code);
    Ok(TaxReportRow {
        country_code: row.get("country_code"),
        region_code: row.get("region_code"),
        percent: row.get::<_, Option<Decimal>>("percent").and_then(Percent::from_decimal),
        category: code.and_then(TaxCategory::from_code).or(reverse_charge.and(Some(TaxCategory::Exempt))),
        reverse_charge,
        name: row.get("name"),
        taxable: Some(money("taxable")?),
        net,
        tax,
        gross: net.plus(tax).map_err(Error::internal)?,
        orders: row.get("orders"),
    })
}
