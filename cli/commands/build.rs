//! Build script: records the commit for `prost --version`, in builds that are installed elsewhere.
//!
//! It does not watch a checkout's HEAD, because every commit would then recompile this crate.

use std::{path::Path, process::Command};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-env-changed=PROST_COMMIT");
    let commit = std::env::var("PROST_COMMIT").ok().or_else(installed_commit);
    println!("cargo::rustc-env=BUILD_COMMIT={}", commit.unwrap_or_default());
}

/// Returns the commit that `cargo install --git` checked out. Cargo marks its checkouts with `.cargo-ok`.
fn installed_commit() -> Option<String> {
    if !Path::new("../../.cargo-ok").exists() {
        return None;
    }
    let output = Command::new("git").args(["rev-parse", "--short=8", "HEAD"]).output().ok();
    match output.filter(|output| output.status.success()) {
        Some(output) => Some(String::from_utf8_lossy(&output.stdout).trim().to_owned()),
        // Cargo works without git, and names the checkout's folder after the commit.
        None => Some(Path::new("../..").canonicalize().ok()?.file_name()?.to_string_lossy().into_owned()),
    }
}
