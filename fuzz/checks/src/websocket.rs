//! `graphql-transport-ws`: a real gateway connection over an in-memory pipe, compared with a model of the protocol.
//!
//! Each line of the input is a text message, in which `$TOKEN` stands for a valid token. A line that starts with `!` is
//! a binary message.

use std::collections::HashSet;
use std::time::Duration;

use futures_util::{SinkExt, StreamExt};
use hyper::server::conn::http1;
use hyper_util::rt::TokioIo;
use hyper_util::service::TowerToHyperService;
use serde_json::{Value, json};
use tokio::io::DuplexStream;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::{ClientRequestBuilder, Message};
use tokio_tungstenite::{WebSocketStream, client_async};

use crate::shop::SHOP;

/// The payload of the ping that follows each message. Its pong shows that the message was handled.
const MARKER: &str = "5c0f8e1b-handled";

/// Checks that the gateway responds to each message as the protocol says, and completes the close handshake.
pub fn check(input: &[u8]) {
    let text = String::from_utf8_lossy(input).replace("Bearer $TOKEN", &SHOP.authorization);
    if text.contains(MARKER) {
        return;
    }
    let session = async {
        let mut client = Client::connect().await;
        for line in text.lines() {
            if client.exchange(line).await.is_err() {
                return;
            }
        }
        client.close().await;
    };
    let in_time = SHOP.runtime.block_on(async { tokio::time::timeout(Duration::from_secs(300), session).await });
    in_time.expect("the gateway responds");
}

/// Whether a message has a float that changes when it is written, or credentials in a list, which the gateway tolerates.
fn is_unspecified(message: &Value) -> bool {
    serde_json::from_str::<Value>(&message.to_string()).ok().as_ref() != Some(message)
        || (message["type"] == "connection_init" && message["payload"].is_array())
}

/// The effect of a message, according to the protocol.
#[derive(Debug, PartialEq)]
enum Effect {
    Close(u16),
    /// One message of this type, with this payload.
    Reply(&'static str, Value),
    Start(String),
    Stop(String),
    Nothing,
}

/// The gateway closed the connection.
struct Closed;

struct Client {
    socket: WebSocketStream<DuplexStream>,
    is_acknowledged: bool,
    running: HashSet<String>,
}

impl Client {
    async fn connect() -> Client {
        let (near, far) = tokio::io::duplex(1 << 20);
        let service = TowerToHyperService::new(SHOP.router.clone());
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(far), service).with_upgrades());
        let request = ClientRequestBuilder::new("ws://shop.example/graphql".parse().expect("a URL"));
        let (socket, _) = client_async(request.with_sub_protocol("graphql-transport-ws"), near).await.expect("101");
        Client { socket, is_acknowledged: false, running: HashSet::new() }
    }

    fn effect_of(&self, message: &Value) -> Effect {
        let (payload, id) = (&message["payload"], message["id"].as_str().map(str::to_owned));
        match (message["type"].as_str(), id) {
            (Some("connection_init"), _) => self.effect_of_init(payload),
            (Some("ping"), _) => Effect::Reply("pong", payload.clone()),
            (Some("pong"), _) => Effect::Nothing,
            (Some("subscribe"), Some(_)) if message.get("payload").is_none() => Effect::Close(4400),
            (Some("subscribe"), Some(_)) if !self.is_acknowledged => Effect::Close(4401),
            (Some("subscribe"), Some(id)) => Effect::Start(id),
            (Some("complete"), Some(id)) => Effect::Stop(id),
            _ => Effect::Close(4400),
        }
    }

    fn effect_of_init(&self, payload: &Value) -> Effect {
        let given: Vec<_> = ["authorization", "Authorization"].iter().filter_map(|name| payload.get(name)).collect();
        let is_valid = |header: &str| {
            let (scheme, token) = header.split_once(' ').unwrap_or_default();
            scheme.eq_ignore_ascii_case("bearer") && format!("Bearer {}", token.trim()) == SHOP.authorization
        };
        match given[..] {
            _ if !payload.is_object() && !payload.is_null() => Effect::Close(4400),
            [_, _] | [Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_)] => Effect::Close(4400),
            _ if self.is_acknowledged => Effect::Close(4429),
            [Value::String(header)] if !is_valid(header) => Effect::Close(4403),
            _ => Effect::Reply("connection_ack", Value::Null),
        }
    }

    /// Sends a line, and checks everything that arrives until the gateway has handled it.
    async fn exchange(&mut self, line: &str) -> Result<(), Closed> {
        let (message, mut due) = match serde_json::from_str::<Value>(line) {
            Ok(json) if is_unspecified(&json) => return Ok(()),
            // Writing it anew removes duplicate keys, whose meaning JSON leaves open.
            Ok(json) => (Message::text(json.to_string()), self.effect_of(&json)),
            Err(_) if line.starts_with('!') => (Message::binary(line.to_owned()), Effect::Close(4400)),
            Err(_) => (Message::text(line), Effect::Close(4400)),
        };
        self.socket.feed(message).await.expect("an open connection");
        let ping = json!({"type": "ping", "payload": MARKER});
        self.socket.send(Message::text(ping.to_string())).await.expect("an open connection");
        loop {
            // An id can be used again as soon as its operation has ended.
            if matches!(&due, Effect::Start(id) if self.running.insert(id.clone())) {
                due = Effect::Nothing;
            }
            let reply = match self.receive().await {
                Ok(reply) => reply,
                Err(code) => {
                    assert_eq!(Effect::Close(code), if let Effect::Start(_) = due { Effect::Close(4409) } else { due });
                    return Err(Closed);
                }
            };
            match reply["type"].as_str().expect("a type") {
                "pong" if reply["payload"] == MARKER => break,
                "next" | "error" | "complete" => self.check_output(&reply),
                kind => {
                    let is_due =
                        matches!(&due, Effect::Reply(name, sent) if *name == kind && *sent == reply["payload"]);
                    assert!(is_due, "{reply} instead of {due:?}");
                    self.is_acknowledged |= kind == "connection_ack";
                    due = Effect::Nothing;
                }
            }
        }
        match due {
            Effect::Stop(id) => _ = self.running.remove(&id),
            due => assert_eq!(due, Effect::Nothing, "not handled"),
        }
        Ok(())
    }

    fn check_output(&mut self, output: &Value) {
        let (id, payload) = (output["id"].as_str().expect("an id"), &output["payload"]);
        assert!(self.running.contains(id), "{output} belongs to no running operation");
        if output["type"] == "next" {
            return assert!(payload.get("data").is_some(), "{output}");
        }
        if output["type"] == "error" {
            let errors = payload.as_array().expect("a list of errors");
            let is_complete = |error: &Value| error["message"].is_string() && error["extensions"]["code"].is_string();
            assert!(!errors.is_empty() && errors.iter().all(is_complete), "{output}");
        }
        self.running.remove(id);
    }

    /// Returns the next message, or the close code.
    async fn receive(&mut self) -> Result<Value, u16> {
        loop {
            match self.socket.next().await.expect("a close frame").expect("a close frame") {
                Message::Text(text) => return Ok(serde_json::from_str(&text).expect("JSON")),
                Message::Close(frame) => return Err(frame.expect("a close code").code.into()),
                other => assert!(other.is_ping(), "{other:?}"),
            }
        }
    }

    async fn close(mut self) {
        let frame = CloseFrame { code: 1000.into(), reason: "".into() };
        self.socket.close(Some(frame)).await.expect("an open connection");
        loop {
            match self.receive().await {
                Ok(output) => self.check_output(&output),
                Err(code) => return assert_eq!(code, 1000),
            }
        }
    }
}
