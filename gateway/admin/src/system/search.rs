//! Staff search across all services, by any id, an order number, an email address, a username or an order's words.

use std::cmp::Reverse;

use admin_api::{ActFilter, AdminApi, DeadLetterFilter, EventFilter, OutboxFilter};
use domain::UserId;
use futures_util::future::try_join_all;
use gateway_core::errors::add_field_error;
use gateway_shop::accounts::user::User;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, SimpleObject};
use orders_client::{OrderFilter, OrdersApi};
use service::{Error, Found, Page, PageQuery, Permission};
use users_client::{UserFilter, UsersApi};
use uuid::Uuid;

use crate::system::merged::{list_audit_entries, list_dead_letters, list_unsent_events};
use crate::system::queries::{call_all, partition_unavailable};
use crate::system::trace::Saga;
use crate::system::types::{DeadLetterList, OperatorAct, UnsentEvent};

/// Maximum length of each list.
const MOST: u16 = 100;
/// Maximum number of orders to load for all matching accounts together.
const MOST_LOADED: u16 = 2000;
/// Number of sagas to load concurrently.
const SAGAS_AT_ONCE: usize = 10;

/// The results of a search.
#[derive(SimpleObject)]
pub struct Findings {
    /// The saga with this order id, saga id or correlation id, or the saga of the event or dead letter with this id, or
    /// of the only order with this number.
    saga: Option<Saga>,
    /// The sagas of the orders that were found.
    sagas: Vec<Saga>,
    /// Up to 100 orders, newest first: the saga's order, or those that `orders(q:)` finds, or of the matching
    /// accounts.
    orders: Vec<Order>,
    /// Up to 100 accounts that match the id, email address or username, or the customer of the saga's order.
    users: Vec<User>,
    /// Up to 100 dead letters that contain the text or have this id.
    dead_letters: DeadLetterList,
    /// Up to 100 unpublished events with this event id, or that belong to this saga or aggregate.
    unsent_events: Vec<UnsentEvent>,
    /// Up to 100 audit entries, newest first, about this dead letter, event, order, payment or account, or about
    /// anything in the order's saga.
    acts: Vec<OperatorAct>,
    /// The names of the lists above that may have more matches than they show, e.g. `orders`. The queries `orders`,
    /// `users`, `deadLetters`, `outboxEvents` and `operatorActs` page through all of them.
    truncated: Vec<&'static str>,
    /// The services that did not respond, and whose results are missing.
    unreachable: Vec<&'static str>,
}

/// A search in progress.
struct Search<'a, 'c> {
    ctx: &'a Context<'c>,
    scope: &'a Scope,
    found: Findings,
    /// Services whose failure is already in the response's errors.
    reported: Vec<&'static str>,
}

/// Searches the sources that the caller may read.
pub async fn search(ctx: &Context<'_>, text: &str) -> Result<Findings, Error> {
    let scope: &Scope = Scope::of(ctx);
    let filter = DeadLetterFilter { queue: None, about: Some(text.to_owned()) };
    let dead_letters = if scope.caller.can(Permission::SystemRead) {
        list_dead_letters(scope, None, filter, PageQuery::first(MOST)).await?
    } else {
        DeadLetterList::default()
    };
    let found = Findings {
        saga: None,
        sagas: Vec::new(),
        orders: Vec::new(),
        users: Vec::new(),
        unsent_events: Vec::new(),
        acts: Vec::new(),
        truncated: dead_letters.next_cursor.iter().map(|_| "deadLetters").collect(),
        unreachable: dead_letters.unreachable.clone(),
        dead_letters,
    };
    let mut search = Search { ctx, scope, found, reported: Vec::new() };
    match text.parse() {
        Ok(id) => search.by_id(id).await?,
        Err(_) => search.by_text(text).await?,
    }
    let mut found = search.found;
    for names in [&mut found.truncated, &mut found.unreachable] {
        names.sort_unstable();
        names.dedup();
    }
    Ok(found)
}

