//! Idempotency keys for mutating requests: a retried request takes effect once and gets the same response.
//!
//! The response is stored in the service's own `idempotency_records` table, in the same transaction as the effect, and
//! is kept for 24 h. A client error (4xx other than 401 and 429) is stored like any other response, and its changes are
//! rolled back to a savepoint. A request rejected before the lookup, such as one with a malformed body, is not stored,
//! so it can be corrected and resent with the same key. Concurrent requests can share a transaction: see
//! [`batcher()`].
//!
//! A record's id includes the caller's scope, so no caller can read another's responses. The scope is the user, or else
//! the cart or cart line that the request refers to, whose random id acts as a credential.
//!
//! An anonymous request that refers to neither (`POST /register`, `POST /cart`) has no scope. The client address cannot
//! serve as one: clients behind one router share it, and a phone's address changes with its network. A key such as `1`
//! would then give one shopper's cart or token to the next. Such requests therefore need a random key
//! ([`IdempotencyKey::is_random`]). Other keys are rejected rather than ignored, because the client relies on them.

mod batching;
mod earlier;

use std::any::Any;
use std::collections::{BTreeSet, HashMap};
use std::fmt;
use std::sync::Arc;

use axum::http::{HeaderMap, HeaderName, StatusCode};
pub use batching::{Requests, batcher};
use database::{BoxFuture, Command, Connection, Database, Transaction, WriteSql};
use domain::CorrelationId;
pub use earlier::StoredResponses;
use futures_util::future::join3;
use json::Json;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use tokio_postgres::error::SqlState;
use uuid::Uuid;

use crate::caller::Caller;
use crate::endpoint::Endpoint;
use crate::error::{Error, ErrorBody, FieldError};

/// The `Idempotency-Key` request header.
pub const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");

/// Maximum length of a key.
pub const MAX_KEY_BYTES: usize = 255;

/// Thresholds of [`IdempotencyKey::is_random`].
const MIN_RANDOM_BYTES: usize = 16;
const MIN_DIFFERENT: usize = 7;

/// UUIDv5 namespace for record ids, which are derived from scope and key.
const NAMESPACE: Uuid = Uuid::from_u128(0x5c1b_7a3e_6f0d_4b52_9d8e_2a47_c39e_10f4);

database::statements! {
    /// Waits while a request with the same key is in flight. Columns are evaluated in order, so the timeout is set
    /// first.
    LOCK = "SELECT set_config('lock_timeout', '5s', true), pg_advisory_xact_lock($1)";
    /// Takes the locks that are free, and looks up stored responses. It misses one that the previous lock holder commits
    /// while it runs. `INSERT` then fails, and the request is replayed on its own.
    CLAIM_FREE = "SELECT pg_try_advisory_xact_lock(lock) AS is_free, result, created_at > now() - interval '24 hours' AS is_kept
        FROM unnest($1::uuid[], $2::text[], $3::bigint[]) WITH ORDINALITY AS wanted (event_id, service_name, lock, position)
        LEFT JOIN LATERAL (
            SELECT result, created_at FROM idempotency_records
            WHERE event_id = wanted.event_id AND service_name = wanted.service_name LIMIT 1) AS found ON true
        ORDER BY position";
    INSERT = "INSERT INTO idempotency_records (event_id, service_name, action, result)
        SELECT * FROM unnest($1::uuid[], $2::text[], $3::text[], $4::jsonb[])";
    /// A separate statement, so that its snapshot includes what the previous lock holder committed. `LIMIT` forces one
    /// lookup per key; a join might scan a whole day's records. `(SELECT $1)` hides the array length from the planner,
    /// which would otherwise replan for each length.
    FIND = "SELECT position, result
        FROM unnest((SELECT $1::uuid[]), (SELECT $2::text[])) WITH ORDINALITY AS wanted (event_id, service_name, position)
        CROSS JOIN LATERAL (
            SELECT result, created_at FROM idempotency_records
            WHERE event_id = wanted.event_id AND service_name = wanted.service_name LIMIT 1) AS found
        WHERE created_at > now() - interval '24 hours'";
    /// The only possible conflict is with a record older than 24 h that has not been pruned yet.
    STORE = "INSERT INTO idempotency_records (event_id, service_name, action, result)
        SELECT * FROM unnest($1::uuid[], $2::text[], $3::text[], $4::jsonb[])
        ON CONFLICT (event_id, service_name) DO UPDATE
        SET action = excluded.action, result = excluded.result, created_at = excluded.created_at";
}

const BEGIN_EFFECT: &str = "SET LOCAL lock_timeout = 0; SAVEPOINT effect";

