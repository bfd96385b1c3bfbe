//! Pooled connection with a prepared statement cache, pipelining and cancellation safety. It never returns to the pool
//! with an open transaction.

use std::any::Any;
use std::collections::{BTreeSet, HashMap};
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use deadpool_postgres::Object;
use events::{Draft, EventId, TraceParent};
use futures_util::future::join_all;
use tokio::sync::Notify;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::ToSql;
use tokio_postgres::{Row, Statement};
use tokio_postgres_rustls::MakeRustlsConnect;
use traces::{KeyValue, Span, SpanKind};
use uuid::Uuid;

use crate::handover::{self, Handover};
use crate::outbox::Recorded;
use crate::{Command, Error};

/// Client-side timeout. The server cancels a statement after [`STATEMENT_TIMEOUT`], so a longer silence means that the
/// server is unreachable.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(40);
/// The server cancels any statement that takes longer than this.
pub(crate) const STATEMENT_TIMEOUT: Duration = Duration::from_secs(30);

/// Opens a batch transaction. `DEFERRABLE` is the marker described in [`Connection::open_with`].
///
/// The planner settings force one generic plan that finds rows by index, whatever the number of keys and however small
/// the tables were at the last ANALYZE. By default the server replans for each number of keys, or keeps a sequential
/// scan chosen while a table was small. With sequential scans disabled it scans a whole index instead, unless each
/// index entry has a high cost.
///
/// The lock timeout is much longer than Prost holds any lock, but shorter than an operator's index build may. One
/// blocked item stalls its whole batch, and is identified when the items are retried one by one.
const BEGIN_OF_A_BATCH: &str = "BEGIN DEFERRABLE; SET LOCAL plan_cache_mode = force_generic_plan;
    SET LOCAL enable_seqscan = off; SET LOCAL cpu_index_tuple_cost = 1; SET LOCAL lock_timeout = '5s'";

/// When the server rejects a write as read-only, idle connections older than this are closed.
const REOPENED_AFTER: Duration = Duration::from_secs(5);

/// Transaction state of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// No transaction is open.
    Outside,
    Open,
    /// Committed together with the work's last statements. No statement may follow.
    Committed,
    /// Rolled back together with the work's last statements. No statement may follow.
    RolledBack,
}

/// Where recorded events go once they are committed.
#[derive(Clone)]
pub(crate) enum Destination {
    /// The outbox. The relay is notified and claims them from there.
    Outbox,
    /// This process's relay, in memory. Their outbox rows are pre-leased to it.
    Relay(Handover),
    /// The queues in the same database (direct enqueue). Their consumers are woken.
    Queues(Arc<Wake>),
}

/// Callback that receives the names of the queues with new messages.
pub(crate) type Wake = dyn Fn(&[String]) + Send + Sync;

/// A pooled connection, alone or inside a transaction of [`crate::Database::write`].
///
/// Invariant: it goes back to the pool only when nothing is in flight and no transaction is open.
/// If the future that uses it is dropped half-way, the statement is cancelled in the server and the
/// connection is closed.
pub struct Connection {
    object: Option<Object>,
    /// TLS connector for cancel requests, which use a separate connection.
    tls: MakeRustlsConnect,
    in_flight: AtomicU32,
    phase: Mutex<Phase>,
    /// No statement follows the transaction's work, so COMMIT can be pipelined with its last statements.
    ends_with_the_work: AtomicBool,
    /// A statement has failed.
    failed: AtomicBool,
    /// The server rejected a write as read-only. It may have become a standby, with another server now the primary.
    read_only: AtomicBool,
    kept: Mutex<Vec<Box<dyn Any + Send>>>,
    after_commit: Mutex<Vec<Box<dyn FnOnce() + Send>>>,
    destination: Destination,
    outbox_nudge: Arc<Notify>,
    trace: Option<TraceParent>,
    traces_of_events: Mutex<HashMap<EventId, TraceParent>>,
}

