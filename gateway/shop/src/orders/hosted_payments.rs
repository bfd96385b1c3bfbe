//! Hosted payments, and the payment methods that the shop offers.

use std::time::Duration;

use cart_client::CartApi;
use domain::{Currency, OrderId, OrderStatus, PaymentId, payment_method};
use gateway_core::errors::{UserError, fault};
use gateway_core::poll::poll;
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use graphql::{Context, ID, Object, Result, SimpleObject};
use orders_client::{OpenLink, OrderLinksApi, OrdersApi, PaymentMethodKind};
use payments_client::accounts::{AccountsApi, PayBalance};
use payments_client::hosted::{HostedPaymentsApi, ProviderStatus};
use payments_client::protection::PaymentNotice;
use payments_client::{PaymentStatus, PaymentsApi};
use service::{Caller, Error, Found, Permission};
use shop_settings::Shop;

use crate::orders::order::Order;
use crate::pricing::rates;
use crate::pricing::rates::chosen_currency;
use crate::scope::Scope;

/// How long a mutation waits for the provider to create or close its page.
const PAGE_TIMEOUT: Duration = Duration::from_secs(8);

/// The payment methods that the shop offers at checkout.
#[derive(Debug, PartialEq, Eq, SimpleObject)]
pub struct PaymentOptions {
    /// The methods that are paid on the page at `Order.paymentUrl`: cards, PayPal and payment apps.
    pub pages: Vec<PaymentPage>,
    /// Whether the payment method `hosted` works: the shopper pays on the page at `Order.paymentUrl`.
    #[graphql(deprecation = "Use `pages`, which also lists payment apps.")]
    pub hosted: bool,
    /// Whether the payment method `bank_transfer` is enabled.
    bank_transfer: bool,
    /// Whether the hosted page offers more than cards.
    other_methods: bool,
    /// Whether the hosted page only authorises a card, if all the order's items are shipped.
    holds_cards: bool,
    /// Whether the payment method `paypal` works: the shopper pays on the page at `Order.paymentUrl`.
    #[graphql(deprecation = "Use `pages`, which also lists payment apps.")]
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

/// A payment method that is paid on a provider's page.
#[derive(Debug, PartialEq, Eq, SimpleObject)]
pub struct PaymentPage {
    /// The `paymentMethod` to pass to `checkout` or `payOrderBalance`.
    pub payment_method: String,
    /// The name to show, as plain text; null for `hosted`, which the storefront words itself.
    pub name: Option<String>,
    /// Whether its payments are tests.
    pub test: bool,
}

impl PaymentOptions {
    /// Derives the options from the provider and the shop settings.
    pub fn new(provider: &ProviderStatus, shop: &Shop) -> PaymentOptions {
        let test_cards = provider.stripe.is_none() && !shop.live;
        let is_sandbox = provider.paypal.is_some_and(|paypal| !paypal.live);
        let offered = provider.pages().into_iter().filter(|page| page.works_live || !shop.live);
        let pages = offered.map(|page| PaymentPage {
            payment_method: page.method.to_owned(),
            name: page.name.map(str::to_owned),
            test: page.test,
        });
        PaymentOptions {
            pages: pages.collect(),
            hosted: provider.stripe.is_some() || test_cards,
            bank_transfer: shop.bank_transfer.enabled,
            other_methods: provider.stripe.is_some() && shop.stripe_dashboard_methods,
            holds_cards: shop.charge_at_shipping,
            paypal: provider.paypal.is_some(),
            cash_on_delivery: shop.cash_on_delivery.enabled,
            pay_at_pickup: shop.pay_at_pickup,
            gift_cards: false,
            test_cards,
            test_mode: provider.stripe.map_or(test_cards || is_sandbox, |stripe| !stripe.live_key),
        }
    }
}

/// The result of `checkPayment`.
#[derive(Default, SimpleObject)]
struct CheckPaymentPayload {
    /// The order, whose status changes shortly afterwards if it was paid; null with a token, or if there are userErrors.
    order: Option<Order>,
    /// Whether the provider has asked the shopper to return to the payment page, e.g. to choose another card. This is
    /// the result of the previous read, so repeat the call after a few seconds.
    approve_again: bool,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Queries about payment methods.
#[derive(Default)]
pub struct HostedPaymentQueries;

#[Object]
impl HostedPaymentQueries {
    /// The payment methods that the shop offers; null while the payments service is unavailable.
    /// The providers and `giftCards` are cached for 3 seconds.
    async fn payment_options(
        &self,
        ctx: &Context<'_>,
        #[graphql(
            desc = "The currency to pay in, which a provider may not take. Defaults to that of the request's market."
        )]
        currency_code: Option<String>,
    ) -> Result<Option<PaymentOptions>> {
        let scope = Scope::of(ctx);
        let named = chosen_currency(currency_code.as_deref()).map_err(fault)?;
        let Some(offer) = scope.payment_offer.get(&scope.clients.payments, &scope.caller).await else {
            return Ok(None);
        };
        let mut options = PaymentOptions {
            gift_cards: offer.gift_cards,
            ..PaymentOptions::new(&offer.provider, &*scope.shop().map_err(fault)?)
        };
        let asked = ctx.look_ahead();
        if !offer.rules.is_empty() && ["pages", "hosted", "paypal"].iter().any(|name| asked.field(name).exists()) {
            let currency: Currency = match named {
                Some(currency) => currency,
                None => rates::currency_of_market(scope).await.map_err(fault)?,
            };
            let takes = |method: &str| {
                !offer.rules.iter().any(|it| it.payment_method == method && it.refused_currencies.contains(&currency))
            };
            options.pages.retain(|page| takes(&page.payment_method));
            options.hosted &= takes(payment_method::HOSTED);
            options.paypal &= takes(payment_method::PAYPAL);
        }
        Ok(Some(options))
    }
}

