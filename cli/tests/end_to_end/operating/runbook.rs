//! Runbook tests: runs the commands of `docs/operators/operations.md` against a live shop.

use std::collections::BTreeMap;
use std::fs::File;
use std::path::Path;
use std::process::{Command, Output};
use std::time::{Duration, SystemTime};

use nix::sys::signal::Signal;
use serde_json::json;
use service::Role;
use testkit::{eventually, lose_messages, publish_to_postgres};
use uuid::Uuid;

use crate::support::{Client, Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(60);
const QUEUE: &str = "orders.cart.events.queue";

/// The lines of all shell blocks.
fn commands() -> Vec<&'static str> {
    let text = include_str!("../../../../docs/operators/operations.md");
    text.split("```sh\n").skip(1).flat_map(|block| block.split("```").next().expect("closed").lines()).collect()
}

/// Runs a line verbatim, in a folder where `./prost` is the binary.
fn run(shop: &Shop, line: &str, folder: &Path) -> Output {
    let mut command = shop.program("sh");
    command.args(["-c", line]).current_dir(folder).output().expect("run a shell")
}

fn folder() -> std::path::PathBuf {
    let folder = std::env::temp_dir().join(format!("prost-runbook-{}", Uuid::new_v4().simple()));
    std::fs::create_dir(&folder).expect("make a folder");
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_prost"), folder.join("prost")).expect("link the binary");
    folder
}

/// Creates a dead letter, and returns its event id.
async fn dead_letter(shop: &Shop) -> String {
    let owner = shop.database.owner().await;
    let id = Uuid::now_v7();
    let body = json!({"event_id": id, "event_type": "CartCheckoutInitiated", "aggregate_type": "cart",
                      "aggregate_id": Uuid::now_v7(), "aggregate_version": 1, "correlation_id": Uuid::now_v7(),
                      "causation_id": null, "version": "99", "timestamp": "2026-01-01T00:00:00Z", "source": "test",
                      "payload": {}})
    .to_string();
    publish_to_postgres(&owner, "cart.events", "cart.checkout_initiated", &body).await;
    eventually(SOON, || async {
        let sql = "SELECT count(*) FROM messaging.dead_letters d JOIN messaging.queues q ON q.id = d.queue_id
                   WHERE q.name = $1 AND d.body LIKE $2";
        let row = owner.query_one(sql, &[&QUEUE, &format!("%{id}%")]).await.map_err(|error| error.to_string())?;
        if row.get::<_, i64>(0) == 1 { Ok(()) } else { Err("not parked yet".to_owned()) }
    })
    .await;
    id.to_string()
}

async fn buy(shopper: &Client, product: &str, method: &str, end: &str) -> String {
    let cart = shopper.cart_with(product, 1).await;
    let order = shopper.checkout(&cart, method).await;
    shopper.order_in(&order, &[end], SOON).await;
    order
}

#[tokio::test]
async fn every_prost_command_in_the_runbook_works() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Ceylon", "3.90", 9).await;
    let order = buy(&shop.client().signed_in(Role::User), &product, "pm_card_chargeDeclined", "COMPENSATED").await;
    oracle::holds(&shop, 0, SOON).await;
    let stick = format!(
        "UPDATE orders.saga_states SET status = 'STUCK', ending = 'FAILURE', compensation_log = '{{REOPEN}}', asked = 10
         WHERE order_id = '{order}';
         UPDATE orders.orders SET status = 'FAILED' WHERE id = '{order}'"
    );
    shop.database.owner().await.batch_execute(&stick).await.expect("stick");

    let folder = folder();
    let mut tried = 0;
    // The lifecycle tests cover `./prost up`.
    for line in commands().into_iter().filter(|line| line.starts_with("./prost") && !line.starts_with("./prost up")) {
        let mut command = line.replace("ORDER_ID", &order);
        if line.contains("EVENT_ID") {
            command = command.replace("EVENT_ID", &dead_letter(&shop).await);
        }
        let output = run(&shop, &command, &folder);
        assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
        assert!(!output.stdout.is_empty(), "{command} prints nothing");
        tried += 1;
    }
    assert!(tried > 25, "only {tried} commands");
    std::fs::remove_dir_all(folder).expect("clean up");
}

