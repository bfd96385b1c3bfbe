//! Limits and lifetimes of a service's connections.

use std::time::Duration;

use database::{Database, Error, Login, PoolLimits};
use testkit::{FaultProxy, TestDatabase, eventually, foundation_with};
use tokio::net::{TcpSocket, TcpStream};

const LIMIT: Duration = Duration::from_secs(10);

fn limits() -> PoolLimits {
    PoolLimits { max: 2, warm: 0, wait: Duration::from_millis(100), ..PoolLimits::default() }
}

async fn users() -> TestDatabase {
    TestDatabase::new(&[foundation_with("users", "users", "CREATE TABLE things (id integer UNIQUE)")]).await
}

async fn backend(database: &Database) -> i32 {
    let row = database.read().await.expect("connect").query_one("SELECT pg_backend_pid() AS pid", &[]).await;
    row.expect("query").get("pid")
}

#[tokio::test]
async fn every_connection_has_the_role_schema_and_limits() {
    let db = users().await;
    let sql = "SELECT current_user::text AS role, current_schema()::text AS schema,
                      current_setting('statement_timeout') AS statement, current_setting('application_name') AS name,
                      current_setting('idle_in_transaction_session_timeout') AS idle";
    let database = db.database("users", "users");
    let row = database.read().await.expect("connect").query_one(sql, &[]).await.expect("query");
    assert_eq!(row.get::<_, String>("role"), "prost_users");
    assert_eq!(row.get::<_, String>("schema"), "users");
    assert_eq!(row.get::<_, String>("statement"), "30s");
    assert_eq!(row.get::<_, String>("idle"), "20s");
    assert_eq!(row.get::<_, String>("name"), "prost-users");
}

#[tokio::test]
async fn the_pool_limits_connections_and_the_wait_for_one() {
    let db = users().await;
    let database = db.database_with("users", "users", &limits());
    let (left, right) = (database.read().await.expect("first"), database.read().await.expect("second"));
    let refusal = database.read().await.err().expect("the limit is two");
    assert!(matches!(refusal, Error::Pool(_)) && refusal.is_unavailable(), "{refusal}");
    drop(left);
    let again = database.read().await.expect("one came back");
    assert_eq!(database.pool_status().0, 2);
    drop((right, again));
}

#[tokio::test]
async fn connections_are_reused() {
    let db = users().await;
    let database = db.database_with("users", "users", &limits());
    assert_eq!(backend(&database).await, backend(&database).await);
}

#[tokio::test]
async fn some_connections_are_kept_warm() {
    let db = users().await;
    let database = db.database_with("users", "users", &PoolLimits { max: 5, warm: 3, ..limits() });
    eventually(LIMIT, || async {
        let (open, idle, _) = database.pool_status();
        if (open, idle) == (3, 3) { Ok(()) } else { Err(format!("{open} open, {idle} idle")) }
    })
    .await;
}

#[tokio::test]
async fn a_connection_past_its_lifetime_is_replaced() {
    let db = users().await;
    let database = db.database_with("users", "users", &PoolLimits { lifetime: Duration::from_millis(50), ..limits() });
    let first = backend(&database).await;
    eventually(LIMIT, || async {
        if backend(&database).await == first { Err("still the first connection".to_owned()) } else { Ok(()) }
    })
    .await;
}

#[tokio::test]
async fn idle_connections_are_closed_down_to_the_warm_ones() {
    let db = users().await;
    let database = db.database_with(
        "users",
        "users",
        &PoolLimits { max: 4, warm: 1, idle_time: Duration::from_millis(50), ..limits() },
    );
    let held = futures_util::future::join_all((0..4).map(|_| database.read())).await;
    assert!(held.iter().all(Result::is_ok));
    drop(held);
    eventually(LIMIT, || async {
        match database.pool_status().0 {
            1 => Ok(()),
            open => Err(format!("{open} open")),
        }
    })
    .await;
}

