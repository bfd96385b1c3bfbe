//! Holds orders against their payments: money that is missing, and money that was kept.
//!
//! Both are told by two services that each are right by themselves, so nobody else would notice. The comparison goes
//! round through all orders, a bounded piece at a time, and looks at what differed again in every round. What
//! agrees may be [deleted](crate::pruning), if it is old enough.

mod repository;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use chrono::{TimeDelta, Utc};
use events::{OrderDeleted, OrderId, OrderStatus};
use payments_client::{MAX_ORDERS, Payment, PaymentStatus, PaymentsApi, Refund, RefundStatus};
use service::{Caller, Error, TokenKeys};
use tokio_util::sync::CancellationToken;

pub(crate) use repository::ALL;

use crate::pruning::QUIET_DAYS;
use crate::repository::first_id_of;
use crate::{Orders, SERVICE};

/// Pages of [`MAX_ORDERS`] orders in one walk, of which there are two or three in a round.
const PAGES: u32 = 50;
/// Orders that differ, remembered at most: with more, what is wrong is not an order.
const MOST_DIFFERING: usize = 1_000;

/// How an order and its payment contradict each other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Difference {
    /// It goes to the customer, and nothing was captured for it.
    ConfirmedWithoutCapture,
    /// It is undone, and its money was kept.
    CapturedThoughUndone,
}

impl Difference {
    const ALL: [Difference; 2] = [Difference::ConfirmedWithoutCapture, Difference::CapturedThoughUndone];

    fn as_str(self) -> &'static str {
        match self {
            Difference::ConfirmedWithoutCapture => "confirmed_without_capture",
            Difference::CapturedThoughUndone => "captured_though_undone",
        }
    }

    /// What is wrong with an order in this state and its payment, if something is: its status, and whether something
    /// of it is left with the shop, which nothing is of a payment of zero.
    fn between(order: OrderStatus, payment: Option<(PaymentStatus, Kept)>) -> Option<Difference> {
        use PaymentStatus::{Authorized, Captured, Declined, Failed, PartiallyRefunded, Pending, Refunded};
        let was_captured = match payment {
            Some((Captured | PartiallyRefunded | Refunded, _)) => true,
            Some((Pending | Authorized | Declined | Failed, _)) | None => false,
        };
        let is_kept = matches!(payment, Some((_, Kept::Something)));
        match order {
            OrderStatus::Confirmed | OrderStatus::Shipped | OrderStatus::Delivered if !was_captured => {
                Some(Difference::ConfirmedWithoutCapture)
            }
            OrderStatus::Compensated | OrderStatus::Cancelled if is_kept => Some(Difference::CapturedThoughUndone),
            _ => None,
        }
    }
}

/// What of a payment the shop has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kept {
    Something,
    Nothing,
}

impl Kept {
    fn of(payment: &Payment) -> Kept {
        if payment.captured == payment.refunded { Kept::Nothing } else { Kept::Something }
    }
}

/// Nothing has moved for long, nothing is under way, and no refund is owed.
fn is_at_rest(payment: &Payment) -> bool {
    let makes_up = |later: &Refund, failed: &Refund| {
        later.status == RefundStatus::Succeeded
            && later.created_at >= failed.updated_at
            && later.amount.minus(failed.amount).is_ok_and(|more| !more.is_negative())
    };
    let is_over = |refund: &Refund| match refund.status {
        RefundStatus::Pending => false,
        RefundStatus::Succeeded => true,
        RefundStatus::Failed => {
            Kept::of(payment) == Kept::Nothing || payment.refunds.iter().any(|later| makes_up(later, refund))
        }
    };
    payment.updated_at < Utc::now() - TimeDelta::days(QUIET_DAYS.into())
        && !matches!(payment.status, PaymentStatus::Pending | PaymentStatus::Authorized)
        && payment.refunds.iter().all(is_over)
}

/// How far the comparison has come, and what differed.
#[derive(Default)]
struct Books {
    /// Through all orders, which takes days where there are millions.
    all: Option<OrderId>,
    /// Through those of the last day: what is wrong there can still be stopped.
    latest: Option<OrderId>,
    /// Through those that are old enough to be deleted, if any are.
    oldest: Option<OrderId>,
    differing: BTreeMap<OrderId, Difference>,
}

/// Compares until `shutdown`, now and then every [`crate::OrdersConfig::reconcile_interval`].
pub async fn reconcile(
    service: Arc<Orders>,
    payments: Arc<dyn PaymentsApi>,
    keys: TokenKeys,
    shutdown: CancellationToken,
) {
    let mut books = Books::default();
    let rounds = async {
        loop {
            if let Err(error) = books.round(&service, &*payments, &keys).await {
                tracing::warn!(?error, "orders could not be compared with their payments; they are compared again");
            }
            tokio::time::sleep(service.config.reconcile_interval).await;
        }
    };
    // It may end anywhere: a write goes on by itself.
    shutdown.run_until_cancelled(rounds).await;
}

