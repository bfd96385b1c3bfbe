//! The implementation of [`VerificationApi`].
//!
//! A link works only for the logged-in user whom it was sent for. Otherwise a stranger could register with an address, and
//! get its orders as soon as its owner opens the email.

use std::net::IpAddr;

use chrono::{TimeDelta, Utc};
use database::Transaction;
use domain::Language;
use mail::{Due, Mail};
use serde_json::{Value, json};
use service::idempotency::{self, Operation};
use service::{Caller, Error, TokenKeys, async_methods};
use users_client::verification::{RequestVerification, VerificationApi, VerifyEmail};
use users_client::{User, UsersClient};
use uuid::Uuid;

use crate::Users;
use crate::handlers::not_found;
use crate::model::Attempt;
use crate::repository::{self, Blocked};
use crate::resets::{EMAILS, REQUESTS};

pub(crate) const TEMPLATE: &str = "email_verification";
const LINK_LIFETIME: TimeDelta = TimeDelta::hours(24);

#[async_methods]
impl VerificationApi for Users {
    async fn request_email_verification(&self, caller: &Caller, input: RequestVerification) -> Result<(), Error> {
        let (id, network) = (caller.user()?.user_id, caller.address);
        let operation = Operation::new(UsersClient::REQUEST_EMAIL_VERIFICATION, caller, None, &input)?;
        if !self.config.sends_email.get() {
            return Err(Error::conflict("no_mail", "this shop does not send email"));
        }
        let language = self.config.shop.get().language(input.language);
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let user = repository::find(tx, id).await?.ok_or_else(not_found)?;
                match send(tx, "verifications", &user, network, language).await? {
                    Some(after) => {
                        Err(Error::too_many_requests("too many verification emails; try again later", after))
                    }
                    None => Ok(()),
                }
            })
        })
        .await
    }

    async fn verify_email(&self, caller: &Caller, input: VerifyEmail) -> Result<User, Error> {
        let (id, keys) = (caller.user()?.user_id, self.keys.clone());
        let operation = Operation::new(UsersClient::VERIFY_EMAIL, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                repository::guests::lock(tx, id).await?;
                let user = repository::find(tx, id).await?.ok_or_else(not_found)?;
                let text = input.token.reveal();
                let expires_at = text.split_once('.').and_then(|(seconds, _)| seconds.parse::<i64>().ok());
                // Compare keyed hashes, so that the timing reveals nothing about the right token.
                let is_right = |at| keys.derive(text) == keys.derive(&token(&keys, &id.to_string(), &user.email, at));
                if !expires_at.is_some_and(|at| Utc::now().timestamp() < at && is_right(at)) {
                    let message = "this link has expired, or was requested from another account; request a new one";
                    return Err(Error::unprocessable("invalid_verification_token", message));
                }
                repository::resets::verify(tx, id).await
            })
        })
        .await
    }
}

/// Emails a link to an account's new address, unless `language` is `None`. These emails have limits of their own, so a
/// user who gets none can still request one.
pub(crate) async fn offer(
    tx: &Transaction,
    user: &User,
    network: Option<IpAddr>,
    language: Option<Language>,
) -> Result<(), Error> {
    match language.filter(|_| !user.email_verified) {
        Some(language) => send(tx, "new addresses", user, network, language).await.map(drop),
        None => Ok(()),
    }
}

/// Queues a verification email, within the limits of this `kind`.
async fn send(
    tx: &Transaction,
    kind: &str,
    user: &User,
    network: Option<IpAddr>,
    language: Language,
) -> Result<Blocked, Error> {
    if let Some(after) = count_email(tx, kind, user, network).await? {
        return Ok(Some(after));
    }
    let email = Mail::to_address(TEMPLATE, Uuid::now_v7(), &user.email, language, json!({ "user_id": user.id }));
    mail::record(tx, &[email]).await?;
    Ok(None)
}

/// Counts an email to an address that may be a stranger's, unless the network or the address has reached the limit of
/// this `kind`.
pub(crate) async fn count_email(
    tx: &Transaction,
    kind: &str,
    user: &User,
    network: Option<IpAddr>,
) -> Result<Blocked, Error> {
    let to_address = Attempt::new(&format!("{kind} of {}", user.email.to_ascii_lowercase()), None);
    match repository::fail(tx, &Attempt::new(kind, network), REQUESTS).await? {
        None => repository::fail(tx, &to_address, EMAILS).await,
        blocked => Ok(blocked),
    }
}

/// Returns the data of a verification email. The link is signed for the address that it goes to, and never stored.
pub(crate) fn email_data(keys: &TokenKeys, email: &Due) -> Option<Value> {
    let (user, address) = (email.data["user_id"].as_str()?, email.data["to"].as_str()?);
    Some(json!({ "token": token(keys, user, address, (Utc::now() + LINK_LIFETIME).timestamp()) }))
}

fn token(keys: &TokenKeys, user: &str, address: &str, expires_at: i64) -> String {
    let signature =
        keys.derive(&format!("verification of {user} until {expires_at}\n{}", address.to_ascii_lowercase()));
    format!("{expires_at}.{}", hex::encode(signature))
}
