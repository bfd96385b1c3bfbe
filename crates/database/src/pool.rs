//! Connection pool and transactions of one service.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock, PoisonError, RwLock};
use std::time::Duration;

use deadpool::managed::QueueMode;
use deadpool_postgres::{
    Connect, Hook, HookError, Manager, ManagerConfig, Object, Pool, PoolError, RecyclingMethod, Runtime, Timeouts,
    WeakPool,
};
use tokio::sync::Notify;
use tokio::task::JoinHandle;
use tokio_postgres::Client;
use tokio_postgres::error::SqlState;
use tokio_postgres_rustls::MakeRustlsConnect;
use traces::TraceParent;
use tracing::Instrument;

use crate::connection::STATEMENT_TIMEOUT;
use crate::erased::{Erased, restore};
use crate::failover::{FAILOVER_WAIT, Failover};
use crate::handover::{self, Handover, HandoverReceiver};
use crate::migrate::assume_role;
use crate::plans::{Plans, SessionPlans};
use crate::tls::{ADDRESS_LIMIT, Endpoint, drive};
use crate::transaction::{Destination, Wake};
use crate::{Activity, BoxFuture, Connection, Driver, Error, Transaction, is_primary_lost};

/// Timeout for logging in once the server has been reached.
const LOGIN_LIMIT: Duration = Duration::from_secs(3);

/// SQL expression for the number of connections that the server allows to ordinary users.
pub const SERVER_SLOTS: &str = "current_setting('max_connections')::bigint
    - current_setting('superuser_reserved_connections')::bigint
    - coalesce(current_setting('reserved_connections', true)::bigint, 0)";

/// Returns how long a pool waits for a new connection to these hosts, including the login.
pub fn connect_timeout(config: &tokio_postgres::Config) -> Duration {
    config.get_hosts().iter().map(|_| ADDRESS_LIMIT).sum::<Duration>() + LOGIN_LIMIT
}

/// Size limits and timeouts of a connection pool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PoolLimits {
    /// Maximum number of open connections.
    pub max: usize,
    /// Number of connections kept open even when idle.
    pub warm: usize,
    /// A connection older than this is replaced.
    pub lifetime: Duration,
    /// A connection unused for longer is closed, down to `warm`.
    pub idle_time: Duration,
    /// How long a request waits for a free connection.
    pub wait: Duration,
    /// How long requests wait for a lost server, counted from the start of the outage.
    pub failover_wait: Duration,
    /// How long a statement waits for its response.
    pub response_timeout: Duration,
}

impl Default for PoolLimits {
    fn default() -> Self {
        PoolLimits {
            max: 25,
            warm: 5,
            lifetime: Duration::from_secs(5 * 60),
            idle_time: Duration::from_secs(10 * 60),
            wait: Duration::from_secs(5),
            failover_wait: FAILOVER_WAIT,
            response_timeout: crate::RESPONSE_TIMEOUT,
        }
    }
}

/// Connection settings of a service: server, role and schema.
#[derive(Debug, Clone)]
pub struct Login {
    /// `postgres://user:password@host:port/database`
    pub url: String,
    /// The service. Every connection runs under its role, whose name the database records.
    pub service: String,
    /// The service's schema; every connection's `search_path`.
    pub schema: String,
    /// Shown in `pg_stat_activity`.
    pub application_name: String,
}

impl Login {
    /// Creates the login of a service, with its own schema and role.
    ///
    /// The URL's user must be that role, a member of it (`GRANT prost_orders TO …`), or a superuser. Otherwise the
    /// server rejects the first connection.
    pub fn of_service(url: &str, service: &str, schema: &str) -> Login {
        Login {
            url: url.to_owned(),
            service: service.to_owned(),
            schema: schema.to_owned(),
            application_name: format!("prost-{service}"),
        }
    }

    /// Opens a connection outside the pool, like [`connect`](crate::connect), with this role and schema.
    ///
    /// Errors: the same as for `connect`.
    pub async fn connect(&self) -> Result<(Client, Driver), tokio_postgres::Error> {
        let (client, mut driver) = self.endpoint()?.open_checked().await?;
        drive(&mut driver, self.set_up(&client)).await?;
        Ok((client, driver))
    }

