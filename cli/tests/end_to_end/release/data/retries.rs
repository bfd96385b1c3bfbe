//! A request that is retried across an upgrade returns the response that the release stored, and changes nothing.
//!
//! The id of an idempotency record derives from the caller's id, and its hash covers the ids in the input. So these
//! tests shift a snapshot's times, which keeps the records under 24 hours old, but not its ids.
//! They do not run the oracle: once the ids are a year old, the checkouts in flight become dead letters.

use std::collections::{BTreeMap, BTreeSet};

use reqwest::{Method, RequestBuilder};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::release::snapshot::Snapshot;
use crate::support::Shop;
use crate::support::client::http;
use crate::surface::World;
use crate::surface::state::State;

/// The fields of a login that a retry issues anew. The recording omits them.
const SESSION: [&str; 4] = ["token", "expires_at", "refresh_token", "refresh_expires_at"];

/// The requests with an idempotency key that filled the dump.
#[derive(Deserialize)]
pub struct Recording {
    /// Password of every account.
    password: String,
    /// The secrets in responses, such as API keys, are derived from it.
    pub jwt_secret: String,
    retries: Vec<Retry>,
}

#[derive(Deserialize)]
struct Retry {
    request: Request,
    status: u16,
    response: Value,
}

#[derive(Deserialize)]
struct Request {
    /// An email address or the secret of an API key. `None` if the request is anonymous.
    caller: Option<String>,
    service: String,
    method: String,
    path: String,
    headers: BTreeMap<String, String>,
    /// A string is sent as it is.
    body: Value,
}

impl Request {
    fn build(&self, client: &reqwest::Client, shop: &Shop) -> RequestBuilder {
        let method: Method = self.method.parse().expect("a method");
        let mut request = client.request(method, format!("{}{}", shop.url(&self.service), self.path));
        for (name, value) in &self.headers {
            request = request.header(name.as_str(), value.as_str());
        }
        match &self.body {
            Value::Null => request,
            Value::String(text) => request.body(text.clone()),
            body => request.json(body),
        }
    }
}

async fn access_token(client: &reqwest::Client, shop: &Shop, caller: &str, password: &str) -> String {
    let (path, body) = if caller.contains('@') {
        ("/login", json!({"email": caller, "password": password}))
    } else {
        ("/api-keys/token", json!({"key": caller}))
    };
    let response = client.post(format!("{}{path}", shop.url("users"))).json(&body).send().await.expect("a response");
    let body: Value = response.json().await.expect("JSON");
    body["token"].as_str().unwrap_or_else(|| panic!("{caller}: {body}")).to_owned()
}

fn remove_session(value: &mut Value) {
    let Value::Object(fields) = value else { return };
    if fields.contains_key("token") {
        fields.retain(|name, _| !SESSION.contains(&name.as_str()));
    }
    fields.values_mut().for_each(remove_session);
}

/// Starts an upgraded shop, and repeats every request.
pub async fn repeat(snapshot: &Snapshot, mut shop: Shop, recording: &Recording) {
    assert!(recording.retries.len() > 100, "only {} requests were recorded", recording.retries.len());
    // Each poll of an open payment page or a card hold changes its row.
    let stop_polls = "UPDATE payments.payments SET next_attempt_at = 'infinity'
        WHERE status = 'pending' AND polls > 0 OR status = 'authorized'";
    shop.database.owner().await.batch_execute(stop_polls).await.expect("stop the polls");
    shop.start("all");
    shop.ready().await;

    let (client, world) = (http(), World::of(shop).await);
    let callers: BTreeSet<&str> = recording.retries.iter().filter_map(|one| one.request.caller.as_deref()).collect();
    let mut tokens = BTreeMap::new();
    for caller in callers {
        tokens.insert(caller, access_token(&client, &world.shop, caller, &recording.password).await);
    }

    let before = State::when_idle(&world).await;
    let mut breaks = Vec::new();
    for Retry { request, status, response } in &recording.retries {
        let mut builder = request.build(&client, &world.shop);
        if let Some(caller) = &request.caller {
            builder = builder.bearer_auth(&tokens[caller.as_str()]);
        }
        let replay = builder.send().await.expect("a response");
        let current_status = replay.status().as_u16();
        let text = replay.text().await.expect("a body");
        let mut current: Value = if text.is_empty() { Value::Null } else { serde_json::from_str(&text).expect("JSON") };
        remove_session(&mut current);
        if current_status != *status || current != *response {
            let Request { service, method, path, body, .. } = request;
            let name = format!("{service} {method} {path} {body}");
            breaks.push(format!("{name}\n    was {status} {response}\n    is  {current_status} {current}"));
        }
    }
    // A request that ran again has at least stored a new idempotency record. The gateway's own queues may still have
    // been draining, and every message is also in a table of events.
    let after = State::now(&world).await;
    let changed = after.changed(&before).into_iter().filter(|table| !table.ends_with("messaging.messages"));
    breaks.extend(changed.map(|table| format!("the retries changed {table}")));
    snapshot.assert_compatible(&breaks);
}
