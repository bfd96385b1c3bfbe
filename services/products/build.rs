//! Rebuilds the crate when a migration or a demo image is added: `include_dir!` tracks only the files it has seen.

fn main() {
    println!("cargo::rerun-if-changed=migrations");
    println!("cargo::rerun-if-changed=demo/images");
}
