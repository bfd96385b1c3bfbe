//! GraphQL types for payments and refunds.

use async_graphql::{Enum, ID, Object};

use crate::scalars::{DateTime, Money};

/// The status of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "payments_client::PaymentStatus")]
pub enum PaymentStatus {
    /// Requested; the provider's response is not known yet.
    Pending,
    /// Authorised by the provider and not yet captured.
    Authorized,
    /// Captured: the customer has been charged.
    Captured,
    /// Definitively declined by the provider.
    Declined,
    /// Ended without a charge, for a reason other than a decline.
    Failed,
    /// Refunded in full.
    Refunded,
    /// Refunded in part.
    PartiallyRefunded,
}

/// The payment of an order.
#[derive(Debug, Clone)]
pub struct Payment(pub payments_client::Payment);

/// The payment of an order.
#[Object]
impl Payment {
    /// The payment's id.
    async fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The payment's status.
    async fn status(&self) -> PaymentStatus {
        self.0.status.into()
    }

    /// The amount requested.
    async fn amount(&self) -> Money {
        Money(self.0.amount)
    }

    /// The amount captured.
    async fn captured(&self) -> Money {
        Money(self.0.captured)
    }

    /// The amount refunded.
    async fn refunded(&self) -> Money {
        Money(self.0.refunded)
    }

    /// The payment method, e.g. pm_card_visa.
    async fn method(&self) -> &str {
        &self.0.payment_method
    }

    /// Machine-readable reason why the payment failed, e.g. PAYMENT_DECLINED.
    async fn failure_code(&self) -> Option<&str> {
        self.0.failure_code.as_deref()
    }

    /// Why the payment failed, in words for the shopper.
    async fn failure_reason(&self) -> Option<&str> {
        self.0.failure_reason.as_deref()
    }

    /// The payment's refunds, including pending ones, oldest first.
    async fn refunds(&self) -> Vec<Refund<'_>> {
        self.0.refunds.iter().map(Refund).collect()
    }

    /// When the payment was requested.
    async fn created_at(&self) -> DateTime {
        DateTime(self.0.created_at)
    }
}

/// A refund of a payment.
pub struct Refund<'a>(&'a payments_client::Refund);

/// A refund of a payment.
#[Object]
impl Refund<'_> {
    /// The refund's id.
    async fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The refund's amount.
    async fn amount(&self) -> Money {
        Money(self.0.amount)
    }

    /// PENDING until the provider has completed the refund, then SUCCEEDED; FAILED if nothing was refunded.
    async fn status(&self) -> String {
        self.0.status.as_str().to_uppercase()
    }

    /// The reason for the refund.
    async fn reason(&self) -> Option<&str> {
        Some(self.0.reason.as_str())
    }

    /// Why the refund failed.
    async fn failure_reason(&self) -> Option<&str> {
        self.0.failure_reason.as_deref()
    }

    /// Whether an admin recorded this refund as made outside the shop. `takeBackRefund` can reverse such a refund.
    async fn returned_elsewhere(&self) -> bool {
        self.0.returned_elsewhere
    }

    /// When the refund was requested.
    async fn created_at(&self) -> DateTime {
        DateTime(self.0.created_at)
    }
}
