//! Hosted payments, and the payment methods that the shop offers.

use std::time::Duration;

use async_graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use events::{OrderId, PaymentId};
use gateway_core::errors::settle;
use gateway_core::payload;
use gateway_core::poll::poll;
use gateway_core::scalars::id_of;
use moka::future::Cache;
use orders_client::{OpenLink, OrderLinksApi, OrdersApi};
use payments_client::accounts::{AccountsApi, PayBalance};
use payments_client::gift_cards::GiftCardsApi;
use payments_client::hosted::{HostedPaymentsApi, ProviderStatus};
use payments_client::{PaymentStatus, PaymentsApi};
use service::{Caller, Error, Permission};
use shop_settings::Shop;

use crate::orders::order::Order;
use crate::scope::Scope;

/// How long the provider's status, or the failure to get it, is cached.
const MAX_AGE: Duration = Duration::from_secs(3);
/// How long `payOrderBalance` waits for the provider to create its page.
const PAGE_TIMEOUT: Duration = Duration::from_secs(8);

/// The payment methods that the shop offers at checkout.
#[derive(Debug, PartialEq, Eq, SimpleObject)]
pub struct PaymentOptions {
    /// Whether the payment method `hosted` works: the shopper pays on the page at `Order.paymentUrl`.
    pub hosted: bool,
    /// Whether the payment method `bank_transfer` is enabled.
    bank_transfer: bool,
    /// Whether the hosted page offers more than cards.
    other_methods: bool,
    /// Whether the payment method `paypal` works: the shopper pays on the page at `Order.paymentUrl`.
    paypal: bool,
    /// Whether the payment method `cash_on_delivery` is enabled. `Shop.cashOnDelivery` has its limits.
    cash_on_delivery: bool,
    /// Whether the payment method `pay_at_pickup` is enabled, for orders that are picked up.
    pay_at_pickup: bool,
    /// Whether the shop has issued gift cards.
    gift_cards: bool,
    /// Whether the built-in test provider accepts test cards such as pm_card_visa.
    pub test_cards: bool,
    /// Whether card payments are tests, with the built-in test provider or a Stripe test key. In a shop without
    /// card payments, whether PayPal is its sandbox.
    pub test_mode: bool,
}

impl PaymentOptions {
    /// Derives the options from the provider and the shop settings.
    pub fn new(provider: ProviderStatus, shop: &Shop) -> PaymentOptions {
        let test_cards = provider.stripe.is_none() && !shop.live;
        let is_sandbox = provider.paypal.is_some_and(|paypal| !paypal.live);
        PaymentOptions {
            hosted: provider.stripe.is_some() || test_cards,
            bank_transfer: shop.bank_transfer.enabled,
            other_methods: provider.stripe.is_some() && shop.stripe_dashboard_methods,
            paypal: provider.paypal.is_some(),
            cash_on_delivery: shop.cash_on_delivery.enabled,
            pay_at_pickup: shop.pay_at_pickup,
            gift_cards: false,
            test_cards,
            test_mode: provider.stripe.map_or(test_cards || is_sandbox, |stripe| !stripe.live_key),
        }
    }
}

/// Input for `checkPayment`.
#[derive(InputObject)]
pub struct CheckPaymentInput {
    /// The order's id.
    order_id: ID,
    /// The token of the link in the order's emails, instead of a login.
    #[graphql(secret)]
    token: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `checkPayment`.
    CheckPaymentPayload {
        /// The order, whose status changes shortly afterwards if it was paid; null with a token, or if there are userErrors.
        order: Order
    }
}

/// Input for `payOrderBalance`.
#[derive(InputObject)]
pub struct PayOrderBalanceInput {
    /// The order's id.
    order_id: ID,
    /// The payment method: hosted or paypal.
    payment_method: String,
    /// Language of the payment page, e.g. de or de-AT. Defaults to the request's Accept-Language header.
    language: Option<String>,
    /// The token of the link in the order's emails, instead of a login.
    #[graphql(secret)]
    token: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `payOrderBalance`.
    PayOrderBalancePayload {
        /// The page's URL, which for the test provider is relative to the gateway; null if there are userErrors.
        payment_url: String
    }
}

