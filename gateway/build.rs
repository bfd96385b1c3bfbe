//! Build script: makes cargo rebuild when a web bundle changes. It creates the folders, as a missing one is not
//! watched.

fn main() {
    for bundle in ["../web/dist/graphiql", "../web/dist/shop"] {
        if let Err(error) = std::fs::create_dir_all(bundle) {
            println!(
                "cargo::warning=cannot create {bundle}: {error}; rebuild the gateway after building the web bundle"
            );
        } else {
            println!("cargo::rerun-if-changed={bundle}");
        }
    }
    println!("cargo::rerun-if-changed=build.rs");
}
