//! GraphQL over HTTP: <https://graphql.github.io/graphql-over-http/draft/>.
//!
//! With `application/graphql-response+json`, a document that fails to parse or validate gets status 400; with
//! `application/json`, it gets 200 with `errors`. A malformed request gets 400 with both. Only `application/json`
//! bodies are accepted, because a cross-site form cannot send them.

use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::time::Instant;

use async_graphql::parser::types::OperationType;
use async_graphql::{Response, ServerError, Value, Variables};
use axum::body::{Body, Bytes};
use axum::extract::{FromRequestParts, State};
use axum::http::header::{
    ACCEPT, ALLOW, AUTHORIZATION, CACHE_CONTROL, CONTENT_TYPE, HeaderValue, ORIGIN, SET_COOKIE, UPGRADE, VARY,
    WWW_AUTHENTICATE,
};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Redirect};
use cache::Dependencies;
use gateway_core::errors::coded;
use gateway_core::meter::Reservation;
use gateway_core::session::{SESSION_FIELDS, Session};
use gateway_shop::loaders::Loaders;
use gateway_shop::scope::{Scope, ScopeFields};
use gateway_site::assets::accepts_html;
use products_client::ProductsApi;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use service::{Caller, Error, HoldsToken, Permission};
use traces::Span;

use crate::document::{asks_only_for, check_arguments, check_defaults, check_variables, operation, with_defaults};
use crate::execution::{Executable, Outcome, Shape};
use crate::persisted::PersistedQuery;
use crate::response_cache::CacheKey;
use crate::{Gateway, response_cache, spans, websocket};

/// Maximum number of errors in a response. Validation can find more, as it checks shared fragments once per operation.
const MAX_ERRORS: usize = 1_000;

/// The media type of the response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum MediaType {
    /// The status code reflects request errors.
    GraphqlResponse,
    /// The status is 200 for every well-formed request.
    Json,
}

impl MediaType {
    /// Picks the media type that the client prefers; `None` if it accepts neither.
    fn accepted(headers: &HeaderMap) -> Option<MediaType> {
        let mut accept = headers.get_all(ACCEPT).iter().filter_map(|value| value.to_str().ok()).peekable();
        if accept.peek().is_none() {
            return Some(MediaType::Json);
        }
        let mut best: Option<(MediaType, u16)> = None;
        for range in accept.flat_map(|value| value.split(',')) {
            let mut parameters = range.split(';').map(str::trim);
            let media_type = match parameters.next().unwrap_or_default().to_ascii_lowercase().as_str() {
                "application/graphql-response+json" => MediaType::GraphqlResponse,
                "application/json" | "application/*" | "*/*" => MediaType::Json,
                _ => continue,
            };
            let quality = parameters.find_map(|parameter| parameter.strip_prefix("q=")).map_or(1000, per_mille);
            let is_better = match best {
                None => quality > 0,
                // On a tie, prefer the media type with meaningful status codes.
                Some((_, q)) if q == quality => media_type == MediaType::GraphqlResponse,
                Some((_, q)) => quality > q,
            };
            if is_better {
                best = Some((media_type, quality));
            }
        }
        best.map(|(media_type, _)| media_type)
    }

    fn content_type(self) -> HeaderValue {
        HeaderValue::from_static(match self {
            MediaType::GraphqlResponse => "application/graphql-response+json; charset=utf-8",
            MediaType::Json => "application/json; charset=utf-8",
        })
    }

    /// Returns the status for a well-formed request that was rejected before execution.
    fn refusal(self) -> StatusCode {
        match self {
            MediaType::GraphqlResponse => StatusCode::BAD_REQUEST,
            MediaType::Json => StatusCode::OK,
        }
    }
}

/// Parses a quality value: `0.75` → 750. An invalid value counts as absent, which is 1000.
fn per_mille(quality: &str) -> u16 {
    let (whole, rest) = quality.split_once('.').unwrap_or((quality, ""));
    if whole != "0" || rest.len() > 3 || !rest.bytes().all(|byte| byte.is_ascii_digit()) {
        return 1000;
    }
    format!("{rest:0<3}").parse().unwrap_or(1000)
}

