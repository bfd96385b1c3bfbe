//! SQL that locks and saves sagas. Batches are passed as array parameters.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Error, Row, Transaction};
use domain::{Money, OrderId, SoldBundle, StockLine};
use events::{CartCheckoutInitiated, Envelope, StockReserved};
use json::Json;

use super::model::{self, Cause, Stored};
use super::saga::State;
use crate::OrdersConfig;

/// The column for [`Stored::written_off`], of the order `o`. An order that can be cancelled has no parcel, so all its
/// restocked units are cancelled ones. The counts no longer change once its cancellation has begun.
macro_rules! written_off {
    () => {
        "CASE WHEN o.refunds_revision > 0 THEN (
            SELECT jsonb_agg(jsonb_build_object('product_id', product_id, 'quantity', units))
             FROM (SELECT product_id, sum(cancelled - restocked) AS units FROM order_items
                   WHERE order_id = o.id AND cancelled > restocked GROUP BY product_id) AS lost) END AS written_off"
    };
}

database::statements! {
    /// Locks in key order to avoid deadlocks between batches. Also locks the order row: if it were only joined, a
    /// transaction that waited for the lock would read a stale version.
    LOCK = concat!("SELECT s.order_id, s.correlation_id, s.status, s.ending, s.compensation_log, s.asked, o.version,
                   o.cancel_reason, o.has_parcels, s.payload, now() AS locked_at, ", written_off!(), ",
                   CASE WHEN has_payment_page(o.payment_method)
                          OR o.payment_method IN ('bank_transfer', 'paid', 'cash_on_delivery', 'pay_at_pickup', 'gift_card')
                        THEN (SELECT number FROM order_keys WHERE order_id = o.id) END AS number
        FROM saga_states s JOIN orders o ON o.id = s.order_id
        WHERE s.order_id = ANY ($1) ORDER BY s.order_id FOR NO KEY UPDATE OF s, o");
    LOCK_EXPIRED = concat!("SELECT s.order_id, s.correlation_id, s.status, s.ending, s.compensation_log, s.asked, o.version,
                           o.cancel_reason, o.has_parcels, s.payload, now() AS locked_at, NULL::text AS number,
                           ", written_off!(), "
        FROM saga_states s JOIN orders o ON o.id = s.order_id
        WHERE s.expires_at <= now() AND ($2::text[] IS NULL OR s.status = ANY ($2))
            AND s.status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED') -- as the index has it
        ORDER BY s.expires_at LIMIT $1 FOR NO KEY UPDATE OF s, o SKIP LOCKED");
    POSTPONE = "UPDATE saga_states SET expires_at = now() + $2::float8 * interval '1 second' WHERE order_id = ANY ($1)";
    /// Saves the new saga and order states, and their timeline entries.
    ///
    /// Triggers on `timeline` do more (see `schema.sql`). For `OrderConfirmed`, `sales_are_recorded` books the sale: its
    /// function calls `record_sales`, which inserts the row of `sales`. For a refund or a changed balance,
    /// `refunds_are_checked` and `balances_are_checked` queue a comparison with the payments service.
    SAVE: NamedSql = "WITH moved AS (
            SELECT * FROM unnest($order_id::uuid[], $saga_status::text[], $ending::text[], $owed::text[], $asked::int[],
                $timeout_s::float8[], $status::text[], $version::bigint[], $failure_code::text[],
                $failure_reason::text[], $cancel_reason::text[], $test::boolean[])
                AS m (order_id, saga_status, ending, owed, asked, patience_s, status, version, failure_code,
                      failure_reason, cancel_reason, test)),
        saga AS (
            UPDATE saga_states s
            SET status = m.saga_status, ending = m.ending, compensation_log = string_to_array(m.owed, ','),
                asked = m.asked, updated_at = now(), expires_at = now() + m.patience_s * interval '1 second'
            FROM moved m WHERE s.order_id = m.order_id),
        entries AS (
            INSERT INTO timeline (order_id, event_id, event, service, detail, at)
            SELECT * FROM unnest($event_order_id::uuid[], $event_id::uuid[], $event::text[], $service::text[],
                $detail::text[], $at::timestamptz[])
            ON CONFLICT DO NOTHING)
        UPDATE orders o
        SET status = m.status, version = m.version, updated_at = now(), test = o.test OR m.test, payment_processing = false,
             balance_due = CASE WHEN o.status <> 'INVENTORY_RESERVED' AND m.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')
                                THEN o.balance_due END,
            network = CASE WHEN m.status IN ('PENDING', 'CART_VALIDATED', 'INVENTORY_RESERVED') THEN o.network END,
            failure_code = coalesce(o.failure_code, m.failure_code),
            failure_reason = coalesce(o.failure_reason, m.failure_reason),
            cancel_reason = coalesce(o.cancel_reason, m.cancel_reason),
            shipped_at = CASE WHEN m.status IN ('SHIPPED', 'DELIVERED') THEN coalesce(o.shipped_at, now()) ELSE o.shipped_at END,
            delivered_at = CASE WHEN m.status = 'DELIVERED' THEN coalesce(o.delivered_at, now()) ELSE o.delivered_at END,
            cancelled_at = CASE WHEN m.status = 'CANCELLED' THEN coalesce(o.cancelled_at, now()) ELSE o.cancelled_at END
        FROM moved m WHERE o.id = m.order_id";
    SET_BALANCE = "UPDATE orders SET balance_due = $2, hold = $3, was_held = $3::numeric IS NOT NULL
        WHERE id = $1 AND status IN ('CONFIRMED', 'DELIVERED')";
    /// The payment's result may have arrived in the same batch.
    DELAY = "WITH saga AS (
             UPDATE saga_states SET expires_at = greatest(expires_at, $2) WHERE order_id = $1 AND status = 'INVENTORY_RESERVED')
         UPDATE orders SET payment_processing = true WHERE id = $1 AND status = 'INVENTORY_RESERVED'";
    BEGIN_COMPENSATIONS = "INSERT INTO compensation_log (order_id, saga_correlation_id, compensation_event, compensation_payload, status)
        SELECT order_id, correlation_id, event, payload::jsonb, 'requested'
        FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::text[]) AS u (order_id, correlation_id, event, payload)
        ON CONFLICT (order_id, compensation_event) DO NOTHING";
    END_COMPENSATIONS = "UPDATE compensation_log l SET status = 'completed', completed_at = now()
        FROM unnest($1::uuid[], $2::text[]) AS u (order_id, event)
        WHERE l.order_id = u.order_id AND l.compensation_event = u.event AND l.status = 'requested'";
    HOLD = "INSERT INTO inventory_reservations (order_id, product_id, quantity, reservation_id, expires_at, status,
                                            fulfilled_at, released_at)
        SELECT order_id, product_id, quantity, reservation_id, expires_at, status,
               CASE WHEN status = 'committed' THEN now() END, CASE WHEN status = 'released' THEN now() END
        FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::uuid[], $5::timestamptz[], $6::text[])
            AS h (order_id, product_id, quantity, reservation_id, expires_at, status)
        ON CONFLICT (order_id, product_id) DO NOTHING";
    STORE_BUNDLES = "UPDATE order_items i SET components = b.components
        FROM unnest($2::uuid[], $3::jsonb[]) AS b (product_id, components)
        WHERE i.order_id = $1 AND i.product_id = b.product_id AND i.components IS NULL";
    COMMIT_HOLDS = "UPDATE inventory_reservations SET status = 'committed', fulfilled_at = now()
        WHERE order_id = ANY ($1) AND status = 'held'";
    RELEASE_HOLDS = "UPDATE inventory_reservations SET status = 'released', released_at = now()
        WHERE order_id = ANY ($1) AND status IN ('held', 'committed')";
}

