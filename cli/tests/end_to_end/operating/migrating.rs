//! The output of `prost migrate up`.

use std::process::Stdio;

use tokio::io::{AsyncBufReadExt, BufReader};

use crate::support::{Shop, Transport};

/// The advisory lock that a migrating process holds.
const DEPLOY_LOCK: i64 = 0x70726f7374;

#[tokio::test]
async fn a_long_migration_reports_how_many_are_left() {
    let shop = Shop::unmigrated(Transport::Postgres).await;
    let owner = shop.database.owner().await;
    owner.execute("SELECT pg_advisory_lock($1)", &[&DEPLOY_LOCK]).await.expect("hold up the migration");
    let mut command = tokio::process::Command::from(shop.command(&["migrate", "up"]));
    command.env("DATABASE_ROLE_PREFIX", "prost");
    let mut child = command.stdout(Stdio::null()).stderr(Stdio::piped()).kill_on_drop(true).spawn().expect("run prost");
    let mut lines = BufReader::new(child.stderr.take().expect("piped")).lines();
    let report = loop {
        let line = lines.next_line().await.expect("read stderr").expect("it ended without a report");
        if line.contains("migrations left after") {
            break line;
        }
    };
    let left: usize = report.rsplit(' ').next().and_then(|left| left.parse().ok()).expect("a number");
    assert!(left > 100, "{report}");

    owner.execute("SELECT pg_advisory_unlock($1)", &[&DEPLOY_LOCK]).await.expect("let it go on");
    while lines.next_line().await.expect("read stderr").is_some() {}
    assert!(child.wait().await.expect("wait for prost").success());
}
