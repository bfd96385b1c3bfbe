//! `prost dlq list|show|replay|discard|audit`: manages the dead letters of all queues.

use std::sync::Arc;

use admin_api::{
    Act, ActFilter, Admin, AdminApi, DeadLetter, DeadLetterFilter, DiscardDeadLetters, Handled, Queue, Selection,
};
use events::topology::QUEUES;
use serde_json::json;
use servers::Progress;
use service::Caller;
use uuid::Uuid;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    operator::{self, Reason, Resolution, Scope, counted, shortened, time},
    service_name::ServiceName,
    session::{self, Needs},
    terminal, wire,
};

/// Options of `dlq`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    action: Action,
    #[command(flatten)]
    scope: Scope,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Action {
    /// List dead letters, oldest first
    List {
        /// Filter by queue, e.g. orders.cart.events.queue
        #[arg(long, value_name = "QUEUE")]
        queue: Option<String>,
        /// Filter by text in the message, e.g. an event id, correlation id, order id or email address
        #[arg(long, value_name = "TEXT")]
        about: Option<String>,
        /// Maximum number of dead letters to list
        #[arg(long, value_name = "N", default_value_t = 100)]
        limit: usize,
        /// Show the message counts of each queue instead
        #[arg(long, conflicts_with_all = ["queue", "about"])]
        queues: bool,
    },
    /// Show a dead letter with its full message
    Show {
        /// Dead letter id or event id
        #[arg(value_parser = operator::parse_id)]
        id: Uuid,
    },
    /// Requeue dead letters with their original event ids; fix the code or data first
    Replay {
        #[command(flatten)]
        which: DeadLetterSelection,
    },
    /// Delete dead letters
    Discard {
        #[command(flatten)]
        which: DeadLetterSelection,
        #[command(flatten)]
        why: Reason,
    },
    /// Show the audit log of actions on dead letters, unpublished events and sagas, newest first
    Audit {
        /// Filter by dead letter, event or saga id
        #[arg(long, value_name = "ID", value_parser = operator::parse_id)]
        about: Option<Uuid>,
        /// Maximum number of audit entries to list
        #[arg(long, value_name = "N", default_value_t = 100)]
        limit: usize,
    },
}

/// Selects the dead letters to replay or discard.
#[derive(Debug, Clone, clap::Args)]
struct DeadLetterSelection {
    #[command(flatten)]
    those: operator::Which,
    /// Filter by queue
    #[arg(long, value_name = "QUEUE")]
    queue: Option<String>,
    /// Show what would be done without changing anything
    #[arg(long)]
    dry_run: bool,
}

/// Dead letters handled so far, across all services.
#[derive(Default)]
struct Tally {
    items: Vec<DeadLetter>,
    left: i64,
    stopped: bool,
}

/// Ids per request.
const IDS: usize = 500;

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let Options { action, scope: Scope { service, json } } = options;
    let owner = owner_of(action.queue(), service)?;
    session::run(&folder, Needs::Messages, async |settings, progress| {
        let all = wire::operators(settings, owner).await?;
        match action {
            Action::List { queues: true, .. } => queues(&all, json).await,
            Action::List { queue, about, limit, queues: false } => {
                list(&all, &DeadLetterFilter { queue, about }, limit, json).await
            }
            Action::Show { id } => show(&all, id, json).await,
            Action::Replay { which } => resolve(&all, &which, Resolution::Retry, progress, json).await,
            Action::Discard { which, why } => {
                resolve(&all, &which, Resolution::Discard(why.reason), progress, json).await
            }
            Action::Audit { about, limit } => audit(&all, about, limit, json).await,
        }
    })
    .await
}

impl Action {
    /// Returns the queue filter, if any.
    fn queue(&self) -> Option<&str> {
        match self {
            Action::List { queue, .. } => queue.as_deref(),
            Action::Replay { which } | Action::Discard { which, .. } => which.queue.as_deref(),
            Action::Show { .. } | Action::Audit { .. } => None,
        }
    }
}

