//! SQL that finds the orders of a tracking file.

use std::collections::HashMap;

use database::{Connection, Error, Row};
use domain::OrderId;

database::statements! {
    TO_TRACK = "SELECT number, found.* FROM order_keys k, LATERAL (
            SELECT id, test, shipping_address ->> 'full_name' AS recipient,
                status = 'CONFIRMED' AND (SELECT bool_or(shipped + cancelled < quantity) FROM order_items WHERE order_id = orders.id) AS is_shippable,
                (SELECT bool_or(withdrawal_id IS NOT NULL AND status = 'REQUESTED') FROM returns WHERE order_id = orders.id) IS TRUE AS is_withdrawn,
                (SELECT bool_or(status <> 'failed') FROM order_refunds WHERE order_id = orders.id) IS TRUE AS has_refund,
                array_remove(ARRAY(SELECT tracking ->> 'number' FROM fulfillments WHERE order_id = orders.id AND cancelled_at IS NULL
                                   UNION SELECT tracking ->> 'number' FROM parcels WHERE order_id = orders.id), NULL) AS tracking_numbers
            FROM orders WHERE id = k.order_id OFFSET 0) AS found
        WHERE number = ANY ($1)";
}

/// The order state that a tracking row is checked against.
pub struct Candidate {
    pub id: OrderId,
    pub test: bool,
    pub recipient: Option<String>,
    pub is_shippable: bool,
    pub is_withdrawn: bool,
    pub has_refund: bool,
    pub tracking_numbers: Vec<String>,
}

/// Finds orders by their exact numbers.
pub async fn by_number(db: &Connection, numbers: &[String]) -> Result<HashMap<String, Candidate>, Error> {
    let candidate = |row: &Row| Candidate {
        id: row.get("id"),
        test: row.get("test"),
        recipient: row.get("recipient"),
        is_shippable: row.get("is_shippable"),
        is_withdrawn: row.get("is_withdrawn"),
        has_refund: row.get("has_refund"),
        tracking_numbers: row.get("tracking_numbers"),
    };
    Ok(db.query_by_keys(TO_TRACK, numbers).await?.iter().map(|row| (row.get("number"), candidate(row))).collect())
}
