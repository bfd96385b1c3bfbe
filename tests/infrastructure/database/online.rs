//! Migrations beside running services: concurrent index builds, batched backfills and short lock waits.

use std::time::Duration;

use database::migrate::{MigrateError, Step, up};
use testkit::{TestDatabase, eventually};
use tokio_postgres::Client;

use crate::database::migrations::{of, versions};

const TABLES: (&str, &str, &str) = (
    "tables",
    "CREATE TABLE a (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), n integer);
     INSERT INTO a SELECT lpad(to_hex(n), 32, '0')::uuid, n FROM generate_series(0, 4000) AS n;
     CREATE TABLE b (id uuid PRIMARY KEY)",
    "",
);
const INDEX: &str = "-- online: indexes\nCREATE INDEX IF NOT EXISTS a_n ON a (n);\n";
const WRITE: &str = "INSERT INTO users.a (n) VALUES (1)";
const VALID_INDEX: &str = "pg_index WHERE indexrelid = to_regclass('users.a_n') AND indisvalid";

/// Returns a database with `TABLES`, and a connection that has `statement` in an open transaction.
async fn busy_with(statement: &str) -> (TestDatabase, Client) {
    let db = TestDatabase::empty().await;
    let service = db.owner().await;
    up(&service, &[of("users", &[TABLES])]).await.expect("up");
    service.batch_execute(&format!("BEGIN; {statement}")).await.expect("begin");
    (db, service)
}

async fn upgrade(db: &TestDatabase, script: &str) -> Result<Vec<Step>, MigrateError> {
    up(&db.owner().await, &[of("users", &[TABLES, ("next", script, "")])]).await
}

async fn count(client: &Client, rows: &str) -> i64 {
    client.query_one(&format!("SELECT count(*) FROM {rows}"), &[]).await.expect("count").get(0)
}

/// Waits until another session of the database meets `condition`, and returns its process id.
async fn session(client: &Client, condition: &str) -> i32 {
    let sql = format!(
        "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() AND {condition}"
    );
    eventually(Duration::from_secs(30), || async {
        let rows = client.query(&sql, &[]).await.expect("list sessions");
        rows.first().map(|row| row.get::<_, i32>(0)).ok_or_else(|| format!("no session has {condition}"))
    })
    .await
}

/// Starts an upgrade, and ends its session once it waits for `event`.
async fn interrupt(db: &TestDatabase, script: &str, event: &str) {
    let kill = async {
        let other = db.owner().await;
        let pid = session(&other, &format!("wait_event = '{event}'")).await;
        other.execute("SELECT pg_terminate_backend($1)", &[&pid]).await.expect("terminate");
    };
    let (result, ()) = tokio::join!(upgrade(db, script), kill);
    result.expect_err("interrupted");
}

#[tokio::test]
async fn an_index_build_blocks_no_write_and_does_not_deadlock_with_a_second_deploy() {
    let (db, service) = busy_with(WRITE).await;
    let write = async {
        let other = db.owner().await;
        session(&other, "wait_event = 'virtualxid'").await;
        session(&other, "query LIKE '%advisory_lock%'").await;
        other.batch_execute(&format!("SET lock_timeout = 1; {WRITE}")).await.expect("no lock is in the way");
        service.batch_execute("COMMIT").await.expect("commit");
    };
    let (first, second, ()) = tokio::join!(upgrade(&db, INDEX), upgrade(&db, INDEX), write);
    assert_eq!(first.expect("up").len() + second.expect("up").len(), 1);
    assert_eq!(count(&service, VALID_INDEX).await, 1);
}

#[tokio::test]
async fn an_interrupted_index_build_is_repeated() {
    let (db, service) = busy_with(WRITE).await;
    interrupt(&db, INDEX, "virtualxid").await;
    service.batch_execute("COMMIT").await.expect("commit");
    assert_eq!(count(&service, "pg_index WHERE NOT indisvalid").await, 1);
    upgrade(&db, INDEX).await.expect("up");
    assert_eq!(count(&service, VALID_INDEX).await, 1);
}

#[tokio::test]
async fn a_failed_index_migration_leaves_no_index() {
    let (db, service) = busy_with(WRITE).await;
    service.batch_execute("COMMIT").await.expect("commit");
    let script = format!("{INDEX}CREATE UNIQUE INDEX IF NOT EXISTS a_n_once ON a (n);");
    let error = upgrade(&db, &script).await.expect_err("1 occurs twice");
    assert!(error.to_string().contains("could not create unique index"), "{error}");
    assert_eq!(count(&service, "pg_indexes WHERE indexname IN ('a_n', 'a_n_once')").await, 0);
}

#[tokio::test]
async fn an_interrupted_backfill_keeps_its_batches_and_the_next_deploy_completes_it() {
    let script = "-- online: batches of a by id\nINSERT INTO b SELECT id FROM a ON CONFLICT DO NOTHING;\nANALYZE b;\n";
    let (db, service) = busy_with("INSERT INTO users.b SELECT id FROM users.a WHERE n = 2000").await;
    interrupt(&db, script, "transactionid").await;
    service.batch_execute("ROLLBACK").await.expect("roll back");
    assert_eq!(count(&service, "users.b").await, 2000);
    assert_eq!(versions(&service, &of("users", &[TABLES, ("next", script, "")])).await, [1]);

    upgrade(&db, script).await.expect("up");
    assert_eq!(count(&service, "users.b").await, 4001);
    assert_eq!(count(&service, "pg_stats WHERE tablename = 'b'").await, 1, "the rest of the script ran");
}

#[tokio::test]
async fn a_migration_waits_for_a_vacuum_without_blocking_writes() {
    let (db, vacuum) = busy_with("LOCK users.a IN SHARE UPDATE EXCLUSIVE MODE").await;
    let write = async {
        let other = db.owner().await;
        session(&other, "wait_event = 'relation' AND query LIKE '%SHARE UPDATE EXCLUSIVE%'").await;
        other.batch_execute(&format!("SET lock_timeout = 1; {WRITE}")).await.expect("no lock is in the way");
        vacuum.batch_execute("COMMIT").await.expect("commit");
    };
    let (applied, ()) = tokio::join!(upgrade(&db, "ALTER TABLE a ADD x integer"), write);
    assert_eq!(applied.expect("up").len(), 1);
}

#[tokio::test]
async fn a_malformed_online_migration_is_refused_even_in_a_new_schema() {
    let db = TestDatabase::empty().await;
    for script in [
        "-- online: index\nCREATE INDEX IF NOT EXISTS a_n ON a (n);",
        "-- online: indexes\nCREATE INDEX a_n ON a (n);",
        "-- online: indexes\nCREATE INDEX IF NOT EXISTS a_n ON a (n); DELETE FROM a;",
        "-- online: batches of a by id\nUPDATE a SET n = 1;",
    ] {
        assert!(matches!(upgrade(&db, script).await, Err(MigrateError::BadMethod(_))), "{script}");
    }
}
