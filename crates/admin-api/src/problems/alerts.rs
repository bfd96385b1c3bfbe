//! Sends each alert once. Replicas share the ledger in a leased row. While the database is down or full, each goes on
//! with the ledger in its memory, because a duplicate alert is better than none.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use chrono::Utc;
use database::{BoxFuture, Database, Row};
use futures_util::future::join_all;
use service::{Caller, Error, async_methods};
use tokio::sync::mpsc;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use super::ledger::{Alert, Ledger};
use super::{AlertsApi, MAX_DETAIL_CHARS, MAX_PROBLEMS, ProblemReport, SETTLING_CHECKS};

database::statements! {
    READ_ALERTS = "SELECT ledger FROM problem_alerts WHERE id";
    LEASE_ALERTS = "INSERT INTO problem_alerts AS alerts (leased_until) VALUES (now() + interval '1 minute')
        ON CONFLICT (id) DO UPDATE SET leased_until = excluded.leased_until
            WHERE alerts.leased_until IS NULL OR alerts.leased_until < now()
        RETURNING ledger";
    SAVE_ALERTS = "UPDATE problem_alerts SET ledger = $1, leased_until = NULL WHERE id";
}

const DATABASE_TIMEOUT: Duration = Duration::from_secs(3);
/// Timeout of one alert; well within the lease.
const SEND_TIMEOUT: Duration = Duration::from_secs(30);
/// The retry delay of a recipient starts at one check interval, and doubles up to this.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(15 * 60);
const QUEUED_REPORTS: usize = 4;

/// A way to reach the merchant. It must work without the database.
#[async_methods]
pub trait Channel: Send + Sync {
    /// Returns the current recipients. Their names are stored, and must differ from those of other channels.
    fn recipients(&self) -> Vec<String>;

    /// Sends an alert; returns the reason if it was not accepted.
    async fn send(&self, recipient: &str, alert: &Alert) -> Result<(), String>;
}

/// Accepts reports, and announces new and resolved problems in the background.
pub struct Alerts(mpsc::Sender<ProblemReport>);

impl Alerts {
    /// Returns the alerts and the task that sends them until `shutdown`. `database` has the table `problem_alerts`, and
    /// `interval` is the pause between checks.
    pub fn start(
        database: Option<Database>,
        channels: Vec<Arc<dyn Channel>>,
        interval: Duration,
        shutdown: CancellationToken,
    ) -> (Arc<Alerts>, BoxFuture<'static, ()>) {
        let (queue, mut reports) = mpsc::channel(QUEUED_REPORTS);
        let mut sender = Sender { database, channels, interval, ledger: Ledger::default(), retries: HashMap::new() };
        let task = async move {
            while let Some(Some(report)) = shutdown.run_until_cancelled(reports.recv()).await {
                Box::pin(sender.handle(&report)).await;
            }
        };
        (Arc::new(Alerts(queue)), Box::pin(task))
    }
}

#[async_methods]
impl AlertsApi for Alerts {
    async fn report_problems(&self, _caller: &Caller, report: ProblemReport) -> Result<(), Error> {
        if report.problems.len() > MAX_PROBLEMS {
            return Err(Error::invalid("problems", "too_many", format!("must have at most {MAX_PROBLEMS} items")));
        }
        if report.problems.iter().any(|problem| problem.detail.chars().count() > MAX_DETAIL_CHARS) {
            let rule = format!("a detail must be at most {MAX_DETAIL_CHARS} characters");
            return Err(Error::invalid("problems", "too_long", rule));
        }
        if let Err(error) = self.0.try_send(report) {
            tracing::debug!(%error, "skipped a report of problems; the next check repeats it");
        }
        Ok(())
    }
}

struct Sender {
    database: Option<Database>,
    channels: Vec<Arc<dyn Channel>>,
    interval: Duration,
    ledger: Ledger,
    /// The time of each failing recipient's last attempt, and the delay until the next.
    retries: HashMap<String, (Instant, Duration)>,
}

struct Due {
    channel: Arc<dyn Channel>,
    recipient: String,
    alert: Alert,
}

