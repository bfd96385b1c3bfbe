//! Settings compatibility: every environment variable of a release is still read, and its values are still accepted.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use tokio::net::TcpListener;
use uuid::Uuid;

use super::snapshot::Snapshot;
use crate::support::shop::SERVICES;

/// Splits `NAME=value` lines. A name is repeated for each further value.
fn pairs(settings: &str) -> Vec<(&str, &str)> {
    settings.lines().map(|line| line.split_once('=').expect("NAME=value")).collect()
}

/// Returns the released settings that the tables of the configuration page do not list.
fn removed(released: &str, page: &str) -> Vec<String> {
    let first_cells = page.lines().filter_map(|row| row.strip_prefix('|')?.split('|').next());
    let names = first_cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    let current: BTreeSet<String> =
        names.flat_map(|name| SERVICES.map(|service| name.replace("<SERVICE>", &service.to_uppercase()))).collect();
    let missing = pairs(released).into_iter().filter(|(name, _)| !current.contains(*name));
    missing.map(|(name, _)| format!("{name} was removed")).collect()
}

/// A unit test of `wire::settings` ensures that the page lists exactly the variables that are read.
#[test]
fn the_released_settings_are_still_read() {
    let page = include_str!("../../../../docs/reference/configuration.md");
    for snapshot in Snapshot::all() {
        snapshot.assert_compatible(&removed(&snapshot.text("settings.txt"), page));
    }
}

#[test]
fn a_removed_setting_is_reported() {
    let page = "| `PORT`, `<SERVICE>_PORT` | 8080 | Replaces `HOST` |";
    assert_eq!(removed("PORT=1\nCART_PORT=2\nHOST=::1\n", page), ["HOST was removed"]);
}

/// `prost probe` validates all settings, and then connects only to the gateway's port, where this test listens.
#[tokio::test(flavor = "multi_thread")]
async fn the_released_values_are_still_accepted() {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let port = listener.local_addr().expect("an address").port().to_string();
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback(async || "ready")).into_future());
    // MAIL_TEMPLATES names the working directory, so the file of SECRETS_KEY_FILE is hidden.
    let folder = std::env::temp_dir().join(format!("prost-settings-{}", Uuid::new_v4().simple()));
    std::fs::create_dir(&folder).expect("create a folder");
    std::fs::write(folder.join(".secrets-key"), "0".repeat(64)).expect("write a key");
    for snapshot in Snapshot::all() {
        let settings = snapshot.text("settings.txt");
        let pairs = pairs(&settings);
        let first: BTreeMap<&str, &str> = pairs.iter().rev().copied().collect();
        let further = pairs.iter().copied().filter(|(name, value)| first[name] != *value).map(Some);
        let errors = [None].into_iter().chain(further).filter_map(|replacement| {
            let mut probe = Command::new(env!("CARGO_BIN_EXE_prost"));
            probe.env_clear().envs(&first).envs(replacement).env("GATEWAY_PORT", &port);
            let output = probe.args(["probe", "gateway"]).current_dir(&folder).output().expect("run prost");
            (!output.status.success()).then(|| String::from_utf8_lossy(&output.stderr).into_owned())
        });
        let mut errors: Vec<String> = errors.collect();
        errors.dedup();
        snapshot.assert_compatible(&errors);
    }
    std::fs::remove_dir_all(folder).expect("clean up");
}
