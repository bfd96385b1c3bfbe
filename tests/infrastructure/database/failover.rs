//! Waiting for a lost server.

use std::time::Duration;

use database::{Database, Error, Login, PoolLimits};
use testkit::{FaultProxy, TestDatabase, eventually, foundation_with};
use tokio::task::JoinSet;
use tokio::time::timeout;

const LIMIT: Duration = Duration::from_secs(30);
const FOREVER: Duration = Duration::from_secs(3_600);

async fn pool(failover_wait: Duration) -> (TestDatabase, FaultProxy, Database) {
    let db = TestDatabase::new(&[foundation_with("users", "users", "CREATE TABLE things (id integer UNIQUE)")]).await;
    let proxy = FaultProxy::of_url(db.owner_url()).await;
    let login = Login::of_service(&proxy.rewrite(db.owner_url()), "users", "users");
    let limits = PoolLimits { max: 4, warm: 0, wait: LIMIT, failover_wait, ..PoolLimits::default() };
    (db, proxy, Database::connect(&login, &limits).expect("a valid URL"))
}

async fn lose_server(proxy: &FaultProxy, database: &Database) {
    let connection = database.read().await.expect("connect");
    proxy.cut();
    connection.query("SELECT 1", &[]).await.expect_err("the connection is cut");
}

async fn fails(database: &Database) {
    let error = timeout(LIMIT, database.read()).await.expect("a bounded wait").err().expect("no server");
    assert!(error.is_unavailable(), "{error}");
}

#[tokio::test]
async fn a_write_waits_for_the_server_and_a_health_check_does_not() {
    let (_db, proxy, database) = pool(FOREVER).await;
    lose_server(&proxy, &database).await;
    let before = proxy.connections();
    let write = database.write(|tx| Box::pin(async { tx.execute("INSERT INTO things VALUES (1)", &[]).await }));
    let recover = async {
        eventually(LIMIT, || async {
            (proxy.connections() > before + 2).then_some(()).ok_or_else(|| "no reconnect".to_owned())
        })
        .await;
        assert!(timeout(LIMIT, database.read_now()).await.expect("no wait").is_err());
        proxy.pass();
    };
    assert_eq!(tokio::join!(write, recover).0.expect("written"), 1);
}

#[tokio::test]
async fn a_long_outage_fails_without_waiting_again() {
    let (_db, proxy, database) = pool(Duration::from_millis(500)).await;
    lose_server(&proxy, &database).await;
    fails(&database).await;
    let before = proxy.connections();
    fails(&database).await;
    // The proxy may count the first caller's last attempt late.
    assert!(proxy.connections() <= before + 2);
    proxy.pass();
    database.read().await.expect("the server is back");
}

#[tokio::test]
async fn nobody_waits_for_a_server_that_was_never_reached() {
    let (_db, proxy, database) = pool(FOREVER).await;
    proxy.cut();
    fails(&database).await;
}

#[tokio::test]
async fn at_most_a_thousand_callers_wait() {
    let (_db, proxy, database) = pool(FOREVER).await;
    lose_server(&proxy, &database).await;
    let mut callers = JoinSet::new();
    for _ in 0..1_001 {
        let database = database.clone();
        callers.spawn(async move { database.read().await.map(drop) });
    }
    let first = timeout(LIMIT, callers.join_next()).await.expect("one caller is refused");
    assert!(matches!(first, Some(Ok(Err(Error::Pool(_))))), "{first:?}");
    proxy.pass();
    assert!(callers.join_all().await.iter().all(Result::is_ok));
}
