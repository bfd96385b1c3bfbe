//! Fault injection: the faults of a chaos run, and the recovery from each.

use std::env;
use std::time::Duration;

use events::topology::{EVENTS, Exchange, QUEUES};
use nix::sys::signal::Signal;
use rand::RngExt;
use rand::rngs::SmallRng;
use rand::seq::{IndexedRandom, SliceRandom};
use tokio::time::{sleep, timeout};
use tokio_postgres::Client;

use super::infrastructure::Infrastructure;
use crate::support::shop::SERVICES;
use crate::support::shop::faults::Proxies;
use crate::support::{Shop, Transport, oracle};

/// Longer than every lease, and every retry delay except the last.
const LONG_OUTAGE: Duration = Duration::from_secs(120);

/// A fault to inject.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Fault {
    /// kill -9 of a service.
    Kill,
    /// A service is paused, sometimes for longer than a client timeout or a lease.
    Pause,
    /// SIGTERM of every service, one by one, each started again.
    RollingRestart,
    /// A second process of a service starts, and is then killed.
    Twin,
    /// kill -9 of PostgreSQL.
    KillPostgres,
    /// kill -9 of RabbitMQ.
    KillRabbit,
    /// All PostgreSQL processes are paused: sockets stay open, but nothing responds.
    PausePostgres,
    /// RabbitMQ is paused in the same way.
    PauseRabbit,
    /// The server ends every connection of the shop.
    EndConnections,
    /// The database takes no writes.
    ReadOnly,
    /// Another client holds all of the server's connections.
    NoConnections,
    /// A transaction stays open, and keeps old rows from being cleaned up.
    IdleTransaction,
    /// Connections to PostgreSQL are reset.
    CutPostgres,
    /// Connections to PostgreSQL become half-open.
    HalfOpenPostgres,
    /// Traffic to the server stalls for a while.
    StallPostgres,
    /// Traffic to PostgreSQL is delayed.
    SlowPostgres,
    /// Connections to RabbitMQ are reset.
    CutRabbit,
    /// Connections to RabbitMQ become half-open.
    HalfOpenRabbit,
    /// Traffic to the server stalls for a while.
    StallRabbit,
    /// The broker blocks publishers: it is out of memory.
    MemoryAlarm,
    /// The broker closes the channel of a consumer, and nothing else.
    CloseChannel,
    /// No queue is bound to one of the exchanges any more.
    Unbind,
    /// Events of any age are redelivered.
    Copies,
    /// An unreadable message.
    Poison,
    /// PostgreSQL is gone for two minutes.
    LongOutage,
    /// PostgreSQL's disk is full, and RabbitMQ raises its disk alarm.
    FullDisk,
    /// The clocks of all services jump, forwards or backwards.
    ClockJump,
    /// Redis is flushed.
    FlushRedis,
    /// kill -9 of Redis.
    KillRedis,
}

const EVERYWHERE: &[Fault] = &[
    Fault::Kill,
    Fault::Kill,
    Fault::Kill,
    Fault::Pause,
    Fault::Pause,
    Fault::RollingRestart,
    Fault::Twin,
    Fault::KillPostgres,
    Fault::PausePostgres,
    Fault::EndConnections,
    Fault::ReadOnly,
    Fault::NoConnections,
    Fault::IdleTransaction,
    Fault::CutPostgres,
    Fault::HalfOpenPostgres,
    Fault::StallPostgres,
    Fault::SlowPostgres,
    Fault::Copies,
    Fault::Poison,
    Fault::Unbind,
];
const WITH_RABBIT: &[Fault] = &[
    Fault::KillRabbit,
    Fault::PauseRabbit,
    Fault::CutRabbit,
    Fault::HalfOpenRabbit,
    Fault::StallRabbit,
    Fault::MemoryAlarm,
    Fault::CloseChannel,
];

/// The faults of a short storm, each injected once.
const SHORT: &[Fault] =
    &[Fault::Kill, Fault::Pause, Fault::RollingRestart, Fault::KillPostgres, Fault::Copies, Fault::Poison];
const SHORT_WITHOUT_RABBIT: &[Fault] = &[Fault::CutPostgres, Fault::EndConnections];
const SHORT_WITH_RABBIT: &[Fault] = &[Fault::KillRabbit, Fault::CutRabbit];

