//! Write access to the database: statements that write, BEGIN and COMMIT, and what has to happen after the commit.

use std::any::Any;
use std::collections::{BTreeSet, HashMap};
use std::ops::Deref;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use domain::EventId;
use events::Draft;
use tokio::sync::Notify;
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;
use traces::{KeyValue, Span, SpanKind, TraceParent};
use uuid::Uuid;

use crate::BoxFuture;
use crate::connection::{Phase, lock};
use crate::handover::{self, Handover};
use crate::outbox::Recorded;
use crate::{AsSql, Command, Connection, Error};

/// Opens a batch transaction. `DEFERRABLE` is the marker described in [`Transaction::open_with`].
const BEGIN_OF_A_BATCH: &str = "BEGIN DEFERRABLE";
/// Opens a reading transaction whose statements share one snapshot.
pub(crate) const BEGIN_SNAPSHOT: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ";
/// Like [`BEGIN_SNAPSHOT`], with a batch's planner settings, for a connection that lacks them.
pub(crate) const BEGIN_OF_A_READ: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ;
    SET LOCAL plan_cache_mode = force_generic_plan; SET LOCAL enable_seqscan = off; SET LOCAL cpu_index_tuple_cost = 1";

/// Destination of recorded events after the commit.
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

/// A connection that can write. Only [`crate::Database::write`] and its variants create one. It dereferences to
/// [`Connection`], so functions that read also work inside a transaction.
///
/// ```no_run
/// database::statements! { TAKE = "DELETE FROM jobs RETURNING id"; }
/// async fn take(tx: &database::Transaction) {
///     tx.query(TAKE, &[]).await.unwrap();
///     tx.run(&database::Command::new(TAKE)).await.unwrap();
///     tx.execute(TAKE, &[]).await.unwrap();
/// }
/// ```
///
/// None of these calls compiles on a [`Connection`]:
///
/// ```compile_fail,E0277
/// database::statements! { TAKE = "DELETE FROM jobs RETURNING id"; }
/// async fn take(db: &database::Connection) {
///     db.query(TAKE, &[]).await.unwrap();
/// }
/// ```
///
/// ```compile_fail,E0308
/// database::statements! { TAKE = "DELETE FROM jobs RETURNING id"; }
/// async fn take(db: &database::Connection) {
///     db.run(&database::Command::new(TAKE)).await.unwrap();
/// }
/// ```
///
/// ```compile_fail,E0599
/// database::statements! { TAKE = "DELETE FROM jobs RETURNING id"; }
/// async fn take(db: &database::Connection) {
///     db.execute(TAKE, &[]).await.unwrap();
/// }
/// ```
pub struct Transaction {
    connection: Connection,
    /// No statement follows the transaction's work, so COMMIT can be pipelined with its last statements.
    ends_with_the_work: AtomicBool,
    /// [`Transaction::last`] has sent COMMIT, whatever its outcome.
    commit_sent: AtomicBool,
    kept: Mutex<Vec<Box<dyn Any + Send>>>,
    after_commit: Mutex<Vec<Box<dyn FnOnce() + Send>>>,
    destination: Destination,
    outbox_nudge: Arc<Notify>,
    /// Trace of the recorded events. An event whose cause has its own trace uses that instead.
    trace: Option<TraceParent>,
    traces_of_events: Mutex<HashMap<EventId, TraceParent>>,
}

impl Deref for Transaction {
    type Target = Connection;

    fn deref(&self) -> &Connection {
        &self.connection
    }
}

impl Transaction {
    /// Wraps a connection and sends nothing. Until BEGIN is sent, each statement is its own implicit transaction.
    pub(crate) fn new(
        connection: Connection,
        destination: Destination,
        outbox_nudge: Arc<Notify>,
        trace: Option<TraceParent>,
    ) -> Transaction {
        Transaction {
            connection,
            ends_with_the_work: AtomicBool::new(false),
            commit_sent: AtomicBool::new(false),
            kept: Mutex::default(),
            after_commit: Mutex::default(),
            destination,
            outbox_nudge,
            trace,
            traces_of_events: Mutex::default(),
        }
    }

