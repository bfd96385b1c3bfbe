//! Brings an order's refund ledger and balance in line with its payments. It compares states, so events may be late,
//! lost or doubled.

use std::collections::HashMap;

use database::Database;
use domain::{Money, OrderId, payment_method};
use orders_client::PaymentMethodKind;
use payments_client::accounts::{OrderAccount, account_of, refunds_of_sale};
use payments_client::{PaymentsApi, RefundOrigin, RefundStatus};
use pricing::refunds::{Balance, Share, split};
use service::{Caller, Error};
use uuid::Uuid;

use super::{Refund, RefundKind, Sale, repository};
use crate::Orders;
use crate::checkout::saga::State;
use crate::record::model::not_found;

/// The refunds and the account of an order's payments, as read outside a transaction.
#[derive(Debug, Clone, Default)]
pub struct PaymentView {
    /// The order's `refunds_revision` before the payment was read.
    pub(super) revision: i64,
    /// The token of the order's row in `sale_checks` before the payment was read.
    pub(super) check: Option<Uuid>,
    /// Each refund of the sale, with its offset.
    pub(super) refunds: Vec<(payments_client::Refund, Money)>,
    pub(super) account: Option<OrderAccount>,
    /// The most that an open card hold pays.
    pub(super) hold: Option<Money>,
    /// Whether the capture of that hold has begun.
    pub(super) is_capturing: bool,
    pub(super) hold_lost: bool,
    /// Whether staff must send a pending refund.
    pub(super) has_refund_due: bool,
    /// The balance of the gift cards that the order sold, if it was read.
    pub(super) unspent_gift_cards: Option<Money>,
}

impl PaymentView {
    /// Returns whether [`PaymentView::for_refund`] found that the order sells gift cards.
    pub fn sells_gift_cards(&self) -> bool {
        self.unspent_gift_cards.is_some()
    }

    /// Reads the payments of up to [`payments_client::MAX_ORDERS`] orders. `caller` must be an admin or a service.
    /// Unknown orders are omitted.
    pub async fn fetch(
        database: &Database,
        payments: &dyn PaymentsApi,
        caller: &Caller,
        ids: &[OrderId],
    ) -> Result<HashMap<OrderId, PaymentView>, Error> {
        let db = database.read().await?;
        let mut views = repository::empty_views(&db, ids).await?;
        drop(db);
        let mut all = payments.payments_of_orders(&caller.with_idempotency_key(None), ids).await?;
        for (id, view) in &mut views {
            let own: Vec<_> = all.extract_if(.., |payment| payment.order_id == *id).collect();
            let manual = own.iter().filter(|payment| payment_method::is_manual(&payment.payment_method));
            view.has_refund_due = manual.flat_map(|it| &it.refunds).any(|it| it.status == RefundStatus::Pending);
            (view.refunds, view.account) = (refunds_of_sale(&own), account_of(&own).cloned());
            let Some((checkout, account)) = own.first().zip(view.account.as_ref()) else { continue };
            view.hold_lost = checkout.has_lost_hold();
            if let Some(hold) = checkout.open_hold() {
                let can_grow = !hold.capturing && hold.amount == account.balance_due;
                (view.hold, view.is_capturing) =
                    (Some(if can_grow { checkout.amount } else { hold.amount }), hold.capturing);
            }
        }
        Ok(views)
    }

    /// Reads the payments of one order, and the gift cards that it sold.
    ///
    /// Errors: `order_not_found`.
    pub async fn for_refund(
        orders: &Orders,
        payments: &dyn PaymentsApi,
        caller: &Caller,
        id: OrderId,
    ) -> Result<PaymentView, Error> {
        let view =
            PaymentView::fetch(&orders.database, payments, caller, &[id]).await?.remove(&id).ok_or_else(not_found)?;
        let order = orders.by_id.find(id).await?.ok_or_else(not_found)?;
        Ok(PaymentView { unspent_gift_cards: orders.unspent_gift_cards(&order).await?, ..view })
    }
}