    /// Builds the driver configuration.
    ///
    /// Errors: the URL cannot be parsed.
    fn endpoint(&self) -> Result<Endpoint, tokio_postgres::Error> {
        let mut endpoint = Endpoint::new(&self.url)?;
        let config = &mut endpoint.config;
        config.application_name(&self.application_name);
        // Detects a silently lost server within 30 s.
        config.keepalives_idle(Duration::from_secs(15));
        config.keepalives_interval(Duration::from_secs(5));
        config.keepalives_retries(3);
        config.tcp_user_timeout(Duration::from_secs(30));
        // The URL's `options` are for the owner's sessions only.
        if config.get_options().is_some() {
            config.options("");
        }
        Ok(endpoint)
    }

    /// Sets a session's schema, timeouts and role. PgBouncer would reject them as startup options.
    async fn set_up(&self, client: &Client) -> Result<(), tokio_postgres::Error> {
        // A process that stalls in a transaction may have messages locked. The idle timeout frees them as quickly as a
        // lease would expire. JIT is off because the planner settings of batches make even a one-row table look
        // expensive enough to compile the statement on every call.
        let settings = format!(
            "SET search_path = {}; SET statement_timeout = '{}s'; \
             SET idle_in_transaction_session_timeout = '20s'; SET jit = off",
            self.schema,
            STATEMENT_TIMEOUT.as_secs()
        );
        tokio::try_join!(client.batch_execute(&settings), assume_role(client, &self.service)).map(drop)
    }
}

/// Opens the connections of a pool.
struct Connector {
    endpoint: Endpoint,
    name: String,
    /// Whether a connection has passed the check for a pooler in transaction mode.
    is_checked: AtomicBool,
}

impl Connect for Connector {
    fn connect(
        &self,
        _: &tokio_postgres::Config,
    ) -> BoxFuture<'_, Result<(Client, JoinHandle<()>), tokio_postgres::Error>> {
        Box::pin(async move {
            let opened = match self.is_checked.load(Ordering::Relaxed) {
                true => self.endpoint.open().await,
                false => self.endpoint.open_checked().await,
            };
            let is_full = opened.as_ref().is_err_and(|error| error.code() == Some(&SqlState::TOO_MANY_CONNECTIONS));
            metrics::counter!("database_connections_refused_total", "pool" => self.name.clone())
                .increment(u64::from(is_full));
            if is_full {
                tracing::warn!(
                    pool = %self.name,
                    "the database has no free connection; raise max_connections or lower DATABASE_POOL_MAX"
                );
            }
            let (client, driver) = opened?;
            self.is_checked.store(true, Ordering::Relaxed);
            let task = tokio::spawn(async move {
                if let Err(error) = driver.await {
                    tracing::warn!(target: "deadpool.postgres", "Connection error: {error}");
                }
            });
            Ok((client, task))
        })
    }
}

/// Connection pool of a service. Cheap to clone.
#[derive(Clone)]
pub struct Database {
    pool: Pool,
    failover: Arc<Failover>,
    plans: Arc<SessionPlans>,
    activity: Activity,
    tls: MakeRustlsConnect,
    response_timeout: Duration,
    schema: Arc<str>,
    outbox_nudge: Arc<Notify>,
    queues_beside: Arc<OnceLock<Arc<Wake>>>,
    handover: Arc<RwLock<Option<Handover>>>,
}

/// How a transaction is opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Begin {
    First,
    Batch,
    ByTheWork,
    /// The work is one statement, which needs no `BEGIN`.
    Never,
}

type Work<T, E> = Box<dyn for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, E>> + Send>;

