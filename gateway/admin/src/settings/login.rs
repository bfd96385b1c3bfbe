//! GraphQL fields that connect the OpenID Connect provider. No field returns the client's secret.

use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use service::{Caller, Error};
use users_client::UsersClient;
use users_client::connections::{Confirmation, ConnectionStatus};
use users_client::openid::{ConnectLogin, LoginConnection, ProviderLoginApi};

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

/// Mutations of the login provider.
#[derive(Default)]
pub struct LoginConnectionMutations;

#[mutations]
impl LoginConnectionMutations {
    /// Tests an OpenID Connect provider and saves it (ADMIN role). The provider can then log in to every account whose
    /// address it reports as verified, including those of staff.
    #[mutation(UsersClient::CONNECT_LOGIN, key = unneeded, returns(connection = "The new state"))]
    async fn connect_login(scope: &Scope, caller: &Caller, input: ConnectLogin) -> Result<ConnectionStatus, Error> {
        connected(scope, scope.clients.users.connect_login(caller, input).await).await
    }

    /// Ends login with the provider (ADMIN role). Accounts and their sessions stay.
    #[mutation(UsersClient::DISCONNECT_LOGIN, key = unneeded, returns(connection = "The new state"))]
    async fn disconnect_login(scope: &Scope, caller: &Caller, input: Confirmation) -> Result<ConnectionStatus, Error> {
        scope.clients.users.disconnect_login(caller, input).await
    }
}