/// Locked sagas by order id. A saga with an invalid row maps to the error, and cannot advance until it is repaired.
pub type Locked = BTreeMap<OrderId, Result<Stored, String>>;

/// Locks the sagas of these orders until the transaction ends.
pub async fn lock(tx: &Transaction, orders: &[OrderId]) -> Result<Locked, Error> {
    locked(&tx.query(LOCK, &[&orders]).await?)
}

/// Locks up to `limit` expired sagas, skipping locked ones. `only` restricts them to the given states.
pub async fn lock_expired(tx: &Transaction, only: Option<&[&str]>, limit: i64) -> Result<Locked, Error> {
    locked(&tx.query(LOCK_EXPIRED, &[&limit, &only]).await?)
}

/// Parses rows individually, so that one invalid row does not block the others.
fn locked(rows: &[Row]) -> Result<Locked, Error> {
    rows.iter().map(|row| Ok((row.try_get("order_id")?, stored(row)))).collect()
}

fn stored(row: &Row) -> Result<Stored, String> {
    let read = || -> Result<Option<Stored>, tokio_postgres::Error> {
        let status: String = row.try_get("status")?;
        let ending: Option<String> = row.try_get("ending")?;
        let pending: Vec<String> = row.try_get("compensation_log")?;
        let Some(state) = model::state_from(&status, ending.as_deref(), &pending, row.try_get("asked")?) else {
            return Ok(None);
        };
        let is_partly_shipped = state == State::Confirmed && row.try_get("has_parcels")?;
        let state = if is_partly_shipped { State::PartlyShipped } else { state };
        let Json(snapshot) = row.try_get::<_, Json<CartCheckoutInitiated>>("payload")?;
        let written_off: Option<Json<Vec<StockLine>>> = row.try_get("written_off")?;
        Ok(Some(Stored {
            written_off: written_off.map(|Json(lines)| lines).unwrap_or_default(),
            order_id: row.try_get("order_id")?,
            correlation_id: row.try_get("correlation_id")?,
            state,
            version: row.try_get("version")?,
            failure: None,
            test: false,
            cancel_reason: row.try_get("cancel_reason")?,
            number: row.try_get("number")?,
            locked_at: row.try_get("locked_at")?,
            snapshot,
        }))
    };
    read()
        .map_err(|error| error.to_string())?
        .ok_or_else(|| "the columns status, ending, compensation_log and asked are inconsistent".to_owned())
}

