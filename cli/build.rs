//! Build script: makes cargo rebuild when a web bundle changes, and builds the bundles for `cargo install --git`.
//!
//! In a clone, `./prost` builds the bundles, and this script never runs npm.

use std::{
    path::Path,
    process::{Command, Stdio},
};

const BUNDLES: [&str; 2] = ["graphiql", "shop"];

/// Succeeds on the versions of Node.js that Vite supports.
const NODE_CHECK: &str = "const [major, minor] = process.versions.node.split('.').map(Number);\
    process.exit(major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19) ? 0 : 1)";

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    // Cargo marks its own git checkouts with this file.
    let is_install = Path::new("../.cargo-ok").exists();
    if is_install && let Err(cause) = BUNDLES.into_iter().try_for_each(build) {
        eprintln!("Prost's storefront and console could not be built: {cause}.");
        eprintln!("Building them needs Node.js 26 or later, npm, and access to the npm registry.");
        eprintln!("A release archive needs none of these: see docs/operators/deploy.md in Prost's repository.");
        std::process::exit(1);
    }
    for name in BUNDLES {
        let bundle = format!("../web/dist/{name}");
        // Cargo does not watch a missing folder.
        if let Err(error) = std::fs::create_dir_all(&bundle) {
            println!("cargo::warning=cannot create {bundle}: {error}; rebuild prost after building the web bundle");
        } else {
            println!("cargo::rerun-if-changed={bundle}");
        }
        let is_release = std::env::var("PROFILE").is_ok_and(|profile| profile == "release");
        if is_release && !Path::new(&bundle).join("index.html").exists() {
            println!(
                "cargo::warning=web/{name} is not built, so this binary lacks its pages; ./prost package builds it"
            );
        }
    }
}

/// Builds `web/NAME` into `web/dist/NAME`.
fn build(name: &str) -> Result<(), String> {
    let folder = Path::new("../web").join(name);
    run(&folder, "node", &["-e", NODE_CHECK]).map_err(|_| "Node.js is missing or too old".to_owned())?;
    let built = run(&folder, "npm", &["ci", "--omit=dev", "--no-audit", "--no-fund", "--loglevel=error"])
        .and_then(|()| run(&folder, "npm", &["run", "--silent", "build"]));
    // Cargo keeps its checkout, and would search these packages for manifests at the next install.
    drop(std::fs::remove_dir_all(folder.join("node_modules")));
    built.map_err(|cause| format!("{cause} in web/{name}"))
}

fn run(folder: &Path, program: &str, arguments: &[&str]) -> Result<(), String> {
    let mut command = Command::new(program);
    // Cargo reads this script's stdout as instructions.
    command.args(arguments).current_dir(folder).stdin(Stdio::null()).stdout(std::io::stderr());
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`{program} {}` failed ({status})", arguments.join(" "))),
        Err(error) => Err(format!("cannot run {program} ({error})")),
    }
}