impl Fault {
    /// Returns the faults of a short storm, shuffled.
    pub fn of_a_short_storm(transport: Transport, random: &mut SmallRng) -> Vec<Fault> {
        let more = if transport == Transport::Rabbit { SHORT_WITH_RABBIT } else { SHORT_WITHOUT_RABBIT };
        let mut faults = [SHORT, more].concat();
        faults.shuffle(random);
        faults
    }

    /// Whether the fault kills connections without notifying either end.
    pub fn is_silent(self) -> bool {
        matches!(self, Fault::HalfOpenPostgres | Fault::HalfOpenRabbit)
    }

    /// Returns `count` shuffled faults, drawn evenly from the standard kinds and `more`, with a long PostgreSQL outage
    /// in the middle. `CHAOS_ONLY` restricts the kinds, if set.
    pub fn of_a_long_storm(transport: Transport, more: &[Fault], count: usize, random: &mut SmallRng) -> Vec<Fault> {
        let of_rabbit = if transport == Transport::Rabbit { WITH_RABBIT } else { &[] };
        let mut kinds = [EVERYWHERE, of_rabbit, more].concat();
        let only = env::var("CHAOS_ONLY").ok();
        if let Some(only) = &only {
            kinds.retain(|kind| only.split(',').any(|name| name == format!("{kind:?}")));
            assert!(!kinds.is_empty(), "CHAOS_ONLY names no fault over {transport:?}: {only}");
        }
        let mut faults = Vec::with_capacity(count + kinds.len());
        while faults.len() < count {
            kinds.shuffle(random);
            faults.extend(&kinds);
        }
        faults.truncate(count);
        if only.is_none() && count > 0 {
            faults[count / 2] = Fault::LongOutage;
        }
        faults
    }
}

/// A shop under fault injection.
pub struct FaultInjector {
    pub shop: Shop,
    proxies: Proxies,
    /// Expected dead letters.
    pub poison: Vec<oracle::DeadLetter>,
    /// Transactions that stay open.
    idle: Vec<Client>,
    /// Extra infrastructure of a long storm.
    pub infrastructure: Option<Infrastructure>,
}

impl FaultInjector {
    pub fn new(shop: Shop, proxies: Proxies, infrastructure: Option<Infrastructure>) -> FaultInjector {
        FaultInjector { shop, proxies, poison: Vec::new(), idle: Vec::new(), infrastructure }
    }

    fn infrastructure(&self) -> &Infrastructure {
        self.infrastructure.as_ref().expect("a long storm")
    }

    /// Injects a fault, then repairs it.
    pub async fn inject(&mut self, fault: Fault, random: &mut SmallRng) {
        let duration = Duration::from_millis(random.random_range(50..3_000));
        let service = *SERVICES.choose(random).expect("there are services");
        match fault {
            Fault::Kill => {
                self.shop.crash(service);
                sleep(duration).await;
                self.shop.start(service);
            }
            Fault::Pause => {
                self.shop.signal(service, Signal::SIGSTOP);
                sleep(pause_length(duration, random)).await;
                self.shop.signal(service, Signal::SIGCONT);
            }
            Fault::RollingRestart => {
                for service in SERVICES {
                    self.shop.stop_gracefully(service).await;
                    self.shop.start(service);
                }
            }
            Fault::Twin => {
                self.shop.start_replica(service);
                sleep(duration + Duration::from_secs(1)).await;
                self.shop.crash_replica(service);
            }
            Fault::KillPostgres => self.without_postgres_for(duration).await,
            Fault::LongOutage => self.without_postgres_for(LONG_OUTAGE).await,
            Fault::PausePostgres => {
                let paused = self.shop.postgres.as_ref().expect("a private PostgreSQL").pause();
                sleep(pause_length(duration, random)).await;
                drop(paused);
            }
            Fault::EndConnections => self.end_connections().await,
            Fault::ReadOnly => self.read_only_for(duration).await,
            Fault::NoConnections => self.without_connections_for(duration).await,
            Fault::IdleTransaction => self.leave_a_transaction_open().await,
            Fault::CutPostgres | Fault::HalfOpenPostgres | Fault::StallPostgres | Fault::SlowPostgres => {
                self.disrupt_postgres_connection(fault, duration).await;
            }
            Fault::CutRabbit | Fault::HalfOpenRabbit | Fault::StallRabbit => {
                self.disrupt_rabbit_connection(fault, duration).await;
            }
            Fault::KillRabbit | Fault::PauseRabbit | Fault::MemoryAlarm | Fault::CloseChannel => {
                self.disrupt_rabbit(fault, duration, random).await;
            }
            Fault::Unbind => self.unbind_for(duration, random).await,
            Fault::Copies => {
                let count = random.random_range(5..40);
                // Uses a clone of the generator, so that this draw does not change the faults that a seed produces.
                let skipped = random.clone().random_range(0..=self.number_of_events().await);
                send_duplicates(&self.shop, count, skipped).await;
            }
            Fault::Poison => self.send_poison(random).await,
            Fault::FullDisk => self.with_a_full_disk_for(duration).await,
            Fault::ClockJump => {
                self.infrastructure().set_clocks(random.random_range(-600..=600));
                sleep(duration + Duration::from_secs(1)).await;
                self.infrastructure().set_clocks(0);
            }
            Fault::FlushRedis => self.infrastructure().flush_redis(),
            Fault::KillRedis => self.infrastructure().without_redis_for(duration).await,
        }
        // Restarts exited services, as a container runtime would.
        self.shop.start_missing();
    }

