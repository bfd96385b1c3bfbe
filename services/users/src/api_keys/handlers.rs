//! Implementation of [`ApiKeysApi`].

use std::time::Duration;

use chrono::{TimeDelta, Utc};
use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{ApiKeyId, UserId};
use service::idempotency::{self, Operation};
use service::{Caller, Claims, Error, Page, PageQuery, async_methods};
use users_client::api_keys::{ApiKey, ApiKeyToken, ApiKeysApi, CreateApiKey, CreatedApiKey, invalid_key};
use users_client::{MAX_IDS, Secret, UsersClient};

use super::model::{self, MAX_LIVE_KEYS};
use super::{ApiKeys, repository};
use crate::model::Attempt;
use crate::repository::{self as accounts, Limit};
use crate::sessions::too_many_failures;

const CREATE: Action = Action::named("api_key.create");
const REVOKE: Action = Action::named("api_key.revoke");

/// Unknown keys from one address. Valid keys from that address keep working, because others may share it.
const UNKNOWN_KEYS: Limit = Limit { failures: 60, window: Duration::from_secs(60) };
/// Minimum interval between updates of a key's `last_used_at`.
const TOUCH_INTERVAL: TimeDelta = TimeDelta::minutes(1);

/// Returns the claims of a user who may manage keys. Keys manage no keys, so a leaked one cannot outlast its revocation.
fn manager(caller: &Caller) -> Result<&Claims, Error> {
    caller.user()
}

/// Checks the revocation in the database. A token outlives it by a moment, in which its holder must not create a key.
async fn check_not_revoked(tx: &Transaction, claims: &Claims) -> Result<(), Error> {
    let version_us = claims.ver.unwrap_or(claims.iat.saturating_mul(1_000_000));
    if repository::tokens_revoked_at(tx, claims.user_id).await?.is_some_and(|at| version_us < at.timestamp_micros()) {
        return Err(Error::unauthenticated("invalid_token", "the token was revoked; log in again"));
    }
    Ok(())
}

async fn record(tx: &Transaction, actor: String, action: Action, key: &ApiKey) -> Result<(), Error> {
    let operator = Operator { actor, reason: Some(key.name.clone()) };
    Ok(operator.record(tx, action, Subject::new(key.id.uuid())).await?)
}

/// Revokes the keys that an account created, with an audit entry for each.
pub(crate) async fn revoke_created_by(tx: &Transaction, actor: &str, creator: UserId) -> Result<(), Error> {
    for key in repository::revoke_created_by(tx, creator).await? {
        record(tx, actor.to_owned(), REVOKE, &key).await?;
    }
    Ok(())
}

impl ApiKeys {
    /// Finds a key by its secret, and counts an unknown one against the caller's address.
    async fn find(&self, caller: &Caller, secret: &Secret) -> Result<ApiKey, Error> {
        if !model::is_well_formed(secret) {
            return Err(invalid_key());
        }
        let attempt = Attempt::new("API keys", caller.address);
        {
            let db = self.database.read().await?;
            if let Some(key) = repository::find_by_secret(&db, secret).await? {
                return Ok(key);
            }
            if let Some(after) = accounts::is_blocked(&db, &attempt, UNKNOWN_KEYS).await? {
                return Err(too_many_failures(after));
            }
        }
        let blocked = self
            .database
            .write_statement(move |tx| Box::pin(async move { accounts::fail(tx, &attempt, UNKNOWN_KEYS).await }))
            .await?;
        Err(blocked.map_or_else(invalid_key, too_many_failures))
    }
}

#[async_methods]
impl ApiKeysApi for ApiKeys {
    async fn create_api_key(&self, caller: &Caller, input: CreateApiKey) -> Result<CreatedApiKey, Error> {
        let (by, actor) = (manager(caller)?.clone(), caller.actor()?);
        let new = model::new_key(&input, Utc::now())?;
        caller.check_can_grant(new.permissions)?;
        let operation = Operation::new(UsersClient::CREATE_API_KEY, caller, None, &input)?;
        let seed = hex::encode(rand::random::<[u8; 32]>());
        let secret = model::secret(&self.keys, &seed);
        let (api_key, seed): (ApiKey, String) = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if repository::lock_and_count_live(tx).await? >= MAX_LIVE_KEYS {
                    return Err(Error::conflict("too_many_api_keys", "the shop has 100 API keys; revoke one first"));
                }
                check_not_revoked(tx, &by).await?;
                let key = repository::insert(tx, &new, &secret, by.user_id).await?;
                record(tx, actor, CREATE, &key).await?;
                Ok((key, seed))
            })
        })
        .await?;
        // In a retry, this is the first request's seed. It gives another secret if JWT_SECRET has changed since.
        let secret = Some(model::secret(&self.keys, &seed)).filter(|secret| model::prefix(secret) == api_key.prefix);
        Ok(CreatedApiKey { api_key, secret })
    }

    async fn revoke_api_key(&self, caller: &Caller, id: ApiKeyId) -> Result<ApiKey, Error> {
        manager(caller)?;
        let actor = caller.actor()?;
        let operation = Operation::new(UsersClient::REVOKE_API_KEY, caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if let Some(key) = repository::revoke(tx, id).await? {
                    record(tx, actor, REVOKE, &key).await?;
                    return Ok(key);
                }
                let found = repository::find_many(tx, &[id]).await?.pop();
                found.ok_or_else(|| Error::not_found("api_key_not_found", "API key not found"))
            })
        })
        .await
    }

    async fn api_keys(&self, _caller: &Caller, page: PageQuery) -> Result<Page<ApiKey>, Error> {
        let (before, rows) = (page.after::<ApiKeyId>()?, page.rows()?);
        let db = self.database.read().await?;
        let keys = repository::list(&db, before, rows).await?;
        Page::new(&page, keys, |key| key.id)
    }

    async fn api_keys_by_ids(&self, _caller: &Caller, ids: &[ApiKeyId]) -> Result<Vec<ApiKey>, Error> {
        if ids.len() > MAX_IDS {
            return Err(Error::invalid("ids", "too_many", format!("at most {MAX_IDS} ids at a time")));
        }
        let db = self.database.read().await?;
        repository::find_many(&db, ids).await
    }

    async fn exchange_api_key(&self, caller: &Caller, secret: Secret) -> Result<ApiKeyToken, Error> {
        let key = self.find(caller, &secret).await?;
        let now = Utc::now();
        let claims = model::claims(&key, now)?;
        if key.last_used_at.is_none_or(|at| now - at >= TOUCH_INTERVAL) {
            let id = key.id;
            self.database.write_statement(move |tx| Box::pin(async move { repository::touch(tx, id).await })).await?;
        }
        let token = Secret::new(self.keys.sign(&claims)?.reveal());
        Ok(ApiKeyToken { token, expires_in: claims.exp - claims.iat, key_expires_at: key.expires_at })
    }
}
