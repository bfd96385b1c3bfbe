//! Applies the shop's retention periods to imported orders. That of addresses starts with the import.

use database::OldRows;
use service::jobs::Jobs;

use crate::Orders;

/// The result for [`OldRows`]. An import can add old rows at any time, so each scan starts at the first id.
macro_rules! progress {
    () => {
        " SELECT (SELECT id FROM done ORDER BY id DESC LIMIT 1) AS last, repeat('0', 32)::uuid AS waits, (SELECT count(*) FROM done) AS done"
    };
}

database::statements! {
    FORGET_IMPORTED = concat!("WITH done AS (
        UPDATE imported_orders SET erased = 'addresses', record = without_erased(record, 'addresses') WHERE id = ANY (ARRAY(
            SELECT id FROM imported_orders WHERE id > $1 AND erased IS NULL AND imported_at < now() - make_interval(days => $2)
            ORDER BY id LIMIT 1000 FOR UPDATE SKIP LOCKED))
        RETURNING id)", progress!());
    PRUNE_IMPORTED = concat!("WITH done AS (DELETE FROM imported_orders WHERE id = ANY (ARRAY(
            SELECT id FROM imported_orders WHERE id > $1 AND id < ", database::first_id_days_ago!("$2"), "
            ORDER BY id LIMIT 1000 FOR UPDATE SKIP LOCKED))
        RETURNING id, user_id),
        queued AS (INSERT INTO customer_changes (user_id) SELECT DISTINCT user_id FROM done WHERE user_id IS NOT NULL)", progress!());
}

/// Erases old addresses and deletes expired orders, daily until shutdown.
pub async fn run_daily(service: &Orders, jobs: &Jobs) {
    let addresses = OldRows::new(FORGET_IMPORTED, service.config.addresses_kept_days);
    let prune = async {
        if let Some(days) = service.config.kept_days {
            jobs.scan_daily("delete imported orders", &OldRows::new(PRUNE_IMPORTED, days), &service.database).await;
        }
    };
    tokio::join!(jobs.scan_daily("forget imported addresses", &addresses, &service.database), prune);
}
