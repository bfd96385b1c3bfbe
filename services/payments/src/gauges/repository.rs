//! SQL for the metrics of open payments and refunds.

use database::{Connection, Error};

use crate::model::{RETURNED_ELSEWHERE, STALLED_AFTER};

database::statements! {
    OPEN = "SELECT count(*) FILTER (WHERE attempts = 0 AND NOT is_awaited) AS pending,
            count(*) FILTER (WHERE attempts > 0) AS unknown, count(*) FILTER (WHERE is_awaited) AS awaited,
            coalesce(extract(epoch FROM now() - min(created_at) FILTER (WHERE NOT is_awaited)), 0)::float8
                AS oldest_age_s
        FROM (SELECT attempts, created_at, attempts = 0 AND (provider = 'manual' OR processing OR payment_url IS NOT NULL) AS is_awaited
              FROM payments WHERE status = 'pending') AS open";
    /// The refund of a bank transfer waits for staff, and is counted as due instead.
    OLDEST_REFUND = "SELECT coalesce(extract(epoch FROM now() - min(created_at)), 0)::float8 AS age_s
        FROM refunds
        WHERE status = 'pending' AND (SELECT provider FROM payments WHERE id = refunds.payment_id) <> 'manual'";
    STALLED_REFUNDS = "SELECT count(*) FROM refunds
        WHERE status = 'pending' AND origin = 'shop' AND attempts >= $1::bigint AND coalesce(provider_ref, $2) = $2";
    OPEN_DISPUTES = "SELECT count(*) FROM disputes WHERE status IN ('inquiry', 'open')";
    OUT_OF_REACH = "SELECT provider, count(*) FROM (
            SELECT provider FROM payments WHERE status IN ('pending', 'authorized')
            UNION ALL
            SELECT payments.provider FROM refunds JOIN payments ON payments.id = refunds.payment_id
            WHERE refunds.status = 'pending') AS open
        WHERE provider <> ALL($1) AND provider <> 'manual' GROUP BY provider ORDER BY provider";
}

/// Number and age of open payments.
pub(super) struct Open {
    /// Payments awaiting or in their first attempt.
    pub pending: i64,
    /// Payments whose outcome is unknown after at least one attempt.
    pub unknown: i64,
    /// Payments that wait for the shopper. They count neither as pending nor for the age.
    pub awaited: i64,
    /// Age of the oldest open payment in seconds; 0 if there is none.
    pub oldest_age_s: f64,
}

/// Counts open payments, using the index of due payments.
pub(super) async fn open(db: &Connection) -> Result<Open, Error> {
    let row = db.query_one(OPEN, &[]).await?;
    Ok(Open {
        pending: row.get("pending"),
        unknown: row.get("unknown"),
        awaited: row.get("awaited"),
        oldest_age_s: row.get("oldest_age_s"),
    })
}

/// Returns the age of the oldest pending refund in seconds; 0 if there is none.
pub(super) async fn oldest_refund(db: &Connection) -> Result<f64, Error> {
    Ok(db.query_one(OLDEST_REFUND, &[]).await?.get("age_s"))
}

/// Counts the refunds for which [`crate::model::Refund::is_stalled`] holds.
pub(super) async fn stalled_refunds(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(STALLED_REFUNDS, &[&i64::from(STALLED_AFTER), &RETURNED_ELSEWHERE]).await?.get("count"))
}

/// Counts undecided disputes.
pub(super) async fn open_disputes(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(OPEN_DISPUTES, &[]).await?.get("count"))
}

/// Counts open charges and refunds by provider, for providers not in `providers`.
pub(super) async fn out_of_reach(db: &Connection, providers: &[&str]) -> Result<Vec<(String, i64)>, Error> {
    let rows = db.query(OUT_OF_REACH, &[&providers]).await?;
    Ok(rows.iter().map(|row| (row.get("provider"), row.get("count"))).collect())
}
