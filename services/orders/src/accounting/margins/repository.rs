//! SQL for the sold lines of a period.

use chrono::{DateTime, Utc};
use database::{Connection, Row};
use domain::Currency;
use json::Json;
use products_client::costs::CostKey;
use service::Error;
use uuid::Uuid;

use super::model::SoldLine;
use crate::accounting::books::model::Period;
use crate::accounting::books::repository::{is_counted, is_revenue};

database::statements! {
    /// The lines of the 1,000 sales after `($1, $4)`, or one empty row for a sale without any. A pending refund counts,
    /// because its units are restocked already. Orders without a breakdown have their included tax split by amount.
    SOLD_LINES = concat!("SELECT sold_at, order_id, currency::text AS currency, rate, line.*
        FROM (SELECT sold_at, order_id, currency, gift_card_products,
                  (SELECT payload #> '{vat,exchange_rate}' FROM saga_states
                   WHERE order_id = sales.order_id AND sales.currency <> $5::text) AS rate
              FROM sales WHERE (sold_at, order_id) > ($1, $4) AND sold_at < $2 AND ", is_counted!(), "
              ORDER BY sold_at, order_id LIMIT (SELECT 1000)) AS sale
        LEFT JOIN LATERAL (
            SELECT product_id, name, components, greatest(quantity - restocked - written_off, 0) AS units,
                coalesce((SELECT sold_at FROM sale_additions WHERE edit_id = i.edit_id), sale.sold_at) AS added_at,
                coalesce(CASE WHEN o.priced_subtotal = o.subtotal THEN i.gross - i.tax END,
                         round(price * quantity * (1 - o.included_tax / nullif(o.total, 0)), 4), 0)
                - (SELECT coalesce(sum((SELECT gross - tax FROM order_refund_parts
                                        WHERE refund_id = refund.id AND position = i.nth AND product_id IS NOT NULL)), 0)
                   FROM order_refunds AS refund WHERE order_id = o.id AND status <> 'failed') AS net
            FROM orders o, (SELECT *, row_number() OVER (ORDER BY id) - 1 AS nth
                            FROM order_items WHERE order_id = sale.order_id) AS i
            WHERE o.id = sale.order_id AND o.status <> 'CANCELLED' AND ", is_revenue!(), " OFFSET 0) AS line ON true
        ORDER BY sold_at, order_id");
}

/// The time and order id of a sale.
type Position = (DateTime<Utc>, Uuid);

/// Reads the lines of the next sales, and the position of the last sale if there was one.
pub(super) async fn page(
    db: &Connection,
    period: &Period,
    after: Position,
) -> Result<(Vec<SoldLine>, Option<Position>), Error> {
    let Period { end, shop, .. } = period;
    let rows = db.query(SOLD_LINES, &[&after.0, end, &shop.live, &after.1, &shop.currency.code()]).await?;
    let line = |row: &Row| {
        Ok(SoldLine {
            key: CostKey { product_id: row.get("product_id"), at: row.get("added_at") },
            name: row.get("name"),
            components: row.get::<_, Option<Json<_>>>("components").map(|Json(all)| all).unwrap_or_default(),
            units: row.get("units"),
            net: row.get("net"),
            currency: row.get::<_, &str>("currency").parse::<Currency>().map_err(Error::internal)?,
            rate: row.get::<_, Option<Json<_>>>("rate").map(|Json(rate)| rate),
        })
    };
    let lines = rows.iter().filter(|row| row.get::<_, Option<Uuid>>("product_id").is_some()).map(line);
    Ok((lines.collect::<Result<_, Error>>()?, rows.last().map(|row| (row.get("sold_at"), row.get("order_id")))))
}
