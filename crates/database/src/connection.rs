//! One connection: prepared statements from its cache, and no way to leave an open transaction behind.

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

use crate::fresh::{self, Handover};
use crate::outbox::Recorded;
use crate::{Command, Error};

/// The server ends a statement after [`STATEMENT_TIMEOUT`]; who hears nothing for this long has lost the server.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(40);
/// A statement that takes longer is ended by the server.
pub(crate) const STATEMENT_TIMEOUT: Duration = Duration::from_secs(30);

/// Opens a transaction of a batch. `DEFERRABLE` is the mark that [`Connection::open_with`] tells of.
///
/// The statements of batches find rows by their keys, however many keys there are and however few rows the tables had
/// when they were last counted: one plan for all of them, which follows the indexes. Left to itself the server plans
/// anew for every number of keys, or keeps a plan that reads a table whole because it was small. Forbidden that, it
/// reads an index whole instead, unless each entry has a price.
///
/// They wait for a lock much longer than any work of ours holds one, and not as long as an operator may who builds an
/// index: all of a batch waits for the one that is locked out, and finds out by going one by one.
const BEGIN_OF_A_BATCH: &str = "BEGIN DEFERRABLE; SET LOCAL plan_cache_mode = force_generic_plan;
    SET LOCAL enable_seqscan = off; SET LOCAL cpu_index_tuple_cost = 1; SET LOCAL lock_timeout = '5s'";

/// Connections that rest are opened anew when a server would not write, if they are older than this.
const REOPENED_AFTER: Duration = Duration::from_secs(5);

/// Where a connection stands with its transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// None is open.
    Outside,
    Open,
    /// Ended by the last statements of its work: nothing may follow.
    Committed,
    /// Likewise, but in vain.
    RolledBack,
}

/// Where recorded events go once they are committed.
#[derive(Clone)]
pub(crate) enum Destination {
    /// Into the outbox, where a relay finds them when it is told.
    Outbox,
    /// To a relay of this process, whose rows they are from birth.
    Relay(Handover),
    /// Into the queues, which lie beside the tables; whoever reads them is told.
    Queues(Arc<Wake>),
}

/// Is told which queues got something.
pub(crate) type Wake = dyn Fn(&[String]) + Send + Sync;

/// A pooled connection, alone or inside a transaction of [`crate::Database::write`].
///
/// Invariant: it goes back to the pool only when nothing is in flight and no transaction is open.
/// If the future that uses it is dropped half-way, the statement is cancelled in the server and the
/// connection is closed.
pub struct Connection {
    object: Option<Object>,
    /// How a statement is cancelled: over a connection of its own.
    tls: MakeRustlsConnect,
    in_flight: AtomicU32,
    phase: Mutex<Phase>,
    /// Nothing follows the work of the transaction, so that its last statements may take the COMMIT with them.
    ends_with_the_work: AtomicBool,
    /// A statement has.
    failed: AtomicBool,
    /// The server would not write, and may have become a standby: others may write by now.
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

    /// What is recorded here belongs to this trace, unless its cause belongs to another.
    pub(crate) fn set_trace(&mut self, trace: Option<TraceParent>) {
        self.trace = trace;
    }

    /// These events, and what they cause in this transaction, belong to their traces.
    pub fn note_traces(&self, traces: impl IntoIterator<Item = (EventId, TraceParent)>) {
        held(&self.traces_of_events).extend(traces);
    }

    /// The trace that an event belongs to, as was noted in this transaction.
    pub fn trace_of(&self, cause: EventId) -> Option<TraceParent> {
        held(&self.traces_of_events).get(&cause).copied()
    }