impl Database {
    /// Opens a pool; connects on first use. Must be called inside a tokio runtime.
    ///
    /// Errors: the URL cannot be parsed.
    pub fn connect(login: &Login, limits: &PoolLimits) -> Result<Database, tokio_postgres::Error> {
        let endpoint = login.endpoint()?;
        let (config, tls) = (endpoint.config.clone(), endpoint.tls.clone());
        let create_timeout = connect_timeout(&config);
        let connector =
            Connector { endpoint, name: login.application_name.clone(), is_checked: AtomicBool::new(false) };
        let manager =
            Manager::from_connect(config, connector, ManagerConfig { recycling_method: RecyclingMethod::Fast });
        let pool = Pool::builder(manager)
            .max_size(limits.max)
            .post_create(session_hook(login.clone()))
            // Reuse the most recent connection, whose statements are prepared and plans cached. With FIFO, each of the
            // 25 connections would keep replanning every statement.
            .queue_mode(QueueMode::Lifo)
            .runtime(Runtime::Tokio1)
            .timeouts(Timeouts {
                wait: Some(limits.wait),
                create: Some(create_timeout),
                recycle: Some(Duration::from_secs(5)),
            })
            .build()
            .expect("a runtime is given, which is all that build checks");
        let database = Database {
            pool,
            failover: Arc::new(Failover::new(limits.failover_wait)),
            plans: Arc::default(),
            activity: Activity::default(),
            tls,
            schema: login.schema.as_str().into(),
            response_timeout: limits.response_timeout,
            outbox_nudge: Arc::default(),
            queues_beside: Arc::default(),
            handover: Arc::default(),
        };
        tokio::spawn(keep_pool(database.pool.weak(), limits.clone(), login.application_name.clone()));
        Ok(database)
    }

    /// Records this handle's transactions in `activity`, which the other pools of its process share.
    #[must_use]
    pub fn with_activity(self, activity: Activity) -> Database {
        Database { activity, ..self }
    }

    /// Returns the time of the last transaction.
    pub fn activity(&self) -> &Activity {
        &self.activity
    }

