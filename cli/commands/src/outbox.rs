//! `prost outbox`: manages events that are recorded but not published, and publishes lost ones again.

use std::sync::Arc;

use admin_api::{Admin, AdminApi, OutboxFilter, OutboxStatus, UnsentEvent, UnsentStatus};
use chrono::{TimeDelta, Utc};
use database::lifecycle::REPLAY_EVENTS;
use domain::EventId;
use serde_json::json;
use servers::Progress;
use service::Caller;
use uuid::Uuid;

use crate::{
    backup::{connect, is_publisher},
    data_folder::DataFolder,
    error::{Error, Result},
    operator::{self, Reason, Resolution, Scope, Which, counted, shortened, time},
    service_name::ServiceName,
    session::{self, Needs},
    terminal, wire,
};

/// Options of `outbox`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    action: Action,
    #[command(flatten)]
    scope: Scope,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Action {
    /// Show each service's pending and failed event counts, and the age of its oldest event in seconds
    Status,
    /// List unpublished events, oldest first
    List {
        /// Filter by status
        #[arg(long, value_enum)]
        status: Option<State>,
        /// Filter by event id, correlation id or aggregate id (e.g. an order id)
        #[arg(long, value_name = "ID", value_parser = operator::parse_id)]
        about: Option<Uuid>,
        /// Maximum number of events to list
        #[arg(long, value_name = "N", default_value_t = 100)]
        limit: usize,
    },
    /// Queue failed events for publishing again
    Retry {
        #[command(flatten)]
        which: Which,
    },
    /// Remove failed events from the outbox; they stay in the event log
    Discard {
        #[command(flatten)]
        which: Which,
        #[command(flatten)]
        why: Reason,
    },
    /// Publish recent events again, after the broker lost them; consumers skip duplicates
    Republish {
        /// Age of the oldest event to publish, in minutes
        #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
        minutes: u32,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum State {
    /// Waiting to be published or retried
    Pending,
    /// No longer retried
    Failed,
}

/// Events per transaction.
const ROUND: usize = 100;

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let Options { action, scope: Scope { service, json } } = options;
    session::run(&folder, Needs::Messages, async |settings, progress| {
        let all = wire::operators(settings, service).await?;
        match action {
            Action::Status => status(&all, json).await,
            Action::List { status, about, limit } => {
                let status = status.map(|status| match status {
                    State::Pending => UnsentStatus::Pending,
                    State::Failed => UnsentStatus::Failed,
                });
                list(&all, OutboxFilter { status, about }, limit, json).await
            }
            Action::Republish { minutes } => Box::pin(republish(settings, service, minutes, json)).await,
            Action::Retry { which } => resolve(&all, which, Resolution::Retry, progress, json).await,
            Action::Discard { which, why } => {
                resolve(&all, which, Resolution::Discard(why.reason), progress, json).await
            }
        }
    })
    .await
}

async fn republish(settings: &wire::Settings, only: Option<ServiceName>, minutes: u32, json: bool) -> Result<()> {
    // The last hour is for the events to reach their consumers.
    let limit = (i64::from(settings.tunables.retention.applied_days) * 24 - 1) * 60;
    if i64::from(minutes) > limit {
        let cause = "consumers could apply older events twice (IDEMPOTENCY_RECORDS_KEPT_DAYS)";
        return Err(Error::Usage(format!("--minutes can be at most {limit}: {cause}")));
    }
    let (since, mut queued) = (Utc::now() - TimeDelta::minutes(minutes.into()), 0);
    for service in ServiceName::ALL.into_iter().filter(|service| only.is_none_or(|only| only == *service)) {
        if is_publisher(&wire::migrations(service)?) {
            queued += connect(settings, service.as_str()).await?.execute(REPLAY_EVENTS, &[&since]).await?;
        } else if only.is_some() {
            return Err(Error::Usage(format!("{service} publishes no events")));
        }
    }
    if json {
        return terminal::print_json(&json!({ "queued": queued }));
    }
    terminal::print(&format!("Events queued for publishing: {queued}\n"))
}

async fn status(all: &[Arc<Admin>], json: bool) -> Result<()> {
    let mut services: Vec<OutboxStatus> = Vec::new();
    for operations in all {
        services.push(operations.outbox_status().await?);
    }
    if json {
        return terminal::print_json(&json!({ "services": services }));
    }
    let row = |status: &OutboxStatus| {
        [
            status.service.clone(),
            status.pending.to_string(),
            status.oldest_age_s.map(|age| format!("{age} s")).unwrap_or_default(),
            status.failed.to_string(),
            shortened(status.last_error.as_deref().unwrap_or_default(), 80),
        ]
    };
    let head = ["SERVICE", "PENDING", "OLDEST", "FAILED", "LAST ERROR"];
    terminal::print(&terminal::headed(head, services.iter().map(row)))
}

/// Up to `limit` unsent events of a service.
async fn unsent(operations: &Admin, caller: &Caller, filter: OutboxFilter, limit: usize) -> Result<Vec<UnsentEvent>> {
    operator::up_to(limit, async |page| {
        let found = operations.outbox(caller, filter, page).await?;
        Ok((found.items, found.next_cursor))
    })
    .await
}

async fn list(all: &[Arc<Admin>], filter: OutboxFilter, limit: usize, json: bool) -> Result<()> {
    let caller = operator::caller()?;
    let mut items = Vec::new();
    for operations in all {
        items.extend(unsent(operations, &caller, filter, limit).await?);
    }
    items.sort_by_key(|event| event.event_id);
    items.truncate(limit);
    if json {
        return terminal::print_json(&json!({ "items": items }));
    }
    if items.is_empty() {
        let all_sent = filter.status.is_none() && filter.about.is_none();
        return terminal::print(if all_sent {
            "All events are published.\n"
        } else {
            "No matching unpublished events.\n"
        });
    }
    let row = |event: &UnsentEvent| {
        let status = match event.status {
            UnsentStatus::Pending => "pending",
            UnsentStatus::Failed => "failed",
        };
        [
            time(event.recorded_at),
            event.event_id.to_string(),
            event.service.clone(),
            event.event_type.clone(),
            status.to_owned(),
            event.attempts.to_string(),
            shortened(event.last_error.as_deref().unwrap_or_default(), 60),
        ]
    };
    let head = ["RECORDED (UTC)", "EVENT", "SERVICE", "TYPE", "STATUS", "ATTEMPTS", "LAST ERROR"];
    terminal::print(&terminal::headed(head, items.iter().map(row)))
}

async fn resolve(
    all: &[Arc<Admin>],
    which: Which,
    resolution: Resolution,
    progress: &Progress,
    json: bool,
) -> Result<()> {
    let caller = operator::caller()?;
    let stop = operator::stop_on_signal()?;
    let mut done: Vec<Uuid> = Vec::new();
    let mut stopped = false;
    'services: for operations in all {
        let ids = if which.all {
            let failed = OutboxFilter { status: Some(UnsentStatus::Failed), about: None };
            unsent(operations, &caller, failed, usize::MAX).await?.into_iter().map(|event| event.event_id).collect()
        } else {
            which.ids.clone()
        };
        for round in ids.chunks(ROUND) {
            if stop.is_cancelled() {
                stopped = true;
                break 'services;
            }
            let events: Vec<EventId> = round.iter().copied().map(EventId).collect();
            let settled = match &resolution {
                Resolution::Retry => operations.retry_unsent(&caller, events).await,
                Resolution::Discard(reason) => operations.discard_unsent(&caller, events, reason).await,
            };
            done.extend(settled?.into_iter().map(EventId::uuid));
            if which.all {
                progress.step(format!("{} so far", counted(done.len(), "event")));
            }
        }
    }
    terminal::finish(progress);
    let missing: Vec<Uuid> = which.ids.into_iter().filter(|id| !done.contains(id)).collect();
    if json {
        terminal::print_json(&json!({ "events": done, "missing": missing }))?;
    } else {
        let said = match resolution {
            Resolution::Retry => "will be sent again",
            Resolution::Discard(_) => "discarded",
        };
        if !done.is_empty() || which.all {
            terminal::print(&format!("{} {said}.\n", counted(done.len(), "event")))?;
        }
    }
    if stopped {
        return Err(Error::failed(
            format!("interrupted after {}", counted(done.len(), "event")),
            "Run it again for the rest",
        ));
    }
    if missing.is_empty() {
        return Ok(());
    }
    let names: Vec<String> = missing.iter().map(Uuid::to_string).collect();
    Err(Error::failed(
        format!("no failed outbox event has the id {}", names.join(", ")),
        "List failed events with ./prost outbox list --status failed. Pending events are retried automatically",
    ))
}