/// Sets the deadline of these sagas to `patience` from now.
pub async fn postpone(tx: &Transaction, orders: &[OrderId], patience: Duration) -> Result<(), Error> {
    if !orders.is_empty() {
        tx.execute(POSTPONE, &[&orders, &patience.as_secs_f64()]).await?;
    }
    Ok(())
}

/// Builds the command that saves new saga and order states and appends timeline entries.
pub fn save<'a>(config: &OrdersConfig, moved: &[&'a Stored], happened: &'a [NewTimelineEntry]) -> Command<'a> {
    let states: Vec<_> = moved.iter().map(|saga| model::columns(&saga.state)).collect();
    Command::named(SAVE)
        .set_column("order_id", moved, |saga| saga.order_id)
        .set_column("saga_status", &states, |(status, ..)| *status)
        .set_column("ending", &states, |(_, ending, ..)| *ending)
        .set_column("owed", &states, |(_, _, pending, _)| pending.join(","))
        .set_column("asked", &states, |(.., asked)| *asked)
        .set_column("timeout_s", moved, |saga| model::deadline_of(saga, config).map(|patience| patience.as_secs_f64()))
        .set_column("status", moved, |saga| saga.state.order_status().as_str())
        .set_column("version", moved, |saga| saga.version)
        .set_column("failure_code", moved, |saga| saga.failure.as_ref().map(|failure| failure.code.as_str()))
        .set_column("failure_reason", moved, |saga| saga.failure.as_ref().map(|failure| failure.reason.as_str()))
        .set_column("cancel_reason", moved, |saga| saga.cancel_reason.as_deref())
        .set_column("event_order_id", happened, |it| it.order_id)
        .set_column("event_id", happened, |it| it.cause.event_id)
        .set_column("event", happened, |it| it.cause.event.as_str())
        .set_column("service", happened, |it| it.cause.service.as_str())
        .set_column("detail", happened, |it| it.detail.as_deref())
        .set_column("at", happened, |it| it.cause.at)
        .set_column("test", moved, |saga| saga.test)
}