/// The service that a queue belongs to.
fn owner_of(queue: Option<&str>, service: Option<ServiceName>) -> Result<Option<ServiceName>> {
    let Some(name) = queue else { return Ok(service) };
    let found = QUEUES.iter().find(|queue| queue.name() == name || queue.dead_letter_queue() == name);
    let owner = found.and_then(|queue| ServiceName::ALL.into_iter().find(|known| known.as_str() == queue.service));
    match owner {
        Some(owner) if service.is_none_or(|service| service == owner) => Ok(Some(owner)),
        Some(owner) => Err(Error::Usage(format!("queue {name} belongs to the {owner} service"))),
        None => {
            let names: Vec<String> = QUEUES.iter().map(|queue| queue.name()).collect();
            Err(Error::Usage(format!("there is no queue {name}; choose from {}", names.join(", "))))
        }
    }
}

async fn queues(all: &[Arc<Admin>], json: bool) -> Result<()> {
    let mut queues: Vec<Queue> = Vec::new();
    for operations in all {
        queues.extend(operations.backlogs().await?);
    }
    if json {
        return terminal::print_json(&json!({ "queues": queues }));
    }
    let or_unknown = |count: Option<i64>| count.map_or_else(|| "?".to_owned(), |count| count.to_string());
    let row = |queue: &Queue| {
        let (ready, dead) = (queue.ready.to_string(), queue.dead_letters.to_string());
        [queue.name.clone(), ready, or_unknown(queue.in_flight), or_unknown(queue.delayed), dead]
    };
    let table = terminal::headed(["QUEUE", "READY", "IN FLIGHT", "DELAYED", "DEAD"], queues.iter().map(row));
    let untold = queues.iter().any(|queue| queue.in_flight.is_none() || queue.delayed.is_none());
    let legend = if untold { "?: not reported by RabbitMQ.\n" } else { "" };
    terminal::print(&format!("{table}{legend}"))
}

async fn list(all: &[Arc<Admin>], filter: &DeadLetterFilter, limit: usize, json: bool) -> Result<()> {
    let caller = operator::caller()?;
    let (mut items, mut total) = (Vec::new(), 0);
    for operations in all {
        let (found, of_service) = fetch_dead_letters(operations, &caller, filter, limit).await?;
        items.extend(found);
        total += of_service;
    }
    items.sort_by_key(|letter| (letter.dead_at, letter.id));
    items.truncate(limit);
    if json {
        return terminal::print_json(&json!({ "items": items, "total": total }));
    }
    let shown = items.len();
    let mut text = table(&items);
    if shown == 0 {
        text = "No dead letters.\n".to_owned();
        if total > 0 {
            text = format!("No match among {}.\n", counted(usize::try_from(total).unwrap_or(0), "dead letter"));
        }
    } else if i64::try_from(shown).is_ok_and(|shown| shown < total) {
        text.push_str(&format!(
            "Showing {shown} of {total} dead letters. Filter with --queue, --about or --service.\n"
        ));
    }
    terminal::print(&text)
}

/// Returns up to `limit` dead letters of a service, and its total count.
async fn fetch_dead_letters(
    operations: &Admin,
    caller: &Caller,
    filter: &DeadLetterFilter,
    limit: usize,
) -> Result<(Vec<DeadLetter>, i64)> {
    let mut total = 0;
    let items = operator::up_to(limit, async |page| {
        let found = operations.dead_letters(caller, filter.clone(), page).await?;
        total = found.total;
        Ok((found.items, found.next_cursor))
    })
    .await?;
    Ok((items, total))
}

