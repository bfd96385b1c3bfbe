//! Password confirmation for signed-in users, rate-limited like logins.

use database::Transaction;
use service::{Caller, Error};
use users_client::Secret;

use crate::Users;
use crate::handlers::not_found;
use crate::model::Attempt;
use crate::repository::{self, Limit};
use crate::sessions::too_many_failures;

/// The result of verifying a signed-in user's password.
#[derive(Clone)]
pub(crate) struct Tried {
    /// Name of the password field in the request.
    field: &'static str,
    attempt: Attempt,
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

impl Users {
    /// Verifies the caller's password, given in the request's `field`. 429 after too many failures.
    pub(crate) async fn try_password(
        &self,
        caller: &Caller,
        field: &'static str,
        password: Secret,
    ) -> Result<Tried, Error> {
        let id = caller.user()?.user_id;
        let (attempt, hash) = {
            let db = self.database.read().await?;
            let found = repository::credentials_of(&db, id).await?.ok_or_else(not_found)?;
            if found.user.is_guest {
                return Err(Error::conflict("guest", "a guest has no password; create an account to set one"));
            }
            // Count by id, because anyone with a token can change the email address.
            let attempt = Attempt::new(&id.to_string(), caller.address);
            if let Some(after) = repository::is_blocked(&db, &attempt, self.limit()).await? {
                return Err(too_many_failures(after));
            }
            (attempt, found.password_hash)
        };
        let is_right = self.hasher.verify(caller.address, password, Some(hash.clone())).await?;
        Ok(Tried { field, attempt, hash, is_right })
    }

    /// Counts a failure if `answer` is the wrong-password error.
    pub(crate) async fn count_if_wrong(&self, tried: Tried, answer: Result<(), Error>) -> Result<(), Error> {
        match answer {
            // Compare only the fields: an error stored under an idempotency key is signed and equals no other.
            Err(error) if !tried.is_right && error.fields == tried.wrong().fields => {
                Err(self.failed(tried.attempt, error).await)
            }
            answer => answer,
        }
    }
}
