//! Sessions: access tokens, refresh tokens and the counting of failed logins.

use std::time::Duration;

use chrono::{DateTime, TimeDelta, Utc};
use database::Transaction;
use domain::UserId;
use service::{Claims, Error, ISSUER, TOKEN_LIFETIME, TokenKeys};
use sha2::{Digest, Sha256};
use users_client::{LoginAnswer, Registered, Secret, User};

use crate::Users;
use crate::handlers::not_found;
use crate::model::Attempt;
use crate::repository::{self, Limit, NewToken, revocations};
use crate::resets;

/// Number of rotations within the grace period for which token reuse is not treated as theft.
pub(crate) const SUCCESSORS: usize = 8;

/// A refresh token: 256 unguessable bits, of which the database stores only the hash.
///
/// A login's token is random. Where a retry must get the same response, the token is derived from the signing key
/// instead, because it is never stored.
pub(crate) struct RefreshToken(Secret);

impl RefreshToken {
    pub(crate) fn random() -> RefreshToken {
        RefreshToken(Secret::new(hex::encode(rand::random::<[u8; 32]>())))
    }

    /// Derives an account's first refresh token, so that a retried registration gets the same one.
    pub(crate) fn of_registration(keys: &TokenKeys, id: UserId) -> RefreshToken {
        RefreshToken::derived(keys, &format!("registration {id}"))
    }

    /// Derives the refresh token of the session that a [`Restart`] began, from the account's new version.
    fn of_restart(keys: &TokenKeys, user: &User) -> RefreshToken {
        RefreshToken::derived(keys, &format!("restart {} at {}", user.id, user.updated_at.timestamp_micros()))
    }

    /// Derives the refresh token of a session that starts with a one-time `occasion`.
    pub(crate) fn derived(keys: &TokenKeys, occasion: &str) -> RefreshToken {
        RefreshToken(Secret::new(hex::encode(keys.derive(&format!("refresh token of {occasion}")))))
    }

    /// Derives the chain of tokens that follow a used one, so that concurrent refreshes get the same successor.
    pub(crate) fn successors(keys: &TokenKeys, used: &[u8]) -> [RefreshToken; SUCCESSORS] {
        let mut before = used.to_vec();
        std::array::from_fn(|_| {
            let next = RefreshToken::after(keys, &before);
            before = token_hash(&next.0);
            next
        })
    }

    fn after(keys: &TokenKeys, used: &[u8]) -> RefreshToken {
        RefreshToken(Secret::new(hex::encode(keys.derive(&format!("refresh token after {}", hex::encode(used))))))
    }

    pub(crate) fn stored(&self, lifetime: Duration) -> NewToken {
        NewToken { hash: token_hash(&self.0), lifetime }
    }
}

/// Replaces all of an account's sessions and access tokens with one new session, inside a transaction.
pub(crate) struct Restart {
    keys: TokenKeys,
    lifetime: Duration,
}

impl Restart {
    /// Returns the account, from which [`Users::restarted`] builds the same tokens for a retry too.
    pub(crate) async fn apply(&self, tx: &Transaction, id: UserId) -> Result<User, Error> {
        revocations::revoke(tx, id).await?;
        let user = repository::find(tx, id).await?.ok_or_else(not_found)?;
        let token = RefreshToken::of_restart(&self.keys, &user).stored(self.lifetime);
        repository::begin_only_session(tx, id, &token).await?;
        Ok(user)
    }
}

/// Hashes a refresh token for storage. No salt is needed, because the token is random.
pub(crate) fn token_hash(token: &Secret) -> Vec<u8> {
    Sha256::digest(token.reveal()).to_vec()
}

pub(crate) fn invalid_credentials() -> Error {
    Error::unauthenticated("invalid_credentials", "incorrect email or password")
}

pub(crate) fn too_many_failures(after: Duration) -> Error {
    Error::too_many_requests("too many failed attempts; please try again later", after)
}

fn claims(user: &User, signed_at: DateTime<Utc>) -> Claims {
    let iat = signed_at.timestamp();
    Claims {
        user_id: user.id,
        email: user.email.clone(),
        username: user.username.clone(),
        role: user.role,
        iat,
        exp: iat + TOKEN_LIFETIME.as_secs().cast_signed(),
        iss: ISSUER.to_owned(),
        ver: Some(user.updated_at.timestamp_micros()),
        scopes: user.permissions,
        api_key: false,
        guest: user.is_guest,
        own_guests: user.ties.own_guests.clone(),
    }
}

impl Users {
    pub(crate) fn limit(&self) -> Limit {
        Limit { failures: self.config.login_failures, window: self.config.login_window }
    }

    /// Builds the registration response. The token is signed as of the account's creation, so a retry gets identical
    /// bytes without any token being stored.
    pub(crate) fn registered(&self, user: User) -> Result<Registered, Error> {
        let token = self.keys.sign(&claims(&user, user.created_at))?.reveal().to_owned();
        let refresh_token = RefreshToken::of_registration(&self.keys, user.id).0;
        let refresh_expires_at = self.refresh_expiry(user.created_at);
        Ok(Registered { user, token, refresh_token, refresh_expires_at })
    }

    /// Builds the login response from a new access token and an already stored refresh token.
    pub(crate) fn logged_in(&self, user: User, refresh: RefreshToken) -> Result<LoginAnswer, Error> {
        self.session(user, refresh, Utc::now())
    }

    /// Builds the login response with a token signed as of `signed_at`, so that a retry gets identical bytes.
    pub(crate) fn session(
        &self,
        user: User,
        refresh: RefreshToken,
        signed_at: DateTime<Utc>,
    ) -> Result<LoginAnswer, Error> {
        let token = self.keys.sign(&claims(&user, signed_at))?.reveal().to_owned();
        Ok(LoginAnswer {
            token,
            user,
            refresh_token: refresh.0,
            expires_at: signed_at + TOKEN_LIFETIME,
            refresh_expires_at: self.refresh_expiry(signed_at),
        })
    }

    pub(crate) fn restart(&self) -> Restart {
        Restart { keys: self.keys.clone(), lifetime: self.config.refresh_lifetime }
    }

    /// Builds the login response for the session that [`Restart::apply`] began.
    pub(crate) fn restarted(&self, user: User) -> Result<LoginAnswer, Error> {
        let (refresh, signed_at) = (RefreshToken::of_restart(&self.keys, &user), user.updated_at);
        self.session(user, refresh, signed_at)
    }

    fn refresh_expiry(&self, from: DateTime<Utc>) -> DateTime<Utc> {
        from + TimeDelta::from_std(self.config.refresh_lifetime).unwrap_or(TimeDelta::MAX)
    }

    /// Counts a wrong guess and returns `wrong`, or 429 if the limit was already reached. Concurrent guesses are
    /// counted one at a time as they finish, so they cannot exceed the limit.
    pub(crate) async fn failed(&self, attempt: Attempt, wrong: Error) -> Error {
        let limit = self.limit();
        metrics::counter!("login_failures_total").increment(1);
        let counted = self
            .database
            .write_statement(move |db| Box::pin(async move { repository::fail(db, &attempt, limit).await }))
            .await;
        match counted {
            Ok(None) => wrong,
            Ok(Some(after)) => too_many_failures(after),
            Err(error) => error,
        }
    }

    /// Deletes expired refresh tokens, login failures and invitations.
    pub(crate) async fn prune(&self) -> Result<(), Error> {
        let db = self.database.write_autocommit().await?;
        crate::staff::repository::prune(&db).await?;
        repository::prune(&db, self.config.login_window.max(resets::WINDOW)).await
    }
}
