//! Keeps webhooks with their shop: in an analytics database that several shops share, and when a shop gets another one.

use futures_util::SinkExt;
use tokio_postgres::Client;
use uuid::Uuid;

use super::error::Error;
use super::names::{self, migration_url};
use super::owner::connect;
use super::settings::Settings;
use crate::service_name::ServiceName;

const HAS_WEBHOOKS: &str = "SELECT to_regclass('webhooks') IS NOT NULL";
/// Each webhook with its shop, unless that was renamed or deleted, and its creator. The tables of 0.2.0 name no shop.
const WEBHOOKS: &str =
    "SELECT id, (SELECT datname::text FROM pg_database WHERE datname::text = to_jsonb(w) ->> 'shop') AS shop,
        (SELECT actor FROM operator_acts WHERE subject_id = w.id AND action = 'webhook.create' LIMIT 1) AS creator
    FROM webhooks w";
const IS_OWN_ACTOR: &str =
    "SELECT EXISTS (SELECT FROM users.users WHERE id = $1) OR EXISTS (SELECT FROM users.api_keys WHERE id = $1)";
const CLAIM: &str = "UPDATE webhooks SET shop = $1 WHERE id = ANY ($2) AND shop IS DISTINCT FROM $1";
const IS_UNUSED: &str = "SELECT NOT (EXISTS (SELECT FROM webhooks) OR EXISTS (SELECT FROM events_archive)
    OR EXISTS (SELECT FROM operator_acts))";

/// The tables to copy, with their columns and a condition. `OWN` stands for the webhooks' ids.
const COPIED: [(&str, &str, &str); 3] = [
    (
        "webhooks",
        "id, url, description, events, former_events, enabled, disabled_reason, secret, secret_version, previous_secret,
         previous_secret_expires_at, created_at, last_success_at",
        "id IN (OWN)",
    ),
    (
        "webhook_deliveries",
        "id, webhook_id, message_id, status, awaits_body, next_attempt_at, failures, attempts, created_at",
        "webhook_id IN (OWN) AND status <> 'SUCCEEDED'",
    ),
    (
        "webhook_messages",
        "id, event_type, object_id, occurred_at, refund, source, load_at, load_error, body, created_at",
        "id IN (SELECT message_id FROM webhook_deliveries WHERE webhook_id IN (OWN) AND status <> 'SUCCEEDED')",
    ),
];

/// Copies the shop's webhooks into a new analytics database, and marks them as the shop's. Call it after migrating.
pub(super) async fn settle(settings: &Settings) -> Result<(), Error> {
    let Some(shop) = names::shop_name(settings)? else { return Ok(()) };
    let schema = names::login(settings, ServiceName::Analytics).await?.schema;
    let current = open(&migration_url(settings, ServiceName::Analytics).await?, &schema).await?;
    if current.query_one(IS_UNUSED, &[]).await?.get::<_, bool>(0)
        && let Some((url, schema)) = names::former_analytics(settings).await?
    {
        let former = open(&url, schema).await?;
        if former.query_one(HAS_WEBHOOKS, &[]).await?.get::<_, bool>(0) {
            copy(&former, &current, &own_webhooks(settings, &former, &shop).await?).await?;
        }
        if names::is_shared(&former).await? {
            names::move_out(&former, &shop).await?;
        }
    }
    current.execute(CLAIM, &[&shop, &own_webhooks(settings, &current, &shop).await?]).await?;
    Ok(())
}

/// Returns the name by which this process finds its shop's webhooks. Fails if it needs one and has none.
pub(super) async fn shop_of_process(settings: &Settings) -> Result<Option<String>, Error> {
    if let Some(shop) = names::shop_name(settings)? {
        return Ok(Some(shop));
    }
    let login = names::login(settings, ServiceName::Analytics).await?;
    if names::is_shared(&connect(&login.url).await?).await? {
        return Err(Error::Names(
            "several shops use this analytics database, so analytics needs DATABASE_URL to find its own webhooks. Set it, or give the shop an analytics database of its own".to_owned(),
        ));
    }
    Ok(None)
}

async fn open(url: &str, schema: &str) -> Result<Client, Error> {
    let client = connect(url).await?;
    client.batch_execute(&format!("SET search_path = {schema}")).await?;
    Ok(client)
}

/// In a shared database, a webhook that names no shop belongs to the shop that has its creator's account or API key.
async fn own_webhooks(settings: &Settings, analytics: &Client, shop: &str) -> Result<Vec<Uuid>, Error> {
    let rows = analytics.query(WEBHOOKS, &[]).await?;
    if rows.is_empty() || !names::is_shared(analytics).await? {
        return Ok(rows.iter().map(|row| row.get("id")).collect());
    }
    let users = connect(&migration_url(settings, ServiceName::Users).await?).await?;
    let mut own = Vec::new();
    for row in &rows {
        let creator =
            row.get::<_, Option<&str>>("creator").and_then(|actor| actor.split_once(':')?.1.parse::<Uuid>().ok());
        let is_own = match row.get::<_, Option<&str>>("shop") {
            Some(named) => named == shop,
            None => users.query_one(IS_OWN_ACTOR, &[&creator]).await?.get(0),
        };
        if is_own {
            own.push(row.get("id"));
        }
    }
    Ok(own)
}

/// Copies webhooks with their pending and failed deliveries. The originals stay, so that the shop can switch back.
async fn copy(from: &Client, to: &Client, webhooks: &[Uuid]) -> Result<(), Error> {
    if webhooks.is_empty() {
        return Ok(());
    }
    let ids = webhooks.iter().map(|id| format!("'{id}'")).collect::<Vec<_>>().join(", ");
    from.batch_execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY").await?;
    to.batch_execute("BEGIN").await?;
    for (table, columns, condition) in COPIED {
        let read = format!("COPY (SELECT {columns} FROM {table} WHERE {}) TO STDOUT", condition.replace("OWN", &ids));
        let write = format!("COPY {table} ({columns}) FROM STDIN");
        let mut rows = Box::pin(from.copy_out(read.as_str()).await?);
        let mut sink = Box::pin(to.copy_in(write.as_str()).await?);
        sink.send_all(&mut rows).await?;
        sink.as_mut().finish().await?;
    }
    from.batch_execute("COMMIT").await?;
    Ok(to.batch_execute("COMMIT").await?)
}
