//! Reuse of test databases. A new one costs two checkpoints and several hundred files, and starts with empty caches.
//!
//! A test holds its database by an advisory lock, which ends with its connection. The database's comment is the SQL that
//! gives it the template's rows again. One without that comment is not reused.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use tokio_postgres::Client;

use crate::test_database::{connect, with_database};

/// Less than the age at which the sweep drops a database.
const MAX_AGE: Duration = Duration::from_secs(30 * 60);

/// Changes with the schema, its privileges, the planner's statistics and the database's settings.
const FINGERPRINT: &str = "SELECT concat(count(*), ' ', sum(xmin::text::bigint)) FROM (
    SELECT xmin FROM pg_class UNION ALL SELECT xmin FROM pg_attribute UNION ALL SELECT xmin FROM pg_proc
    UNION ALL SELECT xmin FROM pg_namespace UNION ALL SELECT xmin FROM pg_trigger UNION ALL SELECT xmin FROM pg_constraint
    UNION ALL SELECT xmin FROM pg_statistic UNION ALL SELECT xmin FROM pg_database WHERE datname = current_database()
    UNION ALL SELECT s.xmin FROM pg_db_role_setting s JOIN pg_database d ON d.oid = setdatabase
        WHERE datname = current_database()) AS rows";

const USED_TABLES: &str = "SELECT oid::regclass::text FROM pg_class
    WHERE relkind = 'r' AND oid >= 16384 AND pg_relation_size(oid) > 0";

/// Takes a free database whose name ends with `suffix`, and resets it. Returns its name and the connection that did so.
pub(crate) async fn take(maintenance: &Client, maintenance_url: &str, suffix: &str) -> Option<(String, Client)> {
    let oldest = (SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970") - MAX_AGE).as_millis();
    let free = "SELECT name, reset FROM (
            SELECT datname::text AS name, shobj_description(oid, 'pg_database') AS reset FROM pg_database
            WHERE datname LIKE 'test%' || $1 AND datname > $2 OFFSET 0) AS copies
        WHERE CASE WHEN reset LIKE 'DO $reset$%' THEN pg_try_advisory_lock(hashtextextended(name, 0)) END LIMIT 1";
    loop {
        let row = maintenance.query_opt(free, &[&suffix, &format!("test_{oldest:012x}")]).await.expect("find one")?;
        let name: String = row.get("name");
        let others = "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = $1";
        maintenance.execute(others, &[&name]).await.expect("end the previous test's connections");
        if let Ok((owner, connection)) =
            tokio_postgres::connect(&with_database(maintenance_url, &name), tokio_postgres::NoTls).await
        {
            tokio::spawn(connection);
            if owner.batch_execute(row.get("reset")).await.is_ok() {
                return Some((name, owner));
            }
        }
        maintenance.batch_execute(&format!("DROP DATABASE IF EXISTS {name} WITH (FORCE)")).await.expect("drop it");
    }
}

/// Takes a new copy of a template, and lets later tests reuse it.
pub(crate) async fn offer(maintenance: &Client, url: &str, name: &str) -> Client {
    maintenance.execute("SELECT pg_advisory_lock(hashtextextended($1, 0))", &[&name]).await.expect("take it");
    let owner = connect(url).await;
    let column = async |sql: &str| -> Vec<String> {
        owner.query(sql, &[]).await.expect("read the template").iter().map(|row| row.get(0)).collect()
    };
    let mut restore = column(
        "SELECT format('PERFORM setval(%L, %s, %L);', format('%I.%I', schemaname, sequencename),
        coalesce(last_value, start_value), last_value IS NOT NULL) FROM pg_sequences",
    )
    .await;
    for table in column(USED_TABLES).await {
        restore.extend(
            column(&format!(
                "SELECT format('INSERT INTO {table} OVERRIDING SYSTEM VALUE SELECT * FROM unnest(%L::{table}[]);',
            coalesce(array_agg(whole_row), '{{}}')) FROM {table} whole_row"
            ))
            .await,
        );
    }
    let reset = format!(
        "DO $reset$ DECLARE used text; BEGIN
            ASSERT ({FINGERPRINT}) = '{}';
            SET LOCAL session_replication_role = replica;
            FOR used IN {USED_TABLES} LOOP EXECUTE 'DELETE FROM ' || used; END LOOP;
            {}
        END $reset$",
        column(FINGERPRINT).await[0],
        restore.concat()
    );
    owner.batch_execute(&format!("COMMENT ON DATABASE {name} IS $comment${reset}$comment$")).await.expect("offer it");
    owner
}
