//! Brings an order's refund ledger in line with its payment. It compares states, so events may be late, lost or doubled.

use std::collections::HashMap;

use database::Database;
use events::OrderId;
use orders_client::PaymentMethodKind;
use payments_client::{PaymentsApi, RefundStatus};
use service::{Caller, Error};
use uuid::Uuid;

use super::{Refund, RefundKind, Sale, repository};
use crate::saga::State;

/// The refunds of an order's payment, as read outside a transaction.
#[derive(Debug, Clone)]
pub struct PaymentView {
    /// The order's `refunds_revision` before the payment was read.
    pub(super) revision: i64,
    /// The token of the order's row in `sale_checks` before the payment was read.
    pub(super) check: Option<Uuid>,
    pub(super) refunds: Vec<payments_client::Refund>,
}

impl PaymentView {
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
        for payment in payments.payments_of_orders(&caller.with_idempotency_key(None), ids).await? {
            if let Some(view) = views.get_mut(&payment.order_id) {
                view.refunds = payment.refunds;
            }
        }
        Ok(views)
    }
}

impl Sale {
    /// Takes over the statuses of known refunds, and adds those that started in the payments service. Call it before
    /// any other change. If nothing is left to wait for, [`Sale::save`] ends the order's check.
    ///
    /// Returns `false`, and changes nothing, if the ledger has changed since the view was read.
    pub fn sync(&mut self, view: &PaymentView) -> bool {
        if view.revision != self.refunds_revision {
            return false;
        }
        if !self.was_confirmed {
            // A refund can overtake the confirmation.
            self.changes.finished_check = view.check.filter(|_| self.state != State::InventoryReserved);
            return true;
        }
        // Known refunds first: one that failed makes room for others.
        view.refunds.iter().for_each(|actual| self.follow(actual));
        let mut is_complete = true;
        for actual in view.refunds.iter().filter(|actual| actual.status != RefundStatus::Failed) {
            is_complete &= self.refunds.iter().any(|refund| refund.id == actual.id) || self.adopt(actual);
        }
        let pending = || self.refunds.iter().filter(|refund| refund.status == RefundStatus::Pending);
        let is_unknown = |refund: &&Refund| view.refunds.iter().all(|actual| actual.id != refund.id);
        let unknown = pending().filter(|refund| refund.kind == RefundKind::Items).filter(is_unknown);
        self.changes.unknown_refunds = unknown.map(|refund| refund.id).collect();
        let is_pending = pending().next().is_some();
        if is_complete && !is_pending && self.unconfirmed_restocks().is_empty() {
            self.changes.finished_check = view.check;
        } else {
            // A refund that fails has no event.
            self.changes.needs_check |= view.check.is_none();
            let is_transfer = self.order.payment_method_kind == PaymentMethodKind::BankTransfer;
            self.changes.waits_for_staff = is_transfer && is_complete && !self.has_pending_requests();
        }
        true
    }

    /// Returns whether [`Sale::sync`] found a request that the payments or products service has not processed.
    pub fn has_pending_requests(&self) -> bool {
        !self.changes.unknown_refunds.is_empty() || !self.unconfirmed_restocks().is_empty()
    }

    /// Publishes the unanswered requests again. Call it after [`Sale::sync`].
    pub fn ask_again(&mut self) {
        let unknown = self.refunds.iter().filter(|refund| self.changes.unknown_refunds.contains(&refund.id));
        let requests: Vec<_> = unknown.map(|refund| self.request_for(refund)).collect();
        requests.iter().for_each(|request| self.publish(request));
        let request = self.restock_request();
        if !request.lines.is_empty() {
            self.publish(&request);
        }
    }

    /// Adds a refund that started in the payments service. Returns `false` if it does not fit: payments will then refuse
    /// a pending refund by line, which makes room.
    fn adopt(&mut self, actual: &payments_client::Refund) -> bool {
        let Some(shares) = pricing::refunds::split(actual.amount, &self.balances()) else { return false };
        let refund = self.new_refund(actual.id, RefundKind::Amount, shares);
        self.refunds.push(Refund { reason: Some(actual.reason.clone()), created_at: actual.created_at, ..refund });
        self.changes.refunds.insert(actual.id);
        self.follow(actual);
        true
    }

    /// Moves a known refund to its status in the payments service. `Failed` is final.
    fn follow(&mut self, actual: &payments_client::Refund) {
        let Some(refund) = self.refunds.iter_mut().find(|refund| refund.id == actual.id) else { return };
        if refund.status == actual.status || refund.status == RefundStatus::Failed {
            return;
        }
        refund.status = actual.status;
        // The day of the payments service's time may have ended. Only a refund from before the upgrade keeps that time.
        let at = if self.copied_at.is_some_and(|at| actual.updated_at < at) { actual.updated_at } else { self.now };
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
        if refund.kind == RefundKind::Amount {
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