/// Builds the command that gives a newly confirmed order its balance, and the card hold that is to pay it.
pub fn set_balance(id: OrderId, due: Money, hold: Option<Money>) -> Command<'static> {
    Command::new(SET_BALANCE).with(id).with(due.decimal()).with(hold.map(Money::decimal))
}

/// Builds the command that lets an order wait for its delayed payment.
pub fn delay(id: OrderId, due_at: DateTime<Utc>) -> Command<'static> {
    Command::new(DELAY).with(id).with(due_at)
}

/// A new timeline entry.
pub struct NewTimelineEntry {
    /// Order id.
    pub order_id: OrderId,
    /// The event to record.
    pub cause: Cause,
    /// Additional detail, such as a failure code or cancellation reason.
    pub detail: Option<String>,
}

/// Builds the command that logs compensation requests. A repeated request is logged once.
pub fn begin_compensations(requests: &[Envelope]) -> Option<Command<'_>> {
    (!requests.is_empty()).then(|| {
        Command::new(BEGIN_COMPENSATIONS)
            .column(requests, |it| it.aggregate_id)
            .column(requests, |it| it.correlation_id)
            .column(requests, |it| it.event_type.as_str())
            .column(requests, |it| it.payload.get())
    })
}

/// Builds the command that marks compensations as completed, given order ids and request event types.
pub fn end_compensations<'a>(completed: &[(OrderId, &'a str)]) -> Option<Command<'a>> {
    (!completed.is_empty()).then(|| {
        Command::new(END_COMPENSATIONS).column(completed, |(id, _)| *id).column(completed, |(_, event)| *event)
    })
}

/// Builds the command that records stock reservations on their orders, each with its status.
pub fn record_reservations<'a>(holds: &[(&'a StockReserved, &'a str)]) -> Option<Command<'a>> {
    let lines = || holds.iter().flat_map(|(hold, status)| hold.lines.iter().map(move |line| (hold, line, *status)));
    (!holds.is_empty()).then(|| {
        Command::new(HOLD)
            .column(lines(), |(hold, ..)| hold.order_id)
            .column(lines(), |(_, line, _)| line.product_id)
            .column(lines(), |(_, line, _)| line.quantity.cast_signed())
            .column(lines(), |(hold, ..)| hold.reservation_id)
            .column(lines(), |(hold, ..)| hold.expires_at)
            .column(lines(), |(.., status)| status)
    })
}

/// Builds the command that gives an order's lines of bundles their contents, unless they have them.
pub fn store_bundles(id: OrderId, bundles: &[SoldBundle]) -> Option<Command<'_>> {
    (!bundles.is_empty()).then(|| {
        let command = Command::new(STORE_BUNDLES).with(id);
        command.column(bundles, |it| it.product_id).column(bundles, |it| Json(&it.components))
    })
}

/// Builds the command that marks these orders' stock reservations as committed.
pub fn commit_reservations(orders: &[OrderId]) -> Option<Command<'_>> {
    (!orders.is_empty()).then(|| Command::new(COMMIT_HOLDS).with(orders))
}

/// Builds the command that marks these orders' stock reservations as released.
pub fn release_reservations(orders: &[OrderId]) -> Option<Command<'_>> {
    (!orders.is_empty()).then(|| Command::new(RELEASE_HOLDS).with(orders))
}
