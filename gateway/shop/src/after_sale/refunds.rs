//! An order's total after its refunds.

use domain::Money;
use gateway_core::errors::fault;
use graphql::Result;
use orders_client::refunds::{OrderRefund, OrderRefundStatus};
use service::Error;

/// Returns an order's total less its pending and succeeded refunds.
pub(crate) fn current_total(total: Money, all: &[OrderRefund]) -> Result<Money> {
    let mut counted = all.iter().filter(|refund| refund.status != OrderRefundStatus::Failed);
    let rest = counted.try_fold(total, |rest, refund| rest.minus(refund.amount));
    rest.map_err(|error| fault(Error::internal(error)))
}