/// A client-chosen idempotency key: 1 to 255 printable ASCII characters.
#[derive(Clone, PartialEq, Eq)]
pub struct IdempotencyKey(Arc<str>);

impl IdempotencyKey {
    /// Validates a key; 400 `invalid_idempotency_key` if it is invalid.
    pub fn new(text: &str) -> Result<Self, Error> {
        let is_printable = text.bytes().all(|byte| byte.is_ascii_graphic() || byte == b' ');
        if text.trim().is_empty() || text.len() > MAX_KEY_BYTES || !is_printable {
            return Err(invalid_key("an idempotency key must be 1 to 255 printable ASCII characters"));
        }
        Ok(Self(text.into()))
    }

    /// Returns the key as the client sent it.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether two clients are unlikely to choose this same key. True for a random UUID, or any key of at least 16
    /// characters without spaces that has both digits and letters, 7 of them distinct. False for a counter, a word or a
    /// padded number.
    pub fn is_random(&self) -> bool {
        let bytes = self.0.as_bytes();
        let different: BTreeSet<u8> = bytes.iter().copied().filter(u8::is_ascii_alphanumeric).collect();
        let is_mixed = different.iter().any(u8::is_ascii_digit) && different.iter().any(u8::is_ascii_alphabetic);
        // One in 2.7 million random UUIDs has no letter.
        let is_uuid = || Uuid::try_parse(&self.0).is_ok_and(|uuid| matches!(uuid.get_version_num(), 4 | 7));
        bytes.len() >= MIN_RANDOM_BYTES
            && !bytes.contains(&b' ')
            && different.len() >= MIN_DIFFERENT
            && (is_mixed || is_uuid())
    }
}

impl fmt::Debug for IdempotencyKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("IdempotencyKey(…)")
    }
}

pub(crate) fn key_from_headers(headers: &HeaderMap) -> Result<Option<IdempotencyKey>, Error> {
    let mut keys = headers.get_all(IDEMPOTENCY_KEY).iter();
    match (keys.next(), keys.next()) {
        (None, _) => Ok(None),
        (Some(value), None) => IdempotencyKey::new(value.to_str().unwrap_or_default()).map(Some),
        (Some(_), Some(_)) => Err(invalid_key("send only one Idempotency-Key header")),
    }
}

fn invalid_key(message: &'static str) -> Error {
    const CODE: &str = "invalid_idempotency_key";
    let mut error = Error::bad_request(CODE, message);
    error.fields = Box::new([FieldError::new("idempotency_key", CODE, message)]);
    error
}

/// A mutating request, with the id of its idempotency record and the hash of its input if it has a key.
#[derive(Clone, Debug)]
pub struct Operation {
    service: &'static str,
    action: &'static str,
    success: StatusCode,
    correlation_id: CorrelationId,
    keyed: Option<Keyed>,
}

#[derive(Clone, Debug)]
struct Keyed {
    event_id: Uuid,
    lock: i64,
    body_hash: String,
}

/// Primary key of a record: `event_id` and service name.
type RecordKey = (Uuid, &'static str);

/// Contents of the `result` column. The response is stored as text, because jsonb would reorder its fields.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Stored {
    body_hash: String,
    status: u16,
    #[serde(rename = "answer")]
    response: String,
}

impl Operation {
    /// Describes one mutating call.
    ///
    /// - `held`: random id of the cart or cart line that the call refers to; the scope of an anonymous caller.
    /// - `input`: everything that determines the effect (body and path parameters), as one tuple.
    ///
    /// Errors: 400 `invalid_idempotency_key` if the caller has no scope and the key is not random.
    pub fn new(
        endpoint: &Endpoint,
        caller: &Caller,
        held: Option<Uuid>,
        input: &impl Serialize,
    ) -> Result<Self, Error> {
        Self::of_body(endpoint, caller, held, &|| serde_json::to_vec(input))
    }

    /// Not generic, so that it is compiled once.
    fn of_body(
        endpoint: &Endpoint,
        caller: &Caller,
        held: Option<Uuid>,
        body: &dyn Fn() -> serde_json::Result<Vec<u8>>,
    ) -> Result<Self, Error> {
        let Endpoint { service, action, success, .. } = *endpoint;
        let keyed = match &caller.idempotency_key {
            None => None,
            Some(key) => {
                let scope = scope(caller, held, key, action)?;
                Some(Keyed::new(service, action, &scope, key, &body().map_err(Error::internal)?))
            }
        };
        Ok(Self { service, action, success, correlation_id: caller.correlation_id, keyed })
    }

    /// Whether the request has an idempotency key, so that its response is stored.
    pub fn is_keyed(&self) -> bool {
        self.keyed.is_some()
    }

