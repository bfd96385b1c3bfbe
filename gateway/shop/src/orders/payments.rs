//! GraphQL types for payments and refunds.

use events::{Money, payment_method};
use graphql::{DateTime, ID, Object, SimpleObject};
use payments_client::protection::PaymentNotice;
use payments_client::{DisputeStatus, PaymentFlag, PaymentStatus, RefundOrigin};
use service::Error;

use crate::scope::Scope;

/// A customer's dispute of a payment with their bank.
#[derive(SimpleObject)]
pub struct Dispute {
    /// The provider's id for the dispute.
    reference: String,
    /// The disputed amount.
    amount: Money,
    /// The dispute's status.
    status: DisputeStatus,
    /// The provider's code for the customer's reason, e.g. product_not_received.
    reason: String,
    /// When the dispute was opened.
    created_at: DateTime,
}

/// A payment of an order.
#[derive(Debug, Clone)]
pub struct Payment(pub payments_client::Payment);

impl Payment {
    /// Lists an order's payments, without a checkout payment that had nothing left to pay or balance
    /// pages that closed unused.
    pub fn list(all: Vec<payments_client::Payment>) -> Vec<Payment> {
        let has_several = all.len() > 1;
        let is_shown = |(at, payment): &(usize, payments_client::Payment)| {
            let has_failed = payment.status == PaymentStatus::Failed;
            let is_unused =
                has_failed && payment_method::has_page(&payment.payment_method) && payment.refunds.is_empty();
            if *at == 0 { !has_several || !payment.amount.is_zero() } else { !is_unused }
        };
        all.into_iter()
            .enumerate()
            .filter(|it| is_shown(it) && it.1.failure_code.as_deref() != Some("NOTHING_DUE"))
            .map(|(_, payment)| Payment(payment))
            .collect()
    }
}

/// Returns the URL of the newest open page among an order's payments.
pub(crate) fn open_page(payments: &[payments_client::Payment]) -> Option<String> {
    payments.iter().rev().filter(|payment| !payment.processing).find_map(|payment| payment.payment_url.clone())
}

/// Returns the name of an order's payment method. Its `payments` are read only for an app that is no longer offered.
pub(crate) async fn name_of_method(
    scope: &Scope,
    method: &str,
    payments: impl Future<Output = Result<Vec<payments_client::Payment>, Error>>,
) -> Option<String> {
    if payment_method::app_of(method).is_none() {
        return payment_method::brand(method).map(str::to_owned);
    }
    let offer = scope.payment_offer.get(&scope.clients.payments, &scope.caller).await?;
    if let Some(page) = offer.provider.page(method) {
        return page.name.map(str::to_owned);
    }
    let payments = payments.await.inspect_err(|error| tracing::debug!(?error, "a payment app's name is unavailable"));
    payments.ok()?.into_iter().next()?.app_name
}

/// A payment of an order.
#[Object]
impl Payment {
    /// The payment's id.
    fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The id of the payment's order.
    fn order_id(&self) -> ID {
        self.0.order_id.to_string().into()
    }

    /// The number of the payment's order; null for a card token.
    fn order_number(&self) -> Option<&str> {
        self.0.order_number.as_deref()
    }

    /// The payment's status.
    fn status(&self) -> PaymentStatus {
        self.0.status
    }

    /// The amount requested.
    fn amount(&self) -> Money {
        self.0.amount
    }

    /// The amount captured.
    fn captured(&self) -> Money {
        self.0.captured
    }

    /// The amount refunded.
    fn refunded(&self) -> Money {
        self.0.refunded
    }

    /// The payment method, e.g. hosted, paypal, gift_card or pm_card_visa.
    fn method(&self) -> &str {
        &self.0.payment_method
    }

    /// The method's name for people, if it is PayPal or a payment app.
    fn method_name(&self) -> Option<&str> {
        self.0.method_name()
    }

    /// The provider's name, e.g. stripe, paypal, gift_card or manual. For a payment app it equals `method`.
    fn provider(&self) -> &str {
        &self.0.provider
    }

    /// Payment method used: the provider's name for the method, e.g. sepa_debit, or the last four characters of a gift
    /// card's code.
    fn method_used(&self) -> Option<&str> {
        self.0.method_used.as_deref()
    }

