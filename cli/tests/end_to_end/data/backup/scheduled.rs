//! Backups that nobody starts by hand: on a schedule, and before an upgrade.

use std::cell::Cell;
use std::fs;
use std::process::Command;

use futures_util::future::{join, join_all};
use serde_json::{Value, json};
use service::Role;
use testkit::{ObjectStorage, eventually, reserve_ports};

use super::{SOON, TempFolder, assert_refused, buy, succeeded};
use crate::support::{Client, Shop, Transport, oracle};

/// Waits until the state of backups meets a condition, and returns it.
pub async fn status_when(admin: &Client, is_met: impl Fn(&Value) -> bool) -> Value {
    eventually(SOON, || async {
        let query =
            "{ backupStatus { lastName lastSuccessAt nextAt encrypted failure recoverableFrom recoverableUntil continuousFailure } }";
        let status = admin.graphql(query, json!({})).await["backupStatus"].take();
        if is_met(&status) { Ok(status) } else { Err(status.to_string()) }
    })
    .await
}

pub fn files(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("list the folder");
    let mut names = Vec::from_iter(entries.map(|it| it.expect("an entry").file_name().to_string_lossy().into_owned()));
    names.sort();
    names
}

pub fn tool(program: &str, arguments: &[&str]) -> String {
    succeeded(&Command::new(program).args(arguments).output().expect(program))
}

#[tokio::test]
async fn s3_and_an_age_tool_key_restore_a_shop_that_was_lost_under_load() {
    let (s3, folder, port) =
        (ObjectStorage::start().await, TempFolder::with_secret(), reserve_ports().start.to_string());
    let (bucket, key) = (s3.url("backups"), folder.file("key.txt"));
    tool("age-keygen", &["-o", &key]);
    let public = tool("age-keygen", &["-y", &key]);
    let prost = |arguments: &[&str], settings: &[(&str, &str)]| {
        folder.command(arguments).envs(s3.environment()).envs(settings.iter().copied()).output().expect("run prost")
    };
    let settings = [
        ("BACKUP_TO", bucket.as_str()),
        ("BACKUP_AGE_RECIPIENT", &public),
        ("BACKUP_EVERY_S", "1"),
        ("BACKUP_KEEP", "1"),
    ];
    succeeded(&prost(&["up", "--detach", "--no-seed", "--port", &port], &settings));
    assert!(fs::metadata(folder.file("data/before-upgrade")).is_err(), "a new shop needs no backup");
    let client = Client::new(format!("http://127.0.0.1:{port}"));
    let admin = client.signed_in(Role::Admin);
    super::secrets::store(&admin, &format!("http://127.0.0.1:{port}")).await;
    let product = admin.create_product("Sencha", "6.00", 9000).await;
    let first = status_when(&admin, |status| status["lastName"].is_string()).await;
    let is_backed_up = Cell::new(false);
    let keep_buying = async || {
        while !is_backed_up.get() {
            let shopper = client.signed_in(Role::User);
            shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
        }
    };
    let backed_up_order = Box::pin(async {
        let (order, now) = (buy(&client.signed_in(Role::User), &product).await, chrono::Utc::now().to_rfc3339());
        status_when(&admin, |status| status["lastSuccessAt"].as_str() > Some(now.as_str())).await;
        is_backed_up.set(true);
        order
    });
    let (order, _) = join(backed_up_order, join_all((0..3).map(|_| Box::pin(keep_buying())))).await;
    let (encrypted, opened) = (folder.file("shop.zip.age"), folder.file("shop.zip"));
    succeeded(&prost(&["backup", &encrypted], &settings));
    tool("age", &["-d", "-i", &key, "-o", &opened, &encrypted]);
    succeeded(&folder.prost(&["restore", &opened, "--check"]));
    succeeded(&folder.prost(&["reset", "--yes"]));

    let listed = succeeded(&prost(&["restore", &bucket, "--list"], &[]));
    assert!(!listed.contains(first["lastName"].as_str().expect("a name")), "{listed}");
    assert_refused(&prost(&["restore", &bucket], &[]), "Add --identity");
    assert!(succeeded(&prost(&["restore", &bucket, "--identity", &key], &[])).contains("To resume backups"));
    succeeded(&prost(&["up", "--detach", "--port", &port], &settings));
    // The first client still has connections to the deleted shop.
    let client = Client::new(format!("http://127.0.0.1:{port}"));
    let admin = client.signed_in(Role::Admin);
    assert_eq!(admin.order(&order).await["status"], "CONFIRMED");
    buy(&client.signed_in(Role::User), &product).await;
    folder.assert_consistent().await;
    super::secrets::assert_readable(&folder);

    // The restored shop could be a copy, so it leaves the original's backups alone.
    status_when(&admin, |status| status["lastName"].is_string()).await;
    assert_refused(&prost(&["restore", &bucket, "--check"], &[]), listed.lines().next().expect("a backup"));
}