    /// Tags an error with this request's correlation id, so that replays point to the original request.
    fn sign(&self, mut refusal: Error) -> Error {
        refusal.correlation_id.get_or_insert(self.correlation_id);
        refusal
    }

    /// Builds the record to store; `None` without a key or for an error that is not final.
    fn record(&self, response: Result<&dyn Response, &Error>) -> Result<Option<Record>, Error> {
        let Some(keyed) = &self.keyed else { return Ok(None) };
        let (status, text) = match response {
            Ok(value) => (self.success, value.to_json(self.action)),
            Err(error) if error.is_final() => (error.status, serde_json::to_string(&error.body())),
            Err(_) => return Ok(None),
        };
        let response = text.map_err(Error::internal)?;
        let result = Stored { body_hash: keyed.body_hash.clone(), status: status.as_u16(), response };
        let action = format!("http:{}", self.action);
        Ok(Some(Record { event_id: keyed.event_id, service: self.service, action, result }))
    }
}

impl Keyed {
    fn new(service: &str, action: &str, scope: &str, key: &IdempotencyKey, body: &[u8]) -> Self {
        let event_id = Uuid::new_v5(&NAMESPACE, format!("{scope}\n{}", key.as_str()).as_bytes());
        // The lock is per service: services that share a database must not block each other on a forwarded key.
        let lock = Uuid::new_v5(&event_id, service.as_bytes()).as_u64_pair().0.cast_signed();
        // The key itself is never stored, so it can salt the hash of a body that may contain a password.
        let mut hash = Sha256::new();
        for part in [key.as_str().as_bytes(), b"\n", action.as_bytes(), b"\n", body] {
            hash.update(part);
        }
        Self { event_id, lock, body_hash: hex::encode(hash.finalize()) }
    }
}

/// Returns the scope within which the key must be unique; see the module comment.
fn scope(caller: &Caller, held: Option<Uuid>, key: &IdempotencyKey, action: &str) -> Result<String, Error> {
    // The claims of an API key carry its id.
    match (caller.claims.as_deref().map(|claims| claims.user_id), held) {
        (Some(user), _) => Ok(format!("user:{user}")),
        (None, Some(held)) => Ok(format!("held:{held}")),
        // Not scoped by address: a client that lost the response while switching networks retries from a new one.
        (None, None) if key.is_random() => Ok(format!("anybody {action}")),
        (None, None) => {
            Err(invalid_key("the idempotency key of an anonymous request must be unguessable; send a random UUID"))
        }
    }
}

/// Runs `effect` in one detached transaction, at most once per idempotency key. Without a key this is a plain
/// [`Database::write`].
///
/// Errors: 409 `request_in_flight` after waiting 5 s; 422 `idempotency_key_reused`; the effect's own or replayed error.
pub fn write<T, F>(database: &Database, operation: Operation, effect: F) -> BoxFuture<'_, Result<T, Error>>
where
    F: for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, Error>> + Send + 'static,
    T: Serialize + DeserializeOwned + Send + 'static,
{
    write_boxed(database, operation, Box::new(effect))
}

type Effect<T> = Box<dyn for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, Error>> + Send>;

/// Compiled once per type of response, and not once per call. The rest is compiled once.
fn write_boxed<T>(database: &Database, operation: Operation, effect: Effect<T>) -> BoxFuture<'_, Result<T, Error>>
where
    T: Serialize + DeserializeOwned + Send + 'static,
{
    let effect: Effect<Box<dyn Response>> = Box::new(move |tx| {
        let effect = effect(tx);
        Box::pin(async move {
            match effect.await {
                Ok(response) => Ok(Box::new(response) as Box<dyn Response>),
                Err(error) => Err(error),
            }
        })
    });
    Box::pin(async move {
        match write_erased(database, operation, effect).await {
            Ok(Ok(Outcome::New(response))) => Ok(database::erased::restore(response)),
            Ok(Ok(Outcome::Replayed(json))) => parse(&json),
            Ok(Err(error)) | Err(error) => Err(error),
        }
    })
}

/// A successful response of any type.
trait Response: Any + Send {
    fn to_json(&self, action: &str) -> serde_json::Result<String>;
}

impl<T: Serialize + DeserializeOwned + Send + 'static> Response for T {
    fn to_json(&self, action: &str) -> serde_json::Result<String> {
        let json = serde_json::to_string(self);
        debug_assert!(is_replayed_alike::<T>(&json), "{action} would replay differently");
        json
    }
}

enum Outcome {
    New(Box<dyn Response>),
    /// The stored JSON.
    Replayed(String),
}

/// An outer error rolls the transaction back. The inner result is the response, possibly a stored client error, and
/// is committed.
type Written = Result<Result<Outcome, Error>, Error>;