fn table(items: &[DeadLetter]) -> String {
    let row = |letter: &DeadLetter| {
        [
            time(letter.dead_at),
            letter.id.to_string(),
            letter.queue.clone(),
            letter.event_type.clone().unwrap_or_else(|| "?".to_owned()),
            letter.attempts.to_string(),
            shortened(&letter.reason, 60),
        ]
    };
    terminal::headed(["DEAD SINCE (UTC)", "ID", "QUEUE", "EVENT", "ATTEMPTS", "REASON"], items.iter().map(row))
}

async fn show(all: &[Arc<Admin>], id: Uuid, json: bool) -> Result<()> {
    let caller = operator::caller()?;
    for operations in all {
        let Some(detail) = operations.find_dead_letter(&caller, id).await? else { continue };
        if json {
            return terminal::print_json(&detail);
        }
        let letter = &detail.letter;
        let id_or_none = |id: Option<Uuid>| id.map_or_else(|| "none".to_owned(), |id| id.to_string());
        let facts = [
            ("dead letter", letter.id.to_string()),
            ("queue", letter.queue.clone()),
            ("reason", letter.reason.clone()),
            ("attempts", letter.attempts.to_string()),
            ("dead since", format!("{} UTC", time(letter.dead_at))),
            ("event", id_or_none(letter.event_id)),
            ("type", letter.event_type.clone().unwrap_or_else(|| "unknown".to_owned())),
            ("correlation", id_or_none(letter.correlation_id)),
            ("published to", format!("{} {}", letter.exchange, letter.routing_key)),
        ];
        let facts: Vec<Vec<String>> = facts.into_iter().map(|(name, value)| vec![name.to_owned(), value]).collect();
        let body = match &detail.envelope {
            Some(envelope) => serde_json::to_string_pretty(envelope).unwrap_or_else(|_| detail.body.clone()),
            None => detail.body.clone(),
        };
        return terminal::print(&format!("{}\n{body}\n", terminal::table(&facts)));
    }
    Err(unknown(&[id]))
}

fn unknown(ids: &[Uuid]) -> Error {
    let names: Vec<String> = ids.iter().map(Uuid::to_string).collect();
    Error::failed(format!("no dead letter has the id {}", names.join(", ")), "List dead letters with ./prost dlq list")
}

async fn resolve(
    all: &[Arc<Admin>],
    which: &DeadLetterSelection,
    resolution: Resolution,
    progress: &Progress,
    json: bool,
) -> Result<()> {
    let (tally, missing) = match which.those.all {
        true => (handle_all(all, which, &resolution, progress).await?, Vec::new()),
        false => handle_named(all, which, &resolution).await?,
    };
    terminal::finish(progress);
    let done = match (&resolution, which.dry_run) {
        (Resolution::Retry, false) => "replayed",
        (Resolution::Retry, true) => "would be replayed",
        (Resolution::Discard(_), false) => "discarded",
        (Resolution::Discard(_), true) => "would be discarded",
    };
    if json {
        let (items, left) = (&tally.items, tally.left);
        terminal::print_json(&json!({ "dry_run": which.dry_run, "items": items, "missing": missing, "left": left }))?;
    } else {
        let table = if tally.items.is_empty() { String::new() } else { table(&tally.items) };
        if missing.is_empty() || !tally.items.is_empty() {
            terminal::print(&format!("{table}{} {done}.\n", counted(tally.items.len(), "dead letter")))?;
        }
    }
    if tally.stopped {
        let so_far = format!("interrupted after {}; about {} remain", tally.items.len(), tally.left);
        return Err(Error::failed(so_far, "Run it again for the rest"));
    }
    if missing.is_empty() { Ok(()) } else { Err(unknown(&missing)) }
}