/// The broker loses the last two messages of a sale. The stock stays reserved and the cart stays in checkout until the
/// runbook's commands republish them.
#[tokio::test]
async fn messages_that_the_broker_lost_can_be_republished() {
    let mut shop = Shop::in_processes(Transport::Rabbit).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Assam", "4.50", 9).await;
    let shopper = shop.client().signed_in(Role::User);
    shop.end("payments", Signal::SIGTERM);
    let cart = shopper.cart_with(&product, 1).await;
    let order = shopper.checkout(&cart, "pm_card_visa").await;
    shopper.order_in(&order, &["INVENTORY_RESERVED"], SOON).await;
    shop.end("products", Signal::SIGTERM);
    shop.end("cart", Signal::SIGTERM);
    shop.start("payments");
    let owner = shop.database.owner().await;
    let sql = "SELECT status FROM orders.orders WHERE status = 'CONFIRMED'";
    eventually(SOON, || async { owner.query_one(sql, &[]).await.map(drop).map_err(|error| error.to_string()) }).await;
    let url = shop.broker.as_ref().expect("over RabbitMQ").url();
    let sql = "SELECT WHERE NOT EXISTS (SELECT FROM orders.outbox)";
    eventually(SOON, || async { owner.query_one(sql, &[]).await.map(drop).map_err(|error| error.to_string()) }).await;
    for queue in ["products.orders.events.queue", "cart.orders.events.queue"] {
        assert!(lose_messages(url, queue).await > 0, "{queue} had nothing to lose");
    }

    let folder = folder();
    let line = commands().into_iter().find(|line| line.contains("outbox republish")).expect("how to republish");
    let output = run(&shop, line, &folder);
    assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    shop.start("products");
    shop.start("cart");
    shop.ready().await;
    oracle::holds(&shop, 0, Duration::from_secs(60)).await;
    let sql = "SELECT r.status || ' ' || c.status AS both
               FROM catalog.inventory_reservations r, cart.carts c WHERE c.id::text = $1";
    let both: String = owner.query_one(sql, &[&cart]).await.expect("one line of one order").get("both");
    assert_eq!(both, "committed ordered");
    std::fs::remove_dir_all(folder).expect("clean up");
}

#[test]
fn the_runbook_names_only_existing_containers() {
    let file = include_str!("../../../../deploy/compose.yaml");
    let lines: Vec<&str> = commands().into_iter().filter(|line| line.starts_with("docker compose")).collect();
    assert!(lines.len() > 5, "{lines:?}");
    for line in lines {
        let words: Vec<&str> = line.split_whitespace().collect();
        assert_eq!(words[2..4], ["-f", "deploy/compose.yaml"], "{line}");
        let is_once = matches!(words[4], "run" | "exec");
        let named: Vec<&str> = words[5..]
            .iter()
            .filter(|word| !word.starts_with('-') && !word.contains(":/") && word.parse::<u32>().is_err())
            .map(|word| word.split('=').next().expect("a name"))
            .collect();
        for name in named.iter().take(if is_once { 1 } else { named.len() }) {
            assert!(file.contains(&format!("\n  {name}:\n")), "{line}: there is no {name}");
        }
    }
}

/// With an empty URL, PostgreSQL's tools would connect to the default database.
#[test]
fn no_database_tool_runs_without_its_variable() {
    let tools = ["psql", "pg_basebackup"];
    let lines = commands().into_iter().filter(|line| tools.iter().any(|tool| line.starts_with(&format!("{tool} "))));
    let lines: Vec<&str> = lines.map(|line| line.trim_end_matches(" &&")).collect();
    assert!(lines.len() >= 3, "{lines:?}");
    let stand_ins = tools.map(|tool| format!("{tool}() {{ echo ran; }}; ")).concat();
    for line in lines {
        let runs = |variables: &[(&str, &str)]| {
            let mut shell = Command::new("/bin/sh");
            shell.args(["-c", &format!("{stand_ins}{line}")]).env_clear().envs(variables.iter().copied());
            !shell.output().expect("run a shell").stdout.is_empty()
        };
        assert!(runs(&[("DATABASE_URL", "one")]), "{line}");
        assert!(!runs(&[]) && !runs(&[("DATABASE_URL", "")]), "{line}");
    }
}

