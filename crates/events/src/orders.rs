//! Events published by the orders service: status changes, and commands to other services.
//!
//! Each saga event has `statuses`, the statuses that the order passed through in that change, oldest first. This lets a
//! live view show every status, including transient ones.

use chrono::{DateTime, Utc};
use domain::{
    Address, CartId, DiscountSaving, GiftCardLine, GiftCardUse, Language, Market, Money, OrderEditId, OrderId,
    OrderLine, OrderStatus, OrderUnits, RefundDestination, RefundId, RefundedGiftCards, RefundedLine, StockLine,
    Tracking, UserId,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::envelope::event;

/// An order was validated and placed. Asks the products service to reserve its stock.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderPlaced {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["CART_VALIDATED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Line items to reserve, with their expected prices.
    pub lines: Vec<OrderLine>,
    /// The most that the shopper will pay. It falls if `StockReserved` has lower prices.
    pub total: Money,
    /// Seconds that the order may wait for the shopper to pay. The stock reservation lasts that much longer. Only set
    /// for a hosted payment or a bank transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples(604_800))]
    pub payment_wait_s: Option<u32>,
    /// The market of the prices; absent for the base market.
    #[serde(default, skip_serializing_if = "Market::is_default")]
    pub market: Market,
}
event!(OrderPlaced, Orders, "order.placed", "order", order_id);

/// An order's stock is reserved. Asks the payments service to capture the payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PaymentRequested {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["INVENTORY_RESERVED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Amount to capture, including the share of gift cards.
    pub amount: Money,
    /// Payment method to charge: `hosted`, `paypal`, `bank_transfer`, `cash_on_delivery`, `pay_at_pickup`, `gift_card`,
    /// `none`, or a card token such as `pm_card_visa`.
    #[schema(examples("pm_card_visa"))]
    pub payment_method: String,
    /// Payment deadline, after which the saga gives up. It is earlier than the expiry of the stock reservation.
    pub due_at: DateTime<Utc>,
    /// The order's number. Only set for a hosted payment or a bank transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("P-100001"))]
    pub order_number: Option<String>,
    /// The shopper's email address, for the payment page. Only set for a hosted payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("ada@example.com"))]
    pub email: Option<String>,
    /// The shipping address, for the provider's seller protection. Only set for a shipped order that is paid with PayPal
    /// or an app.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_address: Option<Box<Address>>,
    /// Language of the payment page. Only set for a hosted payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// True if staff already have the money of this `bank_transfer`, so that it is captured at once; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub received: bool,
    /// True if a card on the `hosted` page is only authorised, and charged later; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub hold: bool,
    /// The gift cards that pay first, in this order; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gift_cards: Vec<GiftCardUse>,
    /// The gift cards to issue once the order is paid; absent if it sells none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gift_cards_sold: Vec<GiftCardLine>,
}
event!(PaymentRequested, Orders, "order.payment_requested", "order", order_id);

/// An order was paid and confirmed. Its stock reservation becomes a sale, and its cart is marked as ordered.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderConfirmed {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["PAYMENT_PROCESSED", "CONFIRMED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Line items purchased.
    pub lines: Vec<OrderLine>,
    /// Total paid.
    pub total: Money,
    /// The order's discounts; absent if it has none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub discounts: Vec<DiscountSaving>,
    /// True if the test provider or a Stripe test key handled the payment, so that no money moved; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(examples(true))]
    pub test: bool,
}
event!(OrderConfirmed, Orders, "order.confirmed", "order", order_id);

/// An order failed and will not be fulfilled. Its completed steps are being compensated.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderFailed {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["FAILED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Machine-readable failure code, e.g. `PAYMENT_DECLINED`.
    #[schema(examples("PAYMENT_DECLINED"))]
    pub code: String,
    /// Explanation of the failure, for display to the shopper.
    #[schema(examples("Your card was declined."))]
    pub reason: String,
}
event!(OrderFailed, Orders, "order.failed", "order", order_id);

/// Compensation of a failed order is complete: its stock is released and its cart is reopened.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderRolledBack {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["COMPENSATED"])))]
    pub statuses: Vec<OrderStatus>,
}
event!(OrderRolledBack, Orders, "order.rolled_back", "order", order_id);

/// An order was cancelled, and its compensation is complete.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderCancelled {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["CANCELLED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Reason given for the cancellation, if any.
    #[schema(examples("Ordered by mistake"))]
    pub reason: Option<String>,
}
event!(OrderCancelled, Orders, "order.cancelled", "order", order_id);

/// Asks the cart service to give back the discount uses of a cancelled order. Published with `OrderCancelled`, and only
/// if the order has a discount.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DiscountReleaseRequested {
    /// Id of the order.
    pub order_id: OrderId,
}
event!(DiscountReleaseRequested, Orders, "order.discount_release_requested", "order", order_id);

/// Asks the payments service to refund everything captured for an order, and to capture nothing more for it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RefundRequested {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["CANCELLING"])))]
    pub statuses: Vec<OrderStatus>,
    /// Reason for the refund, for the payment provider's records.
    #[schema(examples("order_cancelled"))]
    pub reason: String,
}
event!(RefundRequested, Orders, "order.refund_requested", "order", order_id);

/// Asks the products service to release all stock reserved for or sold to an order, and to reserve no more for it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReleaseRequested {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["FAILED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Units that were cancelled without restocking, and stay out of stock; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub written_off: Vec<StockLine>,
}
event!(ReleaseRequested, Orders, "order.release_requested", "order", order_id);

