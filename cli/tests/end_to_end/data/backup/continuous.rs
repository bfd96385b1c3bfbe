//! Continuous backup: a lost server, an unreachable destination, earlier moments and broken pieces.

use std::cell::{Cell, RefCell};
use std::fs;
use std::time::Duration;

use chrono::{DateTime, Utc};
use futures_util::future::join;
use serde_json::{Value, json};
use servers::PostgresServer;
use service::Role;
use testkit::{FaultProxy, ObjectStorage, connect, eventually, reserve_ports};

use super::scheduled::{files, status_when, tool};
use super::{SOON, TempFolder, assert_refused, buy, succeeded};
use crate::data::images::{IMAGE, upload};
use crate::support::shop::kill_9;
use crate::support::{Client, oracle};

fn time(value: &Value) -> Option<DateTime<Utc>> {
    value.as_str()?.parse().ok()
}

/// Waits until the present moment is recoverable, and returns it.
pub async fn recoverable(admin: &Client) -> DateTime<Utc> {
    let now = Utc::now();
    status_when(admin, |it| time(&it["recoverableUntil"]) >= Some(now) && it["continuousFailure"].is_null()).await;
    now
}

pub fn postgres(folder: &TempFolder) -> PostgresServer {
    PostgresServer::new(folder.file("data/postgres"), "prost")
}

pub fn kill_shop(folder: &TempFolder) {
    let shop: Value = serde_json::from_slice(&fs::read(folder.file("data/shop.json")).expect("a shop")).expect("JSON");
    kill_9(shop["pid"].as_i64().expect("a process id"));
}

#[tokio::test]
async fn s3_and_an_age_tool_key_recover_a_killed_shop_after_an_outage_of_the_bucket() {
    let (s3, folder, port) =
        (ObjectStorage::start().await, TempFolder::with_secret(), reserve_ports().start.to_string());
    let (bucket, images, key, url) =
        (s3.url("backups"), s3.url("images"), folder.file("key.txt"), format!("http://127.0.0.1:{port}"));
    tool("age-keygen", &["-o", &key]);
    let public = tool("age-keygen", &["-y", &key]);
    let proxy = FaultProxy::of_url(&s3.environment()[0].1).await;
    let endpoint = format!("http://{}", proxy.address());
    let prost = async |arguments: &[&str], settings: &[(&str, &str)]| {
        let mut command = tokio::process::Command::from(folder.command(arguments));
        command.envs(s3.environment()).envs(settings.iter().copied()).output().await.expect("run prost")
    };
    let settings = [
        ("IMAGES_TO", images.as_str()),
        ("AWS_ENDPOINT_URL", &endpoint),
        ("BACKUP_TO", &bucket),
        ("BACKUP_AGE_RECIPIENT", &public),
        ("BACKUP_CONTINUOUS", "true"),
    ];
    succeeded(&prost(&["up", "--detach", "--no-seed", "--port", &port], &settings).await);
    let client = Client::new(url.clone());
    let admin = client.signed_in(Role::Admin);
    status_when(&admin, |status| status["recoverableFrom"].is_string() && status["lastName"].is_string()).await;
    super::secrets::store(&admin, &url).await;
    let (product, image) = (admin.create_product("Sencha", "6.00", 9000).await, upload(&admin).await);

    let (confirmed, is_over) = (RefCell::new(Vec::new()), Cell::new(false));
    let shopping = Box::pin(async {
        let mut pace = tokio::time::interval(Duration::from_millis(500));
        while !is_over.get() {
            pace.tick().await;
            let order = buy(&client.signed_in(Role::User), &product).await;
            confirmed.borrow_mut().push((Utc::now(), order));
        }
    });
    let outage = Box::pin(async {
        proxy.cut();
        status_when(&admin, |status| status["continuousFailure"].is_string()).await;
        let order = buy(&client.signed_in(Role::User), &product).await;
        confirmed.borrow_mut().push((Utc::now(), order));
        proxy.pass();
        recoverable(&admin).await;
        // The image is copied beside the first round.
        let until = recoverable(&admin).await;
        is_over.set(true);
        until
    });
    let (until, ()) = join(outage, shopping).await;
    kill_shop(&folder);
    postgres(&folder).kill().unwrap();
    succeeded(&folder.prost(&["reset", "--yes"]));

    let listed = succeeded(&prost(&["restore", &bucket, "--list"], &[]).await);
    assert_eq!(listed.matches("any moment").count(), 1, "a short outage leaves no gap: {listed}");
    assert_refused(&prost(&["restore", &bucket], &[]).await, "Add --identity");
    tool("age-keygen", &["-o", &folder.file("other.txt")]);
    assert_refused(&prost(&["restore", &bucket, "-i", &folder.file("other.txt")], &[]).await, "another key");
    succeeded(&prost(&["restore", &bucket, "--identity", &key], &[]).await);
    succeeded(&prost(&["up", "--detach", "--port", &port], &settings[1..]).await);
    let client = Client::new(url);
    let admin = client.signed_in(Role::Admin);
    for (_, order) in confirmed.into_inner().iter().filter(|(at, _)| *at <= until) {
        assert_eq!(admin.order(order).await["status"], "CONFIRMED");
    }
    assert_eq!(client.download(&image).await.bytes().await.unwrap(), IMAGE);
    buy(&client.signed_in(Role::User), &product).await;
    folder.assert_consistent().await;
    super::secrets::assert_readable(&folder);

    // The restored shop could be a copy, so the original's chain stays as it is.
    status_when(&admin, |status| status["recoverableFrom"].is_string()).await;
    assert!(succeeded(&prost(&["restore", &bucket, "--list"], &[]).await).ends_with(&listed));
}

