//! SQL for the summaries and tags of orders.

use database::audit::Subject;
use database::{Connection, Error, Row, Transaction};
use domain::{OrderId, UserId};
use json::Json;
use orders_client::summaries::{OrderSummary, TagOrders};

use crate::record::repository::{payment_status, variant};

database::statements! {
    SUMMARIES = concat!("SELECT id, user_id, ", payment_status!(), " AS payment_status,
            coalesce((SELECT tags FROM order_tags WHERE order_id = orders.id), '{}') AS tags,
            (SELECT jsonb_build_object('id', id, 'name', name, 'order_count', order_count,
                        'email', CASE WHEN email LIKE '%@%' THEN email ELSE '' END) FROM customers
             WHERE id = (SELECT customer_id FROM customer_users WHERE user_id = orders.user_id)) AS customer
        FROM orders WHERE id = ANY ($1)");
    TAG_ORDERS = "INSERT INTO order_tags AS known (order_id, tags, keys)
        SELECT id, changed_tags($2, $3), tag_keys(changed_tags($2, $3)) FROM orders WHERE id = ANY ($1) ORDER BY id
        ON CONFLICT (order_id) DO UPDATE
        SET tags = changed_tags(known.tags || $2, $3), keys = tag_keys(changed_tags(known.tags || $2, $3))
        RETURNING order_id, (SELECT saga_correlation_id FROM orders WHERE id = order_id) AS correlation_id";
}

/// Loads the summaries of the orders that exist. If `owner` is given, only of those users'.
pub async fn of_orders(db: &Connection, ids: &[OrderId], owner: Option<&[UserId]>) -> Result<Vec<OrderSummary>, Error> {
    let summary = |row: &Row| OrderSummary {
        order_id: row.get("id"),
        payment_status: variant(row, "payment_status"),
        tags: row.get("tags"),
        customer: row.get::<_, Option<Json<_>>>("customer").map(|Json(customer)| customer),
    };
    let is_visible = |row: &&Row| owner.is_none_or(|owner| owner.contains(&row.get("user_id")));
    Ok(db.query_by_keys(SUMMARIES, ids).await?.iter().filter(is_visible).map(summary).collect())
}

/// Changes tags. Returns the orders that exist.
pub async fn tag(tx: &Transaction, input: &TagOrders) -> Result<Vec<Subject>, Error> {
    let rows = tx.query(TAG_ORDERS, &[&input.order_ids, &trimmed(&input.add), &trimmed(&input.remove)]).await?;
    Ok(rows.iter().map(|row| Subject::of_saga(row.get("order_id"), row.get("correlation_id"))).collect())
}

/// Returns tags without surrounding spaces.
pub fn trimmed(tags: &[String]) -> Vec<&str> {
    tags.iter().map(|tag| tag.trim()).collect()
}
