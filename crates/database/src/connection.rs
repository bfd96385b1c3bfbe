//! Pooled connection for reading, with a prepared statement cache, pipelining and cancellation safety. It never returns
//! to the pool with an open transaction.

use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use deadpool_postgres::Object;
use futures_util::future::join_all;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::ToSql;
use tokio_postgres::{Row, Statement};
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::plans::Plans;
use crate::transaction::{BEGIN_OF_A_READ, BEGIN_SNAPSHOT};
use crate::{AsSql, BoxFuture, Command, Error, ReadOnly, ReadSql, is_primary_lost};

/// Default client-side timeout. The server cancels a statement after [`STATEMENT_TIMEOUT`], so a longer silence means that the
/// server is unreachable.
pub const RESPONSE_TIMEOUT: Duration = Duration::from_secs(40);
/// The server cancels any statement that takes longer than this.
pub(crate) const STATEMENT_TIMEOUT: Duration = Duration::from_secs(30);

/// When the server rejects a write as read-only, idle connections older than this are closed.
const REOPENED_AFTER: Duration = Duration::from_secs(5);

/// Transaction state of a connection. [`crate::Transaction`] changes it; the connection needs it to reject late
/// statements and to decide whether it may return to the pool.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phase {
    /// No transaction is open.
    Outside,
    Open,
    /// Committed together with the work's last statements. No statement may follow.
    Committed,
    /// Rolled back together with the work's last statements. No statement may follow.
    RolledBack,
}

/// A pooled connection that can only read. Writing needs a [`crate::Transaction`].
///
/// Invariant: it goes back to the pool only when nothing is in flight and no transaction is open.
/// If the future that uses it is dropped half-way, the statement is cancelled in the server and the
/// connection is closed.
pub struct Connection {
    object: Option<Object>,
    /// TLS connector for cancel requests, which use a separate connection.
    tls: MakeRustlsConnect,
    plans: Plans,
    response_timeout: Duration,
    in_flight: AtomicU32,
    phase: Mutex<Phase>,
    /// A statement has failed.
    failed: AtomicBool,
    /// The connection broke, or the server rejected a write as read-only. Another server may now be the primary.
    stale: AtomicBool,
}

impl Connection {
    pub(crate) fn new(object: Object, tls: MakeRustlsConnect, plans: Plans, response_timeout: Duration) -> Connection {
        Connection {
            object: Some(object),
            tls,
            plans,
            response_timeout,
            in_flight: AtomicU32::new(0),
            phase: Mutex::new(Phase::Outside),
            failed: AtomicBool::new(false),
            stale: AtomicBool::new(false),
        }
    }

    /// Prepares a statement, or finds it in this connection's cache.
    pub fn prepare<'a>(&'a self, sql: &'a (impl AsSql + ?Sized)) -> BoxFuture<'a, Result<Statement, Error>> {
        self.prepared(sql.as_sql())
    }