#[tokio::test]
async fn an_earlier_moment_is_restored_and_a_broken_piece_is_named() {
    let (folder, port) = (TempFolder::with_secret(), reserve_ports().start.to_string());
    let backups = folder.file("backups");
    let up = |settings: &[(&str, &str)]| {
        let mut command = folder.command(&["up", "--detach", "--no-seed", "--port", &port]);
        command.envs([("BACKUP_TO", backups.as_str()), ("BACKUP_CONTINUOUS", "true")]);
        succeeded(&command.envs(settings.iter().copied()).output().unwrap());
        Client::new(format!("http://127.0.0.1:{port}")).signed_in(Role::Admin)
    };
    // No regular round then does the work of a shutdown or of a large upload.
    let seldom = [("BACKUP_UPLOAD_EVERY_S", "20")];
    let admin = up(&seldom);
    status_when(&admin, |status| status["recoverableFrom"].is_string() && status["lastName"].is_string()).await;
    let product = admin.create_product("Assam", "5.00", 90).await;
    buy(&admin.signed_in(Role::User), &product).await;
    let between = Utc::now().to_rfc3339();
    buy(&admin.signed_in(Role::User), &product).await;
    succeeded(&folder.prost(&["down"]));

    let restore = |arguments: &[&str]| folder.prost(&[&["restore", backups.as_str()], arguments].concat());
    assert!(succeeded(&restore(&["--check"])).contains("orders: 2)"), "a shutdown uploads the rest");
    assert_refused(&restore(&["--at", "2020-01-31 14:30"]), "no continuous backup has 2020-01-31 14:30:00 UTC");
    let chains = || Vec::from_iter(files(&backups).into_iter().filter(|name| name.ends_with(".continuous")));
    let first_chains = chains();
    let chain = format!("{backups}/{}", first_chains[0]);
    let pieces = files(&chain);
    for piece in [&pieces[0], "index.json", pieces.last().unwrap()] {
        let path = format!("{chain}/{piece}");
        let whole = fs::read(&path).unwrap();
        let mut changed = whole.clone();
        changed[whole.len() / 2..].iter_mut().take(200).for_each(|byte| *byte ^= 1);
        fs::write(&path, changed).unwrap();
        assert_refused(&restore(&["--yes"]), &format!("{piece} is "));
        fs::remove_file(&path).unwrap();
        let refusal = restore(&["--yes"]);
        assert_refused(&refusal, &format!("{piece} is missing"));
        let refusal = String::from_utf8(refusal.stderr).unwrap();
        let advice = refusal.split_once(" UTC: ").expect("the last moment").1;
        succeeded(&folder.prost(&Vec::from_iter(advice.split_whitespace().chain(["--check"]))));
        fs::write(&path, whole).unwrap();
    }
    assert!(succeeded(&restore(&["--at", &between, "--yes"])).contains("orders: 1)"));
    assert!(!files(&folder.file("data")).iter().any(|name| name.starts_with(".prost-")));

    let admin = up(&[("BACKUP_KEEP", "1"), ("BACKUP_WAL_LIMIT_MB", "32"), seldom[0]]);
    status_when(&admin, |status| status["recoverableFrom"].is_string()).await;
    assert_eq!(chains(), first_chains, "a restart continues the chain");
    folder.assert_consistent().await;

    // The first budget is 4 MiB, so this upload must wait for a round.
    let began = Utc::now();
    admin.attach_file(&product, "Film.mp4", &vec![7; 10 << 20]).await;
    let status = status_when(&admin, |_| true).await;
    assert!(time(&status["recoverableUntil"]) > Some(began), "the upload waits for the backup: {status}");

    // A long outage costs the unsent WAL, and then a new chain displaces the old.
    let owner = connect(&postgres(&folder).url("prost").unwrap()).await;
    fs::rename(&backups, folder.file("away")).unwrap();
    fs::write(&backups, "").unwrap();
    for _ in 0..5 {
        owner.batch_execute("SELECT pg_logical_emit_message(true, '', ''), pg_switch_wal()").await.unwrap();
    }
    status_when(&admin, |status| status["continuousFailure"].as_str().is_some_and(|it| it.contains("dropped"))).await;
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM pg_replication_slots").await, 0);
    buy(&admin.signed_in(Role::User), &product).await;
    fs::remove_file(&backups).unwrap();
    fs::rename(folder.file("away"), &backups).unwrap();
    recoverable(&admin).await;
    eventually(SOON, || async {
        if chains().contains(&first_chains[0]) { Err(json!(chains()).to_string()) } else { Ok(()) }
    })
    .await;
    assert!(succeeded(&restore(&["--check"])).contains("orders: 2)"));

    // A stop right after a chain's first base backup still lists it.
    succeeded(&folder.prost(&["down"]));
    fs::remove_dir_all(format!("{backups}/{}", chains()[0])).unwrap();
    up(&seldom);
    eventually(SOON, || async {
        let mut pieces = chains().into_iter().flat_map(|chain| files(&format!("{backups}/{chain}")));
        pieces.find(|piece| piece.starts_with("base-")).ok_or("no base backup".to_owned())
    })
    .await;
    succeeded(&folder.prost(&["down"]));
    let restored = succeeded(&restore(&["--check"]));
    assert!(restored.contains(".continuous") && restored.contains("orders: 2)"), "{restored}");
}
