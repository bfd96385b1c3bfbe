//! GraphQL fields for hosted payments and bank transfers, and the payment methods that the shop offers.

use std::time::Duration;

use async_graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use events::OrderId;
use moka::future::Cache;
use orders_client::OrdersApi;
use payments_client::PaymentsClient;
use payments_client::hosted::HostedPaymentsApi;
use payments_client::hosted::{MarkPaid, ProviderStatus};
use service::Permission;
use shop_settings::Shop;

use crate::errors::{fault, payload};
use crate::orders::{Order, Payment};
use crate::scalars::id_of;
use crate::scope::Scope;

/// How long the provider's status, or the failure to get it, is cached. It changes only when payments restarts.
const MAX_AGE: Duration = Duration::from_secs(3);

/// The payment methods that the shop offers at checkout.
#[derive(Debug, PartialEq, Eq, SimpleObject)]
pub struct PaymentOptions {
    /// Whether the payment method `hosted` works: the shopper pays on the page at `Order.paymentUrl`.
    hosted: bool,
    /// Whether the payment method `bank_transfer` is enabled.
    bank_transfer: bool,
    /// Whether the built-in test provider accepts test cards such as pm_card_visa.
    test_cards: bool,
    /// Whether card payments are tests, with the built-in test provider or a Stripe test key.
    test_mode: bool,
}

impl PaymentOptions {
    fn new(provider: ProviderStatus, shop: &Shop) -> PaymentOptions {
        let test_cards = provider.stripe.is_none() && !shop.live;
        PaymentOptions {
            hosted: provider.stripe.is_some() || test_cards,
            bank_transfer: shop.bank_transfer.enabled,
            test_cards,
            test_mode: provider.stripe.map_or(test_cards, |stripe| !stripe.live_key),
        }
    }
}

/// Input for `checkPayment`.
#[derive(Debug, InputObject)]
pub struct CheckPaymentInput {
    /// The order's id.
    order_id: ID,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

/// Input for `markOrderPaid`.
#[derive(Debug, InputObject)]
pub struct MarkOrderPaidInput {
    /// The order's id.
    order_id: ID,
    /// A note for the audit log, at most 500 characters.
    note: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `checkPayment`.
    CheckPaymentPayload {
        /// The order, whose status changes shortly afterwards if it was paid; null if there are userErrors.
        order: Order
    }
}

payload! {
    /// The result of `markOrderPaid`.
    MarkOrderPaidPayload {
        /// The order, which is confirmed shortly afterwards unless it has ended; null if there are userErrors.
        order: Order
    }
}

/// Queries about payment methods and bank transfers.
pub struct HostedPaymentQueries {
    provider: Cache<(), Option<ProviderStatus>>,
}

impl Default for HostedPaymentQueries {
    fn default() -> Self {
        Self { provider: Cache::builder().time_to_live(MAX_AGE).build() }
    }
}

#[Object]
impl HostedPaymentQueries {
    /// The payment methods that the shop offers; null while the payments service is unavailable.
    async fn payment_options(&self, ctx: &Context<'_>) -> Option<PaymentOptions> {
        let scope = Scope::of(ctx);
        let load = async {
            let status = scope.clients.payments.provider_status(&scope.caller).await;
            status.inspect_err(|error| tracing::debug!(?error, "the payment provider's status is unavailable")).ok()
        };
        let provider = self.provider.get_with((), load).await?;
        Some(PaymentOptions::new(provider, &scope.shop()))
    }

    /// The oldest 100 bank transfers that staff must send back, because their orders were cancelled or have expired
    /// (REFUNDS_READ). Record each refund with `refundPayment`.
    #[graphql(complexity = "5 + 20 * child_complexity")]
    async fn refunds_due(&self, ctx: &Context<'_>) -> Result<Vec<Payment>> {
        let scope = Scope::of(ctx);
        let payments = scope.clients.payments.refunds_due(&scope.caller).await.map_err(fault)?;
        Ok(payments.into_iter().map(Payment).collect())
    }
}

/// Mutations of payments that wait for the shopper.
#[derive(Default)]
pub struct HostedPaymentMutations;

#[Object]
impl HostedPaymentMutations {
    /// Makes the shop read an order's hosted payment at the provider now. Call it when the shopper returns from the
    /// payment page, then follow the order's status. Without it, the payment is found by webhook or within a minute.
    async fn check_payment(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order to check.")] input: CheckPaymentInput,
    ) -> Result<CheckPaymentPayload> {
        let scope = Scope::of_mutation(ctx);
        let check = async {
            scope.caller.owner_filter(Permission::OrdersWrite)?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let id: OrderId = id_of(&input.order_id, "order_id")?;
            scope.clients.payments.check_payment(&caller, id).await?;
            scope.clients.orders.order(&scope.caller, id).await
        };
        CheckPaymentPayload::new(check.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Records that an order's bank transfer has arrived in full (ORDERS_WRITE). If the order was cancelled or has
    /// expired, the amount becomes its payment's `refundDue`. For any other payment method, the userError is
    /// PAYMENT_NOT_MANUAL.
    async fn mark_order_paid(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order, and a note.")] input: MarkOrderPaidInput,
    ) -> Result<MarkOrderPaidPayload> {
        let scope = Scope::of_mutation(ctx);
        let mark = async {
            let caller = scope.caller_for(PaymentsClient::MARK_PAID, input.idempotency_key.as_deref())?;
            let id: OrderId = id_of(&input.order_id, "order_id")?;
            scope.clients.payments.mark_paid(&caller, id, MarkPaid { note: input.note }).await?;
            scope.clients.orders.order(&scope.caller, id).await
        };
        MarkOrderPaidPayload::new(mark.await.map(|order| Order::new(order, scope.caller.clone())))
    }
}

#[cfg(test)]
mod tests {
    use payments_client::hosted::StripeStatus;

    use super::*;

    #[test]
    fn a_live_shop_offers_cards_only_through_stripe() {
        for (live_key, live, expected) in [
            (None, false, (true, true, true)),
            (None, true, (false, false, false)),
            (Some(false), true, (true, false, true)),
            (Some(true), false, (true, false, false)),
        ] {
            let stripe = live_key.map(|live_key| StripeStatus { live_key, webhook_secret: true });
            let provider = ProviderStatus { stripe, return_url_set: true };
            let options = PaymentOptions::new(provider, &Shop { live, ..Shop::default() });
            assert_eq!((options.hosted, options.test_cards, options.test_mode), expected, "{live_key:?} {live}");
        }
    }
}
