//! `./prost chaos cluster backup`: a shop with continuous backup is killed repeatedly under the load of a storm. Then its
//! server is lost, and it is restored to the end and to the middle of the storm.

use std::fs;
use std::time::Duration;

use chrono::Utc;
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use service::Role;
use testkit::{connect, eventually, reserve_ports};
use tokio::time::sleep;

use super::continuous::{kill_shop, postgres, recoverable};
use super::scheduled::status_when;
use super::{ORDERS, SOON, TempFolder, succeeded};
use crate::faults::chaos::load::{self, Load};
use crate::support::hosted::Pages;
use crate::support::{Client, oracle, promises};

const FAULTS: usize = 18;
const ORDERS_PER_FAULT: usize = 50;

pub async fn run() {
    for transport in ["postgres", "rabbitmq"] {
        Box::pin(storm(transport)).await;
    }
}

async fn storm(transport: &str) {
    let (folder, port) = (TempFolder::with_secret(), reserve_ports().start.to_string());
    let (backups, url) = (folder.file("backups"), format!("http://127.0.0.1:{port}"));
    let up = async |settings: &[(&str, &str)]| {
        let command = folder.command(&["up", "--detach", "--no-seed", "--port", &port, "--transport", transport]);
        let mut command = tokio::process::Command::from(command);
        command.envs([("GUESTS_PER_NETWORK", "1000000"), ("ORDERS_DECLINES_WINDOW_S", "1")]).envs(load::SETTINGS);
        succeeded(&command.envs(settings.iter().copied()).output().await.expect("run prost"));
        postgres(&folder).url("prost").expect("it runs")
    };
    let continuous = [("BACKUP_TO", backups.as_str()), ("BACKUP_CONTINUOUS", "true")];
    let database = up(&continuous).await;
    let admin = Client::new(url.clone()).signed_in(Role::Admin);
    status_when(&admin, |status| status["recoverableFrom"].is_string() && status["lastName"].is_string()).await;

    let (mut random, mut middle) = (SmallRng::seed_from_u64(1), Utc::now());
    let mut load = Load::start(Pages::at(url, database.clone()), FAULTS * ORDERS_PER_FAULT, random.random()).await;
    for fault in 0..FAULTS {
        load.allow((fault + 1) * ORDERS_PER_FAULT);
        load.wait_for(fault * ORDERS_PER_FAULT + random.random_range(1..ORDERS_PER_FAULT), SOON).await;
        if fault == FAULTS / 2 {
            middle = Utc::now();
        }
        eprintln!("fault {} of {FAULTS} over {transport}, order {}", fault + 1, load.begun());
        if fault % 3 == 2 {
            // The destination is unreachable for an upload and its retry.
            fs::rename(&backups, folder.file("away")).expect("move the backups");
            fs::write(&backups, "").expect("block their folder");
            sleep(Duration::from_secs(9)).await;
            fs::remove_file(&backups).and_then(|()| fs::rename(folder.file("away"), &backups)).expect("move them back");
            continue;
        }
        kill_shop(&folder);
        if fault % 3 == 1 {
            postgres(&folder).kill().expect("kill PostgreSQL");
        }
        sleep(Duration::from_millis(random.random_range(200..2_000))).await;
        up(&continuous).await;
    }
    let (app, promised) = (load.app.clone(), load.finish().await);
    oracle::labels::hold(&app, &connect(&database).await, SOON).await;
    assert_settled(&folder).await;
    app.agrees_with(&connect(&database).await, SOON).await;
    assert!(app.held() > 0, "nobody paid through the app");
    recoverable(&admin).await;
    kill_shop(&folder);
    postgres(&folder).kill().expect("kill PostgreSQL");

    let key = fs::read_to_string(folder.file("data/secrets-key")).expect("read the key of stored secrets");
    restore_afresh(&folder, key.trim(), &[&backups]);
    let owner = connect(&up(&[]).await).await;
    assert_eq!(promises::broken(&owner, &promised).await, [""; 0]);
    oracle::labels::hold(&app, &owner, SOON).await;
    assert_settled(&folder).await;
    app.agrees_with(&owner, SOON).await;

    // A restore over the shop would keep its later counters and gift cards, which the oracle cannot explain.
    restore_afresh(&folder, key.trim(), &[&backups, "--at", &middle.to_rfc3339()]);
    let database = up(&[]).await;
    let (owner, pages) = (connect(&database).await, Pages::at(String::new(), database));
    // The shoppers at payment pages are gone. All other interrupted orders must end without help.
    eventually(SOON, || async {
        let open = "SELECT id, orders.has_payment_page(payment_method) IS TRUE FROM orders.orders
                    WHERE status IN ('PENDING', 'CART_VALIDATED', 'INVENTORY_RESERVED')";
        let open = owner.query(open, &[]).await.expect("list the open orders");
        for order in open.iter().filter(|order| order.get(1)) {
            pages.expire(order.get(0)).await;
        }
        if open.is_empty() { Ok(()) } else { Err(format!("{} orders are open", open.len())) }
    })
    .await;
    assert_settled(&folder).await;
    let (all, half) = (promised.len(), oracle::count(&owner, ORDERS).await);
    assert!((half as usize).abs_diff(all / 2) <= ORDERS_PER_FAULT, "{half} of {all} orders at the middle");
    println!(
        "Continuous backup over {transport}, {FAULTS} faults: {all} of {all} orders restored, and {half} to the middle"
    );
}

/// Deletes the shop and restores it. The backup is unencrypted, so it lacks the `key` of the app's secret, without which
/// interrupted refunds and labels cannot finish.
fn restore_afresh(folder: &TempFolder, key: &str, arguments: &[&str]) {
    succeeded(&folder.prost(&["reset", "--yes"]));
    let output = folder.command(&["restore"]).args(arguments).env("SECRETS_KEY_PREVIOUS", key).output();
    let output = output.expect("run prost");
    let report = succeeded(&output) + &String::from_utf8_lossy(&output.stderr);
    assert!(report.contains("secrets are now encrypted") && !report.contains("cannot be decrypted"), "{report}");
}

/// Waits until the oracle holds, and checks that there is no dead letter.
async fn assert_settled(folder: &TempFolder) {
    folder.assert_consistent().await;
    assert_eq!(succeeded(&folder.prost(&["dlq", "list"])), "No dead letters.\n");
}
