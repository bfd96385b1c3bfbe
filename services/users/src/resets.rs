//! Password reset by email, with a single-use link.
//!
//! The link is generated when the email is sent and is never stored. Its signature covers the account's email address
//! and password hash, so changing either invalidates it. Using the link changes the hash.

use std::time::Duration;

use chrono::{DateTime, TimeDelta, Utc};
use database::Transaction;
use domain::{Language, UserId};
use mail::{Due, Mail, Recipient, Recipients};
use serde_json::{Value, json};
use service::{Caller, Error, TokenKeys, async_methods};
use users_client::{Secret, User};
use uuid::Uuid;

use crate::model::Attempt;
use crate::repository::{self, Credentials, Limit, resets};
use crate::sessions::token_hash;
use crate::staff::invitations;
use crate::totp::Code;
use crate::{Users, verification};

const RESET: &str = "password_reset";
const CHANGED: &str = "password_changed";
const EMAIL_CHANGED: &str = "email_changed";

/// How long a link is valid after its email is sent.
const LINK_LIFETIME: TimeDelta = TimeDelta::hours(1);
/// Time window of the rate limits below.
pub(crate) const WINDOW: Duration = Duration::from_secs(60 * 60);
/// Emails of one kind per account: enough for a few retries, too few to flood a mailbox.
pub(crate) const EMAILS: Limit = Limit { failures: 3, window: WINDOW };
/// Requests per client network, which a whole office may share.
pub(crate) const REQUESTS: Limit = Limit { failures: 20, window: WINDOW };
/// Minimum response time, so that timing does not reveal whether an address has an account.
pub(crate) const RESPONSE_DELAY: Duration = Duration::from_millis(500);

pub(crate) fn email_disabled() -> Error {
    Error::conflict("no_mail", "this shop does not send email; contact the shop to reset your password")
}

pub(crate) fn invalid_link() -> Error {
    Error::unprocessable(
        "invalid_reset_token",
        "this link is invalid or has expired; request a new password reset email",
    )
}

/// Queues a reset email if this address has an account or an imported guest. 429 after too many requests from the same
/// network, for any addresses.
pub(crate) async fn request(
    tx: &Transaction,
    keys: &TokenKeys,
    caller: &Caller,
    email: &str,
    language: Language,
) -> Result<(), Error> {
    if let Some(after) = repository::fail(tx, &Attempt::new("letters", caller.address), REQUESTS).await? {
        let message = "too many password reset requests from your network; please try again later";
        return Err(Error::too_many_requests(message, after));
    }
    let Some(account) = resets::find_by_email(tx, email).await? else { return Ok(()) };
    let id = account.user.id;
    if repository::fail(tx, &Attempt::new(&format!("letters to {id}"), None), EMAILS).await?.is_some() {
        return Ok(());
    }
    let data = json!({"account": state_of(keys, &account)});
    mail::record(tx, &[Mail::new(RESET, Uuid::now_v7(), id, language, data)]).await?;
    Ok(())
}

/// Returns a keyed fingerprint of the account's email address and password hash, which reveals neither.
fn state_of(keys: &TokenKeys, Credentials { user, password_hash }: &Credentials) -> String {
    hex::encode(keys.derive(&format!("state of {}\n{}\n{password_hash}", user.id, user.email)))
}

/// The token in a reset link: `USER.EXPIRY.SIGNATURE`.
pub(crate) struct Link {
    pub user: UserId,
    expires_at: i64,
    text: Secret,
}

impl Link {
    fn new(keys: &TokenKeys, account: &Credentials, expires_at: i64) -> Link {
        let (user, state) = (account.user.id, state_of(keys, account));
        let signature = hex::encode(keys.derive(&format!("password reset until {expires_at}\n{state}")));
        Link { user, expires_at, text: Secret::new(format!("{user}.{expires_at}.{signature}")) }
    }