/// Runs lines about `/backup` in this folder instead.
fn archives(folder: &Path, script: &str) -> bool {
    let place = folder.display();
    let script = script.replace("/backup/", &format!("{place}/")).replace("/backup ", &format!("{place} "));
    Command::new("sh").args(["-c", &script]).status().expect("run a shell").success()
}

#[test]
fn wal_archiving_retries_a_truncated_segment_and_overwrites_nothing() {
    let folder = folder();
    std::fs::create_dir(folder.join("wal")).expect("make the archive");
    let line = commands().into_iter().find(|line| line.contains("archive_command = ")).expect("how to archive");
    let command = line.split('\'').nth(1).expect("in quotes").replace("%f", "0001").replace("%p", "/backup/segment");
    let (whole, other) = (vec![1; 100_000], vec![2; 100_000]);
    let archive = |segment: &[u8], limit: &str| {
        std::fs::write(folder.join("segment"), segment).expect("write");
        archives(&folder, &format!("{limit}{command}"))
    };
    assert!(!archive(&whole, "ulimit -f 8; "), "there is no room");
    assert!(archive(&whole, ""), "there is room again");
    assert!(archive(&whole, ""), "archiving the same segment again succeeds");
    assert!(!archive(&other, ""), "a different segment with the same name is refused");
    assert!(std::fs::read(folder.join("wal/0001")).expect("read") == whole);
    std::fs::remove_dir_all(folder).expect("clean up");
}

#[test]
fn old_backups_are_deleted_with_their_wal_segments() {
    let folder = folder();
    std::fs::create_dir(folder.join("wal")).expect("make the archive");
    for number in 1..=4 {
        let segment = format!("00000001000000000000000{number}");
        std::fs::write(folder.join("wal").join(&segment), "").expect("write");
        let base = folder.join(format!("base-2026-01-0{number}"));
        std::fs::create_dir(&base).expect("make a backup");
        let label = format!("START WAL LOCATION: 0/{number}000028 (file {segment})\nBACKUP METHOD: streamed\n");
        std::fs::write(base.join("backup_label"), label).expect("write");
        let age = Duration::from_secs(24 * 3600) * (11 - 2 * number);
        File::open(base).and_then(|base| base.set_modified(SystemTime::now() - age)).expect("make it old");
    }
    let nightly: Vec<&str> = commands().into_iter().skip_while(|line| !line.starts_with("find ")).take(2).collect();
    assert!(archives(&folder, &nightly.join("\n")), "{nightly:?}");
    let left = |number: u32| {
        let segment = folder.join(format!("wal/00000001000000000000000{number}"));
        (folder.join(format!("base-2026-01-0{number}")).exists(), segment.exists())
    };
    assert_eq!([1, 2, 3, 4].map(left), [(false, false), (true, true), (true, true), (true, true)]);
    std::fs::remove_dir_all(folder).expect("clean up");
}

#[test]
fn every_alert_has_a_runbook_entry() {
    let runbook = include_str!("../../../../docs/operators/operations.md");
    let alerts = include_str!("../../../../deploy/dashboards/alerts.yaml");
    let names: Vec<&str> = alerts.lines().filter_map(|line| line.trim().strip_prefix("- alert: ")).collect();
    assert!(names.len() > 9, "{names:?}");
    for name in names {
        assert!(
            runbook.contains(&format!("`{name}`")),
            "docs/operators/operations.md does not say what to do about {name}"
        );
    }
}

/// Detects a command that was broken across lines.
#[test]
fn shell_blocks_contain_only_known_commands() {
    let mut kinds: BTreeMap<&str, usize> = BTreeMap::new();
    for line in commands() {
        let program = line.split_whitespace().next().expect("no empty lines");
        *kinds.entry(program).or_default() += 1;
    }
    let known = [
        "./prost",
        "cp",
        "curl",
        "docker",
        "echo",
        "find",
        "mkdir",
        "mv",
        "pg_archivecleanup",
        "pg_basebackup",
        "psql",
        "touch",
    ];
    assert!(kinds.keys().all(|program| known.contains(program)), "{kinds:?}");
}
