//! Finds, links or creates the account of a provider's user, and starts its session.
//!
//! An address that the provider vouches for opens the same accounts as a password reset email, under the same rules.
//! Any other needs the account's password once.

use database::Transaction;
use domain::UserId;
use service::{Caller, Error, Role};
use users_client::{LoginAnswer, Secret, User};

use super::{Assurance, Person, changed, failed, repository};
use crate::Users;
use crate::handlers::free_username;
use crate::model::{Attempt, default_usernames};
use crate::passwords::Tried;
use crate::repository::{self as accounts, Credentials, Started, resets};
use crate::sessions::{RefreshToken, too_many_failures};
use crate::totp::Code;

impl Users {
    /// Finds the account of an identity, or else that of its address.
    pub(super) async fn account_of_person(&self, person: &Person) -> Result<Option<User>, Error> {
        let db = self.database.read().await?;
        if let Some(owner) = repository::owner(&db, person).await? {
            return Ok(Some(owner));
        }
        Ok(resets::find_by_email(&db, &person.email).await?.map(|account| account.user))
    }

    /// Returns whether this login must give the account's password.
    ///
    /// Errors: 409 `provider_link_needs_password` if the account has none to give.
    pub(super) async fn needs_password(&self, person: &Person, user: &User) -> Result<bool, Error> {
        let is_staff = user.role == Role::Admin || !user.permissions.is_empty();
        let is_enough =
            person.assurance == Assurance::Authoritative || person.assurance == Assurance::Verified && !is_staff;
        // A linked user may have another address at the provider by now, which says nothing about this account.
        if is_enough && user.email.eq_ignore_ascii_case(&person.email) {
            return Ok(false);
        }
        let db = self.database.read().await?;
        let has_password = accounts::credentials_of(&db, user.id).await?.is_some_and(|it| !it.password_hash.is_empty());
        match repository::is_proven(&db, person).await? {
            // Without a password, an earlier link may be the owner's only way in.
            Some(is_proven) => Ok(has_password && !is_proven),
            None if has_password => Ok(true),
            None => {
                let message = "this address has an account; set its password by email, and then log in again";
                Err(Error::conflict("provider_link_needs_password", message))
            }
        }
    }

    /// Checks an account's password. A wrong one counts as a failed login.
    pub(super) async fn prove(&self, caller: &Caller, id: UserId, password: Secret) -> Result<Tried, Error> {
        let (tried, limit) = (self.try_password_of(id, caller.address, "password", password).await?, self.limit());
        if tried.is_right {
            return Ok(tried);
        }
        let attempt = Attempt::new(&id.to_string(), caller.address);
        self.database
            .write_statement(move |db| Box::pin(async move { accounts::fail(db, &attempt, limit).await }))
            .await?;
        Err(tried.wrong())
    }

    /// Logs in to the account that was `found`, or to a new one. Nothing changes unless the second factor is right.
    pub(super) async fn log_in_person(
        &self,
        caller: &Caller,
        person: Person,
        found: Option<User>,
        proof: Option<Tried>,
        totp_code: Option<Secret>,
    ) -> Result<LoginAnswer, Error> {
        let code = match &found {
            Some(user) if self.is_barred_demo_login(user, caller.address).await? => {
                return Err(failed("the demo's accounts are locked in this shop"));
            }
            Some(user) => self.count_code(user, totp_code).await?,
            None => Code::default(),
        };
        let (refresh, limit, address) = (RefreshToken::random(), self.limit(), caller.address);
        let token = refresh.stored(self.config.refresh_lifetime);
        let user = self.database.write(move |tx| {
            Box::pin(async move {
                let account = match found {
                    Some(user) => open(tx, &person, user.id, proof.as_ref(), &code).await?,
                    None => link(tx, &person, create(tx, &person.email).await?).await?,
                };
                let attempt = Attempt::new(&account.user.id.to_string(), address);
                match accounts::start_session(tx, &attempt, limit, &account, &token).await? {
                    Started::Yes => Ok(account.user),
                    Started::Blocked(after) => Err(too_many_failures(after)),
                    Started::Outdated => Err(changed()),
                }
            })
        });
        self.logged_in(user.await?, refresh)
    }
}

/// Locks an existing account, checks its second factor, and links the identity at its first login.
async fn open(
    tx: &Transaction,
    person: &Person,
    id: UserId,
    proof: Option<&Tried>,
    code: &Code,
) -> Result<Credentials, Error> {
    let account = resets::lock(tx, id).await?.ok_or_else(changed)?;
    if proof.is_some_and(|proof| proof.hash != account.password_hash) {
        return Err(changed());
    }
    code.check(tx, id).await?;
    if repository::record_login(tx, person, id).await? {
        return Ok(account);
    }
    let user = account.user;
    if !user.email.eq_ignore_ascii_case(&person.email) {
        return Err(changed());
    }
    // Somebody else may have entered this address, and must not share the account with its owner.
    if proof.is_none() && (!user.email_verified || user.is_guest) {
        let username = if user.is_guest { free_username(tx, id).await? } else { user.username };
        repository::end_password(tx, id, &username).await?;
        repository::unlink(tx, id).await?;
        accounts::end_sessions(tx, id).await?;
    }
    link(tx, person, id).await
}

/// Creates a customer's account without a password.
async fn create(tx: &Transaction, email: &str) -> Result<UserId, Error> {
    for username in default_usernames(email, UserId::new()) {
        let row = [(email.to_owned(), username, Role::User.as_str())];
        if let Some(user) = accounts::insert_many(tx, &row, "").await?.first() {
            return Ok(user.id);
        }
    }
    // The address has an account that `resets::find_by_email` withholds.
    let message = "an account took this email address in the last 7 days; log in to it as before";
    Err(Error::conflict("email_recently_changed", message))
}

/// Links an identity to a locked account with its address, which is verified from now on if the provider says so.
async fn link(tx: &Transaction, person: &Person, id: UserId) -> Result<Credentials, Error> {
    if !repository::link(tx, person, id).await? {
        return Err(changed());
    }
    if person.assurance != Assurance::None {
        resets::verify(tx, id).await?;
    }
    accounts::credentials_of(tx, id).await?.ok_or_else(changed)
}