/// Handles the given ids, looking for each in every service.
async fn handle_named(
    all: &[Arc<Admin>],
    which: &DeadLetterSelection,
    resolution: &Resolution,
) -> Result<(Tally, Vec<Uuid>)> {
    let caller = operator::caller()?;
    let mut tally = Tally::default();
    for ids in which.those.ids.chunks(IDS) {
        for operations in all {
            let selection = Selection { ids: Some(ids.to_vec()), ..selection(which) };
            tally.items.extend(once(operations, &caller, resolution, selection).await?.items);
        }
    }
    let is_handled = |id: &Uuid| tally.items.iter().any(|letter| letter.id == *id || letter.event_id == Some(*id));
    let missing = which.those.ids.iter().filter(|id| !is_handled(id)).copied().collect();
    Ok((tally, missing))
}

/// Handles all dead letters in batches, until none remain or the command is interrupted.
async fn handle_all(
    all: &[Arc<Admin>],
    which: &DeadLetterSelection,
    resolution: &Resolution,
    progress: &Progress,
) -> Result<Tally> {
    let caller = operator::caller()?;
    let mut tally = Tally::default();
    if which.dry_run {
        let filter = DeadLetterFilter { queue: which.queue.clone(), about: None };
        for operations in all {
            tally.items.extend(fetch_dead_letters(operations, &caller, &filter, usize::MAX).await?.0);
        }
        return Ok(tally);
    }
    let stop = operator::stop_on_signal()?;
    let mut total = 0;
    for operations in all {
        total += operations.dead(which.queue.as_deref()).await?;
    }
    if total > 0 {
        progress.step(format!("0 of about {total} dead letters"));
    }
    'services: for operations in all {
        let mut until = None;
        loop {
            if stop.is_cancelled() {
                tally.stopped = true;
                break 'services;
            }
            let round =
                once(operations, &caller, resolution, Selection { all: true, until, ..selection(which) }).await?;
            tally.items.extend(round.items);
            if !round.more {
                break;
            }
            until = Some(round.until);
            progress.step(format!("{} of about {total} dead letters", tally.items.len()));
        }
    }
    tally.left = (total - i64::try_from(tally.items.len()).unwrap_or(i64::MAX)).max(0);
    Ok(tally)
}

fn selection(which: &DeadLetterSelection) -> Selection {
    Selection { queue: which.queue.clone(), dry_run: which.dry_run, ..Selection::default() }
}

async fn once(operations: &Admin, caller: &Caller, resolution: &Resolution, selection: Selection) -> Result<Handled> {
    let handled = match resolution {
        Resolution::Retry => operations.replay(caller, selection).await,
        Resolution::Discard(reason) => {
            let Selection { queue, ids, all, until, dry_run } = selection;
            let reason = reason.clone();
            operations.discard(caller, DiscardDeadLetters { queue, ids, all, until, dry_run, reason }).await
        }
    };
    Ok(handled?)
}

async fn audit(all: &[Arc<Admin>], about: Option<Uuid>, limit: usize, json: bool) -> Result<()> {
    let caller = operator::caller()?;
    let mut acts: Vec<Act> = Vec::new();
    for operations in all {
        let of_service = operator::up_to(limit, async |page| {
            let found = operations.acts(&caller, ActFilter { about }, page).await?;
            Ok((found.items, found.next_cursor))
        });
        acts.extend(of_service.await?);
    }
    acts.sort_by_key(|act| std::cmp::Reverse(act.id));
    acts.truncate(limit);
    if json {
        return terminal::print_json(&json!({ "items": acts }));
    }
    if acts.is_empty() {
        return terminal::print("No audit entries.\n");
    }
    let row = |act: &Act| {
        [
            time(act.acted_at),
            act.actor.clone(),
            act.action.clone(),
            act.outcome.clone(),
            act.subject_id.to_string(),
            act.queue.clone().unwrap_or_else(|| act.service.clone()),
            act.event_type.clone().unwrap_or_default(),
            shortened(act.reason.as_deref().unwrap_or_default(), 60),
        ]
    };
    let head = ["TIME (UTC)", "ACTOR", "ACTION", "OUTCOME", "SUBJECT", "LOCATION", "EVENT", "REASON"];
    terminal::print(&terminal::headed(head, acts.iter().map(row)))
}