    /// Runs a statement and returns its rows.
    pub fn query<'a>(
        &'a self,
        sql: &'a (impl AsSql + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        self.rows(sql.as_sql(), params)
    }

    /// Runs a statement that returns one row or none.
    pub fn query_opt<'a>(
        &'a self,
        sql: &'a (impl AsSql + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Option<Row>, Error>> {
        self.optional_row(sql.as_sql(), params)
    }

    /// Runs a statement that returns exactly one row.
    pub fn query_one<'a>(
        &'a self,
        sql: &'a (impl AsSql + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Row, Error>> {
        self.one_row(sql.as_sql(), params)
    }

    /// Runs a statement and returns how many rows it touched.
    pub fn execute<'a>(
        &'a self,
        sql: &'a (impl AsSql + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<u64, Error>> {
        self.row_count(sql.as_sql(), params)
    }

    /// Runs a statement with its parameters and returns its rows.
    pub fn run<'a>(&'a self, command: &'a Command<'a>) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        Box::pin(async move { self.rows(command.sql(), &command.params()).await })
    }

    /// Runs statements in order, pipelined, and returns the rows of each.
    pub fn all<'a>(&'a self, commands: &'a [Command<'a>]) -> BoxFuture<'a, Result<Vec<Vec<Row>>, Error>> {
        Box::pin(async move {
            self.prepare_all(commands).await?;
            self.send(commands).await
        })
    }

    /// Runs statements without parameters, e.g. `SAVEPOINT`.
    pub fn batch_execute<'a>(&'a self, sql: &'a (impl AsSql + ?Sized)) -> BoxFuture<'a, Result<(), Error>> {
        self.run_unprepared(sql.as_sql())
    }

    /// Rolls back to a savepoint and drops all after-commit callbacks. No event may have been recorded, and no callback
    /// registered, before that savepoint.
    pub fn roll_back_to<'a>(&'a self, savepoint: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            self.batch_execute(&format!("ROLLBACK TO SAVEPOINT {savepoint}")).await?;
            lock(&self.after_commit).clear();
            Ok(())
        })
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
    pub fn open_with<'a>(
        &'a self,
        sql: &'a (impl AsSql + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        self.begin_and_query(sql.as_sql(), params)
    }

    fn begin_and_query<'a>(
        &'a self,
        sql: &'a str,
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        Box::pin(async move {
            if self.is_in_transaction() {
                return self.query(sql, params).await;
            }
            // Prepare first, so that the statement is sent right behind the BEGIN.
            self.prepare(sql).await?;
            self.enter(Phase::Open);
            let (begun, rows) = tokio::join!(biased; self.batch_execute(BEGIN_OF_A_BATCH), self.query(sql, params));
            begun?;
            rows
        })
    }

    /// Declares that no statement follows this transaction's work, so [`Transaction::last`] may commit.
    pub(crate) fn set_ends_with_the_work(&self) {
        self.ends_with_the_work.store(true, Ordering::Relaxed);
    }

    /// Runs a part of the work that more statements will follow. Inside it, [`Transaction::last`] does not commit.
    pub async fn before_more<T>(&self, part: impl Future<Output = T>) -> T {
        let ends = self.ends_with_the_work.swap(false, Ordering::Relaxed);
        let outcome = part.await;
        self.ends_with_the_work.store(ends, Ordering::Relaxed);
        outcome
    }

    /// Runs the last statements of a transaction's work, pipelined. If nothing follows the work (as in a batch), COMMIT
    /// is sent in the same round trip and any later statement is rejected.
    ///
    /// Every failure condition must raise an SQL error, which makes the COMMIT roll back. The returned rows arrive too
    /// late to decide against committing.
    pub fn last<'a>(&'a self, commands: &'a [Command<'a>]) -> BoxFuture<'a, Result<Vec<Vec<Row>>, Error>> {
        Box::pin(async move {
            if !self.ends_with_the_work.load(Ordering::Relaxed) {
                return self.all(commands).await;
            }
            self.prepare_all(commands).await?;
            self.commit_sent.store(true, Ordering::Relaxed);
            let has_failed = self.has_failed();
            let end = async {
                // A statement whose parameters fail to serialise never reaches the server, so the others would commit.
                let is_unsent = !has_failed && self.has_failed();
                self.batch_execute(if is_unsent { "ROLLBACK" } else { self.commit_statement() }).await
            };
            let (results, ended) = tokio::join!(biased; self.send(commands), end);
            if ended.is_ok() {
                self.enter(if results.is_ok() { Phase::Committed } else { Phase::RolledBack });
            }
            let results = results?;
            ended?;
            Ok(results)
        })
    }

    /// Returns whether [`Transaction::last`] has already committed the transaction.
    pub(crate) fn has_committed(&self) -> bool {
        self.phase() == Phase::Committed
    }

    /// Returns whether a transaction is open and no COMMIT was sent, so that a lost connection certainly rolls it back.
    pub fn is_before_commit(&self) -> bool {
        self.is_in_transaction() && !self.commit_sent.load(Ordering::Relaxed)
    }

    fn commit_statement(&self) -> &'static str {
        if self.has_failed() { "SELECT 1; COMMIT" } else { "COMMIT" }
    }

    /// Commits if a transaction is open, then runs the after-commit callbacks.
    ///
    /// After a failed statement a bare COMMIT would roll back and report success, so a `SELECT 1` is sent first. That
    /// fails unless the work rolled back to a savepoint.
    pub(crate) async fn commit(self) -> Result<(), Error> {
        match self.phase() {
            Phase::Outside | Phase::Committed => {}
            Phase::RolledBack => return Err(Error::Ended),
            Phase::Open => {
                self.batch_execute(self.commit_statement()).await?;
                self.enter(Phase::Outside);
            }
        }
        self.run_after_commit();
        Ok(())
    }

    pub(crate) async fn rollback(self) -> Result<(), Error> {
        if self.is_in_transaction() {
            self.batch_execute("ROLLBACK").await?;
            self.enter(Phase::Outside);
        }
        Ok(())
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

    /// Notifies this process's relay after the commit that the outbox has due rows.
    pub(crate) fn note_due_events(&self) {
        let nudge = Arc::clone(&self.outbox_nudge);
        self.after_commit(move || nudge.notify_one());
    }

    /// Returns the lease id and duration, in seconds, for new outbox rows in [`crate::Database::write`] and its
    /// variants. `None` means that rows are not pre-leased and are due immediately. Public for repositories that record
    /// an event in their own statement; they must then call [`Transaction::note_recorded`].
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
    /// [`Transaction::note_filled_queues`].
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
