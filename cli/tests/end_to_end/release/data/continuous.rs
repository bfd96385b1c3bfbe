//! A continuous backup of a release can still be recovered.
//!
//! PostgreSQL's files are large, and bound to its version and the processor. So a snapshot has a chain without them:
//! the names, the index and each piece's context. These tests fill it from a new cluster that holds the release's dumps,
//! and whose WAL they advance to the recorded positions.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde::Deserialize;
use testkit::{PrivatePostgres, connect};
use tokio_postgres::Client;

use super::load;
use crate::release::snapshot::Snapshot;
use crate::release::time_shift::Ids;
use crate::support::oracle;

const FILL_PIECE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/release/fill_piece.py");
const WAL_FILE_BYTES: i64 = 16 << 20;

/// The chain, and the cluster that the release backed up.
#[derive(Deserialize)]
struct Recording {
    chain: String,
    base: String,
    /// The base backup begins in the first.
    wal_files: Vec<String>,
    /// The position at which a recovery ends.
    mark_lsn: i64,
    superuser: String,
    password: String,
    /// The main database, and that of analytics.
    databases: [String; 2],
    roles: Vec<String>,
}

fn stdout(command: &mut Command) -> String {
    let Output { status, stdout, stderr } = command.output().expect("run a program");
    assert!(status.success(), "{command:?}: {}", String::from_utf8_lossy(&stderr));
    String::from_utf8(stdout).expect("UTF-8")
}

fn start_of(wal_file: &str) -> i64 {
    i64::from_str_radix(&wal_file[16..], 16).expect("one of the first 256 WAL files") * WAL_FILE_BYTES
}

/// Writes WAL until a record begins at or after `lsn`.
async fn write_wal_until(owner: &Client, lsn: i64) {
    loop {
        let now = oracle::count(owner, "SELECT (pg_current_wal_insert_lsn() - '0/0')::bigint").await;
        let sql = if now / WAL_FILE_BYTES < lsn / WAL_FILE_BYTES {
            "SELECT pg_logical_emit_message(true, '', ''), pg_switch_wal()".to_owned()
        } else {
            format!("SELECT pg_logical_emit_message(true, '', repeat('x', {}))", (lsn - now).max(0))
        };
        owner.batch_execute(&sql).await.expect("write WAL");
        if now >= lsn {
            return;
        }
    }
}

/// Starts a cluster like that of the release's data folder, with its dumps.
async fn cluster(snapshot: &Snapshot, recording: &Recording) -> PrivatePostgres {
    let Recording { superuser, password, databases, roles, .. } = recording;
    let server = PrivatePostgres::start().await;
    let owner = connect(&server.url("postgres")).await;
    let mut statements = vec![format!("CREATE ROLE {superuser} SUPERUSER LOGIN PASSWORD '{password}'")];
    statements.extend(roles.iter().map(|role| format!("CREATE ROLE {role}")));
    // The default strategy would write each database to the WAL.
    statements.extend(databases.iter().map(|name| format!("CREATE DATABASE {name} STRATEGY FILE_COPY")));
    for sql in statements {
        owner.batch_execute(&sql).await.expect("prepare the cluster");
    }
    load([&server.url(&databases[0]), &server.url(&databases[1])], snapshot, Ids::Kept, "continuous.json").await;
    server
}

/// Backs up the cluster in `data` into a copy of the recorded chain in `backups`.
async fn fill_chain(snapshot: &Snapshot, recording: &Recording, owner: &Client, data: &Path, backups: &Path) {
    let chain = backups.join(&recording.chain);
    fs::create_dir_all(&chain).expect("create the chain's folder");
    for entry in fs::read_dir(snapshot.path("continuous").join(&recording.chain)).expect("list the chain") {
        let entry = entry.expect("list the chain");
        fs::copy(entry.path(), chain.join(entry.file_name())).expect("copy the chain");
    }
    let fill = |piece: &str, file: Option<&str>| {
        stdout(Command::new("python3").arg(FILL_PIECE).arg(chain.join(format!("{piece}.zip"))).arg(data).args(file));
    };

    // A base backup begins a new WAL file.
    let first = &recording.wal_files[0];
    write_wal_until(owner, start_of(first) - WAL_FILE_BYTES).await;
    let start = owner.query_one("SELECT pg_walfile_name(pg_backup_start('prost', true))", &[]).await;
    assert_eq!(start.expect("start a base backup").get::<_, &str>(0), first);
    fill(&recording.base, None);
    let stop = owner.query_one("SELECT labelfile FROM pg_backup_stop(false)", &[]).await;
    fs::write(data.join("backup_label"), stop.expect("end the base backup").get::<_, &str>(0)).expect("write a label");
    fill(&recording.base, Some("backup_label"));

    write_wal_until(owner, recording.mark_lsn).await;
    write_wal_until(owner, start_of(recording.wal_files.last().expect("a WAL file"))).await;
    owner.batch_execute("SELECT pg_switch_wal()").await.expect("close the WAL file");
    for file in &recording.wal_files {
        fill(&format!("wal-{file}"), Some(&format!("pg_wal/{file}")));
    }
}

/// `--check` recovers the cluster and reads it into a backup. The rest of a restore is the same as from `backup.zip`.
async fn recover(version: &str) {
    let snapshot = Snapshot::of(version);
    let recording: Recording = serde_json::from_value(snapshot.json("continuous.json")).expect("a recording");
    let server = cluster(&snapshot, &recording).await;
    let owner = connect(&server.url(&recording.databases[0])).await;
    let data: String = owner.query_one("SHOW data_directory", &[]).await.expect("find the data folder").get(0);
    // The server's folder is deleted with it.
    let data = PathBuf::from(data);
    let (backups, target) = (data.with_file_name("backups"), data.with_file_name("shop"));
    fill_chain(&snapshot, &recording, &owner, &data, &backups).await;

    let mut prost = Command::new(env!("CARGO_BIN_EXE_prost"));
    prost.env_clear().envs(std::env::vars_os().filter(|(name, _)| name == "PATH" || name == "HOME"));
    let checked = stdout(prost.arg("--data-dir").arg(target).args(["restore", "--check"]).arg(backups));
    let orders = oracle::count(&owner, "SELECT count(*) FROM orders.orders").await;
    assert!(checked.contains(&recording.chain) && checked.contains(&format!("orders: {orders})")), "{checked}");
}

#[tokio::test]
async fn a_continuous_backup_of_a_release_is_recovered() {
    Box::pin(recover("0.6.0")).await;
    if testkit::is_exhaustive() {
        Box::pin(recover("0.5.0")).await;
        Box::pin(recover("0.4.0")).await;
    }
}