impl Books {
    async fn round(&mut self, service: &Orders, payments: &dyn PaymentsApi, keys: &TokenKeys) -> Result<(), Error> {
        let caller = Caller::of_service(SERVICE, keys)?;
        let known: Vec<OrderId> = self.differing.keys().copied().collect();
        for ids in known.chunks(MAX_ORDERS) {
            let db = service.database.read().await?;
            let orders = repository::among(&db, ids).await?;
            drop(db);
            // What is gone was found in order by another process.
            self.differing.retain(|id, _| !ids.contains(id) || orders.iter().any(|(found, _)| found == id));
            self.compare(&orders, payments, &caller).await?;
        }
        let a_day_ago = OrderId(first_id_of(Utc::now() - TimeDelta::days(1)));
        self.latest = self.walk(service, payments, &caller, self.latest.or(Some(a_day_ago))).await?;
        // Until where the other begins.
        self.all = self.walk(service, payments, &caller, self.all).await?.filter(|after| *after < a_day_ago);
        if let Some(days) = service.config.kept_days {
            let kept = OrderId(first_id_of(Utc::now() - TimeDelta::days(days.into())));
            self.oldest = self.walk(service, payments, &caller, self.oldest).await?.filter(|after| *after < kept);
        }
        for kind in Difference::ALL {
            let count = self.differing.values().filter(|difference| **difference == kind).count();
            metrics::gauge!("reconciliation_differences", "kind" => kind.as_str()).set(count as f64);
        }
        Ok(())
    }

    /// Compares some pages after this order, one at a time and never all at once, so that no shopper feels it; how far it
    /// came, `None` at the end.
    async fn walk(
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
            let mut settled = self.compare(&orders, payments, caller).await?;
            settled.retain(|id| OrderDeleted::may_have_happened(*id));
            let deleted = service.prune(settled).await?;
            if deleted > 0 {
                tracing::info!(orders = deleted, "old orders are deleted");
            }
            after = orders.last().map(|(id, _)| *id).filter(|_| orders.len() == MAX_ORDERS);
            if after.is_none() {
                break;
            }
            tokio::time::sleep(service.config.reconcile_interval / (2 * PAGES)).await;
        }
        Ok(after)
    }

    /// Notes what differs. Returns the orders whose money is settled.
    async fn compare(
        &mut self,
        orders: &[(OrderId, OrderStatus)],
        payments: &dyn PaymentsApi,
        caller: &Caller,
    ) -> Result<Vec<OrderId>, Error> {
        let ids: Vec<OrderId> = orders.iter().map(|(id, _)| *id).collect();
        let found = payments.payments_of_orders(caller, &ids).await?;
        let of_order: HashMap<OrderId, &Payment> = found.iter().map(|payment| (payment.order_id, payment)).collect();
        let mut settled = Vec::new();
        for (order_id, status) in orders {
            let whole = of_order.get(order_id).copied();
            let payment = whole.map(|payment| (payment.status, Kept::of(payment)));
            let Some(difference) = Difference::between(*status, payment) else {
                self.differing.remove(order_id);
                settled.extend(whole.is_none_or(is_at_rest).then_some(*order_id));
                continue;
            };
            if self.differing.len() < MOST_DIFFERING && self.differing.insert(*order_id, difference) != Some(difference)
            {
                tracing::error!(%order_id, order = status.as_str(), payment = payment.map(|(status, _)| status.as_str()),
                    difference = difference.as_str(), "an order and its payment contradict each other");
            }
        }
        metrics::counter!("reconciliation_orders_total").increment(orders.len() as u64);
        Ok(settled)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_order_that_goes_out_is_paid_and_one_that_is_undone_is_not() {
        use PaymentStatus::{Captured, Declined, PartiallyRefunded, Pending, Refunded};
        let captured = [
            (Captured, Kept::Something),
            (PartiallyRefunded, Kept::Something),
            (Refunded, Kept::Nothing),
            (Captured, Kept::Nothing), // a free order
        ];
        let not_captured = [None, Some((Pending, Kept::Nothing)), Some((Declined, Kept::Nothing))];
        for order in [OrderStatus::Confirmed, OrderStatus::Shipped, OrderStatus::Delivered] {
            for payment in captured {
                assert_eq!(Difference::between(order, Some(payment)), None, "{order:?} {payment:?}");
            }
            for payment in not_captured {
                let difference = Difference::between(order, payment);
                assert_eq!(difference, Some(Difference::ConfirmedWithoutCapture), "{order:?} {payment:?}");
            }
        }
        for order in [OrderStatus::Compensated, OrderStatus::Cancelled] {
            for payment in not_captured {
                assert_eq!(Difference::between(order, payment), None, "{order:?} {payment:?}");
            }
            for payment in captured {
                let kept = (payment.1 == Kept::Something).then_some(Difference::CapturedThoughUndone);
                assert_eq!(Difference::between(order, Some(payment)), kept, "{order:?} {payment:?}");
            }
        }
        let captured = Some((Captured, Kept::Something));
        assert_eq!(Difference::between(OrderStatus::Failed, captured), None, "its refund is still to come");
    }
}
