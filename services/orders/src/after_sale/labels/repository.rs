//! SQL for labels. A change of state needs the lock of the label's order.

use std::time::Duration;

use apps::protocol::BuyLabel;
use database::{Command, Connection, Database, Row, Transaction};
use domain::{AppId, LabelId, OrderId};
use json::Json;
use orders_client::labels::{DeliveryStatus, PrintLabels};
use service::Error;

use super::model::{Plan, Stored};
use super::pdf::File;

const MAX_PRINT_BYTES: i64 = 50_000_000;

macro_rules! has_live_parcel {
    () => {
        "EXISTS (SELECT FROM fulfillments f WHERE f.id = l.fulfillment_id AND f.cancelled_at IS NULL)"
    };
}

macro_rules! label {
    () => {
        concat!("(SELECT to_jsonb(it) FROM (SELECT l.id, l.order_id, l.app_id, l.status, l.plan, l.request, l.reference,
            l.tracking, l.cost, l.fulfillment_id, l.delivery_status, l.delivery_status_at, l.message, l.needs_attention,
            l.is_restored, l.last_error, l.due_at, l.created_at, l.pdf IS NOT NULL AS has_pdf,
            l.customs_pdf IS NOT NULL AS has_customs_pdf, ", has_live_parcel!(), " AS has_live_parcel) AS it) AS label")
    };
}

