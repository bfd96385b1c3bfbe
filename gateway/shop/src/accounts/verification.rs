//! Email verification, and the guest orders that it gives access to.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_macros::mutations;
use graphql::{Context, Object, Result};
use orders_client::customers::{CustomersApi, GuestOrder};
use service::{Caller, Error};
use users_client::UsersClient;
use users_client::verification::{RequestVerification, VerificationApi, VerifyEmail};

use crate::accounts::user::User;
use crate::scope::Scope;

/// Guest order queries.
#[derive(Default)]
pub struct GuestOrderQueries;

#[Object]
impl GuestOrderQueries {
    /// The orders that were placed as a guest with an email address that the caller has verified, also an earlier one,
    /// or that staff entered for it, newest first. The orders that a guest's session brought along are in `orders`.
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

/// Email verification mutations.
#[derive(Default)]
pub struct VerificationMutations;

#[mutations]
impl VerificationMutations {
    /// Emails the caller a link that verifies their address, valid for 24 hours. An address gets at most three an hour.
    #[mutation(UsersClient::REQUEST_EMAIL_VERIFICATION)]
    async fn request_email_verification(
        scope: &Scope,
        caller: &Caller,
        input: RequestVerification,
    ) -> Result<(), Error> {
        let language = scope.language(input.language)?;
        scope.clients.users.request_email_verification(caller, RequestVerification { language }).await
    }

    /// Verifies the caller's email address. Only the user who requested the link can use it.
    #[mutation(UsersClient::VERIFY_EMAIL, returns(user = "The verified user"))]
    async fn verify_email(scope: &Scope, caller: &Caller, input: VerifyEmail) -> Result<User, Error> {
        let user = scope.clients.users.verify_email(caller, input).await?;
        Ok(User::new(user, scope.caller.clone()))
    }
}
