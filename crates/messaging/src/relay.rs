//! Outbox relay: publishes a service's recorded events to the transport. No other code publishes them.

use std::time::{Duration, Instant};

use chrono::{DateTime, Utc};
use database::BoxFuture;
use database::outbox::{self, Cause, Recorded};
use database::{Database, Error, HandoverReceiver};
use domain::EventId;
use futures_util::FutureExt;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::delivery::PublishError;
use crate::low_water::{Found, LowWater, Scan};
use crate::spans::Publishing;
use crate::transport::Transport;

/// Rows per round.
const ROWS: usize = 200;
/// `ROWS` as an SQL parameter.
const BATCH: i64 = ROWS as i64;
/// Lease duration of claimed rows, and so the longest that they wait after a relay dies.
const LEASE: Duration = Duration::from_secs(15);
/// Polling interval for rows left by a crash. All other events are handed over in memory or announced by a wake-up.
const SWEEP: Duration = Duration::from_secs(1);
/// Maximum number of pre-leased batches in flight, so that a batch need not wait for the previous one's confirm.
const MAX_IN_FLIGHT: usize = 3;
/// How long the rows of published pre-leased events accumulate before they are deleted together. Nothing waits for
/// this.
const DELETE_DELAY: Duration = Duration::from_millis(200);

/// First retry delay while the broker is unreachable. It doubles on each failure.
const SHORTEST_REST: Duration = Duration::from_millis(100);
/// Maximum retry delay. Short, so that waiting orders complete soon after the broker is back.
const LONGEST_REST: Duration = Duration::from_secs(5);

/// How a round ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Round {
    /// The batch was full, so more rows may be due.
    Full,
    /// No more rows are due.
    Empty,
    /// The broker or the database was unavailable. The events remain in the outbox.
    Away,
}

/// The relay's next task.
enum Task {
    /// Publish events that this process has just committed.
    Send(Vec<Recorded>),
    /// Record the results of publishing them.
    Note(PublishResults),
    /// Delete the outbox rows of published events.
    Delete,
    /// Poll the outbox.
    Poll,
}

/// Outbox relay: publishes one service's events to the transport, at least once.
///
/// A service may run several relays. Events that a process records are pre-leased to its own relay and handed over in
/// memory. All other rows are claimed by state, with `SKIP LOCKED`. A relay only deletes rows whose lease it still has.
pub struct Relay {
    service: &'static str,
    database: Database,
    transport: Transport,
    due_from: LowWater<DateTime<Utc>>,
    sweep_at: Instant,
    handover: HandoverReceiver,
    sending: JoinSet<PublishResults>,
    pending_deletes: PendingDeletes,
}

/// Published pre-leased events whose outbox rows have not been deleted yet.
#[derive(Default)]
struct PendingDeletes {
    sent: Vec<EventId>,
    due_at: Option<Instant>,
}

impl PendingDeletes {
    fn add(&mut self, sent: &[EventId]) {
        if !sent.is_empty() {
            self.sent.extend(sent);
            self.due_at.get_or_insert_with(|| Instant::now() + DELETE_DELAY);
        }
    }

    async fn due(&self) {
        match self.due_at {
            Some(due_at) => tokio::time::sleep_until(due_at.into()).await,
            None => std::future::pending().await,
        }
    }
}

impl Relay {
    /// Creates a relay for the outbox of `service` in `database`. Events recorded from now on are pre-leased to it.
    pub fn new(service: &'static str, database: Database, transport: Transport) -> Relay {
        let (now, handover) = (Instant::now(), database.start_handover());
        Relay {
            service,
            database,
            transport,
            due_from: LowWater::new(now),
            sweep_at: now,
            handover,
            sending: JoinSet::new(),
            pending_deletes: PendingDeletes::default(),
        }
    }

