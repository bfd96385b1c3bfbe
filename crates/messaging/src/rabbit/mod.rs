//! RabbitMQ transport, for RabbitMQ 3.10 and later.
//!
//! Each login has two connections: one for publishing, which the broker may block when it is short of memory or disk,
//! and one for consuming, which it never blocks. Services in one process that share a login also share its connections
//! ([`Brokers`]). Each service has its own channels for each kind of publishing and for each subscription.

mod browse_lock;
mod dead_letters;
mod fan_out;
mod headers;
mod link;
mod nodes;
mod publisher;
mod receiver;
mod rights;
mod tap;
mod topology;
mod transfer;

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use database::Database;
use database::outbox::Recorded;
use events::topology::{Exchange, QUEUES, Queue};
use futures_util::future::try_join_all;
use lapin::Channel;
use lapin::message::BasicGetMessage;
use lapin::options::{BasicGetOptions, QueueDeclareOptions};
use lapin::types::{FieldTable, ShortString};
use tokio::time::timeout;

use self::link::{Link, Slot, request};
use self::publisher::Publisher;
pub(crate) use self::receiver::RabbitReceiver;
pub use self::rights::{Rights, rights};
pub(crate) use self::tap::RabbitTap;
use crate::delivery::PublishError;
use crate::transport::{QueueBacklog, QueueDepth, Transport, TransportError};

/// Number of publishing channels for events, and so the maximum number of batches in flight.
const LANES: usize = 3;
const CHECK_LIMIT: Duration = Duration::from_secs(2);

/// Connection settings for RabbitMQ.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RabbitConfig {
    /// `amqp://user:password@host:port/vhost`, or `amqps://` for TLS with the system's trust store. A cluster's
    /// nodes are separated by commas: `amqp://user:password@a:5672,b:5672/vhost`.
    pub url: String,
    /// The part of the topology that this login declares.
    pub declares: Declares,
}

/// The part of the topology that a connection declares on the broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Declares {
    /// The whole topology, so that lost queues and bindings are restored. The login needs all permissions.
    Everything,
    /// Only the queues that it consumes, each on subscribing. The rest must already exist ([`Transport::declare`]). The
    /// login needs only the [`rights`] of its service.
    ///
    /// [`Transport::declare`]: crate::Transport::declare
    OwnQueues,
}

/// Credentials and virtual host, parsed from a broker URL.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RabbitLogin {
    /// The user name.
    pub user: String,
    /// The password.
    pub password: String,
    /// The virtual host.
    pub vhost: String,
}

impl RabbitConfig {
    /// Checks that `url` is a valid AMQP URL.
    pub fn check_url(url: &str) -> Result<(), String> {
        nodes::parse(url).map(drop)
    }

    /// Returns the credentials and virtual host in the URL, as needed to create the user on the broker.
    ///
    /// Errors: the URL is not a valid AMQP URL.
    pub fn login(&self) -> Result<RabbitLogin, String> {
        let uri = nodes::parse(&self.url)?.swap_remove(0);
        let userinfo = uri.authority.userinfo;
        Ok(RabbitLogin { user: userinfo.username, password: userinfo.password, vhost: uri.vhost })
    }
}

impl From<lapin::Error> for TransportError {
    fn from(error: lapin::Error) -> TransportError {
        TransportError::Rabbit(error.to_string())
    }
}

/// RabbitMQ connections of a process, one pair for each login. They are opened on first use.
#[derive(Default)]
pub struct Brokers {
    by_login: Mutex<Vec<(RabbitConfig, Connections)>>,
}

impl Brokers {
    /// Creates a service's RabbitMQ transport. It connects in the background and keeps trying until it succeeds.
    pub fn transport(&self, config: RabbitConfig) -> Transport {
        let mut by_login = self.by_login.lock().unwrap_or_else(PoisonError::into_inner);
        let known = by_login.iter().find(|(other, _)| *other == config).map(|(_, connections)| connections.clone());
        let connections = known.unwrap_or_else(|| {
            let opened = Connections::new(&config);
            by_login.push((config, opened.clone()));
            opened
        });
        Transport::over(RabbitTransport::new(connections))
    }
}

#[derive(Clone)]
struct Connections {
    publishing: Arc<Slot>,
    consuming: Arc<Slot>,
}

impl Connections {
    fn new(config: &RabbitConfig) -> Connections {
        Connections {
            publishing: Slot::new(config, "prost-publishing"),
            consuming: Slot::new(config, "prost-consuming"),
        }
    }
}

#[derive(Clone)]
pub(crate) struct RabbitTransport {
    connections: Connections,
    events: Arc<Publisher>,
    /// Publisher for retries, dead letters and replays, separate from the relay's batches.
    redirects: Arc<Publisher>,
    /// Locked while dead letters are being browsed.
    looking: Arc<tokio::sync::Mutex<()>>,
    /// The database through which that lock extends to other processes.
    lock_database: Option<Database>,
}

