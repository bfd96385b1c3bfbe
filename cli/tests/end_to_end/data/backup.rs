//! Backup and restore: a backup taken under load opens as a consistent shop, no shop is replaced by accident, and a
//! restore revives no access and repeats no number.
//!
//! `RESTORE_POSTGRES_BIN=/path/to/bin` makes the first test restore on that newer PostgreSQL.

mod console;
mod continuous;
mod later_changes;
mod later_customers;
mod later_erasures;
mod later_gift_cards;
mod later_labels;
mod later_payments;
mod scheduled;
mod secrets;
pub mod storm;

use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::time::{Duration, Instant};

use futures_util::future::join_all;
use nix::sys::signal::Signal;
use servers::PostgresServer;
use service::Role;
use testkit::{connect, eventually, reserve_ports};
use uuid::Uuid;

use crate::support::shop::{JWT_SECRET, OFFLINE, SMALL_POOLS};
use crate::support::{Client, Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(90);
const METHODS: [&str; 3] = ["pm_card_visa", "pm_card_chargeDeclined", "pm_test_slow"];
const ORDERS: &str = "SELECT count(*) FROM orders.orders";
const LAST_ORDER_NUMBER: &str = "SELECT last_value FROM orders.order_numbers";

/// A temporary folder for backups and a data folder. Dropping it stops the shop in it.
struct TempFolder(PathBuf);

impl TempFolder {
    fn new() -> TempFolder {
        let path = std::env::temp_dir().join(format!("prost-backup-{}", &Uuid::new_v4().simple().to_string()[..12]));
        std::fs::create_dir(&path).expect("create a folder");
        TempFolder(path)
    }

    /// Creates a folder whose shop accepts the tests' tokens.
    fn with_secret() -> TempFolder {
        let folder = TempFolder::new();
        std::fs::create_dir(folder.file("data")).expect("create the data folder");
        for (file, text) in [("data/README", ""), ("data/jwt-secret", JWT_SECRET)] {
            std::fs::write(folder.file(file), text).expect("write a file");
        }
        folder
    }

    fn file(&self, name: &str) -> String {
        self.0.join(name).display().to_string()
    }

    /// Runs a command on the data folder.
    fn prost(&self, arguments: &[&str]) -> Output {
        self.command(arguments).output().expect("run prost")
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(crate::support::shop::current_binary());
        if let Ok(newer) = std::env::var("RESTORE_POSTGRES_BIN") {
            command.env("PATH", format!("{newer}:{}", std::env::var("PATH").unwrap_or_default()));
        }
        command.args(["--data-dir", &self.file("data")]).args(arguments).stdin(Stdio::null());
        command.envs(OFFLINE).envs(SMALL_POOLS).env("BACKUP_UPLOAD_EVERY_S", "3");
        for inherited in ["BACKUP_TO", "BACKUP_CONTINUOUS", "IMAGES_TO"] {
            command.env_remove(inherited);
        }
        command
    }

    /// Waits until the oracle holds for the shop in the data folder.
    async fn assert_consistent(&self) {
        let server = PostgresServer::new(self.file("data/postgres"), "prost");
        let owner = connect(&server.url("prost").expect("it runs")).await;
        let analytics = connect(&server.url("analytics").expect("it runs")).await;
        let end = Instant::now() + SOON;
        eventually(SOON, || async {
            oracle::wait_while_busy(&owner, end).await;
            let broken = oracle::broken(&owner, &analytics).await?;
            if broken.is_empty() { Ok(()) } else { Err(format!("{broken:?}")) }
        })
        .await;
    }
}

impl Drop for TempFolder {
    fn drop(&mut self) {
        self.prost(&["reset", "--yes"]);
        drop(std::fs::remove_dir_all(&self.0));
    }
}

fn succeeded(output: &Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

fn assert_refused(output: &Output, reason: &str) {
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && errors.contains(reason), "expected `{reason}`: {errors}");
}

async fn assert_token_refused(client: &Client) {
    let refusal = client.try_graphql("{ __typename }", serde_json::json!({})).await.expect_err("a revoked token");
    assert!(refusal.contains("UNAUTHENTICATED"), "{refusal}");
}

async fn buy(shopper: &Client, product: &str) -> String {
    let order = shopper.checkout(&shopper.cart_with(product, 1).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    order
}

/// Takes a backup while three shoppers check out without a pause.
async fn back_up_under_load(shop: &Shop, product: &str, file: &str) {
    let mut command = shop.command(&["backup", file]);
    let backup = tokio::task::spawn_blocking(move || {
        std::thread::sleep(Duration::from_secs(1));
        command.output().expect("run prost")
    });
    let keep_buying = async |method: &str| {
        let shopper = shop.client().signed_in(Role::User);
        while !backup.is_finished() {
            shopper.checkout(&shopper.cart_with(product, 1).await, method).await;
        }
    };
    join_all(METHODS.map(|method| Box::pin(keep_buying(method)))).await;
    succeeded(&backup.await.expect("it ran"));
}

#[tokio::test]
async fn a_backup_under_load_opens_in_an_empty_data_folder() {
    let (shop, folder) = (Shop::in_one_process(Transport::Postgres).await, TempFolder::new());
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    later_changes::create_api_key(&admin).await;
    secrets::store(&admin, &shop.url("gateway")).await;
    let product = admin.create_product("Darjeeling", "8.00", 9000).await;
    admin.turn_invoices_on().await;
    let before = buy(&shopper, &product).await;
    let owner = shop.database.owner().await;
    eventually(SOON, || async {
        let issued = oracle::count(&owner, "SELECT count(*) FROM orders.invoices").await;
        if issued > 0 { Ok(()) } else { Err("the order has no invoice".to_owned()) }
    })
    .await;
    let file = folder.file("shop.zip");
    Box::pin(back_up_under_load(&shop, &product, &file)).await;
    let after = buy(&shopper, &product).await;
    drop(shop);

    let whole = std::fs::read(&file).expect("read the backup");
    std::fs::write(folder.file("half.zip"), &whole[..whole.len() / 2]).expect("write");
    assert_refused(&folder.prost(&["restore", &folder.file("half.zip")]), "is damaged");
    assert!(succeeded(&folder.prost(&["restore", &file, "--check"])).contains("is intact"));
    assert!(!Path::new(&folder.file("data")).exists());

    let numbers = ["--continue-after", "P-200000", "--continue-after", "CN-2020-000007"];
    let printed = succeeded(&folder.prost(&[&["restore", file.as_str()][..], &numbers].concat()));
    for expected in ["will be used again", "API key: Warehouse", "Mode: test", "P-200000, CN-2020-000007, TEST-INV-"] {
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
    assert!(printed.contains("can be spent again") && !printed.contains("Password page"), "{printed}");
    assert!(printed.contains("The signing secret differs"), "{printed}");
    assert!(printed.contains(secrets::LOST), "{printed}");
    let status = format!("SELECT status FROM orders.orders WHERE id = '{before}'");
    assert_eq!(succeeded(&folder.prost(&["psql", "--", "-XAtc", &status])).trim(), "CONFIRMED");
    // The oracle allows no gap in a series.
    succeeded(&folder.prost(&["psql", "--", "-c", "DELETE FROM orders.invoice_series WHERE series = 'CN-2020'"]));
    std::fs::write(folder.file("data/jwt-secret"), JWT_SECRET).expect("write the secret");
    let port = reserve_ports().start;
    succeeded(&folder.prost(&["up", "--detach", "--port", &port.to_string()]));
    let shopper = shopper.at(format!("http://127.0.0.1:{port}"));
    assert_token_refused(&shopper).await;
    let admin = shopper.signed_in(Role::Admin);
    assert_eq!(admin.order(&before).await["status"], "CONFIRMED");
    assert!(admin.order(&after).await.is_null(), "it came after the backup");
    buy(&shopper.signed_in(Role::User), &product).await;
    let continued = "SELECT count(*) FROM orders.order_keys WHERE number = 'P-200001'";
    assert_eq!(succeeded(&folder.prost(&["psql", "--", "-XAtc", continued])).trim(), "1");
    folder.assert_consistent().await;

    // A data folder's backup has its secret, and opens in the same folder once the shop is stopped.
    let second = folder.file("second.zip");
    let card = serde_json::json!({"amount": crate::support::drafts::eur("5.00")});
    let card = admin.mutate("CreateGiftCard", "giftCard { id }", card).await["giftCard"]["id"].take();
    succeeded(&folder.prost(&["backup", &second]));
    assert_refused(&folder.prost(&["backup", &second]), "already exists");
    assert_refused(&folder.prost(&["restore", &second, "--yes"]), "the shop is running");
    admin.mutate("UpdateGiftCard", "", serde_json::json!({"id": card, "disabled": true})).await;
    let changes =
        serde_json::json!({"live": true, "name": "Teahouse", "passwordPage": {"enabled": true, "password": "opening"}});
    admin.mutate("UpdateShop", "shop { live }", changes).await;
    secrets::assert_rotation_refused(&folder);
    succeeded(&folder.prost(&["down"]));
    secrets::rotate(&folder);
    std::fs::remove_file(folder.file("data/jwt-secret")).expect("delete the secret");
    let printed = succeeded(&folder.prost(&["restore", &second, "--yes"]));
    assert!(printed.contains("Mode: live") && printed.contains("as they were in the backup: name"), "{printed}");
    assert!(printed.contains("Password page: on"), "{printed}");
    assert!(printed.contains("or stay disabled: 1") && !printed.contains("password_page"), "{printed}");
    assert_eq!(std::fs::read_to_string(folder.file("data/jwt-secret")).expect("read").trim(), JWT_SECRET);
    let rotated = servers::new_secret();
    std::fs::write(folder.file("data/jwt-secret"), &rotated).expect("rotate the secret");
    assert!(succeeded(&folder.prost(&["restore", &second, "--yes"])).contains("Kept the secret"));
    assert_eq!(std::fs::read_to_string(folder.file("data/jwt-secret")).expect("read"), rotated);
    scheduled::assert_backup_before_upgrade(&folder, port);
    secrets::assert_readable(&folder);
}

#[tokio::test]
async fn a_shop_on_rabbitmq_is_replaced_only_with_consent_and_finishes_its_orders() {
    let settings = [("WEBHOOKS_ALLOW_PRIVATE", "true")];
    let (mut shop, folder) = (Shop::over(Transport::Rabbit, &settings, None).await, TempFolder::new());
    let product = shop.client().signed_in(Role::Admin).create_product("Assam", "4.50", 9000).await;
    let (shopper, owner) = (shop.client().signed_in(Role::User), shop.database.owner().await);
    let (file, unloadable) = (folder.file("shop.zip"), folder.file("unloadable.zip"));
    let access = Box::pin(later_changes::grant(&shop, &product)).await;
    let admin = shop.client().signed_in(Role::Admin);
    let customer_changes = Box::pin(later_customers::create(&shop, &admin)).await;
    let open_order = Box::pin(later_erasures::create(&shop, &admin, &product)).await;
    let gift_cards = Box::pin(later_gift_cards::Orders::place(&shop, &admin)).await;
    let labels = Box::pin(later_labels::Orders::place(&admin, &product)).await;
    Box::pin(back_up_under_load(&shop, &product, &file)).await;
    let break_rule = "ALTER TABLE orders.invoice_series DROP CONSTRAINT invoice_series_last_sequence_check;
                      INSERT INTO orders.invoice_series VALUES ('X', 0, current_date)";
    owner.batch_execute(break_rule).await.expect("store a row that cannot be restored");
    shop.run(&["backup", &unloadable]);
    // The added table makes a restore rebuild the schema, with its constraints.
    owner.batch_execute("CREATE TABLE orders.added (id integer)").await.expect("change the schema");
    let after = buy(&shopper, &product).await;
    for (mutation, input) in customer_changes {
        admin.mutate(mutation, "", input).await;
    }
    Box::pin(later_erasures::erase(&shop, &admin, &open_order)).await;
    let new_codes = Box::pin(gift_cards.refund_and_spend(&shop, &admin)).await;
    Box::pin(labels.buy_and_void(&shop, &admin)).await;
    let revoked = Box::pin(access.revoke(&shop)).await;
    let restore =
        |shop: &Shop, arguments: &[&str]| shop.command(&["restore"]).args(arguments).output().expect("run prost");
    assert_refused(&restore(&shop, &[&file, "--yes"]), "the shop is running");
    shop.end("all", Signal::SIGTERM);

    let later_invoices = "INSERT INTO orders.invoice_series VALUES ('INV-2020', 9, '2020-12-31')";
    owner.batch_execute(later_invoices).await.expect("raise a counter");
    let orders = oracle::count(&owner, ORDERS).await;
    let last_order = oracle::count(&owner, LAST_ORDER_NUMBER).await;
    assert_refused(&restore(&shop, &[&file]), "add --yes");
    assert_refused(&restore(&shop, &[&unloadable, "--yes"]), "No data was replaced");
    assert_eq!(oracle::count(&owner, ORDERS).await, orders);

    let rename =
        "UPDATE cart.shop_settings SET revision = revision + 1, settings = settings || '{\"name\": \"Later\"}'";
    owner.batch_execute(rename).await.expect("change a setting");
    let printed = succeeded(&restore(&shop, &[&file, "--yes"]));
    let current_caches = "SELECT count(*) FROM orders.shop_settings_cache JOIN cart.shop_settings USING (revision)";
    assert_eq!(oracle::count(&owner, current_caches).await, 1, "the restore has started a new revision");
    assert!(printed.contains("INV-2020 continues after number 9") && !printed.contains("may be undone"), "{printed}");
    assert!(!printed.contains("signing secret"), "it is unchanged: {printed}");
    assert_eq!(oracle::count(&owner, LAST_ORDER_NUMBER).await, last_order);
    // The oracle allows no gap in a series.
    let kept = owner.execute("DELETE FROM orders.invoice_series WHERE series = 'INV-2020' AND last_sequence = 9", &[]);
    assert_eq!(kept.await.expect("delete the counter"), 1);
    shop.start("all");
    shop.ready().await;
    assert!(shop.client().signed_in(Role::Admin).order(&after).await.is_null(), "it came after the backup");
    Box::pin(revoked.assert_kept(&shop)).await;
    Box::pin(later_customers::assert_kept(&shop)).await;
    Box::pin(gift_cards.assert_credited_once(&shop, &new_codes)).await;
    assert!(printed.contains("are open again"), "{printed}");
    Box::pin(later_erasures::assert_kept(&shop, &open_order)).await;
    Box::pin(labels.assert_bought_once(&shop)).await;
    oracle::holds(&shop, 0, SOON).await;

    Box::pin(recovery_commands_work(&shop)).await;
}

/// Runs the commands for a restored copy, and for a point-in-time recovery.
async fn recovery_commands_work(shop: &Shop) {
    let page = include_str!("../../../../docs/operators/backup.md");
    let line = page.lines().find(|line| line.starts_with("prost numbers")).expect("how to continue the numbers");
    let printed = shop.run(&Vec::from_iter(line.split(' ').skip(1).chain(["--yes"])));
    assert!(printed.contains("P-200000") && printed.contains("INV-2026-001234"), "{printed}");
    shop.assert_fails(&["numbers", "--continue-after", "P-199999", "--yes"], "the shop has a higher number");
    shop.assert_fails(&["numbers", "--continue-after", "P-900000"], "needs confirmation");
    shop.assert_fails(&["outbox", "republish", "--minutes", "50000"], "at most 43140");
    shop.assert_fails(&["outbox", "republish", "--minutes", "5", "--service", "analytics"], "publishes no events");

    let (owner, analytics) = (shop.database.owner().await, connect(shop.analytics_url()).await);
    analytics.batch_execute("UPDATE webhooks SET enabled = true").await.expect("enable the webhook");
    let app = serde_json::json!({"name": "Rates", "url": "http://127.0.0.1:0", "capabilities": ["SHIPPING_RATES"]});
    shop.client().signed_in(Role::Admin).mutate("CreateApp", "", app).await;
    let spoil = "UPDATE orders.customers SET order_count = 999 WHERE account_id IS NOT NULL RETURNING id";
    eventually(SOON, || async { owner.query(spoil, &[]).await.expect("update").pop().ok_or("no customer".to_owned()) })
        .await;
    for (command, database, rows) in [
        (&["customers", "rebuild"][..], &owner, "orders.customers WHERE order_count = 999"),
        (&["webhooks", "disable", "--yes"], &analytics, "webhooks WHERE enabled"),
        (&["apps", "disconnect", "--yes"], &owner, "cart.apps WHERE NOT deleted"),
        (&["users", "end-sessions", "--yes"], &owner, "users.refresh_tokens WHERE revoked_at IS NULL"),
    ] {
        let count = format!("SELECT count(*) FROM {rows}");
        assert!(!shop.run(command).ends_with(": 0\n"), "{command:?} found nothing");
        eventually(SOON, || async {
            if oracle::count(database, &count).await == 0 { Ok(()) } else { Err(count.clone()) }
        })
        .await;
    }
    let earlier = shop.client().signed_in(Role::User);
    shop.run(&["users", "revoke-tokens"]);
    eventually(SOON, || async {
        let refusal = earlier.try_graphql("{ __typename }", serde_json::json!({})).await.err();
        refusal.filter(|text| text.contains("UNAUTHENTICATED")).ok_or("the token still works".to_owned())
    })
    .await;
}