/// The parameters of a GraphQL request, from any transport.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Parameters {
    query: Option<String>,
    operation_name: Option<String>,
    #[serde(default)]
    variables: Variables,
    extensions: Option<Extensions>,
}

/// A request's `extensions`. Unknown ones are allowed by the specification, and ignored.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Extensions {
    persisted_query: Option<PersistedQuery>,
    /// Without a flattened field, serde would also accept an array.
    #[serde(flatten)]
    _others: serde::de::IgnoredAny,
}

impl Parameters {
    /// Reads the body of a request, or the payload of a WebSocket's `subscribe`.
    ///
    /// Errors: it is a batch, or a parameter has the wrong type.
    #[expect(clippy::disallowed_methods, reason = "clients get these error messages")]
    pub fn parse(json: &RawValue) -> Result<Parameters, String> {
        if json.get().starts_with('[') {
            return Err("batched requests are not supported: send one operation per request".to_owned());
        }
        serde_json::from_str(json.get()).map_err(|error| format!("invalid GraphQL request: {error}"))
    }
}

/// The parameters of a GET request, in which `variables` and `extensions` are JSON strings.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
struct QueryString {
    query: Option<String>,
    operation_name: Option<String>,
    variables: Option<String>,
    extensions: Option<String>,
}

impl QueryString {
    #[expect(clippy::disallowed_methods, reason = "clients get these error messages")]
    fn parameters(self) -> Result<Parameters, serde_json::Error> {
        let given = |text: Option<String>| text.filter(|text| !text.is_empty());
        let variables = given(self.variables).map(|text| serde_json::from_str(&text)).transpose()?;
        let extensions: Option<Option<Extensions>> =
            given(self.extensions).map(|text| serde_json::from_str(&text)).transpose()?;
        Ok(Parameters {
            query: self.query,
            operation_name: self.operation_name,
            variables: variables.unwrap_or_default(),
            extensions: extensions.flatten(),
        })
    }
}

/// The response body. `data` is present only if the operation was executed.
#[derive(Serialize)]
struct ResponseBody<'a> {
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    errors: &'a [ServerError],
    #[serde(skip_serializing_if = "Option::is_none")]
    data: Option<&'a Value>,
}

/// Serialises a response as JSON.
pub fn to_json(response: &Response) -> Result<String, serde_json::Error> {
    let data = (!is_request_error(response)).then_some(&response.data);
    serde_json::to_string(&ResponseBody { errors: &response.errors, data })
}

/// Whether the request failed before execution. Resolver errors have a path; request errors do not.
pub fn is_request_error(response: &Response) -> bool {
    response.data == Value::Null && response.errors.iter().any(|error| error.path.is_empty())
}

/// The transport by which an operation arrived, which determines the allowed operation types.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestTransport {
    /// Queries only.
    Get,
    /// Queries and mutations.
    Post,
    /// Queries and subscriptions.
    WebSocket,
    /// Queries for a page of the storefront, which has checked the password itself.
    Page,
}

impl RequestTransport {
    fn allows(self, operation: OperationType) -> bool {
        match operation {
            OperationType::Query => true,
            OperationType::Mutation => self == RequestTransport::Post,
            OperationType::Subscription => self == RequestTransport::WebSocket,
        }
    }
}

/// Why an operation was not executed.
pub enum Refused {
    /// The request is not a valid GraphQL request.
    Malformed(ServerError),
    /// The document is invalid or exceeds a limit.
    Document(ServerError),
    /// This transport does not allow this operation type.
    WrongTransport(ServerError),
    /// The request has only a hash, and must be repeated with its document.
    NotPersisted(ServerError),
}

/// An operation within its limits, ready to be executed.
pub struct Prepared {
    /// The operation to execute.
    pub executable: Executable,
    /// The operation's type; `None` if the request selects no operation of its document.
    pub kind: Option<OperationType>,
    /// Whether the response depends only on the catalogue.
    pub is_catalogue_query: bool,
    /// Whether the operation selects only session mutations. These ignore an invalid or expired bearer token.
    pub is_session_mutation: bool,
    /// The operation's tracing span.
    pub span: Span,
}

