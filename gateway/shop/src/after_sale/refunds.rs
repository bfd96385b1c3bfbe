//! An order's refunds by line item.

use events::Money;
use gateway_core::errors::fault;
use graphql::{DateTime, ID, Result, SimpleObject};
use orders_client::refunds;
use orders_client::refunds::OrderRefundStatus;
use service::Error;

use crate::orders::order::or_zero;

/// A line item's share of a refund.
#[derive(Debug, Clone, SimpleObject)]
pub struct OrderRefundItem {
    /// The line item's id.
    item_id: ID,
    /// The product's name when it was ordered.
    name: String,
    /// The number of units refunded; 0 for an amount without units.
    quantity: u32,
    /// The amount, including tax.
    amount: Money,
    /// The tax included in `amount`.
    tax: Money,
}

impl From<refunds::OrderRefundItem> for OrderRefundItem {
    fn from(item: refunds::OrderRefundItem) -> Self {
        OrderRefundItem {
            item_id: item.item_id.to_string().into(),
            name: item.name,
            quantity: item.quantity,
            amount: item.amount,
            tax: item.tax,
        }
    }
}

/// A refund of an order, divided among its line items and shipping.
#[derive(Debug, Clone, SimpleObject)]
pub struct OrderRefund {
    /// The refund's id. In an order with one payment and no balance, the payment's `Refund` has it too.
    id: ID,
    /// The refund's status.
    status: OrderRefundStatus,
    /// Whether staff chose the units; false for a plain amount, such as one of `refundPayment`.
    by_item: bool,
    /// The amount, including shipping and tax.
    amount: Money,
    /// The tax included in `amount`.
    tax: Money,
    /// The shipping cost included in `amount`, with its tax.
    shipping: Money,
    /// The shares of the line items.
    items: Vec<OrderRefundItem>,
    /// The reason for the refund; null without ORDERS_READ.
    reason: Option<String>,
    /// Why the refund failed; null without ORDERS_READ.
    failure_reason: Option<String>,
    /// The id of the return that it refunds, if any.
    return_id: Option<ID>,
    /// The id of the edit that made it, if any.
    edit_id: Option<ID>,
    /// The part of `amount` that is deducted from the balance due instead of being paid out.
    offset: Money,
    /// The part of `amount` that the customer receives; zero for an even exchange.
    paid_out: Money,
    /// Whether an edit replaced its units with others.
    exchange: bool,
    /// Whether it is paid as a new gift card.
    store_credit: bool,
    /// When the refund was requested.
    created_at: DateTime,
}

impl From<refunds::OrderRefund> for OrderRefund {
    fn from(refund: refunds::OrderRefund) -> Self {
        let offset = or_zero(refund.offset, refund.amount.currency());
        OrderRefund {
            id: refund.id.to_string().into(),
            status: refund.status,
            by_item: refund.by_item,
            amount: refund.amount,
            tax: refund.tax,
            shipping: refund.shipping,
            items: refund.items.into_iter().map(Into::into).collect(),
            reason: refund.reason,
            failure_reason: refund.failure_reason,
            return_id: refund.return_id.map(|id| id.to_string().into()),
            edit_id: refund.edit_id.map(Into::into),
            paid_out: refund.amount.minus(offset).expect("the offset is a part of the amount"),
            offset,
            exchange: refund.exchange,
            store_credit: refund.store_credit,
            created_at: refund.created_at,
        }
    }
}

/// Returns an order's total less its pending and succeeded refunds.
pub(crate) fn current_total(total: Money, all: &[refunds::OrderRefund]) -> Result<Money> {
    let mut counted = all.iter().filter(|refund| refund.status != OrderRefundStatus::Failed);
    let rest = counted.try_fold(total, |rest, refund| rest.minus(refund.amount));
    rest.map_err(|error| fault(Error::internal(error)))
}
