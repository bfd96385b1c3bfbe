//! The error type that every service returns and that clients parse error responses into.
//!
//! Status codes:
//! - 400: malformed request (syntax, a path or query value of the wrong type, an invalid cursor).
//! - 401: not authenticated.
//! - 403: the caller lacks the required role.
//! - 404: the object does not exist or belongs to someone else.
//! - 409: the current state does not allow the operation.
//! - 422: well-formed, but a value is invalid (`validation_failed` with `fields`).
//! - 429: rate limit exceeded.
//! - 500: internal error.
//! - 503: a dependency is unavailable; retry.

use std::borrow::Cow;
use std::error::Error as StdError;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use axum::http::header::{CONTENT_TYPE, HeaderValue, RETRY_AFTER, WWW_AUTHENTICATE};
use axum::http::{Response, StatusCode};
use axum::response::IntoResponse;
use domain::CorrelationId;
use serde::{Deserialize, Serialize};
use tokio_postgres::error::SqlState;
use utoipa::ToSchema;

type Text = Cow<'static, str>;

/// An API error. Its public fields are sent to the caller; its source is only logged.
#[derive(Clone)]
pub struct Error {
    /// Stable machine code, lower snake case, e.g. `email_already_exists`.
    pub code: Text,
    /// Human-readable message.
    pub message: Text,
    /// The HTTP status.
    pub status: StatusCode,
    /// Per-field errors; set only for validation errors and invalid idempotency keys.
    pub fields: Box<[FieldError]>,
    /// Delay before a retry, sent in whole seconds as `Retry-After`.
    pub retry_after: Option<Duration>,
    /// Correlation id of the original request, for a replayed or forwarded error.
    pub correlation_id: Option<CorrelationId>,
    source: Option<Arc<dyn StdError + Send + Sync>>,
}

/// A validation error for one field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FieldError {
    /// Path of the field in the request, e.g. `shipping_address.city`.
    pub field: String,
    /// Stable machine code, e.g. `too_short`.
    #[schema(value_type = String)]
    pub code: Text,
    /// Human-readable message.
    #[schema(value_type = String)]
    pub message: Text,
}

impl FieldError {
    /// Creates a validation error for `field`.
    pub fn new(field: impl Into<String>, code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self { field: field.into(), code: code.into(), message: message.into() }
    }
}

/// JSON body of an error response: `{"error": "...", "message": "...", "code": 409}`, plus optional fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ErrorBody {
    /// Stable machine code.
    #[schema(value_type = String)]
    pub error: Text,
    /// Human-readable message.
    #[schema(value_type = String)]
    pub message: Text,
    /// The HTTP status.
    pub code: u16,
    /// Per-field validation errors.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub fields: Vec<FieldError>,
    /// Identifies the request in the logs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<uuid::Uuid>)]
    pub correlation_id: Option<CorrelationId>,
}

impl Error {
    /// Creates an error with any status.
    pub fn new(status: StatusCode, code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self {
            code: code.into(),
            message: message.into(),
            status,
            fields: Box::default(),
            retry_after: None,
            correlation_id: None,
            source: None,
        }
    }

