//! SQL that finds orders by an id, a number or the recipient's name.

use database::{Connection, Error, Row, ToSql};
use events::{OrderId, OrderStatus};
use orders_client::OrderFilter;

database::statements! {
    /// Each branch uses its own index.
    ABOUT = "SELECT id FROM orders WHERE id = $1
        UNION SELECT id FROM orders WHERE saga_correlation_id = $1
        UNION SELECT order_id FROM timeline WHERE event_id = $1";
    /// Every order answers to its short number too, because the previous release may have emailed it.
    NUMBERED = "SELECT order_id AS id FROM order_keys WHERE number = $1
        UNION SELECT order_id FROM order_keys WHERE right(order_id::text, 8) = lower($1)";
    /// `MATERIALIZED` and `OFFSET 0` fix the plan: the name index first, then one lookup per match until the page is
    /// full. Otherwise the planner reads all orders, newest first, to find a rare name.
    ADDRESSED = concat!("WITH matches AS MATERIALIZED (SELECT order_id FROM order_keys WHERE recipient @@ name_query($1))
        SELECT wanted.id
        FROM (SELECT order_id FROM matches
              WHERE ($2::uuid IS NULL OR order_id < $2) AND ($3::uuid[] IS NULL OR order_id = ANY ($3))
              ORDER BY order_id DESC) AS newest
        CROSS JOIN LATERAL (SELECT id, user_id, status, test, created_at, ", awaiting_payment!(), " AS is_awaiting
                            FROM orders WHERE id = order_id OFFSET 0) AS wanted
        WHERE ($4::uuid IS NULL OR user_id = $4) AND ($5::text IS NULL OR status = $5)
          AND ($6::timestamptz IS NULL OR created_at >= $6) AND ($7::timestamptz IS NULL OR created_at < $7)
          AND ($9::boolean IS NULL OR is_awaiting = $9) AND ($10::boolean IS NULL OR test = $10)
        ORDER BY order_id DESC LIMIT $8");
}

/// Returns the ids to which `about`, `number` and `recipient` together limit a page; `None` if none of them is set.
pub async fn candidates(
    db: &Connection,
    filter: &OrderFilter,
    after: Option<OrderId>,
    rows: i64,
) -> Result<Option<Vec<OrderId>>, Error> {
    let ids = |rows: Vec<Row>| rows.iter().map(|row| row.get("id")).collect::<Vec<OrderId>>();
    let mut found: Option<Vec<OrderId>> = None;
    if let Some(id) = &filter.about {
        found = Some(ids(db.query(ABOUT, &[id]).await?));
    }
    if let Some(number) = &filter.number {
        let mut numbered = ids(db.query(NUMBERED, &[&number.as_str()]).await?);
        numbered.retain(|id| found.as_ref().is_none_or(|found| found.contains(id)));
        found = Some(numbered);
    }
    if let Some(name) = &filter.recipient {
        let status = filter.status.map(OrderStatus::as_str);
        let parameters: [&(dyn ToSql + Sync); 10] = [
            name,
            &after,
            &found,
            &filter.user_id,
            &status,
            &filter.from,
            &filter.to,
            &rows,
            &filter.awaiting_payment,
            &filter.test,
        ];
        return Ok(Some(ids(db.query(ADDRESSED, &parameters).await?)));
    }
    Ok(found)
}
