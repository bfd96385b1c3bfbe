//! Payments that wait for the shopper: hosted payment pages and bank transfers. Also the provider's status.

use domain::payment_method::{self, HOSTED, PAYPAL};
use domain::{Currency, Money, OrderId, PaymentId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Payment, PaymentsClient};

/// Provider name of a bank transfer, which staff confirm and refund by hand.
pub const MANUAL_PROVIDER: &str = "manual";

/// Failure code of a payment whose page was closed unpaid by [`HostedPaymentsApi::close_payment_page`].
pub const BACK_TO_CART: &str = "BACK_TO_CART";

/// Maximum number of payments that [`HostedPaymentsApi::refunds_due`] returns.
pub const MAX_REFUNDS_DUE: usize = 100;

/// Operations on payments that wait for the shopper.
#[service::api(client = PaymentsClient)]
pub trait HostedPaymentsApi: Send + Sync {
    /// Get the provider of card payments.
    // Open to any caller; contains no secret.
    #[get("/payment-provider", public)]
    async fn provider_status(&self, caller: &Caller) -> Result<ProviderStatus, Error>;

    /// List the payment methods whose provider has a minimum charge, or refuses some currencies.
    #[get("/payment-provider/minimum-charges", public)]
    async fn minimum_charges(&self, caller: &Caller) -> Result<Vec<MinimumCharges>, Error>;

    /// Test the connection to Stripe: create a Checkout Session and expire it ({access}). Moves no money.
    // Errors: 401; 403 without SETTINGS_WRITE; 404 `stripe_not_configured`; 409 `stripe_connection_failed`.
    #[get("/payment-provider/connection", staff(SettingsWrite),
        responses((status = 204, description = "Stripe created and expired the session")), errors(404 = "Stripe is not connected",
        409 = "Stripe is unreachable, or rejects the key or the session"))]
    async fn test_provider_connection(&self, caller: &Caller) -> Result<(), Error>;

    /// Trigger a read of an order's hosted payment, after the shopper has returned from its page. Returns the payment as it
    /// was before the read.
    // Returns the payment as it is now; the result follows as an event. Has no effect on other payments.
    #[post("/order-payments/{order_id}/check", signed_in, ignores_key)]
    async fn check_payment(&self, caller: &Caller, #[param(Uuid)] order_id: OrderId) -> Result<Payment, Error>;

    /// Make the shop ask a payment's app about the payment and its refunds, at most once a second. Has no effect on any
    /// other id.
    #[post("/app-payments/{id}/callback", public, ignores_key)]
    async fn app_payment_callback(&self, caller: &Caller, #[param(Uuid)] id: PaymentId) -> Result<(), Error>;

    /// Close the page of an order's checkout payment, if it is open. The order is then cancelled, unless the provider
    /// reports the page as paid. Another customer's order needs REFUNDS_WRITE.
    #[post("/order-payments/{order_id}/close-page", signed_in, ignores_key)]
    async fn close_payment_page(&self, caller: &Caller, #[param(Uuid)] order_id: OrderId) -> Result<(), Error>;

    /// Record money that arrived for an order, by transfer or in cash ({access}). If the order has ended, its refund becomes
    /// due.
    // If the order was cancelled or has expired, the amount becomes `Payment::refund_due`. Repeating it has no effect.
    // Errors: 401; 403 without ORDERS_WRITE; 404 `payment_not_found`; 409 `payment_not_manual`; 422 for an invalid
    // note.
    #[post("/order-payments/{order_id}/mark-paid", staff(OrdersWrite),
        errors(409 = "The order is paid online and has no balance due, `balance_changed` or `test_order`"))]
    async fn mark_paid(
        &self,
        caller: &Caller,
        #[param(Uuid)] order_id: OrderId,
        request: MarkPaid,
    ) -> Result<Payment, Error>;

    /// Mark an order's payments, and the gift cards that it issued, as tests ({access}). This is the first step of
    /// `POST /orders/{id}/mark-as-test`. Returns the checkout payment.
    #[post("/order-payments/{order_id}/mark-as-test", staff(RefundsWrite),
        errors(409 = "`real_payment`, `payment_open` or `gift_card_spent`"))]
    async fn mark_payments_as_test(&self, caller: &Caller, #[param(Uuid)] order_id: OrderId) -> Result<Payment, Error>;

    /// List the oldest 100 bank transfers that staff must send back ({access}).
    // Errors: 401; 403 without REFUNDS_READ.
    #[get("/refunds-due", staff(RefundsRead))]
    async fn refunds_due(&self, caller: &Caller) -> Result<Vec<Payment>, Error>;

    /// Get a payment page of the test provider. A live shop has none.
    // The token is the only credential.
    #[get("/test-payments/{token}", public)]
    async fn test_page(
        &self,
        caller: &Caller,
        #[param(String, max_length = 32)]
        #[check(check_token)]
        token: &str,
    ) -> Result<TestPage, Error>;

    /// Pay on a page of the test provider, unless it is paid or expired.
    // Returns the page. Errors: as `HostedPaymentsApi::test_page`.
    #[post("/test-payments/{token}", public, ignores_key)]
    async fn pay_test_page(
        &self,
        caller: &Caller,
        #[param(String, max_length = 32)]
        #[check(check_token)]
        token: &str,
    ) -> Result<TestPage, Error>;
}