/// Queries about payment methods.
pub struct HostedPaymentQueries {
    provider: Cache<(), Option<(ProviderStatus, bool)>>,
}

impl Default for HostedPaymentQueries {
    fn default() -> Self {
        Self { provider: Cache::builder().time_to_live(MAX_AGE).build() }
    }
}

#[Object]
impl HostedPaymentQueries {
    /// The payment methods that the shop offers; null while the payments service is unavailable.
    /// The providers and `giftCards` are cached for 3 seconds.
    async fn payment_options(&self, ctx: &Context<'_>) -> Option<PaymentOptions> {
        let scope = Scope::of(ctx);
        let load = async {
            let status = scope.clients.payments.provider_status(&scope.caller).await;
            let status = status
                .inspect_err(|error| tracing::debug!(?error, "the payment provider's status is unavailable"))
                .ok()?;
            // The payments service of 0.2.0 has no gift cards.
            let cards = scope.clients.payments.gift_card_status(&scope.caller).await;
            Some((status, cards.is_ok_and(|cards| cards.issued)))
        };
        let (provider, gift_cards) = self.provider.get_with((), load).await?;
        Some(PaymentOptions { gift_cards, ..PaymentOptions::new(provider, &scope.shop()) })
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
            let is_linked = input.token.is_some();
            let (caller, id) = payer(scope, &input.order_id, input.token, input.idempotency_key.as_deref()).await?;
            scope.clients.payments.check_payment(&caller, id).await?;
            if is_linked { Ok(None) } else { scope.clients.orders.order(&scope.caller, id).await.map(Some) }
        };
        let (order, user_errors) = settle(check.await)?;
        Ok(CheckPaymentPayload {
            order: order.flatten().map(|order| Order::new(order, scope.caller.clone())),
            user_errors,
        })
    }

    /// Returns a page on which to pay a confirmed order's `balanceDue`. The caller is the order's customer, has the token
    /// of its link, or has ORDERS_WRITE. If the provider takes over 8 seconds, the error is UNAVAILABLE: repeat the call.
    async fn pay_order_balance(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the payment method.")] input: PayOrderBalanceInput,
    ) -> Result<PayOrderBalancePayload> {
        let scope = Scope::of_mutation(ctx);
        let start = async {
            let (caller, id) = payer(scope, &input.order_id, input.token, input.idempotency_key.as_deref()).await?;
            let request =
                PayBalance { payment_method: input.payment_method, language: scope.language(input.language)? };
            let payment = scope.clients.payments.pay_balance(&caller, id, request).await?;
            page_of(scope, &caller, payment.id).await
        };
        PayOrderBalancePayload::new(Box::pin(start).await)
    }
}

/// Returns the caller for an order's payments. The gateway calls for the holder of a valid link, and without their
/// idempotency key, because all holders would share its keys.
async fn payer(
    scope: &Scope,
    order: &ID,
    token: Option<String>,
    key: Option<&str>,
) -> Result<(Caller, OrderId), Error> {
    if token.is_none() {
        scope.caller.owner_filter(Permission::OrdersWrite)?;
    }
    let (caller, id) = (scope.caller_with_key(key)?, id_of(order, "order_id")?);
    let Some(token) = token else { return Ok((caller, id)) };
    scope.clients.orders.open(&scope.caller, id, OpenLink { token }).await?;
    Ok((Caller::of_service("gateway", &scope.keys)?, id))
}

/// Waits for the URL of a payment's page.
async fn page_of(scope: &Scope, caller: &Caller, id: PaymentId) -> Result<String, Error> {
    let read = || async {
        let payment = scope.clients.payments.payment(caller, id).await?;
        Ok(Some(payment).filter(|it| it.payment_url.is_some() || it.processing || it.status != PaymentStatus::Pending))
    };
    let payment = poll(PAGE_TIMEOUT, read).await.ok_or_else(|| Error::unavailable("the payment page is not ready"))?;
    match (payment.payment_url, payment.failure_reason) {
        (Some(url), _) => Ok(url),
        (None, Some(reason)) => Err(Error::conflict("payment_method_unavailable", reason)),
        (None, None) => Err(Error::conflict("payment_processing", "this payment has already been made")),
    }
}
