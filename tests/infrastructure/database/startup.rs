//! The startup check of a service's schema.

use database::lifecycle::*;
use database::migrate::{Migration, Migrations};
use database::startup::{StartupError, check};
use testkit::{TestDatabase, foundation_with};

const USERS: Table = table("users", Reverted, Impersonal, Unaffected);

fn migrations() -> Migrations {
    foundation_with("users", "users", "CREATE TABLE users (id integer)")
}

#[tokio::test]
async fn a_complete_or_newer_schema_passes() {
    let db = TestDatabase::new(&[migrations()]).await;
    check(&db.database("users", "users"), &migrations(), &[USERS]).await.expect("complete");
    let older = foundation_with("users", "users", "");
    check(&db.database("users", "users"), &older, &[]).await.expect("newer migrations are no error");
}

#[tokio::test]
async fn a_missing_table_is_named() {
    let db = TestDatabase::new(&[migrations()]).await;
    let error = check(&db.database("users", "users"), &migrations(), &[USERS, Table { name: "sessions", ..USERS }])
        .await
        .expect_err("lacks");
    assert!(matches!(&error, StartupError::MissingTables { tables, .. } if *tables == ["sessions"]), "{error}");
    assert!(error.to_string().contains("prost migrate up"), "{error}");
}

#[tokio::test]
async fn a_table_without_privileges_counts_as_missing() {
    let db = TestDatabase::new(&[migrations()]).await;
    db.owner().await.batch_execute("REVOKE ALL ON users.users FROM prost_users").await.expect("revoke");
    let error = check(&db.database("users", "users"), &migrations(), &[USERS]).await.expect_err("denied");
    assert!(matches!(&error, StartupError::MissingTables { tables, .. } if *tables == ["users"]), "{error}");
}

#[tokio::test]
async fn a_missing_migration_is_named() {
    let db = TestDatabase::new(&[migrations()]).await;
    let mut list = migrations().list().to_vec();
    list.push(Migration::new(3, "sessions", "", ""));
    let newer = Migrations::checked("users", "users", list).expect("numbered");
    let error = check(&db.database("users", "users"), &newer, &[USERS]).await.expect_err("lacks");
    assert!(matches!(&error, StartupError::MissingMigrations { versions, .. } if *versions == ["0003_sessions"]));
}

#[tokio::test]
async fn an_unmigrated_database_is_reported() {
    let other = TestDatabase::empty().await;
    let error = check(&other.database("users", "users"), &migrations(), &[USERS]).await.expect_err("no schema");
    assert!(matches!(&error, StartupError::WrongSchema { found, .. } if found.is_empty()), "{error}");
    assert!(error.to_string().contains("prost migrate up"), "{error}");
}

#[tokio::test]
async fn a_foreign_schema_is_refused() {
    let db = TestDatabase::new(&[migrations(), foundation_with("cart", "cart", "")]).await;
    let error = check(&db.database("users", "cart"), &migrations(), &[]).await.expect_err("not its own");
    assert!(matches!(error, StartupError::WrongSchema { .. }), "{error}");
}

#[tokio::test]
async fn an_unreachable_server_is_reported_with_the_reason() {
    let db = TestDatabase::new(&[migrations()]).await;
    let proxy = testkit::FaultProxy::of_url(db.owner_url()).await;
    proxy.cut();
    let error = check(&db.database_through(&proxy, "users", "users"), &migrations(), &[]).await.expect_err("away");
    assert!(matches!(error, StartupError::Database(_)), "{error}");
    let unknown = check(&db.database("nobody", "users"), &migrations(), &[]).await.expect_err("no such role");
    assert!(unknown.to_string().contains("role \"prost_nobody\" does not exist"), "{unknown}");
}