impl Connection {
    pub(crate) fn new(
        object: Object,
        tls: MakeRustlsConnect,
        destination: Destination,
        outbox_nudge: Arc<Notify>,
    ) -> Connection {
        Connection {
            object: Some(object),
            tls,
            in_flight: AtomicU32::new(0),
            phase: Mutex::new(Phase::Outside),
            ends_with_the_work: AtomicBool::new(false),
            failed: AtomicBool::new(false),
            read_only: AtomicBool::new(false),
            kept: Mutex::default(),
            after_commit: Mutex::default(),
            destination,
            outbox_nudge,
            trace: None,
            traces_of_events: Mutex::default(),
        }
    }

    /// Sets the trace of the events recorded on this connection. An event whose cause has its own trace uses that
    /// instead.
    pub(crate) fn set_trace(&mut self, trace: Option<TraceParent>) {
        self.trace = trace;
    }

    /// Associates events with traces. Events that they cause in this transaction join the same traces.
    pub fn note_traces(&self, traces: impl IntoIterator<Item = (EventId, TraceParent)>) {
        lock(&self.traces_of_events).extend(traces);
    }

    /// Returns the trace associated with an event in this transaction.
    pub fn trace_of(&self, cause: EventId) -> Option<TraceParent> {
        lock(&self.traces_of_events).get(&cause).copied()
    }

