//! Admin search across all services, by any id, an order number, an email address or a username.

use async_graphql::SimpleObject;
use events::UserId;
use operations::{ActFilter, DeadLetterFilter, EventFilter, OutboxFilter};
use orders_client::{OrderFilter, SagaFilter};
use service::{Error, Found, PageQuery};
use users_client::UserFilter;
use uuid::Uuid;

use super::trace::Saga;
use super::types::{DeadLetterList, OperatorAct, UnsentEvent};
use super::{call_all, list_audit_entries, list_dead_letters, list_unsent_events, partition_unavailable};
use crate::orders::Order;
use crate::scope::Scope;
use crate::users::User;

/// Maximum number of accounts that a prefix search returns. The orders and sagas of each are loaded.
const MOST_USERS: u16 = 5;
/// Maximum number of orders, and of sagas, per account.
const MOST_ORDERS: u16 = 20;

/// The results of an admin search.
#[derive(SimpleObject)]
pub struct Findings {
    /// The saga with this order id, saga id or correlation id, or the saga of the event or dead letter with this id.
    pub(super) saga: Option<Saga>,
    /// The matching saga or, in a search by email address or username, the sagas of the accounts' orders.
    pub(super) sagas: Vec<Saga>,
    /// The saga's order or, in a search by email address or username, the accounts' latest orders.
    pub(super) orders: Vec<Order>,
    /// Accounts that match the id, email address or username, or the customer of the matching order.
    pub(super) users: Vec<User>,
    /// Up to 100 dead letters that contain the text or have this id.
    pub(super) dead_letters: DeadLetterList,
    /// Up to 100 unpublished events with this event id, or that belong to this saga or aggregate.
    pub(super) unsent_events: Vec<UnsentEvent>,
    /// Up to 100 audit entries, newest first, about this dead letter, event, order, payment or account, or about
    /// anything in the order's saga.
    pub(super) acts: Vec<OperatorAct>,
}

/// Searches all services. The caller must be an admin.
pub(super) async fn search(scope: &Scope, text: &str) -> Result<Findings, Error> {
    let dead_letters = list_dead_letters(
        scope,
        None,
        DeadLetterFilter { queue: None, about: Some(text.to_owned()) },
        PageQuery::first(100),
    )
    .await?;
    let id = match text.parse() {
        Ok(id) => Some(id),
        Err(_) => numbered(scope, text).await?,
    };
    match id {
        Some(id) => by_id(scope, id, dead_letters).await,
        None => by_name(scope, text, dead_letters).await,
    }
}

/// Finds the id of the order with this number. `None` if there is none; the text may be a username that looks like an
/// order number.
async fn numbered(scope: &Scope, text: &str) -> Result<Option<Uuid>, Error> {
    let Ok(number) = text.parse() else { return Ok(None) };
    let filter = OrderFilter { number: Some(number), ..OrderFilter::default() };
    let found = scope.clients.orders.orders(&scope.caller, filter, PageQuery::first(1)).await?;
    Ok(found.items.first().map(|order| order.id.uuid()))
}

async fn by_id(scope: &Scope, id: Uuid, dead_letters: DeadLetterList) -> Result<Findings, Error> {
    let mut saga = scope.clients.orders.saga(&scope.caller, id).await.found()?;
    // Whichever id found the saga, everything that belongs to it carries its correlation id.
    let about = Some(saga.as_ref().map_or(id, |detail| detail.saga.correlation_id.uuid()));
    if saga.is_none()
        && let Some(correlation_id) = correlation_of(scope, id, &dead_letters).await?
    {
        saga = scope.clients.orders.saga(&scope.caller, correlation_id).await.found()?;
    }
    let (mut orders, mut sagas, mut customer) = (Vec::new(), Vec::new(), UserId(id));
    if let Some(detail) = &saga {
        customer = detail.saga.user_id;
        sagas.push(Saga::from(detail.clone()));
        orders.extend(scope.clients.orders.order(&scope.caller, detail.saga.order_id).await.found()?);
    }
    let users = scope.clients.users.profile(&scope.caller, customer).await.found()?;
    Ok(Findings {
        saga: saga.map(Saga::from),
        sagas,
        orders: orders.into_iter().map(|order| Order::new(order, scope.caller.clone())).collect(),
        users: users.into_iter().map(|user| User::new(user, scope.caller.clone())).collect(),
        dead_letters,
        unsent_events: list_unsent_events(scope, None, OutboxFilter { status: None, about }, PageQuery::first(100))
            .await?
            .items,
        acts: list_audit_entries(scope, ActFilter { about }, Some(100), None).await?,
    })
}

/// Finds the correlation id of an event or a dead letter.
async fn correlation_of(scope: &Scope, id: Uuid, dead_letters: &DeadLetterList) -> Result<Option<Uuid>, Error> {
    let wanted = id.to_string();
    let letter = dead_letters.items.iter().find(|letter| letter.id.as_str() == wanted);
    if let Some(correlation_id) = letter.and_then(|letter| letter.correlation_id.as_ref()) {
        return Ok(correlation_id.parse().ok());
    }
    let filter = EventFilter { correlation_id: None, event_id: Some(id) };
    let events =
        call_all(scope, |api| async move { api.events(&scope.caller, filter, PageQuery::first(1)).await }).await;
    let (found, _) = partition_unavailable(events)?;
    let found = found.into_iter().flat_map(|page| page.items).next();
    Ok(found.map(|event| event.correlation_id))
}

/// Searches by email address or username, or a prefix of either.
async fn by_name(scope: &Scope, text: &str, dead_letters: DeadLetterList) -> Result<Findings, Error> {
    let filter = UserFilter { q: Some(text.to_owned()), ..UserFilter::default() };
    let found = scope.clients.users.users(&scope.caller, filter, PageQuery::first(MOST_USERS)).await?.items;
    let (mut orders, mut sagas) = (Vec::new(), Vec::new());
    for user in &found {
        let of_user = OrderFilter { user_id: Some(user.id), ..OrderFilter::default() };
        orders.extend(scope.clients.orders.orders(&scope.caller, of_user, PageQuery::first(MOST_ORDERS)).await?.items);
        let of_user = SagaFilter { status: None, user_id: Some(user.id) };
        sagas.extend(scope.clients.orders.sagas(&scope.caller, of_user, PageQuery::first(MOST_ORDERS)).await?.items);
    }
    Ok(Findings {
        saga: None,
        sagas: sagas.into_iter().map(Saga::from).collect(),
        orders: orders.into_iter().map(|order| Order::new(order, scope.caller.clone())).collect(),
        users: found.into_iter().map(|user| User::new(user, scope.caller.clone())).collect(),
        dead_letters,
        unsent_events: Vec::new(),
        acts: Vec::new(),
    })
}
