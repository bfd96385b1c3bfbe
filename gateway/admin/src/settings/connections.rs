//! GraphQL fields that connect Stripe, PayPal and the mail server. No field returns a saved value.

use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_shop::scope::Scope;
use graphql::{Context, Enum, InputObject, Object, Result, SimpleObject};
use payments_client::PaymentsClient;
use payments_client::connections::{
    ConnectPayPal, ConnectStripe, DisconnectProvider, ProviderConnectionsApi, ProviderKind,
};
use service::Error;
use users_client::connections::{Confirmation, ConnectEmail, ConnectionStatus, EmailConnectionApi, MailSecurity};
use users_client::{Secret, UsersClient};

/// A service that can be connected in the console.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
pub enum ConnectionKind {
    /// Stripe.
    Stripe,
    /// PayPal.
    Paypal,
    /// The mail server.
    Email,
}

/// The shop's connections to other services.
#[derive(SimpleObject)]
pub struct Connections {
    /// The connection to Stripe.
    stripe: ConnectionStatus,
    /// The connection to PayPal.
    paypal: ConnectionStatus,
    /// The connection to the mail server.
    email: ConnectionStatus,
    /// The server's SHOP_URL. If it is null, a new connection needs `shopUrl`.
    shop_url: Option<String>,
    /// The server's BACKEND_URL, to which providers send their webhooks. If it is null, that is the shop's URL.
    backend_url: Option<String>,
    /// Whether connections can be changed; false if the server's CONSOLE_CONNECTIONS is off.
    editable: bool,
}

/// Connection queries.
#[derive(Default)]
pub struct ConnectionQueries;

#[Object]
impl ConnectionQueries {
    /// The connection status of Stripe, PayPal and the mail server (ADMIN role).
    #[graphql(complexity = "20 + child_complexity")]
    async fn connections(&self, ctx: &Context<'_>) -> Result<Connections> {
        let scope = Scope::of(ctx);
        let (clients, caller) = (&scope.clients, &scope.caller);
        let (providers, email) =
            tokio::try_join!(clients.payments.provider_connections(caller), clients.users.email_connection(caller))
                .map_err(fault)?;
        Ok(Connections {
            stripe: providers.stripe,
            paypal: providers.paypal,
            email: email.status,
            shop_url: email.shop_url,
            backend_url: email.backend_url,
            editable: email.editable,
        })
    }
}

/// Input for `connectStripe`. An omitted field keeps its saved value.
#[derive(InputObject)]
pub struct ConnectStripeInput {
    /// The caller's password.
    password: String,
    /// A secret key (sk_…) or restricted key (rk_…).
    secret_key: Option<String>,
    /// The webhook's signing secret (whsec_…). The saved one is dropped if the account or mode changes.
    webhook_secret: Option<String>,
    /// The storefront's public URL. Needed only if `connections.shopUrl` is null.
    shop_url: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `connectStripe`.
    ConnectStripePayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Input for `connectPayPal`. An omitted field keeps its saved value.
#[derive(InputObject)]
pub struct ConnectPayPalInput {
    /// The caller's password.
    password: String,
    /// The client id of the PayPal app.
    client_id: Option<String>,
    /// The app's secret.
    client_secret: Option<String>,
    /// Whether the app is live. At first, the default is the sandbox.
    live: Option<bool>,
    /// The id of the app's webhook. The saved one is dropped if the app changes.
    webhook_id: Option<String>,
    /// The storefront's public URL. Needed only if `connections.shopUrl` is null.
    shop_url: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `connectPayPal`.
    ConnectPayPalPayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Input for `connectEmail`. It replaces all saved values.
#[derive(InputObject)]
pub struct ConnectEmailInput {
    /// The caller's password.
    password: String,
    /// The mail server's name or IP address.
    host: String,
    /// The mail server's port. The default depends on `security`.
    port: Option<i32>,
    /// The encryption.
    security: MailSecurity,
    /// The user name at the mail server.
    username: Option<String>,
    /// The password at the mail server.
    smtp_password: Option<String>,
    /// The sender's address, optionally after a name: `Teahouse <orders@example.com>`.
    sender: String,
    /// The storefront's public URL. Needed only if `connections.shopUrl` is null.
    shop_url: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `connectEmail`.
    ConnectEmailPayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Input for `disconnect`.
#[derive(InputObject)]
pub struct DisconnectInput {
    /// The caller's password.
    password: String,
    /// The service to disconnect.
    kind: ConnectionKind,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `disconnect`.
    DisconnectPayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Connection mutations.
#[derive(Default)]
pub struct ConnectionMutations;

#[Object]
impl ConnectionMutations {
    /// Tests a Stripe key and saves it (ADMIN role). A key of another account or mode gets the userError OTHER_ACCOUNT
    /// if the saved one is live or has open payments.
    async fn connect_stripe(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The settings and the caller's password.")] input: ConnectStripeInput,
    ) -> Result<ConnectStripePayload> {
        let scope = Scope::of_mutation(ctx);
        let connect = async {
            let caller = scope.caller_for(PaymentsClient::CONNECT_STRIPE, input.idempotency_key.as_deref())?;
            let request = ConnectStripe {
                password: Secret::new(input.password),
                secret_key: input.secret_key.map(Secret::new),
                webhook_secret: input.webhook_secret.map(Secret::new),
                shop_url: input.shop_url,
            };
            scope.clients.payments.connect_stripe(&caller, request).await
        };
        ConnectStripePayload::new(connected(scope, connect.await).await)
    }

