//! Order retention: deletes expired orders with their items, sagas and timelines, and publishes `OrderDeleted` so that
//! the products service deletes their stock reservations. Candidates come from [`crate::accounting::reconciliation`], so an order
//! is never deleted while money is outstanding. Its sale, refunds and invoices stay in the books.

use database::{Row, Transaction, outbox};
use domain::OrderId;
use events::{Draft, OrderDeleted};

use crate::{Orders, SERVICE};

/// Days that an order and its payment must be unchanged before deletion. A refund can take a month to be returned.
pub(crate) const QUIET_DAYS: i32 = 30;

database::statements! {
    /// Takes the same two locks as a saga step, and skips locked orders until the next run. A refund's reason is free
    /// text, so it goes with the order.
    PRUNE = "WITH deleted AS (DELETE FROM orders WHERE id = ANY (ARRAY(
            SELECT o.id FROM saga_states s JOIN orders o ON o.id = s.order_id
            WHERE o.id = ANY ($1) AND o.status IN ('SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')
              AND o.created_at < now() - make_interval(days => $2) AND o.updated_at < now() - make_interval(days => $3)
              AND NOT EXISTS (SELECT FROM returns WHERE order_id = o.id AND status NOT IN ('DECLINED', 'CLOSED'))
              AND o.balance_due IS NULL AND NOT EXISTS (SELECT FROM sale_checks WHERE order_id = o.id)
              AND NOT EXISTS (SELECT FROM invoices_due WHERE order_id = o.id)
            FOR UPDATE OF s, o SKIP LOCKED))
            RETURNING id, version, saga_correlation_id, status IN ('SHIPPED', 'DELIVERED') AS was_shipped),
        erased AS (UPDATE order_refunds SET reason = NULL WHERE order_id = ANY (ARRAY(SELECT id FROM deleted))),
        queued AS (INSERT INTO erasures_due (on_request, order_id) SELECT false, id FROM deleted ON CONFLICT DO NOTHING)
        SELECT id, version, saga_correlation_id, was_shipped FROM deleted";
}

impl Orders {
    /// Deletes those of the `settled` orders that are finished and older than [`crate::OrdersConfig::kept_days`].
    /// Returns the number deleted.
    pub async fn prune(&self, settled: Vec<OrderId>) -> Result<usize, database::Error> {
        match self.config.kept_days {
            Some(days) if !settled.is_empty() => {
                self.database.write(move |tx| Box::pin(prune(tx, settled, days))).await
            }
            Some(_) | None => Ok(0),
        }
    }
}

async fn prune(tx: &Transaction, settled: Vec<OrderId>, kept_days: i32) -> Result<usize, database::Error> {
    let deleted: Vec<Draft> = tx.query(PRUNE, &[&settled, &kept_days, &QUIET_DAYS]).await?.iter().map(draft).collect();
    outbox::record(tx, &deleted).await?;
    Ok(deleted.len())
}

fn draft(order: &Row) -> Draft {
    let event = OrderDeleted { order_id: order.get("id"), was_shipped: order.get("was_shipped") };
    Draft::new(&event, order.get::<_, i64>("version") + 1, order.get("saga_correlation_id"), SERVICE)
}
