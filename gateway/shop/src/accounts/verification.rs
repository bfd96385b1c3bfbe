//! Email verification, and the guest orders that it gives access to.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_core::payload;
use graphql::{Context, InputObject, Object, Result};
use orders_client::customers::{CustomersApi, GuestOrder};
use users_client::verification::{RequestVerification, VerificationApi, VerifyEmail};
use users_client::{Secret, UsersClient};

use crate::accounts::user::User;
use crate::scope::Scope;

/// Guest order queries.
#[derive(Default)]
pub struct GuestOrderQueries;

#[Object]
impl GuestOrderQueries {
    /// The orders that were placed as a guest with the caller's email address, or that staff entered for it, newest
    /// first. Empty until the caller has verified that address.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn guest_orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<GuestOrder>> {
        let (scope, page) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        let orders = scope.clients.orders.guest_orders(&scope.caller, page.query()).await.map_err(fault)?;
        Ok(page.connection(orders, identity))
    }
}

/// Input for `requestEmailVerification`.
#[derive(InputObject)]
pub struct RequestEmailVerificationInput {
    /// Language of the email, e.g. de or de-AT.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `verifyEmail`.
#[derive(InputObject)]
pub struct VerifyEmailInput {
    /// The token in the fragment of the link.
    #[graphql(secret)]
    token: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `requestEmailVerification`.
    RequestEmailVerificationPayload
}

payload! {
    /// The result of `verifyEmail`.
    VerifyEmailPayload {
        /// The verified user; null if there are userErrors.
        user: User
    }
}

/// Email verification mutations.
#[derive(Default)]
pub struct VerificationMutations;

#[Object]
impl VerificationMutations {
    /// Emails the caller a link that verifies their address, valid for 24 hours. An address gets at most three an hour.
    async fn request_email_verification(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The email's language.")] input: RequestEmailVerificationInput,
    ) -> Result<RequestEmailVerificationPayload> {
        let scope = Scope::of_mutation(ctx);
        let request = async {
            let caller = scope.caller_for(UsersClient::REQUEST_EMAIL_VERIFICATION, input.idempotency_key.as_deref())?;
            let language = scope.language(input.language)?;
            scope.clients.users.request_email_verification(&caller, RequestVerification { language }).await
        };
        RequestEmailVerificationPayload::new(request.await)
    }

    /// Verifies the caller's email address. Only the user who requested the link can use it.
    async fn verify_email(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The link's token.")] input: VerifyEmailInput,
    ) -> Result<VerifyEmailPayload> {
        let scope = Scope::of_mutation(ctx);
        let verify = async {
            let caller = scope.caller_for(UsersClient::VERIFY_EMAIL, input.idempotency_key.as_deref())?;
            scope.clients.users.verify_email(&caller, VerifyEmail { token: Secret::new(input.token) }).await
        };
        VerifyEmailPayload::new(verify.await.map(|user| User::new(user, scope.caller.clone())))
    }
}
