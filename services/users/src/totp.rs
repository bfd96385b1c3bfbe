//! Two-factor authentication: TOTP (RFC 6238) and recovery codes. See `docs/merchants/permissions.md`.
//!
//! Checking a code takes two steps. [`Users::count_code`] counts it as a failure and commits, so that concurrent
//! guesses cannot exceed the limit. [`Code::check`] then uses it up in the transaction of the change that it allows,
//! and clears the count.

mod handlers;
mod model;
pub(crate) mod repository;

use chrono::Utc;
use database::audit::Action;
use database::{Database, Transaction};
use domain::UserId;
use secrets::Keyring;
use service::{Caller, Error, email_address};
use users_client::totp::code_required;
use users_client::{Secret, User};

use self::repository::{Factor, SECRET};
use crate::accounts::no_account;
use crate::handlers::not_found;
use crate::model::Attempt;
use crate::repository::{self as accounts, Limit};
use crate::sessions::too_many_failures;
use crate::{Users, resets, staff};

const RESET: Action = Action::named("totp.reset");

/// Wrong codes per account, from all networks together.
const GUESSES: Limit = Limit { failures: 10, window: resets::WINDOW };

fn guesses_of(id: UserId) -> Attempt {
    Attempt::new(&format!("second factor of {id}"), None)
}

/// The code that a request carries, if any, after it was counted against the account's limit. It comes with
/// the keys that decrypt the account's secret.
#[derive(Default)]
pub(crate) struct Code(Option<(Secret, Keyring)>);

impl Code {
    /// Locks the account and, if it has two-factor authentication, uses up the code.
    pub(crate) async fn check(&self, tx: &Transaction, id: UserId) -> Result<(), Error> {
        let factor = repository::lock(tx, id).await?.ok_or_else(not_found)?;
        if factor.is_enabled { self.spend(tx, id, &factor).await } else { Ok(()) }
    }

    /// Uses up the code, which must be a current TOTP or a recovery code of the locked account.
    async fn spend(&self, tx: &Transaction, id: UserId, factor: &Factor) -> Result<(), Error> {
        let (code, keyring) = self.0.as_ref().ok_or_else(code_required)?;
        let now = Utc::now().timestamp();
        let secret = factor.secret.as_deref().map(|stored| keyring.open(&SECRET, &id.to_string(), stored));
        let step =
            secret.as_ref().and_then(|secret| model::step_of(secret.as_ref().ok()?, code, now, factor.last_step));
        if let Some(step) = step {
            repository::use_step(tx, id, step).await?;
        } else if !repository::use_recovery_code(tx, id, &model::recovery_hash(id, code)).await? {
            if matches!(secret, Some(Err(_))) {
                return Err(Error::unprocessable(
                    "totp_secret_unreadable",
                    "the shop cannot check codes from your app; enter a recovery code, or ask an admin for a reset",
                ));
            }
            return Err(Error::unprocessable("invalid_totp_code", "this code is incorrect or was already used"));
        }
        accounts::forget(tx, &guesses_of(id)).await
    }
}

/// 422 if the optional `totp_code` of a request is longer than 64 characters, whether or not the account needs one.
pub(crate) fn check_code_length(code: Option<&Secret>) -> Result<(), Error> {
    if code.is_some_and(|code| code.reveal().chars().count() > 64) {
        return Err(Error::invalid("totp_code", "too_long", "must be at most 64 characters"));
    }
    Ok(())
}

impl Users {
    /// Counts a code for an account with two-factor authentication; 429 after too many wrong ones. Call it only after
    /// the first factor was verified, or anybody could lock the account.
    pub(crate) async fn count_code(&self, user: &User, code: Option<Secret>) -> Result<Code, Error> {
        match code.filter(|code| user.two_factor_enabled && !code.reveal().is_empty()) {
            Some(code) => self.count_guess(user.id, code).await,
            None => Ok(Code::default()),
        }
    }

    async fn count_guess(&self, id: UserId, code: Secret) -> Result<Code, Error> {
        let blocked = self
            .database
            .write_statement(move |db| Box::pin(async move { accounts::fail(db, &guesses_of(id), GUESSES).await }))
            .await?;
        blocked.map_or(Ok(Code(Some((code, self.config.keyring.clone())))), |after| Err(too_many_failures(after)))
    }

    /// Checks the second factor of a login with the correct password. `attempt` counts its wrong passwords.
    pub(crate) async fn check_login_code(
        &self,
        user: &User,
        attempt: &Attempt,
        code: Option<Secret>,
    ) -> Result<(), Error> {
        if !user.two_factor_enabled {
            return Ok(());
        }
        // Asking for a code reveals that the password is correct, so a guess beyond the limit must not get that far.
        let blocked = {
            let db = self.database.read().await?;
            accounts::is_blocked(&db, attempt, self.limit()).await?
        };
        if let Some(after) = blocked {
            return Err(too_many_failures(after));
        }
        let (id, code) = (user.id, self.count_code(user, code).await?);
        self.database.write(move |tx| Box::pin(async move { code.check(tx, id).await })).await
    }
}

/// Turns off an account's two-factor authentication without a code, ends its sessions and writes an audit entry.
pub(crate) async fn reset(tx: &Transaction, caller: &Caller, id: UserId) -> Result<(), Error> {
    repository::disable(tx, id).await?;
    accounts::end_sessions(tx, id).await?;
    accounts::forget(tx, &guesses_of(id)).await?;
    staff::audit(tx, caller.actor()?, RESET, id.uuid(), None).await
}

/// Turns off the two-factor authentication of an owner who lost their device and recovery codes. Database access is
/// the only authorisation; `caller` is named in the audit log. 404 `user_not_found`.
pub async fn reset_totp(database: &Database, caller: &Caller, email: &str) -> Result<(), Error> {
    let (caller, email) = (caller.clone(), email_address::normalize(email));
    let written = database.write(move |tx| {
        Box::pin(async move {
            let account = staff::repository::account_of(tx, &email).await?.ok_or_else(|| no_account(&email))?;
            reset(tx, &caller, account.id).await
        })
    });
    written.await
}
