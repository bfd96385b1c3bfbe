//! Events published by the payments service.

use chrono::{DateTime, Utc};
use domain::{GiftCardId, Money, OrderId, PaymentId, ProductId, RefundId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::envelope::event;

/// The payment for an order was captured, or the order may ship with a balance due.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PaymentProcessed {
    /// Id of the order that was paid.
    pub order_id: OrderId,
    /// Id of the payment.
    pub payment_id: PaymentId,
    /// Amount captured, over all payments of the order.
    pub amount: Money,
    /// Amount that the customer pays later; absent if the order is paid in full.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub balance_due: Option<Money>,
    /// The part of `balance_due` that is held on a card; absent without a hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held: Option<Money>,
    /// True if the test provider or a Stripe test key handled the payment, so that no money moved; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(examples(true))]
    pub test: bool,
}
event!(PaymentProcessed, Payments, "payment.processed", "order", order_id);

/// The payment for an order failed definitively: nothing was captured, and nothing will be.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PaymentFailed {
    /// Id of the order whose payment failed.
    pub order_id: OrderId,
    /// Id of the payment.
    pub payment_id: PaymentId,
    /// Machine-readable failure code, e.g. `PAYMENT_DECLINED`.
    #[schema(examples("PAYMENT_DECLINED"))]
    pub code: String,
    /// Explanation of the failure, for display to the shopper.
    #[schema(examples("Your card was declined."))]
    pub reason: String,
    /// True if the test provider or a Stripe test key handled the payment, so that no money moved; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(examples(true))]
    pub test: bool,
}
event!(PaymentFailed, Payments, "payment.failed", "order", order_id);

/// A refund for an order was processed, in response to `RefundRequested` or an admin's action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PaymentRefunded {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the payment; null if the order never had one.
    pub payment_id: Option<PaymentId>,
    /// Amount of this refund; null if nothing had been captured, or everything had already been refunded. Also null for
    /// a returned overpayment, which is no part of the sale.
    pub amount: Option<Money>,
    /// True if the shop retains none of the money paid for the order, or if staff must send the rest of a cancelled
    /// order's bank transfer back by hand. Also true if a delayed payment will be refunded when it arrives.
    #[schema(examples(true))]
    pub complete: bool,
}
event!(PaymentRefunded, Payments, "payment.refunded", "order", order_id);

/// A refund was reversed, e.g. because the receiving account is closed or it was recorded by mistake. The shop has the
/// money again.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RefundReturned {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the payment.
    pub payment_id: PaymentId,
    /// Amount returned to the shop.
    pub amount: Money,
}
event!(RefundReturned, Payments, "payment.refund_returned", "order", order_id);

/// The shopper has paid with a method whose result takes days, such as a SEPA debit.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PaymentDelayed {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the payment.
    pub payment_id: PaymentId,
    /// Until when the order should wait for the result.
    pub due_at: DateTime<Utc>,
}
event!(PaymentDelayed, Payments, "payment.delayed", "order", order_id);

/// The amount that a customer has yet to pay for an order changed, a refund was offset against it, or a card hold ended.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct BalanceChanged {
    /// Id of the order.
    pub order_id: OrderId,
    /// Amount that is not paid yet, including any that is held on a card.
    pub balance_due: Money,
    /// Money that arrived with this change.
    pub received: Money,
    /// Amount of refunds that this change deducted from the balance instead of paying it out.
    pub offset: Money,
}
event!(BalanceChanged, Payments, "payment.balance_changed", "order", order_id);

/// A gift card was issued for an order: it was bought, or given as store credit.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardIssued {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the gift card.
    pub gift_card_id: GiftCardId,
    /// Value of the card.
    pub amount: Money,
    /// The refund that it pays as store credit; absent if it was bought.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund_id: Option<RefundId>,
    /// Key of the line that bought it; absent for store credit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_key: Option<ProductId>,
}
event!(GiftCardIssued, Payments, "payment.gift_card_issued", "order", order_id);
