//! Login with the shop's OpenID Connect provider.

use gateway_core::errors::{UserError, fault, settle};
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use service::Found;
use users_client::Secret;
use users_client::openid::{BeginProviderLogin, CompleteProviderLogin, ProviderLoginApi};

use crate::accounts::mutations::logged_in;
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

/// Input for `beginProviderLogin`.
#[derive(Default, InputObject)]
pub struct BeginProviderLoginInput {
    /// The redirect URI: `/login` at the shop's URL (the default) or at the server's
    /// BACKEND_URL. Any other URL is rejected.
    redirect_uri: Option<String>,
}

/// The result of `beginProviderLogin`.
#[derive(SimpleObject)]
pub struct BeginProviderLoginPayload {
    /// The provider's page, to which the browser goes next; null if there are userErrors.
    url: Option<String>,
    /// A secret for `completeProviderLogin`, valid for 15 minutes; null if there are userErrors. Keep it where only
    /// this browser can present it, such as in `sessionStorage` or a cookie, and never in a URL.
    attempt: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Input for `completeProviderLogin`.
#[derive(InputObject)]
pub struct CompleteProviderLoginInput {
    /// The `attempt` from `beginProviderLogin`, or the one that came with TOTP_REQUIRED.
    #[graphql(secret)]
    attempt: String,
    /// The parameter `state` of the URL to which the provider sent the browser.
    state: String,
    /// The parameter `code` of that URL.
    #[graphql(secret)]
    code: String,
    /// A TOTP or recovery code, after the userError TOTP_REQUIRED.
    totp_code: Option<String>,
    /// The id of an anonymous cart to assign to the user. It is merged into their latest active cart, if they have one.
    cart_id: Option<ID>,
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

#[Object]
impl ProviderLoginMutations {
    /// Begins a login with the provider that `loginProvider` names, and returns the URL of its page.
    async fn begin_provider_login(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An optional redirect URI.")] input: Option<BeginProviderLoginInput>,
    ) -> Result<BeginProviderLoginPayload> {
        let scope = Scope::of_mutation(ctx);
        let request = BeginProviderLogin { redirect_uri: input.unwrap_or_default().redirect_uri };
        let caller = scope.caller.with_idempotency_key(None);
        let (login, user_errors) = settle(scope.clients.users.begin_provider_login(&caller, request).await)?;
        let (url, attempt) = login.map(|login| (login.url, login.attempt.reveal().to_owned())).unzip();
        scope.session.mark_secret();
        Ok(BeginProviderLoginPayload { url, attempt, user_errors })
    }

    /// Completes a login with the provider's response, and starts a session like `loginUser`. The provider must have
    /// verified the email address. An address without an account gets a customer account without a password.
    async fn complete_provider_login(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The attempt and the provider's response.")] input: CompleteProviderLoginInput,
    ) -> Result<CompleteProviderLoginPayload> {
        let scope = Scope::of_mutation(ctx);
        let request = CompleteProviderLogin {
            attempt: Secret::new(input.attempt),
            state: Secret::new(input.state),
            code: Secret::new(input.code),
            totp_code: input.totp_code.map(Secret::new),
        };
        let caller = scope.caller.with_idempotency_key(None);
        let (result, user_errors) = settle(scope.clients.users.complete_provider_login(&caller, request).await)?;
        let Some(result) = result else {
            return Ok(CompleteProviderLoginPayload { user_errors, ..Default::default() });
        };
        let Some(session) = result.session else {
            scope.session.mark_secret();
            return Ok(CompleteProviderLoginPayload {
                attempt: result.attempt.map(|attempt| attempt.reveal().to_owned()),
                user_errors: UserError::of(&users_client::totp::code_required()),
                ..Default::default()
            });
        };
        let (user, token, user_errors) = logged_in(ctx, scope, session, input.cart_id).await?;
        Ok(CompleteProviderLoginPayload { user: Some(user), token: Some(token), attempt: None, user_errors })
    }
}