    /// The trace of each of these, as text; `None` if none has one. Where traces are exported, an event is a span, and what
    /// it causes belongs to that. For a repository whose one statement records an event itself.
    pub fn traces_of<'a>(&self, drafts: impl IntoIterator<Item = &'a Draft>) -> Option<Vec<Option<String>>> {
        let of_cause = |draft: &Draft| self.trace_of(draft.envelope.causation_id?);
        let own = |draft: &Draft| self.trace_of(draft.envelope.event_id);
        let parent = |draft: &Draft| of_cause(draft).or_else(|| own(draft)).or(self.trace);
        let trace = |draft: &Draft| Some(self.begin_event(draft, parent(draft)?));
        let traces: Vec<Option<TraceParent>> = drafts.into_iter().map(trace).collect();
        let is_traced = traces.iter().any(Option::is_some);
        is_traced.then(|| traces.iter().map(|trace| trace.map(|trace| trace.to_string())).collect())
    }

    /// The span of an event that is recorded here ends with the transaction: then others see it.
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

    /// Counts a statement while it runs. Not undone when the future is dropped: that is how drop knows.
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

    /// After a failover a connection may still lead to the server that was the primary, and so may those that rest: they
    /// are opened anew. Young ones stay, so that a server which is meant to be read-only is not asked for more all the time.
    fn has_refused_to_write(&self) {
        self.read_only.store(true, Ordering::Relaxed);
        if let Some(pool) = Object::pool(self.client()) {
            pool.retain(|_, metrics| metrics.age() < REOPENED_AFTER);
        }
    }

    /// Nobody answers here any more. Connections that rest may be as dead: each would be waited for as long, one after
    /// the other, so all of them go.
    fn lost(&self) -> Error {
        if let Some(pool) = Object::pool(self.client()) {
            let gone = pool.retain(|_, _| false).removed.len();
            tracing::warn!(gone, "the database does not answer; connections that rest are opened anew");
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

    /// Goes back to a savepoint, before which nothing may have been recorded, nor left for after the commit.
    pub async fn roll_back_to(&self, savepoint: &str) -> Result<(), Error> {
        self.batch_execute(&format!("ROLLBACK TO SAVEPOINT {savepoint}")).await?;
        held(&self.after_commit).clear();
        Ok(())
    }

    fn phase(&self) -> Phase {
        *held(&self.phase)
    }

    fn enter(&self, phase: Phase) {
        *held(&self.phase) = phase;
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

    /// Opens the transaction of [`crate::Database::write_opening`] together with its first statement, in one round trip;
    /// in one that is open it is a statement like any other.
    ///
    /// If the server did not understand the BEGIN, the statement would be a transaction of its own, committed although
    /// this fails. So it has to do no harm alone, or to look for `transaction_deferrable`, which only this BEGIN sets:
    /// to a transaction that writes it means nothing else.
    pub async fn open_with(&self, sql: &str, params: &[&(dyn ToSql + Sync)]) -> Result<Vec<Row>, Error> {
        if self.is_in_transaction() {
            return self.query(sql, params).await;
        }
        // Prepared beforehand, it goes out right behind the BEGIN.
        self.prepare(sql).await?;
        self.enter(Phase::Open);
        let (begun, rows) = tokio::join!(biased; self.batch_execute(BEGIN_OF_A_BATCH), self.query(sql, params));
        begun?;
        rows
    }

    /// Nothing follows the work of this transaction.
    pub(crate) fn set_ends_with_the_work(&self) {
        self.ends_with_the_work.store(true, Ordering::Relaxed);
    }

    /// Runs a part of the work that more will follow: what it takes for its [last](Connection::last) statements does not
    /// commit.
    pub async fn before_more<T>(&self, part: impl Future<Output = T>) -> T {
        let ends = self.ends_with_the_work.swap(false, Ordering::Relaxed);
        let outcome = part.await;
        self.ends_with_the_work.store(ends, Ordering::Relaxed);
        outcome
    }

    /// Runs statements in this order, all on their way at once; what each of them returns.
    pub async fn all(&self, commands: &[Command<'_>]) -> Result<Vec<Vec<Row>>, Error> {
        self.prepare_all(commands).await?;
        self.send(commands).await
    }

    /// Runs the last statements of a transaction's work, all on their way at once; where nothing follows the work (a
    /// batch), the COMMIT goes with them in the same round trip, and any later statement is refused.
    ///
    /// Whatever is wrong has to be an error of a statement, for then the COMMIT rolls back: what the statements return
    /// comes too late to change one's mind.
    pub async fn last(&self, commands: &[Command<'_>]) -> Result<Vec<Vec<Row>>, Error> {
        if !self.ends_with_the_work.load(Ordering::Relaxed) {
            return self.all(commands).await;
        }
        self.prepare_all(commands).await?;
        let has_failed = self.failed.load(Ordering::Relaxed);
        let end = async {
            // A statement whose parameters cannot be written never reaches the server, where the others would commit.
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

    /// Prepared beforehand, they go out in this order when this is first polled.
    async fn send(&self, commands: &[Command<'_>]) -> Result<Vec<Vec<Row>>, Error> {
        let params: Vec<_> = commands.iter().map(Command::params).collect();
        let statements = commands.iter().zip(&params).map(|(command, params)| self.query(command.sql(), params));
        join_all(statements).await.into_iter().collect()
    }

    /// Did the last statements commit, before the work was over?
    pub(crate) fn has_committed(&self) -> bool {
        self.phase() == Phase::Committed
    }

    fn commit_statement(&self) -> &'static str {
        if self.failed.load(Ordering::Relaxed) { "SELECT 1; COMMIT" } else { "COMMIT" }
    }

    /// After a failed statement a bare COMMIT rolls back and reports success. Then a statement goes before
    /// it, which fails unless the work went back to a savepoint.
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

    /// Tells a relay of this process, once this is committed, that the outbox has something due.
    pub(crate) fn note_due_events(&self) {
        let nudge = Arc::clone(&self.outbox_nudge);
        self.after_commit(move || nudge.notify_one());
    }

    /// The lease with which outbox rows are born in [`crate::Database::write`] and its kin, and for how many seconds it
    /// holds; without one they are due at once. For a repository whose one statement records an event itself; it then
    /// tells [`Connection::note_recorded`].
    pub fn lease_from_birth(&self) -> Option<(Uuid, f64)> {
        match &self.destination {
            Destination::Relay(relay) => Some((relay.lease(), fresh::LEASE.as_secs_f64())),
            Destination::Outbox | Destination::Queues(_) => None,
        }
    }

    /// What was recorded: the relay gets it, or is told, once this is committed.
    pub fn note_recorded(&self, events: impl IntoIterator<Item = Recorded>) {
        match &self.destination {
            Destination::Relay(relay) => self.after_commit(relay.delivery(events.into_iter().collect())),
            Destination::Outbox | Destination::Queues(_) => self.note_due_events(),
        }
    }

    /// Leaves something to do once this transaction of [`crate::Database::write`] or its kin is committed, and never if it
    /// is not: to forget copies, to nudge workers. It may not block.
    pub fn after_commit(&self, work: impl FnOnce() + Send + 'static) {
        held(&self.after_commit).push(Box::new(work));
    }

    pub(crate) fn do_what_was_left(&self) {
        let left = std::mem::take(&mut *held(&self.after_commit));
        left.into_iter().for_each(|work| work());
    }

    /// Drops `guard` after the transaction's end, committed or not, and before [`crate::Database::write`] answers.
    pub fn keep_until_end(&self, guard: impl Any + Send) {
        held(&self.kept).push(Box::new(guard));
    }

    /// Whether the queues lie beside the tables, so that events go straight into them. For a repository whose one
    /// statement records an event itself: it then sends it, too, and tells [`Connection::note_filled_queues`].
    pub fn has_queues_beside(&self) -> bool {
        matches!(self.destination, Destination::Queues(_))
    }

    /// Wakes whoever reads these queues once this is committed.
    pub fn note_filled_queues(&self, queues: impl IntoIterator<Item = String>) {
        if let Destination::Queues(wake) = &self.destination {
            let (wake, queues) = (Arc::clone(wake), BTreeSet::from_iter(queues));
            self.after_commit(move || wake(&Vec::from_iter(queues)));
        }
    }
}

fn held<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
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