    /// Takes a connection for reading. Dropping a read in progress cancels its statement in the server. During a
    /// failover, this and all writes wait for the new primary ([`PoolLimits::failover_wait`]).
    pub fn read(&self) -> BoxFuture<'_, Result<Connection, Error>> {
        Box::pin(async move { Ok(self.connection(self.take().await?, Plans::Default)) })
    }

    /// Like [`Database::read`], for frequent statements that find all their rows by key. They get the planner settings
    /// of a batch, which a busy pool's connections already have.
    pub fn read_by_keys(&self) -> BoxFuture<'_, Result<Connection, Error>> {
        Box::pin(async move { Ok(self.connection(self.take().await?, Plans::ByKeys)) })
    }

    fn connection(&self, session: Object, plans: Plans) -> Connection {
        self.plans.apply(&session, plans);
        Connection::new(session, self.tls.clone(), plans, self.response_timeout)
    }

    fn take(&self) -> BoxFuture<'_, Result<Object, PoolError>> {
        Box::pin(self.failover.get(&self.pool))
    }

    /// Like [`Database::read`], but does not wait for a failover. For health checks.
    pub async fn read_now(&self) -> Result<Connection, Error> {
        Ok(self.connection(self.failover.try_get(&self.pool).await?, Plans::Any))
    }

    fn writer(&self, plans: Plans, trace: Option<TraceParent>) -> BoxFuture<'_, Result<Transaction, Error>> {
        Box::pin(async move {
            let connection = self.connection(self.take().await?, plans);
            Ok(Transaction::new(connection, self.destination(), Arc::clone(&self.outbox_nudge), trace))
        })
    }

    /// Runs `work` in one transaction on a detached task, so dropping the caller does not interrupt it. Commits on `Ok`
    /// and rolls back otherwise. If the transaction recorded events, the relay or the consumers are woken after the
    /// commit.
    pub fn write<T, E, F>(&self, work: F) -> BoxFuture<'_, Result<T, E>>
    where
        F: for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, E>> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        self.transact(Begin::First, Box::new(work))
    }

    /// Like [`Database::write`], for work on many items at once. Its planner settings force index lookups by key.
    pub fn write_batch<T, E, F>(&self, work: F) -> BoxFuture<'_, Result<T, E>>
    where
        F: for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, E>> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        self.transact(Begin::Batch, Box::new(work))
    }

    /// Like [`Database::write_batch`], but `work` pipelines BEGIN with its first statement ([`Transaction::open_with`]) and
    /// may pipeline COMMIT with its last ([`Transaction::last`]).
    pub fn write_opening<T, E, F>(&self, work: F) -> BoxFuture<'_, Result<T, E>>
    where
        F: for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, E>> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        self.transact(Begin::ByTheWork, Box::new(work))
    }

    /// Takes the work boxed, so that this is compiled once per type of result, and not once per call.
    fn transact<T, E>(&self, begin: Begin, work: Work<T, E>) -> BoxFuture<'_, Result<T, E>>
    where
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        let work: Work<Erased, Erased> = Box::new(move |tx| {
            let work = work(tx);
            Box::pin(async move {
                match work.await {
                    Ok(value) => Ok(Box::new(value) as Erased),
                    Err(error) => Err(Box::new(error) as Erased),
                }
            })
        });
        Box::pin(async move {
            match self.detach(begin, work).await {
                Ok(Ok(value)) => Ok(restore(value)),
                Ok(Err(error)) => Err(restore(error)),
                Err(error) => Err(error.into()),
            }
        })
    }

    async fn open(&self, begin: Begin, trace: Option<TraceParent>) -> Result<Transaction, Error> {
        let plans = if matches!(begin, Begin::Batch | Begin::ByTheWork) { Plans::ByKeys } else { Plans::Default };
        let tx = self.writer(plans, trace).await?;
        match begin {
            Begin::First => tx.begin().await?,
            Begin::Batch => tx.begin_batch().await?,
            Begin::ByTheWork => tx.set_ends_with_the_work(),
            Begin::Never => {}
        }
        Ok(tx)
    }

    /// Runs `work` on its own task. The inner result is that of the work. This is not generic, because each
    /// instantiation of a task is slow to compile.
    fn detach(
        &self,
        begin: Begin,
        work: Work<Erased, Erased>,
    ) -> BoxFuture<'static, Result<Result<Erased, Erased>, Error>> {
        let (database, trace, is_poll) = (self.clone(), traces::current(), Activity::is_ignored());
        let transaction = async move {
            let tx = match database.open(begin, trace).await {
                // Only BEGIN was sent.
                Err(Error::Postgres(error)) if is_primary_lost(&error) => database.open(begin, trace).await?,
                opened => opened?,
            };
            let result = work(&tx).await;
            if result.is_ok() {
                tx.commit().await?;
                if !is_poll {
                    database.activity.note();
                }
            } else if !matches!(begin, Begin::Never) {
                if tx.has_committed() {
                    tracing::error!("a transaction returned an error after it had already committed");
                }
                // The work's own error matters more; a failed rollback closes the connection.
                if let Err(rollback) = tx.rollback().await {
                    tracing::debug!(error = %rollback, "rollback failed; the connection is closed");
                }
            }
            Ok(result)
        };
        // Its log lines carry the caller's correlation id.
        let task = tokio::spawn(transaction.in_current_span());
        Box::pin(async { task.await.unwrap_or(Err(Error::Panicked)) })
    }

    /// Runs `work` detached, without `BEGIN` and `COMMIT`: for work that is exactly one statement.
    pub fn write_statement<T, E, F>(&self, work: F) -> BoxFuture<'_, Result<T, E>>
    where
        F: for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, E>> + Send + 'static,
        T: Send + 'static,
        E: From<Error> + Send + 'static,
    {
        self.transact(Begin::Never, Box::new(work))
    }

    /// Takes a connection on which each statement is its own transaction, for bookkeeping such as leases and pruning.
    ///
    /// Unlike [`Database::write_statement`], this is not detached: statements may borrow their parameters, and dropping
    /// one in progress cancels it in the server. Callbacks of [`Transaction::after_commit`] never run, so do not use it
    /// to record events or to change cached data.
    pub fn write_autocommit(&self) -> BoxFuture<'_, Result<Transaction, Error>> {
        self.writer(Plans::Default, None)
    }

    /// Like [`Database::write_autocommit`], but leaves the connection's planner settings as they are. For frequent
    /// statements with only one possible plan, and for SQL functions that have their own settings.
    pub fn write_autocommit_as_is(&self) -> BoxFuture<'_, Result<Transaction, Error>> {
        self.writer(Plans::Any, None)
    }

    /// Enables direct enqueue: recorded events bypass the outbox and are inserted into the queues of the Postgres
    /// transport. The queues must be in this database, where they give the same guarantee as an outbox. After each
    /// commit, `wake` receives the names of the queues with new messages. Call it once, at startup.
    pub fn enable_direct_enqueue(&self, wake: impl Fn(&[String]) + Send + Sync + 'static) {
        if self.queues_beside.set(Arc::new(wake)).is_err() {
            tracing::debug!("direct enqueue is already enabled");
        }
    }

    /// Returns whether direct enqueue is enabled.
    pub fn has_direct_enqueue(&self) -> bool {
        self.queues_beside.get().is_some()
    }

    /// Starts pre-leasing recorded events to a relay of this process, which receives them after each commit. This lasts
    /// until the returned receiver is dropped or a later call replaces it. Has no effect when direct enqueue is
    /// enabled.
    pub fn start_handover(&self) -> HandoverReceiver {
        let (handover, fresh) = handover::channel();
        *self.handover.write().unwrap_or_else(PoisonError::into_inner) = Some(handover);
        fresh
    }

    fn destination(&self) -> Destination {
        if let Some(wake) = self.queues_beside.get() {
            return Destination::Queues(Arc::clone(wake));
        }
        let handover = self.handover.read().unwrap_or_else(PoisonError::into_inner);
        let open = handover.as_ref().filter(|handover| handover.is_open());
        open.cloned().map_or(Destination::Outbox, Destination::Relay)
    }

    /// Returns the signal that is notified after each commit that left due events in the outbox.
    pub fn outbox_nudge(&self) -> &Notify {
        &self.outbox_nudge
    }

    /// The schema that this service owns.
    pub fn schema(&self) -> &str {
        &self.schema
    }

    /// Returns the numbers of open connections, idle connections, and callers waiting for one.
    pub fn pool_status(&self) -> (usize, usize, usize) {
        let status = self.pool.status();
        (status.size, status.available, status.waiting)
    }

    /// Returns how many connections the server allows to ordinary users.
    pub async fn server_slots(&self) -> Result<usize, Error> {
        let row = self.read().await?.one_row(&format!("SELECT {SERVER_SLOTS}"), &[]).await?;
        Ok(usize::try_from(row.get::<_, i64>(0)).unwrap_or(0))
    }

    /// Returns whether both handles share one pool, so that one transaction can span the work of both.
    pub fn is_same_pool(&self, other: &Database) -> bool {
        Arc::ptr_eq(&self.outbox_nudge, &other.outbox_nudge)
    }

    /// Closes all connections; waiting callers get an error.
    pub fn close(&self) {
        self.pool.close();
    }
}

