//! Mutations of two-factor authentication.

use gateway_macros::mutations;
use gateway_shop::accounts::mutations::logged_in;
use gateway_shop::scope::Scope;
use graphql::Context;
use service::{Caller, Error};
use users_client::totp::{BeginTotpSetup, BothFactors, ConfirmTotpSetup, TotpApi};
use users_client::{Secret, UsersClient};

/// Returns a secret's text for the response, which is then not compressed.
fn shown(scope: &Scope, secret: &Secret) -> String {
    scope.session.mark_secret();
    secret.reveal().to_owned()
}

/// Two-factor mutations.
#[derive(Default)]
pub struct TotpMutations;

#[mutations]
impl TotpMutations {
    /// Creates a TOTP secret for the calling staff member or admin. It has no effect until `confirmTotpSetup`.
    #[mutation(
        UsersClient::BEGIN_TOTP_SETUP,
        returns(
            secret = "The secret in base 32, to type into an authenticator app",
            otpauth_url = "The `otpauth://` URL, to show as a QR code"
        )
    )]
    async fn begin_totp_setup(
        scope: &Scope,
        caller: &Caller,
        input: BeginTotpSetup,
    ) -> Result<(String, String), Error> {
        let setup = scope.clients.users.begin_totp_setup(caller, input).await?;
        Ok((shown(scope, &setup.secret), shown(scope, &setup.otpauth_url)))
    }

    /// Turns two-factor authentication on for the calling staff member or admin. Ends all their sessions and revokes
    /// their tokens. Returns a new token, and the calling browser gets a new session.
    #[mutation(
        UsersClient::CONFIRM_TOTP_SETUP,
        returns(
            recovery_codes = "Ten single-use recovery codes, which cannot be read again",
            token = "The bearer token that replaces the caller's"
        )
    )]
    async fn confirm_totp_setup(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: ConfirmTotpSetup,
    ) -> Result<(Vec<String>, String), Error> {
        let enabled = scope.clients.users.confirm_totp_setup(caller, input).await?;
        let codes = enabled.recovery_codes.iter().map(|code| shown(scope, code)).collect();
        Ok((codes, logged_in(ctx, scope, enabled.session, None).await?.token))
    }

    /// Replaces all of the caller's recovery codes.
    #[mutation(require = user(), returns(recovery_codes = "Ten single-use recovery codes, which cannot be read again"))]
    async fn regenerate_recovery_codes(
        scope: &Scope,
        caller: &Caller,
        input: BothFactors,
    ) -> Result<Vec<String>, Error> {
        let codes = scope.clients.users.regenerate_recovery_codes(caller, input).await?;
        Ok(codes.iter().map(|code| shown(scope, code)).collect())
    }

    /// Turns the caller's two-factor authentication off.
    #[mutation(require = user(), returns(done = "true if two-factor authentication was turned off"))]
    async fn disable_totp(scope: &Scope, caller: &Caller, input: BothFactors) -> Result<bool, Error> {
        scope.clients.users.disable_totp(caller, input).await.map(|()| true)
    }
}
