//! RabbitMQ connections. A failed connection is dropped, and the next use reconnects and redeclares the topology.
//! lapin's automatic recovery is off, because it restores a channel without reporting that messages were missed.
//!
//! The nodes of a cluster are tried in the order of the URL. A reconnection starts with the node after the one that
//! failed, so it does not wait for a silent node again.

use std::io;
use std::net::SocketAddr;
use std::os::fd::AsFd;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use futures_util::StreamExt;
use futures_util::future::{join_all, try_join_all};
use lapin::tcp::{AsyncTcpStream, TLSConfig};
use lapin::uri::{AMQPScheme, AMQPUri};
use lapin::{Channel, Connection, ConnectionProperties, Event};
use tokio::net::TcpStream;
use tokio::sync::watch;
use tokio::time::timeout;

use super::{Declares, RabbitConfig, nodes, topology};
use crate::transport::TransportError;

/// Connect timeout for each address of the broker. A dead node may not respond, which delays the next address.
const ADDRESS_LIMIT: Duration = Duration::from_secs(2);
/// Timeout for the DNS lookup, and again for the handshake once the broker has been reached.
const CONNECT_LIMIT: Duration = Duration::from_secs(3);
/// Timeout for declaring the topology. The first declaration creates about two dozen replicated queues.
const DECLARE_LIMIT: Duration = Duration::from_secs(30);
const OPEN_LIMIT: Duration = Duration::from_secs(5);
/// Timeout for a request about a queue. Heartbeats do not detect a channel that hangs on a healthy node.
const REQUEST_LIMIT: Duration = Duration::from_secs(15);
/// Heartbeat interval in seconds. A silent broker is considered dead after two intervals.
const HEARTBEAT: u16 = 10;
/// Heartbeat interval in seconds if the URL has several nodes. It is shorter, because another node can take over.
const CLUSTER_HEARTBEAT: u16 = 5;

/// A connection on which the topology is declared.
pub(super) struct Link {
    declares: Declares,
    connection: Connection,
    socket: Arc<Socket>,
    blocked: watch::Receiver<Option<String>>,
}

impl Link {
    async fn open(uri: &AMQPUri, name: &str, declares: Declares) -> Result<Link, TransportError> {
        let addresses = addresses(uri).await?;
        // Longer than trying all addresses, so that no late socket outlives a connection attempt that timed out.
        let limit = addresses.iter().map(|_| ADDRESS_LIMIT).sum::<Duration>() + CONNECT_LIMIT;
        let socket = Arc::new(Socket::default());
        let opened = Arc::clone(&socket);
        let handshake = Connection::connector(
            uri.clone(),
            lapin::runtime::default_runtime()?,
            async move |uri, runtime| {
                let stream =
                    first(&addresses, async |address| AsyncTcpStream::connect(&runtime, address).await).await?;
                if let AsyncTcpStream::Plain(stream) = &stream {
                    opened.hold(stream.get_ref())?;
                }
                match uri.scheme {
                    AMQPScheme::AMQP => Ok(stream),
                    AMQPScheme::AMQPS => Ok(stream.into_tls(&uri.authority.host, TLSConfig::default()).await?),
                }
            },
            ConnectionProperties::default().with_connection_name(name.into()),
        );
        match timeout(limit, handshake).await {
            Ok(Ok(connection)) => {
                let blocked = watch_blocked(&connection);
                Ok(Link { declares, connection, socket, blocked })
            }
            Ok(Err(error)) => {
                socket.sever();
                Err(error.into())
            }
            Err(_) => {
                socket.sever();
                Err(too_slow("connecting", limit))
            }
        }
    }

    pub fn is_up(&self) -> bool {
        self.connection.status().connected()
    }

    /// Returns a watch with the reason while the broker blocks publishing (a memory or disk alarm).
    pub fn blocked(&self) -> watch::Receiver<Option<String>> {
        self.blocked.clone()
    }

    pub async fn channel(&self) -> Result<Channel, TransportError> {
        match timeout(OPEN_LIMIT, self.connection.create_channel()).await {
            Ok(channel) => Ok(channel?),
            Err(_) => Err(too_slow("opening a channel", OPEN_LIMIT)),
        }
    }

    /// Declares the whole topology, unless this login may only declare its own queues.
    pub async fn declare_topology(&self) -> Result<(), TransportError> {
        if self.declares == Declares::OwnQueues {
            return Ok(());
        }
        let channel = self.channel().await?;
        match timeout(DECLARE_LIMIT, topology::declare(&channel)).await {
            Ok(declared) => Ok(declared?),
            Err(_) => Err(too_slow("declaring the topology", DECLARE_LIMIT)),
        }
    }
}

