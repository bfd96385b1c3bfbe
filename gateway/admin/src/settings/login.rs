//! GraphQL fields that connect the OpenID Connect provider. No field returns the client's secret.

use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_shop::scope::Scope;
use graphql::{Context, InputObject, Object, Result};
use users_client::connections::{Confirmation, ConnectionStatus};
use users_client::openid::{ConnectLogin, LoginConnection, ProviderLoginApi};
use users_client::{Secret, UsersClient};

use super::connections::connected;

/// Queries about the login provider.
#[derive(Default)]
pub struct LoginConnectionQueries;

#[Object]
impl LoginConnectionQueries {
    /// The connection to the OpenID Connect provider with which customers and staff log in (ADMIN role).
    async fn login_connection(&self, ctx: &Context<'_>) -> Result<LoginConnection> {
        let scope = Scope::of(ctx);
        UsersClient::LOGIN_CONNECTION.authorise(&scope.caller).map_err(fault)?;
        scope.clients.users.login_connection(&scope.caller).await.map_err(fault)
    }
}

/// Input for `connectLogin`.
#[derive(InputObject)]
pub struct ConnectLoginInput {
    /// The caller's password.
    password: String,
    /// The provider's name on the login button, at most 40 characters.
    name: String,
    /// The provider's issuer URL, such as `https://accounts.google.com`.
    issuer: String,
    /// The shop's client id at the provider.
    client_id: String,
    /// The client's secret. Omit it to keep the saved one, if the issuer and the client id stay the same.
    client_secret: Option<String>,
    /// The storefront's public URL. Needed at first if `connections.shopUrl` is null.
    shop_url: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `connectLogin`.
    ConnectLoginPayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Input for `disconnectLogin`.
#[derive(InputObject)]
pub struct DisconnectLoginInput {
    /// The caller's password.
    password: String,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `disconnectLogin`.
    DisconnectLoginPayload {
        /// The new state; null if there are userErrors.
        connection: ConnectionStatus
    }
}

/// Mutations of the login provider.
#[derive(Default)]
pub struct LoginConnectionMutations;

#[Object]
impl LoginConnectionMutations {
    /// Tests an OpenID Connect provider and saves it (ADMIN role). The provider can then log in to every account whose
    /// address it reports as verified, including those of staff.
    async fn connect_login(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The settings and the caller's password.")] input: ConnectLoginInput,
    ) -> Result<ConnectLoginPayload> {
        let scope = Scope::of_mutation(ctx);
        let connect = async {
            let caller = scope.caller_for(UsersClient::CONNECT_LOGIN, input.idempotency_key.as_deref())?;
            let request = ConnectLogin {
                password: Secret::new(input.password),
                name: input.name,
                issuer: input.issuer,
                client_id: input.client_id,
                client_secret: input.client_secret.map(Secret::new),
                shop_url: input.shop_url,
            };
            scope.clients.users.connect_login(&caller, request).await
        };
        ConnectLoginPayload::new(connected(scope, connect.await).await)
    }

    /// Ends login with the provider (ADMIN role). Accounts and their sessions stay.
    async fn disconnect_login(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The caller's password.")] input: DisconnectLoginInput,
    ) -> Result<DisconnectLoginPayload> {
        let scope = Scope::of_mutation(ctx);
        let disconnect = async {
            let caller = scope.caller_for(UsersClient::DISCONNECT_LOGIN, input.idempotency_key.as_deref())?;
            scope.clients.users.disconnect_login(&caller, Confirmation { password: Secret::new(input.password) }).await
        };
        DisconnectLoginPayload::new(disconnect.await)
    }
}
