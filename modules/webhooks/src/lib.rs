//! Webhooks: sends the shop's public events to other systems, signed as Standard Webhooks specifies (ADR 52).
//!
//! They run in the analytics service, which receives every event, and whose migrations create their tables.
//! Its event consumer stores messages and their deliveries. The worker then loads each message's data from the service
//! that owns it, and sends the deliveries of each endpoint in a task of their own.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod feeds;
mod handlers;
mod http;
pub mod lifecycle;
mod loader;
mod messages;
mod model;
mod payloads;
mod repository;
mod sender;
mod worker;

use std::sync::Arc;

use admin_api::problems::{Kind, Source};
use admin_api::{Host, Started};
use database::{Database, Transaction};
use events::Envelope;
use messaging::{Handler, HandlerError};
use orders_client::batch::OrderBatchApi;
use products_client::ProductsApi;
pub use repository::endpoints::vault;
pub use repository::statements;
use secrets::{Keyring, Vault};
use service::TokenKeys;
use service::guarded_client::{GuardedClient, Hosts};
use tokio::sync::Notify;
use users_client::UsersApi;
use webhooks_client::WebhooksApi;
pub use worker::work;

/// The service whose process and database the webhooks use.
const SERVICE: &str = webhooks_client::WebhooksClient::SERVICE;

/// Starts the worker, and adds the webhooks' operations and problem to those of `analytics`.
pub fn start(host: &Host, webhooks: Arc<Webhooks>, mut analytics: Started) -> Started {
    host.tasks.spawn("webhooks", work(webhooks.clone(), host.jobs.clone()));
    let failing = Source::new(Kind::WebhooksFailing, webhooks.clone(), |all| async move { all.failing().await });
    analytics.problems.push(failing);
    Started { api: analytics.api.with::<dyn WebhooksApi>(webhooks), ..analytics }
}

/// Settings of webhooks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WebhooksConfig {
    /// The addresses that webhooks may be sent to.
    pub hosts: Hosts,
    /// Maximum number of webhooks.
    pub max_webhooks: u16,
}

impl Default for WebhooksConfig {
    fn default() -> Self {
        WebhooksConfig { hosts: Hosts::Public, max_webhooks: 20 }
    }
}

/// The services that payloads are loaded from.
pub struct Sources {
    /// Name of the shop's own database, if it is known. Tells apart the shops that share an analytics database.
    pub shop: Option<String>,
    /// Orders and customers.
    pub orders: Arc<dyn OrderBatchApi>,
    /// Products and their stock.
    pub products: Arc<dyn ProductsApi>,
    /// Customers' email addresses.
    pub users: Arc<dyn UsersApi>,
    /// Signs the service token for these calls.
    pub keys: TokenKeys,
}

/// Manages webhooks and sends their deliveries. Implements [`webhooks_client::WebhooksApi`].
pub struct Webhooks {
    database: Database,
    vault: Vault,
    sources: Sources,
    client: GuardedClient,
    limit: u16,
    /// Wakes this process's worker. Other replicas find new work by polling.
    wake: Arc<Notify>,
}

impl Webhooks {
    /// Creates the feature. Run [`work`] to send.
    pub fn new(database: Database, config: WebhooksConfig, keyring: Keyring, sources: Sources) -> Arc<Webhooks> {
        Arc::new(Webhooks {
            vault: vault(database.clone(), keyring, sources.shop.clone()),
            database,
            sources,
            client: GuardedClient::new(config.hosts, http::POLICY),
            limit: config.max_webhooks,
            wake: Arc::default(),
        })
    }

    fn shop(&self) -> Option<&str> {
        self.sources.shop.as_deref()
    }
}

/// Queues the deliveries of a batch of events, in the transaction that records the batch.
#[service::async_methods]
impl Handler for Webhooks {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        if !batch.iter().any(messages::is_announced) {
            return Ok(());
        }
        let subscribers = repository::queue::subscribers(tx, self.shop()).await?;
        let (messages, deliveries) = messages::fan_out(batch, &subscribers)?;
        if !messages.is_empty() {
            repository::queue::insert(tx, self.shop(), &messages, &deliveries).await?;
            let wake = self.wake.clone();
            tx.after_commit(move || wake.notify_one());
        }
        Ok(())
    }
}