    /// Runs until `shutdown`, then drains the outbox one last time.
    pub fn run(mut self, shutdown: CancellationToken) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let mut rest = SHORTEST_REST;
            let mut last = Round::Empty;
            while let Some(task) = shutdown.run_until_cancelled(self.next_task(last, rest)).await {
                let before = std::mem::replace(&mut last, self.carry_out(task).await);
                let still_away = before == Round::Away && last == Round::Away;
                rest = if still_away { (rest * 2).min(LONGEST_REST) } else { SHORTEST_REST };
            }
            if let Err(error) = self.finish().await {
                tracing::warn!(service = self.service, %error, "the relay stopped with events left in the outbox; another relay or the next start will publish them");
            }
        })
    }

    /// Publishes the events already handed over, releases this relay's remaining leases, and drains the outbox if the
    /// broker is reachable.
    async fn finish(&mut self) -> Result<(), Error> {
        self.handover.close();
        while let Some(events) = self.handover.next(ROWS).now_or_never() {
            let results = publish(self.service, self.transport.clone(), events).await;
            if self.note(results).await? == Round::Away {
                break;
            }
        }
        self.settle().await?;
        outbox::release(&self.database.write_autocommit().await?, self.handover.lease()).await?;
        while self.round().await? == Round::Full {}
        Ok(())
    }

    /// Waits for the next task. Cancel-safe.
    async fn next_task(&mut self, last: Round, rest: Duration) -> Task {
        if last == Round::Away {
            tokio::time::sleep(rest).await;
            return Task::Poll;
        }
        tokio::select! {
            events = self.handover.next(ROWS), if self.sending.len() < MAX_IN_FLIGHT => Task::Send(events),
            Some(results) = next_results(&mut self.sending) => Task::Note(results),
            () = self.pending_deletes.due() => Task::Delete,
            () = self.database.outbox_nudge().notified() => Task::Poll,
            () = tokio::time::sleep_until(self.sweep_at.into()) => Task::Poll,
        }
    }

    async fn carry_out(&mut self, task: Task) -> Round {
        let done = match task {
            Task::Send(events) if events.is_empty() => Ok(Round::Empty),
            Task::Send(events) => {
                self.sending.spawn(publish(self.service, self.transport.clone(), events));
                Ok(Round::Empty)
            }
            Task::Note(results) => self.note(results).await,
            Task::Delete => self.delete_sent().await,
            Task::Poll => self.poll_outbox().await,
        };
        done.unwrap_or_else(|error| {
            tracing::warn!(service = self.service, %error, "the relay could not use the outbox");
            Round::Away
        })
    }

    /// Records the publish results of pre-leased events.
    async fn note(&mut self, results: PublishResults) -> Result<Round, Error> {
        self.pending_deletes.add(&results.sent);
        self.sweep_at = self.sweep_at.min(Instant::now() + SWEEP);
        self.put_back(&results, self.handover.lease()).await
    }

    /// Deletes the outbox rows of published events.
    async fn delete_sent(&mut self) -> Result<Round, Error> {
        if !self.pending_deletes.sent.is_empty() {
            outbox::sent(&self.database.write_autocommit().await?, &self.pending_deletes.sent, self.handover.lease())
                .await?;
        }
        self.pending_deletes = PendingDeletes::default();
        Ok(Round::Empty)
    }

    /// Waits for the batches in flight and deletes their rows. Their leases may have expired, and a poll would then
    /// claim and publish them again.
    async fn settle(&mut self) -> Result<Round, Error> {
        let mut round = Round::Empty;
        while let Some(results) = next_results(&mut self.sending).await {
            if self.note(results).await? == Round::Away {
                round = Round::Away;
            }
        }
        self.delete_sent().await?;
        Ok(round)
    }

    /// Publishes one batch of due rows. If it was full, the next poll is due immediately, interleaved with new events.
    async fn poll_outbox(&mut self) -> Result<Round, Error> {
        if self.settle().await? == Round::Away {
            return Ok(Round::Away);
        }
        let round = self.round().await?;
        let pause = if round == Round::Full { Duration::ZERO } else { self.database.activity().stretch(SWEEP) };
        self.sweep_at = Instant::now() + pause;
        Ok(round)
    }

    /// Processes one batch: claims rows, commits, publishes, awaits the confirms, then deletes the rows it still
    /// leases.
    async fn round(&mut self) -> Result<Round, Error> {
        let lease = Uuid::new_v4();
        let db = self.database.write_autocommit().await?;
        let scan = self.due_from.begin(Instant::now());
        let due = outbox::claim(&db, BATCH, lease, LEASE, scan.from).await;
        let due = due.inspect_err(|error| self.give_up(scan, error))?;
        drop(db);
        self.due_from.end(scan, Found::new(due.claimed.len(), ROWS, Some(due.until)), Instant::now());
        if due.claimed.is_empty() {
            return Ok(Round::Empty);
        }
        self.database.activity().note();
        let full = due.claimed.len() == ROWS;
        let results = publish(self.service, self.transport.clone(), due.claimed).await;
        outbox::sent(&self.database.write_autocommit().await?, &results.sent, lease).await?;
        let round = self.put_back(&results, lease).await?;
        Ok(if full && round == Round::Empty { Round::Full } else { round })
    }

    /// Reschedules the events that the broker did not accept.
    async fn put_back(&self, results: &PublishResults, lease: Uuid) -> Result<Round, Error> {
        if results.refused.is_empty() && results.not_kept.is_empty() && results.away.is_empty() {
            return Ok(Round::Empty);
        }
        let db = self.database.write_autocommit().await?;
        for (event_id, error) in &results.refused {
            tracing::warn!(service = self.service, %event_id, %error, "the broker refused an event");
            outbox::not_sent(&db, &[*event_id], lease, error, Cause::Refused).await?;
        }
        if let [_, ..] = &results.not_kept[..] {
            tracing::warn!(
                service = self.service,
                events = results.not_kept.len(),
                error = results.not_kept_error,
                "a queue did not accept events; they will be sent again"
            );
            outbox::not_sent(&db, &results.not_kept, lease, &results.not_kept_error, Cause::QueueFull).await?;
        }
        if results.away.is_empty() {
            return Ok(Round::Empty);
        }
        tracing::warn!(service = self.service, error = results.away_error, "cannot publish; events wait in the outbox");
        outbox::not_sent(&db, &results.away, lease, &results.away_error, Cause::BrokerAway).await?;
        Ok(Round::Away)
    }

    /// Postpones the next full scan if this one timed out.
    fn give_up(&mut self, scan: Scan<DateTime<Utc>>, error: &Error) {
        if error.is_overdue() {
            self.due_from.give_up(scan, Instant::now());
        }
    }
}