impl Sale {
    /// Takes over the statuses of known refunds, and adds those that started in the payments service. Call it before
    /// any other change. If nothing is left to wait for, [`Sale::save`] ends the order's check.
    ///
    /// Returns `false`, and changes nothing, if the ledger has changed since the view was read.
    pub fn sync(&mut self, view: &PaymentView) -> bool {
        self.unspent_gift_cards = view.unspent_gift_cards;
        if view.revision != self.refunds_revision {
            return false;
        }
        // A refund that is new to the ledger may be older than the payment of the balance.
        let due = self.order.unpaid();
        self.follow_account(view);
        if !self.was_confirmed {
            // After a short transfer, the order can wait for days.
            self.changes.waits_for_staff = self.order.awaiting_payment && view.account.is_some();
            // A refund can overtake the confirmation.
            self.changes.finished_check = view.check.filter(|_| self.state != State::InventoryReserved);
            return true;
        }
        // Known refunds first: one that failed makes room for others.
        view.refunds.iter().for_each(|(actual, offset)| self.follow(actual, *offset));
        let mut is_complete = !self.awaits_capture(view);
        for (actual, offset) in view.refunds.iter().filter(|(actual, _)| actual.status != RefundStatus::Failed) {
            is_complete &= self.refunds.iter().any(|refund| refund.id == actual.id) || self.adopt(actual, *offset, due);
        }
        let is_pending = self.refunds.iter().any(|refund| refund.status == RefundStatus::Pending);
        if is_complete && !is_pending && !self.has_pending_requests() {
            self.changes.finished_check = view.check;
        } else {
            // A refund that fails has no event.
            self.changes.needs_check |= view.check.is_none();
            let is_transfer = self.order.payment_method_kind == PaymentMethodKind::BankTransfer;
            self.changes.waits_for_staff =
                (is_transfer || view.has_refund_due) && is_complete && !self.has_pending_requests();
        }
        true
    }

    /// Returns whether [`Sale::sync`] found a request that the payments or products service has not processed.
    pub fn has_pending_requests(&self) -> bool {
        self.changes.has_unknown_edit
            || !self.changes.unknown_refunds.is_empty()
            || !self.unconfirmed_restocks().is_empty()
    }

    /// Returns whether goods have left while the payments service knows of no reason to capture the order's hold.
    pub fn awaits_capture(&self, view: &PaymentView) -> bool {
        view.hold.is_some() && !view.is_capturing && self.state.is_sold() && self.state != State::Confirmed
    }

    /// Publishes the unanswered requests again. Call it after [`Sale::sync`].
    pub fn ask_again(&mut self) {
        let unknown = self.refunds.iter().filter(|refund| self.changes.unknown_refunds.contains(&refund.id));
        let requests: Vec<_> = unknown.map(|refund| self.request_for(refund)).collect();
        requests.iter().for_each(|request| self.publish(request));
        // A refund request carries the total itself.
        if self.changes.has_unknown_edit && requests.is_empty() {
            self.repeat_total();
        }
        let request = self.restock_request();
        if !request.lines.is_empty() {
            self.publish(&request);
        }
    }

    /// Finds the requests that payments has not processed. If there are none, its balance replaces the predicted one.
    fn follow_account(&mut self, view: &PaymentView) {
        let requested =
            self.refunds.iter().filter(|it| it.status == RefundStatus::Pending && it.kind == RefundKind::Items);
        let unknown = requested.map(|it| it.id).filter(|id| view.refunds.iter().all(|(actual, _)| actual.id != *id));
        self.changes.unknown_refunds = unknown.collect();
        let has_grown = !self.shipping_edits.is_empty()
            || self.order.items.iter().any(|item| item.edit_id.is_some() && !item.line_total.is_zero());
        let is_behind = view.account.as_ref().is_none_or(|account| account.billed.minor() < self.order.total.minor());
        self.changes.has_unknown_edit = has_grown && is_behind;
        let Some(account) = view.account.as_ref().filter(|_| !is_behind && self.changes.unknown_refunds.is_empty())
        else {
            return;
        };
        if self.state.is_sold() {
            self.hold = view.hold;
            if !std::mem::replace(&mut self.order.hold_lost, view.hold_lost) && view.hold_lost {
                self.note("HoldLost", None);
            }
        }
        // The saga clears the balance when it confirms a paid order, or ends one.
        if self.state.is_sold() || self.state == State::InventoryReserved && !account.balance_due.is_zero() {
            self.set_balance(account.balance_due);
        }
    }

    /// Adds a refund that started in the payments service. Returns `false` if it does not fit: payments will then refuse
    /// a pending refund by line, which makes room.
    fn adopt(&mut self, actual: &payments_client::Refund, offset: Money, due: Money) -> bool {
        let shares = self.split_part(actual).or_else(|| self.split_plain(actual.amount, due));
        let Some(shares) = shares else { return false };
        let refund = self.new_refund(actual.id, RefundKind::Amount, shares);
        self.refunds.push(Refund {
            reason: Some(actual.reason.clone()),
            // Its shares follow from the ledger as it is now.
            created_at: if actual.was_found_late() { actual.updated_at } else { actual.created_at },
            part_of: actual.part_of,
            ..refund
        });
        self.changes.refunds.insert(actual.id);
        self.changes.has_new_amounts |= !self.predates_ledger(actual);
        self.follow(actual, offset);
        true
    }