/// The context of a request: its caller, its transport, and how to send and cache the response.
struct RequestContext<'a> {
    caller: Caller,
    /// Why the request's token is invalid. If set, `caller` is anonymous.
    invalid_token: Option<Error>,
    session: Arc<Session>,
    transport: RequestTransport,
    media_type: MediaType,
    /// The response cache entry, if the response may be cached.
    cache_key: Option<CacheKey<'a>>,
}

impl Gateway {
    /// Parses an operation, checks the limits, and adds the request's [`Scope`] to its context.
    pub async fn prepare(
        &self,
        parameters: Parameters,
        caller: Caller,
        session: Arc<Session>,
        transport: RequestTransport,
    ) -> Result<Prepared, Refused> {
        let mut text = parameters.query.filter(|text| !text.trim().is_empty());
        if let Some(query) = parameters.extensions.and_then(|extensions| extensions.persisted_query) {
            text = Some(self.persisted.resolve(&query, text).await?);
        }
        let Some(text) = text else {
            let error = ServerError::new("`query` is missing: it must contain the GraphQL document", None);
            return Err(Refused::Malformed(coded(error, "BAD_REQUEST")));
        };
        if contains_nul(&text, &parameters.variables) {
            let error = ServerError::new("the request must not contain the NUL character", None);
            return Err(Refused::Malformed(coded(error, "BAD_USER_INPUT")));
        }
        let document = self.documents.parse(&text).await.map_err(Refused::Document)?;
        let operation = operation(&document, parameters.operation_name.as_deref());
        if let Some(operation) = operation.filter(|operation| !transport.allows(operation.ty)) {
            let message = match operation.ty {
                OperationType::Query | OperationType::Mutation => "mutations must be sent by POST",
                OperationType::Subscription => "subscriptions must be sent over WebSocket (graphql-transport-ws)",
            };
            return Err(Refused::WrongTransport(coded(ServerError::new(message, None), "OPERATION_NOT_ALLOWED")));
        }
        let kind = operation.map(|operation| operation.ty);
        let is_catalogue_query = operation.is_some_and(response_cache::is_catalogue_query);
        let is_session_mutation = operation.is_some_and(|operation| asks_only_for(operation, &SESSION_FIELDS));
        let (mut variables, mut is_locked_out) = (parameters.variables, false);
        if let Some(operation) = operation {
            variables = with_defaults(variables, operation);
        }
        check_defaults(&document).map_err(Refused::Document)?;
        check_variables(&document, &variables).map_err(Refused::Document)?;
        if let Some(operation) = operation {
            check_arguments(operation, &document.fragments, &variables).map_err(Refused::Document)?;
            if self.config.shop.current().is_none()
                && let Err(error) = Box::pin(self.gate.load()).await
            {
                tracing::debug!(?error, "only the fields that need no shop settings are available");
            }
            if !self.gate.is_open() && !caller.is_staff() && transport != RequestTransport::Page {
                Box::pin(self.check_gate(&document, operation, &session)).await.map_err(Refused::Document)?;
                is_locked_out = self.gate.locks_out(&session);
            }
        }
        let meter = self.executor.meter(&document, operation, &variables);
        let span = operation.map_or_else(Span::none, spans::begin);
        let scope = Scope::from(ScopeFields {
            caller,
            session,
            is_locked_out,
            clients: self.clients.clone(),
            keys: self.config.keys.clone(),
            demo: self.config.demo.clone(),
            current_shop: self.config.shop.clone(),
            live: self.live.clone(),
            visitors: self.visitors.clone(),
            payment_offer: self.payment_offer.clone(),
            health: self.config.health.clone(),
            loaders: Loaders::new(self.clients.clone(), meter.clone()),
            field_scopes: Mutex::default(),
        });
        let (name, has_directives) = (parameters.operation_name, text.contains('@'));
        let (shape, scope) = (Shape::of(&text, name.as_deref(), &variables), Arc::new(scope));
        let executable = Executable { document, name, variables, has_directives, shape, scope, meter };
        Ok(Prepared { executable, kind, is_catalogue_query, is_session_mutation, span })
    }

