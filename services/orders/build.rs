//! Rebuilds the crate when a migration or an email template is added: `include_dir!` tracks only the files it has seen.

fn main() {
    println!("cargo::rerun-if-changed=migrations");
    println!("cargo::rerun-if-changed=templates");
}