    /// Runs a reading statement and returns its rows.
    pub fn query<'a>(
        &'a self,
        sql: &'a (impl ReadOnly + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        self.rows(sql.as_sql(), params)
    }

    /// Like [`Connection::query`], but bypasses the statement cache, so that the server always plans for the given
    /// values. That costs one more round trip.
    pub fn query_replanned<'a>(
        &'a self,
        sql: &'a str,
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        Box::pin(self.flight(self.client().query(sql, params)))
    }

    /// Runs a reading statement that returns one row or none.
    pub fn query_opt<'a>(
        &'a self,
        sql: &'a (impl ReadOnly + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Option<Row>, Error>> {
        self.optional_row(sql.as_sql(), params)
    }

    /// Runs a reading statement that returns exactly one row.
    pub fn query_one<'a>(
        &'a self,
        sql: &'a (impl ReadOnly + ?Sized),
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Row, Error>> {
        self.one_row(sql.as_sql(), params)
    }

    /// Runs a reading statement with its parameters and returns its rows.
    pub fn run<'a>(&'a self, command: &'a Command<'a, false>) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        Box::pin(async move { self.rows(command.sql(), &command.params()).await })
    }

    /// Runs `reads` in one snapshot, so that a record and its child rows agree. `reads` must only read, be the only
    /// user of this connection, and wait for nothing else. Inside a transaction this has no effect: lock the record.
    pub async fn snapshot<T, E: From<Error>>(&self, reads: BoxFuture<'_, Result<T, E>>) -> Result<T, E> {
        if self.phase() != Phase::Outside {
            return reads.await;
        }
        self.enter(Phase::Open);
        self.run_unprepared(BEGIN_SNAPSHOT).await?;
        let result = reads.await;
        // After a timeout or a failed COMMIT, the phase keeps the connection out of the pool.
        if self.in_flight.load(Ordering::Relaxed) == 0 {
            match self.run_unprepared("COMMIT").await {
                Ok(()) => self.enter(Phase::Outside),
                Err(error) => tracing::debug!(%error, "cannot end a snapshot; closing its connection"),
            }
        }
        result
    }

    /// Runs reading statements in order, pipelined, and returns the rows of each. Unless a transaction is open, they
    /// share one snapshot.
    pub async fn all(&self, commands: &[Command<'_, false>]) -> Result<Vec<Vec<Row>>, Error> {
        self.all_in(BEGIN_SNAPSHOT, commands).await
    }

    /// Like [`Connection::all`], for frequent reads by an array of keys, which the server would otherwise replan on every
    /// call. They get a batch's planner settings. That costs more statements, unless the connection comes from
    /// [`crate::Database::read_by_keys`].
    pub async fn all_by_keys(&self, commands: &[Command<'_, false>]) -> Result<Vec<Vec<Row>>, Error> {
        match (self.plans, commands) {
            (Plans::ByKeys, [command]) => Ok(vec![self.run(command).await?]),
            (Plans::ByKeys, _) => self.all(commands).await,
            (Plans::Default | Plans::Any, _) => self.all_in(BEGIN_OF_A_READ, commands).await,
        }
    }

    fn all_in<'a>(
        &'a self,
        begin: &'a str,
        commands: &'a [Command<'a, false>],
    ) -> BoxFuture<'a, Result<Vec<Vec<Row>>, Error>> {
        Box::pin(async move {
            self.prepare_all(commands).await?;
            if self.phase() != Phase::Outside || commands.is_empty() {
                return self.send(commands).await;
            }
            let (begin, commit) = (self.run_unprepared(begin), self.run_unprepared("COMMIT"));
            let (begun, rows, ended) = tokio::join!(biased; begin, self.send(commands), commit);
            if ended.is_err() {
                // Keeps the connection out of the pool.
                self.enter(Phase::Open);
            }
            let rows = begun.and(rows)?;
            ended.map(|()| rows)
        })
    }

    /// Runs one statement like [`Connection::all_by_keys`], with `keys` as its only parameter.
    pub async fn query_by_keys<K: ToSql + Sync>(&self, sql: &ReadSql, keys: &[K]) -> Result<Vec<Row>, Error> {
        Ok(self.all_by_keys(&[Command::read(sql).with(keys)]).await?.pop().unwrap_or_default())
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
        let result = tokio::time::timeout(self.response_timeout, work).await.map_err(|_| self.lost())?;
        self.in_flight.fetch_sub(1, Ordering::Relaxed);
        result.map_err(|error| {
            self.failed.store(true, Ordering::Relaxed);
            if error.code() == Some(&SqlState::READ_ONLY_SQL_TRANSACTION) {
                // A deliberately read-only server must not cause constant reconnects.
                self.mark_stale(REOPENED_AFTER);
            } else if is_primary_lost(&error) {
                self.mark_stale(Duration::ZERO);
            }
            Error::from(error)
        })
    }

    /// Marks this connection for closing and closes idle ones: after a failover they may still lead to the former
    /// primary. Those younger than `keep` stay open.
    fn mark_stale(&self, keep: Duration) {
        self.stale.store(true, Ordering::Relaxed);
        if let Some(pool) = Object::pool(self.client()) {
            pool.retain(|_, metrics| metrics.age() < keep);
        }
    }

    /// Handles a response timeout by closing all idle connections. They may be dead too, and each would otherwise cost
    /// another full timeout.
    fn lost(&self) -> Error {
        if let Some(pool) = Object::pool(self.client()) {
            let gone = pool.retain(|_, _| false).removed.len();
            tracing::warn!(gone, "the database is not responding; closed all idle connections");
        }
        Error::TimedOut(self.response_timeout)
    }

    fn prepared<'a>(&'a self, sql: &'a str) -> BoxFuture<'a, Result<Statement, Error>> {
        Box::pin(self.flight(self.client().prepare_cached(sql)))
    }

    pub(crate) fn rows<'a>(
        &'a self,
        sql: &'a str,
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Vec<Row>, Error>> {
        Box::pin(self.flight(async move {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().query(&statement, params).await
        }))
    }

    pub(crate) fn optional_row<'a>(
        &'a self,
        sql: &'a str,
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Option<Row>, Error>> {
        Box::pin(self.flight(async move {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().query_opt(&statement, params).await
        }))
    }

    pub(crate) fn one_row<'a>(
        &'a self,
        sql: &'a str,
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<Row, Error>> {
        Box::pin(self.flight(async move {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().query_one(&statement, params).await
        }))
    }

    pub(crate) fn row_count<'a>(
        &'a self,
        sql: &'a str,
        params: &'a [&'a (dyn ToSql + Sync)],
    ) -> BoxFuture<'a, Result<u64, Error>> {
        Box::pin(self.flight(async move {
            let statement = self.client().prepare_cached(sql).await?;
            self.client().execute(&statement, params).await
        }))
    }

    pub(crate) fn run_unprepared<'a>(&'a self, sql: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(self.flight(self.client().batch_execute(sql)))
    }

    pub(crate) async fn prepare_all<const WRITES: bool>(&self, commands: &[Command<'_, WRITES>]) -> Result<(), Error> {
        for command in commands {
            self.prepared(command.sql()).await?;
        }
        Ok(())
    }

    /// Sends prepared statements in order when the future is first polled.
    pub(crate) async fn send<const WRITES: bool>(
        &self,
        commands: &[Command<'_, WRITES>],
    ) -> Result<Vec<Vec<Row>>, Error> {
        let params: Vec<_> = commands.iter().map(Command::params).collect();
        let statements = commands.iter().zip(&params).map(|(command, params)| self.rows(command.sql(), params));
        join_all(statements).await.into_iter().collect()
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.failed.load(Ordering::Relaxed)
    }

    pub(crate) fn phase(&self) -> Phase {
        *lock(&self.phase)
    }

    pub(crate) fn enter(&self, phase: Phase) {
        *lock(&self.phase) = phase;
    }

    pub(crate) fn is_in_transaction(&self) -> bool {
        self.phase() == Phase::Open
    }
}

pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Drop for Connection {
    fn drop(&mut self) {
        let abandoned = self.in_flight.load(Ordering::Relaxed) > 0 || self.is_in_transaction();
        if !abandoned && !self.stale.load(Ordering::Relaxed) {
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
