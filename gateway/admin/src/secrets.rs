//! The GraphQL mutation that encrypts the stored secrets of an upgraded shop.

use gateway_core::payload;
use gateway_shop::scope::Scope;
use graphql::{Context, InputObject, Object, Result};
use service::Error;
use users_client::UsersClient;
use users_client::totp::TotpApi;
use webhooks_client::WebhooksApi;

/// Input for `encryptSecrets`.
#[derive(Debug, InputObject)]
pub struct EncryptSecretsInput {
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `encryptSecrets`.
    EncryptSecretsPayload {
        /// True; null if there are userErrors.
        encrypted: bool
    }
}

/// Mutations of stored secrets.
#[derive(Default)]
pub struct SecretMutations;

#[Object]
impl SecretMutations {
    /// Encrypts the webhook and two-factor secrets of a shop that was upgraded from 0.2.0, which then cannot read them
    /// (admins only).
    async fn encrypt_secrets(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The idempotency key.")] input: Option<EncryptSecretsInput>,
    ) -> Result<EncryptSecretsPayload> {
        let key = input.and_then(|input| input.idempotency_key);
        EncryptSecretsPayload::new(encrypt(Scope::of_mutation(ctx), key.as_deref()).await.map(|()| true))
    }
}

/// Encrypts the other secrets of a shop that has saved a connection, and so no longer runs 0.2.0. After a failure, the
/// list of problems still offers to do so.
pub(crate) async fn encrypt_after_connecting(scope: &Scope) {
    if let Err(error) = encrypt(scope, None).await {
        tracing::warn!(%error, "could not encrypt the webhook and two-factor secrets");
    }
}

async fn encrypt(scope: &Scope, key: Option<&str>) -> Result<(), Error> {
    let caller = scope.caller_for(UsersClient::ENCRYPT_TOTP_SECRETS, key)?;
    scope.clients.users.encrypt_totp_secrets(&caller).await?;
    scope.clients.webhooks.encrypt_secrets(&caller).await
}