fn write_erased(
    database: &Database,
    operation: Operation,
    effect: Effect<Box<dyn Response>>,
) -> BoxFuture<'_, Written> {
    database.write(move |tx| Box::pin(once(tx, operation, effect)))
}

/// Runs `effect` in an open transaction, at most once per key.
async fn once(tx: &Transaction, operation: Operation, effect: Effect<Box<dyn Response>>) -> Written {
    let Some(keyed) = &operation.keyed else { return Ok(Ok(Outcome::New(effect(tx).await?))) };
    if let Some(stored) = claim(tx, operation.service, keyed).await? {
        return Ok(stored_json(&stored, keyed)?.map(|json| Outcome::Replayed(json.to_owned())));
    }
    let response = match effect(tx).await {
        Err(error) if error.is_final() => {
            tx.roll_back_to("effect").await?;
            Err(operation.sign(error))
        }
        response => Ok(response?),
    };
    let record = operation.record(response.as_deref())?;
    keep(tx, STORE, record.as_slice()).await?;
    Ok(response.map(Outcome::New))
}

/// A row to insert into `idempotency_records`.
struct Record {
    event_id: Uuid,
    service: &'static str,
    action: String,
    result: Stored,
}

/// Stores the records, as the last statement of the transaction.
async fn keep(tx: &Transaction, statement: &WriteSql, records: &[Record]) -> Result<(), Error> {
    if records.is_empty() {
        return Ok(());
    }
    let store = Command::new(statement)
        .column(records, |record| record.event_id)
        .column(records, |record| record.service)
        .column(records, |record| record.action.as_str())
        .column(records, |record| Json(&record.result));
    tx.last(&[store]).await?;
    Ok(())
}

/// Whether the stored text survives a serde round trip byte for byte (a hash map's would not).
fn is_replayed_alike<T: Serialize + DeserializeOwned>(text: &serde_json::Result<String>) -> bool {
    let again = |text: &String| json::from_str::<T>(text).and_then(|value| serde_json::to_string(&value));
    text.as_ref().is_ok_and(|text| again(text).is_ok_and(|again| again == *text))
}

/// Takes the key's lock, looks up a stored response and sets the effect's savepoint, in one round trip.
async fn claim(tx: &Transaction, service: &'static str, keyed: &Keyed) -> Result<Option<Stored>, Error> {
    // Prepare first, so that the three statements are sent in order: the lookup must follow the lock.
    tx.prepare(LOCK).await?;
    tx.prepare(FIND).await?;
    let (locked, found, begun) = join3(
        tx.query_one(LOCK, &[&keyed.lock]),
        find_each(tx, &[(keyed.event_id, service)]),
        tx.batch_execute(BEGIN_EFFECT),
    )
    .await;
    if let Err(error) = locked {
        if error.sql_state() == Some(&SqlState::LOCK_NOT_AVAILABLE) {
            let message = "a request with this idempotency key is still in progress; retry later";
            return Err(Error::conflict("request_in_flight", message).with_source(error));
        }
        return Err(error.into());
    }
    let found = found?;
    begun?;
    Ok(found.into_values().next())
}

/// Looks up the stored responses for these keys.
async fn find_each(db: &Connection, keys: &[RecordKey]) -> Result<HashMap<RecordKey, Stored>, Error> {
    let find = Command::read(FIND).column(keys, |(id, _)| *id).column(keys, |(_, service)| *service);
    let mut found = HashMap::new();
    for row in db.run(&find).await? {
        let position = usize::try_from(row.get::<_, i64>("position")).map_err(Error::internal)?;
        let Json(stored) = row.try_get("result").map_err(Error::internal)?;
        found.insert(keys[position - 1], stored);
    }
    Ok(found)
}

fn replay<T: DeserializeOwned>(stored: &Stored, keyed: &Keyed) -> Result<Result<T, Error>, Error> {
    match stored_json(stored, keyed)? {
        Ok(json) => parse(json).map(Ok),
        Err(error) => Ok(Err(error)),
    }
}

/// Returns the JSON of a stored success, or the stored client error.
fn stored_json<'a>(stored: &'a Stored, keyed: &Keyed) -> Result<Result<&'a str, Error>, Error> {
    if stored.body_hash != keyed.body_hash {
        let message = "this idempotency key was already used for a different request; use a new key";
        return Err(Error::unprocessable("idempotency_key_reused", message));
    }
    if stored.status < 400 {
        return Ok(Ok(&stored.response));
    }
    parse::<ErrorBody>(&stored.response).map(|body| Err(Error::from(body)))
}

fn parse<T: DeserializeOwned>(json: &str) -> Result<T, Error> {
    json::from_str(json).map_err(Error::internal)
}