/// Mutations of hosted payments.
#[derive(Default)]
pub struct HostedPaymentMutations;

#[mutations]
impl HostedPaymentMutations {
    /// Makes the shop read an order's hosted payment at the provider now. Call it when the shopper returns from the
    /// payment page, then follow the order's status. Without it, the payment is found by webhook or within a minute.
    #[mutation(key = unneeded)]
    async fn check_payment(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: ID,
        #[graphql(desc = "The token of the link in the order's emails, instead of a login.", secret)] token: Option<
            String,
        >,
    ) -> Result<CheckPaymentPayload, Error> {
        let is_linked = token.is_some();
        let (caller, id) = payer(scope, caller, &order_id, token).await?;
        let mut payments = vec![scope.clients.payments.check_payment(&caller, id).await?];
        if payments[0].account.is_some() {
            payments = scope.clients.payments.payments_of_orders(&caller, &[id]).await?;
        }
        let order = if is_linked { None } else { Some(scope.clients.orders.order(&scope.caller, id).await?) };
        Ok(CheckPaymentPayload {
            order: order.map(|order| Order::new(order, scope.caller.clone())),
            approve_again: payments.iter().any(|it| it.notices.contains(&PaymentNotice::ApproveAgain)),
            user_errors: Vec::new(),
        })
    }

    /// Closes the payment page of an unpaid checkout, cancels its order without an email, and waits until its cart is
    /// active again. Any other order stays, also one whose page has just been paid. Another customer's order needs
    /// REFUNDS_WRITE. If the provider takes over 8 seconds, the error is UNAVAILABLE: repeat the call.
    #[mutation(
        require = owner_filter(Permission::RefundsWrite),
        key = unneeded,
        returns(order = "The order, which is CANCELLED if its cart is active again")
    )]
    async fn return_to_cart(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.order(&scope.caller, order_id).await?;
        if !caller.can(Permission::RefundsWrite) && !caller.owns(order.user_id) {
            return Err(Error::not_found("order_not_found", "order not found"));
        }
        Ok(Order::new(Box::pin(close_page(scope, caller, order)).await?, scope.caller.clone()))
    }

    /// Returns a page on which to pay a confirmed order's `balanceDue`. The caller is the order's customer, has the token
    /// of its link, or has ORDERS_WRITE. If the provider takes over 8 seconds, the error is UNAVAILABLE: repeat the call.
    #[mutation(key = unneeded, returns(payment_url = "The page's URL, in the form of `Order.paymentUrl`"))]
    async fn pay_order_balance(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: ID,
        input: PayBalance,
        #[graphql(desc = "The token of the link in the order's emails, instead of a login.", secret)] token: Option<
            String,
        >,
    ) -> Result<String, Error> {
        let (caller, id) = payer(scope, caller, &order_id, token).await?;
        let mut request = PayBalance { language: scope.language(input.language)?, ..input };
        if payment_method::protects_sellers(&request.payment_method) {
            let order = scope.clients.orders.order(&caller, id).await.found()?;
            request.shipping_address = order.and_then(|it| it.delivery_address().cloned());
        }
        let payment = match scope.clients.payments.pay_balance(&caller, id, request.clone()).await {
            // Payments 0.3.0 takes no address, and an old order's address can be invalid today.
            Err(error) if request.shipping_address.is_some() && !error.fields.is_empty() => {
                scope
                    .clients
                    .payments
                    .pay_balance(&caller, id, PayBalance { shipping_address: None, ..request })
                    .await?
            }
            started => started?,
        };
        Box::pin(page_of(scope, &caller, payment.id)).await
    }
}

/// Returns the caller for an order's payments. The gateway calls for the holder of a valid link, and without their
/// idempotency key, because all holders would share its keys.
async fn payer(scope: &Scope, caller: &Caller, order: &ID, token: Option<String>) -> Result<(Caller, OrderId), Error> {
    if token.is_none() {
        scope.caller.owner_filter(Permission::OrdersWrite)?;
    }
    let id = id_of(order, "order_id")?;
    let Some(token) = token else { return Ok((caller.clone(), id)) };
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
        (None, _) if payment.failure_code.as_deref() == Some("AMOUNT_TOO_SMALL") => Err(Error::conflict(
            "balance_too_small",
            "this balance is below the provider's minimum; the shop can waive it",
        )),
        (None, Some(reason)) => Err(Error::conflict("payment_method_unavailable", reason)),
        (None, None) => Err(Error::conflict("payment_processing", "this payment has already been made")),
    }
}

/// Closes the page of a checkout, and returns its order once that is paid or has ended.
async fn close_page(
    scope: &Scope,
    caller: &Caller,
    order: orders_client::Order,
) -> Result<orders_client::Order, Error> {
    let is_open = |order: &orders_client::Order| {
        order.payment_method_kind == PaymentMethodKind::Hosted
            && !order.payment_processing
            && (order.awaiting_payment || matches!(order.status, OrderStatus::Cancelling | OrderStatus::Failed))
    };
    // An order that staff entered has no cart.
    if !is_open(&order) || scope.clients.cart.get(&scope.caller, order.cart_id).await.found()?.is_none() {
        return Ok(order);
    }
    scope.clients.payments.close_payment_page(caller, order.id).await?;
    let read =
        || async { Ok(Some(scope.clients.orders.order(&scope.caller, order.id).await?).filter(|it| !is_open(it))) };
    poll(PAGE_TIMEOUT, read).await.ok_or_else(|| Error::unavailable("the payment page is not closed yet"))
}
