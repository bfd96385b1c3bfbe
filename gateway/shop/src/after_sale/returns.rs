//! An order's returns.

use graphql::{DateTime, ID, SimpleObject};
use orders_client::returns;
use orders_client::returns::{ReturnReason, ReturnStatus};

/// Shipped units of an order that the shopper sends back.
#[derive(Debug, Clone, SimpleObject)]
pub struct Return {
    /// The return's id.
    id: ID,
    /// The return's number, e.g. P-100001-R1.
    number: String,
    /// The order's id.
    order_id: ID,
    /// The order's number.
    order_number: String,
    /// The return's status.
    status: ReturnStatus,
    /// Why the items are returned.
    reason: ReturnReason,
    /// The comment of the request; null once the order's address is erased.
    comment: Option<String>,
    /// The latest message from staff to the shopper; null once the order's address is erased.
    staff_message: Option<String>,
    /// The units to send back. Empty for a withdrawal from an order that has not shipped.
    items: Vec<ReturnItem>,
    /// The id of the `OrderRefund` that closed the return.
    refund_id: Option<ID>,
    /// The id of the withdrawal that opened the return.
    withdrawal_id: Option<ID>,
    /// When the return was requested.
    created_at: DateTime,
    /// When its status last changed.
    updated_at: DateTime,
}

/// The units of one line item in a return.
#[derive(Debug, Clone, SimpleObject)]
pub struct ReturnItem {
    /// The id of the `OrderItem`.
    item_id: ID,
    /// The product's name when it was ordered.
    name: String,
    /// The product's SKU when it was ordered; null in older orders.
    sku: Option<String>,
    /// The number of units to send back.
    quantity: u32,
    /// The number of units that have arrived.
    received_quantity: u32,
    /// The number of units that went back into stock.
    restocked_quantity: u32,
}

impl From<returns::Return> for Return {
    fn from(stored: returns::Return) -> Self {
        let item = |item: returns::ReturnItem| ReturnItem {
            item_id: item.item_id.to_string().into(),
            name: item.name,
            sku: item.sku,
            quantity: item.quantity,
            received_quantity: item.received_quantity,
            restocked_quantity: item.restocked_quantity,
        };
        Return {
            id: stored.id.to_string().into(),
            number: stored.number,
            order_id: stored.order_id.to_string().into(),
            order_number: stored.order_number,
            status: stored.status,
            reason: stored.reason,
            comment: stored.comment,
            staff_message: stored.staff_message,
            items: stored.items.into_iter().map(item).collect(),
            refund_id: stored.refund_id.map(|id| id.to_string().into()),
            withdrawal_id: stored.withdrawal_id.map(|id| id.to_string().into()),
            created_at: stored.created_at,
            updated_at: stored.updated_at,
        }
    }
}