/// Publish results of a batch, grouped by outcome.
#[derive(Default)]
struct PublishResults {
    sent: Vec<EventId>,
    refused: Vec<(EventId, String)>,
    not_kept: Vec<EventId>,
    not_kept_error: String,
    away: Vec<EventId>,
    away_error: String,
}

/// Publishes a batch and awaits the broker's confirms.
async fn publish(service: &'static str, transport: Transport, events: Vec<Recorded>) -> PublishResults {
    let spans = Publishing::begin(service, transport.system(), &events);
    let published = transport.publish(&events).await;
    spans.end(&published);
    let mut results = PublishResults::default();
    for (event_id, result) in events.iter().map(|event| event.event_id).zip(published) {
        match result {
            Ok(()) => results.sent.push(event_id),
            Err(PublishError::Refused(error)) => results.refused.push((event_id, error)),
            Err(PublishError::NotKept(error)) => {
                results.not_kept.push(event_id);
                results.not_kept_error = error;
            }
            Err(PublishError::Unreachable(error)) => {
                results.away.push(event_id);
                results.away_error = error;
            }
        }
    }
    count_published(service, i64::try_from(results.sent.len()).unwrap_or(i64::MAX));
    results
}

fn count_published(service: &'static str, published: i64) {
    if published > 0 {
        metrics::counter!("outbox_published_total", "service" => service).increment(published.unsigned_abs());
        metrics::histogram!("outbox_batch_events", "service" => service).record(published as f64);
    }
}

/// Waits for the next batch in flight to finish. Returns `None` if there is none.
async fn next_results(sending: &mut JoinSet<PublishResults>) -> Option<PublishResults> {
    match sending.join_next().await? {
        Ok(results) => Some(results),
        Err(error) => {
            // The events are claimed again when their leases expire.
            tracing::error!(%error, "publishing a batch of events was aborted; they will be retried when their leases expire");
            Some(PublishResults::default())
        }
    }
}
