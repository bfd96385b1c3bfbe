//! The queue of orders that need an invoice or a credit note. Other groups fill it, and accounting empties it.

use database::Command;
use domain::OrderId;

use crate::OrdersConfig;
use crate::record::invoicing::Reason;

database::statements! {
    /// DO UPDATE locks an existing row, so that the worker cannot take it before this transaction's changes are visible.
    QUEUE_INVOICES = "INSERT INTO invoices_due AS due (order_id, reasons)
        SELECT DISTINCT order_id, ARRAY[$2::text] FROM unnest($1::uuid[]) AS queued (order_id) ORDER BY order_id
        ON CONFLICT (order_id) DO UPDATE
        SET reasons = array_remove(due.reasons, $2::text) || excluded.reasons, next_attempt_at = now()";
}

/// Builds the command that queues these orders for the worker; `None` if `reason` leads to no document.
pub fn queue<'a>(config: &OrdersConfig, orders: &[OrderId], reason: Reason) -> Option<Command<'a>> {
    if orders.is_empty() || !config.issues_invoices {
        return None;
    }
    Some(insert(orders, reason.decided(&config.shop.get())?))
}

/// Builds the command that queues orders.
pub fn insert<'a>(orders: &[OrderId], reason: Reason) -> Command<'a> {
    Command::new(QUEUE_INVOICES).with(orders.to_vec()).with(reason.as_str())
}
