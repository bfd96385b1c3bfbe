//! Batcher: serves concurrent callers with one transaction or one read.
//!
//! Callers that arrive while a batch is running form the next batch. Batches therefore grow with load, and a lone
//! caller never waits for others. On a busy machine, [`Pace`] lets them grow further.

use std::any::Any;
use std::collections::VecDeque;
use std::marker::PhantomData;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use tokio::sync::oneshot;
use tracing::{Instrument, Span};

use crate::connection::lock;
use crate::erased::{Erased, restore};
use crate::{BoxFuture, Error, Pace};

/// Maximum number of callers in one batch.
const BATCH: usize = 100;

/// Maximum number of queued callers, a few seconds' worth. Further callers are rejected immediately.
const MAX_QUEUED: usize = 5_000;

/// A read that takes longer than this may be on a dead connection, so the next batch starts alongside it.
const SLOW_READ: Duration = Duration::from_millis(250);

/// Whether items are tried as a batch or individually.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Attempt {
    /// First attempt, as a batch. Items that would block on another transaction are skipped, so that they do not delay
    /// the rest.
    Together,
    /// Second attempt, for a skipped item or an item of a failed batch, in its own transaction.
    Alone,
}

/// Whether the work writes or only reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Runs to completion even if its callers are dropped. The next batch waits for it.
    Write,
    /// Is cancelled when all its callers are dropped. Delays the next batch by at most [`SLOW_READ`].
    Read,
}

/// Error type of batched work.
pub trait Failure: From<Error> + std::fmt::Display + Clone + Send + 'static {
    /// Returns whether the error affects every item, because a shared dependency is down. All callers then get the
    /// error and none is retried, so a recovering server is not flooded.
    fn affects_whole_batch(&self) -> bool;
}

/// Results of a batch, in the order of its items. `None` marks a skipped item.
pub type BatchResults<A, E> = Result<Vec<Option<Result<A, E>>>, E>;

type Work<E> = dyn Fn(Vec<Item>, Attempt) -> BoxFuture<'static, BatchResults<Erased, E>> + Send + Sync;

/// A caller's item. Its type and that of its result are erased, so that the batcher's tasks are compiled once.
type Item = Box<dyn AnyItem>;

trait AnyItem: Any + Send {
    fn duplicate(&self) -> Item;
}

impl<I: Clone + Send + 'static> AnyItem for I {
    fn duplicate(&self) -> Item {
        Box::new(self.clone())
    }
}

/// Batcher that runs the same work for many concurrent callers at once. Cheap to clone.
pub struct Batcher<I, A, E>(Arc<Inner<E>>, PhantomData<fn(I) -> A>);

struct Inner<E> {
    work: Box<Work<E>>,
    kind: Kind,
    waiting: Mutex<Waiting<E>>,
    pace: Mutex<Pace>,
}

struct Waiting<E> {
    callers: VecDeque<Caller<E>>,
    is_at_work: bool,
}

/// Result of adding a caller to the queue.
enum Place {
    /// No batch is running, so this caller starts the worker.
    First,
    InLine,
    /// The queue is full.
    None,
}

struct Caller<E> {
    item: Item,
    reply: oneshot::Sender<Result<Erased, E>>,
    span: Span,
}

impl<I, A, E> Clone for Batcher<I, A, E> {
    fn clone(&self) -> Self {
        Batcher(Arc::clone(&self.0), PhantomData)
    }
}

impl<I, A, E> Batcher<I, A, E>
where
    I: Clone + Send + 'static,
    A: Send + 'static,
    E: Failure,
{
    /// Creates a batcher. `work` receives up to 100 items and handles them in its own transaction. If it fails, it must
    /// leave no effects except those that a retry will find again.
    pub fn new(
        work: impl Fn(Vec<I>, Attempt) -> BoxFuture<'static, BatchResults<A, E>> + Send + Sync + 'static,
    ) -> Self {
        Batcher::of(Kind::Write, work)
    }

    /// Like [`Batcher::new`], for either reads or writes.
    pub(crate) fn of(
        kind: Kind,
        work: impl Fn(Vec<I>, Attempt) -> BoxFuture<'static, BatchResults<A, E>> + Send + Sync + 'static,
    ) -> Self {
        let work = move |erased: Vec<Item>, attempt| -> BoxFuture<'static, BatchResults<Erased, E>> {
            let mut items = Vec::with_capacity(erased.len());
            for item in erased {
                items.push(restore(item));
            }
            let batch = work(items, attempt);
            Box::pin(async move { Ok(erase_each(batch.await?)) })
        };
        Batcher(Inner::new(kind, Box::new(work)), PhantomData)
    }

    /// Submits an item and returns its result. The work runs detached, so dropping the caller does not interrupt it. An
    /// item whose caller is dropped before its batch starts is not processed.
    ///
    /// Errors: those of the work on this item alone, regardless of the rest of its batch; [`Error::Overloaded`] if the
    /// queue is full.
    pub async fn submit(&self, item: I) -> Result<A, E> {
        self.0.submit(Box::new(item)).await.map(restore)
    }

    /// Runs the work for this item only, in the caller's task.
    pub(crate) async fn run_alone(&self, item: I) -> Result<A, E> {
        only_result((self.0.work)(vec![Box::new(item)], Attempt::Alone).await).map(restore)
    }
}