    /// Ends the storm and restores normal operation.
    pub async fn clear(&mut self) {
        self.idle.clear();
        self.shop.recover().await;
    }

    async fn without_postgres_for(&self, duration: Duration) {
        let postgres = self.shop.postgres.as_ref().expect("a private PostgreSQL");
        postgres.kill();
        sleep(duration).await;
        postgres.revive().await;
    }

    async fn disrupt_rabbit(&self, fault: Fault, duration: Duration, random: &mut SmallRng) {
        let rabbit = self.shop.rabbit.as_ref().expect("a private RabbitMQ");
        match fault {
            Fault::KillRabbit => {
                rabbit.kill();
                sleep(duration).await;
                rabbit.revive().await;
            }
            Fault::PauseRabbit => {
                let paused = rabbit.pause();
                sleep(pause_length(duration, random)).await;
                drop(paused);
            }
            Fault::MemoryAlarm => {
                rabbit.raise_memory_alarm().await;
                sleep(duration).await;
                rabbit.lift_memory_alarm().await;
            }
            _ => rabbit.close_a_consuming_channel(random.random_range(0..100)).await,
        }
    }

    /// A server that cannot write may exit, and is restarted once there is space.
    ///
    /// RabbitMQ only gets its disk alarm (`disk_free_limit`). A disk that fills completely at once corrupts the logs of
    /// its quorum queues and loses confirmed messages, which only free space can prevent.
    async fn with_a_full_disk_for(&self, duration: Duration) {
        let filler = self.infrastructure().fill_the_disk();
        if let Some(rabbit) = &self.shop.rabbit {
            rabbit.raise_disk_alarm().await;
        }
        sleep(duration).await;
        drop(filler);
        self.shop.postgres.as_ref().expect("a private PostgreSQL").revive().await;
        if let Some(rabbit) = &self.shop.rabbit {
            rabbit.lift_disk_alarm().await;
        }
    }

    async fn disrupt_postgres_connection(&self, fault: Fault, duration: Duration) {
        let proxy = &self.proxies.postgres;
        match fault {
            Fault::CutPostgres => proxy.cut(),
            Fault::HalfOpenPostgres => proxy.half_open(),
            Fault::StallPostgres => proxy.stall(),
            _ => proxy.delay(Duration::from_millis(40)),
        }
        sleep(duration).await;
        proxy.pass();
    }

    async fn disrupt_rabbit_connection(&self, fault: Fault, duration: Duration) {
        let proxy = self.proxies.rabbit.as_ref().expect("a proxy for RabbitMQ");
        match fault {
            Fault::CutRabbit => proxy.cut(),
            Fault::HalfOpenRabbit => proxy.half_open(),
            _ => proxy.stall(),
        }
        sleep(duration).await;
        proxy.pass();
    }

    /// Unbinds queues of one exchange. On PostgreSQL only the owner can bind them again, as `prost migrate up` does.
    async fn unbind_for(&mut self, duration: Duration, random: &mut SmallRng) {
        let exchange = *Exchange::ALL.choose(random).expect("there are exchanges");
        if self.shop.rabbit.is_some() {
            return self.unbind_in_rabbit_for(duration, exchange, random).await;
        }
        let owner = self.owner().await;
        let sql = "DELETE FROM messaging.bindings USING messaging.queues
                   WHERE id = queue_id AND NOT transient AND exchange = $1";
        owner.execute(sql, &[&exchange.name()]).await.expect("unbind");
        sleep(duration).await;
        messaging::declare_queues(&owner).await.expect("bind again");
    }

