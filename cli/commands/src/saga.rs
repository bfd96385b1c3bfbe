//! `prost saga list|show|retry`: inspects order sagas and retries stuck ones.

mod trace;

use std::sync::Arc;

use admin_api::{AdminApi, Trace};
use domain::{OrderStatus, UserId};
use orders_client::{Order, OrderFilter, OrderNumber, OrdersApi, Saga, SagaDetail, SagaFilter};
use serde_json::json;
use service::{Caller, PageQuery};
use users_client::UserFilter;
use uuid::Uuid;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    operator::{self, time},
    session::{self, Needs},
    terminal::{self, Paint},
    wire::{self, Settings},
};

/// Options of `saga`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    action: Action,
    /// Print JSON
    #[arg(long, global = true)]
    json: bool,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Action {
    /// List sagas, oldest first
    List {
        /// Filter by status: an order status, or STUCK
        #[arg(long, value_name = "STATUS", value_parser = status)]
        status: Option<String>,
        /// Filter by the customer's email address
        #[arg(long, value_name = "EMAIL")]
        email: Option<String>,
        /// Maximum number of sagas to list
        #[arg(long, value_name = "N", default_value_t = 100)]
        limit: usize,
    },
    /// Show a saga with its timeline, its events and their deliveries
    Show {
        /// Order number, order id, saga id or correlation id
        #[arg(value_parser = wanted)]
        id: Wanted,
    },
    /// Retry a saga that is STUCK
    Retry {
        /// Order number, order id, saga id or correlation id
        #[arg(value_parser = wanted)]
        id: Wanted,
    },
}

/// Identifier to look up a saga by.
#[derive(Debug, Clone)]
enum Wanted {
    Id(Uuid),
    /// The order number that the storefront shows.
    Number(OrderNumber),
}

fn wanted(text: &str) -> Result<Wanted, String> {
    text.parse().map(Wanted::Number).or_else(|_| operator::parse_id(text).map(Wanted::Id))
}

fn status(text: &str) -> Result<String, String> {
    let text = text.to_uppercase();
    if text == "STUCK" || text.parse::<OrderStatus>().is_ok() {
        return Ok(text);
    }
    Err("unknown saga status; use STUCK or an order status such as PENDING, FAILED or CONFIRMED".to_owned())
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let Options { action, json } = options;
    session::run(&folder, Needs::Messages, async |settings, _| {
        let (orders, caller) = (wire::sagas(settings).await?, operator::caller()?);
        match action {
            Action::List { status, email, limit } => {
                let users = match email {
                    Some(email) => customers(settings, &caller, &email).await?.into_iter().map(Some).collect(),
                    None => vec![None],
                };
                let filter = |user_id| SagaFilter { status: status.clone(), user_id };
                list(&orders, &caller, &users.into_iter().map(filter).collect::<Vec<_>>(), limit, json).await
            }
            Action::Show { id } => {
                let id = id_of(&orders, &caller, id).await?;
                let detail = orders.saga(&caller, id).await.map_err(|error| unknown(error, id))?;
                let trace = follow(settings, &caller, &detail).await?;
                print_saga(&detail, &trace, json)
            }
            Action::Retry { id } => {
                let id = id_of(&orders, &caller, id).await?;
                let detail = orders.retry_saga(&caller, id).await.map_err(|error| unknown(error, id))?;
                let trace = follow(settings, &caller, &detail).await?;
                print_saga(&detail, &trace, json)
            }
        }
    })
    .await
}

async fn id_of(orders: &Arc<dyn OrdersApi>, caller: &Caller, wanted: Wanted) -> Result<Uuid> {
    let number = match wanted {
        Wanted::Id(id) => return Ok(id),
        Wanted::Number(number) => number,
    };
    let filter = OrderFilter { number: Some(number.clone()), ..OrderFilter::default() };
    let found = orders.orders(caller, filter, PageQuery::default()).await?;
    let number = number.as_str();
    match found.items.as_slice() {
        [] => Err(Error::failed(format!("no order has the number {number}"), "List sagas with ./prost saga list")),
        [order] => Ok(order.id.uuid()),
        several => {
            let describe = |order: &Order| format!("{} (placed {} UTC)", order.id, time(order.created_at));
            let orders = several.iter().map(describe).collect::<Vec<_>>().join(", ");
            Err(Error::failed(format!("several orders match {number}: {orders}"), "Use the order id instead"))
        }
    }
}

/// Finds the account and all guests with an email address, ignoring case.
async fn customers(settings: &Settings, caller: &Caller, email: &str) -> Result<Vec<UserId>> {
    let filter = UserFilter { q: Some(email.to_owned()), ..UserFilter::default() };
    let accounts = wire::accounts(settings).await?;
    let found = operator::up_to(usize::MAX, async |page| {
        let found = accounts.users(caller, filter.clone(), page).await?;
        Ok((found.items, found.next_cursor))
    })
    .await?;
    let is_theirs = |user: &&users_client::User| service::email_address::is_same(&user.email, email);
    let ids: Vec<UserId> = found.iter().filter(is_theirs).map(|user| user.id).collect();
    if ids.is_empty() {
        let fix = "Look up the order by its id with ./prost saga show";
        return Err(Error::failed(format!("no account has the email address {email}"), fix));
    }
    Ok(ids)
}

