//! Hosted payments, and the payment methods that the shop offers.

use std::time::Duration;

use async_graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use events::OrderId;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use moka::future::Cache;
use orders_client::OrdersApi;
use payments_client::hosted::{HostedPaymentsApi, ProviderStatus};
use service::Permission;
use shop_settings::Shop;

use crate::orders::order::Order;
use crate::scope::Scope;

/// How long the provider's status, or the failure to get it, is cached. It changes only when payments restarts.
const MAX_AGE: Duration = Duration::from_secs(3);

/// The payment methods that the shop offers at checkout.
#[derive(Debug, PartialEq, Eq, SimpleObject)]
pub struct PaymentOptions {
    /// Whether the payment method `hosted` works: the shopper pays on the page at `Order.paymentUrl`.
    pub hosted: bool,
    /// Whether the payment method `bank_transfer` is enabled.
    bank_transfer: bool,
    /// Whether the built-in test provider accepts test cards such as pm_card_visa.
    pub test_cards: bool,
    /// Whether card payments are tests, with the built-in test provider or a Stripe test key.
    pub test_mode: bool,
}

impl PaymentOptions {
    /// Derives the options from the provider and the shop settings.
    pub fn new(provider: ProviderStatus, shop: &Shop) -> PaymentOptions {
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

payload! {
    /// The result of `checkPayment`.
    CheckPaymentPayload {
        /// The order, whose status changes shortly afterwards if it was paid; null if there are userErrors.
        order: Order
    }
}

/// Queries about payment methods.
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
}

/// Mutations of hosted payments.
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
}