impl Search<'_, '_> {
    async fn by_id(&mut self, id: Uuid) -> Result<(), Error> {
        let scope = self.scope;
        let (orders, caller) = (&scope.clients.orders, &scope.caller);
        if !caller.can(Permission::SystemRead) {
            let found = self.orders(OrderFilter { about: Some(id), ..OrderFilter::default() }).await?;
            let customer = found.first().map_or(UserId(id), |order| order.user_id);
            self.found.orders.extend(found.into_iter().map(|order| Order::new(order, caller.clone())));
            return self.load_user(customer).await;
        }
        let mut saga = self.available("orders", orders.saga(caller, id).await.found())?.flatten();
        // Whichever id found the saga, everything that belongs to it carries its correlation id.
        let about = Some(saga.as_ref().map_or(id, |detail| detail.saga.correlation_id.uuid()));
        if saga.is_none()
            && let Some(correlation_id) = correlation_of(scope, id, &self.found.dead_letters).await?
        {
            saga = self.available("orders", orders.saga(caller, correlation_id).await.found())?.flatten();
        }
        let customer = saga.as_ref().map_or(UserId(id), |detail| detail.saga.user_id);
        if let Some(detail) = saga {
            if caller.can(Permission::OrdersRead) {
                let order = self.available("orders", orders.order(caller, detail.saga.order_id).await.found())?;
                self.found.orders.extend(order.flatten().map(|order| Order::new(order, caller.clone())));
            }
            self.found.sagas.push(detail.clone().into());
            self.found.saga = Some(detail.into());
        }
        self.load_user(customer).await?;

        let filter = OutboxFilter { status: None, about };
        let unsent = list_unsent_events(scope, None, filter, PageQuery::first(MOST)).await?;
        self.found.truncated.extend(unsent.next_cursor.map(|_| "unsentEvents"));
        self.found.unreachable.extend(unsent.unreachable);
        self.found.unsent_events = unsent.items;

        self.found.acts = list_audit_entries(scope, ActFilter { about }, Some(MOST.into()), None).await?;
        if self.found.acts.len() == usize::from(MOST) {
            self.found.truncated.push("acts");
        }
        Ok(())
    }

    async fn load_user(&mut self, id: UserId) -> Result<(), Error> {
        let (clients, caller) = (&self.scope.clients, &self.scope.caller);
        if caller.can(Permission::CustomersRead) {
            let user = self.available("users", clients.users.profile(caller, id).await.found())?.flatten();
            self.found.users.extend(user.map(|user| User::new(user, caller.clone())));
        }
        Ok(())
    }

    /// Searches by order number, and if no order has it, by account and words: a username can look like a number.
    async fn by_text(&mut self, text: &str) -> Result<(), Error> {
        let mut orders = Vec::new();
        if let Ok(number) = text.parse() {
            orders = self.orders(OrderFilter { number: Some(number), ..OrderFilter::default() }).await?;
        }
        if let [order] = orders.as_slice() {
            return self.by_id(order.id.uuid()).await;
        }
        if orders.is_empty() {
            orders = self.by_account(text).await?;
            if !text.contains('@') {
                let filter = OrderFilter { q: Some(text.to_owned()), ..OrderFilter::default() };
                orders.extend(self.orders(filter).await?);
            }
        }
        orders.sort_unstable_by_key(|order| Reverse(order.id));
        orders.dedup_by_key(|order| order.id);
        if orders.len() > usize::from(MOST) {
            orders.truncate(MOST.into());
            self.found.truncated.extend(["orders", "sagas"]);
        }
        if self.scope.caller.can(Permission::SystemRead) && self.ctx.look_ahead().field("sagas").exists() {
            self.load_sagas(&orders).await?;
        }
        self.found.orders = orders.into_iter().map(|order| Order::new(order, self.scope.caller.clone())).collect();
        Ok(())
    }

