//! SQL for card holds.

use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Connection, Error, Transaction};
use domain::PaymentId;
use uuid::Uuid;

use super::model::Hold;
use crate::model::ask_again_after;

database::statements! {
    ALLOW_HOLD = "UPDATE payments SET may_hold = true WHERE id = $1";
    OPEN_HOLD = "UPDATE payments
         SET held = amount, hold_expires_at = $2, capture_at = $2::timestamptz - interval '1 day', processing = false
         WHERE id = $1";
    SAVE_HOLD = "UPDATE payments SET held = $2::numeric, capture_at = CASE WHEN $3 THEN least(capture_at, now()) ELSE capture_at END,
             next_attempt_at = CASE WHEN $2::numeric = 0 AND lease IS NULL THEN now() ELSE next_attempt_at END
         WHERE id = $1";
    LEASE_HOLD = "UPDATE payments SET lease = $2, next_attempt_at = now() + $3::float8 * interval '1 second' WHERE id = $1";
    /// Without a webhook, the hourly read finds what staff did at the provider.
    RESCHEDULE_HOLD = "UPDATE payments SET lease = NULL, attempts = $2::int, next_attempt_at = CASE
             WHEN held = 0 OR refund_requested_by IS NOT NULL OR capture_at <= now() THEN now() + $3::float8 * interval '1 second'
             ELSE least(capture_at, now() + CASE $2::int WHEN 0 THEN interval '1 hour' ELSE interval '5 minutes' END) END
         WHERE id = $1 AND status = 'authorized'";
    /// Twenty attempts at a release take over a minute.
    HOLDS_AT_RISK = "SELECT string_agg(format('%s: %s', order_number, cause), '; ') FROM (
             SELECT order_number, CASE failure_code WHEN 'CAPTURE_REFUSED' THEN provider || ' refused the capture, so the hold is lost'
                 ELSE 'the hold is lost' END AS cause
             FROM payments WHERE held > 0 AND status = 'failed'
                 AND (test AND (SELECT live FROM shop_mode)) IS NOT TRUE
             UNION ALL SELECT order_number, provider || CASE WHEN provider <> ALL($1) THEN ' is not connected'
                 WHEN held = 0 THEN ' has not confirmed the release' ELSE ' has not confirmed the capture' END
             FROM payments WHERE status = 'authorized'
                 AND (provider <> ALL($1) OR held = 0 AND attempts >= 20 OR capture_at < now() - interval '5 minutes')
             LIMIT 3) AS found";
}

/// Lets the page of a new payment hold a card.
pub(crate) async fn allow(tx: &Transaction, id: PaymentId) -> Result<(), Error> {
    tx.execute(ALLOW_HOLD, &[&id]).await.map(drop)
}

/// Stores the hold of a locked payment that was just authorised.
pub(crate) async fn open(tx: &Transaction, id: PaymentId, expires_at: DateTime<Utc>) -> Result<(), Error> {
    tx.execute(OPEN_HOLD, &[&id, &expires_at]).await.map(drop)
}

/// Builds the command that saves a changed hold.
pub(crate) fn save(id: PaymentId, hold: Hold) -> Command<'static> {
    Command::new(SAVE_HOLD).with(id).with(hold.amount.decimal()).with(hold.is_due)
}

/// Leases a locked payment for a call that follows the commit.
pub(super) async fn lease(tx: &Transaction, id: PaymentId, lease_time: Duration) -> Result<(), Error> {
    tx.execute(LEASE_HOLD, &[&id, &Uuid::new_v4(), &lease_time.as_secs_f64()]).await.map(drop)
}

/// Releases the lease of a hold that is still open, and schedules its next call after `attempts` inconclusive ones.
pub(super) async fn reschedule(tx: &Transaction, id: PaymentId, attempts: u32) -> Result<(), Error> {
    let pause_s = ask_again_after(attempts).as_secs_f64();
    tx.execute(RESCHEDULE_HOLD, &[&id, &attempts.cast_signed(), &pause_s]).await.map(drop)
}

/// Describes up to three holds that are lost, or that none of these providers captures or releases.
pub(super) async fn at_risk(db: &Connection, providers: &[&str]) -> Result<Option<String>, Error> {
    Ok(db.query_one(HOLDS_AT_RISK, &[&providers]).await?.get(0))
}
