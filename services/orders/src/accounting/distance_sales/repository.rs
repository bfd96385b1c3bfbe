//! SQL of the sales to consumers in other EU states.

use addresses::{EU_STATES, NORTHERN_IRELAND};
use chrono::{Datelike, TimeZone, Utc};
use database::{Connection, Row};
use domain::Currency;
use rust_decimal::Decimal;
use service::Error;
use shop_settings::Shop;

use crate::accounting::books::repository::{is_counted, is_revenue};

database::statements! {
    /// Edits and refunds count in the year of their sale. The two years begin at `$1` and `$4`, and `$2` has the other states.
    /// An amount whose rate names no place of its own counts like the rest of its sale.
    DISTANCE_SALES = concat!("SELECT sold_at < $4 AS is_last_year,
               coalesce(exchange ->> 'currency', currency::text) AS currency,
               round(sum(net / coalesce((exchange ->> 'rate')::numeric, 1)), 2) AS net
        FROM sales, LATERAL (
            SELECT (SELECT payload #> '{vat,exchange_rate}' FROM saga_states
                    WHERE order_id = sales.order_id AND sales.currency <> 'EUR') AS exchange,
                   jsonb_path_query_array(tax_lines, '$[*].rate ? (!exists(@.owed_to))') AS own_rates
            OFFSET 0) AS sale, LATERAL (
            SELECT line -> 'rate' AS rate, coalesce((line #>> '{net,amount}')::numeric, net) AS net
            FROM (SELECT tax_lines, total - tax - gift_cards AS net
                  UNION ALL SELECT tax_lines, total - tax FROM sale_additions WHERE order_id = sales.order_id) AS sold
                LEFT JOIN LATERAL jsonb_array_elements(sold.tax_lines) AS lines (line) ON true
            UNION ALL
            SELECT part.* FROM order_refunds AS refund, LATERAL (
                SELECT tax_rate, tax - gross FROM order_refund_parts
                WHERE refund_id = refund.id AND ", is_revenue!(), " OFFSET 0) AS part
            WHERE order_id = sales.order_id AND succeeded_at IS NOT NULL AND failed_at IS NULL
            OFFSET 0) AS entry, LATERAL (
            SELECT CASE WHEN rate ? 'owed_to' THEN rate ELSE own_rates END AS rates,
                   country_code = ANY ($2) OR country_code || '-' || region_code = ANY ($2) AS is_abroad) AS supply
        WHERE sold_at >= $1 AND sold_at <= now() AND ", is_counted!(), "
          AND (is_abroad OR tax_lines @? '$[*].rate ? (exists(@.home_vat) || exists(@.owed_to))'
               OR order_id IN (SELECT order_id FROM sale_additions WHERE sold_at >= $1 AND sold_at <= now()))
          AND (rate ? 'home_vat'
               OR rate IS NULL AND rates @? '$[*].home_vat' AND NOT rates @? '$[*] ? (!exists(@.home_vat))'
               OR coalesce(rate #>> '{owed_to,country_code}' = ANY ($2), is_abroad)
                  AND (rates @? '$[*] ? (exists(@.reverse_charge) || @.category == \"export\")') IS NOT TRUE)
        GROUP BY 1, 2");
    /// The same for a former shop, whose orders have no VAT ID. One without tax counts as an export or a sale to a business.
    IMPORTED_DISTANCE_SALES = "SELECT placed_at < $3 AS is_last_year, currency::text,
               round(sum(greatest(total - refunded, 0) * (total - tax) / total), 2) AS net
        FROM imported_orders, LATERAL (SELECT (record #>> '{tax,amount}')::numeric AS tax) AS charged
        WHERE placed_at >= $1 AND is_sold AND tax > 0 AND total > tax
          AND coalesce(kept_country, imported_country(record)) = ANY ($2)
        GROUP BY 1, 2";
}

/// Sums this and the last calendar year without VAT, by year and currency. Sales with an exchange rate are converted.
pub async fn sums(db: &Connection, shop: &Shop) -> Result<Vec<(i32, Currency, Decimal)>, Error> {
    let home = shop.seller.vat_area().state_for_goods();
    let northern_ireland = (home != Some(NORTHERN_IRELAND)).then_some("GB-NIR");
    let abroad: Vec<_> = EU_STATES.into_iter().filter(|state| Some(*state) != home).chain(northern_ireland).collect();
    let year = Utc::now().with_timezone(&shop.time_zone).year();
    let start = |year| shop.time_zone.with_ymd_and_hms(year, 1, 1, 0, 0, 0).earliest().map(|at| at.to_utc());
    let sum = |row: &Row| {
        let currency = row.get::<_, &str>("currency").parse::<Currency>().map_err(Error::internal)?;
        Ok((year - i32::from(row.get::<_, bool>("is_last_year")), currency, row.get("net")))
    };
    let own = db.query(DISTANCE_SALES, &[&start(year - 1), &abroad, &shop.live, &start(year)]).await?;
    let imported = db.query(IMPORTED_DISTANCE_SALES, &[&start(year - 1), &abroad, &start(year)]).await?;
    own.iter().chain(&imported).map(sum).collect()
}
