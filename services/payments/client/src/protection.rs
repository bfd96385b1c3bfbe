//! Seller protection: the delivery details that a provider needs, and the payments that need the merchant's attention.

use domain::{Address, OrderId, Tracking};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use uuid::Uuid;

use crate::{Payment, PaymentsClient};

/// Maximum number of parcels in a [`DeliveryReport`].
pub const MAX_PARCELS: usize = 100;
/// Maximum number of [`UnshippedOrders`].
pub const MAX_UNSHIPPED_ORDERS: u16 = 1000;

/// Operations that protect the merchant's money at a provider.
#[service::api(client = PaymentsClient)]
pub trait ProtectionApi: Send + Sync {
    /// Pass an order's address and parcels to those of its providers that protect sellers ({access}). The orders service
    /// repeats this call until it succeeds.
    #[put("/order-payments/{order_id}/delivery", admin, ignores_key,
        responses((status = 204, description = "The providers are up to date")))]
    async fn report_delivery(
        &self,
        caller: &Caller,
        #[param(Uuid)] order_id: OrderId,
        report: DeliveryReport,
    ) -> Result<(), Error>;

    /// Replace the list of orders that have yet to ship ({access}). Their PayPal payments are checked for refunds more often.
    /// The orders service calls this.
    #[put("/unshipped-orders", admin, ignores_key, responses((status = 204, description = "The list is stored")))]
    async fn report_unshipped_orders(&self, caller: &Caller, orders: UnshippedOrders) -> Result<(), Error>;

    /// List the oldest 20 payments that have an undecided dispute or a lost hold, or wait for the merchant at the provider ({access}).
    #[get("/payments-to-review", staff(OrdersRead))]
    async fn payments_to_review(&self, caller: &Caller) -> Result<Vec<Payment>, Error>;

    /// List the orders that have an undecided or lost dispute, or were refunded at the provider within a year ({access}).
    /// The orders service polls this.
    #[get("/disputed-orders", staff(OrdersRead))]
    async fn disputed_orders(&self, caller: &Caller, query: KnownDisputes) -> Result<DisputedOrders, Error>;
}

/// Query for the disputed orders.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct KnownDisputes {
    /// The revision of the list that the caller has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revision: Option<Uuid>,
}

/// The orders that have an undecided or lost dispute, or were refunded at the provider.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DisputedOrders {
    /// Changes whenever such a dispute or refund does.
    pub revision: Uuid,
    /// The orders' ids; null if the caller has this revision.
    pub order_ids: Option<Vec<OrderId>>,
}

/// The orders that have yet to ship.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UnshippedOrders {
    /// The orders' ids, at most 1,000.
    #[schema(max_items = 1000)]
    pub order_ids: Vec<OrderId>,
}

/// The current delivery details of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeliveryReport {
    /// The shipping address.
    pub address: Address,
    /// The tracking details of all parcels that are not cancelled.
    #[schema(max_items = 100)]
    pub parcels: Vec<Tracking>,
}

/// A fact about a payment at its provider that the shopper or the merchant should know.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum PaymentNotice {
    /// The shopper must return to the payment page, to choose another funding source or to confirm again.
    ApproveAgain,
    /// The merchant must accept the payment at the provider.
    AcceptAtProvider,
    /// The payment is held until the merchant verifies their account.
    VerifyAccount,
    /// The provider is reviewing the payment.
    UnderReview,
    /// The payment failed because of the merchant's account or settings.
    AccountRefused,
    /// The provider refused the shipping address, so the payment has no seller protection.
    AddressRefused,
    /// The shipping address differs from the one that seller protection covers.
    AddressChanged,
    /// The provider refused a tracking number.
    TrackingRefused,
}
