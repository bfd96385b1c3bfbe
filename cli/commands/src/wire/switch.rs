//! Wiring for a change of transport: forwarding to RabbitMQ, draining it, and finding stranded messages.

use std::time::Duration;

use database::{Database, Login, PoolLimits};
use messaging::switch::{self, Forwarder};
use messaging::{Transport, TransportError, Wakes};
use service::jobs::Jobs;

use super::error::Error;
use super::names::login;
use super::owner::connect;
use super::settings::{Messages, Settings};
use crate::service_name::ServiceName;

/// Forwarding never ends, because processes that have not been restarted yet still enqueue.
const FORWARD_INTERVAL: Duration = Duration::from_secs(2);

/// Creates a pool of one connection, which is opened when it is needed.
fn open_one(login: &Login) -> Result<Database, Error> {
    Ok(Database::connect(login, &PoolLimits { max: 1, warm: 0, ..PoolLimits::default() })?)
}

/// Opens one connection to PostgreSQL's queues, as a service.
fn open_queues(settings: &Settings, service: ServiceName) -> Result<Database, Error> {
    open_one(&settings.messages_login(service)?)
}

/// Prepares a service for its transport. On RabbitMQ, returns the task that forwards its messages from PostgreSQL.
///
/// Errors: the service is on PostgreSQL, and RabbitMQ may still hold messages.
pub async fn prepare(
    settings: &Settings,
    service: ServiceName,
    tables: &Database,
    transport: &Transport,
) -> Result<Option<Forwarder>, Error> {
    // Without the owner's URL, the service's own database is the only one where it can look for queues.
    let is_elsewhere = settings.owner_url().is_ok() && !settings.shares_owner_database(service);
    let queues = if is_elsewhere { open_queues(settings, service)? } else { tables.clone() };
    match settings.messages(service) {
        Messages::Postgres if switch::is_broker_used(&queues).await.map_err(TransportError::from)? => {
            Err(Error::BrokerNotDrained)
        }
        Messages::Postgres => Ok(None),
        Messages::Rabbit(_) => {
            // The forwarder reads `queues` while it holds the lock, and that pool may have only one connection.
            let for_lock = open_one(&login(settings, service).await?)?;
            let broker = transport.clone().locking_in(&for_lock);
            match Forwarder::open(service.as_str(), queues, &broker).await {
                // On RabbitMQ, a service with its own database does not depend on the owner's.
                Err(error) if is_elsewhere => {
                    tracing::warn!(%service, %error, "cannot reach PostgreSQL's queues; messages left there wait for the next start");
                    Ok(None)
                }
                opened => Ok(opened.map_err(TransportError::from)?),
            }
        }
    }
}

/// Forwards a service's messages until shutdown.
pub async fn forward(service: ServiceName, forwarder: Forwarder, jobs: Jobs) {
    let forward = || async {
        let moved = forwarder.forward(jobs.shutdown()).await.map_err(service::Error::unavailable)?;
        if moved > 0 {
            tracing::info!(%service, moved, "moved messages from PostgreSQL to RabbitMQ");
        }
        Ok::<_, service::Error>(())
    };
    jobs.every(FORWARD_INTERVAL, "forward to RabbitMQ").run(forward).await;
}

/// Returns whether the shop has run on RabbitMQ since the broker was last drained.
pub async fn is_broker_used(settings: &Settings) -> Result<bool, Error> {
    Ok(switch::is_broker_used(&open_queues(settings, ServiceName::Gateway)?).await.map_err(TransportError::from)?)
}

/// Counts the messages, retries and dead letters in PostgreSQL's durable queues.
pub async fn messages_in_postgres(settings: &Settings) -> Result<i64, Error> {
    let depths = Transport::postgres(open_queues(settings, ServiceName::Gateway)?, Wakes::new()).depths().await?;
    let durable = depths.iter().filter(|depth| depth.service != ServiceName::Gateway.as_str());
    Ok(durable.map(|depth| depth.ready + depth.delayed + depth.dead).sum())
}

/// Moves everything from `broker` into PostgreSQL's queues, and returns the number of messages.
pub async fn drain_broker(settings: &Settings, broker: messaging::RabbitConfig) -> Result<usize, Error> {
    let owner = connect(settings.owner_url()?).await?;
    switch::drain_broker(&Transport::rabbit(broker), &owner).await.map_err(Error::Drain)
}

/// Lets the shop start on PostgreSQL although the broker was not drained.
pub async fn forget_broker(settings: &Settings) -> Result<(), Error> {
    let owner = connect(settings.owner_url()?).await?;
    Ok(switch::forget_broker(&owner).await.map_err(TransportError::from)?)
}