    async fn respond(&self, parameters: Parameters, context: RequestContext<'_>) -> axum::response::Response {
        let RequestContext { caller, invalid_token, session, transport, media_type, cache_key } = context;
        let edits_content = caller.can(Permission::SettingsWrite) || caller.can(Permission::CatalogueWrite);
        let prepared = self.prepare(parameters, caller, session.clone(), transport).await;
        // An unknown hash may be that of a session mutation.
        let may_ignore_token = match &prepared {
            Ok(prepared) => prepared.is_session_mutation,
            Err(refused) => matches!(refused, Refused::NotPersisted(_)),
        };
        if let Some(error) = invalid_token.filter(|_| !may_ignore_token) {
            return unauthenticated(error, media_type);
        }
        let prepared = match prepared {
            Ok(prepared) => prepared,
            Err(Refused::Malformed(error)) => return refuse(error, StatusCode::BAD_REQUEST, media_type),
            Err(Refused::Document(error)) => return refuse(error, media_type.refusal(), media_type),
            // Some clients stop using persisted queries after a 400.
            Err(Refused::NotPersisted(error)) => return refuse(error, StatusCode::OK, media_type),
            Err(Refused::WrongTransport(error)) if transport == RequestTransport::Get => {
                let mut response = refuse(error, StatusCode::METHOD_NOT_ALLOWED, media_type);
                response.headers_mut().insert(ALLOW, HeaderValue::from_static("POST"));
                return response;
            }
            Err(Refused::WrongTransport(error)) => return refuse(error, media_type.refusal(), media_type),
        };
        let started = Instant::now();
        let (Outcome { response, reservation, .. }, dependencies) = {
            let execution = pin!(prepared.span.around(self.executor.execute(prepared.executable)));
            Dependencies::track(execution).await
        };
        spans::end(prepared.span, &response);
        if edits_content && prepared.kind == Some(OperationType::Mutation) {
            self.pages.clear();
        }
        record(prepared.kind, &response.errors, started);
        let status = if is_request_error(&response) { media_type.refusal() } else { StatusCode::OK };
        let json = match to_json(&response) {
            Ok(json) => json,
            Err(error) => return Error::internal(error).into_response(),
        };
        if let Some(cache_key) = cache_key.filter(|_| prepared.is_catalogue_query && response.errors.is_empty()) {
            self.response_cache.insert(cache_key, &json, dependencies).await;
        }
        drop(response);
        let json = Bytes::from_owner(Unsent { _reservation: reservation.shrunk_to(json.capacity()), json });
        let mut answer = json_response(json, status, media_type);
        for cookie in session.cookies() {
            answer.headers_mut().append(SET_COOKIE, cookie);
        }
        if session.has_secret() {
            answer.extensions_mut().insert(HoldsToken);
        }
        answer
    }
}

/// A response body, which counts against the memory budget until the client has read it.
struct Unsent {
    json: String,
    _reservation: Reservation,
}

impl AsRef<[u8]> for Unsent {
    fn as_ref(&self) -> &[u8] {
        self.json.as_bytes()
    }
}

/// Whether the request contains NUL, which PostgreSQL cannot store. In a document it may be escaped.
fn contains_nul(document: &str, variables: &Variables) -> bool {
    fn is_in(value: &Value) -> bool {
        match value {
            Value::String(text) => text.contains('\0'),
            Value::List(values) => values.iter().any(is_in),
            Value::Object(fields) => fields.values().any(is_in),
            Value::Null | Value::Number(_) | Value::Boolean(_) | Value::Binary(_) | Value::Enum(_) => false,
        }
    }
    document.contains('\0') || document.contains("\\u0000") || variables.values().any(is_in)
}

/// Adds a code to errors that have none, and keeps at most `MAX_ERRORS` errors.
pub fn with_codes(mut response: Response) -> Response {
    if !response.errors.is_empty() {
        let code = if is_request_error(&response) { "GRAPHQL_VALIDATION_FAILED" } else { "BAD_USER_INPUT" };
        response.errors = response.errors.into_iter().take(MAX_ERRORS).map(|error| coded(error, code)).collect();
    }
    response
}

