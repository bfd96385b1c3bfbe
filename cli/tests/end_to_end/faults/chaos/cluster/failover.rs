//! Failover scenario: the PostgreSQL primary is killed, and its synchronous standby is promoted.
//!
//! The services are not restarted. They find the new primary through a URL that names both servers.

use std::time::Duration;

use testkit::{PrivatePostgres, connect};

use super::deployment::{ANALYTICS, Deployment, MAIN};
use super::load::Load;

/// Stands for the time that a failover manager needs to notice the loss.
const DETECTION: Duration = Duration::from_secs(3);

pub async fn run() {
    let primary = PrivatePostgres::start().await;
    let standby = primary.synchronous_standby().await;
    let mut shop = Deployment::on(&primary).await;
    for (variable, database) in [("DATABASE_URL", MAIN), ("ANALYTICS_DATABASE_URL", ANALYTICS)] {
        let (first, second) = (primary.url(database), standby.url(database));
        let (login_and_host, _) = first.rsplit_once('/').expect("a database");
        let (_, host_and_database) = second.split_once('@').expect("a login");
        shop.set(variable, &format!("{login_and_host},{host_and_database}?target_session_attrs=read-write"));
    }
    shop.open().await;

    let load = Load::start(&shop).await;
    load.confirms(60).await;
    load.note("killing the primary");
    primary.kill();
    tokio::time::sleep(DETECTION).await;
    let promoted = connect(&standby.url("postgres")).await.query_one("SELECT pg_promote()", &[]).await;
    assert!(promoted.expect("promote the standby").get::<_, bool>(0), "the promotion timed out");
    load.note("promoted the standby");
    load.confirms(60).await;
    shop.ready().await;
    let failures = load.finish(&shop, "Failover to a synchronous PostgreSQL standby").await;
    assert!(!failures.is_empty(), "no request failed, so the shop did not depend on the killed server");
}
