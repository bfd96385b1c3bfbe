//! Interface of the payments service: its operations, their types, and [`PaymentsClient`].

pub mod accounts;
mod activity;
pub mod connections;
pub mod erasure;
pub mod gift_cards;
pub mod holds;
pub mod hosted;
pub mod paypal;
pub mod protection;
mod stalled;

use std::fmt;
use std::str::FromStr;

pub use activity::{Dispute, DisputeStatus, PaymentFlag, RefundOrigin};
use axum::body::Bytes;
use axum::http::HeaderName;
use axum::response::{IntoResponse, Response};
use chrono::{DateTime, Utc};
use domain::{CorrelationId, Money, OrderId, PaymentId, RefundId, UserId};
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::api::Incoming;
use service::client::Request;
use service::{Caller, Error, Page};
pub use stalled::{RefundResolution, ResolveRefund, StalledRefundsApi};

service::client! {
    /// Calls the payments service, in this process or over HTTP.
    PaymentsClient, "payments"
}

/// Maximum number of orders whose payments one request may read.
pub const MAX_ORDERS: usize = 100;

/// Header that carries the signature of a Stripe webhook event.
pub const STRIPE_SIGNATURE: HeaderName = HeaderName::from_static("stripe-signature");

/// Operations of the payments service.
#[service::api(client = PaymentsClient)]
pub trait PaymentsApi: Send + Sync {
    /// Get the payments of one of the caller's orders. With ORDERS_READ, it can be any order.
    // The page is empty for another user's order, unless the caller has ORDERS_READ. Errors: 401 if not signed in.
    #[get("/payments", signed_in)]
    async fn payments_of_order(
        &self,
        caller: &Caller,
        #[query(OfOrder.order_id)] order_id: OrderId,
    ) -> Result<Page<Payment>, Error>;

    /// Get a payment of one of the caller's orders. With ORDERS_READ, it can be any payment.
    #[get("/payments/{id}", signed_in)]
    async fn payment(&self, caller: &Caller, #[param(Uuid)] id: PaymentId) -> Result<Payment, Error>;

    /// Get the payments of several orders. Omits payments that the caller may not see.
    // Omits other users' payments unless the caller is an admin. Used by data loaders. Errors: 401 if not signed in;
    // 422 for more than `MAX_ORDERS` ids.
    #[get("/payments/by-orders", signed_in)]
    async fn payments_of_orders(
        &self,
        caller: &Caller,
        #[query(OfOrders.ids)] ids: &[OrderId],
    ) -> Result<Vec<Payment>, Error>;

    /// Create a refund ({access}). `PaymentRefunded` is published once the provider completes it.
    // On return it is stored as `pending`; `PaymentRefunded` follows once the provider completes it. A manual refund
    // (`returned_elsewhere`) is `succeeded` immediately. Requests with the same idempotency key take effect once.
    // Errors: 401; 403 without REFUNDS_WRITE; 404 `payment_not_found`; 409 `payment_not_captured`,
    // `refund_exceeds_captured`, `refunds_changed`, `refund_pending` or `payment_provider_missing`; 422 for an invalid
    // amount or reason.
    #[post("/payments/{id}/refunds", staff(RefundsWrite), status = 201, id = "create_refund",
        errors(409 = "The payment is not captured, the amount exceeds the refundable balance, or the refunds have changed"))]
    async fn refund(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: PaymentId,
        request: CreateRefund,
    ) -> Result<Refund, Error>;

    /// Revert a manual refund, one recorded with `returned_elsewhere` ({access}). Idempotent.
    // The refund becomes `failed`, or `pending` again if it was pending at the provider before it was marked as manual.
    // Errors: 401; 403 without REFUNDS_WRITE; 404 `refund_not_found`; 409 `refund_not_booked` for a refund made through
    // the provider; 422 for an invalid reason.
    #[post("/payments/{id}/refunds/{refund_id}/take-back", staff(RefundsWrite),
        errors(409 = "The refund is not a manual refund"))]
    async fn take_back_refund(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: PaymentId,
        #[param(Uuid)] refund_id: RefundId,
        request: TakeBackRefund,
    ) -> Result<Refund, Error>;

    /// Receive a signed Stripe webhook, as a snapshot or a thin event. Triggers an immediate check of the payment that
    /// the event names, including its refunds and disputes. Other events are accepted and ignored.
    // Errors: 400 `invalid_signature`; 404 `webhooks_not_configured`; 503 if the event's object cannot be read.
    #[post("/webhooks/stripe", public, id = "stripe_webhook", ignores_key, status = 200, respond = receive_event,
        send = forward_event, params(("stripe-signature" = String, Header, description = "`t=SECONDS,v1=HEX`")),
        request_body(content = Object, description = "The Stripe event, exactly as it was signed"),
        responses((status = 200, description = "Event accepted")),
        errors(400 = "The signature is invalid or more than five minutes old",
        404 = "STRIPE_WEBHOOK_SECRET is not set"))]
    async fn receive_stripe_event(&self, caller: &Caller, signature: &str, event: Bytes) -> Result<(), Error>;
}

