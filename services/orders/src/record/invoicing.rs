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
    /// Applies the invoice settings; `None` if no document follows.
    pub fn decided(self, shop: &Shop) -> Option<Reason> {
        let timing = match self {
            Reason::Invoice | Reason::Refund | Reason::Test => return Some(self),
            Reason::Confirmation => InvoiceTiming::Confirmation,
            Reason::Shipment => InvoiceTiming::Shipment,
        };
        (shop.invoices.timing == timing && shop.issues_invoices()).then_some(Reason::Invoice)
    }

    /// Returns the occasion to announce if the order gets its invoice for this reason.
    pub fn occasion(self, shop: &Shop) -> Option<Occasion> {
        (self.decided(shop) == Some(Reason::Invoice)).then_some(Occasion::Invoicing)
    }
}
