//! Decides whether a change of an order leads to an invoice or a credit note.

use shop_settings::{InvoiceTiming, Shop};

use crate::record::occasions::Occasion;

/// Why an order is in the queue of invoices.
#[derive(Debug, Clone, Copy, PartialEq, Eq, domain::Named)]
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