    /// Whether the result of a delayed method, such as a SEPA debit, is awaited.
    fn processing(&self) -> bool {
        self.0.processing
    }

    /// Whether this is a bank transfer or cash. `refundPayment` then only records a refund that staff made by hand.
    fn manual(&self) -> bool {
        self.0.is_manual()
    }

    /// The amount that staff must send back by hand: its PENDING refunds, or all that is not refunded
    /// once its order was cancelled or has expired.
    fn refund_due(&self) -> Option<Money> {
        self.0.refund_due
    }

    /// Machine-readable reason why the payment failed, e.g. PAYMENT_DECLINED.
    fn failure_code(&self) -> Option<&str> {
        self.0.failure_code.as_deref()
    }

    /// Why the payment failed, in words for the shopper.
    fn failure_reason(&self) -> Option<&str> {
        self.0.failure_reason.as_deref()
    }

    /// The payment's refunds, including pending ones, oldest first.
    fn refunds(&self) -> Vec<Refund<'_>> {
        self.0.refunds.iter().map(Refund).collect()
    }

    /// The payment's disputes, oldest first. Money that a dispute withdrew is also listed in `refunds`.
    fn disputes(&self) -> Vec<Dispute> {
        let shown = |dispute: &payments_client::Dispute| Dispute {
            reference: dispute.reference.clone(),
            amount: dispute.amount,
            status: dispute.status,
            reason: dispute.reason.clone(),
            created_at: dispute.created_at,
        };
        self.0.disputes.iter().map(shown).collect()
    }

    /// Reasons to review the payment before shipping its order; usually empty. `shipOrder` does not check them.
    fn flags(&self) -> Vec<PaymentFlag> {
        self.0.flags().into_iter().collect()
    }

    /// Notices about the payment's state at its provider; usually empty. Without ORDERS_READ, only APPROVE_AGAIN.
    fn notices(&self) -> Vec<PaymentNotice> {
        self.0.notices.clone()
    }

    /// The provider's code for why the payment is held or was refused, e.g. ECHECK; null without ORDERS_READ.
    fn provider_reason(&self) -> Option<&str> {
        self.0.provider_reason.as_deref()
    }

    /// How much less the provider holds than `captured` minus `refunded`, because it takes only rounded amounts, such as
    /// whole forints; null if they agree.
    fn rounding(&self) -> Option<Money> {
        self.0.rounding
    }

    /// When the payment was requested.
    fn created_at(&self) -> DateTime {
        self.0.created_at
    }
}

/// A refund of a payment.
pub struct Refund<'a>(&'a payments_client::Refund);

/// A refund of a payment.
#[Object]
impl Refund<'_> {
    /// The refund's id.
    fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The refund's amount.
    fn amount(&self) -> Money {
        self.0.amount
    }

    /// PENDING until the provider has completed the refund, or staff have recorded that of a bank transfer; then
    /// SUCCEEDED. FAILED if nothing was refunded.
    fn status(&self) -> String {
        self.0.status.as_str().to_uppercase()
    }

    /// The reason for the refund; null without ORDERS_READ.
    fn reason(&self) -> Option<&str> {
        Some(self.0.reason.as_str()).filter(|reason| !reason.is_empty())
    }

    /// Why the refund failed; null without ORDERS_READ.
    fn failure_reason(&self) -> Option<&str> {
        self.0.failure_reason.as_deref()
    }

    /// Whether an admin recorded this refund as made outside the shop. `takeBackRefund` can reverse such a refund.
    fn returned_elsewhere(&self) -> bool {
        self.0.returned_elsewhere
    }

    /// Whether it returns money that arrived beyond the order's total.
    fn overpayment(&self) -> bool {
        self.0.overpayment
    }

    /// Whether the amount went to a new gift card.
    fn store_credit(&self) -> bool {
        self.0.store_credit
    }

    /// Where the refund started.
    fn origin(&self) -> RefundOrigin {
        self.0.origin
    }

    /// Whether the refund's outcome is still unknown after several attempts. `resolveRefund` can resend or abandon it.
    fn stalled(&self) -> bool {
        self.0.stalled
    }

    /// When the refund was requested.
    fn created_at(&self) -> DateTime {
        self.0.created_at
    }
}
