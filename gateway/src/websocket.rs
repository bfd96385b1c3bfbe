//! `graphql-transport-ws` on `/graphql`: <https://github.com/enisdenjo/graphql-ws/blob/master/PROTOCOL.md>.
//!
//! The token is sent in the payload of `connection_init`, because browsers cannot set WebSocket headers. A page of
//! another origin could therefore connect only anonymously, and is rejected anyway unless its origin is allowed.

use std::collections::HashMap;
use std::future::pending;
use std::sync::Arc;
use std::time::{Duration, Instant};

use async_graphql::{Pos, ServerError};
use axum::extract::FromRequestParts;
use axum::extract::ws::{CloseFrame, Message, WebSocket, WebSocketUpgrade};
use axum::http::header::{HeaderValue, ORIGIN};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode};
use axum::response::IntoResponse;
use futures_util::stream::{BoxStream, SelectAll};
use futures_util::{FutureExt, SinkExt, StreamExt, stream};
use gateway_core::errors::{coded, fault};
use gateway_core::session::is_own_origin;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use service::{API_KEY_PREFIX, AddressLimit, Caller, Error};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tracing::Instrument;
use users_client::Secret;

use crate::Gateway;
use crate::execution::Outcome;
use crate::http::{Parameters, Refused, RequestTransport, record, to_json};

const PROTOCOL: &str = "graphql-transport-ws";
/// Size of each socket's read buffer, which is zeroed before every read. Few messages are longer, and the library's
/// default of 128 KiB costs an eighth of the CPU time under load.
const READ_BUFFER_BYTES: usize = 4096;
/// The connection is closed if the client does not accept a message within this time.
const SEND_TIMEOUT: Duration = Duration::from_secs(10);
/// How long the closing handshake may take.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(1);
/// Interval between pings. The connection is closed after two unanswered pings.
const PING_INTERVAL: Duration = Duration::from_secs(30);

/// Limits on WebSocket connections.
#[derive(Debug, Clone)]
pub struct WebSocketLimits {
    /// How long the client has to send `connection_init`; 10 seconds by default.
    pub init_timeout: Duration,
    /// Maximum message size; 64 KiB by default. A larger message closes the connection.
    pub max_message_bytes: usize,
    /// Maximum number of concurrent operations per connection; 50 by default.
    pub max_operations: usize,
    /// Maximum number of concurrent connections; 5,000 by default. One client address can hold no more than remain free
    /// for all others.
    pub max_connections: usize,
}

impl Default for WebSocketLimits {
    fn default() -> Self {
        Self {
            init_timeout: Duration::from_secs(10),
            max_message_bytes: 64 * 1024,
            max_operations: 50,
            max_connections: 5_000,
        }
    }
}

/// A message from the client.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Incoming {
    ConnectionInit { payload: Option<Credentials> },
    Ping { payload: Option<serde_json::Value> },
    Pong {},
    // Not a RawValue: a tagged enum buffers what it reads, and a RawValue cannot be read from a buffer.
    Subscribe { id: String, payload: serde_json::Value },
    Complete { id: String },
}

/// The relevant part of the `connection_init` payload.
#[derive(Default, Deserialize)]
struct Credentials {
    #[serde(alias = "Authorization")]
    authorization: Option<String>,
}

/// A message to the client.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Outgoing<'a> {
    ConnectionAck,
    Pong {
        #[serde(skip_serializing_if = "Option::is_none")]
        payload: Option<&'a serde_json::Value>,
    },
    Next {
        id: &'a str,
        payload: &'a RawValue,
    },
    Error {
        id: &'a str,
        payload: &'a [ServerError],
    },
    Complete {
        id: &'a str,
    },
}