/// The providers that take new payments.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ProviderStatus {
    /// Stripe's settings; absent if the built-in test provider is used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stripe: Option<StripeStatus>,
    /// PayPal's settings; absent if it is not configured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paypal: Option<crate::paypal::PayPalStatus>,
    /// Whether the shop's URL is known. Otherwise Stripe sends shoppers back to a loopback address.
    pub return_url_set: bool,
    /// The enabled payment apps, oldest first; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub apps: Vec<PaymentApp>,
}

/// An enabled payment app.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PaymentApp {
    /// The payment method that selects it.
    pub payment_method: String,
    /// The name that shoppers see.
    pub name: String,
    /// Whether it is in test mode. A live shop does not offer it then.
    pub test: bool,
}

/// A payment method that is paid on a provider's page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PageMethod<'a> {
    /// The payment method.
    pub method: &'a str,
    /// The name that shoppers see; `None` for the provider of card payments.
    pub name: Option<&'a str>,
    /// Whether its payments are tests.
    pub test: bool,
    /// Whether a live shop offers it.
    pub works_live: bool,
}

impl ProviderStatus {
    /// Lists the methods with a page, starting with `hosted`.
    pub fn pages(&self) -> Vec<PageMethod<'_>> {
        let test = self.stripe.is_none_or(|stripe| !stripe.live_key);
        let hosted = PageMethod { method: HOSTED, name: None, test, works_live: self.stripe.is_some() };
        let name = payment_method::brand(PAYPAL);
        let paypal = self.paypal.map(|it| PageMethod { method: PAYPAL, name, test: !it.live, works_live: true });
        let apps = self.apps.iter().map(|app| PageMethod {
            method: &app.payment_method,
            name: Some(&app.name),
            test: app.test,
            works_live: !app.test,
        });
        std::iter::once(hosted).chain(paypal).chain(apps).collect()
    }

    /// Returns the entry of [`ProviderStatus::pages`] for a method.
    pub fn page(&self, method: &str) -> Option<PageMethod<'_>> {
        self.pages().into_iter().find(|page| page.method == method)
    }
}

/// The smallest amounts that a payment method's provider charges.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MinimumCharges {
    /// The payment method. `hosted` also stands for card tokens.
    pub payment_method: String,
    /// One amount for each currency.
    pub amounts: Vec<Money>,
    /// The currencies that the provider does not take at all; absent if it takes all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub refused_currencies: Vec<Currency>,
}

/// Stripe's settings, without secrets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StripeStatus {
    /// Whether the key is a live key.
    pub live_key: bool,
    /// Whether the webhook's secret is set.
    pub webhook_secret: bool,
}

/// Body of `POST /order-payments/{order_id}/mark-paid`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct MarkPaid {
    /// Note for the audit log, at most 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "statement 14, line 3", max_length = 500)]
    pub note: Option<String>,
    /// The amount that arrived; by default, all that is due. Less leaves the rest due, and more is listed as a refund due.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// Whether to confirm an order that waits for its transfer even if a balance stays due.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub confirm: bool,
    /// The balance due that staff were shown. If it differs now, the request fails with `balance_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_balance_due: Option<Money>,
}

/// A payment page of the built-in test provider.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TestPage {
    /// Id of the order to pay.
    pub order_id: OrderId,
    /// The order's number, e.g. `P-100001`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_number: Option<String>,
    /// The shopper's language, e.g. `de`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// Amount to pay.
    pub amount: Money,
    /// Current status.
    pub status: TestPageStatus,
}

/// Status of a test payment page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TestPageStatus {
    /// The shopper can pay.
    Open,
    /// Paid.
    Paid,
    /// The order was cancelled or has expired.
    Expired,
}

/// Returns the storefront path to which a payment page sends a shopper who has paid.
pub fn return_path(order_id: OrderId) -> String {
    format!("/orders/{order_id}?payment=returned")
}

/// Returns the storefront path of a payment page's back link.
pub fn back_path(order_id: OrderId) -> String {
    format!("/orders/{order_id}?payment=left")
}

/// Returns the path of a test payment page, at the gateway and at the payments service.
pub fn test_page_path(token: &str) -> String {
    format!("/test-payments/{token}")
}

/// Checks that `token` has the form of a test page's token: 32 hexadecimal digits.
///
/// Errors: 404 `test_page_not_found`.
pub fn check_token(token: &str) -> Result<(), Error> {
    let is_token = token.len() == 32 && token.bytes().all(|byte| byte.is_ascii_hexdigit());
    if is_token { Ok(()) } else { Err(test_page_not_found()) }
}

/// Returns the error for an unknown test page.
pub fn test_page_not_found() -> Error {
    Error::not_found("test_page_not_found", "test payment page not found")
}

impl Payment {
    /// Returns the brand or app under which the shopper knows the payment method, if it has one.
    pub fn method_name(&self) -> Option<&str> {
        self.app_name.as_deref().or(payment_method::brand(&self.payment_method))
    }

    /// Returns whether this is a bank transfer, whose refunds staff make by hand.
    pub fn is_manual(&self) -> bool {
        self.provider == MANUAL_PROVIDER
    }
}
