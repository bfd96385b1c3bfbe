//! Payment reconciliation: finds confirmed orders without a capture, and failed or cancelled orders without a refund.
//!
//! Orders and payments are each consistent on their own, so neither service would notice such a mismatch.
//! Reconciliation cycles through all orders, a bounded number per round, and rechecks known mismatches in every round.
//! Matching orders are [deleted](crate::accounting::pruning) once they are old enough. It also marks the orders whose test payment an
//! older release did not report.

mod repository;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use chrono::{TimeDelta, Utc};
use database::BoxFuture;
use domain::{Money, OrderId, OrderStatus};
use events::OrderDeleted;
use payments_client::accounts::account_of;
use payments_client::{MAX_ORDERS, Payment, PaymentStatus, PaymentsApi, Refund, RefundStatus};
pub(crate) use repository::ALL;
use service::jobs::Jobs;
use service::{Caller, Error, TokenKeys};

use super::pruning::QUIET_DAYS;
use super::test_orders::{TestOrders, follow_payments};
use crate::record::repository::first_id_of;
use crate::{Orders, SERVICE};

/// Pages of [`MAX_ORDERS`] orders per scan. A round has two or three scans.
const PAGES: u32 = 50;
/// Maximum number of mismatches tracked. More than this indicates a systemic problem.
const MOST_DIFFERING: usize = 1_000;

/// Kind of mismatch between an order and its payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Difference {
    /// The order is confirmed, but its total is neither captured nor due.
    ConfirmedWithoutCapture,
    /// The order failed or was cancelled, but was not fully refunded, or still has a card hold.
    CapturedThoughCompensated,
}

impl Difference {
    const ALL: [Difference; 2] = [Difference::ConfirmedWithoutCapture, Difference::CapturedThoughCompensated];

    fn as_str(self) -> &'static str {
        match self {
            Difference::ConfirmedWithoutCapture => "confirmed_without_capture",
            Difference::CapturedThoughCompensated => "captured_though_undone",
        }
    }

    /// Returns the mismatch between an order and its payments, if any.
    fn between(order: OrderStatus, payments: &[Payment]) -> Option<Difference> {
        let is_kept = payments.iter().any(|it| keeps_money(it) || it.status == PaymentStatus::Authorized);
        match order {
            OrderStatus::Confirmed | OrderStatus::Shipped | OrderStatus::Delivered if !is_covered(payments) => {
                Some(Difference::ConfirmedWithoutCapture)
            }
            OrderStatus::Compensated | OrderStatus::Cancelled if is_kept => Some(Difference::CapturedThoughCompensated),
            _ => None,
        }
    }
}

/// Returns whether an order's total was captured, or is accounted for as due or offset.
fn is_covered(payments: &[Payment]) -> bool {
    use PaymentStatus::{Captured, PartiallyRefunded, Refunded};
    let Some(account) = account_of(payments) else {
        return payments.iter().any(|payment| matches!(payment.status, Captured | PartiallyRefunded | Refunded));
    };
    let parts =
        payments.iter().map(|payment| payment.captured).chain(account.credits.iter().map(|credit| credit.offset));
    parts.chain([account.balance_due]).map(Money::minor).sum::<i64>() >= account.billed.minor()
}

/// Returns whether the shop has captured money that it has neither refunded nor listed for staff to send back by hand.
fn keeps_money(payment: &Payment) -> bool {
    payment.captured != payment.refunded && payment.refund_due.is_none()
}

/// Returns whether the payment is unchanged for [`QUIET_DAYS`], with nothing in progress and no refund or balance due.
fn is_at_rest(payment: &Payment) -> bool {
    let makes_up = |later: &Refund, failed: &Refund| {
        later.status == RefundStatus::Succeeded
            && later.created_at >= failed.updated_at
            && later.amount.minus(failed.amount).is_ok_and(|more| !more.is_negative())
    };
    let is_over = |refund: &Refund| match refund.status {
        RefundStatus::Pending => false,
        RefundStatus::Succeeded => true,
        RefundStatus::Failed => !keeps_money(payment) || payment.refunds.iter().any(|later| makes_up(later, refund)),
    };
    payment.updated_at < Utc::now() - TimeDelta::days(QUIET_DAYS.into())
        && !matches!(payment.status, PaymentStatus::Pending | PaymentStatus::Authorized)
        && payment.refund_due.is_none()
        && payment.account.as_ref().is_none_or(|account| account.balance_due.is_zero())
        && payment.refunds.iter().all(is_over)
        && !payment.disputes.iter().any(|dispute| dispute.status.is_undecided())
}

/// Reconciliation progress: one cursor per scan, and the mismatches found.
#[derive(Default)]
struct Reconciler {
    /// Cursor over all orders. With millions of orders a full pass takes days.
    all: Option<OrderId>,
    /// Cursor over the last day's orders, where a problem can still be caught in time.
    latest: Option<OrderId>,
    /// Cursor over orders that are old enough to delete, if deletion is enabled.
    oldest: Option<OrderId>,
    /// Each mismatch, and whether it was reported.
    differing: BTreeMap<OrderId, (Difference, bool)>,
    /// The orders that were marked as tests, until their reviews are deleted.
    marked: Vec<OrderId>,
}

