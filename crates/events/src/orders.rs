//! What orders publishes: what became of an order, and what it asks others to do.
//!
//! Every step carries `statuses`, the states that the order passed through in this change, oldest
//! first: a live view can show each of them, also the passing ones.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::cart::filled;
use crate::envelope::event;
use crate::{CartId, Money, OrderId, OrderLine, OrderStatus, UserId};

/// The order is valid; its stock is wanted.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderPlaced {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// The cart it came from.
    pub cart_id: CartId,
    /// States passed through.
    #[schema(examples(json!(["CART_VALIDATED"])))]
    pub statuses: Vec<OrderStatus>,
    /// What to hold, at which price.
    pub lines: Vec<OrderLine>,
    /// What the shopper will pay.
    pub total: Money,
}
event!(OrderPlaced, Orders, "order.placed", "order", order_id);

/// The stock is held; the payment is wanted.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PaymentRequested {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// States passed through.
    #[schema(examples(json!(["INVENTORY_RESERVED"])))]
    pub statuses: Vec<OrderStatus>,
    /// What to capture.
    pub amount: Money,
    /// With what, e.g. `pm_card_visa`.
    #[schema(examples("pm_card_visa"))]
    pub payment_method: String,
    /// The saga gives up at this time; shorter than the hold.
    pub due_at: DateTime<Utc>,
}
event!(PaymentRequested, Orders, "order.payment_requested", "order", order_id);

/// Paid: the hold becomes a sale, the cart is ordered.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderConfirmed {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// The cart it came from.
    pub cart_id: CartId,
    /// States passed through.
    #[schema(examples(json!(["PAYMENT_PROCESSED", "CONFIRMED"])))]
    pub statuses: Vec<OrderStatus>,
    /// What was bought.
    pub lines: Vec<OrderLine>,
    /// What was paid.
    pub total: Money,
}
event!(OrderConfirmed, Orders, "order.confirmed", "order", order_id);

/// The order will not be fulfilled; what was done is being undone.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderFailed {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// The cart it came from.
    pub cart_id: CartId,
    /// States passed through.
    #[schema(examples(json!(["FAILED"])))]
    pub statuses: Vec<OrderStatus>,
    /// Machine code, e.g. `PAYMENT_DECLINED`.
    #[schema(examples("PAYMENT_DECLINED"))]
    pub code: String,
    /// A sentence for the shopper.
    #[schema(examples("Your card was declined."))]
    pub reason: String,
}
event!(OrderFailed, Orders, "order.failed", "order", order_id);

/// Everything that a failed order had done is undone: stock and cart are back.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderRolledBack {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// The cart it came from.
    pub cart_id: CartId,
    /// States passed through.
    #[schema(examples(json!(["COMPENSATED"])))]
    pub statuses: Vec<OrderStatus>,
}
event!(OrderRolledBack, Orders, "order.rolled_back", "order", order_id);

/// A cancelled order is undone.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderCancelled {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// The cart it came from.
    pub cart_id: CartId,
    /// States passed through.
    #[schema(examples(json!(["CANCELLED"])))]
    pub statuses: Vec<OrderStatus>,
    /// What was given as the reason.
    #[schema(examples("Ordered by mistake"))]
    pub reason: Option<String>,
}
event!(OrderCancelled, Orders, "order.cancelled", "order", order_id);

/// Give back whatever was captured for this order, and capture nothing more.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RefundRequested {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// States passed through.
    #[schema(examples(json!(["CANCELLING"])))]
    pub statuses: Vec<OrderStatus>,
    /// Why, for the provider's record.
    #[schema(examples("order_cancelled"))]
    pub reason: String,
}
event!(RefundRequested, Orders, "order.refund_requested", "order", order_id);

/// Give back whatever stock this order holds or bought, and hold nothing more for it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReleaseRequested {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// The cart it came from.
    pub cart_id: CartId,
    /// States passed through.
    #[schema(examples(json!(["FAILED"])))]
    pub statuses: Vec<OrderStatus>,
}
event!(ReleaseRequested, Orders, "order.release_requested", "order", order_id);

/// Make the cart of this order active again.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReopenRequested {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// The cart to reopen.
    pub cart_id: CartId,
    /// States passed through.
    #[schema(examples(json!(["FAILED"])))]
    pub statuses: Vec<OrderStatus>,
}
event!(ReopenRequested, Orders, "order.reopen_requested", "order", order_id);

/// How to find a parcel at its carrier.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, garde::Validate)]
pub struct Tracking {
    /// Who carries it.
    #[garde(custom(filled), length(chars, max = 100))]
    #[schema(examples("DHL"))]
    pub carrier: String,
    /// What the carrier calls it.
    #[garde(custom(filled), length(chars, max = 100))]
    #[schema(examples("00340434161094042557"))]
    pub number: String,
    /// The carrier's page about it, an https URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(https_url), length(chars, max = 500)))]
    #[schema(examples("https://www.dhl.de/en/privatkunden.html?piececode=00340434161094042557"))]
    pub url: Option<String>,
}

/// No other scheme: the address ends up in pages.
fn https_url(url: &str, _: &()) -> garde::Result {
    let rest = url.strip_prefix("https://").unwrap_or_default();
    if rest.is_empty() || rest.contains(|c: char| c.is_whitespace() || c.is_control()) {
        return Err(garde::Error::new("must be an https URL"));
    }
    Ok(())
}

/// The order left the house.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderShipped {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// States passed through.
    #[schema(examples(json!(["SHIPPED"])))]
    pub statuses: Vec<OrderStatus>,
    /// How to find the parcel, if that was known then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tracking: Option<Tracking>,
}
event!(OrderShipped, Orders, "order.shipped", "order", order_id);

/// The order arrived.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderDelivered {
    /// The order.
    pub order_id: OrderId,
    /// Its buyer.
    pub user_id: UserId,
    /// States passed through.
    #[schema(examples(json!(["DELIVERED"])))]
    pub statuses: Vec<OrderStatus>,
}
event!(OrderDelivered, Orders, "order.delivered", "order", order_id);

/// The order is long over, and the shop keeps it no longer. What it bought stays sold.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderDeleted {
    /// The order.
    pub order_id: OrderId,
    /// Else it was undone, and has given its stock back.
    #[schema(examples(true))]
    pub was_shipped: bool,
}
event!(OrderDeleted, Orders, "order.deleted", "order", order_id);

impl OrderDeleted {
    /// No order is deleted sooner after it was placed.
    pub const EARLIEST_DAYS: i32 = 365;

    /// Is the order so old that it may have been deleted? Then a message that would begin it, such as a replayed dead
    /// letter, must not be applied: nothing tells any more that it was. Clocks may be a day apart.
    pub fn may_have_happened(order_id: OrderId) -> bool {
        order_id.placed_at().is_some_and(|at| (Utc::now() - at).num_days() >= (Self::EARLIEST_DAYS - 1).into())
    }
}

impl OrderId {
    /// When it was made, which is at the checkout; `None` if it does not say.
    pub fn placed_at(self) -> Option<DateTime<Utc>> {
        let (seconds, nanos) = self.uuid().get_timestamp()?.to_unix();
        DateTime::from_timestamp(seconds.cast_signed(), nanos)
    }
}
