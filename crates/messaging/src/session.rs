//! Consumer session: applies received messages in batches or one by one, and retries or dead-letters those that fail.

use std::sync::Arc;
use std::time::{Duration, Instant};

use database::{Pace, attempts};
use events::Envelope;
use tokio_util::sync::CancellationToken;
use tracing::field::display;
use tracing::{Instrument, Span};

use crate::batch::{Batch, Readable, Work};
use crate::consumer::{BATCH, Consumer, DEFERRAL, HandlerError, read};
use crate::dead_letters::BodyFields;
use crate::delivery::{Delivery, MAX_DELIVERIES, RETRY_DELAYS, Received, sanitise};
use crate::dequeue::Dequeue;
use crate::transport::{Receiver, TransportError};

/// Lock timeout for all messages during `LOCKED_OUT_FOR` after one has timed out on a lock. The lock may cover a whole
/// table or a row that many orders need, and each message would otherwise wait for the full batch lock timeout.
const SHORT_LOCK_LIMIT: Duration = Duration::from_millis(100);
const LOCKED_OUT_FOR: Duration = Duration::from_secs(60);
/// Retry delay after a lock timeout. A lock may be held for hours, and the long delay lets other messages proceed most
/// of the time. A message that only had the short timeout is retried sooner, because the lock may have been about to be
/// released.
const LOCKED_OUT_DELAY: Duration = RETRY_DELAYS[2];
const SHORTLY_LOCKED_OUT_DELAY: Duration = RETRY_DELAYS[1];

/// Processes the messages of one receiver until shutdown or the first failure.
pub(crate) struct Session<'a> {
    consumer: &'a Consumer,
    receiver: &'a Receiver,
    shutdown: &'a CancellationToken,
    suspect: Suspect,
    setback: Setback,
    /// Time of the last lock timeout.
    locked_out_at: Option<Instant>,
    /// The earliest time for the next batch of only deferred messages.
    deferred_until: Instant,
    pace: Pace,
}

/// Whether this session has set aside a message suspected of repeatedly crashing its consumer.
///
/// Redelivered messages are settled one by one, so the culprit is the first that was delivered too often; later ones
/// were merely received with it. Each session schedules one suspect for a retry and processes the rest. A wrongly
/// suspected message is only delayed, while the culprit is set aside until it runs out of retries.
#[derive(Debug, PartialEq, Eq)]
enum Suspect {
    Wanted,
    SetAside,
}

/// Whether messages on their first delivery may be applied as one batch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum BatchMode {
    Batched,
    /// They have just failed as a batch.
    OneByOne,
}

/// The first transport error while retrying or dead-lettering a message. A blocked broker rejects publishes but still
/// delivers, so later messages are processed anyway. The failed one is redelivered when the session restarts.
#[derive(Default)]
struct Setback(Option<TransportError>);

impl Setback {
    fn note(&mut self, outcome: Result<(), TransportError>) {
        if let Err(error) = outcome {
            self.0.get_or_insert(error);
        }
    }

    fn outcome(&mut self) -> Result<(), TransportError> {
        self.0.take().map_or(Ok(()), Err)
    }
}

