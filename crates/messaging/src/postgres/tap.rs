//! Tap for the Postgres transport: a temporary queue that gives one process a live feed of events.

use std::time::{Duration, Instant};

use database::Pace;
use events::Envelope;
use events::topology::{EVENTS, Exchange};
use tokio::sync::mpsc;
use tokio_util::sync::{CancellationToken, DropGuard};
use uuid::Uuid;

use super::receiver::{BEGINNING, found};
use super::{PostgresTransport, SWEEP};
use crate::low_water::LowWater;
use crate::transport::{Tapped, TransportError};

/// Number of events buffered for a slow listener. Further events wait in the tap's queue.
const TAPPED_AHEAD: usize = 1000;
/// Maximum number of events per read.
const BATCH: u16 = 500;

database::statements! {
    OPEN: WriteSql = "SELECT messaging.open_tap($1, $2, $3)";
    /// Returns a transaction id above those of all writing transactions that may still commit.
    HORIZON = "SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint AS horizon";
    /// Checks whether all transactions below that id have ended.
    IS_REACHED = "SELECT pg_snapshot_xmin(pg_current_snapshot())::text::bigint >= $1 AS is_reached";
    DRAIN: WriteSql = "SELECT id, body FROM messaging.drain($1, $2, $3) ORDER BY id";
}

/// A temporary queue of this process. A background task drains it, so [`PostgresTap::next`] is cancel-safe.
pub(crate) struct PostgresTap {
    tapped: mpsc::Receiver<Tapped>,
    _end: DropGuard,
}

impl PostgresTap {
    pub fn open(transport: PostgresTransport, exchanges: &[Exchange]) -> PostgresTap {
        let queue = format!("gateway.{}.{}", exchanges.first().map_or("events", |e| e.name()), Uuid::new_v4().simple());
        let (tell, tapped) = mpsc::channel(TAPPED_AHEAD);
        let end = CancellationToken::new();
        let pipe = Pipe { transport, queue, exchanges: exchanges.to_vec(), tell };
        tokio::spawn(end.clone().run_until_cancelled_owned(pipe.run()));
        PostgresTap { tapped, _end: end.drop_guard() }
    }

    pub async fn next(&mut self) -> Tapped {
        match self.tapped.recv().await {
            Some(tapped) => tapped,
            None => std::future::pending().await, // only while the runtime shuts down
        }
    }
}

struct Pipe {
    transport: PostgresTransport,
    queue: String,
    exchanges: Vec<Exchange>,
    tell: mpsc::Sender<Tapped>,
}

impl Pipe {
    /// Opens the tap, reports a gap and forwards events. Starts over after any failure.
    async fn run(self) {
        let mut delay = Duration::from_millis(100);
        loop {
            let error = match self.open().await {
                Ok(()) => {
                    delay = Duration::from_millis(100);
                    let Err(error) = tokio::try_join!(self.forward(), self.report_late_commits()) else { return };
                    error
                }
                Err(error) => error,
            };
            tracing::debug!(%error, "the live event feed was interrupted; reconnecting");
            tokio::time::sleep(delay).await;
            delay = (delay * 2).min(Duration::from_secs(2));
        }
    }

    async fn open(&self) -> Result<(), TransportError> {
        let (exchanges, keys): (Vec<&str>, Vec<&str>) = EVENTS
            .iter()
            .filter(|event| self.exchanges.contains(&event.exchange))
            .map(|event| (event.exchange.name(), event.routing_key))
            .unzip();
        let db = self.transport.database.write_autocommit().await?;
        db.execute(OPEN, &[&self.queue, &exchanges, &keys]).await?;
        Ok(())
    }

    /// Reports a second gap once all transactions that were open when the tap was created have ended. Such a
    /// transaction may have routed its events before the tap existed and committed them after the first gap.
    async fn report_late_commits(&self) -> Result<(), TransportError> {
        let horizon: i64 = self.transport.database.read().await?.query_one(HORIZON, &[]).await?.get("horizon");
        let mut pause = Duration::from_millis(10);
        while !self.tell.is_closed() {
            tokio::time::sleep(pause).await;
            let row = self.transport.database.read().await?.query_one(IS_REACHED, &[&horizon]).await?;
            if row.get("is_reached") {
                drop(self.tell.send(Tapped::Gap).await); // the listener may have been dropped
                return Ok(());
            }
            pause = (pause * 2).min(SWEEP);
        }
        Ok(())
    }

    /// Forwards events until the listener is dropped, then returns `Ok`. One statement reads and deletes the events. If
    /// its response is lost, the connection has failed too, and a gap is reported.
    async fn forward(&self) -> Result<(), TransportError> {
        let wake = self.transport.wakes.of(&self.queue);
        if self.tell.send(Tapped::Gap).await.is_err() {
            return Ok(());
        }
        let (mut low_water, mut pace) = (LowWater::new(Instant::now()), Pace::default());
        loop {
            let started = Instant::now();
            let db = self.transport.database.write_autocommit().await?;
            let scan = low_water.begin(Instant::now());
            let rows = db.query(DRAIN, &[&self.queue, &i32::from(BATCH), &scan.from.unwrap_or(BEGINNING)]).await?;
            drop(db);
            low_water.end(scan, found(&rows, usize::from(BATCH)), Instant::now());
            // Skip unreadable messages. Only durable queues dead-letter them.
            for envelope in rows.iter().filter_map(|row| Envelope::parse(row.get::<_, &str>("body").as_bytes()).ok()) {
                if self.tell.send(Tapped::Event(Box::new(envelope))).await.is_err() {
                    return Ok(());
                }
            }
            let pause = pace.after(rows.len(), usize::from(BATCH), started.elapsed());
            if !pause.is_zero() {
                tokio::time::sleep(pause).await;
            }
            if rows.len() < usize::from(BATCH) {
                // Poll even without a wake-up, and also in an idle process: another one may write the watched order.
                if tokio::time::timeout(SWEEP, wake.notified()).await.is_err() {
                    self.transport.sweep().await?;
                }
            }
        }
    }
}
