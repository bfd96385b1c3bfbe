//! The connection with which a test watches the outboxes and idempotency records of its database.
//!
//! A new connection has to load the definitions of all partitions, and these queries take far longer to plan than to run.
//! So a database keeps one observer, which plans them once.

use events::topology::{QUEUES, Queue};
use tokio::sync::OnceCell;
use tokio_postgres::{Client, Statement};

pub(crate) struct Observer {
    pub client: Client,
    unsent: OnceCell<Statement>,
    unapplied: OnceCell<Statement>,
}

impl Observer {
    pub async fn new(owner: Client) -> Observer {
        owner.batch_execute("SET plan_cache_mode = force_generic_plan").await.expect("set the plan mode");
        Observer { client: owner, unsent: OnceCell::new(), unapplied: OnceCell::new() }
    }

    /// Describes each outbox that has unsent events.
    pub async fn unsent(&self) -> Vec<String> {
        let statement = self.unsent.get_or_init(|| self.prepare_unsent()).await;
        let rows = self.client.query(statement, &[]).await.expect("count the outboxes");
        rows.iter().map(|row| row.get(0)).collect()
    }

    async fn prepare_unsent(&self) -> Statement {
        let describe = |schema: &String| {
            format!(
                "SELECT format('{schema}.outbox: %s unsent (%s)', count(*), max(last_error))
                 FROM {schema}.outbox WHERE failed_at IS NULL HAVING count(*) > 0"
            )
        };
        let parts: Vec<String> = self.schemas().await.iter().map(describe).collect();
        self.client.prepare(&parts.join(" UNION ALL ")).await.expect("prepare the count")
    }

    /// Counts, per queue of these services, the published events that its service has not applied.
    pub async fn unapplied(&self, consumers: &[&str]) -> Vec<(&'static Queue, i64)> {
        let statement = self.unapplied.get_or_init(|| self.prepare_unapplied()).await;
        let mut missing = Vec::new();
        for queue in QUEUES.iter().filter(|queue| consumers.contains(&queue.service)) {
            let exchange = queue.exchange.name();
            let rows = self.client.query(statement, &[&queue.service, &exchange]).await.expect("compare the records");
            let bound = rows.iter().filter(|row| queue.is_bound(exchange, row.get("routing_key")));
            missing.push((queue, bound.map(|row| row.get::<_, i64>("missing")).sum()));
        }
        missing
    }

    async fn prepare_unapplied(&self) -> Statement {
        let schemas = self.schemas().await;
        let union = |columns: &str, table: &str| {
            schemas
                .iter()
                .map(|schema| format!("SELECT {columns} FROM {schema}.{table}"))
                .collect::<Vec<_>>()
                .join(" UNION ALL ")
        };
        let sql = format!(
            "SELECT routing_key, count(*) AS missing
             FROM ({}) event
             WHERE exchange = $2
               AND NOT EXISTS (SELECT 1 FROM ({}) failed WHERE failed.event_id = event.event_id)
               AND NOT EXISTS (SELECT 1 FROM ({}) record
                               WHERE record.event_id = event.event_id AND record.service_name = $1)
             GROUP BY routing_key",
            union("event_id, exchange, routing_key", "events"),
            union("event_id", "outbox"),
            union("event_id, service_name", "idempotency_records"),
        );
        self.client.prepare(&sql).await.expect("prepare the comparison")
    }

    /// Returns the schemas of services, which all have an outbox, events and idempotency records.
    async fn schemas(&self) -> Vec<String> {
        let sql = "SELECT relnamespace::regnamespace::text FROM pg_class WHERE relname = 'outbox' ORDER BY 1";
        let rows = self.client.query(sql, &[]).await.expect("list the schemas");
        assert!(!rows.is_empty(), "no schema has an outbox, so there are no services");
        rows.iter().map(|row| row.get(0)).collect()
    }
}
