//! Admin queries that span all services: dead letters, outboxes, queues, sagas, the audit log and search.
//!
//! Every field but `search` requires SYSTEM_READ, and each service checks it again. An unavailable service does not
//! hide the results of the others: lists name the services that are missing.

use std::future::Future;

use admin_api::{ActFilter, AdminApi, AdminClient, DeadLetterFilter, OutboxFilter, Queue, UnsentStatus};
use futures_util::future::join_all;
use gateway_core::connections::cost;
use gateway_core::errors::{fault, found};
use gateway_shop::scope::{Scope, parse_language};
use graphql::{Context, ID, Object, Result};
use orders_client::{OrdersApi, OrdersClient, SagaFilter};
use service::{Error, PageQuery};

use crate::system::merged::{list_audit_entries, list_dead_letters, list_unsent_events};
use crate::system::problems::ShopProblem;
use crate::system::search;
use crate::system::search::Findings;
use crate::system::trace::{Saga, SagaList};
use crate::system::types::{DeadLetter, DeadLetterList, OperatorAct, Outbox, UnsentEvent, UnsentEventList};

/// Admin queries.
#[derive(Default)]
pub struct OperationQueries;

#[Object]
impl OperationQueries {
    /// The shop's problems as of the last check, which runs every 15 to 60 seconds by default; the most serious first
    /// (SYSTEM_READ).
    fn shop_problems(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Language of title and advice: de for German, otherwise English.")] language: Option<String>,
    ) -> Result<Vec<ShopProblem>> {
        let scope = Scope::of(ctx);
        AdminClient::PROBLEMS.authorise(&scope.caller).map_err(fault)?;
        let language = parse_language(language).map_err(fault)?.unwrap_or_default();
        Ok(scope.health.problems().into_iter().map(|problem| ShopProblem::new(problem, language)).collect())
    }

