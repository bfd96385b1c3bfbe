//! Login with the shop's OpenID Connect provider.

use gateway_core::errors::{UserError, fault};
use gateway_macros::mutations;
use graphql::{Context, ID, Object, Result, SimpleObject};
use service::{Caller, Error, Found};
use users_client::openid::{BeginProviderLogin, CompleteProviderLogin, ProviderLoginApi};

use crate::accounts::mutations::{LoggedIn, logged_in_with_guest};
use crate::accounts::user::User;
use crate::scope::Scope;

/// Queries about the ways to log in.
#[derive(Default)]
pub struct ProviderLoginQueries;

#[Object]
impl ProviderLoginQueries {
    /// The name of the OpenID Connect provider that `beginProviderLogin` uses, such as Google; null if there is none.
    async fn login_provider(&self, ctx: &Context<'_>) -> Result<Option<String>> {
        let scope = Scope::of(ctx);
        // A users service of the previous release lacks the route.
        let offer = scope.clients.users.provider_offer(&scope.caller).await.found().map_err(fault)?;
        Ok(offer.and_then(|offer| offer.name))
    }

    /// Whether the caller's account has a password. A guest has none, nor has an account that a provider created.
    async fn has_password(&self, ctx: &Context<'_>) -> Result<bool> {
        let scope = Scope::of(ctx);
        scope.caller.user().map_err(fault)?;
        scope.clients.users.password_status(&scope.caller).await.map(|status| status.has_password).map_err(fault)
    }
}

/// The result of `completeProviderLogin`.
#[derive(Default, SimpleObject)]
pub struct CompleteProviderLoginPayload {
    /// The account; null if the login failed.
    user: Option<User>,
    /// Bearer token, as from `loginUser`; null if the login failed.
    token: Option<String>,
    /// Set only with the userError TOTP_REQUIRED. Repeat the mutation with this `attempt` and a `totpCode`.
    attempt: Option<String>,
    /// Why the mutation failed; empty on success. If `user` is set, these errors explain why the cart could not be
    /// assigned.
    user_errors: Vec<UserError>,
}

/// Mutations that log in with the provider.
#[derive(Default)]
pub struct ProviderLoginMutations;

#[mutations]
impl ProviderLoginMutations {
    /// Begins a login with the provider that `loginProvider` names, and returns the URL of its page.
    #[mutation(
        key = none,
        optional_input,
        returns(
            url = "The provider's page, to which the browser goes next",
            attempt = "A secret for `completeProviderLogin`, valid for 15 minutes; null if there are userErrors. Keep \
                     it where only this browser can present it, such as in `sessionStorage` or a cookie, and never \
                     in a URL."
        )
    )]
    async fn begin_provider_login(
        scope: &Scope,
        caller: &Caller,
        input: BeginProviderLogin,
    ) -> Result<(String, String), Error> {
        let login = scope.clients.users.begin_provider_login(caller, input).await?;
        scope.session.mark_secret();
        Ok((login.url, login.attempt.reveal().to_owned()))
    }

    /// Completes a login with the provider's response, and starts a session like `loginUser`. An address without an
    /// account gets a customer account without a password. PASSWORD_REQUIRED and TOTP_REQUIRED ask for a second call.
    #[mutation(key = none)]
    async fn complete_provider_login(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: CompleteProviderLogin,
        #[graphql(desc = "The id of an anonymous cart to assign to the user. It is merged into their latest \
                             active cart, if they have one.")]
        cart_id: Option<ID>,
    ) -> Result<CompleteProviderLoginPayload, Error> {
        let result = scope.clients.users.complete_provider_login(caller, input).await?;
        let missing = result.missing();
        let Some(session) = result.session else {
            scope.session.mark_secret();
            return Ok(CompleteProviderLoginPayload {
                attempt: result.attempt.map(|attempt| attempt.reveal().to_owned()),
                user_errors: UserError::of(&missing),
                ..Default::default()
            });
        };
        let LoggedIn { user, token, user_errors } = logged_in_with_guest(ctx, scope, session, cart_id).await?;
        Ok(CompleteProviderLoginPayload { user: Some(user), token: Some(token), attempt: None, user_errors })
    }
}