    /// Finds accounts by a prefix of their email address or username, and returns their latest orders.
    async fn by_account(&mut self, text: &str) -> Result<Vec<orders_client::Order>, Error> {
        let (clients, caller) = (&self.scope.clients, &self.scope.caller);
        if !caller.can(Permission::CustomersRead) {
            return Ok(Vec::new());
        }
        let filter = UserFilter { q: Some(text.to_owned()), ..UserFilter::default() };
        let users = clients.users.users(caller, filter, PageQuery::first(MOST)).await;
        let Some(users) = self.available("users", users)? else { return Ok(Vec::new()) };
        if users.next_cursor.is_some() {
            self.found.truncated.extend(["users", "orders", "sagas"]);
        }
        let ids: Vec<UserId> = users.items.iter().map(|user| user.id).collect();
        self.found.users = users.items.into_iter().map(|user| User::new(user, caller.clone())).collect();
        if !caller.can(Permission::OrdersRead) {
            return Ok(Vec::new());
        }
        let Some(each) = MOST_LOADED.checked_div(u16::try_from(ids.len()).unwrap_or(MOST)) else {
            return Ok(Vec::new());
        };
        let pages = clients.orders.orders_of_users(caller, &ids, &PageQuery::first(each.min(MOST))).await;
        let pages = self.available("orders", pages)?.unwrap_or_default();
        Ok(pages.into_iter().flat_map(|of_user| self.items_of(of_user.orders)).collect())
    }

    async fn orders(&mut self, filter: OrderFilter) -> Result<Vec<orders_client::Order>, Error> {
        if !self.scope.caller.can(Permission::OrdersRead) {
            return Ok(Vec::new());
        }
        let page = self.scope.clients.orders.orders(&self.scope.caller, filter, PageQuery::first(MOST)).await;
        Ok(self.available("orders", page)?.map(|page| self.items_of(page)).unwrap_or_default())
    }

    async fn load_sagas(&mut self, orders: &[orders_client::Order]) -> Result<(), Error> {
        let (clients, caller) = (&self.scope.clients, &self.scope.caller);
        for some in orders.chunks(SAGAS_AT_ONCE) {
            let calls: Vec<_> = some.iter().map(|order| clients.orders.saga(caller, order.id.uuid())).collect();
            let Some(details) = self.available("orders", try_join_all(calls).await)? else { break };
            self.found.sagas.extend(details.into_iter().map(|detail| Saga::from(detail.saga)));
        }
        Ok(())
    }

    /// Returns the orders on a page, and notes whether there are more.
    fn items_of(&mut self, page: Page<orders_client::Order>) -> Vec<orders_client::Order> {
        if page.next_cursor.is_some() {
            self.found.truncated.extend(["orders", "sagas"]);
        }
        page.items
    }

    /// Turns a service's failure into `None` and one error in the response, so that the search continues.
    ///
    /// Errors: any error other than a 5xx.
    fn available<T>(&mut self, service: &'static str, result: Result<T, Error>) -> Result<Option<T>, Error> {
        match result {
            Err(error) if error.status.is_server_error() => {
                if !self.reported.contains(&service) {
                    self.reported.push(service);
                    self.found.unreachable.push(service);
                    add_field_error(self.ctx, error);
                }
                Ok(None)
            }
            other => other.map(Some),
        }
    }
}

/// Finds the correlation id of an event or a dead letter.
async fn correlation_of(scope: &Scope, id: Uuid, dead_letters: &DeadLetterList) -> Result<Option<Uuid>, Error> {
    let letter = dead_letters.items.iter().map(|item| &item.letter).find(|letter| letter.id == id);
    if let Some(correlation_id) = letter.and_then(|letter| letter.correlation_id) {
        return Ok(Some(correlation_id));
    }
    let filter = EventFilter { correlation_id: None, event_id: Some(id) };
    let events =
        call_all(scope, |api| async move { api.events(&scope.caller, filter, PageQuery::first(1)).await }).await;
    let (found, _) = partition_unavailable(events)?;
    let found = found.into_iter().flat_map(|page| page.items).next();
    Ok(found.map(|event| event.correlation_id))
}
