//! Mutations that renew or end a browser session.

use axum::http::StatusCode;
use gateway_macros::mutations;
use graphql::{Context, ID};
use service::{Caller, Error};
use users_client::{Logout, Refresh, UsersApi};

use crate::accounts::mutations::logged_in;
use crate::scope::Scope;
use crate::session_payload;

session_payload! {
    /// The result of `refreshSession`.
    RefreshSessionPayload, "if there is no session"
}

/// Session mutations.
#[derive(Default)]
pub struct SessionMutations;

#[mutations]
impl SessionMutations {
    /// Exchanges the refresh token in the browser's HttpOnly cookie for a bearer token and a new refresh token. Several
    /// tabs can do this concurrently. Returns nulls if there is no session, or if the page's origin differs from that
    /// of `/graphql`. A separate storefront must therefore proxy `/graphql` under its own origin, with `Host`
    /// unchanged or in `X-Forwarded-Host`.
    #[mutation(key = none, optional_input)]
    async fn refresh_session(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of an anonymous cart to assign to the user. It is merged into their latest \
                             active cart, if they have one.")]
        cart_id: Option<ID>,
    ) -> Result<RefreshSessionPayload, Error> {
        let Some(refresh_token) = scope.session.refresh_token().cloned() else { return Ok(Default::default()) };
        match scope.clients.users.refresh(caller, Refresh { refresh_token }).await {
            // Keep the cookie: another tab may just have received a new one.
            Err(error) if error.status == StatusCode::UNAUTHORIZED => Ok(Default::default()),
            session => Ok(logged_in(ctx, scope, session?, cart_id).await?.into()),
        }
    }

    /// Ends the browser's session by revoking its refresh token and all tokens rotated from it. Bearer tokens stay
    /// valid until they expire, so the client must discard them.
    #[mutation(key = random, optional_input, returns(done = "true if the browser no longer has a session"))]
    async fn logout(scope: &Scope, caller: &Caller) -> Result<bool, Error> {
        if let Some(token) = scope.session.refresh_token().cloned() {
            scope.clients.users.logout(caller, Logout { refresh_token: Some(token) }).await?;
        }
        scope.session.end();
        Ok(true)
    }
}