    /// Returns the `traceparent` of each draft, or `None` if no draft has one. When traces are exported, each event
    /// gets a span, which is the parent of whatever the event causes. Public for repositories that record an event in
    /// their own statement.
    pub fn traces_of<'a>(&self, drafts: impl IntoIterator<Item = &'a Draft>) -> Option<Vec<Option<String>>> {
        let of_cause = |draft: &Draft| self.trace_of(draft.envelope.causation_id?);
        let own = |draft: &Draft| self.trace_of(draft.envelope.event_id);
        let parent = |draft: &Draft| of_cause(draft).or_else(|| own(draft)).or(self.trace);
        let trace = |draft: &Draft| Some(self.begin_event(draft, parent(draft)?));
        let traces: Vec<Option<TraceParent>> = drafts.into_iter().map(trace).collect();
        let is_traced = traces.iter().any(Option::is_some);
        is_traced.then(|| traces.iter().map(|trace| trace.map(|trace| trace.to_string())).collect())
    }

    /// Starts the span of a recorded event. It ends with the transaction, when the event becomes visible.
    fn begin_event(&self, draft: &Draft, parent: TraceParent) -> TraceParent {
        let envelope = &draft.envelope;
        let name = || format!("record {}", envelope.event_type).into();
        let mut span = Span::begin(&envelope.source, SpanKind::Producer, Some(parent), name);
        let Some(context) = span.context() else { return parent };
        span.describe(|| {
            [
                KeyValue::new("messaging.system", "postgresql"),
                KeyValue::new("messaging.operation.type", "create"),
                KeyValue::new("messaging.operation.name", "record"),
                KeyValue::new("messaging.destination.name", draft.exchange.name()),
                KeyValue::new("messaging.message.id", envelope.event_id.to_string()),
                KeyValue::new(traces::EVENT_TYPE, envelope.event_type.clone()),
                KeyValue::new(traces::CORRELATION_ID, envelope.correlation_id.to_string()),
            ]
        });
        self.keep_until_end(span);
        context
    }

    fn client(&self) -> &Object {
        self.object.as_ref().expect("present until dropped")
    }

    /// Counts a statement as in flight while it runs. If the future is dropped the count stays raised, which is how
    /// `Drop` detects an abandoned statement.
    async fn flight<T>(&self, work: impl Future<Output = Result<T, tokio_postgres::Error>>) -> Result<T, Error> {
        if matches!(self.phase(), Phase::Committed | Phase::RolledBack) {
            return Err(Error::Ended);
        }
        self.in_flight.fetch_add(1, Ordering::Relaxed);
        let result = tokio::time::timeout(ANSWER_TIMEOUT, work).await.map_err(|_| self.lost())?;
        self.in_flight.fetch_sub(1, Ordering::Relaxed);
        result.map_err(|error| {
            self.failed.store(true, Ordering::Relaxed);
            if error.code() == Some(&SqlState::READ_ONLY_SQL_TRANSACTION) {
                self.has_refused_to_write();
            }
            Error::from(error)
        })
    }

    /// Marks this connection for closing and closes idle ones: after a failover they may still lead to the former
    /// primary. Recently opened ones are kept, so that a deliberately read-only server does not cause constant
    /// reconnects.
    fn has_refused_to_write(&self) {
        self.read_only.store(true, Ordering::Relaxed);
        if let Some(pool) = Object::pool(self.client()) {
            pool.retain(|_, metrics| metrics.age() < REOPENED_AFTER);
        }
    }

    /// Handles a response timeout by closing all idle connections. They may be dead too, and each would otherwise cost
    /// another full timeout.
    fn lost(&self) -> Error {
        if let Some(pool) = Object::pool(self.client()) {
            let gone = pool.retain(|_, _| false).removed.len();
            tracing::warn!(gone, "the database is not responding; closed all idle connections");
        }
        Error::TimedOut(ANSWER_TIMEOUT)
    }

    /// Prepares a statement, or finds it in this connection's cache.
    pub async fn prepare(&self, sql: &str) -> Result<Statement, Error> {
        self.flight(self.client().prepare_cached(sql)).await
    }

    /// Runs a statement and returns its rows.
    pub async fn query(&self, sql: &str, params: &[&(dyn ToSql + Sync)]) -> Result<Vec<Row>, Error> {
        self.flight(async {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().query(&statement, params).await
        })
        .await
    }

    /// Runs a statement with its parameters and returns its rows.
    pub async fn run(&self, command: &Command<'_>) -> Result<Vec<Row>, Error> {
        self.query(command.sql(), &command.params()).await
    }

    /// Runs a statement that returns one row or none.
    pub async fn query_opt(&self, sql: &str, params: &[&(dyn ToSql + Sync)]) -> Result<Option<Row>, Error> {
        self.flight(async {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().query_opt(&statement, params).await
        })
        .await
    }

    /// Runs a statement that returns exactly one row.
    pub async fn query_one(&self, sql: &str, params: &[&(dyn ToSql + Sync)]) -> Result<Row, Error> {
        self.flight(async {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().query_one(&statement, params).await
        })
        .await
    }

    /// Runs a statement and returns how many rows it touched.
    pub async fn execute(&self, sql: &str, params: &[&(dyn ToSql + Sync)]) -> Result<u64, Error> {
        self.flight(async {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().execute(&statement, params).await
        })
        .await
    }

    /// Runs statements without parameters, e.g. `SAVEPOINT`.
    pub async fn batch_execute(&self, sql: &str) -> Result<(), Error> {
        self.flight(self.client().batch_execute(sql)).await
    }

    /// Rolls back to a savepoint and drops all after-commit callbacks. No event may have been recorded, and no callback
    /// registered, before that savepoint.
    pub async fn roll_back_to(&self, savepoint: &str) -> Result<(), Error> {
        self.batch_execute(&format!("ROLLBACK TO SAVEPOINT {savepoint}")).await?;
        lock(&self.after_commit).clear();
        Ok(())
    }

    fn phase(&self) -> Phase {
        *lock(&self.phase)
    }

    fn enter(&self, phase: Phase) {
        *lock(&self.phase) = phase;
    }

    pub(crate) fn is_in_transaction(&self) -> bool {
        self.phase() == Phase::Open
    }

    pub(crate) async fn begin(&self) -> Result<(), Error> {
        self.enter(Phase::Open);
        self.batch_execute("BEGIN").await
    }

    pub(crate) async fn begin_batch(&self) -> Result<(), Error> {
        self.enter(Phase::Open);
        self.batch_execute(BEGIN_OF_A_BATCH).await
    }

    /// Opens the transaction of [`crate::Database::write_opening`] and runs its first statement in one round trip. If a
    /// transaction is already open, this only runs the statement.
    ///
    /// If the server rejected the BEGIN, the statement would autocommit although this call fails. The statement must
    /// therefore be harmless on its own, or check `transaction_deferrable`. Only this BEGIN turns that setting on, and
    /// it has no other effect on a read-write transaction.
    pub async fn open_with(&self, sql: &str, params: &[&(dyn ToSql + Sync)]) -> Result<Vec<Row>, Error> {
        if self.is_in_transaction() {
            return self.query(sql, params).await;
        }
        // Prepare first, so that the statement is sent right behind the BEGIN.
        self.prepare(sql).await?;
        self.enter(Phase::Open);
        let (begun, rows) = tokio::join!(biased; self.batch_execute(BEGIN_OF_A_BATCH), self.query(sql, params));
        begun?;
        rows
    }

    /// Declares that no statement follows this transaction's work, so [`Connection::last`] may commit.
    pub(crate) fn set_ends_with_the_work(&self) {
        self.ends_with_the_work.store(true, Ordering::Relaxed);
    }

    /// Runs a part of the work that more statements will follow. Inside it, [`Connection::last`] does not commit.
    pub async fn before_more<T>(&self, part: impl Future<Output = T>) -> T {
        let ends = self.ends_with_the_work.swap(false, Ordering::Relaxed);
        let outcome = part.await;
        self.ends_with_the_work.store(ends, Ordering::Relaxed);
        outcome
    }

    /// Runs statements in order, pipelined, and returns the rows of each.
    pub async fn all(&self, commands: &[Command<'_>]) -> Result<Vec<Vec<Row>>, Error> {
        self.prepare_all(commands).await?;
        self.send(commands).await
    }

    /// Runs the last statements of a transaction's work, pipelined. If nothing follows the work (as in a batch), COMMIT
    /// is sent in the same round trip and any later statement is rejected.
    ///
    /// Every failure condition must raise an SQL error, which makes the COMMIT roll back. The returned rows arrive too
    /// late to decide against committing.
    pub async fn last(&self, commands: &[Command<'_>]) -> Result<Vec<Vec<Row>>, Error> {
        if !self.ends_with_the_work.load(Ordering::Relaxed) {
            return self.all(commands).await;
        }
        self.prepare_all(commands).await?;
        let has_failed = self.failed.load(Ordering::Relaxed);
        let end = async {
            // A statement whose parameters fail to serialise never reaches the server, so the others would commit.
            let is_unsent = !has_failed && self.failed.load(Ordering::Relaxed);
            self.batch_execute(if is_unsent { "ROLLBACK" } else { self.commit_statement() }).await
        };
        let (answers, ended) = tokio::join!(biased; self.send(commands), end);
        if ended.is_ok() {
            self.enter(if answers.is_ok() { Phase::Committed } else { Phase::RolledBack });
        }
        let answers = answers?;
        ended?;
        Ok(answers)
    }

    async fn prepare_all(&self, commands: &[Command<'_>]) -> Result<(), Error> {
        for command in commands {
            self.prepare(command.sql()).await?;
        }
        Ok(())
    }

    /// Sends prepared statements in order when the future is first polled.
    async fn send(&self, commands: &[Command<'_>]) -> Result<Vec<Vec<Row>>, Error> {
        let params: Vec<_> = commands.iter().map(Command::params).collect();
        let statements = commands.iter().zip(&params).map(|(command, params)| self.query(command.sql(), params));
        join_all(statements).await.into_iter().collect()
    }

    /// Returns whether [`Connection::last`] has already committed the transaction.
    pub(crate) fn has_committed(&self) -> bool {
        self.phase() == Phase::Committed
    }

    fn commit_statement(&self) -> &'static str {
        if self.failed.load(Ordering::Relaxed) { "SELECT 1; COMMIT" } else { "COMMIT" }
    }

    /// Commits. After a failed statement a bare COMMIT would roll back and report success, so a `SELECT 1` is sent
    /// first. That fails unless the work rolled back to a savepoint.
    pub(crate) async fn commit(&self) -> Result<(), Error> {
        match self.phase() {
            Phase::Outside | Phase::Committed => Ok(()),
            Phase::RolledBack => Err(Error::Ended),
            Phase::Open => {
                self.batch_execute(self.commit_statement()).await?;
                self.enter(Phase::Outside);
                Ok(())
            }
        }
    }

    pub(crate) async fn rollback(&self) -> Result<(), Error> {
        if self.is_in_transaction() {
            self.batch_execute("ROLLBACK").await?;
            self.enter(Phase::Outside);
        }
        Ok(())
    }

    /// Notifies this process's relay after the commit that the outbox has due rows.
    pub(crate) fn note_due_events(&self) {
        let nudge = Arc::clone(&self.outbox_nudge);
        self.after_commit(move || nudge.notify_one());
    }

    /// Returns the lease id and duration, in seconds, for new outbox rows in [`crate::Database::write`] and its
    /// variants. `None` means that rows are not pre-leased and are due immediately. Public for repositories that record
    /// an event in their own statement; they must then call [`Connection::note_recorded`].
    pub fn pre_lease(&self) -> Option<(Uuid, f64)> {
        match &self.destination {
            Destination::Relay(relay) => Some((relay.lease(), handover::LEASE.as_secs_f64())),
            Destination::Outbox | Destination::Queues(_) => None,
        }
    }

    /// Registers recorded events. After the commit they are handed to the relay, or the relay is notified of them.
    pub fn note_recorded(&self, events: impl IntoIterator<Item = Recorded>) {
        match &self.destination {
            Destination::Relay(relay) => self.after_commit(relay.delivery(events.into_iter().collect())),
            Destination::Outbox | Destination::Queues(_) => self.note_due_events(),
        }
    }

    /// Registers a callback that runs only if this transaction of [`crate::Database::write`] or a variant commits, e.g.
    /// to invalidate cache entries or wake workers. It must not block.
    pub fn after_commit(&self, work: impl FnOnce() + Send + 'static) {
        lock(&self.after_commit).push(Box::new(work));
    }

    pub(crate) fn run_after_commit(&self) {
        let left = std::mem::take(&mut *lock(&self.after_commit));
        left.into_iter().for_each(|work| work());
    }

    /// Keeps `guard` until the transaction has committed or rolled back, and drops it before [`crate::Database::write`]
    /// returns.
    pub fn keep_until_end(&self, guard: impl Any + Send) {
        lock(&self.kept).push(Box::new(guard));
    }

    /// Returns whether direct enqueue is on: the queues are in this database, and events are inserted into them. A
    /// repository that records an event in its own statement must then also enqueue it and call
    /// [`Connection::note_filled_queues`].
    pub fn has_direct_enqueue(&self) -> bool {
        matches!(self.destination, Destination::Queues(_))
    }

    /// Wakes the consumers of these queues after the commit.
    pub fn note_filled_queues(&self, queues: impl IntoIterator<Item = String>) {
        if let Destination::Queues(wake) = &self.destination {
            let (wake, queues) = (Arc::clone(wake), BTreeSet::from_iter(queues));
            self.after_commit(move || wake(&Vec::from_iter(queues)));
        }
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Drop for Connection {
    fn drop(&mut self) {
        let abandoned = self.in_flight.load(Ordering::Relaxed) > 0 || self.is_in_transaction();
        if !abandoned && !self.read_only.load(Ordering::Relaxed) {
            return;
        }
        let Some(object) = self.object.take() else { return };
        let client = Object::take(object);
        if !abandoned {
            return;
        }
        let (cancel, tls) = (client.cancel_token(), self.tls.clone());
        if let Ok(runtime) = tokio::runtime::Handle::try_current() {
            runtime.spawn(async move {
                if let Err(error) = cancel.cancel_query(tls).await {
                    tracing::debug!(%error, "could not cancel an abandoned statement; its connection is closed");
                }
                drop(client);
            });
        }
    }
}
