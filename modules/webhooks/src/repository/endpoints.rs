//! SQL for webhook endpoints.

use chrono::{DateTime, Utc};
use database::{Connection, Database, Error, Row, Transaction};
use secrets::{Column, Format, Keyring, Replaced, Vault};
use uuid::Uuid;
use webhooks_client::{CreateWebhook, UpdateWebhook, Webhook};

/// Key of the advisory lock that keeps concurrent creations within the limit.
const CREATION: i64 = 0x0068_6f6f_6b73; // "hooks"

/// The signing secrets.
pub const SECRET: Column = Column {
    table: "webhooks",
    name: "secret",
    id: "id",
    format: Format::Text,
    may_be_plain: true,
    // Only the host, because the rest of a URL can contain a token.
    label: "CASE WHEN enabled THEN concat('The secret of the webhook to ', substring(url FROM '//([^/?#]*)')) END",
    remedy: "Rotate it in the console, and give the receiver the new one. Deliveries wait until then.",
};
/// The secrets that were replaced last.
const PREVIOUS_SECRET: Column = Column { name: "previous_secret", label: "NULL", ..SECRET };
/// The lists of the secrets before those.
const OLDER_SECRETS: Column = Column { name: "older_secrets", may_be_plain: false, ..PREVIOUS_SECRET };

