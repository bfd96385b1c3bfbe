//! All SQL of the analytics service.

use std::collections::HashMap;

use analytics_client::ReportName;
use chrono::{DateTime, NaiveDate, Utc};
use chrono_tz::Tz;
use database::{AsSql, Command, Connection, Database, Error, Transaction};
use domain::EventId;
use events::Envelope;
use futures_util::future::try_join3;
use rust_decimal::Decimal;
use shop_settings::Shop;
use uuid::Uuid;

use crate::facts::Tally;

/// Key of the transaction-level advisory lock that serialises writers of facts and reports.
const WRITER: i64 = 0x0061_6e61_6c79; // "analy"

/// Sums the rows of report `$1` from day `$2` to `$3`, less those named `$4`.
macro_rules! sums {
    () => {
        "sum(sign * count)::bigint AS count, sum(sign * quantity)::bigint AS quantity, sum(sign * amount) AS amount
        FROM reports, LATERAL (SELECT CASE WHEN name = $1 THEN 1 ELSE -1 END AS sign) AS part
        WHERE generation = (SELECT shown FROM generations) AND name IN ($1, $4) AND day BETWEEN $2 AND $3"
    };
}

database::statements! {
    /// Archives each event once. The archive is permanent, so postal and email addresses, tracking information,
    /// metadata, notes, consents, networks, registered names and the reasons for cancellations and refunds are removed.
    ARCHIVE = "INSERT INTO events_archive (event_id, occurred_at, event_type, envelope)
        SELECT event_id, occurred_at, event_type, CASE event_type
            WHEN 'CartCheckoutInitiated' THEN jsonb_set(
                envelope::jsonb #- '{payload,billing_address}' #- '{payload,email}'
                    #- '{payload,metadata}' #- '{payload,private_metadata}' #- '{payload,customer_note}'
                    #- '{payload,newsletter_consent_at}' #- '{payload,network}' #- '{payload,vat,buyer,name}',
                '{payload,shipping_address}',
                '{\"full_name\": \"\", \"line1\": \"\", \"city\": \"\", \"postal_code\": \"\", \"country_code\": \"ZZ\"}', false)::json
            WHEN 'PaymentRequested' THEN (envelope::jsonb #- '{payload,email}' #- '{payload,shipping_address}')::json
            WHEN 'OrderCancelled' THEN (envelope::jsonb #- '{payload,reason}')::json
            WHEN 'ItemRefundRequested' THEN jsonb_set(envelope::jsonb, '{payload,reason}', '\"\"')::json
            WHEN 'OrderShipped' THEN (envelope::jsonb #- '{payload,tracking}')::json
            ELSE envelope::json END
        FROM unnest($1::uuid[], $2::timestamptz[], $3::text[], $4::text[])
            AS event (event_id, occurred_at, event_type, envelope)
        ORDER BY event_id
        ON CONFLICT (event_id) DO NOTHING";
    /// The archive, oldest first, a page at a time.
    READ_ARCHIVE = "SELECT event_id, envelope::text AS envelope FROM events_archive
        WHERE event_id > $1 ORDER BY event_id LIMIT $2";
    /// Takes the writer lock.
    LOCK = "SELECT pg_advisory_xact_lock($1)";
    /// The generation being served, and the one being built.
    GENERATIONS = "SELECT shown, building, actor, began_at, moved_at, done, wanted, shown_zone, building_zone
        FROM generations";
    /// Loads order and cart facts. A separate statement from `LOCK`, so that it sees what the previous writer
    /// committed. `LIMIT` forces a lookup per key: without table statistics, the planner would scan a whole generation.
    LOAD = "SELECT fact.* FROM unnest((SELECT array_remove(ARRAY[shown, building], NULL) FROM generations)) AS growing (generation)
        CROSS JOIN unnest($1::uuid[]) AS wanted (id)
        CROSS JOIN LATERAL (
            SELECT generation, id, state::text AS state FROM facts
            WHERE generation = growing.generation AND id = wanted.id LIMIT 1) AS fact";
    /// Upserts facts.
    STORE_FACTS = "INSERT INTO facts (generation, id, state)
        SELECT $3, id, state::json FROM unnest($1::uuid[], $2::text[]) AS fact (id, state)
        ON CONFLICT (generation, id) DO UPDATE SET state = excluded.state, updated_at = now()";
    /// Adds to the figures of all reports.
    ADD_FIGURES = "INSERT INTO reports AS kept
            (generation, name, day, dimension, currency, label, count, quantity, amount)
        SELECT $9, name, day, dimension, currency, label, count, quantity, amount
        FROM unnest($1::text[], $2::date[], $3::text[], $4::text[], $5::text[], $6::bigint[], $7::bigint[], $8::numeric[])
            AS more (name, day, dimension, currency, label, count, quantity, amount)
        ON CONFLICT (generation, name, day, dimension, currency) DO UPDATE
        SET count = kept.count + excluded.count, quantity = kept.quantity + excluded.quantity,
            amount = kept.amount + excluded.amount, updated_at = now(),
            label = CASE WHEN excluded.label = '' THEN kept.label ELSE excluded.label END";
    /// Starts a generation, replacing any being built. Its number exceeds every number that still has rows: a cancelled
    /// generation may not be fully deleted yet, and leftover facts without their figures would never be counted. The
    /// event count is an estimate, because counting a large archive would exceed the statement timeout.
    BEGIN_GENERATION = "UPDATE generations SET building = 1 + greatest(shown, building,
                (SELECT max(generation) FROM facts), (SELECT max(generation) FROM reports)),
            actor = $1, began_at = now(), moved_at = now(), done = 0,
            building_zone = coalesce($2::text, CASE WHEN building IS NULL THEN shown_zone ELSE building_zone END),
            wanted = (SELECT greatest(reltuples, 0)::bigint FROM pg_class WHERE oid = 'events_archive'::regclass)
        RETURNING shown, building, actor, began_at, moved_at, done, wanted, shown_zone, building_zone";
    /// Records the progress of a build.
    MOVE_ON = "UPDATE generations SET done = done + $2, moved_at = now() WHERE building = $1";
    /// Switches to a newly built generation.
    SHOW_GENERATION = "UPDATE generations SET shown = building, shown_zone = building_zone, building = NULL,
        moved_at = now() WHERE building = $1";
    /// Cancels the build of this generation, or of any if `$1` is null.
    GIVE_UP = "UPDATE generations SET building = NULL, moved_at = now() WHERE building = coalesce($1::int, building)";
    /// Deletes obsolete facts in chunks: those before the served generation, and those between it and the one being
    /// built, which is always the newest. Written as ranges so that the index is used, even when nothing is left.
    PRUNE_FACTS = "DELETE FROM facts WHERE ctid = ANY(ARRAY(SELECT stale.ctid FROM generations,
        LATERAL (VALUES (-1, shown), (shown, coalesce(building, 2147483647))) AS gap (above, below),
        LATERAL (SELECT facts.ctid FROM facts WHERE generation > above AND generation < below
            ORDER BY generation, id LIMIT 10000) AS stale))";
    /// Deletes the report rows of obsolete generations.
    PRUNE_FIGURES = "DELETE FROM reports USING generations
        WHERE generation <> shown AND generation IS DISTINCT FROM building";
    /// When each report last changed.
    UPDATED = "SELECT name, max(updated_at) AS updated_at FROM reports
        WHERE generation = (SELECT shown FROM generations) GROUP BY name";
    /// A report's rows for a date range.
    FIGURES = concat!("SELECT day, dimension, currency, ", sums!(), "
        GROUP BY day, dimension, currency
        HAVING sum(sign * count) <> 0 OR sum(sign * quantity) <> 0 OR sum(sign * amount) <> 0
        ORDER BY day, dimension, currency");
    /// A report's dimensions with the largest quantities in a date range.
    LARGEST = concat!("SELECT dimension, currency, (array_agg(label ORDER BY day DESC))[1] AS label, ", sums!(), "
        GROUP BY dimension, currency HAVING sum(sign * quantity) > 0
        ORDER BY sum(sign * quantity) DESC, sum(sign * amount) DESC, dimension LIMIT $5");
}

pub(crate) async fn archive(tx: &Transaction, batch: &[Envelope]) -> Result<(), Error> {
    let command = Command::new(ARCHIVE)
        .column(batch, |envelope| envelope.event_id)
        .column(batch, |envelope| envelope.timestamp)
        .column(batch, |envelope| envelope.event_type.as_str())
        .column(batch, |envelope| serde_json::to_string(envelope).expect("an envelope serialises to JSON"));
    tx.run(&command).await?;
    Ok(())
}

/// An archived event, unparsed.
pub(crate) struct Archived {
    pub event_id: EventId,
    pub envelope: String,
}

/// Reads up to `limit` archived events after `after`.
pub(crate) async fn read_archive(tx: &Transaction, after: EventId, limit: i64) -> Result<Vec<Archived>, Error> {
    let rows = tx.query(READ_ARCHIVE, &[&after, &limit]).await?;
    Ok(rows.iter().map(|row| Archived { event_id: row.get("event_id"), envelope: row.get("envelope") }).collect())
}

/// The generation being served, and the progress of the next one.
#[derive(Debug, Clone)]
pub(crate) struct Generations {
    pub shown: i32,
    pub building: Option<i32>,
    pub actor: Option<String>,
    pub began_at: Option<DateTime<Utc>>,
    pub moved_at: Option<DateTime<Utc>>,
    pub done: i64,
    pub wanted: i64,
    pub shown_zone: Tz,
    /// Meaningless unless a generation is being built.
    pub building_zone: Tz,
}

impl Generations {
    /// Returns the active generations, to which new events are written, with their time zones.
    pub fn growing(&self) -> impl Iterator<Item = (i32, Tz)> + use<> {
        std::iter::once((self.shown, self.shown_zone)).chain(self.building.zip(Some(self.building_zone)))
    }
}

fn generations_from(row: &database::Row) -> Generations {
    // Only a newer release can have stored a name that this one does not know.
    let zone = |column: &str| row.get::<_, String>(column).parse().unwrap_or(Tz::UTC);
    Generations {
        shown: row.get("shown"),
        building: row.get("building"),
        actor: row.get("actor"),
        began_at: row.get("began_at"),
        moved_at: row.get("moved_at"),
        done: row.get("done"),
        wanted: row.get("wanted"),
        shown_zone: zone("shown_zone"),
        building_zone: zone("building_zone"),
    }
}

/// Loads the state of the generations.
pub(crate) async fn generations(db: &Connection) -> Result<Generations, Error> {
    Ok(generations_from(&db.query_one(GENERATIONS, &[]).await?))
}

/// Serialised facts, by generation and order or cart id.
pub(crate) type Known = HashMap<(i32, Uuid), String>;

/// Takes the writer lock for the rest of the transaction, and loads these ids' facts in all active generations.
pub(crate) async fn lock_and_load(tx: &Transaction, ids: &[Uuid]) -> Result<(Generations, Known), Error> {
    // Prepare first, so that the three statements are pipelined in this order.
    for statement in [LOCK.as_sql(), GENERATIONS.as_sql(), LOAD.as_sql()] {
        tx.prepare(statement).await?;
    }
    let (_, generations, rows) =
        try_join3(tx.query_one(LOCK, &[&WRITER]), tx.query_one(GENERATIONS, &[]), tx.query(LOAD, &[&ids])).await?;
    let known = rows.iter().map(|row| ((row.get("generation"), row.get("id")), row.get("state")));
    Ok((generations_from(&generations), known.collect()))
}

/// Saves the changed facts of one generation and adds `tally` to its reports. If no facts changed, neither did the
/// reports.
pub(crate) async fn store(
    tx: &Transaction,
    generation: i32,
    facts: &[(Uuid, String)],
    tally: &Tally,
) -> Result<(), Error> {
    if facts.is_empty() {
        return Ok(());
    }
    let facts = Command::new(STORE_FACTS)
        .column(facts, |(id, _)| *id)
        .column(facts, |(_, state)| state.as_str())
        .with(generation);
    let figures = Command::new(ADD_FIGURES)
        .column(tally.rows(), |(key, _)| if key.test { test_share(key.report) } else { key.report.as_str().to_owned() })
        .column(tally.rows(), |(key, _)| key.day)
        .column(tally.rows(), |(key, _)| key.dimension.as_str())
        .column(tally.rows(), |(key, _)| key.currency.as_str())
        .column(tally.rows(), |(_, figures)| figures.label.as_deref().unwrap_or_default())
        .column(tally.rows(), |(_, figures)| figures.count)
        .column(tally.rows(), |(_, figures)| figures.quantity)
        .column(tally.rows(), |(_, figures)| figures.amount)
        .with(generation);
    tx.all(&[facts, figures]).await?;
    Ok(())
}

/// Starts a generation under the writer lock. Earlier writers have committed their events to the archive, and later
/// writers also write to the new generation.
pub(crate) async fn begin_generation(tx: &Transaction, actor: &str, zone: Option<Tz>) -> Result<Generations, Error> {
    tx.query_one(LOCK, &[&WRITER]).await?;
    let zone = zone.map(|zone| zone.name());
    Ok(generations_from(&tx.query_one(BEGIN_GENERATION, &[&actor, &zone]).await?))
}

/// Adds `events` to the progress of a build.
pub(crate) async fn move_on(tx: &Transaction, generation: i32, events: i64) -> Result<(), Error> {
    tx.execute(MOVE_ON, &[&generation, &events]).await?;
    Ok(())
}

/// Switches to a generation. Returns `false` if it was cancelled.
pub(crate) async fn show(tx: &Transaction, generation: i32) -> Result<bool, Error> {
    tx.query_one(LOCK, &[&WRITER]).await?;
    Ok(tx.execute(SHOW_GENERATION, &[&generation]).await? > 0)
}

/// Cancels the build of `generation`, or of any generation if `None`. Returns whether one was cancelled.
pub(crate) async fn give_up(tx: &Transaction, generation: Option<i32>) -> Result<bool, Error> {
    tx.query_one(LOCK, &[&WRITER]).await?;
    Ok(tx.execute(GIVE_UP, &[&generation]).await? > 0)
}

/// Deletes obsolete generations in many short transactions.
pub(crate) async fn prune(database: &Database) -> Result<(), Error> {
    for statement in [PRUNE_FIGURES, PRUNE_FACTS] {
        while database.write(move |tx| Box::pin(async move { tx.execute(statement, &[]).await })).await? > 0 {}
    }
    Ok(())
}

/// Returns when each report last changed. Omits reports without rows.
pub(crate) async fn updated(db: &Connection) -> Result<HashMap<String, DateTime<Utc>>, Error> {
    Ok(db.query(UPDATED, &[]).await?.iter().map(|row| (row.get("name"), row.get("updated_at"))).collect())
}

/// A row of the table `reports`.
#[derive(Debug, Clone)]
pub(crate) struct Row {
    pub day: NaiveDate,
    pub dimension: String,
    pub currency: String,
    pub label: String,
    pub count: i64,
    pub quantity: i64,
    pub amount: Decimal,
}

/// Returns the name of the rows that hold the test orders' share of a report. Older releases do not read them.
fn test_share(report: ReportName) -> String {
    format!("{}:test", report.as_str())
}

/// Loads a report's rows, sorted by day, dimension and currency. A live shop's leave test orders out.
pub(crate) async fn figures(
    db: &Connection,
    shop: &Shop,
    report: ReportName,
    from: NaiveDate,
    to: NaiveDate,
) -> Result<Vec<Row>, Error> {
    let rows = db.query(FIGURES, &[&report.as_str(), &from, &to, &shop.live.then(|| test_share(report))]).await?;
    Ok(rows
        .iter()
        .map(|row| Row {
            day: row.get("day"),
            dimension: row.get("dimension"),
            currency: row.get("currency"),
            label: String::new(),
            count: row.get("count"),
            quantity: row.get("quantity"),
            amount: row.get("amount"),
        })
        .collect())
}

/// Loads the dimensions with the largest total quantity in the range, in descending order. `day` is set to `from`.
pub(crate) async fn largest(
    db: &Connection,
    shop: &Shop,
    report: ReportName,
    from: NaiveDate,
    to: NaiveDate,
    limit: i64,
) -> Result<Vec<Row>, Error> {
    let rows =
        db.query(LARGEST, &[&report.as_str(), &from, &to, &shop.live.then(|| test_share(report)), &limit]).await?;
    Ok(rows
        .iter()
        .map(|row| Row {
            day: from,
            dimension: row.get("dimension"),
            currency: row.get("currency"),
            label: row.get("label"),
            count: row.get("count"),
            quantity: row.get("quantity"),
            amount: row.get("amount"),
        })
        .collect())
}