async fn spread_over(links: &[Link]) -> Result<(), TransportError> {
    let channels = try_join_all(links.iter().map(Link::channel)).await?;
    let declare = async {
        topology::spread(&channels).await?;
        // Before the links are dropped, so that a channel does not close while its connection does.
        try_join_all(channels.iter().map(|channel| channel.close(200, "declared".into()))).await
    };
    timeout(DECLARE_LIMIT, declare).await.map_err(|_| too_slow("declaring the queues", DECLARE_LIMIT))??;
    Ok(())
}

async fn addresses(uri: &AMQPUri) -> Result<Vec<SocketAddr>, TransportError> {
    let host = (uri.authority.host.as_str(), uri.authority.port);
    match timeout(CONNECT_LIMIT, tokio::net::lookup_host(host)).await {
        Ok(found) => Ok(found.map_err(lapin::Error::from)?.collect()),
        Err(_) => Err(too_slow("looking up the broker's name", CONNECT_LIMIT)),
    }
}

/// Tries the addresses in order and returns the first successful connection.
async fn first<S>(addresses: &[SocketAddr], connect: impl AsyncFn(SocketAddr) -> io::Result<S>) -> io::Result<S> {
    let mut failure = io::Error::new(io::ErrorKind::NotFound, "the broker's host name resolves to no address");
    for address in addresses {
        match timeout(ADDRESS_LIMIT, connect(*address)).await {
            Ok(Ok(stream)) => return Ok(stream),
            Ok(Err(error)) => failure = error,
            Err(silence) => failure = silence.into(),
        }
    }
    Err(failure)
}

/// Waits up to [`REQUEST_LIMIT`] for the broker's response. `what` names the request in the error.
pub(super) async fn request<T>(
    what: &str,
    response: impl Future<Output = lapin::Result<T>>,
) -> Result<T, TransportError> {
    Ok(timeout(REQUEST_LIMIT, response).await.map_err(|_| too_slow(what, REQUEST_LIMIT))??)
}

pub(super) fn too_slow(what: &str, limit: Duration) -> TransportError {
    TransportError::Rabbit(format!("{what} took longer than {} s", limit.as_secs()))
}

/// Follows `connection.blocked` and `connection.unblocked` for as long as the connection lives.
fn watch_blocked(connection: &Connection) -> watch::Receiver<Option<String>> {
    let (tell, blocked) = watch::channel(None);
    let mut events = connection.events_listener();
    tokio::spawn(async move {
        loop {
            let event = tokio::select! {
                event = events.next() => event,
                () = tell.closed() => return,
            };
            match event {
                Some(Event::ConnectionBlocked(reason)) => {
                    tracing::warn!(reason, "RabbitMQ is blocking publishers; events wait in the outbox");
                    tell.send_replace(Some(reason));
                }
                Some(Event::ConnectionUnblocked) => {
                    tracing::info!("RabbitMQ is accepting messages again");
                    tell.send_replace(None);
                }
                Some(_) => {}
                None => return,
            }
        }
    });
    blocked
}

/// A duplicate handle to the connection's socket, for closing it when lapin would keep waiting for a silent peer.
#[derive(Default)]
struct Socket(OnceLock<std::net::TcpStream>);

impl Socket {
    fn hold(&self, stream: &TcpStream) -> io::Result<()> {
        let handle = stream.as_fd().try_clone_to_owned()?;
        // lapin connects once, as its recovery is off.
        self.0.set(handle.into()).map_err(|_| io::Error::other("connected twice"))
    }

    fn sever(&self) {
        if let Some(socket) = self.0.get()
            && let Err(error) = socket.shutdown(std::net::Shutdown::Both)
        {
            tracing::trace!(%error, "the broker closed the socket first");
        }
    }
}

/// Holder of one lazily opened connection. It is empty, or has a link that worked when it was last used.
pub(super) struct Slot {
    nodes: Result<Vec<AMQPUri>, String>,
    name: &'static str,
    declares: Declares,
    current: tokio::sync::Mutex<Current>,
}

#[derive(Default)]
struct Current {
    link: Option<Arc<Link>>,
    /// Time and error of the last failed connection attempt.
    failure: Option<(Instant, String)>,
    /// Index of the node to try first.
    next_node: usize,
    /// Whether the queues have been declared across the nodes.
    is_spread: bool,
}

impl Slot {
    /// Creates an empty slot. `name` is the connection name that the broker displays.
    pub fn new(config: &RabbitConfig, name: &'static str) -> Arc<Slot> {
        let nodes = nodes::parse(&config.url).map(|mut nodes| {
            let heartbeat = if nodes.len() > 1 { CLUSTER_HEARTBEAT } else { HEARTBEAT };
            for uri in &mut nodes {
                uri.query.heartbeat.get_or_insert(heartbeat);
            }
            nodes
        });
        Arc::new(Slot { nodes, name, declares: config.declares, current: tokio::sync::Mutex::default() })
    }

