//! Deletion of old checkouts and abandoned carts.
//!
//! The orders service keeps the record of what was ordered. Once a checkout has finished, its snapshot (with the
//! address), its cart and its mirrored stock reservation only take up space. Cart ids are random, so inserts touch the
//! whole index, which should therefore stay small.

use database::OldRows;

use crate::carts::Carts;

/// Number of abandoned carts deleted per statement.
const BATCH: i64 = 500;

database::statements! {
    /// Skips pending checkouts. Keeps a cart that was reopened or that belongs to another order.
    PRUNE_CHECKOUTS = concat!("WITH page AS MATERIALIZED (
            SELECT id, status = 'started' AS waits FROM saga_states
            WHERE id > $1 AND id < ", database::first_id_days_ago!("$2"), "
            ORDER BY id LIMIT 1000),
        decided AS (
            DELETE FROM saga_states USING page WHERE saga_states.id = page.id AND status <> 'started'
            RETURNING cart_id, order_id),
        ordered AS (
            DELETE FROM carts USING decided
            WHERE carts.id = decided.cart_id AND carts.order_id = decided.order_id AND carts.status = 'ordered')
        SELECT (SELECT id FROM page ORDER BY id DESC LIMIT 1) AS last,
               (SELECT id FROM page WHERE waits ORDER BY id LIMIT 1) AS waits,
               (SELECT count(*) FROM decided) AS done");
    PRUNE_ABANDONED = "DELETE FROM carts WHERE id = ANY(ARRAY(
            SELECT id FROM carts WHERE status = 'abandoned' AND abandoned_at < now() - make_interval(days => $1)
            ORDER BY abandoned_at LIMIT $2 FOR UPDATE SKIP LOCKED))";
}

/// Creates the pruning job for checkouts that started more than `kept_days` days ago.
pub(crate) fn checkouts(kept_days: i32) -> OldRows {
    OldRows::new(PRUNE_CHECKOUTS, kept_days)
}

impl Carts {
    /// Deletes old finished checkouts, each with its cart if that was ordered. Returns the number of checkouts deleted.
    pub async fn prune_checkouts(&self) -> Result<i64, service::Error> {
        self.old_checkouts.scan(&self.database).await
    }

    /// Deletes carts that were abandoned more than `kept_days` days ago, and returns their number.
    pub async fn prune_abandoned(&self) -> Result<u64, service::Error> {
        let (days, mut pruned) = (self.config.kept_days, 0);
        loop {
            let prune = self.database.write_statement(move |db| {
                Box::pin(async move { db.execute(PRUNE_ABANDONED, &[&days, &BATCH]).await })
            });
            let batch = prune.await?;
            pruned += batch;
            if batch < BATCH.unsigned_abs() {
                return Ok(pruned);
            }
        }
    }
}