#[tokio::test]
async fn connections_close_when_the_pool_is_dropped() {
    let db = users().await;
    let database = db.database_with("users", "users", &PoolLimits { warm: 2, ..limits() });
    backend(&database).await;
    drop(database);
    let owner = db.owner().await;
    eventually(LIMIT, || async {
        let sql = "SELECT count(*) AS open FROM pg_stat_activity
                   WHERE datname = current_database() AND application_name = 'prost-users'";
        match owner.query_one(sql, &[]).await.expect("count").get::<_, i64>("open") {
            0 => Ok(()),
            open => Err(format!("{open} open")),
        }
    })
    .await;
}

#[tokio::test]
async fn the_pool_reconnects_after_a_server_outage() {
    let db = users().await;
    let proxy = FaultProxy::of_url(db.owner_url()).await;
    let database = db.database_through(&proxy, "users", "users");
    backend(&database).await;
    proxy.cut();
    eventually(LIMIT, || async {
        let error = async { database.read().await?.query_one("SELECT 1", &[]).await }.await.err();
        let error = error.ok_or_else(|| "still connected".to_owned())?;
        assert!(error.is_unavailable(), "{error}");
        Ok(())
    })
    .await;
    proxy.pass();
    eventually(LIMIT, || async {
        async { database.read().await?.query_one("SELECT 1", &[]).await }.await.map_err(|error| error.to_string())
    })
    .await;
}

/// Simulates a failover: the first host is down and does not even refuse connections.
#[tokio::test]
async fn an_unresponsive_host_leaves_time_to_try_the_next() {
    let db = users().await;
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind("127.0.0.1:0".parse().expect("an address")).expect("bind");
    let silent = socket.listen(0).expect("listen");
    let address = silent.local_addr().expect("bound");
    let _fills_its_queue = TcpStream::connect(address).await.expect("the only one");

    let hosts = format!("@{address},");
    let url = format!("{}?target_session_attrs=read-write", db.owner_url().replacen('@', &hosts, 1));
    let database = Database::connect(&Login::of_service(&url, "users", "users"), &limits()).expect("a well-formed URL");
    backend(&database).await;
}

#[tokio::test]
async fn after_one_connection_times_out_the_other_dead_ones_are_discarded() {
    let db = users().await;
    let proxy = FaultProxy::of_url(db.owner_url()).await;
    let login = database::Login::of_service(&proxy.rewrite(db.owner_url()), "users", "users");
    let limits = PoolLimits { max: 2, warm: 0, response_timeout: Duration::from_secs(4), ..PoolLimits::default() };
    let database = Database::connect(&login, &limits).expect("a well-formed URL");
    let (one, other) = (database.read().await.expect("connect"), database.read().await.expect("connect"));
    drop((one, other));
    proxy.half_open();
    // This takes the full response timeout: a dead connection cannot be distinguished from a slow one sooner.
    let error = database.read().await.expect("connected before").query_one("SELECT 1", &[]).await;
    assert!(matches!(error, Err(Error::TimedOut(_))), "{:?}", error.err());
    proxy.pass();
    backend(&database).await;
}

#[tokio::test]
async fn errors_include_the_servers_message() {
    let db = users().await;
    let database = db.database("users", "users");
    let connection = database.write_autocommit().await.expect("connect");
    let insert = "INSERT INTO things VALUES (1)";
    connection.execute(insert, &[]).await.expect("first");
    let error = connection.execute(insert, &[]).await.expect_err("unique");
    assert_eq!(error.constraint(), Some("things_id_key"));
    assert!(error.to_string().contains("23505"), "{error}");
    assert!(!error.is_unavailable() && !error.is_conflict());
    let cast = connection.query_one("SELECT 'text' AS word WHERE false", &[]).await.expect_err("no row");
    assert!(!cast.is_unavailable(), "{cast}");
}