    /// Unbinds one of the exchange's queues or all of them, while the services run.
    async fn unbind_in_rabbit_for(&mut self, duration: Duration, exchange: Exchange, random: &mut SmallRng) {
        let mut queues: Vec<_> = QUEUES.iter().filter(|queue| queue.exchange == exchange).collect();
        if random.random_bool(0.5) {
            queues = vec![*queues.choose(random).expect("every exchange has a queue")];
        }
        self.shop.recover().await;
        let broker = self.shop.broker.as_ref().expect("a private RabbitMQ");
        testkit::unbind_in_rabbit(broker.url(), queues.into_iter()).await;
        sleep(duration).await;
        // A relay without events has not noticed the loss.
        broker.transport().declare().await.expect("bind again");
    }

    async fn owner(&self) -> Client {
        self.shop.database.owner().await
    }

    async fn end_connections(&self) {
        let sql = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                   WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'";
        self.owner().await.execute(sql, &[]).await.expect("end connections");
    }

    async fn read_only_for(&self, duration: Duration) {
        let owner = self.owner().await;
        let name: String = owner.query_one("SELECT current_database()::text", &[]).await.expect("ask").get(0);
        let set = |value: &str| {
            format!(
                "SET default_transaction_read_only = off;
                     ALTER DATABASE \"{name}\" SET default_transaction_read_only = {value}"
            )
        };
        owner.batch_execute(&set("on")).await.expect("make it read-only");
        self.end_other_connections(&owner).await;
        sleep(duration).await;
        owner.batch_execute(&set("off")).await.expect("make it writable");
        self.end_other_connections(&owner).await;
    }

    /// New settings of a database reach new connections only.
    async fn end_other_connections(&self, owner: &Client) {
        let sql = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                   WHERE pid <> pg_backend_pid() AND backend_type = 'client backend' AND datname = current_database()";
        owner.execute(sql, &[]).await.expect("end connections");
    }

    async fn without_connections_for(&self, duration: Duration) {
        self.end_connections().await;
        let url = self.shop.database.owner_url();
        let mut held = Vec::new();
        let grab = async {
            while let Ok((client, connection)) = tokio_postgres::connect(url, tokio_postgres::NoTls).await {
                tokio::spawn(connection);
                held.push(client);
            }
        };
        // The shop reconnects, so the test holds all connections only briefly.
        drop(timeout(duration, grab).await);
        sleep(duration).await;
    }

    async fn leave_a_transaction_open(&mut self) {
        let owner = self.owner().await;
        let begin = "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM orders.orders";
        owner.batch_execute(begin).await.expect("begin");
        self.idle.push(owner);
    }

    async fn send_poison(&mut self, random: &mut SmallRng) {
        let event = EVENTS.choose(random).expect("there are events");
        let bodies = ["{", "{\"event_type\": \"NobodyKnowsThis\"}", "\u{1F9EA} not JSON at all"];
        let body = bodies.choose(random).expect("there are bodies");
        self.shop.publish(event.exchange.name(), &[(event.routing_key, body)]).await;
        self.poison.extend(
            QUEUES.iter().filter(|queue| queue.receives(event)).map(|queue| oracle::dead_letter(&queue.name(), body)),
        );
    }

    async fn number_of_events(&self) -> i64 {
        let sql = "SELECT (SELECT count(*) FROM catalog.events) + (SELECT count(*) FROM cart.events)
                       + (SELECT count(*) FROM orders.events) + (SELECT count(*) FROM payments.events)";
        oracle::count(&self.owner().await, sql).await
    }
}

/// Returns `duration`, or now and then a time that outlasts every lease.
fn pause_length(duration: Duration, random: &mut SmallRng) -> Duration {
    if random.random_bool(0.1) { Duration::from_secs(22) } else { duration }
}

/// Redelivers `count` recent events, skipping the latest `skipped`.
pub async fn send_duplicates(shop: &Shop, count: i64, skipped: i64) {
    let owner = shop.database.owner().await;
    let sql = "SELECT exchange, routing_key, envelope::text FROM (
                   SELECT * FROM catalog.events UNION ALL SELECT * FROM cart.events
                   UNION ALL SELECT * FROM orders.events UNION ALL SELECT * FROM payments.events) AS event
               ORDER BY event_id DESC LIMIT $1 OFFSET $2";
    for row in owner.query(sql, &[&count, &skipped]).await.expect("read events") {
        let (exchange, key, body): (String, String, String) = (row.get(0), row.get(1), row.get(2));
        shop.publish(&exchange, &[(&key, &body)]).await;
    }
}
