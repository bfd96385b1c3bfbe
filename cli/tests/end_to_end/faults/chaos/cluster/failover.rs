//! Failover scenario: the PostgreSQL primary is killed, and its synchronous standby is promoted.
//!
//! The services are not restarted. They find the new primary through a URL that names both servers.
//! No request may fail, with a process per service or with one for all.

use std::time::Duration;

use testkit::{PrivatePostgres, connect};

use super::deployment::{ANALYTICS, Deployment, MAIN};
use super::load::Load;
use crate::faults::crash::{LOCK_CHECKOUTS, blocked_checkout};
use crate::support::shop::SERVICES;

/// Stands for the time that a failover manager needs to notice the loss.
const DETECTION: Duration = Duration::from_secs(3);

pub async fn run() {
    Box::pin(fail_over(&SERVICES, "Failover to a synchronous standby, with a process per service")).await;
    Box::pin(fail_over(&["all"], "Failover to a synchronous standby, in one process")).await;
}

async fn fail_over(processes: &[&str], title: &str) {
    let primary = PrivatePostgres::start().await;
    let standby = primary.synchronous_standby().await;
    let mut shop = Deployment::on(&primary).await;
    for (variable, database) in [("DATABASE_URL", MAIN), ("ANALYTICS_DATABASE_URL", ANALYTICS)] {
        let (first, second) = (primary.url(database), standby.url(database));
        let (login_and_host, _) = first.rsplit_once('/').expect("a database");
        let (_, host_and_database) = second.split_once('@').expect("a login");
        shop.set(variable, &format!("{login_and_host},{host_and_database}?target_session_attrs=read-write"));
    }
    shop.open_as(processes).await;

    let load = Load::start(&shop).await;
    load.confirms(60).await;
    let owner = connect(&primary.url(MAIN)).await;
    owner.batch_execute(LOCK_CHECKOUTS).await.expect("lock the checkouts");
    blocked_checkout(&connect(&primary.url(MAIN)).await).await;
    load.note("killing the primary during a checkout");
    primary.kill();
    tokio::time::sleep(DETECTION).await;
    let probe = shop.client().download("/readyz").await;
    assert_eq!(probe.status(), 503, "the shop does not depend on the killed server");
    let promoted = connect(&standby.url("postgres")).await.query_one("SELECT pg_promote()", &[]).await;
    assert!(promoted.expect("promote the standby").get::<_, bool>(0), "the promotion timed out");
    load.note("promoted the standby");
    load.confirms(60).await;
    shop.ready().await;
    let failures = load.finish(&shop, title).await;
    assert!(failures.is_empty(), "{failures:#?}");
}