    /// 400: the request is malformed.
    pub fn bad_request(code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, code, message)
    }

    /// 401: the caller is not authenticated. The response carries `WWW-Authenticate: Bearer`.
    pub fn unauthenticated(code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self::new(StatusCode::UNAUTHORIZED, code, message)
    }

    /// 403: the caller lacks the required role.
    pub fn forbidden(message: impl Into<Text>) -> Self {
        Self::new(StatusCode::FORBIDDEN, "forbidden", message)
    }

    /// 404: the object does not exist or belongs to someone else.
    pub fn not_found(code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self::new(StatusCode::NOT_FOUND, code, message)
    }

    /// 409: the current state does not allow the operation.
    pub fn conflict(code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self::new(StatusCode::CONFLICT, code, message)
    }

    /// 422 `validation_failed` for one field.
    pub fn invalid(field: impl Into<String>, code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self::validation(vec![FieldError::new(field, code, message)])
    }

    /// 422 `validation_failed` for several fields.
    pub fn validation(fields: Vec<FieldError>) -> Self {
        let message: Text = match fields.as_slice() {
            [only] if only.field.is_empty() => only.message.clone(),
            [only] => format!("{}: {}", only.field, only.message).into(),
            _ => "some values are invalid; see fields".into(),
        };
        Self { fields: fields.into(), ..Self::unprocessable("validation_failed", message) }
    }

    /// 422 with its own code, for errors that are not tied to one field.
    pub fn unprocessable(code: impl Into<Text>, message: impl Into<Text>) -> Self {
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, code, message)
    }

    /// 429: rate limit exceeded; the caller may retry after `retry_after`.
    pub fn too_many_requests(message: impl Into<Text>, retry_after: Duration) -> Self {
        Self {
            retry_after: Some(retry_after),
            ..Self::new(StatusCode::TOO_MANY_REQUESTS, "too_many_requests", message)
        }
    }

    /// 429 with its own code. The message gives the reason, and the delay in whole minutes.
    pub fn limit_reached(code: &'static str, reason: &str, retry_after: Duration) -> Self {
        let message = match retry_after.as_secs().div_ceil(60) {
            0 | 1 => format!("{reason}; try again in 1 minute"),
            minutes => format!("{reason}; try again in {minutes} minutes"),
        };
        Self { code: code.into(), ..Self::too_many_requests(message, retry_after) }
    }

    /// 503: a dependency is unavailable; a retry may succeed.
    pub fn unavailable(source: impl Into<Box<dyn StdError + Send + Sync>>) -> Self {
        Self {
            retry_after: Some(Duration::from_secs(1)),
            ..Self::new(StatusCode::SERVICE_UNAVAILABLE, "unavailable", "temporarily unavailable, please try again")
        }
        .with_source(source)
    }

    /// 500: internal error. The source is logged once, with the correlation id, and never sent to the caller.
    pub fn internal(source: impl Into<Box<dyn StdError + Send + Sync>>) -> Self {
        Self::new(StatusCode::INTERNAL_SERVER_ERROR, "internal_error", "something went wrong on our side")
            .with_source(source)
    }

    /// Attaches the underlying cause, for the logs.
    pub fn with_source(mut self, source: impl Into<Box<dyn StdError + Send + Sync>>) -> Self {
        self.source = Some(Arc::from(source.into()));
        self
    }

    /// Sets the `Retry-After` delay.
    pub fn with_retry_after(mut self, after: Duration) -> Self {
        self.retry_after = Some(after);
        self
    }

    /// Whether this is a domain error (4xx other than 401, 403 and 429), which GraphQL returns in `userErrors`.
    pub fn is_domain(&self) -> bool {
        self.status.is_client_error()
            && !matches!(self.status, StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN | StatusCode::TOO_MANY_REQUESTS)
    }

    /// Whether this is a 404: the object does not exist or belongs to someone else.
    pub fn is_not_found(&self) -> bool {
        self.status == StatusCode::NOT_FOUND
    }

    /// Whether the error is stored and replayed under an idempotency key. After 5xx, 401 or 429 a retry runs again.
    pub fn is_final(&self) -> bool {
        self.status.is_client_error()
            && !matches!(self.status, StatusCode::UNAUTHORIZED | StatusCode::TOO_MANY_REQUESTS)
    }

    /// Returns the name of the violated SQL constraint, if that was the cause.
    pub fn constraint(&self) -> Option<&str> {
        self.sources().find_map(|e| e.downcast_ref::<tokio_postgres::Error>())?.as_db_error()?.constraint()
    }

    /// Whether a statement of this process lost the primary database server. False if no connection was available,
    /// because the pool has then already waited.
    pub(crate) fn is_primary_lost(&self) -> bool {
        self.sources()
            .take_while(|e| !matches!(e.downcast_ref::<database::Error>(), Some(database::Error::Pool(_))))
            .find_map(|e| e.downcast_ref::<tokio_postgres::Error>())
            .is_some_and(database::is_primary_lost)
    }

    /// Returns the response body.
    pub fn body(&self) -> ErrorBody {
        ErrorBody {
            error: self.code.clone(),
            message: self.message.clone(),
            code: self.status.as_u16(),
            fields: self.fields.to_vec(),
            correlation_id: self.correlation_id,
        }
    }

    /// Formats the causes for logs, outermost first. Omits the detail of a PostgreSQL error, which quotes the row.
    pub(crate) fn causes(&self) -> String {
        let mut causes = Vec::new();
        for cause in self.sources() {
            if let Some(db) = cause.downcast_ref::<tokio_postgres::Error>().and_then(|error| error.as_db_error()) {
                causes.push(format!("database error {}: {}", db.code().code(), db.message()));
                break;
            }
            causes.push(cause.to_string());
        }
        causes.join(": ")
    }

    fn sources(&self) -> impl Iterator<Item = &(dyn StdError + 'static)> {
        let first = self.source.as_deref().map(|e| e as &(dyn StdError + 'static));
        std::iter::successors(first, |e: &&'_ (dyn StdError + 'static)| -> Option<&(dyn StdError + 'static)> {
            (*e).source()
        })
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({}): {}", self.code, self.status.as_u16(), self.message)
    }
}

impl fmt::Debug for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")?;
        if self.source.is_some() { write!(f, " because {}", self.causes()) } else { Ok(()) }
    }
}