    /// Dead letters of all services, oldest first (SYSTEM_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn dead_letters(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 1 to 100.")] first: Option<i32>,
        #[graphql(desc = "The nextCursor of the previous page.")] after: Option<String>,
        #[graphql(desc = "Only dead letters of this service.")] service: Option<String>,
        #[graphql(desc = "Only dead letters of this queue, e.g. orders.cart.events.queue.")] queue: Option<String>,
        #[graphql(
            desc = "Only messages that contain this text, e.g. an event, saga or order id, or an email address."
        )]
        about: Option<String>,
    ) -> Result<DeadLetterList> {
        let scope = Scope::of(ctx);
        let page = PageQuery { limit: first.map(Into::into), cursor: after, with_cursors: None };
        list_dead_letters(scope, service.as_deref(), DeadLetterFilter { queue, about }, page).await.map_err(fault)
    }

    /// A dead letter with its message body (SYSTEM_READ); null if it does not exist.
    async fn dead_letter(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The service that owns the queue.")] service: String,
        #[graphql(desc = "The queue that the message came from.")] queue: String,
        #[graphql(desc = "The dead letter's id.")] id: ID,
    ) -> Result<Option<DeadLetter>> {
        let scope = Scope::of(ctx);
        AdminClient::DEAD_LETTER.authorise(&scope.caller).map_err(fault)?;
        let Ok(id) = id.parse() else { return Ok(None) };
        let Ok(api) = operated(scope, &service) else { return Ok(None) };
        let detail = found(ctx, api.dead_letter(&scope.caller, &queue, id).await);
        Ok(detail.map(|detail| DeadLetter { body: Some(detail.body), ..detail.letter.into() }))
    }

    /// The outbox status of each service (SYSTEM_READ).
    #[graphql(complexity = "6 + 6 * child_complexity")]
    async fn outboxes(&self, ctx: &Context<'_>) -> Result<Vec<Outbox>> {
        let scope = Scope::of(ctx);
        AdminClient::OUTBOX.authorise(&scope.caller).map_err(fault)?;
        let answers = call_all(scope, |api| async move {
            api.outbox(&scope.caller, OutboxFilter::default(), PageQuery::first(1)).await
        });
        let outbox = |(service, answer): (&'static str, Result<admin_api::Outbox, Error>)| match answer {
            Ok(admin_api::Outbox { status, .. }) => Outbox {
                service,
                pending: Some(status.pending),
                oldest_age_s: status.oldest_age_s,
                failed: Some(status.failed),
                last_error: status.last_error,
            },
            Err(error) => {
                let last_error = Some(error.message.to_string());
                Outbox { service, pending: None, oldest_age_s: None, failed: None, last_error }
            }
        };
        Ok(answers.await.into_iter().map(outbox).collect())
    }

    /// Outbox events of all services that are not yet published, oldest first (SYSTEM_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn outbox_events(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 1 to 100.")] first: Option<i32>,
        #[graphql(desc = "The nextCursor of the previous page.")] after: Option<String>,
        #[graphql(desc = "Only events of this service.")] service: Option<String>,
        #[graphql(desc = "Only events with this status.")] status: Option<UnsentStatus>,
    ) -> Result<UnsentEventList> {
        let scope = Scope::of(ctx);
        let page = PageQuery { limit: first.map(Into::into), cursor: after, with_cursors: None };
        let filter = OutboxFilter { status, about: None };
        list_unsent_events(scope, service.as_deref(), filter, page).await.map_err(fault)
    }

    /// An unpublished outbox event with its message body (SYSTEM_READ); null if it does not exist.
    async fn outbox_event(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The service that recorded the event.")] service: String,
        #[graphql(desc = "The event's id.")] event_id: ID,
    ) -> Result<Option<UnsentEvent>> {
        let scope = Scope::of(ctx);
        AdminClient::UNSENT_EVENT.authorise(&scope.caller).map_err(fault)?;
        let Ok(event_id) = event_id.parse() else { return Ok(None) };
        let Ok(api) = operated(scope, &service) else { return Ok(None) };
        Ok(found(ctx, api.unsent_event(&scope.caller, event_id).await).map(UnsentEvent::from))
    }

    /// Order sagas, oldest first, optionally filtered by status (SYSTEM_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn sagas(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 1 to 100.")] first: Option<i32>,
        #[graphql(desc = "The nextCursor of the previous page.")] after: Option<String>,
        #[graphql(desc = "Only sagas with this status: an OrderStatus value, or STUCK.")] status: Option<String>,
    ) -> Result<SagaList> {
        let scope = Scope::of(ctx);
        OrdersClient::SAGAS.authorise(&scope.caller).map_err(fault)?;
        let page = PageQuery { limit: first.map(Into::into), cursor: after, with_cursors: None };
        let filter = SagaFilter { status, user_id: None };
        let page = scope.clients.orders.sagas(&scope.caller, filter, page).await.map_err(fault)?;
        Ok(SagaList { items: page.items.into_iter().map(Saga::from).collect(), next_cursor: page.next_cursor })
    }

    /// A saga by order id, saga id or correlation id (SYSTEM_READ); null if it does not exist.
    async fn saga(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order id, saga id or correlation id.")] id: ID,
    ) -> Result<Option<Saga>> {
        let scope = Scope::of(ctx);
        OrdersClient::SAGA.authorise(&scope.caller).map_err(fault)?;
        let Ok(id) = id.parse() else { return Ok(None) };
        Ok(found(ctx, scope.clients.orders.saga(&scope.caller, id).await).map(Saga::from))
    }

    /// The current message counts of each queue (SYSTEM_READ). Queues of unreachable services are omitted.
    #[graphql(complexity = "6 + 11 * child_complexity")]
    async fn queues(&self, ctx: &Context<'_>) -> Result<Vec<Queue>> {
        let scope = Scope::of(ctx);
        AdminClient::QUEUES.authorise(&scope.caller).map_err(fault)?;
        let answers = call_all(scope, |api| async move { api.queues(&scope.caller).await }).await;
        let (queues, _) = partition_unavailable(answers).map_err(fault)?;
        Ok(queues.into_iter().flatten().collect())
    }

    /// The audit log of admin actions, newest first (SYSTEM_READ). Entries of unreachable services are omitted.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn operator_acts(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 100, desc = "Page size, 1 to 100.")] first: Option<i32>,
        #[graphql(desc = "The id of the last entry on the previous page.")] after: Option<ID>,
        #[graphql(
            desc = "Only entries about the dead letter, event, order, payment or account with this id, or about anything in the saga with this correlation id."
        )]
        about: Option<ID>,
    ) -> Result<Vec<OperatorAct>> {
        let scope = Scope::of(ctx);
        AdminClient::ACTS.authorise(&scope.caller).map_err(fault)?;
        let about = match about.map(|id| id.parse()).transpose() {
            Ok(about) => about,
            Err(_) => return Ok(Vec::new()),
        };
        list_audit_entries(scope, ActFilter { about }, first, after).await.map_err(fault)
    }

    /// Searches orders (ORDERS_READ), accounts (CUSTOMERS_READ), and sagas, messages and audit entries (SYSTEM_READ).
    /// For any staff member or API key: the lists that the caller may not read are empty. Accepts the id of an order,
    /// saga, correlation, event, dead letter or account; an order number; an email address or username, or a prefix of
    /// one; or any text that `orders(q:)` takes. If orders or users is unavailable, the other results are returned with
    /// an error.
    #[graphql(complexity = "50 + 20 * child_complexity")]
    async fn search(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An id, order number, email address, username or other search text.")] text: String,
    ) -> Result<Findings> {
        let scope = Scope::of(ctx);
        scope.caller.authenticated().map_err(fault)?;
        if !scope.caller.is_staff() {
            return Err(fault(Error::forbidden("the search is for staff and API keys")));
        }
        search::search(ctx, text.trim()).await.map_err(fault)
    }
}

/// Calls all services concurrently.
pub async fn call_all<'a, T, F>(
    scope: &'a Scope,
    ask: impl Fn(&'a AdminClient) -> F,
) -> Vec<(&'static str, Result<T, Error>)>
where
    F: Future<Output = Result<T, Error>>,
{
    join_all(scope.clients.operations.iter().map(|operated| {
        let asked = ask(&operated.api);
        async move { (operated.service, asked.await) }
    }))
    .await
}

/// Splits results into the successful ones and the names of unavailable services, which it logs.
///
/// Errors: any error other than a 5xx.
pub fn partition_unavailable<T>(
    answers: impl IntoIterator<Item = (&'static str, Result<T, Error>)>,
) -> Result<(Vec<T>, Vec<&'static str>), Error> {
    let (mut found, mut away) = (Vec::new(), Vec::new());
    for (service, answer) in answers {
        match answer {
            Ok(answer) => found.push(answer),
            Err(error) if error.status.is_server_error() => {
                tracing::warn!(service, ?error, "service unavailable; omitted from the admin query's result");
                away.push(service);
            }
            Err(error) => return Err(error),
        }
    }
    Ok((found, away))
}

pub(super) fn operated<'a>(scope: &'a Scope, service: &str) -> Result<&'a AdminClient, Error> {
    let found = scope.clients.operations.iter().find(|operated| operated.service == service);
    found.map(|operated| &operated.api).ok_or_else(|| Error::not_found("service_not_found", "service not found"))
}
