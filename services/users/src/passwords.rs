//! Password confirmation and change for signed-in users, rate-limited like logins.

use std::net::IpAddr;

use database::Transaction;
use domain::{Language, UserId};
use mail::Mail;
use serde_json::{Value, json};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Role};
use users_client::{ChangePassword, Secret, User};

use crate::erasure::close;
use crate::handlers::not_found;
use crate::model::{self, Attempt};
use crate::openid::repository::has_recent_login;
use crate::repository::{self, Limit, guests};
use crate::sessions::too_many_failures;
use crate::staff::check_token_current;
use crate::{Users, resets};

/// The result of verifying a signed-in user's password.
#[derive(Clone)]
pub(crate) struct Tried {
    /// Name of the password field in the request.
    field: &'static str,
    attempt: Attempt,
    pub user: User,
    pub hash: String,
    pub is_right: bool,
}

impl Tried {
    /// Rejects a wrong password. Checks the rate limit again for a correct one, because concurrent wrong guesses had
    /// not been counted yet when it was hashed.
    pub(crate) async fn check(&self, tx: &Transaction, limit: Limit) -> Result<(), Error> {
        if !self.is_right {
            return Err(self.wrong());
        }
        let blocked = repository::is_blocked(tx, &self.attempt, limit).await?;
        blocked.map_or(Ok(()), |after| Err(too_many_failures(after)))
    }

    pub(crate) fn wrong(&self) -> Error {
        Error::invalid(self.field, "wrong", "incorrect password")
    }
}

/// A password change that is ready for its transaction.
pub(crate) struct PasswordChange {
    pub tried: Tried,
    caller: Caller,
    new_hash: String,
    email: Option<Mail>,
    limit: Limit,
}

impl PasswordChange {
    /// Replaces the password and ends all sessions. The current password is judged only here, inside the idempotent
    /// write: a retry finds the password changed but must get the first response.
    pub(crate) async fn apply(&self, tx: &Transaction) -> Result<(), Error> {
        let id = self.tried.user.id;
        self.tried.check(tx, self.limit).await?;
        if self.tried.hash.is_empty() {
            // The token stands in for the password, and may be that of someone whose password has just been ended.
            guests::lock(tx, id).await?;
            check_token_current(tx, &self.caller).await?;
        }
        if !repository::update_hash(tx, id, &self.tried.hash, &self.new_hash).await? {
            return Err(self.tried.wrong());
        }
        mail::record(tx, self.email.as_slice()).await?;
        repository::end_sessions(tx, id).await
    }
}

/// Returns the idempotency fingerprint of a password change. It omits the language, which may differ in a retry.
pub(crate) fn fingerprint(input: &ChangePassword) -> Value {
    json!({"current_password": &input.current_password, "new_password": &input.new_password})
}

impl Users {
    /// Verifies the caller's password, given in the request's `field`. 429 after too many failures.
    pub(crate) async fn try_password(
        &self,
        caller: &Caller,
        field: &'static str,
        password: Secret,
    ) -> Result<Tried, Error> {
        self.try_password_of(caller.user()?.user_id, caller.address, field, password).await
    }

    /// Like [`Users::try_password`], for any account. `address` is the client's.
    pub(crate) async fn try_password_of(
        &self,
        id: UserId,
        address: Option<IpAddr>,
        field: &'static str,
        password: Secret,
    ) -> Result<Tried, Error> {
        let (attempt, user, hash) = {
            let db = self.database.read().await?;
            let found = repository::credentials_of(&db, id).await?.ok_or_else(not_found)?;
            if found.user.is_guest {
                return Err(Error::conflict("guest", "a guest has no password; create an account to set one"));
            }
            if found.password_hash.is_empty() {
                return Err(Error::conflict("no_password", "this account has no password; set one first"));
            }
            // Count by id, because anyone with a token can change the email address.
            let attempt = Attempt::new(&id.to_string(), address);
            if let Some(after) = repository::is_blocked(&db, &attempt, self.limit()).await? {
                return Err(too_many_failures(after));
            }
            (attempt, found.user, found.password_hash)
        };
        let is_right = self.hasher.verify(address, password, Some(hash.clone())).await?;
        Ok(Tried { field, attempt, user, hash, is_right })
    }

    /// Judges an empty current password, which is right for an account that has none. A password lets staff change
    /// connections and their second factor, so for them a token alone is not enough.
    async fn try_no_password(&self, caller: &Caller) -> Result<Tried, Error> {
        let (id, field) = (caller.user()?.user_id, "current_password");
        let found = repository::credentials_of(&self.database.read().await?, id).await?.ok_or_else(not_found)?;
        let user = found.user;
        if user.is_guest || !found.password_hash.is_empty() {
            return self.try_password(caller, field, Secret::new("")).await;
        }
        let is_staff = user.role == Role::Admin || !user.permissions.is_empty();
        if is_staff && !has_recent_login(&self.database.read().await?, id).await? {
            let message = "log in with the provider again, and set the password within 15 minutes";
            return Err(Error::conflict("recent_login_required", message));
        }
        let attempt = Attempt::new(&id.to_string(), caller.address);
        Ok(Tried { field, attempt, user, hash: String::new(), is_right: true })
    }

    /// Validates a password change, verifies the current password and hashes the new one.
    pub(crate) async fn password_change(
        &self,
        caller: &Caller,
        input: ChangePassword,
    ) -> Result<PasswordChange, Error> {
        model::password("new_password", &input.new_password).map_err(|field| Error::validation(vec![field]))?;
        let tried = match input.current_password.reveal() {
            "" => self.try_no_password(caller).await?,
            _ => self.try_password(caller, "current_password", input.current_password).await?,
        };
        // Skip hashing for a wrong guess: nothing is written, and it is counted before other guesses are checked.
        let new_hash =
            if tried.is_right { self.hasher.hash(caller.address, input.new_password).await? } else { String::new() };
        let email = self.config.sends_email.get().then(|| resets::changed(tried.user.id, input.language));
        Ok(PasswordChange { tried, caller: caller.clone(), new_hash, email, limit: self.limit() })
    }

    /// Closes the caller's account if it has no password.
    pub(crate) async fn close_without_password(
        &self,
        caller: &Caller,
        operation: Operation,
        language: Language,
    ) -> Result<(), Error> {
        let (id, caller) = (caller.user()?.user_id, caller.clone());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                guests::lock(tx, id).await?;
                if !repository::credentials_of(tx, id).await?.ok_or_else(not_found)?.password_hash.is_empty() {
                    return Err(Error::invalid("password", "missing", "the account's password is required"));
                }
                close(tx, &caller, id, language).await
            })
        })
        .await
    }

    /// Counts a failure if `result` is the wrong-password error.
    pub(crate) async fn count_if_wrong<T>(&self, tried: Tried, result: Result<T, Error>) -> Result<T, Error> {
        match result {
            // Compare only the fields: an error stored under an idempotency key is signed and equals no other.
            Err(error) if !tried.is_right && error.fields == tried.wrong().fields => {
                Err(self.failed(tried.attempt, error).await)
            }
            result => result,
        }
    }
}
