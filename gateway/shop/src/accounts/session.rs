//! Mutations that renew or end a browser session.

use axum::http::StatusCode;
use gateway_core::errors::fault;
use gateway_core::payload;
use graphql::{Context, ID, InputObject, Object, Result};
use users_client::{Logout, Refresh, UsersApi};

use crate::accounts::mutations::logged_in;
use crate::scope::Scope;
use crate::session_payload;

/// Input for `refreshSession`.
#[derive(Debug, Default, InputObject)]
pub struct RefreshSessionInput {
    /// The id of an anonymous cart to assign to the user. It is merged into their latest active cart, if they have one.
    cart_id: Option<ID>,
}

session_payload! {
    /// The result of `refreshSession`.
    RefreshSessionPayload, "if there is no session"
}

/// Input for `logout`.
#[derive(Debug, Default, InputObject)]
pub struct LogoutInput {
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `logout`.
    LogoutPayload {
        /// true if the browser no longer has a session; null if there are userErrors.
        done: bool
    }
}

/// Session mutations.
#[derive(Default)]
pub struct SessionMutations;

#[Object]
impl SessionMutations {
    /// Exchanges the refresh token in the browser's HttpOnly cookie for a bearer token and a new refresh token. Several
    /// tabs can do this concurrently. Returns nulls if there is no session, or if the page's origin differs from that
    /// of `/graphql`. A separate storefront must therefore proxy `/graphql` under its own origin, with `Host`
    /// unchanged or in `X-Forwarded-Host`.
    async fn refresh_session(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An optional cart to assign to the user.")] input: Option<RefreshSessionInput>,
    ) -> Result<RefreshSessionPayload> {
        let scope = Scope::of_mutation(ctx);
        let nobody = RefreshSessionPayload { user: None, token: None, user_errors: Vec::new() };
        let Some(refresh_token) = scope.session.refresh_token().cloned() else { return Ok(nobody) };
        let caller = scope.caller.with_idempotency_key(None);
        let answer = match scope.clients.users.refresh(&caller, Refresh { refresh_token }).await {
            // Keep the cookie: another tab may just have received a new one.
            Err(error) if error.status == StatusCode::UNAUTHORIZED => return Ok(nobody),
            answer => answer.map_err(fault)?,
        };
        let (user, token, user_errors) = logged_in(ctx, scope, answer, input.and_then(|input| input.cart_id)).await?;
        Ok(RefreshSessionPayload { user: Some(user), token: Some(token), user_errors })
    }

    /// Ends the browser's session by revoking its refresh token and all tokens rotated from it. Bearer tokens stay
    /// valid until they expire, so the client must discard them.
    async fn logout(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An optional idempotency key.")] input: Option<LogoutInput>,
    ) -> Result<LogoutPayload> {
        let scope = Scope::of_mutation(ctx);
        let key = input.and_then(|input| input.idempotency_key);
        let logout = async {
            let caller = scope.caller_with_key(key.as_deref())?;
            if let Some(token) = scope.session.refresh_token().cloned() {
                scope.clients.users.logout(&caller, Logout { refresh_token: Some(token) }).await?;
            }
            scope.session.end();
            Ok(true)
        };
        LogoutPayload::new(logout.await)
    }
}
