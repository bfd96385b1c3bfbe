//! Decides which lines of a sale give access to files, and which the shopper can no longer withdraw from. No I/O.

use events::payment_method;
use mail::Mail;
use orders_client::{ItemQuantity, OrderItem};
use pricing::refunds::Balance;
use shop_settings::Shop;

use super::Sale;
use crate::checkout::emails;

impl Sale {
    /// Returns the lines whose files the customer can download now.
    pub fn downloadable(&self) -> Vec<&OrderItem> {
        if self.order.balance_due.is_some() { Vec::new() } else { self.unrefunded_downloads() }
    }

    /// A refund of an amount, such as a chargeback, names no units, so the money counts as well.
    fn unrefunded_downloads(&self) -> Vec<&OrderItem> {
        let balances = self.balances();
        if !self.state.is_sold() || self.changes.cancels_order || is_repaid(&balances) {
            return Vec::new();
        }
        let lines = self.order.items.iter().zip(&self.lines).zip(balances.chunks(1));
        let kept = lines.filter(|((_, line), balance)| {
            line.units.refunded + line.units.refund_failed < line.units.ordered && !is_repaid(balance)
        });
        kept.map(|((item, _), _)| item).filter(|item| item.includes_files()).collect()
    }

    /// Returns the downloads whose right of withdrawal has ended: the shopper consented, and has had access.
    pub fn final_downloads(&self) -> Vec<&OrderItem> {
        let order = &self.order;
        let was_paid =
            order.balance_due.is_none() || order.edited && !payment_method::is_pay_later(order.payment_method_name());
        if order.download_consent_at.is_none() || !was_paid {
            return Vec::new();
        }
        self.unrefunded_downloads().into_iter().filter(|item| item.takes_download_consent()).collect()
    }

    /// Returns `items` without the [final downloads](Sale::final_downloads).
    pub fn withdrawable(&self, mut items: Vec<ItemQuantity>) -> Vec<ItemQuantity> {
        let excluded = self.final_downloads();
        items.retain(|it| excluded.iter().all(|item| item.id != Some(it.item_id)));
        items
    }

    /// Returns the email with the downloads, if the changes settle the balance or add lines. Its id follows from the
    /// newest download, so that only a further one sends it again.
    pub(super) fn downloads_email(&self, shop: &Shop) -> Option<Mail> {
        let (order, changes) = (&self.order, &self.changes);
        let items = (changes.has_new_balance || changes.has_new_lines).then(|| self.downloadable())?;
        let newest = items.into_iter().rfind(|item| item.download)?;
        Some(emails::downloads(order.id, newest.edit_id, order.user_id, shop.language(self.language)))
    }
}

/// Returns whether these parts cost something, and all of it was refunded.
fn is_repaid(parts: &[Balance]) -> bool {
    parts.iter().any(|part| !part.paid.gross.is_zero()) && parts.iter().all(|part| part.rest().gross.is_zero())
}