impl Sender {
    async fn handle(&mut self, report: &ProblemReport) {
        let Some(database) = self.database.clone() else { return self.announce(report).await };
        let stored = match in_time(read(&database)).await {
            Ok(stored) => stored,
            Err(error) => return self.announce_unrecorded(report, error).await,
        };
        self.adopt(stored.clone());
        // Most checks change nothing, and write nothing.
        let mut trial = self.ledger.clone();
        if self.plan(&mut trial, report).is_empty() && trial == stored {
            return;
        }
        match in_time(lease(&database)).await {
            Ok(Some(stored)) => self.adopt(stored),
            // Another replica is sending.
            Ok(None) => return,
            Err(error) => return self.announce_unrecorded(report, error).await,
        }
        self.announce(report).await;
        if let Err(error) = in_time(save(&database, &self.ledger)).await {
            tracing::warn!(?error, "cannot record the sent alerts; will retry");
        }
    }

    fn adopt(&mut self, stored: Ledger) {
        if stored.revision >= self.ledger.revision {
            self.ledger = stored;
        }
    }

    /// Applies a report to `ledger`, and returns the alerts to send now.
    fn plan(&self, ledger: &mut Ledger, report: &ProblemReport) -> Vec<Due> {
        let now = Utc::now();
        ledger.observe(report, now);
        ledger.prune(now);
        let mut due = Vec::new();
        for channel in &self.channels {
            for recipient in channel.recipients() {
                if self.retries.get(&recipient).is_none_or(|(at, delay)| at.elapsed() >= *delay)
                    && let Some(alert) = ledger.due(&recipient, report, now - self.interval * SETTLING_CHECKS)
                {
                    due.push(Due { channel: channel.clone(), recipient, alert });
                }
            }
        }
        due
    }

    async fn announce_unrecorded(&mut self, report: &ProblemReport, error: Error) {
        tracing::debug!(?error, "alerts go on without the database");
        self.announce(report).await;
    }

    async fn announce(&mut self, report: &ProblemReport) {
        let mut ledger = self.ledger.clone();
        let due = self.plan(&mut ledger, report);
        for (Due { recipient, alert, .. }, result) in join_all(due.into_iter().map(send)).await {
            let retry = self.retries.remove(&recipient);
            match result {
                Ok(()) => ledger.record(&recipient, &alert),
                Err(reason) => {
                    tracing::warn!(reason, "cannot send an alert; will retry");
                    let delay = retry.map_or(self.interval, |(_, delay)| delay * 2).min(MAX_RETRY_DELAY);
                    self.retries.insert(recipient, (Instant::now(), delay));
                }
            }
        }
        self.retries.retain(|_, (at, _)| at.elapsed() < MAX_RETRY_DELAY * 2);
        self.ledger = ledger;
    }
}

async fn send(due: Due) -> (Due, Result<(), String>) {
    let result = timeout(SEND_TIMEOUT, due.channel.send(&due.recipient, &due.alert)).await;
    (due, result.unwrap_or_else(|late| Err(late.to_string())))
}

async fn in_time<T>(work: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    timeout(DATABASE_TIMEOUT, Box::pin(work)).await.map_err(Error::unavailable)?
}

fn ledger_of(row: Option<Row>) -> Result<Option<Ledger>, Error> {
    row.map(|row| json::from_value(row.get("ledger"))).transpose().map_err(Error::internal)
}

async fn read(database: &Database) -> Result<Ledger, Error> {
    Ok(ledger_of(database.read().await?.query_opt(READ_ALERTS, &[]).await?)?.unwrap_or_default())
}

async fn lease(database: &Database) -> Result<Option<Ledger>, Error> {
    ledger_of(database.write_autocommit().await?.query_opt(LEASE_ALERTS, &[]).await?)
}

async fn save(database: &Database, ledger: &Ledger) -> Result<(), Error> {
    let ledger = serde_json::to_value(ledger).map_err(Error::internal)?;
    database.write_autocommit().await?.execute(SAVE_ALERTS, &[&ledger]).await?;
    Ok(())
}
