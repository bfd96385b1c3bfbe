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
    only_carts_own_settings_fill_a_cache(&shop, &owner).await;
}

async fn only_carts_own_settings_fill_a_cache(shop: &Shop, owner: &tokio_postgres::Client) {
    let cached = async |changes: &str| {
        owner.batch_execute(changes).await.expect(changes);
        shop.run(&["migrate", "up", "--service", "payments"]);
        let row =
            owner.query_one("SELECT settings ->> 'name', settings ->> 'live' FROM payments.shop_settings_cache", &[]);
        row.await.map(|row| [row.get::<_, String>(0), row.get(1)]).expect("a cache")
    };
    assert_eq!(crate::support::oracle::count(owner, "SELECT count(*) FROM cart.price_markets").await, 1);
    let named = r#"INSERT INTO cart.shop_settings (revision, settings) VALUES (7, '{"name": "Teahouse"}')"#;
    assert_eq!(cached(named).await, ["Teahouse", "false"]);
    // Release 0.5.0 goes live, and cart's database is then out of the command's reach.
    let live =
        "INSERT INTO payments.shop_mode (live) VALUES (true); ALTER TABLE cart.shop_settings RENAME TO elsewhere";
    assert_eq!(cached(live).await, ["Teahouse", "true"]);
}
