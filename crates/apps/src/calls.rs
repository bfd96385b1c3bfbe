//! A service's calls of apps.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use chrono::Utc;
use database::Database;
use domain::AppId;
use secrets::Keyring;
use service::guarded_client::Hosts;

use crate::api::AppCall;
use crate::app::App;
use crate::call_log::CallLog;
use crate::capability::Capability;
use crate::gate::Gate;
use crate::protocol::Request;
use crate::sender::{CallError, Message, Sender};

/// Settings of a service that calls apps.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AppsConfig {
    /// The addresses that apps may have.
    pub hosts: Hosts,
    /// The keys of the apps' secrets.
    pub keyring: Keyring,
}

/// Each gate, with the version of the app that it was made for. An optional type of request has its own.
type Gates = HashMap<(AppId, Capability, Option<&'static str>), (i32, Arc<Gate>)>;

/// Calls apps.
pub struct Apps {
    sender: Sender,
    keyring: Keyring,
    gates: Mutex<Gates>,
    log: Arc<CallLog>,
}

impl Apps {
    /// Creates a caller that logs to this service's database.
    pub fn new(database: Database, config: AppsConfig) -> Arc<Apps> {
        let (sender, log) = (Sender::new(config.hosts), CallLog::new(database));
        Arc::new(Apps { sender, keyring: config.keyring, gates: Mutex::default(), log })
    }

    /// Limits, signs, sends, validates and logs a call. Do not call this while holding a database connection.
    pub async fn call<R: Request>(&self, app: &App, request: &R) -> Result<R::Reply, CallError> {
        let (at, begun) = (Utc::now(), Instant::now());
        let gate = self.gate(app, R::CAPABILITY, R::IS_OPTIONAL.then_some(R::TYPE));
        let attempt = async {
            let message = Message::signed(request, &app.secrets(&self.keyring, at), at)?;
            let _permit = gate.enter(begun).await?;
            let time_left = R::TIMEOUT.saturating_sub(begun.elapsed());
            let reply = self.sender.post(&app.url, message, time_left).await;
            // A call that lost time in the queue says nothing against the app.
            if reply.is_ok() || time_left > R::TIMEOUT * 9 / 10 {
                gate.record(reply.as_ref().err(), Instant::now());
            }
            reply
        };
        let reply = attempt.await.and_then(|reply| request.read_reply(&reply).map_err(CallError::Invalid));
        if R::IS_OPTIONAL && reply.as_ref().is_err_and(CallError::is_unknown_type) {
            return reply;
        }
        let duration_ms = i32::try_from(begun.elapsed().as_millis()).unwrap_or(i32::MAX);
        let error = reply.as_ref().err().map(CallError::to_string);
        self.log.record(app, &AppCall { kind: R::TYPE.to_owned(), at, duration_ms, error });
        reply
    }

    /// A changed app gets a new gate, because the change may have repaired it.
    fn gate(&self, app: &App, capability: Capability, optional_type: Option<&'static str>) -> Arc<Gate> {
        let new = || (app.version, Arc::new(Gate::new(capability)));
        let mut gates = self.gates.lock().unwrap_or_else(PoisonError::into_inner);
        let known = gates.entry((app.id, capability, optional_type)).or_insert_with(new);
        if known.0 < app.version {
            *known = new();
        }
        Arc::clone(&known.1)
    }
}