#[tokio::test]
async fn one_replica_backs_up_and_neither_a_restart_nor_a_failure_displaces_the_file() {
    let (shop, folder) = (Shop::in_one_process(Transport::Postgres).await, TempFolder::new());
    let (admin, owner) = (shop.client().signed_in(Role::Admin), shop.database.owner().await);
    let (backups, log) = (folder.file("backups"), folder.file("log"));
    let scheduler = || {
        let log = fs::File::options().create(true).append(true).open(&log).expect("open the log");
        let mut command = tokio::process::Command::from(shop.command(&["backup", "--schedule"]));
        command.envs([("BACKUP_TO", backups.as_str()), ("BACKUP_KEEP", "1"), ("RUST_LOG", "info")]);
        command.stderr(log).kill_on_drop(true).spawn().expect("start prost")
    };
    let until_zero = async |count: &str| {
        eventually(SOON, || async {
            if oracle::count(&owner, count).await == 0 { Ok(()) } else { Err(count.to_owned()) }
        })
        .await;
    };
    let polling = "SELECT count(*) FROM pg_stat_activity
        WHERE datname = current_database() AND application_name NOT LIKE 'prost-%' AND pid <> pg_backend_pid() AND query ~ 'backup_schedule'";

    let replicas = [scheduler(), scheduler()];
    let first = status_when(&admin, |status| status["lastName"].is_string()).await;
    until_zero(polling).await;
    drop(replicas);
    assert_eq!(fs::read_to_string(&log).expect("read the log").matches("backed up the shop").count(), 1);

    owner.batch_execute("UPDATE users.backup_schedule SET failures = 1").await.expect("mark the row");
    let restarted = scheduler();
    until_zero("SELECT failures::bigint FROM users.backup_schedule").await;
    drop(restarted);
    until_zero(polling).await;
    assert_eq!(status_when(&admin, |_| true).await, first);

    let break_backups =
        "UPDATE users.backup_schedule SET due_at = now(); ALTER TABLE cart.schema_migrations RENAME checksum TO x";
    owner.batch_execute(break_backups).await.expect("make a backup due, and fail halfway");
    let _failing = scheduler();
    status_when(&admin, |status| status["failure"].is_string()).await;
    assert_eq!(json!(files(&backups)), json!([first["lastName"]]));
    assert!(shop.run(&["restore", &backups, "--check"]).contains("is intact"));
}

/// Takes a stopped shop back by one migration, and starts it.
pub fn assert_backup_before_upgrade(folder: &TempFolder, port: u16) {
    let up = || folder.prost(&["up", "--detach", "--port", &port.to_string()]);
    let backups = folder.file("data/before-upgrade");
    succeeded(&folder.prost(&["migrate", "down", "--service", "users", "--allow-data-loss"]));
    fs::write(&backups, "").expect("no start has created this folder yet");
    assert_refused(&up(), "Nothing was migrated");
    fs::remove_file(&backups).expect("make way");
    succeeded(&up());
    assert!(succeeded(&folder.prost(&["restore", &backups, "--check"])).contains("is intact"));
}
