//! Database state of the shop, as one fingerprint per table.

use std::collections::BTreeMap;
use std::time::Duration;

use testkit::eventually;
use tokio_postgres::{Client, Statement};

use super::World;
use crate::support::oracle;

const TIMEOUT: Duration = Duration::from_secs(60);

/// Counts unfinished work: unsent or unhandled messages, open provider calls, invoices to issue,
/// and refund checks, except those that keep waiting for a stalled refund. A balance that is paid later is no work.
const UNFINISHED: &str = "SELECT
    (SELECT count(*) FROM messaging.messages m JOIN messaging.queues q ON q.id = m.queue_id WHERE NOT q.transient)
  + (SELECT count(*) FROM messaging.delayed_messages)
  + (SELECT count(*) FROM catalog.imports WHERE status IN ('previewing', 'importing'))
  + (SELECT count(*) FROM payments.payments
     WHERE (status IN ('pending', 'authorized') AND NOT (in_account AND next_attempt_at = 'infinity')) OR needs_review)
  + (SELECT count(*) FROM payments.refunds WHERE status = 'pending' AND next_attempt_at < now() + interval '1 hour')
  + (SELECT count(*) FROM orders.invoices_due)
  + (SELECT count(*) FROM orders.delivery_reports)
  + (SELECT count(*) FROM orders.stock_reports)
  + (SELECT count(*) FROM orders.labels WHERE due_at < now() + interval '1 hour')
  + (SELECT count(*) FROM catalog.stock_backfill)
  + (SELECT count(*) FROM catalog.changed_bundles)
  + (SELECT count(*) FROM orders.sale_checks WHERE attempts < 3)
  + (SELECT count(*) FROM (
         SELECT failed_at FROM catalog.outbox UNION ALL SELECT failed_at FROM cart.outbox
         UNION ALL SELECT failed_at FROM orders.outbox UNION ALL SELECT failed_at FROM payments.outbox) o
     WHERE failed_at IS NULL)";

/// Tables that may change on their own: the gateway's own short-lived queues, the counts of failed logins and wrong
/// codes, refund checks, webhook deliveries, calls of apps, and reports, which may be built anew in the background.
/// Customer records, read models and group members follow other tables; a change by staff shows in the audit log.
const VOLATILE: [&str; 27] = [
    "cart.app_calls",
    "cart.customer_tags",
    "cart.customer_tag_feed",
    "catalog.customer_group_members",
    "catalog.price_indexes",
    "catalog.indexed_prices",
    "users.user_changes",
    "orders.user_feed",
    "orders.customers",
    "orders.customer_users",
    "orders.customer_changes",
    "orders.customer_events",
    "orders.disputed_orders",
    "orders.tag_changes",
    "messaging.queues",
    "messaging.bindings",
    "users.login_failures",
    "cart.wrong_codes",
    "payments.gift_card_attempts",
    "payments.provider_polls",
    "payments.unshipped_orders",
    "orders.sale_checks",
    "public.facts",
    "public.generations",
    "public.reports",
    "public.webhook_messages",
    "public.webhook_deliveries",
];

/// Count and hash of each table.
#[derive(Debug, PartialEq, Eq)]
pub struct State(BTreeMap<String, String>);

impl State {
    /// Reads the state of all databases once all work in progress has finished.
    pub async fn when_idle(world: &World) -> State {
        until_idle(world).await;
        State::now(world).await
    }

    /// Reads the current state of all databases.
    pub async fn now(world: &World) -> State {
        let mut tables = BTreeMap::new();
        for (name, database) in [("prost", &world.database), ("analytics", &world.analytics)] {
            for row in database.query(&world.fingerprints[name], &[]).await.expect("read the fingerprints") {
                tables.insert(format!("{name}: {}", row.get::<_, String>(0)), row.get(1));
            }
        }
        State(tables)
    }

    /// Reads the state again, and returns a failure message if `requests` changed it. Reading is slow, so call this
    /// once after a whole series of requests.
    pub async fn unexpected_changes(&self, world: &World, requests: &str) -> Option<String> {
        let now = State::now(world).await;
        let changed = now.changed(self);
        (!changed.is_empty()).then(|| format!("{requests} changed {changed:?}"))
    }

    /// The tables that differ.
    pub fn changed(&self, since: &State) -> Vec<&str> {
        self.0
            .iter()
            .filter(|(table, print)| since.0.get(*table) != Some(print))
            .map(|(table, _)| table.as_str())
            .collect()
    }
}

/// Waits until all work in progress has finished.
pub async fn until_idle(world: &World) {
    eventually(TIMEOUT, || async {
        match oracle::count(&world.database, UNFINISHED).await {
            0 => Ok(()),
            messages => Err(format!("{messages} messages, charges and refunds are under way")),
        }
    })
    .await;
}

/// Detects writes by the rows' transaction ids, which is much quicker than reading a [`State`].
pub struct RowVersions([Statement; 2]);

impl RowVersions {
    pub async fn prepare(world: &World) -> RowVersions {
        let version = "t.xmin::text::bigint";
        RowVersions([sums(&world.database, version).await, sums(&world.analytics, version).await])
    }

    /// Returns a value per table that changes with every write to it.
    pub async fn read(&self, world: &World) -> Vec<BTreeMap<String, String>> {
        let mut versions = Vec::new();
        for (database, statement) in [&world.database, &world.analytics].into_iter().zip(&self.0) {
            let rows = database.query(statement, &[]).await.expect("read the row versions");
            versions.push(rows.iter().map(|row| (row.get(0), row.get(1))).collect());
        }
        versions
    }
}

/// Prepares the query for the fingerprints of a database, which is slow to plan.
pub async fn fingerprint(database: &Client) -> Statement {
    sums(database, "hashtextextended(t::text, 0)").await
}

/// Prepares a query for each table's row count, and its sum of an expression over the row `t`.
async fn sums(database: &Client, expression: &str) -> Statement {
    let sql = "SELECT n.nspname || '.' || c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
               WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition
                 AND n.nspname NOT LIKE 'pg\\_%' AND n.nspname <> 'information_schema' ORDER BY 1";
    let rows = database.query(sql, &[]).await.expect("list the tables");
    let tables = rows.iter().map(|row| row.get::<_, String>(0)).filter(|table| !VOLATILE.contains(&table.as_str()));
    let print =
        |table: String| format!("SELECT '{table}', count(*) || ' ' || coalesce(sum({expression}), 0) FROM {table} t");
    let query = tables.map(print).collect::<Vec<_>>().join(" UNION ALL ");
    // A parallel plan would start processes for each read, and each of them opens every table.
    database.batch_execute("SET max_parallel_workers_per_gather = 0").await.expect("turn off parallel queries");
    database.prepare(&query).await.expect("prepare the fingerprints")
}
