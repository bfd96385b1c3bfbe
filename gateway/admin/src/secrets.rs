//! The GraphQL mutation that encrypts the stored secrets of an upgraded shop.

use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use service::{Caller, Error};
use users_client::UsersClient;
use users_client::totp::TotpApi;
use webhooks_client::WebhooksApi;

/// Mutations of stored secrets.
#[derive(Default)]
pub struct SecretMutations;

#[mutations]
impl SecretMutations {
    /// Encrypts the webhook and two-factor secrets of a shop that was upgraded from 0.2.0, which then cannot read them
    /// (admins only).
    #[mutation(UsersClient::ENCRYPT_TOTP_SECRETS, optional_input, returns(encrypted = "True"))]
    async fn encrypt_secrets(scope: &Scope, caller: &Caller) -> Result<bool, Error> {
        encrypt(scope, caller).await.map(|()| true)
    }
}

/// Encrypts the other secrets of a shop that has saved a connection, and so no longer runs 0.2.0. After a failure, the
/// list of problems still offers to do so.
pub(crate) async fn encrypt_after_connecting(scope: &Scope) {
    if let Err(error) = encrypt(scope, &scope.caller.with_idempotency_key(None)).await {
        tracing::warn!(%error, "could not encrypt the webhook and two-factor secrets");
    }
}

async fn encrypt(scope: &Scope, caller: &Caller) -> Result<(), Error> {
    scope.clients.users.encrypt_totp_secrets(caller).await?;
    scope.clients.webhooks.encrypt_secrets(caller).await
}
