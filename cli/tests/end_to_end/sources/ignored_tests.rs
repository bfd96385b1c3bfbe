//! The two tiers of `./prost test` run every test: none is ignored, skipped or filtered out.

use std::path::Path;
use std::process::Command;

#[test]
fn no_test_is_left_out() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let listed = Command::new("git").args(["ls-files", "*.rs", "*.js", "*.ts"]).current_dir(&root).output();
    // A source archive has no Git index to list.
    let Some(listed) = listed.ok().filter(|output| output.status.success()) else { return };
    let names = String::from_utf8(listed.stdout).expect("UTF-8");
    let marks = [
        concat!("#[", "ignore"),
        concat!("test.", "skip("),
        concat!("test.", "only("),
        concat!("it.", "skip("),
        concat!("it.", "only("),
    ];
    let mut left_out = Vec::new();
    for name in names.lines() {
        // Git also lists files whose deletion is not committed yet.
        let Ok(text) = std::fs::read_to_string(root.join(name)) else { continue };
        left_out.extend(marks.iter().filter(|mark| text.contains(*mark)).map(|mark| format!("{name}: {mark}")));
    }
    assert!(left_out.is_empty(), "{left_out:?}");
    let nextest = std::fs::read_to_string(root.join(".config/nextest.toml")).expect("read nextest.toml");
    assert!(!nextest.contains("default-filter"), "nextest leaves tests out");
}

/// The basic tier does not build a test binary with `test = false`.
#[test]
fn the_extended_tier_builds_and_selects_the_binaries_that_the_basic_tier_leaves_out() {
    let (script, filters) = (include_str!("../../run/test.sh"), include_str!("../../extended.txt"));
    let metadata = cargo_metadata::MetadataCommand::new().no_deps().exec().expect("cargo metadata");
    let targets = metadata.packages.iter().flat_map(|package| &package.targets);
    let left_out: Vec<_> = targets.filter(|target| target.is_test() && !target.test).map(|it| &it.name).collect();
    assert!(!left_out.is_empty());
    for name in left_out {
        let is_selected = filters
            .lines()
            .any(|line| line == format!("binary({name})") || line == format!("binary_id({name}::{name})"));
        assert!(script.contains(&format!(" --test {name}")) && is_selected, "{name} is never run");
    }
}
