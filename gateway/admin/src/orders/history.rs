//! An order's history, and its emails.

use std::collections::{HashMap, HashSet};

use admin_api::{Act, ActFilter, AdminApi};
use domain::{ApiKeyId, Money, OrderId, UserId};
use gateway_core::errors::found;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, ID, Object, SimpleObject};
use orders_client::history::{HistoryEntry, OrderHistoryApi, ResendEmail};
use orders_client::{OrdersApi, OrdersClient};
use service::pagination::MAX_LIMIT;
use service::{Caller, Error, PageQuery};
use users_client::UsersApi;
use users_client::api_keys::ApiKeysApi;
use uuid::Uuid;

/// One entry of an order's history.
#[derive(SimpleObject)]
pub struct OrderHistoryEntry {
    /// When it happened.
    at: DateTime,
    /// The action: order.create, order.pay, order.edit, order.fail, order.cancel, order.cancel_items, order.correct_address,
    /// order.ship, order.deliver, order.add_note, fulfillment.update, fulfillment.cancel, refund.pending, refund.succeeded,
    /// refund.failed, return.create, return.approve, return.decline, return.receive, return.close, email.pending,
    /// email.sent, email.failed, or draft_order.save for manual prices. Later releases may add kinds.
    kind: String,
    /// Whether a staff member or an API key is known to have done it.
    by_staff: bool,
    /// That member's username, or that key's name; null if it is not known any more.
    actor: Option<String>,
    /// The note, reason, tracking number, failure code, return number, manual prices or email template.
    text: Option<String>,
    /// The amount paid or refunded.
    amount: Option<Money>,
    /// The id for `resendOrderEmail`; null unless this is an email that can be sent again.
    email_id: Option<ID>,
}

/// Order history queries.
#[derive(Default)]
pub struct HistoryQueries;

#[Object]
impl HistoryQueries {
    /// The newest 500 entries of an order's history, newest first; null if there is no such order (ORDERS_READ).
    #[graphql(complexity = "20 * child_complexity")]
    async fn order_history(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order's id.")] order_id: ID,
    ) -> Option<Vec<OrderHistoryEntry>> {
        found(ctx, Box::pin(history(Scope::of(ctx), order_id.parse().ok()?)).await)
    }
}

async fn history(scope: &Scope, id: OrderId) -> Result<Vec<OrderHistoryEntry>, Error> {
    let mut entries = scope.clients.orders.order_history(&scope.caller, id).await?;
    let service = Caller::of_service("gateway", &scope.keys)?;
    let acts = optional(payment_acts(scope, &service, id).await);
    let mut last_paid = None;
    for entry in entries.iter_mut().rev() {
        let actor = entry.actor.take().or_else(|| payment_actor(entry, last_paid, &acts));
        // The shop did this by itself.
        entry.actor = actor.filter(|actor| !actor.starts_with("service:"));
        if entry.kind == "order.pay" {
            last_paid = Some(entry.at);
        }
    }
    let ids = entries.iter().filter_map(|entry| id_in(entry.actor.as_deref()?)).collect();
    let names = optional(names(scope, &service, ids).await);
    let named = |entry: HistoryEntry| OrderHistoryEntry {
        at: entry.at,
        kind: entry.kind,
        by_staff: entry.actor.is_some(),
        actor: entry.actor.and_then(|actor| match id_in(&actor) {
            Some(id) => names.get(&id).cloned(),
            None => Some(actor.trim_start_matches("shell:").to_owned()),
        }),
        text: entry.text,
        amount: entry.amount,
        email_id: entry.email_id.map(Into::into),
    };
    Ok(entries.into_iter().map(named).collect())
}

/// The history is shown without names while another service is down.
fn optional<T: Default>(result: Result<T, Error>) -> T {
    result.inspect_err(|error| tracing::debug!(?error, "an order's history lacks a name")).unwrap_or_default()
}

async fn payment_acts(scope: &Scope, service: &Caller, id: OrderId) -> Result<Vec<Act>, Error> {
    let Some(payments) = scope.clients.operations.iter().find(|it| it.service == "payments") else {
        return Ok(Vec::new());
    };
    let about = Some(scope.clients.orders.order(service, id).await?.correlation_id.uuid());
    Ok(payments.api.acts(service, ActFilter { about }, PageQuery::first(MAX_LIMIT)).await?.items)
}

/// Transfers are marked as paid, and amounts are refunded, in the payments service. Such a refund has its entry's time.
/// A payment is marked after the one before it, and before its own entry.
fn payment_actor(
    entry: &HistoryEntry,
    last_paid: Option<chrono::DateTime<chrono::Utc>>,
    acts: &[Act],
) -> Option<String> {
    let is_cause = |act: &&Act| match act.action.as_str() {
        "payment.mark_paid" => entry.kind == "order.pay" && last_paid < Some(act.acted_at) && act.acted_at <= entry.at,
        "payment.refund" => entry.kind.starts_with("refund.") && act.acted_at == entry.at,
        _ => false,
    };
    acts.iter().find(is_cause).map(|act| act.actor.clone())
}

/// An actor is the id of a user or a key, with or without a prefix, or else a name.
fn id_in(actor: &str) -> Option<Uuid> {
    actor.rsplit(':').next()?.parse().ok()
}

/// Avoids the request's loaders, which would share these users with fields that need other permissions.
async fn names(scope: &Scope, service: &Caller, ids: HashSet<Uuid>) -> Result<HashMap<Uuid, String>, Error> {
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let (users, keys): (Vec<_>, Vec<_>) = ids.into_iter().map(|id| (UserId(id), ApiKeyId(id))).unzip();
    let users = scope.clients.users.users_by_ids(service, &users).await?.into_iter();
    let keys = scope.clients.users.api_keys_by_ids(service, &keys).await?.into_iter();
    Ok(users.map(|user| (user.id.uuid(), user.username)).chain(keys.map(|key| (key.id.uuid(), key.name))).collect())
}

/// Order email mutations.
#[derive(Default)]
pub struct OrderEmailMutations;

#[mutations]
impl OrderEmailMutations {
    /// Sends one of an order's emails again, to the customer's current address (ORDERS_WRITE).
    #[mutation(OrdersClient::RESEND_ORDER_EMAIL)]
    async fn resend_order_email(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: ResendEmail,
    ) -> Result<(), Error> {
        scope.clients.orders.resend_order_email(caller, order_id, input).await
    }
}
