//! Transfers a guest's cart and orders to the account at login or registration.

use gateway_core::errors::add_field_error;
use graphql::Context;
use orders_client::{OrderFilter, OrdersApi};
use service::{Caller, Error, Found, PageQuery};
use users_client::Secret;
use users_client::address_book::{AddressBookApi, SaveAddress};
use users_client::joins::{GuestJoinsApi, JoinGuest};

use crate::scope::Scope;

/// Joins the request's guest, if it has one, to the account that has just got `token`. Returns the token that replaces it.
/// The login succeeds regardless, so a failure becomes a top-level error.
pub(super) async fn join(ctx: &Context<'_>, scope: &Scope, token: &str) -> Result<Option<String>, Error> {
    let proof = match (scope.caller.claims.as_deref(), &scope.caller.token, scope.session.refresh_token()) {
        (Some(claims), Some(own), _) if claims.guest => {
            JoinGuest { token: Some(Secret::new(own.reveal())), refresh_token: None }
        }
        (None, _, Some(cookie)) => JoinGuest { token: None, refresh_token: Some(cookie.clone()) },
        _ => return Ok(None),
    };
    // Users 0.6.0 lacks the route.
    match scope.clients.users.join_guest(&holder(scope, token)?, proof).await.found() {
        Ok(joined) => Ok(joined.and_then(|joined| joined.token)),
        Err(error) => {
            add_field_error(ctx, error);
            Ok(None)
        }
    }
}

/// Starts a new account's address book with the address of its last order. The account works without it.
pub(super) async fn save_order_address(scope: &Scope, token: &str) {
    let save = async {
        let (clients, caller) = (&scope.clients, holder(scope, token)?);
        let last = clients.orders.orders(&caller, OrderFilter::default(), PageQuery::first(1)).await?.items.pop();
        let address =
            last.and_then(|it| it.delivery_address().or(it.billing_address.as_ref()).cloned().or(it.shipping_address));
        if let Some(address) = address
            && clients.users.addresses(&caller).await?.items.is_empty()
        {
            clients.users.save_address(&caller, SaveAddress { id: None, address, is_default: None }).await?;
        }
        Ok::<_, Error>(())
    };
    if let Err(error) = Box::pin(save).await {
        tracing::warn!(code = %error.code, "cannot save the address of a new account's order");
    }
}

fn holder(scope: &Scope, token: &str) -> Result<Caller, Error> {
    scope.caller.with_idempotency_key(None).with_token(&scope.keys, token)
}