    /// Splits the surviving part of a failed refund over that refund's lines, so that a new attempt pays only the rest.
    fn split_part(&self, actual: &payments_client::Refund) -> Option<Vec<Share>> {
        let failed = self.refunds.iter().find(|refund| Some(refund.id) == actual.part_of)?;
        let (balances, nothing) = (self.balances(), Share::zero(actual.amount.currency()));
        let weights = Vec::from_iter(failed.parts.iter().map(|part| Balance { paid: part.share, refunded: nothing }));
        let mut shares = vec![nothing; balances.len()];
        for (part, share) in failed.parts.iter().zip(split(actual.amount, &weights)?) {
            shares[part.position] = balances[part.position].part(share.gross)?;
        }
        Some(shares)
    }

    /// Splits a plain amount. What exceeds the paid goods falls on gift card lines, as the payments service takes it
    /// off the cards.
    fn split_plain(&self, amount: Money, due: Money) -> Option<Vec<Share>> {
        let (mut goods, mut cards) = (self.balances(), self.balances());
        for (position, (good, card)) in goods.iter_mut().zip(&mut cards).enumerate() {
            let left_out = if self.is_gift_card_at(position) { good } else { card };
            left_out.refunded = left_out.paid;
        }
        let currency = amount.currency();
        let left = |parts: &[Balance]| Share::sum(currency, parts.iter().map(Balance::rest)).gross.minor();
        let paid_goods = (left(&goods) - due.minor()).max(0);
        let on_cards = Money::from_minor((amount.minor() - paid_goods).clamp(0, left(&cards)), currency).ok()?;
        let shares = split(amount.minus(on_cards).ok()?, &goods)?.into_iter().zip(split(on_cards, &cards)?);
        Some(shares.map(|(good, card)| Share::sum(currency, [good, card])).collect())
    }

    /// Returns whether a refund last changed before the upgrade that entered the sale in the books.
    fn predates_ledger(&self, actual: &payments_client::Refund) -> bool {
        self.copied_at.is_some_and(|at| actual.updated_at < at)
    }

    /// Moves a known refund to its status in the payments service. `Failed` is final.
    fn follow(&mut self, actual: &payments_client::Refund, offset: Money) {
        let is_old = self.predates_ledger(actual);
        let Some(refund) = self.refunds.iter_mut().find(|refund| refund.id == actual.id) else { return };
        if std::mem::replace(&mut refund.offset, offset) != offset {
            self.changes.refunds.insert(refund.id);
        }
        if refund.status == actual.status || refund.status == RefundStatus::Failed {
            return;
        }
        refund.status = actual.status;
        // The day of the payments service's time may have ended. Only a refund from before the upgrade keeps that time.
        let at = if is_old { actual.updated_at } else { self.now };
        let had_succeeded = refund.succeeded_at.is_some();
        let is_settled = match actual.status {
            RefundStatus::Pending => false,
            RefundStatus::Succeeded => {
                refund.succeeded_at.get_or_insert(at);
                !had_succeeded
            }
            RefundStatus::Failed => {
                (refund.failed_at, refund.failure_reason) = (Some(at), actual.failure_reason.clone());
                had_succeeded
            }
        };
        let refund = refund.clone();
        self.changes.refunds.insert(refund.id);
        self.changes.has_settled_refunds |= is_settled;
        self.changes.has_new_amounts |= !is_old && !refund.paid_out().is_zero();
        if refund.kind == RefundKind::Amount {
            // A chargeback is the customer's own doing, and may be contested. Weeks later, an email about a refund would
            // read like a second one.
            let is_silent = actual.origin == RefundOrigin::Dispute || actual.was_found_late();
            if is_silent && is_settled {
                self.changes.silent_refunds.push(refund.id);
            }
            // A part of a refund by line has had its email.
            let is_emailed = !is_silent && !is_old && actual.part_of.is_none();
            if is_emailed && is_settled && refund.status == RefundStatus::Succeeded && self.state.is_sold() {
                self.changes.plain_refunds.push(refund.id);
            }
            return;
        }
        if is_settled {
            self.publish(&self.items_refunded(&refund));
        }
        if refund.status == RefundStatus::Failed {
            for part in refund.parts.iter().filter(|part| part.product_id.is_some()) {
                self.lines[part.position].units.fail_refund(part.share.quantity);
                self.changes.has_new_units = true;
            }
            self.note("ItemRefundFailed", None);
        }
    }
}
