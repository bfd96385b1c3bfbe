//! Personal data retention: erases the addresses, tracking information, staff notes and cancellation reason of old
//! orders. The orders themselves are kept, with the country and region that the tax report needs.

use database::{OldRows, Transaction};
use events::{OrderId, UserId};

use crate::Orders;

/// The statement that erases the orders which match a condition.
///
/// The saga snapshot gets a blank address rather than none, so that it still deserialises. Unfinished orders, and
/// those that wait for an invoice, keep their address until a later run. A confirmed order is finished once all its
/// units are cancelled.
macro_rules! forget {
    ($orders:expr) => {
        concat!("WITH page AS MATERIALIZED (
            SELECT id, CASE status
                    WHEN 'CONFIRMED' THEN (SELECT bool_or(cancelled < quantity) FROM order_items WHERE order_id = orders.id)
                    ELSE status NOT IN ('SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED') END IS NOT FALSE
                AND shipping_address IS NOT NULL
                OR EXISTS (SELECT FROM invoices_due WHERE order_id = orders.id) AS waits
            FROM orders
            WHERE ", $orders, "),
        forgotten AS (
            UPDATE orders SET shipping_address = NULL, billing_address = NULL, cancel_reason = NULL,
                tax_country = coalesce(tax_country, shipping_address ->> 'country_code'),
                tax_region = CASE WHEN tax_country IS NULL THEN shipping_address ->> 'region_code' ELSE tax_region END
            FROM page
            WHERE orders.id = page.id AND NOT page.waits
              AND (shipping_address IS NOT NULL OR billing_address IS NOT NULL OR cancel_reason IS NOT NULL)
              AND (status IN ('SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED') OR status = 'CONFIRMED'
                   AND (SELECT bool_and(cancelled = quantity) FROM order_items WHERE order_id = orders.id))
            RETURNING orders.id),
        arrived AS (
            DELETE FROM parcels USING page WHERE order_id = page.id AND NOT waits),
        untracked AS (
            UPDATE fulfillments SET tracking = NULL FROM page
            WHERE order_id = page.id AND NOT waits AND tracking IS NOT NULL),
        unnoted AS (
            DELETE FROM order_notes USING page WHERE order_id = page.id AND NOT waits),
        snapshots AS (
            UPDATE saga_states SET payload = (payload - 'email' - 'billing_address') || '{\"shipping_address\": {\"full_name\": \"\", \"line1\": \"\", \"city\": \"\", \"postal_code\": \"\", \"country_code\": \"ZZ\"}}'
            FROM forgotten WHERE order_id = forgotten.id),
        words AS (
            UPDATE timeline SET detail = NULL FROM forgotten
            WHERE order_id = forgotten.id AND event = 'OrderCancelled' AND detail IS NOT NULL)
        SELECT (SELECT id FROM page ORDER BY id DESC LIMIT 1) AS last,
               (SELECT id FROM page WHERE waits ORDER BY id LIMIT 1) AS waits,
               (SELECT count(*) FROM forgotten) AS done")
    };
}

database::statements! {
    FORGET = forget!(concat!("id > $1 AND id < ", database::first_id_days_ago!("$2"), " ORDER BY id LIMIT 1000"));
    FORGET_OF_USERS = forget!("user_id = ANY ($1)");
}

/// Erases the finished orders of these users. Returns an unfinished one, if they have any.
pub(crate) async fn erase_orders(tx: &Transaction, users: &[UserId]) -> Result<Option<OrderId>, database::Error> {
    Ok(tx.query_one(FORGET_OF_USERS, &[&users]).await?.get("waits"))
}

/// Creates the job that erases the addresses of orders placed more than `kept_days` days ago.
pub(crate) fn addresses(kept_days: i32) -> OldRows {
    OldRows::new(FORGET, kept_days)
}

impl Orders {
    /// Erases the addresses of old orders that are shipped or finished. Returns the number of orders changed.
    pub async fn forget_addresses(&self) -> Result<i64, service::Error> {
        self.addresses.scan(&self.database).await
    }
}
