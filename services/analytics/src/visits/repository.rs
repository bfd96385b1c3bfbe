//! SQL for visits and missing paths.

use std::collections::HashSet;

use analytics_client::visits::{MissingPath, VisitBatch, VisitSource, VisitorDay, VisitorReport, VisitorSource};
use chrono::NaiveDate;
use database::{Connection, Row, Transaction};
use serde_json::json;
use service::Error;
use shop_settings::Shop;

use crate::reports::Range;

database::statements! {
    LOCK_VISITS: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('analytics.visits')::bigint)";
    SOURCES_OF_DAY = "SELECT source FROM visits WHERE day = $1";
    ADD_VISITS = "WITH counted AS (SELECT * FROM jsonb_to_recordset($2) AS given (source jsonb, visits bigint, order_ids uuid[])),
        old_visits AS (DELETE FROM visits WHERE day < $1::date - 731),
        old_orders AS (DELETE FROM visit_orders WHERE order_id = ANY (ARRAY(
            SELECT order_id FROM visit_orders WHERE day < $1::date - 731 ORDER BY day LIMIT 1000))),
        orders AS (INSERT INTO visit_orders (order_id, day, source) SELECT unnest(order_ids), $1, source FROM counted
            ON CONFLICT DO NOTHING)
        INSERT INTO visits AS known (day, source, visits) SELECT $1, source, sum(visits) FROM counted GROUP BY source
        ON CONFLICT (day, source) DO UPDATE SET visits = known.visits + excluded.visits";
    ADD_MISSING_PATHS = "INSERT INTO missing_paths AS known (path, requests)
        SELECT path, sum(requests) FROM jsonb_to_recordset($1) AS given (path text, requests bigint) GROUP BY path
        ON CONFLICT (path) DO UPDATE SET requests = known.requests + excluded.requests, last_requested_at = now()";
    /// Also keeps the latest, so that a new path can become one of the most requested.
    TRIM_MISSING_PATHS = "DELETE FROM missing_paths WHERE last_requested_at < now() - interval '90 days' OR path NOT IN (
        (SELECT path FROM missing_paths ORDER BY requests DESC LIMIT 500)
        UNION (SELECT path FROM missing_paths ORDER BY last_requested_at DESC LIMIT 500))";
    MISSING_PATHS = "SELECT path, requests, last_requested_at FROM missing_paths
        WHERE last_requested_at >= now() - interval '90 days' ORDER BY requests DESC, last_requested_at DESC";
    /// A live shop (`$3`) leaves test orders out.
    VISITOR_REPORT = "WITH counted AS (
            SELECT day, source, visits, 0 AS orders FROM visits WHERE day BETWEEN $1 AND $2
            UNION ALL
            SELECT day, source, 0, 1 FROM visit_orders WHERE day BETWEEN $1 AND $2 AND (
                SELECT state -> 'sale' IS NOT NULL AND NOT ($3 AND state -> 'test' IS NOT NULL)
                   AND state -> 'cancelled_at' IS NULL AND state -> 'refunded_in_full' IS NULL FROM facts
                WHERE generation = (SELECT shown FROM generations) AND id = order_id))
        SELECT day, NULL AS source, sum(visits)::bigint AS visits, sum(orders) AS orders FROM counted GROUP BY day
        UNION ALL
        (SELECT NULL, source, sum(visits)::bigint, sum(orders) FROM counted GROUP BY source ORDER BY 3 DESC, 2 LIMIT $4)
        ORDER BY day, visits DESC, source";
}

/// Blocks other batches until the transaction ends, and returns a day's sources.
pub async fn lock_sources(tx: &Transaction, day: NaiveDate) -> Result<HashSet<VisitSource>, Error> {
    tx.execute(LOCK_VISITS, &[]).await?;
    tx.query(SOURCES_OF_DAY, &[&day]).await?.iter().map(source).collect()
}

/// Adds a batch. Deletes visits after two years, and keeps at most 1,000 missing paths.
pub async fn add(tx: &Transaction, day: NaiveDate, batch: &VisitBatch) -> Result<(), Error> {
    tx.execute(ADD_VISITS, &[&day, &json!(batch.sources)]).await?;
    if !batch.missing_paths.is_empty() {
        tx.execute(ADD_MISSING_PATHS, &[&json!(batch.missing_paths)]).await?;
        tx.execute(TRIM_MISSING_PATHS, &[]).await?;
    }
    Ok(())
}

/// Sums the visits of a period, and their orders that are still sold.
pub(crate) async fn report(db: &Connection, shop: &Shop, range: Range) -> Result<VisitorReport, Error> {
    let mut report = VisitorReport::default();
    for row in db.query(VISITOR_REPORT, &[&range.from, &range.to, &shop.live, &range.limit]).await? {
        let (visits, orders) = (row.get("visits"), row.get("orders"));
        match row.get("day") {
            Some(day) => report.days.push(VisitorDay { day, visits, orders }),
            None => report.sources.push(VisitorSource { source: source(&row)?, visits, orders }),
        }
    }
    Ok(report)
}

/// Lists the missing paths, most requested first.
pub async fn missing_paths(db: &Connection) -> Result<Vec<MissingPath>, Error> {
    let path = |row: &Row| MissingPath {
        path: row.get("path"),
        requests: row.get("requests"),
        last_requested_at: row.get("last_requested_at"),
    };
    Ok(db.query(MISSING_PATHS, &[]).await?.iter().map(path).collect())
}

fn source(row: &Row) -> Result<VisitSource, Error> {
    json::from_value(row.get("source")).map_err(Error::internal)
}