impl<'a> Session<'a> {
    pub fn new(consumer: &'a Consumer, receiver: &'a Receiver, shutdown: &'a CancellationToken) -> Session<'a> {
        Session {
            consumer,
            receiver,
            shutdown,
            suspect: Suspect::Wanted,
            setback: Setback::default(),
            locked_out_at: None,
            deferred_until: Instant::now(),
            pace: Pace::default(),
        }
    }

    pub async fn run(mut self) -> Result<(), TransportError> {
        let mut mode = BatchMode::Batched;
        loop {
            let batch = match self.receiver.receive(usize::from(BATCH), self.shutdown).await? {
                Received::Hint => {
                    let started = Instant::now();
                    let taken = self.take().await;
                    mode = if taken.is_some() { BatchMode::Batched } else { BatchMode::OneByOne };
                    self.rest(taken.unwrap_or_default(), started).await;
                    continue;
                }
                Received::Leased(batch) if batch.is_empty() => return Ok(()),
                Received::Leased(batch) => self.linger(batch).await?,
            };
            let (received, started) = (batch.len(), Instant::now());
            self.process(batch, mode).await?;
            mode = BatchMode::Batched;
            self.rest(received, started).await;
        }
    }

    /// Lets a batch of only deferred messages wait for more, if it follows another such batch closely.
    async fn linger(&mut self, mut batch: Vec<Delivery>) -> Result<Vec<Delivery>, TransportError> {
        let (queue, max) = (self.consumer.queue, usize::from(BATCH));
        if !batch.iter().all(|delivery| queue.defers(&delivery.routing_key)) {
            return Ok(batch);
        }
        while let Some(left) = self.deferred_until.checked_duration_since(Instant::now()).filter(|_| batch.len() < max)
        {
            let more = self.receiver.receive_within(left, max - batch.len()).await?;
            let waits_on = !more.is_empty() && more.iter().all(|delivery| queue.defers(&delivery.routing_key));
            batch.extend(more);
            if !waits_on {
                break;
            }
        }
        self.deferred_until = Instant::now() + DEFERRAL;
        Ok(batch)
    }

    /// Pauses after a partial batch of `handled` messages, if the handler asks for it or the machine is busy.
    async fn rest(&mut self, handled: usize, started: Instant) {
        let pause = self.pace.after(handled, usize::from(BATCH), started.elapsed());
        let rest = self.consumer.handler.rest(handled).max(pause);
        if (1..usize::from(BATCH)).contains(&handled) && !rest.is_zero() {
            self.shutdown.run_until_cancelled(tokio::time::sleep(rest)).await;
        }
    }

    /// Dequeues and applies messages in one transaction, and returns their number. On failure it returns `None` and
    /// nothing has changed: the messages are then leased and handled one by one.
    async fn take(&mut self) -> Option<usize> {
        let started = Instant::now();
        let (queue, max) = (self.consumer.queue, usize::from(BATCH));
        let handler = Arc::clone(&self.consumer.handler);
        let dequeue = Dequeue { queue, receiver: self.receiver.clone(), handler, max, lock_limit: self.lock_limit() };
        match self.consumer.database.write_opening(move |tx| Box::pin(async move { dequeue.run(tx).await })).await {
            Ok(took) => {
                took.applying.applied();
                self.count(took.count, took.fresh, started);
                self.receiver.took(Some(took.count), max);
                Some(took.count)
            }
            Err(error) => {
                tracing::debug!(queue = queue.name(), %error, "a batch failed; retrying its messages one by one");
                self.note_lock_out(&error);
                self.took("failed", started);
                self.receiver.took(None, max);
                None
            }
        }
    }

    async fn process(&mut self, batch: Vec<Delivery>, mode: BatchMode) -> Result<(), TransportError> {
        let (mut together, mut alone) = (Batch::default(), Vec::new());
        for delivery in batch {
            match read(self.consumer.queue, &delivery) {
                // An earlier consumer died with this message. Apply it alone, so that it cannot affect others.
                Ok(envelope) if delivery.deliveries > 1 => alone.push(Readable { delivery, envelope }),
                Ok(envelope) => together.push(Readable { delivery, envelope }),
                Err(error) => {
                    let span = span_of_unreadable(&delivery);
                    let parked = self.park(&delivery, &error.to_string()).instrument(span).await;
                    self.setback.note(parked);
                }
            }
            if !self.receiver.is_open() {
                return self.setback.outcome();
            }
        }
        if self.suspect == Suspect::Wanted
            && let Some(at) = alone.iter().position(|message| message.delivery.deliveries > MAX_DELIVERIES)
        {
            let Readable { delivery, envelope } = alone.remove(at);
            let error = format!("delivered {} times without being acknowledged", delivery.deliveries - 1);
            let span = span_of(&delivery, &envelope);
            let set_aside = self.retry(&delivery, &envelope, &error).instrument(span).await;
            self.setback.note(set_aside);
            self.suspect = Suspect::SetAside;
        }
        self.apply_one_by_one(alone.into_iter()).await;
        if !together.deliveries.is_empty() && !self.shutdown.is_cancelled() && self.receiver.is_open() {
            self.apply_together(together, mode).await;
        }
        self.setback.outcome()
    }

    /// Applies the messages in one transaction, or one by one if that fails or has just failed.
    async fn apply_together(&mut self, together: Batch, mode: BatchMode) {
        if mode == BatchMode::OneByOne {
            return self.apply_one_by_one(together.into_messages()).await;
        }
        let together = Arc::new(together);
        match self.apply(&together).await {
            Ok(()) => {}
            Err(AttemptError::Transport(error)) => self.setback.note(Err(error)),
            Err(AttemptError::Handler(_)) => {
                self.apply_one_by_one(Arc::unwrap_or_clone(together).into_messages()).await;
            }
        }
    }

    /// Applies each message in its own transaction. Messages not started at shutdown stay unsettled and are
    /// redelivered.
    async fn apply_one_by_one(&mut self, messages: impl Iterator<Item = Readable>) {
        for message in messages {
            // On a closed receiver, a retried or dead-lettered message could not be acknowledged and would be
            // duplicated.
            if self.shutdown.is_cancelled() || !self.receiver.is_open() {
                return;
            }
            let span = span_of(&message.delivery, &message.envelope);
            let applied = self.apply_alone(message).instrument(span).await;
            self.setback.note(applied);
        }
    }

    /// Handles one message until it is applied, scheduled for a retry, or dead-lettered. Waits out a database outage.
    async fn apply_alone(&mut self, message: Readable) -> Result<(), TransportError> {
        let queue = self.consumer.queue;
        let message = Arc::new(Batch::from(message));
        let mut delay = Duration::from_millis(50);
        loop {
            let waits_long = self.lock_limit().is_none();
            let error = match self.apply(&message).await {
                Ok(()) => return Ok(()),
                Err(AttemptError::Transport(error)) => return Err(error),
                Err(AttemptError::Handler(error)) => error,
            };
            let (delivery, envelope) = (&message.deliveries[0], &message.envelopes[0]);
            match error {
                HandlerError::Database(error) if error.is_lock_timeout() => {
                    let delay = if waits_long { LOCKED_OUT_DELAY } else { SHORTLY_LOCKED_OUT_DELAY };
                    self.note_failure(envelope, &error.to_string()).await;
                    tracing::warn!(queue = queue.name(), %error, "a message timed out waiting for a database lock; it will be retried later");
                    return self.receiver.postpone(delivery, delay).await;
                }
                HandlerError::Database(error) if error.is_unavailable() || error.is_conflict() => {
                    tracing::debug!(queue = queue.name(), %error, "the database is unavailable or busy; retrying the message");
                    tokio::select! {
                        () = tokio::time::sleep(delay) => {}
                        // Unsettled, so it is delivered again.
                        () = self.shutdown.cancelled() => return Ok(()),
                    }
                    delay = (delay * 2).min(Duration::from_secs(2));
                }
                HandlerError::Reject(reason) => {
                    self.note_failure(envelope, &reason).await;
                    return self.park(delivery, &reason).await;
                }
                HandlerError::Retry(_) | HandlerError::Database(_) => {
                    return self.retry(delivery, envelope, &error.to_string()).await;
                }
            }
        }
    }

    async fn retry(&self, delivery: &Delivery, envelope: &Envelope, error: &str) -> Result<(), TransportError> {
        self.note_failure(envelope, error).await;
        let queue = self.consumer.queue;
        let tier = usize::try_from(delivery.attempts).unwrap_or(usize::MAX);
        match RETRY_DELAYS.get(tier) {
            Some(delay) => {
                tracing::warn!(queue = queue.name(), attempts = delivery.attempts + 1, %error, "a message failed and will be retried later");
                metrics::counter!("consumer_retries_total", "queue" => queue.name()).increment(1);
                self.receiver.retry(delivery, *delay).await
            }
            None => self.park(delivery, error).await,
        }
    }

    /// Records a failed attempt, for admins who trace an order. An error here is only logged, so that the retry still
    /// happens.
    async fn note_failure(&self, envelope: &Envelope, error: &str) {
        let queue = self.consumer.queue.name();
        let note = async {
            let db = self.consumer.database.write_autocommit().await?;
            attempts::note(&db, envelope.event_id, &queue, &sanitise(error)).await
        };
        if let Err(error) = note.await {
            tracing::warn!(queue, %error, "could not record a failed attempt in the database");
        }
    }

    async fn park(&self, delivery: &Delivery, reason: &str) -> Result<(), TransportError> {
        let (queue, reason) = (self.consumer.queue.name(), sanitise(reason));
        tracing::error!(queue, reason, "moving a message to the dead-letter queue");
        metrics::counter!("consumer_dead_letters_total", "queue" => queue).increment(1);
        self.receiver.park(delivery, &reason).await
    }

    /// One transaction: idempotency records, effects, events, and the acknowledgement where the
    /// transport can; elsewhere the acknowledgement follows the commit.
    async fn apply(&mut self, batch: &Arc<Batch>) -> Result<(), AttemptError> {
        let started = Instant::now();
        let database = &self.consumer.database;
        let settles_inside = self.receiver.settles_inside(database);
        let work = Work {
            queue: self.consumer.queue,
            settles_inside,
            receiver: self.receiver.clone(),
            handler: Arc::clone(&self.consumer.handler),
            batch: Arc::clone(batch),
            lock_limit: self.lock_limit(),
        };
        let done = if settles_inside {
            database.write_batch(move |tx| Box::pin(async move { work.run(tx).await })).await
        } else {
            // Nothing follows the work, so COMMIT is pipelined with its last statements.
            database.write_opening(move |tx| Box::pin(async move { work.run(tx).await })).await
        };
        let done = done.map_err(|error| {
            self.took("failed", started);
            self.note_lock_out(&error);
            AttemptError::Handler(error)
        })?;
        done.applying.applied();
        if !settles_inside {
            self.receiver.settle(&batch.deliveries).await.map_err(AttemptError::Transport)?;
        }
        self.count(batch.envelopes.len(), done.fresh, started);
        Ok(())
    }

    /// Returns the lock timeout to use. `None` keeps the default of batch transactions.
    fn lock_limit(&self) -> Option<Duration> {
        self.locked_out_at.filter(|at| at.elapsed() < LOCKED_OUT_FOR).map(|_| SHORT_LOCK_LIMIT)
    }

    fn note_lock_out(&mut self, error: &HandlerError) {
        if matches!(error, HandlerError::Database(error) if error.is_lock_timeout()) {
            self.locked_out_at = Some(Instant::now());
        }
    }

    fn count(&self, all: usize, fresh: usize, started: Instant) {
        let queue = self.consumer.queue.name();
        metrics::counter!("consumer_messages_total", "queue" => queue.clone()).increment(all as u64);
        metrics::counter!("consumer_duplicates_total", "queue" => queue).increment((all - fresh) as u64);
        self.took("applied", started);
    }

    fn took(&self, outcome: &'static str, started: Instant) {
        metrics::histogram!("consumer_batch_seconds", "queue" => self.consumer.queue.name(), "outcome" => outcome)
            .record(started.elapsed().as_secs_f64());
    }
}

enum AttemptError {
    Handler(HandlerError),
    Transport(TransportError),
}

/// Returns the tracing span that adds a message's ids to log lines.
fn span_of(delivery: &Delivery, envelope: &Envelope) -> Span {
    // Error level, so that no log filter strips the ids from the lines it lets through.
    tracing::error_span!("message", correlation_id = %envelope.correlation_id, event_id = %envelope.event_id,
        event_type = envelope.event_type, trace_id = delivery.traceparent.map(|trace| trace.trace_id()))
}

/// Like `span_of`, with whichever ids can be extracted from an unreadable message.
fn span_of_unreadable(delivery: &Delivery) -> Span {
    let fields = BodyFields::extract(&String::from_utf8_lossy(&delivery.body));
    let (correlation_id, event_id) = (fields.correlation_id.map(display), fields.event_id.map(display));
    tracing::error_span!("message", correlation_id, event_id, event_type = fields.event_type)
}
