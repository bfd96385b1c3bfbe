//! The GraphQL type of a payment.

use domain::payment_method;
use graphql::{ComplexObject, SimpleObject};
use payments_client::{PaymentFlag, PaymentStatus};
use service::Error;

use crate::scope::Scope;

/// A payment of an order.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Payment(#[graphql(flatten)] pub payments_client::Payment);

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

#[ComplexObject]
impl Payment {
    /// The method's name for people, if it is PayPal or a payment app.
    fn method_name(&self) -> Option<&str> {
        self.0.method_name()
    }

    /// Whether this is a bank transfer or cash. `refundPayment` then only records a refund that staff made by hand.
    fn manual(&self) -> bool {
        self.0.is_manual()
    }

    /// Reasons to review the payment before shipping its order; usually empty. Shipping checks all but REFUND_STALLED.
    fn flags(&self) -> Vec<PaymentFlag> {
        self.0.flags()
    }
}