    /// Returns the link, connecting if necessary. Connecting continues if the caller is dropped, so that callers with
    /// short timeouts cannot prevent it from ever completing.
    pub async fn link(self: &Arc<Self>) -> Result<Arc<Link>, TransportError> {
        if let Ok(current) = self.current.try_lock()
            && let Some(link) = current.link.as_ref().filter(|link| link.is_up())
        {
            return Ok(Arc::clone(link));
        }
        let (slot, asked_at) = (Arc::clone(self), Instant::now());
        match tokio::spawn(async move { slot.build(asked_at).await }).await {
            Ok(link) => link,
            Err(error) => Err(TransportError::Rabbit(format!("connecting was interrupted: {error}"))),
        }
    }

    /// Connects, one attempt at a time. Callers that waited during a failed attempt share its error.
    async fn build(&self, asked_at: Instant) -> Result<Arc<Link>, TransportError> {
        let mut current = self.current.lock().await;
        if let Some(link) = current.link.as_ref().filter(|link| link.is_up()) {
            return Ok(Arc::clone(link));
        }
        if let Some((_, why)) = current.failure.as_ref().filter(|(failed_at, _)| *failed_at > asked_at) {
            return Err(TransportError::Rabbit(why.clone()));
        }
        current.link = None;
        current.failure = None;
        let attempt = self.attempt(&mut current).await;
        match attempt {
            Ok(link) => Ok(Arc::clone(current.link.insert(link))),
            Err(error) => {
                if let TransportError::Rabbit(why) = &error {
                    current.failure = Some((Instant::now(), why.clone()));
                }
                Err(error)
            }
        }
    }

    /// Tries each node once. Errors name nodes by position, because a mistyped URL may have a password among its hosts.
    async fn attempt(&self, current: &mut Current) -> Result<Arc<Link>, TransportError> {
        let nodes =
            self.nodes.as_ref().map_err(|error| TransportError::Rabbit(format!("invalid broker URL: {error}")))?;
        if let [only] = nodes.as_slice() {
            return self.connect(only).await;
        }
        if self.declares == Declares::Everything
            && !current.is_spread
            && let Some(reachable) = self.spread_queues(nodes).await
        {
            current.is_spread = true;
            current.next_node = reachable;
        }
        let mut failures = Vec::new();
        for _ in 0..nodes.len() {
            let index = current.next_node;
            current.next_node = (index + 1) % nodes.len();
            match self.connect(&nodes[index]).await {
                Ok(link) => {
                    if !failures.is_empty() {
                        let failures = failures.join("; ");
                        tracing::warn!(node = index + 1, %failures, "connected to another RabbitMQ node");
                    }
                    return Ok(link);
                }
                Err(TransportError::Rabbit(why)) => failures.push(format!("node {}: {why}", index + 1)),
                Err(error) => return Err(error),
            }
        }
        Err(TransportError::Rabbit(failures.join("; ")))
    }

    /// Declares the queues across all reachable nodes, and returns the index of the first such node. A failure only
    /// costs balance, because the connection that follows declares whatever is missing.
    async fn spread_queues(&self, nodes: &[AMQPUri]) -> Option<usize> {
        let opened = join_all(nodes.iter().map(|uri| Link::open(uri, self.name, self.declares))).await;
        let reachable = opened.iter().position(Result::is_ok)?;
        let links: Vec<Link> = opened.into_iter().flatten().collect();
        if let Err(error) = spread_over(&links).await {
            tracing::warn!(%error, "could not balance the queue leaders across the RabbitMQ nodes");
            for link in &links {
                link.socket.sever();
            }
        }
        Some(reachable)
    }

    async fn connect(&self, uri: &AMQPUri) -> Result<Arc<Link>, TransportError> {
        let link = Link::open(uri, self.name, self.declares).await?;
        if let Err(error) = link.declare_topology().await {
            link.socket.sever();
            return Err(error);
        }
        tracing::debug!(name = self.name, "connected to RabbitMQ");
        Ok(Arc::new(link))
    }

    /// Closes a failed link. The next use reconnects.
    pub fn discard(&self, link: &Arc<Link>) {
        link.socket.sever();
        // If the lock is taken, its holder is already reconnecting or will see that this link is down.
        if let Ok(mut current) = self.current.try_lock()
            && current.link.as_ref().is_some_and(|current| Arc::ptr_eq(current, link))
        {
            current.link = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn unresponsive_addresses_leave_time_to_try_the_next() {
        let addresses = [1, 2, 3].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        let only_last_responds = async |address: SocketAddr| match address.port() {
            1 => Err(io::ErrorKind::ConnectionRefused.into()),
            2 => std::future::pending().await,
            port => Ok(port),
        };
        assert_eq!(first(&addresses, only_last_responds).await.expect("the last address responds"), 3);
        let failure = first(&addresses[..2], only_last_responds).await.expect_err("nothing responds");
        assert_eq!(failure.kind(), io::ErrorKind::TimedOut);
    }
}