/// A close code and reason, as defined by the protocol.
struct Close(u16, &'static str);

impl Close {
    const GOING_AWAY: Close = Close(1001, "Going away");
    const SILENT: Close = Close(1001, "No response to pings");
    const TRY_AGAIN: Close = Close(1013, "Try again later: the token or API key cannot be checked");
    const INTERNAL: Close = Close(4500, "Internal server error");
    const NOT_A_MESSAGE: Close = Close(4400, "Invalid message");
    const UNAUTHORIZED: Close = Close(4401, "Unauthorized");
    const FORBIDDEN: Close = Close(4403, "Forbidden: the token is not valid");
    const EXPIRED: Close = Close(4403, "Forbidden: the token has expired");
    const REVOKED: Close = Close(4403, "Forbidden: the token was revoked");
    const PROTOCOL: Close = Close(4406, "Subprotocol not acceptable");
    const INIT_TIMEOUT: Close = Close(4408, "Connection initialisation timeout");
    const ID_IN_USE: Close = Close(4409, "Subscriber for this id already exists");
    const SECOND_INIT: Close = Close(4429, "Too many initialisation requests");
}

/// Handles a WebSocket handshake.
pub async fn upgrade(gateway: Arc<Gateway>, parts: &mut Parts) -> axum::response::Response {
    if !is_allowed_origin(&parts.headers, &gateway.config.allowed_origins) {
        let message = "this origin may not open WebSockets here; see CORS_ALLOWED_ORIGINS";
        return Error::new(StatusCode::FORBIDDEN, "origin_not_allowed", message).into_response();
    }
    let caller = match Caller::from_request_parts(parts, &()).await {
        Ok(caller) => caller,
        Err(error) => return error.into_response(),
    };
    let upgrade = match WebSocketUpgrade::from_request_parts(parts, &()).await {
        Ok(upgrade) => upgrade,
        Err(rejection) => return Error::bad_request("invalid_handshake", rejection.body_text()).into_response(),
    };
    let Some(permit) = gateway.websockets.take(caller.address) else {
        return Error::unavailable("too many WebSockets are open, in total or from this address").into_response();
    };
    let limit = parts.extensions.get::<AddressLimit>().cloned();
    let max_bytes = gateway.config.websocket.max_message_bytes;
    let upgrade = upgrade
        .protocols([PROTOCOL])
        .max_message_size(max_bytes)
        .max_frame_size(max_bytes)
        .read_buffer_size(READ_BUFFER_BYTES);
    let span = tracing::Span::current();
    upgrade.on_upgrade(move |socket| {
        let tasks = gateway.shutdown.clone();
        let run = async move {
            let _open = Open::count();
            Connection::new(gateway, caller, limit).run(socket).await;
            drop(permit);
        };
        tasks.spawn("websocket", run.instrument(span));
        async {}
    })
}

/// Guard that counts an open WebSocket in the `graphql_websockets` gauge.
struct Open;

impl Open {
    fn count() -> Open {
        metrics::gauge!("graphql_websockets").increment(1);
        Open
    }
}

impl Drop for Open {
    fn drop(&mut self) {
        metrics::gauge!("graphql_websockets").decrement(1);
    }
}

/// Whether the request's origin is the gateway's own or on the allow list. Clients other than browsers send no origin,
/// and are allowed.
pub fn is_allowed_origin(headers: &HeaderMap, allowed: &[HeaderValue]) -> bool {
    headers.get(ORIGIN).is_none_or(|origin| allowed.contains(origin) || is_own_origin(headers))
}

/// Maximum number of messages sent before flushing and reading from the client again.
const MAX_MESSAGES_PER_FLUSH: usize = 8;

/// An item of an operation's output stream.
enum Output {
    Result(Box<Outcome>),
    End,
}

struct Connection {
    gateway: Arc<Gateway>,
    caller: Caller,
    /// The client's rate limit. Each operation counts like an HTTP request.
    limit: Option<AddressLimit>,
    is_initialised: bool,
    operations: HashMap<String, CancellationToken>,
    outputs: SelectAll<BoxStream<'static, (String, Output)>>,
}

impl Connection {
    fn new(gateway: Arc<Gateway>, caller: Caller, limit: Option<AddressLimit>) -> Self {
        let (operations, outputs) = (HashMap::new(), SelectAll::new());
        Self { gateway, caller, limit, is_initialised: false, operations, outputs }
    }

    async fn run(mut self, mut socket: WebSocket) {
        let served = self.serve(&mut socket).await;
        drop(self);
        if let Err(close) = served {
            tracing::debug!(code = close.0, reason = close.1, "closing a WebSocket");
            let frame = Message::Close(Some(CloseFrame { code: close.0, reason: close.1.into() }));
            if in_time(socket.send(frame)).await.is_err() {
                return;
            }
        }
        // Reading sends the reply to the client's close frame, or receives its reply to ours. Dropping a socket with
        // unread data would reset the connection, and the client could lose the close code.
        let handshake = async { while let Some(Ok(_)) = socket.recv().await {} };
        if timeout(CLOSE_TIMEOUT, handshake).await.is_err() {
            tracing::debug!("the client did not complete the closing handshake");
        }
    }

    /// Serves the connection until the client disconnects (`Ok`) or the server must close it (`Err`).
    async fn serve(&mut self, socket: &mut WebSocket) -> Result<(), Close> {
        if socket.protocol().is_none() {
            return Err(Close::PROTOCOL);
        }
        let draining = self.gateway.shutdown.token();
        let init_deadline = tokio::time::Instant::now() + self.gateway.config.websocket.init_timeout;
        let mut pings = tokio::time::interval_at(tokio::time::Instant::now() + PING_INTERVAL, PING_INTERVAL);
        let mut unanswered_pings = 0;
        loop {
            tokio::select! {
                () = draining.cancelled() => return Err(Close::GOING_AWAY),
                () = tokio::time::sleep_until(init_deadline), if !self.is_initialised => {
                    return Err(Close::INIT_TIMEOUT);
                }
                () = expiry(&self.caller) => return Err(Close::EXPIRED),
                () = self.gateway.config.keys.revocations().revoked(self.caller.claims.as_deref()) => {
                    return Err(Close::REVOKED);
                }
                _ = pings.tick() => {
                    if unanswered_pings == 2 {
                        return Err(Close::SILENT);
                    }
                    unanswered_pings += 1;
                    in_time(socket.feed(Message::Ping(axum::body::Bytes::new()))).await?;
                }
                message = socket.recv() => {
                    unanswered_pings = 0;
                    match message {
                        Some(Ok(Message::Text(text))) => self.handle_message(socket, text.as_str()).await?,
                        Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                        Some(Ok(Message::Binary(_))) => return Err(Close::NOT_A_MESSAGE),
                        Some(Ok(Message::Close(_))) | None => return Ok(()),
                        Some(Err(error)) => {
                            tracing::debug!(%error, "cannot read from a WebSocket");
                            return Err(Close::NOT_A_MESSAGE);
                        }
                    }
                }
                Some((id, output)) = self.outputs.next(), if !self.outputs.is_empty() => {
                    self.send_output(socket, &id, output).await?;
                    self.send_ready_outputs(socket).await?;
                }
            }
            in_time(socket.flush()).await?;
        }
    }

    /// Buffers the outputs that are already available, so that an order's last three messages are sent in one packet.
    async fn send_ready_outputs(&mut self, socket: &mut WebSocket) -> Result<(), Close> {
        for _ in 1..MAX_MESSAGES_PER_FLUSH {
            let Some((id, output)) = self.outputs.next().now_or_never().flatten() else { break };
            self.send_output(socket, &id, output).await?;
        }
        Ok(())
    }

    async fn handle_message(&mut self, socket: &mut WebSocket, text: &str) -> Result<(), Close> {
        // serde would also read an array as a message.
        if !text.trim_start().starts_with('{') {
            return Err(Close::NOT_A_MESSAGE);
        }
        match json::from_str(text).map_err(|_| Close::NOT_A_MESSAGE)? {
            Incoming::ConnectionInit { payload } => {
                if self.is_initialised {
                    return Err(Close::SECOND_INIT);
                }
                if let Some(authorization) = payload.unwrap_or_default().authorization {
                    self.authenticate(&authorization).await?;
                }
                self.is_initialised = true;
                send_message(socket, &Outgoing::ConnectionAck).await
            }
            Incoming::Ping { payload } => send_message(socket, &Outgoing::Pong { payload: payload.as_ref() }).await,
            Incoming::Pong {} => Ok(()),
            Incoming::Subscribe { id, payload } => {
                let payload = RawValue::from_string(payload.to_string()).map_err(|_| Close::NOT_A_MESSAGE)?;
                self.subscribe(socket, id, &payload).await
            }
            Incoming::Complete { id } => {
                if let Some(operation) = self.operations.remove(&id) {
                    operation.cancel();
                }
                Ok(())
            }
        }
    }

    async fn authenticate(&mut self, authorization: &str) -> Result<(), Close> {
        let (scheme, token) = authorization.split_once(' ').ok_or(Close::FORBIDDEN)?;
        if !scheme.eq_ignore_ascii_case("bearer") {
            return Err(Close::FORBIDDEN);
        }
        let close = |error: service::Error| match error.status {
            StatusCode::UNAUTHORIZED => Close::FORBIDDEN,
            _ => Close::TRY_AGAIN,
        };
        let mut token = service::Token::new(token.trim());
        if token.reveal().starts_with(API_KEY_PREFIX) {
            let exchanged = self.gateway.key_exchange.token(&self.caller, Secret::new(token.reveal())).await;
            token = exchanged.map_err(close)?;
        }
        let keys = &self.gateway.config.keys;
        let caller = self.caller.clone().with_token(keys, token.reveal()).map_err(close)?;
        caller.confirm_staff(keys).await.map_err(close)?;
        self.caller = caller;
        Ok(())
    }

    async fn subscribe(&mut self, socket: &mut WebSocket, id: String, payload: &RawValue) -> Result<(), Close> {
        if !self.is_initialised {
            return Err(Close::UNAUTHORIZED);
        }
        if self.operations.contains_key(&id) {
            return Err(Close::ID_IN_USE);
        }
        let max_operations = self.gateway.config.websocket.max_operations;
        if self.operations.len() >= max_operations {
            let message = format!("a connection can run at most {max_operations} operations at a time");
            let error = coded(ServerError::new(message, None), "TOO_MANY_OPERATIONS");
            return send_message(socket, &Outgoing::Error { id: &id, payload: &[error] }).await;
        }
        if let Some(Err(error)) = self.limit.as_ref().map(AddressLimit::count) {
            return send_message(
                socket,
                &Outgoing::Error { id: &id, payload: &[fault(error).into_server_error(Pos::default())] },
            )
            .await;
        }
        let parameters = match Parameters::parse(payload) {
            Ok(parameters) => parameters,
            Err(message) => {
                let error = coded(ServerError::new(message, None), "BAD_REQUEST");
                return send_message(socket, &Outgoing::Error { id: &id, payload: &[error] }).await;
            }
        };
        match self.gateway.prepare(parameters, self.caller.clone(), Arc::default(), RequestTransport::WebSocket).await {
            Err(
                Refused::Malformed(error)
                | Refused::Document(error)
                | Refused::WrongTransport(error)
                | Refused::NotPersisted(error),
            ) => send_message(socket, &Outgoing::Error { id: &id, payload: &[error] }).await,
            Ok(prepared) => {
                let cancelled = CancellationToken::new();
                let (kind, started) = (prepared.kind, Instant::now());
                let results = self.gateway.executor.execute_stream(prepared.executable).map(move |outcome| {
                    record(kind, &outcome.response.errors, started);
                    Output::Result(Box::new(outcome))
                });
                let outputs = results.chain(stream::once(async { Output::End }));
                let of_id = id.clone();
                let outputs = outputs.map(move |output| (of_id.clone(), output));
                self.outputs.push(outputs.take_until(cancelled.clone().cancelled_owned().fuse()).boxed());
                self.operations.insert(id, cancelled);
                Ok(())
            }
        }
    }

    /// Sends an operation's output. An operation that could not start ends with `error`, any other with `complete`.
    async fn send_output(&mut self, socket: &mut WebSocket, id: &str, output: Output) -> Result<(), Close> {
        // Shutdown ends all streams. If the client received `complete`, it would not resubscribe after reconnecting.
        if self.gateway.shutdown.is_draining() {
            return Err(Close::GOING_AWAY);
        }
        let Outcome { response, is_failure, reservation: _reservation } = match output {
            Output::Result(outcome) => *outcome,
            Output::End => {
                self.operations.remove(id);
                return send_message(socket, &Outgoing::Complete { id }).await;
            }
        };
        if is_failure {
            if let Some(operation) = self.operations.remove(id) {
                operation.cancel();
            }
            return send_message(socket, &Outgoing::Error { id, payload: &response.errors }).await;
        }
        let json = to_json(&response).and_then(RawValue::from_string).map_err(|_| Close::INTERNAL)?;
        send_message(socket, &Outgoing::Next { id, payload: &json }).await
    }
}

/// Waits until the caller's token expires, or forever if there is no token.
async fn expiry(caller: &Caller) {
    let Some(claims) = &caller.claims else { return pending().await };
    let left = claims.exp - chrono::Utc::now().timestamp();
    tokio::time::sleep(Duration::from_secs(u64::try_from(left).unwrap_or(0))).await;
}

/// Buffers a message until the next flush.
async fn send_message(socket: &mut WebSocket, message: &Outgoing<'_>) -> Result<(), Close> {
    let json = serde_json::to_string(message).map_err(|error| {
        tracing::error!(%error, "cannot serialise a WebSocket message");
        Close::INTERNAL
    })?;
    in_time(socket.feed(Message::Text(json.into()))).await
}

async fn in_time(sending: impl Future<Output = Result<(), axum::Error>>) -> Result<(), Close> {
    match timeout(SEND_TIMEOUT, sending).await {
        Ok(Ok(())) => Ok(()),
        Ok(Err(error)) => {
            tracing::debug!(%error, "cannot write to a WebSocket");
            Err(Close::GOING_AWAY)
        }
        Err(_) => Err(Close::SILENT),
    }
}

#[cfg(test)]
mod tests {
    use axum::http::header::HOST;

    use super::*;

    #[test]
    fn only_our_own_and_listed_origins_may_connect() {
        let allowed = |origin: Option<&'static str>| {
            let origin = origin.map(|origin| (ORIGIN, HeaderValue::from_static(origin)));
            let headers = origin.into_iter().chain([(HOST, HeaderValue::from_static("shop.example:8080"))]).collect();
            is_allowed_origin(&headers, &[HeaderValue::from_static("https://admin.example")])
        };
        assert!(allowed(None));
        assert!(allowed(Some("https://shop.example:8080")));
        assert!(allowed(Some("https://admin.example")));
        for origin in ["https://evil.example", "https://shop.example", "null", "https://shop.example:8080.evil.example"]
        {
            assert!(!allowed(Some(origin)), "{origin}");
        }
    }
}