database::statements! {
    /// All webhooks of the shop `$2`, or the one with id `$1`.
    WEBHOOKS = concat!("SELECT id, url, description, events, enabled, disabled_reason, created_at, last_success_at,
            CASE WHEN previous_secret_expires_at > now() THEN previous_secret_expires_at END AS previous_expires_at,
            (SELECT count(*) FROM webhook_deliveries WHERE webhook_id = w.id AND status = 'PENDING') AS pending,
            (SELECT count(*) FROM webhook_deliveries WHERE webhook_id = w.id AND status = 'FAILED') AS failed
        FROM webhooks w WHERE id = $1::uuid OR $1 IS NULL AND ", of_shop!("$2"), " ORDER BY id");
    /// Whether `$1` is a webhook of another shop, or a delivery to one.
    IS_FOREIGN = concat!("SELECT 1 FROM webhooks
        WHERE id IN ($1::uuid, (SELECT webhook_id FROM webhook_deliveries WHERE id = $1)) AND NOT ", of_shop!("$2"));
    WEBHOOK_EXISTS = "SELECT 1 FROM webhooks WHERE id = $1";
    LOCK_CREATION = "SELECT pg_advisory_xact_lock($1)";
    COUNT_WEBHOOKS = concat!("SELECT count(*) FROM webhooks WHERE ", of_shop!("$1"));
    LOCK_WEBHOOK = "SELECT events || former_events AS events FROM webhooks WHERE id = $1 FOR UPDATE";
    INSERT_WEBHOOK = "INSERT INTO webhooks (id, url, description, events, enabled, secret, shop)
        VALUES ($1, $2, nullif($3::text, ''), $4, $5, $6, $7) RETURNING secret_version";
    UPDATE_WEBHOOK = "UPDATE webhooks SET url = coalesce($2, url), events = coalesce($3, events),
            former_events = ARRAY(SELECT DISTINCT unnest(former_events || events)),
            description = nullif(coalesce($4, description), ''), enabled = coalesce($5, enabled),
            disabled_reason = CASE WHEN coalesce($5, enabled) THEN NULL ELSE disabled_reason END
        WHERE id = $1";
    DELETE_WEBHOOK = "DELETE FROM webhooks WHERE id = $1";
    REPLACED_SECRETS = "SELECT previous_secret, previous_secret_expires_at, older_secrets, now() FROM webhooks
        WHERE id = $1";
    ROTATE_SECRET = "UPDATE webhooks SET previous_secret = secret, secret = $2, secret_version = secret_version + 1,
            previous_secret_expires_at = now() + interval '24 hours', older_secrets = $3
        WHERE id = $1 RETURNING secret_version";
    SECRET_OF_VERSION = "SELECT secret FROM webhooks WHERE id = $1 AND secret_version = $2";
    NOTE_SUCCESS = "UPDATE webhooks SET last_success_at = now() WHERE id = $1";
    /// Does nothing if the URL has changed since the request.
    DISABLE_GONE = "UPDATE webhooks SET enabled = false, disabled_reason = 'The endpoint responded with 410 Gone.'
        WHERE id = $1 AND url = $2 AND enabled";
}

/// Returns the secrets of a shop's webhooks.
pub fn vault(database: Database, keyring: Keyring, shop: Option<String>) -> Vault {
    Vault::new(database, keyring, &[SECRET, PREVIOUS_SECRET, OLDER_SECRETS]).of_shop(of_shop!("$1"), shop)
}

pub async fn list(db: &Connection, shop: Option<&str>) -> Result<Vec<Webhook>, Error> {
    Ok(db.query(WEBHOOKS, &[&None::<Uuid>, &shop]).await?.iter().map(webhook).collect())
}

pub async fn find(db: &Connection, id: Uuid) -> Result<Option<Webhook>, Error> {
    Ok(db.query_opt(WEBHOOKS, &[&id, &None::<&str>]).await?.as_ref().map(webhook))
}

pub async fn exists(db: &Connection, id: Uuid) -> Result<bool, Error> {
    Ok(db.query_opt(WEBHOOK_EXISTS, &[&id]).await?.is_some())
}

/// Whether `id` is a webhook of another shop, or a delivery to one.
pub async fn is_foreign(db: &Connection, shop: Option<&str>, id: Uuid) -> Result<bool, Error> {
    Ok(db.query_opt(IS_FOREIGN, &[&id, &shop]).await?.is_some())
}

/// Counts the shop's webhooks. No other transaction creates one until this one ends.
pub async fn lock_and_count(tx: &Transaction, shop: Option<&str>) -> Result<i64, Error> {
    tx.query(LOCK_CREATION, &[&CREATION]).await?;
    Ok(tx.query_one(COUNT_WEBHOOKS, &[&shop]).await?.get(0))
}

/// Locks a webhook and returns the event types that it has or once had, whose deliveries can still be sent.
pub async fn lock(tx: &Transaction, id: Uuid) -> Result<Option<Vec<String>>, Error> {
    Ok(tx.query_opt(LOCK_WEBHOOK, &[&id]).await?.map(|row| row.get("events")))
}

/// Stores a webhook and returns the version of its secret.
pub async fn insert(
    tx: &Transaction,
    shop: Option<&str>,
    id: Uuid,
    new: &CreateWebhook,
    stored_secret: &str,
) -> Result<i32, Error> {
    let enabled = new.enabled.unwrap_or(true);
    Ok(tx
        .query_one(INSERT_WEBHOOK, &[&id, &new.url, &new.description, &new.events, &enabled, &stored_secret, &shop])
        .await?
        .get(0))
}

pub async fn update(tx: &Transaction, id: Uuid, change: &UpdateWebhook) -> Result<(), Error> {
    tx.execute(UPDATE_WEBHOOK, &[&id, &change.url, &change.events, &change.description, &change.enabled]).await?;
    Ok(())
}

pub async fn delete(tx: &Transaction, id: Uuid) -> Result<(), Error> {
    tx.execute(DELETE_WEBHOOK, &[&id]).await?;
    Ok(())
}

/// Replaces the secret of a locked webhook and returns the new one's version.
pub async fn rotate(tx: &Transaction, keyring: &Keyring, id: Uuid, stored_secret: &str) -> Result<i32, service::Error> {
    let (row, name) = (tx.query_one(REPLACED_SECRETS, &[&id]).await?, id.to_string());
    let (secrets, now_s) = replaced(&row, &name);
    let older = secrets.next_older(keyring, now_s)?;
    Ok(tx.query_one(ROTATE_SECRET, &[&id, &stored_secret, &older]).await?.get(0))
}

/// Reads a webhook's replaced secrets, and the database's time in Unix seconds.
pub(super) fn replaced<'a>(row: &'a Row, id: &'a str) -> (Replaced<'a>, i64) {
    let expires_at: Option<DateTime<Utc>> = row.get("previous_secret_expires_at");
    let previous = row.get::<_, Option<&str>>("previous_secret").zip(expires_at.map(|at| at.timestamp()));
    let secrets = Replaced { column: &SECRET, row: id, previous, older: row.get("older_secrets") };
    (secrets, row.get::<_, DateTime<Utc>>("now").timestamp())
}

/// Returns the stored secret with this version, if it is the current one.
pub async fn secret(db: &Connection, id: Uuid, version: i32) -> Result<Option<String>, Error> {
    Ok(db.query_opt(SECRET_OF_VERSION, &[&id, &version]).await?.map(|row| row.get("secret")))
}

pub async fn note_success(tx: &Transaction, id: Uuid) -> Result<(), Error> {
    tx.execute(NOTE_SUCCESS, &[&id]).await?;
    Ok(())
}

pub async fn disable_gone(tx: &Transaction, id: Uuid, url: &str) -> Result<(), Error> {
    tx.execute(DISABLE_GONE, &[&id, &url]).await?;
    Ok(())
}

fn webhook(row: &Row) -> Webhook {
    Webhook {
        id: row.get("id"),
        url: row.get("url"),
        description: row.get("description"),
        events: row.get("events"),
        enabled: row.get("enabled"),
        disabled_reason: row.get("disabled_reason"),
        created_at: row.get("created_at"),
        previous_secret_expires_at: row.get("previous_expires_at"),
        pending_count: row.get("pending"),
        failed_count: row.get("failed"),
        last_success_at: row.get("last_success_at"),
    }
}