#[tokio::test]
async fn a_statement_timeout_is_not_an_outage() {
    let db = users().await;
    let database = db.database("users", "users");
    let connection = database.write_autocommit().await.expect("connect");
    let sleep = "SET statement_timeout = '10ms'; SELECT pg_sleep(60)";
    let error = connection.batch_execute(sleep).await.expect_err("too long");
    assert!(error.is_overdue() && !error.is_unavailable(), "{error}");
    let pid: i32 = connection.query_one("SELECT pg_backend_pid() AS pid", &[]).await.expect("query").get("pid");
    db.owner().await.execute("SELECT pg_terminate_backend($1)", &[&pid]).await.expect("end the connection");
    let error = connection.batch_execute("SELECT 1").await.expect_err("the connection is ended");
    assert!(error.is_unavailable() && !error.is_overdue(), "{error}");
}

#[tokio::test]
async fn a_swallowed_error_fails_the_commit() {
    let db = users().await;
    let database = db.database("users", "users");
    let swallowed: Result<(), Error> = database
        .write(|tx| {
            Box::pin(async move {
                tx.batch_execute("INSERT INTO things VALUES (1)").await?;
                tx.batch_execute("INSERT INTO things VALUES (1)").await.expect_err("unique");
                Ok(())
            })
        })
        .await;
    let error = swallowed.expect_err("the transaction was aborted");
    assert!(error.to_string().contains("25P02"), "{error}");
    let kept: Result<(), Error> = database
        .write(|tx| {
            Box::pin(async move {
                tx.batch_execute("INSERT INTO things VALUES (2); SAVEPOINT attempt").await?;
                tx.batch_execute("INSERT INTO things VALUES (2)").await.expect_err("unique");
                tx.batch_execute("ROLLBACK TO attempt").await
            })
        })
        .await;
    kept.expect("the transaction is usable after rolling back to the savepoint");
    let row = db.owner().await.query_one("SELECT array_agg(id) AS ids FROM users.things", &[]).await.expect("read");
    assert_eq!(row.get::<_, Vec<i32>>("ids"), [2]);
}

#[tokio::test]
async fn a_panic_in_a_transaction_rolls_back_and_returns_an_error() {
    let db = users().await;
    let database = db.database_with("users", "users", &PoolLimits { max: 1, ..limits() });
    let result: Result<(), Error> = database
        .write(|tx| {
            Box::pin(async move {
                tx.batch_execute("INSERT INTO things VALUES (1)").await?;
                panic!("simulated bug")
            })
        })
        .await;
    assert!(matches!(result, Err(Error::Panicked)), "{result:?}");
    eventually(LIMIT, || async {
        let row = async { database.read().await?.query_one("SELECT count(*) AS rows FROM things", &[]).await }.await;
        let rows: i64 = row.map_err(|error| error.to_string())?.get("rows");
        if rows == 0 { Ok(()) } else { Err(format!("{rows} rows")) }
    })
    .await;
}

/// As after a failover: the old primary is a standby now, and its name leads to the new one.
#[tokio::test]
async fn a_read_only_connection_is_discarded() {
    let db = users().await;
    let owner = db.owner().await;
    let name: String = owner.query_one("SELECT current_database()::text", &[]).await.expect("query").get(0);
    let set = |value: &str| format!("ALTER DATABASE \"{name}\" SET default_transaction_read_only = {value}");
    owner.batch_execute(&set("on")).await.expect("no writing");
    let database = db.database_with("users", "users", &limits());
    let write =
        async || database.write(|tx| Box::pin(async { tx.execute("INSERT INTO things VALUES (1)", &[]).await })).await;
    let refused = write().await.expect_err("the server is read-only");
    assert!(refused.is_unavailable(), "{refused}");
    owner.batch_execute(&format!("SET default_transaction_read_only = off; {}", set("off"))).await.expect("writing");
    assert_eq!(write().await.expect("over a new connection"), 1);
}