/// The status of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum PaymentStatus {
    /// Requested; the provider's response is not known yet.
    Pending,
    /// Authorised by the provider and not yet captured.
    Authorized,
    /// Captured: the customer has been charged.
    Captured,
    /// Declined by the provider. Final.
    Declined,
    /// Ended without a charge for a reason other than a decline, e.g. because the order was cancelled first.
    Failed,
    /// Refunded in full.
    Refunded,
    /// Refunded in part.
    PartiallyRefunded,
}

/// Error for a string that is not a valid status.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnknownStatus(pub String);

impl fmt::Display for UnknownStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` is not a valid status", self.0)
    }
}

impl std::error::Error for UnknownStatus {}

impl FromStr for PaymentStatus {
    type Err = UnknownStatus;
    fn from_str(text: &str) -> Result<Self, UnknownStatus> {
        Self::from_name(text).ok_or_else(|| UnknownStatus(text.to_owned()))
    }
}

/// A payment of an order. Lists have an order's checkout payment first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Payment {
    /// The payment's id.
    pub id: PaymentId,
    /// The id of the payment's order.
    pub order_id: OrderId,
    /// Id of the customer.
    #[graphql(skip)]
    pub user_id: UserId,
    /// The amount requested.
    pub amount: Money,
    /// The payment method, e.g. hosted, paypal, gift_card or pm_card_visa.
    #[graphql(name = "method")]
    pub payment_method: String,
    /// The provider's name, e.g. stripe, paypal, gift_card or manual. For a payment app it equals the payment method.
    pub provider: String,
    /// True if no real money moved, as with a test key or the transfer of a test order; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub test: bool,
    /// The payment's status.
    pub status: PaymentStatus,
    /// The amount captured.
    pub captured: Money,
    /// The amount refunded.
    pub refunded: Money,
    /// Machine-readable reason why the payment failed, e.g. PAYMENT_DECLINED.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure_code: Option<String>,
    /// Why the payment failed, in words for the shopper.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure_reason: Option<String>,
    /// Correlation id of the order's saga.
    #[graphql(skip)]
    pub correlation_id: CorrelationId,
    /// The payment's refunds, including pending ones, oldest first.
    pub refunds: Vec<Refund>,
    /// The payment's disputes, oldest first. Money that a dispute withdrew is also listed in `refunds`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disputes: Vec<Dispute>,
    /// The number of the payment's order; null for a card token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_number: Option<String>,
    /// URL of the hosted payment page, while the shopper can pay there. The test provider's URL is relative to the
    /// gateway.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub payment_url: Option<String>,
    /// The amount of a bank transfer that staff must send back by hand: its pending refunds, or all that is not
    /// refunded once its order was cancelled or has expired.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund_due: Option<Money>,
    /// Payment method used: the provider's name for the method, e.g. sepa_debit, or the last four characters of a gift
    /// card's code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub method_used: Option<String>,
    /// Whether the result of a delayed method, such as a SEPA debit, is awaited.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub processing: bool,
    /// Notices about the payment's state at its provider; usually empty. Without ORDERS_READ, only the notice that the
    /// shopper must approve again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notices: Vec<protection::PaymentNotice>,
    /// The provider's code for why the payment is held or was refused, e.g. ECHECK; null without ORDERS_READ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub provider_reason: Option<String>,
    /// The name of the payment app that `payment_method` selects, also after its deletion.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub app_name: Option<String>,
    /// How much less the provider holds than `captured` minus `refunded`, because it takes only rounded amounts, such
    /// as whole forints; null if they agree.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rounding: Option<Money>,
    /// The card hold, also after it has ended; null if the payment never had one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hold: Option<holds::PaymentHold>,
    /// The order's account, on its checkout payment. Absent if this payment alone pays the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub account: Option<accounts::OrderAccount>,
    /// When the payment was requested.
    pub created_at: DateTime<Utc>,
    /// When the payment last changed.
    #[graphql(skip)]
    pub updated_at: DateTime<Utc>,
}

/// Status of a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum RefundStatus {
    /// In progress; retried until the provider returns a result. For a bank transfer: due until staff record it.
    Pending,
    /// The money was returned to the customer.
    Succeeded,
    /// Rejected by the provider. Final.
    Failed,
}

impl FromStr for RefundStatus {
    type Err = UnknownStatus;
    fn from_str(text: &str) -> Result<Self, UnknownStatus> {
        Self::from_name(text).ok_or_else(|| UnknownStatus(text.to_owned()))
    }
}

/// A full or partial refund of a payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct Refund {
    /// The refund's id.
    pub id: RefundId,
    /// Id of the refunded payment.
    #[graphql(skip)]
    pub payment_id: PaymentId,
    /// The refund's amount.
    pub amount: Money,
    /// Reason for the refund; empty without ORDERS_READ.
    #[graphql(skip)]
    pub reason: String,
    /// Current status.
    #[graphql(skip)]
    pub status: RefundStatus,
    /// Why the refund failed; null without ORDERS_READ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure_reason: Option<String>,
    /// Whether an admin recorded this refund as made outside the shop. Such a refund can be taken back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub returned_elsewhere: bool,
    /// Where the refund started.
    #[serde(default)]
    pub origin: RefundOrigin,
    /// Whether the refund's outcome is still unknown after several attempts. An admin can resend or abandon it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stalled: bool,
    /// The order's refund of which this is a part; absent if the refund was not split.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub part_of: Option<RefundId>,
    /// Whether it returns money that arrived beyond the order's total.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub overpayment: bool,
    /// Whether the amount went to a new gift card.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub store_credit: bool,
    /// When the refund was requested.
    pub created_at: DateTime<Utc>,
    /// When the refund last changed.
    #[graphql(skip)]
    pub updated_at: DateTime<Utc>,
}

#[graphql::ComplexObject]
impl Refund {
    /// PENDING until the provider has completed the refund, or staff have recorded that of a bank transfer; then
    /// SUCCEEDED. FAILED if nothing was refunded.
    fn status(&self) -> String {
        self.status.as_str().to_uppercase()
    }

    /// The reason for the refund; null without ORDERS_READ.
    fn reason(&self) -> Option<&str> {
        Some(self.reason.as_str()).filter(|reason| !reason.is_empty())
    }
}

/// Body of `POST /payments/{id}/refunds`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateRefund {
    /// Amount to refund. Defaults to the captured amount not yet refunded. When recording the refund of a bank
    /// transfer, it defaults to `refund_due` if there is one, and first covers the pending refunds that fit in it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// Reason for the refund, 1 to 500 characters.
    #[schema(example = "damaged in transit", min_length = 1, max_length = 500)]
    pub reason: String,
    /// Records a manual refund that was already made, e.g. in the provider's dashboard or by bank transfer, without
    /// calling the provider. Rejected while a refund is pending at the provider, which could still complete it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub returned_elsewhere: bool,
    /// The total of pending and succeeded refunds that the admin was shown, so that two admins do not issue the same
    /// refund. If it differs now, the request fails with `refunds_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_refunded: Option<Money>,
    /// The refund due that the admin was shown, so that two admins do not record the same transfer. If it differs now,
    /// the request fails with `refunds_changed`. With it, an amount that covers only a part of a pending refund fails
    /// with `refund_due_not_covered`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_refund_due: Option<Money>,
    /// Only for a bank transfer: true leaves the refund pending and due, until a request without this field records it.
    /// By default it is recorded as made at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub record_later: bool,
}

/// Body of `POST /payments/{id}/refunds/{refund_id}/take-back`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct TakeBackRefund {
    /// The reason for reversing the refund, 1 to 500 characters.
    #[schema(example = "the transfer was never made", min_length = 1, max_length = 500)]
    pub reason: String,
}

/// Query for the payments of several orders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct OfOrders {
    /// Comma-separated order ids, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub ids: Vec<OrderId>,
}

/// Query string that names one order.
#[derive(Debug, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct OfOrder {
    /// Id of the order whose payment to return.
    #[param(value_type = uuid::Uuid)]
    order_id: OrderId,
}

async fn receive_event(payments: &dyn PaymentsApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    let signature = request.headers().get(STRIPE_SIGNATURE).and_then(|value| value.to_str().ok());
    let signature = signature.unwrap_or_default().to_owned();
    payments.receive_stripe_event(&caller, &signature, request.bytes().await?).await.map(IntoResponse::into_response)
}

async fn forward_event(request: Request<'_>, signature: &str, event: Bytes) -> Result<(), Error> {
    request.header(STRIPE_SIGNATURE, signature).bytes("application/json", event).send().await
}
