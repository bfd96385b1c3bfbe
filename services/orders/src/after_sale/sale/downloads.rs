//! Decides which lines of a sale give access to files, and which the shopper can no longer withdraw from. No I/O.

use domain::Money;
use mail::Mail;
use orders_client::{ItemQuantity, OrderItem};
use payments_client::RefundStatus;
use shop_settings::Shop;

use super::{Refund, RefundKind, Sale};
use crate::checkout::emails;

impl Sale {
    /// Returns the lines whose files the customer can download now, in the order in which they were paid.
    pub fn downloadable(&self) -> Vec<&OrderItem> {
        if !self.state.is_sold() || self.changes.cancels_order || self.is_repaid() {
            return Vec::new();
        }
        let (balances, ranks) = (self.balances(), self.payment_ranks());
        // Refunds of plain amounts leave the balance as it is.
        let mut billed = Vec::from_iter(balances.iter().map(|balance| balance.paid.gross.minor()));
        for part in self.standing_refunds().filter(|it| it.kind == RefundKind::Items).flat_map(|it| &it.parts) {
            billed[part.position] -= part.share.gross.minor();
        }
        let is_open = |&at: &usize| {
            let (units, balance) = (self.lines[at].units, balances[at]);
            let later = ranks.iter().zip(&billed).filter(|(rank, _)| **rank > ranks[at]);
            // An edit's shipping is paid after its lines, and before those of the next edit.
            let shipping = self.shipping_edits.iter().rev().zip(billed.iter().rev());
            let shipping = shipping.filter(|(edit, _)| Some(**edit) >= self.order.items[ranks[at]].edit_id);
            self.order.amount_due().minor() <= later.map(|it| it.1).chain(shipping.map(|it| it.1)).sum::<i64>()
                && units.refunded + units.refund_failed < units.ordered
                && (balance.paid.gross.is_zero() || !balance.rest().gross.is_zero())
        };
        let mut open = Vec::from_iter((0..ranks.len()).filter(is_open));
        open.sort_by_key(|at| ranks[*at]);
        open.into_iter().map(|at| &self.order.items[at]).filter(|item| item.includes_files()).collect()
    }

    /// Returns each line's place in the order in which money pays them: the checkout, and then each edit. An edit's
    /// files that cost no more than its removed units take the place of those.
    fn payment_ranks(&self) -> Vec<usize> {
        let mut ranks: Vec<usize> = Vec::new();
        for added in self.order.items.chunk_by(|one, next| one.edit_id == next.edit_id) {
            let credit = added[0].edit_id.and_then(|id| self.refunds.iter().find(|it| it.edit_id == Some(id)));
            let removed = credit.iter().flat_map(|it| &it.parts).filter_map(|part| ranks.get(part.position));
            let (own, replaced) = (ranks.len(), removed.max().copied().unwrap_or(0));
            let files = added.iter().filter(|item| item.includes_files()).filter_map(|item| item.total);
            let is_even = files.map(Money::minor).sum::<i64>() <= credit.map_or(0, |it| it.amount.minor());
            ranks.extend(added.iter().map(|item| if is_even && item.includes_files() { replaced } else { own }));
        }
        ranks
    }

    /// Returns whether all money that arrived has gone back, other than by edits. A chargeback names no units.
    fn is_repaid(&self) -> bool {
        let left: i64 = self.balances().iter().map(|balance| balance.rest().gross.minor()).sum();
        left <= self.order.unpaid().minor()
            && self.standing_refunds().any(|it| it.edit_id.is_none() && !it.paid_out().is_zero())
    }

    fn standing_refunds(&self) -> impl Iterator<Item = &Refund> {
        self.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed)
    }

    /// Returns the downloads whose right of withdrawal has ended: the shopper consented, and has access.
    pub fn final_downloads(&self) -> Vec<&OrderItem> {
        let mut items = self.downloadable();
        items.retain(|item| self.order.download_consent_at.is_some() && item.takes_download_consent());
        items
    }

    /// Returns `items` without the [final downloads](Sale::final_downloads).
    pub fn withdrawable(&self, mut items: Vec<ItemQuantity>) -> Vec<ItemQuantity> {
        let excluded = self.final_downloads();
        items.retain(|it| excluded.iter().all(|item| item.id != Some(it.item_id)));
        items
    }

    /// Returns the email with the downloads, if the changes affect the balance or add lines. Its id follows from the
    /// download that opened last, so that only a further one sends it again.
    pub(super) fn downloads_email(&self, shop: &Shop) -> Option<Mail> {
        let (order, changes) = (&self.order, &self.changes);
        let items = (changes.has_new_balance || changes.has_new_lines).then(|| self.downloadable())?;
        let added_by = order.items.last().filter(|_| changes.has_new_lines).map(|item| item.edit_id);
        let newest = items.into_iter().filter(|item| item.download).max_by_key(|it| Some(it.edit_id) == added_by)?;
        Some(emails::downloads(order.id, newest.edit_id, order.user_id, shop.language(self.language)))
    }
}