/// Runs a round of reconciliation immediately and then every [`crate::OrdersConfig::reconcile_interval`], until
/// shutdown.
pub fn reconcile(tests: Arc<TestOrders>, payments: Arc<dyn PaymentsApi>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let TestOrders { orders: service, keys, .. } = &*tests;
        let mut reconciler = Reconciler::default();
        // Safe to cancel at any point: a write in progress completes independently.
        let mut job = jobs.every(service.config.reconcile_interval, "reconcile payments").interruptible();
        while job.is_due().await {
            let round = async {
                reconciler.round(service, &*payments, keys).await?;
                tests.erase_reviews(&reconciler.marked).await.map(|()| reconciler.marked.clear())
            };
            job.attempt(round).await;
        }
    })
}

impl Reconciler {
    async fn round(&mut self, service: &Orders, payments: &dyn PaymentsApi, keys: &TokenKeys) -> Result<(), Error> {
        let caller = Caller::of_service(SERVICE, keys)?;
        let known: Vec<OrderId> = self.differing.keys().copied().collect();
        for ids in known.chunks(MAX_ORDERS) {
            let db = service.database.read().await?;
            let orders = repository::among(&db, ids).await?;
            drop(db);
            // A missing order was found consistent, and deleted, by another process.
            self.differing.retain(|id, _| !ids.contains(id) || orders.iter().any(|(found, _)| found == id));
            self.compare(service, &orders, payments, &caller).await?;
        }
        let a_day_ago = OrderId(first_id_of(Utc::now() - TimeDelta::days(1)));
        self.latest = self.scan(service, payments, &caller, self.latest.or(Some(a_day_ago))).await?;
        // Stop where the scan of the last day begins.
        self.all = self.scan(service, payments, &caller, self.all).await?.filter(|after| *after < a_day_ago);
        if let Some(days) = service.config.kept_days {
            let kept = OrderId(first_id_of(Utc::now() - TimeDelta::days(days.into())));
            self.oldest = self.scan(service, payments, &caller, self.oldest).await?.filter(|after| *after < kept);
        }
        for kind in Difference::ALL {
            let count = self.differing.values().filter(|entry| **entry == (kind, true)).count();
            metrics::gauge!("reconciliation_differences", "kind" => kind.as_str()).set(count as f64);
        }
        Ok(())
    }

    /// Compares up to [`PAGES`] pages of orders after `after`, pausing between pages to limit the impact on shoppers.
    /// Returns the new cursor, or `None` at the end.
    async fn scan(
        &mut self,
        service: &Orders,
        payments: &dyn PaymentsApi,
        caller: &Caller,
        mut after: Option<OrderId>,
    ) -> Result<Option<OrderId>, Error> {
        for _ in 0..PAGES {
            let db = service.database.read().await?;
            let limit = i64::try_from(MAX_ORDERS).unwrap_or(i64::MAX);
            let orders = repository::ended(&db, after, limit).await?;
            drop(db);
            let mut settled = self.compare(service, &orders, payments, caller).await?;
            settled.retain(|id| OrderDeleted::may_have_happened(*id));
            let deleted = service.prune(settled).await?;
            if deleted > 0 {
                tracing::info!(orders = deleted, "deleted old orders");
            }
            after = orders.last().map(|(id, _)| *id).filter(|_| orders.len() == MAX_ORDERS);
            if after.is_none() {
                break;
            }
            tokio::time::sleep(service.config.reconcile_interval / (2 * PAGES)).await;
        }
        Ok(after)
    }

    /// Records mismatches. Returns the orders whose payments are settled.
    async fn compare(
        &mut self,
        service: &Orders,
        orders: &[(OrderId, OrderStatus)],
        payments: &dyn PaymentsApi,
        caller: &Caller,
    ) -> Result<Vec<OrderId>, Error> {
        let ids: Vec<OrderId> = orders.iter().map(|(id, _)| *id).collect();
        let found = payments.payments_of_orders(caller, &ids).await?;
        let mut of_order: HashMap<OrderId, Vec<Payment>> = HashMap::new();
        found.into_iter().for_each(|payment| of_order.entry(payment.order_id).or_default().push(payment));
        self.marked.extend(follow_payments(service, &of_order).await?);

        let mut settled = Vec::new();
        for (order_id, status) in orders {
            let payments = of_order.remove(order_id).unwrap_or_default();
            let difference = Difference::between(*status, &payments);
            settled.extend((difference.is_none() && payments.iter().all(is_at_rest)).then_some(*order_id));
            if let Some(difference) = self.record(*order_id, difference) {
                tracing::error!(%order_id, order = status.as_str(), payment = payments.first().map(|it| it.status.as_str()),
                    difference = difference.as_str(), "an order and its payment contradict each other");
            }
        }
        metrics::counter!("reconciliation_orders_total").increment(orders.len() as u64);
        Ok(settled)
    }

