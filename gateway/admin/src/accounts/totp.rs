//! Mutations of two-factor authentication.

use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_shop::accounts::mutations::logged_in;
use gateway_shop::scope::Scope;
use graphql::{Context, InputObject, Object, Result, SimpleObject};
use users_client::totp::{BeginTotpSetup, BothFactors, ConfirmTotpSetup, TotpApi};
use users_client::{Secret, UsersClient};

/// Input for `beginTotpSetup`.
#[derive(Debug, InputObject)]
pub struct BeginTotpSetupInput {
    /// The account's password.
    password: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `confirmTotpSetup`.
#[derive(Debug, InputObject)]
pub struct ConfirmTotpSetupInput {
    /// The authenticator app's current code.
    code: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `regenerateRecoveryCodes`.
#[derive(Debug, InputObject)]
pub struct RegenerateRecoveryCodesInput {
    /// The account's password.
    password: String,
    /// A TOTP or recovery code.
    code: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `disableTotp`.
#[derive(Debug, InputObject)]
pub struct DisableTotpInput {
    /// The account's password.
    password: String,
    /// A TOTP or recovery code.
    code: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `beginTotpSetup`.
#[derive(SimpleObject)]
pub struct BeginTotpSetupPayload {
    /// The secret in base 32, to type into an authenticator app; null if there are userErrors.
    secret: Option<String>,
    /// The `otpauth://` URL, to show as a QR code; null if there are userErrors.
    otpauth_url: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `confirmTotpSetup`.
#[derive(SimpleObject)]
pub struct ConfirmTotpSetupPayload {
    /// Ten single-use recovery codes, which cannot be read again; null if there are userErrors.
    recovery_codes: Option<Vec<String>>,
    /// The bearer token that replaces the caller's; null if there are userErrors.
    token: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `regenerateRecoveryCodes`.
    RegenerateRecoveryCodesPayload {
        /// Ten single-use recovery codes, which cannot be read again; null if there are userErrors.
        recovery_codes: Vec<String>
    }
}

payload! {
    /// The result of `disableTotp`.
    DisableTotpPayload {
        /// true if two-factor authentication was turned off; null if there are userErrors.
        done: bool
    }
}

/// Returns a secret's text for the response, which is then not compressed.
fn shown(scope: &Scope, secret: &Secret) -> String {
    scope.session.mark_secret();
    secret.reveal().to_owned()
}

/// Two-factor mutations.
#[derive(Default)]
pub struct TotpMutations;

#[Object]
impl TotpMutations {
    /// Creates a TOTP secret for the calling staff member or admin. It has no effect until `confirmTotpSetup`.
    async fn begin_totp_setup(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The password, as confirmation.")] input: BeginTotpSetupInput,
    ) -> Result<BeginTotpSetupPayload> {
        let scope = Scope::of_mutation(ctx);
        let begin = async {
            UsersClient::BEGIN_TOTP_SETUP.authorise(&scope.caller)?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope
                .clients
                .users
                .begin_totp_setup(&caller, BeginTotpSetup { password: Secret::new(input.password) })
                .await
        };
        let (setup, user_errors) = settle(begin.await)?;
        let (secret, otpauth_url) =
            setup.map(|setup| (shown(scope, &setup.secret), shown(scope, &setup.otpauth_url))).unzip();
        Ok(BeginTotpSetupPayload { secret, otpauth_url, user_errors })
    }

    /// Turns two-factor authentication on for the calling staff member or admin. Ends all their sessions and revokes
    /// their tokens. Returns a new token, and the calling browser gets a new session.
    async fn confirm_totp_setup(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "A code for the new secret.")] input: ConfirmTotpSetupInput,
    ) -> Result<ConfirmTotpSetupPayload> {
        let scope = Scope::of_mutation(ctx);
        let confirm = async {
            UsersClient::CONFIRM_TOTP_SETUP.authorise(&scope.caller)?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope.clients.users.confirm_totp_setup(&caller, ConfirmTotpSetup { code: Secret::new(input.code) }).await
        };
        let (enabled, user_errors) = settle(confirm.await)?;
        let Some(enabled) = enabled else {
            return Ok(ConfirmTotpSetupPayload { recovery_codes: None, token: None, user_errors });
        };
        let codes = enabled.recovery_codes.iter().map(|code| shown(scope, code)).collect();
        let (_, token, _) = logged_in(ctx, scope, enabled.session, None).await?;
        Ok(ConfirmTotpSetupPayload { recovery_codes: Some(codes), token: Some(token), user_errors })
    }

    /// Replaces all of the caller's recovery codes.
    async fn regenerate_recovery_codes(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The password and a code, as confirmation.")] input: RegenerateRecoveryCodesInput,
    ) -> Result<RegenerateRecoveryCodesPayload> {
        let scope = Scope::of_mutation(ctx);
        let regenerate = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let factors = BothFactors { password: Secret::new(input.password), code: Secret::new(input.code) };
            scope.clients.users.regenerate_recovery_codes(&caller, factors).await
        };
        let codes = regenerate.await.map(|codes| codes.iter().map(|code| shown(scope, code)).collect());
        RegenerateRecoveryCodesPayload::new(codes)
    }

    /// Turns the caller's two-factor authentication off.
    async fn disable_totp(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The password and a code, as confirmation.")] input: DisableTotpInput,
    ) -> Result<DisableTotpPayload> {
        let scope = Scope::of_mutation(ctx);
        let disable = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let factors = BothFactors { password: Secret::new(input.password), code: Secret::new(input.code) };
            scope.clients.users.disable_totp(&caller, factors).await
        };
        DisableTotpPayload::new(disable.await.map(|()| true))
    }
}