/// Collects the saga's events from all services. Services whose database is unreachable are listed in the result.
async fn follow(settings: &Settings, caller: &Caller, detail: &SagaDetail) -> Result<Trace> {
    let (mut all, mut away) = (Vec::new(), Vec::new());
    for service in Settings::with_database() {
        match wire::operators(settings, Some(service)).await {
            Ok(operations) => all.extend(operations),
            Err(error) => {
                tracing::warn!(%service, %error, "a service is unreachable");
                away.push(service.as_str());
            }
        }
    }
    let services: Vec<(&'static str, &dyn AdminApi)> =
        all.iter().map(|operations| (operations.service(), &**operations as &dyn AdminApi)).collect();
    let correlation_id = detail.saga.correlation_id.uuid();
    let mut trace = admin_api::trace(&services, caller, correlation_id).await?;
    trace.unreachable.extend(away);
    Ok(trace)
}

fn unknown(error: service::Error, id: Uuid) -> Error {
    match error.code.as_ref() {
        "saga_not_found" => Error::failed(
            format!("no saga has the order, saga or correlation id {id}"),
            "List sagas with ./prost saga list",
        ),
        "saga_not_stuck" => Error::failed(
            format!("the saga of {id} is not stuck: it has finished or is still in progress"),
            "Check its state with ./prost saga show, and its messages with ./prost outbox status and ./prost dlq list",
        ),
        _ => Error::Shop(error.into()),
    }
}

async fn list(
    orders: &Arc<dyn OrdersApi>,
    caller: &Caller,
    filters: &[SagaFilter],
    limit: usize,
    json: bool,
) -> Result<()> {
    let everything = filters.iter().all(|filter| filter.status.is_none() && filter.user_id.is_none());
    let mut items: Vec<Saga> = Vec::new();
    for filter in filters {
        let sagas = operator::up_to(limit, async |page| {
            let found = orders.sagas(caller, filter.clone(), page).await?;
            Ok((found.items, found.next_cursor))
        });
        items.extend(sagas.await?);
    }
    items.sort_by_key(|saga| saga.id);
    items.truncate(limit);
    if json {
        return terminal::print_json(&json!({ "items": items }));
    }
    if items.is_empty() {
        let none = if everything { "No sagas yet: each checkout starts one.\n" } else { "No matching sagas.\n" };
        return terminal::print(none);
    }
    let row = |saga: &Saga| {
        [
            time(saga.created_at),
            saga.order_id.to_string(),
            saga.status.clone(),
            saga.owed.join(", "),
            time(saga.updated_at),
            saga.correlation_id.to_string(),
            saga.number_or_short(),
        ]
    };
    let head = ["STARTED (UTC)", "ORDER", "STATUS", "PENDING COMPENSATIONS", "UPDATED (UTC)", "CORRELATION", "NUMBER"];
    let mut text = terminal::headed(head, items.iter().map(row));
    if items.len() == limit {
        text.push_str(&format!(
            "Showing the oldest {limit}. Use --status, --email or a higher --limit to see others.\n"
        ));
    }
    terminal::print(&text)
}

fn print_saga(detail: &SagaDetail, trace: &Trace, json: bool) -> Result<()> {
    if json {
        let SagaDetail { saga, timeline, compensations } = detail;
        return terminal::print_json(&json!({ "saga": saga, "timeline": timeline, "compensations": compensations,
            "events": trace.events, "unreachable": trace.unreachable }));
    }
    let saga = &detail.saga;
    let mut text = format!(
        "Order {} is {}\n  number {}, saga {}, correlation {}\n",
        saga.order_id,
        saga.status,
        saga.number_or_short(),
        saga.id,
        saga.correlation_id
    );
    if !saga.owed.is_empty() {
        text.push_str(&format!(
            "  pending compensations: {}; attempts for the first: {}\n",
            saga.owed.join(", then "),
            saga.asked
        ));
    }
    if let Some(at) = saga.expires_at {
        text.push_str(&format!("  next watchdog check: {} UTC\n", time(at)));
    }
    let mut before: Option<chrono::DateTime<chrono::Utc>> = None;
    let timeline = detail.timeline.iter().map(|entry| {
        let after = before.map_or(String::new(), |before| format!("+{} ms", (entry.at - before).num_milliseconds()));
        before = Some(entry.at);
        let at = entry.at.format("%Y-%m-%d %H:%M:%S%.3f").to_string();
        vec![at, after, entry.service.clone(), entry.event.clone(), entry.detail.clone().unwrap_or_default()]
    });
    text.push_str(&format!("\n{}", terminal::table(&timeline.collect::<Vec<_>>())));
    if !detail.compensations.is_empty() {
        let compensations = detail.compensations.iter().map(|compensation| {
            let ended = compensation.completed_at.map_or_else(|| "open".to_owned(), time);
            vec![time(compensation.created_at), compensation.event.clone(), compensation.status.clone(), ended]
        });
        text.push_str(&format!("\nCompensations:\n{}", terminal::table(&compensations.collect::<Vec<_>>())));
    }
    text.push_str(&trace::text(trace, Paint::for_stdout()));
    terminal::print(&text)
}