impl StdError for Error {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        self.source.as_deref().map(|e| e as &(dyn StdError + 'static))
    }
}

/// Errors are equal if their response bodies are.
impl PartialEq for Error {
    fn eq(&self, other: &Self) -> bool {
        self.body() == other.body()
    }
}

impl From<ErrorBody> for Error {
    fn from(body: ErrorBody) -> Self {
        let status = StatusCode::from_u16(body.code).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        Self {
            fields: body.fields.into(),
            correlation_id: body.correlation_id,
            ..Self::new(status, body.error, body.message)
        }
    }
}

impl Serialize for Error {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.body().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Error {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        ErrorBody::deserialize(deserializer).map(Self::from)
    }
}

impl IntoResponse for Error {
    /// Renders the body. Also stores the error as a response extension, so that the outermost layer can add the
    /// correlation id and log it once.
    fn into_response(self) -> axum::response::Response {
        let json = serde_json::to_vec(&self.body()).unwrap_or_default();
        let mut response = Response::new(json.into());
        *response.status_mut() = self.status;
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
        if let Some(after) = self.retry_after {
            headers.insert(RETRY_AFTER, after.as_secs().max(1).into());
        }
        if self.status == StatusCode::UNAUTHORIZED {
            let challenge = match self.code.as_ref() {
                "invalid_token" | "token_expired" => "Bearer error=\"invalid_token\"",
                _ => "Bearer",
            };
            headers.insert(WWW_AUTHENTICATE, HeaderValue::from_static(challenge));
        }
        response.extensions_mut().insert(self);
        response
    }
}

impl From<tokio_postgres::Error> for Error {
    /// Maps a lost connection, shutdown or overload to 503, unstorable text and out-of-range numbers to 422, and
    /// everything else to 500.
    fn from(error: tokio_postgres::Error) -> Self {
        let Some(state) = error.code() else {
            return if is_connection_lost(&error) { Self::unavailable(error) } else { Self::internal(error) };
        };
        match *state {
            SqlState::CHARACTER_NOT_IN_REPERTOIRE | SqlState::UNTRANSLATABLE_CHARACTER => {
                Self::unprocessable("invalid_characters", "the text contains characters that cannot be stored")
                    .with_source(error)
            }
            SqlState::NUMERIC_VALUE_OUT_OF_RANGE => {
                Self::unprocessable("number_out_of_range", "a number is too large or too small").with_source(error)
            }
            SqlState::TOO_MANY_CONNECTIONS
            | SqlState::ADMIN_SHUTDOWN
            | SqlState::CRASH_SHUTDOWN
            | SqlState::CANNOT_CONNECT_NOW
            | SqlState::QUERY_CANCELED
            | SqlState::LOCK_NOT_AVAILABLE
            | SqlState::T_R_DEADLOCK_DETECTED
            | SqlState::T_R_SERIALIZATION_FAILURE
            | SqlState::READ_ONLY_SQL_TRANSACTION => Self::unavailable(error),
            _ if state.code().starts_with("08") || state.code().starts_with("53") => Self::unavailable(error),
            _ => Self::internal(error),
        }
    }
}

impl From<database::Error> for Error {
    fn from(error: database::Error) -> Self {
        match error {
            database::Error::Postgres(error) => error.into(),
            error if error.is_unavailable() => Self::unavailable(error),
            error => Self::internal(error),
        }
    }
}

impl database::Failure for Error {
    /// A transaction conflict is not an outage: each item of the batch may succeed at once when retried on its own.
    fn affects_whole_batch(&self) -> bool {
        let failure = self.sources().find_map(|e| e.downcast_ref::<tokio_postgres::Error>());
        self.status == StatusCode::SERVICE_UNAVAILABLE && !failure.is_some_and(database::is_conflict)
    }
}

/// An error without an SQLSTATE is either a connection failure or a failed conversion to or from a Rust type.
fn is_connection_lost(error: &tokio_postgres::Error) -> bool {
    let is_io = error.source().is_some_and(|source| source.is::<std::io::Error>());
    is_io || error.is_closed() || error.to_string().starts_with("timeout")
}

impl From<garde::Report> for Error {
    fn from(report: garde::Report) -> Self {
        let field = |(path, error): &(garde::Path, garde::Error)| {
            FieldError::new(path.to_string(), "invalid", error.message().to_owned())
        };
        Self::validation(report.iter().map(field).collect())
    }
}

impl From<domain::MetadataError> for Error {
    fn from(error: domain::MetadataError) -> Self {
        Self::invalid(error.field, "invalid", error.message)
    }
}

/// Validates an input. Call it in the function that authorises the caller, after authorisation.
pub fn validate<T>(input: &T) -> Result<(), Error>
where
    T: garde::Validate<Context = ()>,
{
    Ok(input.validate()?)
}

/// Maps database constraint violations, such as duplicate keys, to domain errors.
pub trait OnConstraint<T> {
    /// Replaces a violation of the constraint (or unique index) `name` with `error()`. Calls can be chained.
    fn on_constraint(self, name: &str, error: impl FnOnce() -> Error) -> Result<T, Error>;
}

impl<T, E: Into<Error>> OnConstraint<T> for Result<T, E> {
    fn on_constraint(self, name: &str, error: impl FnOnce() -> Error) -> Result<T, Error> {
        self.map_err(Into::into).map_err(|e| if e.constraint() == Some(name) { error().with_source(e) } else { e })
    }
}

/// Converts a 404 error into `None`.
pub trait Found<T> {
    /// Returns `None` if the object does not exist or belongs to someone else.
    fn found(self) -> Result<Option<T>, Error>;
}

impl<T> Found<T> for Result<T, Error> {
    fn found(self) -> Result<Option<T>, Error> {
        match self {
            Ok(value) => Ok(Some(value)),
            Err(error) if error.is_not_found() => Ok(None),
            Err(error) => Err(error),
        }
    }
}