    /// Tests PayPal credentials and saves them (ADMIN role). Another app gets the userError OTHER_ACCOUNT if the saved
    /// one is live or has open payments.
    async fn connect_pay_pal(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The settings and the caller's password.")] input: ConnectPayPalInput,
    ) -> Result<ConnectPayPalPayload> {
        let scope = Scope::of_mutation(ctx);
        let connect = async {
            let caller = scope.caller_for(PaymentsClient::CONNECT_PAYPAL, input.idempotency_key.as_deref())?;
            let request = ConnectPayPal {
                password: Secret::new(input.password),
                client_id: input.client_id.map(Secret::new),
                client_secret: input.client_secret.map(Secret::new),
                webhook_id: input.webhook_id.map(Secret::new),
                live: input.live,
                shop_url: input.shop_url,
            };
            scope.clients.payments.connect_paypal(&caller, request).await
        };
        ConnectPayPalPayload::new(connected(scope, connect.await).await)
    }

    /// Saves a mail server if it accepts the login and the sender (ADMIN role). Sends no email.
    async fn connect_email(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The settings and the caller's password.")] input: ConnectEmailInput,
    ) -> Result<ConnectEmailPayload> {
        let scope = Scope::of_mutation(ctx);
        let connect = async {
            let caller = scope.caller_for(UsersClient::CONNECT_EMAIL, input.idempotency_key.as_deref())?;
            let request = ConnectEmail {
                password: Secret::new(input.password),
                host: input.host,
                port: input.port,
                security: input.security,
                username: input.username,
                smtp_password: input.smtp_password.map(Secret::new),
                sender: input.sender,
                shop_url: input.shop_url,
            };
            scope.clients.users.connect_email(&caller, request).await
        };
        ConnectEmailPayload::new(connected(scope, connect.await).await)
    }

    /// Removes a saved connection (ADMIN role). A payment provider first finishes its open payments and refunds.
    async fn disconnect(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The service and the caller's password.")] input: DisconnectInput,
    ) -> Result<DisconnectPayload> {
        let scope = Scope::of_mutation(ctx);
        let disconnect = async {
            let caller = scope.caller_for(PaymentsClient::DISCONNECT_PROVIDER, input.idempotency_key.as_deref())?;
            let (clients, password) = (&scope.clients, Secret::new(input.password));
            let provider = match input.kind {
                ConnectionKind::Stripe => ProviderKind::Stripe,
                ConnectionKind::Paypal => ProviderKind::PayPal,
                ConnectionKind::Email => {
                    return clients.users.disconnect_email(&caller, Confirmation { password }).await;
                }
            };
            clients.payments.disconnect_provider(&caller, DisconnectProvider { password, provider }).await
        };
        DisconnectPayload::new(disconnect.await)
    }
}

/// Encrypts the shop's other secrets after a connection was saved.
pub(super) async fn connected(
    scope: &Scope,
    saved: Result<ConnectionStatus, Error>,
) -> Result<ConnectionStatus, Error> {
    let status = saved?;
    crate::secrets::encrypt_after_connecting(scope).await;
    Ok(status)
}