/// Records the duration of a query or mutation. Subscriptions are skipped: their duration is up to the client.
pub fn record(kind: Option<OperationType>, errors: &[ServerError], started: Instant) {
    let kind = match kind {
        Some(OperationType::Query) => "query",
        Some(OperationType::Mutation) => "mutation",
        Some(OperationType::Subscription) => return,
        None => "unknown",
    };
    let outcome = if errors.is_empty() { "ok" } else { "error" };
    metrics::histogram!("graphql_operation_duration_seconds", "kind" => kind, "outcome" => outcome)
        .record(started.elapsed());
}

fn refuse(error: ServerError, status: StatusCode, media_type: MediaType) -> axum::response::Response {
    render(&Response::from_errors(vec![error]), status, media_type)
}

fn render(response: &Response, status: StatusCode, media_type: MediaType) -> axum::response::Response {
    match to_json(response) {
        Ok(json) => json_response(json, status, media_type),
        Err(error) => Error::internal(error).into_response(),
    }
}

fn json_response(json: impl Into<Body>, status: StatusCode, media_type: MediaType) -> axum::response::Response {
    let headers = [
        (CONTENT_TYPE, media_type.content_type()),
        (CACHE_CONTROL, HeaderValue::from_static("no-store")),
        (VARY, HeaderValue::from_static("Accept, Authorization")),
    ];
    (status, headers, json.into()).into_response()
}

fn bad_request(message: impl Into<String>, media_type: MediaType) -> axum::response::Response {
    refuse(coded(ServerError::new(message, None), "BAD_REQUEST"), StatusCode::BAD_REQUEST, media_type)
}

/// Responds to an invalid token. It fails the whole request with 401, for both media types.
fn unauthenticated(error: Error, media_type: MediaType) -> axum::response::Response {
    if error.status != StatusCode::UNAUTHORIZED {
        return error.into_response();
    }
    let code = coded(ServerError::new(error.message.clone(), None), "UNAUTHENTICATED");
    let mut response = refuse(code, StatusCode::UNAUTHORIZED, media_type);
    response.headers_mut().insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer error=\"invalid_token\""));
    response
}

/// Responds to a GraphQL request whose credentials were refused before it was read.
pub fn refuse_credentials(error: Error, headers: &HeaderMap) -> axum::response::Response {
    unauthenticated(error, MediaType::accepted(headers).unwrap_or(MediaType::Json))
}

fn not_acceptable() -> axum::response::Response {
    let message = "the Accept header must allow application/graphql-response+json or application/json";
    Error::new(StatusCode::NOT_ACCEPTABLE, "not_acceptable", message).into_response()
}

/// Extracts the caller. For an invalid token, returns an anonymous caller and the token's error.
async fn caller(parts: &mut Parts) -> Result<(Caller, Option<Error>), Error> {
    match Caller::from_request_parts(parts, &()).await {
        Err(error) if error.status == StatusCode::UNAUTHORIZED => {
            parts.headers.remove(AUTHORIZATION);
            Ok((Caller::from_request_parts(parts, &()).await?, Some(error)))
        }
        caller => Ok((caller?, None)),
    }
}