fn erase_each<A: Send + 'static, E>(results: Vec<Option<Result<A, E>>>) -> Vec<Option<Result<Erased, E>>> {
    let mut erased = Vec::with_capacity(results.len());
    for result in results {
        erased.push(match result {
            Some(Ok(value)) => Some(Ok(Box::new(value) as Erased)),
            Some(Err(error)) => Some(Err(error)),
            None => None,
        });
    }
    erased
}

impl<E: Failure> Inner<E> {
    fn new(kind: Kind, work: Box<Work<E>>) -> Arc<Self> {
        let waiting = Mutex::new(Waiting { callers: VecDeque::new(), is_at_work: false });
        Arc::new(Inner { work, kind, waiting, pace: Mutex::default() })
    }

    fn submit(self: &Arc<Self>, item: Item) -> BoxFuture<'_, Result<Erased, E>> {
        Box::pin(async move {
            let (reply, receiver) = oneshot::channel();
            match self.join(Caller { item, reply, span: Span::current() }) {
                Place::First => drop(tokio::spawn(Arc::clone(self).run())),
                Place::InLine => {}
                Place::None => return Err(E::from(Error::Overloaded)),
            }
            receiver.await.unwrap_or_else(|_| Err(E::from(Error::Panicked)))
        })
    }

    fn join(&self, caller: Caller<E>) -> Place {
        let mut waiting = lock(&self.waiting);
        if waiting.callers.len() >= MAX_QUEUED {
            return Place::None;
        }
        waiting.callers.push_back(caller);
        if std::mem::replace(&mut waiting.is_at_work, true) { Place::InLine } else { Place::First }
    }

    /// Takes the next batch in arrival order; an empty one stops the worker. Dropped callers are discarded first, so
    /// that after an outage they do not delay those still waiting.
    fn next(&self) -> Vec<Caller<E>> {
        let mut waiting = lock(&self.waiting);
        waiting.callers.retain(|caller| !caller.reply.is_closed());
        let count = waiting.callers.len().min(BATCH);
        waiting.is_at_work = count > 0;
        waiting.callers.drain(..count).collect()
    }

    async fn run(self: Arc<Self>) {
        loop {
            let callers = self.next();
            if callers.is_empty() {
                return;
            }
            let (count, started) = (callers.len(), Instant::now());
            // A separate task, so that a panic fails only this batch's callers and the next batch still runs.
            tokio::select! {
                served = tokio::spawn(Arc::clone(&self).serve(callers)) => {
                    if let Err(error) = served {
                        tracing::error!(%error, "a batch was aborted");
                    }
                }
                () = tokio::time::sleep(SLOW_READ), if self.kind == Kind::Read => {}
            }
            let pause = lock(&self.pace).after(count, BATCH, started.elapsed());
            if !pause.is_zero() {
                tokio::time::sleep(pause).await;
            }
        }
    }

    /// Runs the work for these callers. Returns `None` if it was cancelled.
    async fn attempt(&self, callers: &mut [Caller<E>], attempt: Attempt) -> Option<BatchResults<Erased, E>> {
        let items = callers.iter().map(|caller| (*caller.item).duplicate()).collect();
        // Log lines carry the correlation id only if the batch has a single caller.
        let span = if let [one] = callers { one.span.clone() } else { Span::none() };
        let work = (self.work)(items, attempt).instrument(span);
        let all_have_gone = async {
            for caller in callers {
                caller.reply.closed().await;
            }
        };
        match self.kind {
            Kind::Write => Some(work.await),
            Kind::Read => tokio::select! {
                results = work => Some(results),
                () = all_have_gone => None,
            },
        }
    }

    async fn serve(self: Arc<Self>, mut callers: Vec<Caller<E>>) {
        let Some(results) = self.attempt(&mut callers, Attempt::Together).await else { return };
        let mut results = match results {
            Ok(results) => results.into_iter(),
            Err(error) if error.affects_whole_batch() => {
                return callers.into_iter().for_each(|caller| caller.respond(Err(error.clone())));
            }
            Err(error) => {
                // Retry even a batch of one: an individual attempt waits longer for a lock.
                tracing::debug!(%error, callers = callers.len(), "a batch failed; retrying its items one by one");
                Vec::new().into_iter()
            }
        };
        for caller in callers {
            match results.next().flatten() {
                Some(reply) => caller.respond(reply),
                // Spawned, so that it does not delay the other callers.
                None => drop(tokio::spawn(Arc::clone(&self).serve_alone(caller))),
            }
        }
    }

    async fn serve_alone(self: Arc<Self>, mut caller: Caller<E>) {
        let Some(results) = self.attempt(std::slice::from_mut(&mut caller), Attempt::Alone).await else { return };
        caller.respond(only_result(results));
    }
}

fn only_result<A, E: Failure>(results: BatchResults<A, E>) -> Result<A, E> {
    results?.pop().flatten().unwrap_or(Err(E::from(Error::Ended)))
}

impl<E> Caller<E> {
    fn respond(self, result: Result<Erased, E>) {
        let Caller { reply, span, .. } = self;
        if reply.send(result).is_err() {
            tracing::debug!(parent: &span, "the caller was dropped before its result was ready");
        }
    }
}