/// Sets up the session of each new connection. A connection on which that fails is closed.
fn session_hook(login: Login) -> Hook {
    Hook::async_fn(move |client, _| {
        let login = login.clone();
        Box::pin(async move {
            match tokio::time::timeout(STATEMENT_TIMEOUT, login.set_up(client)).await {
                Ok(assumed) => assumed.map_err(|error| HookError::message(crate::error::describe(&error))),
                Err(_) => Err(HookError::message("timed out while setting the role")),
            }
        })
    })
}

/// Closes old and idle connections, keeps the warm minimum open, and updates the pool metrics. Ends when the last
/// handle to the pool is dropped.
async fn keep_pool(pool: WeakPool, limits: PoolLimits, name: String) {
    let period = (limits.lifetime.min(limits.idle_time) / 4).clamp(Duration::from_millis(10), Duration::from_secs(15));
    while let Some(pool) = pool.upgrade().filter(|pool| !pool.is_closed()) {
        let mut keep = limits.warm;
        pool.retain(|_, metrics| {
            let fresh = metrics.age() < limits.lifetime;
            let needed = metrics.last_used() < limits.idle_time || keep > 0;
            keep = keep.saturating_sub(1);
            fresh && needed
        });
        warm_up(&pool, limits.warm).await;
        let status = pool.status();
        metrics::gauge!("database_pool_connections", "pool" => name.clone()).set(status.size as f64);
        metrics::gauge!("database_pool_max", "pool" => name.clone()).set(status.max_size as f64);
        metrics::gauge!("database_pool_idle", "pool" => name.clone()).set(status.available as f64);
        metrics::gauge!("database_pool_waiting", "pool" => name.clone()).set(status.waiting as f64);
        drop(pool);
        tokio::time::sleep(period).await;
    }
}

async fn warm_up(pool: &Pool, warm: usize) {
    let mut held: Vec<Object> = Vec::new();
    // Requests open connections too. Asking for more than are still missing would wait for those held here.
    while pool.status().size < warm && held.len() < warm {
        match pool.get().await {
            Ok(object) => held.push(object),
            Err(error) => {
                tracing::debug!(%error, "could not warm the connection pool; the next round tries again");
                return;
            }
        }
    }
}
