//! The implementation of [`GuestJoinsApi`]. See ADR 56.
//!
//! A guest belongs to the account that it logged in to, or else to the verified account with its address. The second
//! is stored only when the account changes that address or closes, so a guest's checkout needs no lookup.

pub(crate) mod repository;

use database::audit::{Operator, Subject};
use database::{Connection, Transaction};
use domain::UserId;
use service::idempotency::{self, Operation};
use service::{Caller, Claims, Error, Permission, Role, async_methods, email_address};
use users_client::joins::{DetachGuest, GuestJoinsApi, JoinGuest, Joined};
use users_client::{UpdateProfile, User, UsersClient};

use crate::Users;
use crate::handlers::{UPDATE, not_found};
use crate::repository::{self as accounts, guests};
use crate::sessions::token_hash;
use crate::staff::check_token_current;

#[async_methods]
impl GuestJoinsApi for Users {
    async fn join_guest(&self, caller: &Caller, input: JoinGuest) -> Result<Joined, Error> {
        let claims = caller.user()?;
        for (field, token, most) in [("token", &input.token, 4096), ("refresh_token", &input.refresh_token, 128)] {
            if token.as_ref().is_some_and(|token| token.reveal().len() > most) {
                return Err(Error::invalid(field, "too_long", format!("{field} must be at most {most} characters")));
            }
        }
        let guest = input.token.and_then(|token| self.keys.verify(token.reveal()).ok()).map(|guest| guest.user_id);
        let (account, hash) = (claims.user_id, input.refresh_token.as_ref().map(token_hash));
        let Some(own_guests) = self.database.write(move |tx| Box::pin(join(tx, account, guest, hash))).await? else {
            return Ok(Joined { token: None });
        };
        // The same expiry and version, so that joining neither extends a token nor escapes its revocation.
        let token = self.keys.sign(&Claims { own_guests, ..claims.clone() })?;
        Ok(Joined { token: Some(token.reveal().to_owned()) })
    }

    async fn detach_guest(&self, caller: &Caller, id: UserId, input: DetachGuest) -> Result<(), Error> {
        let operation = Operation::new(UsersClient::DETACH_GUEST, caller, None, &(id, &input))?;
        let email = input.email.as_deref().map(email_address::checked).transpose()?.unwrap_or_default();
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| Box::pin(detach(tx, caller, id, email))).await
    }
}

/// Refuses a guest's token that was revoked when the guest followed an account to a new address. Processes learn of a
/// revocation a moment later, in which its holder could read that address.
pub(crate) async fn check_not_moved(db: &Connection, caller: &Caller, user: &User) -> Result<(), Error> {
    let claims = caller.authenticated()?;
    if claims.guest && user.is_guest && claims.user_id == user.id && claims.email != user.email {
        check_token_current(db, caller).await?;
    }
    Ok(())
}

/// Returns the account's own guests; `None` if the session is no guest's, or the account is no customer's.
async fn join(
    tx: &Transaction,
    id: UserId,
    guest: Option<UserId>,
    token_hash: Option<Vec<u8>>,
) -> Result<Option<Vec<UserId>>, Error> {
    guests::lock(tx, id).await?;
    let account = accounts::find(tx, id).await?.ok_or_else(not_found)?;
    // Staff place orders for others, and test the checkout.
    if account.is_guest || account.role == Role::Admin || !account.permissions.is_empty() {
        return Ok(None);
    }
    let Some((guest, joined)) = repository::lock_guest(tx, guest, token_hash).await? else { return Ok(None) };
    if account.ties.own_guests.contains(&guest) {
        return Ok(Some(account.ties.own_guests));
    }
    if joined.is_some() {
        repository::leave(tx, guest).await?;
    }
    repository::join_session(tx, id, guest).await.map(Some)
}

async fn detach(tx: &Transaction, caller: Caller, id: UserId, email: String) -> Result<(), Error> {
    if !guests::lock(tx, id).await?.ok_or_else(not_found)? {
        return Err(Error::conflict("order_not_detachable", "an account placed this order, so it belongs to it"));
    }
    if !email.is_empty() && email_address::is_same(&email, &repository::customer_address(tx, id).await?) {
        return Err(Error::invalid("email", "invalid", "this is the customer's address; enter another, or none"));
    }
    let operator =
        Operator { reason: Some("detached a guest's orders from their customer".to_owned()), ..caller.operator()? };
    operator.record(tx, UPDATE, Subject::new(id.uuid())).await?;
    repository::leave(tx, id).await?;
    if !caller.can(Permission::RefundsWrite) {
        accounts::keep_previous_email(tx, id, &email).await?;
    }
    accounts::update(tx, id, &UpdateProfile { email: Some(email), ..UpdateProfile::default() }).await.map(drop)
}