database::statements! {
    LABELS_OF_ORDERS = concat!("SELECT ", label!(), " FROM labels l WHERE order_id = ANY ($1) ORDER BY created_at, id");
    FIND_LABEL = concat!("SELECT ", label!(), " FROM labels l WHERE id = $1");
    RECORD_LABEL = "INSERT INTO labels (id, order_id, app_id, status, plan, request) VALUES ($1, $2, $3, 'PENDING', $4, $5)
        ON CONFLICT (id) DO UPDATE SET app_id = $3, status = 'PENDING', plan = $4, request = $5, message = NULL,
            needs_attention = false, is_restored = false, attempts = 0, last_error = NULL, due_at = now(),
            created_at = now(), changed_at = now()
        WHERE labels.status = 'FAILED' RETURNING id";
    /// Texts and files of an erased order are not stored again.
    SAVE_LABEL: NamedSql = "UPDATE labels l SET status = $status, cost = $cost,
            reference = CASE WHEN o.shipping_address IS NULL AND $status::text NOT IN ('PENDING', 'VOIDING') THEN '' ELSE $reference::text END,
            fulfillment_id = $fulfillment_id, delivery_status = $delivery_status, delivery_status_at = $delivery_status_at,
            needs_attention = $needs_attention, changed_at = clock_timestamp(),
            message = CASE WHEN o.shipping_address IS NOT NULL THEN $message::text END,
            request = CASE WHEN $status::text = 'PENDING' THEN l.request END,
            pdf = CASE WHEN $status::text <> 'VOIDED' AND $delivery_status::text IS DISTINCT FROM 'DELIVERED' THEN l.pdf END,
            customs_pdf = CASE WHEN $status::text <> 'VOIDED' THEN l.customs_pdf END,
            (due_at, attempts) = (
                CASE WHEN $status::text IN ('PENDING', 'VOIDING') AND l.status <> $status THEN clock_timestamp() ELSE l.due_at END,
                CASE WHEN $status::text = l.status THEN l.attempts ELSE 0 END)
        FROM orders o WHERE l.id = $id AND o.id = l.order_id";
    SAVE_FILES = "UPDATE labels l SET tracking = $2, pdf = $3, customs_pdf = $4
        FROM orders o WHERE l.id = $1 AND o.id = l.order_id AND o.shipping_address IS NOT NULL";
    LABEL_FILES = concat!("SELECT number, size, CASE WHEN sum(size) OVER () <= $3::bigint THEN file END AS file FROM (
            SELECT position, (SELECT number FROM order_keys WHERE order_id = l.order_id),
                CASE WHEN $2 THEN customs_pdf ELSE pdf END AS file,
                CASE WHEN status = 'BOUGHT' AND ", has_live_parcel!(), " THEN length(CASE WHEN $2 THEN customs_pdf ELSE pdf END) END AS size
            FROM unnest($1::uuid[]) WITH ORDINALITY AS wanted (id, position) JOIN labels l USING (id)) AS files
        ORDER BY position");
    READ_LABEL_SOON = "UPDATE labels SET due_at = now() WHERE id = $1 AND status = 'BOUGHT' AND due_at > now()";
    NEXT_LABEL = "SELECT extract(epoch FROM min(due_at) - now())::bigint AS seconds FROM labels WHERE due_at IS NOT NULL";
    /// `due_at` becomes the time of the next attempt. After a restore, a parcel is cancelled before its successor ships.
    LEASE_LABELS = concat!("UPDATE labels l SET leased_until = now() + interval '20 seconds', attempts = attempts + 1,
            due_at = now() + least(CASE status WHEN 'BOUGHT' THEN 20 ELSE 1 END << least(attempts, 10), 600) * interval '1 second'
        WHERE id = ANY (ARRAY(SELECT id FROM labels due WHERE due_at <= now() AND (leased_until > now()) IS NOT TRUE
            AND NOT (is_restored AND status = 'PENDING' AND EXISTS (
                SELECT FROM labels WHERE order_id = due.order_id AND status IN ('VOIDING', 'VOIDED') AND due_at IS NOT NULL))
            ORDER BY status = 'BOUGHT', due_at LIMIT $1 FOR UPDATE SKIP LOCKED))
        RETURNING ", label!());
    /// A request or a callback during the lease has changed `due_at`, which then stays. The short lease that is left
    /// limits the rate of callbacks. The tenth attempt, after about eight minutes, makes a to-do.
    RELEASE_LABEL = concat!("UPDATE labels l SET last_error = $3,
            needs_attention = needs_attention OR attempts = 10 AND status IN ('PENDING', 'VOIDING'),
            leased_until = CASE WHEN status = 'BOUGHT' THEN now() + interval '1 second' END,
            attempts = CASE WHEN $3::text IS NULL THEN 0 ELSE attempts END,
            due_at = CASE WHEN due_at <> $2 OR status IN ('PENDING', 'VOIDING') THEN due_at
                WHEN $3::text IS NOT NULL AND created_at > now() - interval '60 days' THEN due_at
                WHEN status = 'BOUGHT' AND tracking IS NOT NULL AND created_at > now() - interval '60 days'
                    AND (delivery_status IN ('DELIVERED', 'RETURNED')) IS NOT TRUE AND NOT $4 AND ", has_live_parcel!(), "
                THEN now() + interval '2 hours' END
        WHERE id = $1");
    /// Parcels from before an earlier delivery, and those without goods, do not count.
    HAS_ARRIVED = "SELECT bool_and(l.delivery_status IS NOT DISTINCT FROM 'DELIVERED') AS has_arrived
        FROM orders o JOIN fulfillments f ON f.order_id = o.id LEFT JOIN labels l ON l.fulfillment_id = f.id
        WHERE o.id = $1 AND o.status = 'SHIPPED' AND f.cancelled_at IS NULL
          AND f.created_at > ALL (SELECT at FROM timeline WHERE order_id = $1 AND event = 'OrderDelivered')
          AND EXISTS (SELECT FROM fulfillment_items p
              JOIN order_items i ON i.order_id = $1 AND coalesce(i.line_key, i.product_id) = p.product_id
              WHERE p.fulfillment_id = f.id AND (i.price_details @> '{\"needs_no_shipping\": true}') IS NOT TRUE)";
}

fn stored(rows: &[Row]) -> Result<Vec<Stored>, Error> {
    rows.iter().map(|row| row.try_get("label").map(|Json(label)| label).map_err(Error::internal)).collect()
}

fn not_found() -> Error {
    Error::not_found("label_not_found", "label not found")
}

/// Lists the labels of these orders, oldest first.
pub(super) async fn of_orders(db: &Connection, ids: &[OrderId]) -> Result<Vec<Stored>, Error> {
    stored(&db.query(LABELS_OF_ORDERS, &[&ids]).await?)
}

pub(super) async fn find(db: &Connection, id: LabelId) -> Result<Stored, Error> {
    stored(&db.query(FIND_LABEL, &[&id]).await?)?.pop().ok_or_else(not_found)
}

/// Stores a pending label, perhaps in place of a failed one.
pub(super) async fn record_intent(tx: &Transaction, app: AppId, plan: &Plan, request: &BuyLabel) -> Result<(), Error> {
    let data = serde_json::to_string(request).map_err(Error::internal)?;
    let row = tx.query_opt(RECORD_LABEL, &[&request.key, &request.parcel.order_id, &app, &Json(plan), &data]).await?;
    row.map(drop).ok_or_else(|| Error::internal(format!("the key of label {} is already used", request.key)))
}

pub(super) async fn save(tx: &Transaction, label: &Stored) -> Result<(), Error> {
    let save = Command::named(SAVE_LABEL)
        .set("id", label.id)
        .set("status", label.status.as_str())
        .set("reference", &label.reference)
        .set("cost", label.cost.map(Json))
        .set("fulfillment_id", label.fulfillment_id)
        .set("delivery_status", label.delivery_status.map(DeliveryStatus::as_str))
        .set("delivery_status_at", label.delivery_status_at)
        .set("needs_attention", label.needs_attention)
        .set("message", &label.message);
    Ok(tx.run(&save).await.map(drop)?)
}

/// Stores a label's tracking and PDFs, unless its order is erased.
pub(super) async fn save_files(tx: &Transaction, it: &Stored, pdf: &[u8], customs: Option<&[u8]>) -> Result<(), Error> {
    Ok(tx.execute(SAVE_FILES, &[&it.id, &it.tracking.as_ref().map(Json), &pdf, &customs]).await.map(drop)?)
}

/// Loads the PDFs of valid labels, in the order of the request.
pub(super) async fn files(db: &Connection, input: &PrintLabels) -> Result<Vec<File>, Error> {
    let rows = db.query(LABEL_FILES, &[&input.ids, &input.customs, &MAX_PRINT_BYTES]).await?;
    let file = |row: &Row| {
        let order_number = row.get::<_, Option<String>>("number").unwrap_or_default();
        if row.get::<_, Option<i32>>("size").is_none() {
            let message = format!("order {order_number} has no such document, or its label is no longer valid");
            return Err(Error::conflict("label_not_printable", message));
        }
        let too_large = || Error::conflict("labels_too_large", "these labels exceed 50 MB; print fewer at once");
        Ok(File { order_number, bytes: row.get::<_, Option<Vec<u8>>>("file").ok_or_else(too_large)? })
    };
    if rows.len() < input.ids.len() { Err(not_found()) } else { rows.iter().map(file).collect() }
}

/// Makes a tracked label due. Returns `false` if it is unknown, not tracked or already due.
pub(super) async fn read_soon(database: &Database, id: LabelId) -> Result<bool, Error> {
    Ok(database.write_autocommit().await?.execute(READ_LABEL_SOON, &[&id]).await? > 0)
}

/// Returns the time until the next label is due, rounded to seconds.
pub(super) async fn next_due(database: &Database) -> Result<Option<Duration>, Error> {
    let seconds: Option<i64> = database.read().await?.query_one(NEXT_LABEL, &[]).await?.get("seconds");
    Ok(seconds.map(|seconds| Duration::from_secs(seconds.max(0).cast_unsigned())))
}

/// Leases due labels, purchases and voids first.
pub(super) async fn lease(database: &Database, limit: i64) -> Result<Vec<Stored>, Error> {
    stored(&database.write_autocommit().await?.query(LEASE_LABELS, &[&limit]).await?)
}

/// The end of a lease.
pub(super) enum Release {
    Done,
    /// The app is deleted, so the parcel is no longer tracked.
    Abandoned,
    Retry(String),
}

pub(super) async fn release(database: &Database, leased: &Stored, end: Release) -> Result<(), Error> {
    let is_abandoned = matches!(end, Release::Abandoned);
    let error = if let Release::Retry(error) = end { Some(error) } else { None };
    let db = database.write_autocommit().await?;
    Ok(db.execute(RELEASE_LABEL, &[&leased.id, &leased.due_at, &error, &is_abandoned]).await.map(drop)?)
}

/// Returns whether a shipped order's parcels are all delivered.
pub(super) async fn has_arrived(db: &Connection, id: OrderId) -> Result<bool, Error> {
    Ok(db.query_one(HAS_ARRIVED, &[&id]).await?.get::<_, Option<bool>>("has_arrived") == Some(true))
}