/// Asks the cart service to make an order's cart active again.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReopenRequested {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Id of the cart to reopen.
    pub cart_id: CartId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["FAILED"])))]
    pub statuses: Vec<OrderStatus>,
}
event!(ReopenRequested, Orders, "order.reopen_requested", "order", order_id);

/// Asks the payments service to refund the price of some of an order's units. Repeated until payments has the refund.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ItemRefundRequested {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the refund, which is also the provider's idempotency key.
    pub refund_id: RefundId,
    /// Amount to refund; greater than zero.
    pub amount: Money,
    /// Reason for the refund.
    #[schema(examples("Damaged in transit"))]
    pub reason: String,
    /// Id of the admin who made the refund.
    pub asked_by: UserId,
    /// Whether the refund of a bank transfer stays due until staff record it, instead of being recorded at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(examples(true))]
    pub record_later: bool,
    /// The order's total with all lines that edits have added; absent if it was never edited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_total: Option<Money>,
    /// Refund destination; if absent, back to the payments, gift cards last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub destination: Option<RefundDestination>,
    /// The sold gift cards that it refunds. If they are spent, the refund fails.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gift_cards_sold: Vec<RefundedGiftCards>,
}
event!(ItemRefundRequested, Orders, "order.item_refund_requested", "order", order_id);

/// Staff edited a confirmed order. Removed units are reported as a refund.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderEdited {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the edit.
    pub edit_id: OrderEditId,
    /// The added line items.
    pub lines: Vec<OrderLine>,
    /// The price of the added line items, including tax.
    pub added: Money,
    /// The order's total with all lines that edits have added so far.
    pub total: Money,
    /// The refund that the edit requested for removed or returned units; absent if it requested none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund_id: Option<RefundId>,
}
event!(OrderEdited, Orders, "order.edited", "order", order_id);

/// Asks the products service to keep an order's stock reserved while its payment is delayed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReservationExtensionRequested {
    /// Id of the order.
    pub order_id: OrderId,
    /// The order's new payment deadline.
    pub due_at: DateTime<Utc>,
}
event!(ReservationExtensionRequested, Orders, "order.reservation_extension_requested", "order", order_id);

/// A refund of some of an order's units succeeded, or was reversed afterwards.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderItemsRefunded {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the refund.
    pub refund_id: RefundId,
    /// The refunded units; empty if only shipping was refunded.
    pub lines: Vec<RefundedLine>,
    /// True if the refund has failed after it succeeded, so that its units no longer count as refunded. This is final.
    #[schema(examples(false))]
    pub reversed: bool,
}
event!(OrderItemsRefunded, Orders, "order.items_refunded", "order", order_id);

/// Asks the products service to put some of an order's units back into stock, or to write them off. Repeated until
/// `StockRestocked` confirms its `lines`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RestockRequested {
    /// Id of the order.
    pub order_id: OrderId,
    /// The total number of restocked units per product, including those of earlier requests. So a request that is
    /// repeated or late changes nothing.
    pub lines: Vec<StockLine>,
    /// The total number of unshipped units per product that were cancelled without restocking; absent if there are
    /// none. Those that are still on backorder are no longer owed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub written_off: Vec<StockLine>,
    /// The order's units after the change, so that the available and the committed stock change together. Releases
    /// before 0.5.0 leave it out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub units: Option<OrderUnits>,
}
event!(RestockRequested, Orders, "order.restock_requested", "order", order_id);

/// An order's addresses, units, current amounts, tracking or public metadata changed, and no other event says so. Read
/// the order for its new state.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderUpdated {
    /// Id of the order.
    pub order_id: OrderId,
}
event!(OrderUpdated, Orders, "order.updated", "order", order_id);

/// An order was shipped: no unit is left to ship.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderShipped {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["SHIPPED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Tracking details; absent if they were not known when the order shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tracking: Option<Tracking>,
}
event!(OrderShipped, Orders, "order.shipped", "order", order_id);

/// An order was delivered.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderDelivered {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the customer who placed the order.
    pub user_id: UserId,
    /// Statuses that the order passed through in this change, oldest first.
    #[schema(examples(json!(["DELIVERED"])))]
    pub statuses: Vec<OrderStatus>,
}
event!(OrderDelivered, Orders, "order.delivered", "order", order_id);

/// Staff marked an order as a test, or it has a test payment that an older release did not report.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderMarkedAsTest {
    /// Id of the order.
    pub order_id: OrderId,
}
event!(OrderMarkedAsTest, Orders, "order.marked_as_test", "order", order_id);

/// A finished order was deleted after its retention period. Stock sold to it remains sold.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderDeleted {
    /// Id of the order.
    pub order_id: OrderId,
    /// True if the order was shipped. False if it was compensated and its stock was released.
    #[schema(examples(true))]
    pub was_shipped: bool,
}
event!(OrderDeleted, Orders, "order.deleted", "order", order_id);

impl OrderDeleted {
    /// Minimum age of an order, in days since it was placed, before it can be deleted.
    pub const EARLIEST_DAYS: i32 = 365;

    /// Returns whether the order is old enough to have been deleted, allowing one day of clock skew. If so, a message
    /// that would create it, such as a replayed dead letter, must not be applied: no record remains to detect the
    /// duplicate.
    pub fn may_have_happened(order_id: OrderId) -> bool {
        order_id.placed_at().is_some_and(|at| (Utc::now() - at).num_days() >= (Self::EARLIEST_DAYS - 1).into())
    }
}
