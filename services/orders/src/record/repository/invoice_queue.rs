//! The queue of orders that need an invoice or a credit note. Other groups fill it, and accounting empties it.

use database::Command;
use events::OrderId;
use shop_settings::{InvoiceTiming, Shop};

use crate::OrdersConfig;
use crate::record::occasions::Occasion;

database::statements! {
    /// DO UPDATE locks an existing row, so that the worker cannot take it before this transaction's changes are visible.
    QUEUE_INVOICES = "INSERT INTO invoices_due AS due (order_id, reasons)
        SELECT DISTINCT order_id, ARRAY[$2::text] FROM unnest($1::uuid[]) AS queued (order_id) ORDER BY order_id
        ON CONFLICT (order_id) DO UPDATE
        SET reasons = array_remove(due.reasons, $2::text) || excluded.reasons, next_attempt_at = now()";
}

/// Why an order is in the queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, events::Named)]
pub enum Reason {
    /// It gets an invoice.
    Invoice,
    /// It was confirmed.
    Confirmation,
    /// Its first parcel was shipped, or it has nothing to ship.
    Shipment,
    /// A refund succeeded or was reversed, or an edit added lines. Only an invoiced order gets a document for it.
    Refund,
    /// Staff marked it as a test, so a credit note cancels its real invoices.
    Test,
}

impl Reason {
    /// Applies the invoice settings; `None` if no document follows. Without settings, the decision is left to the worker.
    pub fn decided(self, shop: Option<&Shop>) -> Option<Reason> {
        let (timing, shop) = match (self, shop) {
            (Reason::Invoice | Reason::Refund | Reason::Test, _) | (_, None) => return Some(self),
            (Reason::Confirmation, Some(shop)) => (InvoiceTiming::Confirmation, shop),
            (Reason::Shipment, Some(shop)) => (InvoiceTiming::Shipment, shop),
        };
        (shop.invoices.timing == timing && shop.issues_invoices()).then_some(Reason::Invoice)
    }

    /// Returns the occasion to announce if the order gets its invoice for this reason.
    pub fn occasion(self, shop: &Shop) -> Option<Occasion> {
        (self.decided(Some(shop)) == Some(Reason::Invoice)).then_some(Occasion::Invoicing)
    }
}

/// Builds the command that queues these orders for the worker; `None` if `reason` leads to no document.
pub fn queue<'a>(config: &OrdersConfig, orders: &[OrderId], reason: Reason) -> Option<Command<'a>> {
    if orders.is_empty() || !config.issues_invoices {
        return None;
    }
    Some(insert(orders, reason.decided(config.shop.loaded().as_deref())?))
}

/// Builds the command that queues orders.
pub fn insert<'a>(orders: &[OrderId], reason: Reason) -> Command<'a> {
    Command::new(QUEUE_INVOICES).with(orders.to_vec()).with(reason.as_str())
}
