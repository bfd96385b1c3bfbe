//! SQL for the queue of orders that must be compared with their payments.

use database::{Connection, Transaction};
use domain::OrderId;

database::statements! {
    /// The lease is also the delay until the next check: 2 s, doubling up to 30 s.
    LEASE_CHECKS = "WITH due AS (
            SELECT order_id FROM sale_checks WHERE due_at <= now() ORDER BY due_at LIMIT $1 FOR UPDATE SKIP LOCKED)
        UPDATE sale_checks c
        SET attempts = c.attempts + 1, due_at = now() + least(2 << least(c.attempts, 8), 30) * interval '1 second'
        FROM due WHERE c.order_id = due.order_id
        RETURNING c.order_id, c.attempts";
    CHECK_BACKLOG = "SELECT coalesce(min(due_at) <= now(), false) AS is_due,
               coalesce(extract(epoch FROM now() - min(created_at)), 0)::float8 AS oldest_age_s,
               coalesce((SELECT min(due_at) FROM stock_reports) <= now(), false) OR EXISTS (
                   SELECT FROM stock_moves m WHERE NOT EXISTS (SELECT FROM stock_reports WHERE order_id = m.order_id))
                   AS has_stock_reports
        FROM sale_checks";
}

/// A leased row of `sale_checks`.
pub(super) struct Check {
    pub order_id: OrderId,
    /// Number of checks since the last reason for one, including this one.
    pub attempts: i32,
}

/// The state of the whole queue.
pub(super) struct Backlog {
    pub is_due: bool,
    pub oldest_age_s: f64,
    /// Whether a row of `stock_reports` is due or missing. That queue shares this poll.
    pub has_stock_reports: bool,
}

/// Leases up to `limit` due checks.
pub(super) async fn lease(tx: &Transaction, limit: i64) -> Result<Vec<Check>, database::Error> {
    let rows = tx.query(LEASE_CHECKS, &[&limit]).await?;
    Ok(rows.iter().map(|row| Check { order_id: row.get("order_id"), attempts: row.get("attempts") }).collect())
}

pub(super) async fn backlog(db: &Connection) -> Result<Backlog, database::Error> {
    let row = db.query_one(CHECK_BACKLOG, &[]).await?;
    Ok(Backlog {
        is_due: row.get("is_due"),
        oldest_age_s: row.get("oldest_age_s"),
        has_stock_reports: row.get("has_stock_reports"),
    })
}
