//! GraphQL fields that connect Stripe, PayPal and the mail server. No field returns a saved value.

use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Enum, Object, Result, SimpleObject};
use payments_client::PaymentsClient;
use payments_client::connections::{
    ConnectPayPal, ConnectStripe, DisconnectProvider, ProviderConnectionsApi, ProviderKind,
};
use service::{Caller, Error};
use users_client::UsersClient;
use users_client::connections::{Confirmation, ConnectEmail, ConnectionStatus, EmailConnectionApi};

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

/// Connection mutations.
#[derive(Default)]
pub struct ConnectionMutations;

#[mutations]
impl ConnectionMutations {
    /// Tests a Stripe key and saves it (ADMIN role). A key of another account or mode gets the userError OTHER_ACCOUNT
    /// if the saved one is live or has open payments. An omitted field keeps its saved value.
    #[mutation(PaymentsClient::CONNECT_STRIPE, key = unneeded, returns(connection = "The new state"))]
    async fn connect_stripe(scope: &Scope, caller: &Caller, input: ConnectStripe) -> Result<ConnectionStatus, Error> {
        connected(scope, scope.clients.payments.connect_stripe(caller, input).await).await
    }

    /// Tests PayPal credentials and saves them (ADMIN role). Another app gets the userError OTHER_ACCOUNT if the saved
    /// one is live or has open payments. An omitted field keeps its saved value.
    #[mutation(PaymentsClient::CONNECT_PAYPAL, key = unneeded, returns(connection = "The new state"))]
    async fn connect_pay_pal(scope: &Scope, caller: &Caller, input: ConnectPayPal) -> Result<ConnectionStatus, Error> {
        connected(scope, scope.clients.payments.connect_paypal(caller, input).await).await
    }

    /// Saves a mail server if it accepts the login and the sender (ADMIN role). Sends no email. It replaces all saved
    /// values.
    #[mutation(UsersClient::CONNECT_EMAIL, key = unneeded, returns(connection = "The new state"))]
    async fn connect_email(scope: &Scope, caller: &Caller, input: ConnectEmail) -> Result<ConnectionStatus, Error> {
        connected(scope, scope.clients.users.connect_email(caller, input).await).await
    }

    /// Removes a saved connection (ADMIN role). A payment provider first finishes its open payments and refunds.
    #[mutation(PaymentsClient::DISCONNECT_PROVIDER, key = unneeded, returns(connection = "The new state"))]
    async fn disconnect(
        scope: &Scope,
        caller: &Caller,
        input: Confirmation,
        #[graphql(desc = "The service to disconnect.")] kind: ConnectionKind,
    ) -> Result<ConnectionStatus, Error> {
        let provider = match kind {
            ConnectionKind::Stripe => ProviderKind::Stripe,
            ConnectionKind::Paypal => ProviderKind::PayPal,
            ConnectionKind::Email => return scope.clients.users.disconnect_email(caller, input).await,
        };
        scope
            .clients
            .payments
            .disconnect_provider(caller, DisconnectProvider { password: input.password, provider })
            .await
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