/// `POST /graphql`: queries and mutations.
pub async fn post(State(gateway): State<Arc<Gateway>>, request: axum::extract::Request) -> axum::response::Response {
    let Some(media_type) = MediaType::accepted(request.headers()) else { return not_acceptable() };
    let (mut parts, body) = request.into_parts();
    let (caller, invalid_token) = match caller(&mut parts).await {
        Ok(caller) => caller,
        Err(error) => return error.into_response(),
    };
    let mut session = Session::of(&parts.headers);
    if parts.headers.get(ORIGIN).is_some_and(|origin| gateway.config.allowed_origins.contains(origin)) {
        session.expect_foreign();
    }
    let staff_headers = caller.is_staff().then(|| parts.headers.clone());
    // The extractor rejects bodies that are not JSON (415, 400) or too large (413), in the standard error format.
    let request = axum::extract::Request::from_parts(parts, body);
    let body = match service::extract::raw_json(request).await {
        Ok(body) => body,
        Err(error) => return error.into_response(),
    };
    let started = Instant::now();
    // Read the version after the whole body has arrived, so that a slow client gets nothing older than responses sent
    // in the meantime.
    let is_anonymous = caller.claims.is_none() && invalid_token.is_none();
    let version = gateway.clients.products.version().filter(|_| is_anonymous && gateway.gate.is_open());
    let cache_key = version.map(|version| CacheKey::new(body.get(), &caller, version));
    if let Some(cache_key) = &cache_key
        && let Some(json) = gateway.response_cache.get(cache_key).await
    {
        record(Some(OperationType::Query), &[], started);
        return json_response(json, StatusCode::OK, media_type);
    }
    match Parameters::parse(&body) {
        Ok(parameters) => {
            let session = Arc::new(session);
            let context = RequestContext {
                caller,
                invalid_token,
                session,
                transport: RequestTransport::Post,
                media_type,
                cache_key,
            };
            let mut response = gateway.respond(parameters, context).await;
            // A page load has no token, so staff need the password page's cookie too.
            if let Some(cookie) = staff_headers.and_then(|headers| gateway.gate.cookie(&headers)) {
                response.headers_mut().append(SET_COOKIE, cookie);
            }
            response
        }
        Err(message) => bad_request(message, media_type),
    }
}

/// `GET /graphql`: executes queries, upgrades WebSockets, and redirects browsers to GraphiQL.
pub async fn get(State(gateway): State<Arc<Gateway>>, request: axum::extract::Request) -> axum::response::Response {
    let (mut parts, _) = request.into_parts();
    if parts.headers.contains_key(UPGRADE) {
        return websocket::upgrade(gateway, &mut parts).await;
    }
    if parts.uri.query().is_none() && accepts_html(&parts.headers) {
        return Redirect::to("/graphiql").into_response();
    }
    let Some(media_type) = MediaType::accepted(&parts.headers) else { return not_acceptable() };
    let caller = match Caller::from_request_parts(&mut parts, &()).await {
        Ok(caller) => caller,
        Err(error) => return unauthenticated(error, media_type),
    };
    let service::Query(query) = match service::Query::<QueryString>::from_request_parts(&mut parts, &()).await {
        Ok(query) => query,
        Err(error) => return bad_request(error.message, media_type),
    };
    match query.parameters() {
        Ok(parameters) => {
            let session = Arc::new(Session::of(&parts.headers));
            let context = RequestContext {
                caller,
                invalid_token: None,
                session,
                transport: RequestTransport::Get,
                media_type,
                cache_key: None,
            };
            gateway.respond(parameters, context).await
        }
        Err(error) => {
            bad_request(format!("`variables` or `extensions` is not a valid JSON object: {error}"), media_type)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn accepted(accept: &[&'static str]) -> Option<MediaType> {
        let values = accept.iter().map(|value| (ACCEPT, HeaderValue::from_static(value)));
        MediaType::accepted(&values.collect())
    }

    #[test]
    fn the_best_accepted_media_type_is_chosen() {
        use MediaType::{GraphqlResponse, Json};
        assert_eq!(accepted(&[]), Some(Json));
        assert_eq!(accepted(&["*/*"]), Some(Json));
        assert_eq!(accepted(&["application/graphql-response+json"]), Some(GraphqlResponse));
        assert_eq!(accepted(&["application/json, application/graphql-response+json"]), Some(GraphqlResponse));
        assert_eq!(accepted(&["application/graphql-response+json;q=0.8, application/json;q=0.9"]), Some(Json));
        assert_eq!(accepted(&["application/json; charset=utf-8"]), Some(Json));
        assert_eq!(accepted(&["text/html", "application/*;q=0.5"]), Some(Json));
        assert_eq!(accepted(&["text/html"]), None);
        assert_eq!(accepted(&["application/json;q=0"]), None);
    }
}