    /// Parses a token. `None` if it is malformed or expired.
    pub(crate) fn read(text: Secret, now: DateTime<Utc>) -> Option<Link> {
        let mut parts = text.reveal().split('.');
        let (user, expires_at) = (parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
        (now.timestamp() < expires_at).then_some(Link { user, expires_at, text })
    }

    /// Whether the token was signed for this account in its current state.
    pub(crate) fn opens(&self, keys: &TokenKeys, account: &Credentials) -> bool {
        let right = Link::new(keys, account, self.expires_at).text;
        // Compare hashes, so that timing leaks nothing about the expected token.
        token_hash(&self.text) == token_hash(&right)
    }
}

/// Builds the email that notifies an account's owner of a password change.
pub(crate) fn changed(id: UserId, language: Language) -> Mail {
    Mail::new(CHANGED, Uuid::now_v7(), id, language, json!({}))
}

/// Queues an email to a user's address, which is about to be replaced by `new`. A guest who corrects their own gets
/// none, because it was wrong.
pub(crate) async fn notify_previous_address(
    tx: &Transaction,
    caller: &Caller,
    user: &User,
    new: &str,
    language: Language,
) -> Result<(), Error> {
    let id = user.id;
    let (old, new, is_own) = (user.email.to_ascii_lowercase(), new.to_ascii_lowercase(), caller.user_id() == Some(id));
    if user.is_guest && is_own || old.is_empty() {
        return Ok(());
    }
    // Switching back and forth must not flood a stranger's mailbox. Staff move all of a customer's guests at once.
    let (key, limit) = if is_own {
        (format!("email changes of {id} from {old}"), EMAILS)
    } else {
        (format!("email changes from {old} to {new}"), Limit { failures: 1, ..EMAILS })
    };
    if repository::fail(tx, &Attempt::new(&key, None), limit).await?.is_none() {
        mail::record(tx, &[Mail::to_address(EMAIL_CHANGED, Uuid::now_v7(), &user.email, language, json!({}))]).await?;
    }
    Ok(())
}

impl Users {
    /// Returns the language of an email; `None` if the shop sends no email.
    pub(crate) fn email_language(&self, wanted: Option<Language>) -> Option<Language> {
        self.config.sends_email.get().then(|| self.config.shop.get().language(wanted))
    }

    /// Counts the second factor of a password reset, if the link is valid.
    pub(crate) async fn count_reset_code(&self, link: &Link, code: Option<Secret>) -> Result<Code, Error> {
        let account = {
            let db = self.database.read().await?;
            repository::credentials_of(&db, link.user).await?
        };
        match account.filter(|account| link.opens(&self.keys, account)) {
            Some(account) => self.count_code(&account.user, code).await,
            None => Ok(Code::default()),
        }
    }
}

#[async_methods]
impl Recipients for Users {
    async fn recipient(&self, user: UserId) -> Result<Option<Recipient>, Error> {
        let db = self.database.read().await?;
        let found = repository::find(&db, user).await?;
        Ok(found.map(|user| Recipient { name: user.called().to_owned(), email: user.email }))
    }

    async fn data(&self, email: &Due) -> Result<Option<Value>, Error> {
        if email.template == invitations::TEMPLATE {
            return self.invitation_email(email).await;
        }
        if email.template == verification::TEMPLATE {
            return Ok(verification::email_data(&self.keys, email));
        }
        if email.template != RESET && email.template != CHANGED {
            return Ok(Some(email.data.clone()));
        }
        let db = self.database.read().await?;
        let Some(account) = repository::credentials_of(&db, email.user_id).await? else { return Ok(None) };
        let to_staff = account.user.role == service::Role::Admin || !account.user.permissions.is_empty();
        let name = account.user.email_verified.then_some(&account.user.username);
        if email.template == CHANGED {
            return Ok(Some(json!({"to_staff": to_staff, "customer_name": name})));
        }
        // Drop the email if the address or password changed since the request: nobody asked for that link.
        if email.data["account"] != state_of(&self.keys, &account) {
            return Ok(None);
        }
        let link = Link::new(&self.keys, &account, (Utc::now() + LINK_LIFETIME).timestamp());
        Ok(Some(json!({"token": link.text.reveal(), "to_staff": to_staff, "customer_name": name})))
    }
}

#[cfg(test)]
mod tests {
    use service::Role;

    use super::*;

    #[test]
    fn a_reset_link_is_valid_for_one_account_until_it_expires() {
        let now = Utc::now();
        let keys = TokenKeys::new("a secret of at least thirty-two bytes", None).unwrap();
        let account = |email: &str, hash: &str| Credentials {
            user: User {
                id: UserId(Uuid::nil()),
                email: email.to_owned(),
                username: "ada".to_owned(),
                role: Role::User,
                email_verified: false,
                permissions: service::Permissions::NONE,
                two_factor_enabled: false,
                previous_emails: Vec::new(),
                ties: users_client::joins::Ties::default(),
                is_guest: false,
                created_at: now,
                updated_at: now,
            },
            password_hash: hash.to_owned(),
        };
        let ada = account("ada@example.com", "a hash");
        let expires_at = now.timestamp() + 3600;
        let text = Link::new(&keys, &ada, expires_at).text;
        let read = |text: &Secret, after_s: i64| Link::read(text.clone(), now + TimeDelta::seconds(after_s));
        assert!(read(&text, 3599).is_some_and(|link| link.opens(&keys, &ada)));
        assert!(read(&text, 3600).is_none());
        let later = Secret::new(text.reveal().replace(&expires_at.to_string(), &(expires_at + 3600).to_string()));
        assert!(read(&later, 3600).is_some_and(|link| !link.opens(&keys, &ada)), "the expiry cannot be extended");
        for other in [account("ada@example.com", "another hash"), account("eve@example.com", "a hash")] {
            assert!(read(&text, 0).is_some_and(|link| !link.opens(&keys, &other)));
        }
    }
}
