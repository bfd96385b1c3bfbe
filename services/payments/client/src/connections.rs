//! Connections to Stripe and PayPal that an admin saves in the console. See ADR 69 in `docs/adr`.

use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use users_client::Secret;
use users_client::connections::{CONNECT_TIMEOUT, ConnectionStatus};

use crate::PaymentsClient;

/// Connections to payment providers.
#[service::api(client = PaymentsClient)]
pub trait ProviderConnectionsApi: Send + Sync {
    /// Get where Stripe and PayPal are configured (ADMIN role).
    #[get("/connections", admin)]
    async fn provider_connections(&self, caller: &Caller) -> Result<ProviderConnections, Error>;

    /// Test a Stripe key, and save it if it can open a payment page (ADMIN role).
    #[put("/connections/stripe", admin, ignores_key, timeout = CONNECT_TIMEOUT, errors(404, 409, 429))]
    async fn connect_stripe(&self, caller: &Caller, input: ConnectStripe) -> Result<ConnectionStatus, Error>;

    /// Test PayPal credentials, and save them if they can create an order (ADMIN role).
    #[put("/connections/paypal", admin, ignores_key, timeout = CONNECT_TIMEOUT, errors(404, 409, 429))]
    async fn connect_paypal(&self, caller: &Caller, input: ConnectPayPal) -> Result<ConnectionStatus, Error>;

    /// Stop offering a provider, and delete its key once its open payments and refunds have ended (ADMIN role).
    #[post("/connections/disconnect", admin, ignores_key, timeout = CONNECT_TIMEOUT, errors(404, 409, 429))]
    async fn disconnect_provider(&self, caller: &Caller, input: DisconnectProvider) -> Result<ConnectionStatus, Error>;
}

/// A provider that can be connected in the console.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum ProviderKind {
    /// Stripe.
    Stripe,
    /// PayPal.
    PayPal,
}

/// Response of `GET /connections`.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
pub struct ProviderConnections {
    /// The connection to Stripe.
    pub stripe: ConnectionStatus,
    /// The connection to PayPal.
    pub paypal: ConnectionStatus,
}

/// Body of `PUT /connections/stripe`. An omitted field keeps its saved value.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ConnectStripe {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// A secret key (`sk_…`) or restricted key (`rk_…`).
    #[schema(value_type = Option<String>, format = Password, max_length = 500)]
    pub secret_key: Option<Secret>,
    /// The webhook's signing secret (`whsec_…`). The saved one is dropped if the account or mode changes.
    #[schema(value_type = Option<String>, format = Password, max_length = 500)]
    pub webhook_secret: Option<Secret>,
    /// The storefront's public URL. Required unless it is already saved, or `SHOP_URL` is set.
    #[schema(max_length = 500)]
    pub shop_url: Option<String>,
}

/// Body of `PUT /connections/paypal`. An omitted field keeps its saved value.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ConnectPayPal {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// The client id of the PayPal app.
    #[schema(value_type = Option<String>, format = Password, max_length = 500)]
    pub client_id: Option<Secret>,
    /// The app's secret.
    #[schema(value_type = Option<String>, format = Password, max_length = 500)]
    pub client_secret: Option<Secret>,
    /// Whether the app is live. At first, the default is the sandbox.
    pub live: Option<bool>,
    /// The id of the app's webhook. The saved one is dropped if the app changes.
    #[schema(value_type = Option<String>, format = Password, max_length = 500)]
    pub webhook_id: Option<Secret>,
    /// The storefront's public URL. Required unless it is already saved, or `SHOP_URL` is set.
    #[schema(max_length = 500)]
    pub shop_url: Option<String>,
}

/// Body of `POST /connections/disconnect`.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DisconnectProvider {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// The provider to disconnect.
    pub provider: ProviderKind,
}
