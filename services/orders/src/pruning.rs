//! Orders that the shop need not keep any longer go, with their lines, sagas and timelines; products is told, whose holds go
//! with them. They are found by [`crate::reconciliation`], so none goes while money is owed for it.

use database::{Connection, Row, outbox};
use events::{Draft, OrderDeleted, OrderId};

use crate::{Orders, SERVICE};

/// For so long nothing has happened to an order that goes, nor to its payment: a refund may take a month to come back.
pub(crate) const QUIET_DAYS: i32 = 30;

database::statements! {
    /// It takes both locks of a saga's step, or leaves the order for the next time.
    PRUNE = "DELETE FROM orders WHERE id = ANY (ARRAY(
            SELECT o.id FROM saga_states s JOIN orders o ON o.id = s.order_id
            WHERE o.id = ANY ($1) AND o.status IN ('SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')
              AND o.created_at < now() - make_interval(days => $2) AND o.updated_at < now() - make_interval(days => $3)
            FOR UPDATE OF s, o SKIP LOCKED))
        RETURNING id, version, saga_correlation_id, status IN ('SHIPPED', 'DELIVERED') AS was_shipped";
}

impl Orders {
    /// Of these orders, whose money is settled, deletes those that are over and older than [`crate::OrdersConfig::kept_days`].
    /// Returns how many.
    pub async fn prune(&self, settled: Vec<OrderId>) -> Result<usize, database::Error> {
        match self.config.kept_days {
            Some(days) if !settled.is_empty() => {
                self.database.write(move |tx| Box::pin(prune(tx, settled, days))).await
            }
            Some(_) | None => Ok(0),
        }
    }
}

async fn prune(tx: &Connection, settled: Vec<OrderId>, kept_days: i32) -> Result<usize, database::Error> {
    let deleted: Vec<Draft> = tx.query(PRUNE, &[&settled, &kept_days, &QUIET_DAYS]).await?.iter().map(draft).collect();
    outbox::record(tx, &deleted).await?;
    Ok(deleted.len())
}

fn draft(order: &Row) -> Draft {
    let event = OrderDeleted { order_id: order.get("id"), was_shipped: order.get("was_shipped") };
    Draft::new(&event, order.get::<_, i64>("version") + 1, order.get("saga_correlation_id"), SERVICE)
}