impl RabbitTransport {
    fn new(connections: Connections) -> RabbitTransport {
        let publisher = |lanes| Arc::new(Publisher::new(Arc::clone(&connections.publishing), lanes));
        let (events, redirects) = (publisher(LANES), publisher(1));
        RabbitTransport { events, redirects, connections, looking: Arc::default(), lock_database: None }
    }

    pub fn locking_in(self, database: Database) -> RabbitTransport {
        RabbitTransport { lock_database: Some(database), ..self }
    }

    /// Checks that a connection exists or can be opened. A blocked one passes, because the outbox buffers events
    /// meanwhile.
    pub async fn check(&self) -> Result<(), TransportError> {
        self.link().await.map(drop)
    }

    /// Like `check`, but fails if the broker is blocking the connection.
    pub async fn check_flow(&self) -> Result<(), TransportError> {
        match self.link().await?.blocked().borrow().as_ref() {
            Some(reason) => Err(TransportError::Rabbit(format!("blocked: {reason}"))),
            None => Ok(()),
        }
    }

    async fn link(&self) -> Result<Arc<Link>, TransportError> {
        match timeout(CHECK_LIMIT, self.connections.publishing.link()).await {
            Ok(link) => link,
            Err(_) => Err(TransportError::Rabbit(format!("not connected after {} s", CHECK_LIMIT.as_secs()))),
        }
    }

    /// Connects, which also declares as much of the topology as the login may.
    pub async fn declare(&self) -> Result<(), TransportError> {
        self.connections.publishing.link().await.map(drop)
    }

    pub async fn publish(&self, batch: &[Recorded]) -> Vec<Result<(), PublishError>> {
        fan_out::publish(&self.events, batch).await
    }

    pub async fn subscribe(&self, queue: &Queue, prefetch: u16) -> Result<RabbitReceiver, TransportError> {
        RabbitReceiver::open(&self.connections.consuming, Arc::clone(&self.redirects), queue, prefetch).await
    }

    pub fn tap(&self, exchanges: &[Exchange]) -> RabbitTap {
        RabbitTap::open(Arc::clone(&self.connections.consuming), exchanges)
    }

    /// Counts the ready and dead-lettered messages of each of a service's queues.
    pub async fn backlogs(&self, service: &str) -> Result<Vec<QueueBacklog>, TransportError> {
        let link = self.connections.consuming.link().await?;
        let _lock = self.lock_dead_letters().await?;
        let channel = link.channel().await?;
        let own = QUEUES.iter().filter(|queue| queue.service == service);
        let backlogs = try_join_all(own.map(async |queue| {
            let (ready, dead) =
                (count(&channel, queue.name()).await?, count(&channel, queue.dead_letter_queue()).await?);
            Ok::<_, TransportError>(QueueBacklog { queue: queue.name(), ready, in_flight: None, delayed: None, dead })
        }))
        .await?;
        request("closing a channel", channel.close(200, "counted".into())).await?;
        Ok(backlogs)
    }

    /// Counts the ready and dead-lettered messages of every queue. Per-queue counts of unacknowledged and delayed
    /// messages would need the management plugin. The shared retry queues are listed last, under service `prost`.
    pub async fn depths(&self) -> Result<Vec<QueueDepth>, TransportError> {
        let channel = self.connections.consuming.link().await?.channel().await?;
        let mut depths = try_join_all(QUEUES.iter().map(async |queue| {
            let (ready, dead) =
                (count(&channel, queue.name()).await?, count(&channel, queue.dead_letter_queue()).await?);
            let service = queue.service.to_owned();
            Ok::<_, TransportError>(QueueDepth { queue: queue.name(), service, ready, delayed: 0, dead })
        }))
        .await?;
        for queue in topology::tiers() {
            let delayed = count(&channel, queue.clone()).await?;
            depths.push(QueueDepth { queue, service: "prost".to_owned(), ready: 0, delayed, dead: 0 });
        }
        Ok(depths)
    }
}

/// Messages that are ready in a queue.
async fn count(channel: &Channel, queue: String) -> Result<i64, TransportError> {
    Ok(i64::from(inspect(channel, queue).await?.message_count()))
}

/// Fetches a queue's oldest message, which the caller must acknowledge or requeue.
async fn fetch(channel: &Channel, queue: String) -> Result<Option<BasicGetMessage>, TransportError> {
    request("fetching a message", channel.basic_get(ShortString::from(queue), BasicGetOptions::default())).await
}

/// Returns the counts of a queue without creating it.
async fn inspect(channel: &Channel, queue: String) -> Result<lapin::Queue, TransportError> {
    let passive = QueueDeclareOptions { passive: true, ..QueueDeclareOptions::default() };
    request("counting messages", channel.queue_declare(ShortString::from(queue), passive, FieldTable::default())).await
}