    /// Records a comparison, and returns the mismatch to report: one that was found twice in a row. An order and its
    /// payments are read at different moments, so a cancellation or payment in between looks like a mismatch once.
    fn record(&mut self, order_id: OrderId, found: Option<Difference>) -> Option<Difference> {
        let previous = self.differing.remove(&order_id);
        let difference = found?;
        if self.differing.len() < MOST_DIFFERING {
            let is_repeated = previous.is_some_and(|(kind, _)| kind == difference);
            self.differing.insert(order_id, (difference, is_repeated));
        }
        (previous == Some((difference, false))).then_some(difference)
    }
}

#[cfg(test)]
mod tests {
    use PaymentStatus::{Captured, Declined, PartiallyRefunded, Pending, Refunded};
    use payments_client::accounts::OrderAccount;

    use super::*;

    fn euro(amount: &str) -> Money {
        Money::parse(amount, domain::Currency::EUR).unwrap()
    }

    fn payment(status: PaymentStatus, captured: &str, refunded: &str) -> Payment {
        let long_ago = Utc::now() - TimeDelta::days(400);
        Payment {
            id: domain::PaymentId::new(),
            order_id: OrderId::new(),
            user_id: domain::UserId::new(),
            amount: euro("20.00"),
            payment_method: "bank_transfer".to_owned(),
            provider: "manual".to_owned(),
            status,
            captured: euro(captured),
            refunded: euro(refunded),
            failure_code: None,
            failure_reason: None,
            correlation_id: domain::CorrelationId::new(),
            refunds: Vec::new(),
            disputes: Vec::new(),
            test: false,
            order_number: None,
            payment_url: None,
            refund_due: None,
            method_used: None,
            notices: Vec::new(),
            provider_reason: None,
            app_name: None,
            rounding: None,
            hold: None,
            processing: false,
            account: None,
            created_at: long_ago,
            updated_at: long_ago,
        }
    }

    fn with_balance(due: &str, payment: Payment) -> Payment {
        Payment {
            account: Some(OrderAccount { billed: euro("30"), balance_due: euro(due), credits: Vec::new() }),
            ..payment
        }
    }

    #[test]
    fn a_sold_order_must_be_paid_or_due_and_a_compensated_order_must_keep_nothing() {
        let (unpaid, kept) = (Some(Difference::ConfirmedWithoutCapture), Some(Difference::CapturedThoughCompensated));
        for (payments, if_sold, if_ended) in [
            (vec![payment(Captured, "20", "0")], None, kept),
            (vec![payment(PartiallyRefunded, "20", "5")], None, kept),
            (vec![payment(Refunded, "20", "20")], None, None),
            (vec![payment(Captured, "0", "0")], None, None),
            (vec![], unpaid, None),
            (vec![payment(Pending, "0", "0")], unpaid, None),
            (vec![payment(Declined, "0", "0")], unpaid, None),
            (vec![with_balance("30", payment(Pending, "0", "0"))], None, None),
            (vec![with_balance("30", payment(PaymentStatus::Authorized, "0", "0"))], None, kept),
            (vec![with_balance("0", payment(Refunded, "20", "20")), payment(Captured, "10", "0")], None, kept),
            (vec![with_balance("0", payment(Declined, "0", "0")), payment(Captured, "10", "0")], unpaid, kept),
        ] {
            for order in [OrderStatus::Confirmed, OrderStatus::Shipped, OrderStatus::Delivered] {
                assert_eq!(Difference::between(order, &payments), if_sold, "{order:?} {payments:?}");
            }
            for order in [OrderStatus::Compensated, OrderStatus::Cancelled] {
                assert_eq!(Difference::between(order, &payments), if_ended, "{order:?} {payments:?}");
            }
            assert_eq!(Difference::between(OrderStatus::Failed, &payments), None, "its refund is still pending");
        }
    }

    #[test]
    fn a_mismatch_is_reported_once_and_only_if_it_persists() {
        let (mut reconciler, id) = (Reconciler::default(), OrderId::new());
        let unpaid = Some(Difference::ConfirmedWithoutCapture);
        let reported = [unpaid, None, unpaid, unpaid, unpaid, None].map(|found| reconciler.record(id, found));
        assert_eq!(reported, [None, None, None, unpaid, None, None]);
        assert!(reconciler.differing.is_empty());
    }

    #[test]
    fn a_refund_or_balance_that_is_due_raises_no_alert_but_keeps_its_order() {
        let paid = || payment(Captured, "20", "0");
        let due = Payment { refund_due: Some(euro("20")), ..paid() };
        assert_eq!([&paid(), &due, &with_balance("10", paid())].map(is_at_rest), [true, false, false]);
        assert_eq!(Difference::between(OrderStatus::Cancelled, &[due]), None);
    }
}
