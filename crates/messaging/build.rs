//! Rebuilds the crate when a migration is added: `include_dir!` tracks only the files it has seen.

fn main() {
    println!("cargo::rerun-if-changed=migrations");
}
