//! Admin operations common to all services: inspect, replay, retry or discard dead letters and unsent events, trace
//! sagas and read the audit log. Each service with a database mounts them under `/admin`; the CLI uses [`Admin`]
//! directly.
//!
//! Events are immutable, so a message cannot be edited. Fix the code or the data, then replay it.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod api;
mod dead_letters;
mod handlers;
mod history;
mod outbox;
pub mod problems;
mod sampling;
mod start;
mod trace;
mod types;

use std::sync::Arc;

pub use api::{AdminApi, AdminClient};
use database::Database;
use database::lifecycle::{Expires, Impersonal, Omitted, Personal, Reverted, Table, Unaffected, table};
use events::topology::{self, QUEUES};
pub use history::MAX_DELIVERIES;
use messaging::Transport;
pub use sampling::sample;
use service::Error;
pub use start::{Host, Started};
pub use trace::trace;
pub use types::*;

/// Tables that this crate needs in a service's schema.
pub const TABLES: &[Table] = &[
    // A rule that keeps a change can copy its audit entries too.
    table("operator_acts", Reverted, Personal("actor reason", Expires, Omitted), Unaffected),
    table("failed_attempts", Reverted, Impersonal, Unaffected),
];

/// Returns every SQL statement by name.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [database::attempts::ALL, database::audit::ALL, database::outbox::ALL, history::ALL, outbox::ALL].concat()
}

/// In-process implementation of [`AdminApi`] for one service.
pub struct Admin {
    service: &'static str,
    database: Database,
    transport: Transport,
}

impl Admin {
    /// Creates the operations on a service's database and transport.
    pub fn new(service: &'static str, database: Database, transport: Transport) -> Arc<Admin> {
        let transport = transport.locking_in(&database);
        Arc::new(Admin { service, database, transport })
    }

    /// The service's name.
    pub fn service(&self) -> &'static str {
        self.service
    }

    /// Returns all of the service's queues, or the one whose name or dead-letter queue name is `named`.
    fn own_queues(&self, named: Option<&str>) -> Result<Vec<&'static topology::Queue>, Error> {
        let own = QUEUES.iter().filter(|queue| queue.service == self.service);
        let Some(name) = named else { return Ok(own.collect()) };
        let found = own.clone().find(|queue| queue.name() == name || queue.dead_letter_queue() == name);
        found
            .map(|queue| vec![queue])
            .ok_or_else(|| Error::not_found("queue_not_found", format!("{} has no queue with this name", self.service)))
    }
}
