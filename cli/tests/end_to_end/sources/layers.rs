//! Dependencies run one way: cli -> gateway, services -> service, messaging -> database -> traces -> events.

use std::collections::{BTreeMap, BTreeSet};

use cargo_metadata::{DependencyKind, MetadataCommand};

const SERVICES: &str = "users products cart orders payments analytics webhooks";
const GATEWAY: &str = "gateway gateway-core gateway-shop gateway-admin gateway-site";

/// Returns the workspace crates that each workspace crate may depend on.
fn allowed() -> BTreeMap<String, BTreeSet<String>> {
    let mut rules = BTreeMap::<String, BTreeSet<String>>::new();
    let mut allow = |crates: &str, dependencies: &str| {
        for name in crates.split_whitespace() {
            // The table of countries has no dependencies, so every crate may use it.
            let dependencies = dependencies.split_whitespace().chain(["addresses"]);
            rules.entry(name.to_owned()).or_default().extend(dependencies.map(str::to_owned));
        }
    };
    let clients = SERVICES.split(' ').map(|service| format!("{service}-client ")).collect::<String>();
    allow("addresses events asyncapi cache servers product-images service-macros tables", "");
    allow("catalogue-files cart orders products gateway-admin fuzz-checks", "tables");
    allow("storage", "");
    allow("products commands", "storage");
    allow("orders-client", "cart-client");
    allow("catalogue-files", "users-client orders-client cart-client");
    allow("translation", "events database service");
    allow("products products-client cart cart-client gateway-admin", "translation");
    allow("pricing traces demo-catalogue catalogue-files invoice", "events");
    allow("database", "events traces");
    allow("messaging service", "events traces database");
    allow("messaging service gateway-graphql", "service-macros");
    allow("operations testkit", "events database messaging service");
    allow("testkit", "servers");
    allow(&format!("shop-settings {clients}"), "events service");
    allow(&clients, "shop-settings");
    allow("mail", "events database service shop-settings");

    allow(SERVICES, "events traces database messaging service shop-settings");
    for service in SERVICES.split(' ') {
        allow(service, &format!("{service}-client"));
    }
    allow("users", "mail");
    allow("payments payments-client", "users-client");
    allow("secrets", "database service");
    allow("users payments webhooks commands", "secrets");
    allow("products", "users-client orders-client cart-client");
    allow("products", "demo-catalogue catalogue-files product-images cache");
    allow("cart", "products-client pricing");
    allow("orders", "cart-client payments-client products-client users-client mail invoice pricing");
    allow("webhooks", "orders-client products-client users-client");

    allow(GATEWAY, &format!("events traces messaging service operations shop-settings gateway-core {clients}"));
    allow("gateway gateway-site", "cache");
    allow("gateway-admin", "gateway-shop");
    allow("gateway-core gateway-shop gateway-admin", "gateway-graphql");
    allow("gateway-schema", "gateway-graphql gateway-shop gateway-admin");
    allow("gateway", "asyncapi gateway-shop gateway-admin gateway-schema gateway-site");

    allow("commands", "events traces asyncapi database messaging service operations mail servers cache pricing");
    allow("commands", &format!("shop-settings gateway {SERVICES} {clients}"));
    allow("cli", "commands gateway");
    allow("proof", "events pricing orders products products-client cart cart-client payments payments-client");
    allow("fuzz-checks", "events service gateway payments catalogue-files pricing");
    rules
}

/// A crate with `test = false` would skip its unit tests silently.
#[test]
fn crates_without_a_test_build_have_no_unit_tests() {
    let search = std::process::Command::new("grep")
        .args([
            "-rl",
            "cfg(test)",
            "gateway/shop",
            "gateway/admin",
            "gateway/graphql",
            "gateway/schema",
            "crates/service-macros",
            "crates/tables",
            "cli/src",
        ])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .expect("run grep");
    assert_eq!((search.status.code(), String::from_utf8_lossy(&search.stdout).as_ref()), (Some(1), ""));
}

/// Elsewhere, the dev profile in Cargo.toml would skip them silently.
#[test]
fn debug_assertions_are_only_in_crates_that_enable_them() {
    let search = std::process::Command::new("grep")
        .args(["-rlE", "--include=*.rs", "debug_assert(ions|(_eq|_ne)?!)"])
        .args(["cli", "crates", "gateway", "proof", "services"])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .expect("run grep");
    assert!(search.status.success());
    let enabled = ["crates/service/", "cli/src/", "cli/tests/", "gateway/src/", "gateway/tests/"];
    for file in String::from_utf8_lossy(&search.stdout).lines() {
        assert!(enabled.iter().any(|folder| file.starts_with(folder)), "{file} is built without debug assertions");
    }
}

#[test]
fn dependencies_run_one_way() {
    let metadata = MetadataCommand::new()
        .manifest_path(concat!(env!("CARGO_MANIFEST_DIR"), "/../Cargo.toml"))
        .no_deps()
        .exec()
        .expect("cargo metadata");
    let allowed = allowed();
    let members: BTreeSet<String> = metadata.packages.iter().map(|package| package.name.to_string()).collect();
    let mut broken = Vec::new();
    for package in &metadata.packages {
        let name = package.name.to_string();
        let Some(may) = allowed.get(&name) else {
            broken.push(format!("{name} has no rule here"));
            continue;
        };
        for dependency in package.dependencies.iter().filter(|dependency| dependency.kind == DependencyKind::Normal) {
            if members.contains(&dependency.name) && !may.contains(&dependency.name) {
                broken.push(format!("{name} may not depend on {}", dependency.name));
            }
        }
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

/// Imports among the top-level modules of `cli`, found by a text search for `crate::`.
mod cli_modules {
    use std::collections::{BTreeMap, BTreeSet};
    use std::fs;
    use std::path::Path;

    /// Returns the code of a Rust file, or of each one below a folder, without comment lines.
    fn code(path: &Path) -> String {
        if path.is_dir() {
            fs::read_dir(path).expect("a folder").map(|entry| code(&entry.expect("an entry").path())).collect()
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(path).expect("a source file");
            text.split_inclusive('\n').filter(|line| !line.trim_start().starts_with("//")).collect()
        } else {
            String::new()
        }
    }

    fn first_name(path: &str) -> String {
        path.trim_start().chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect()
    }

    /// Returns `a`, `b` and `d` for `crate::a::X` and `crate::{b::{c, Y}, d}`.
    fn imported_modules(code: &str) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for path in code.split("crate::").skip(1) {
            names.insert(first_name(path));
            let mut depth = 0;
            for (at, character) in path.char_indices() {
                match character {
                    '{' => depth += 1,
                    '}' => depth -= 1,
                    _ => {}
                }
                if depth <= 0 {
                    break;
                }
                if depth == 1 && matches!(character, '{' | ',') {
                    names.insert(first_name(&path[at + 1..]));
                }
            }
        }
        names
    }

    #[test]
    fn imports_have_no_cycle() {
        let mut imports: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/commands/src")).expect("the sources") {
            let path = entry.expect("an entry").path();
            let module = path.file_stem().expect("a name").to_string_lossy().into_owned();
            let mut others = imported_modules(&code(&path));
            others.remove(&module);
            imports.entry(module).or_default().extend(others);
        }
        assert!(imports["arguments"].contains("up"), "the search misses imports: {imports:?}");
        // A module in a cycle both imports and is imported. Remove all others until nothing changes.
        loop {
            let before = imports.clone();
            imports.retain(|module, others| {
                others.retain(|other| before.contains_key(other));
                !others.is_empty() && before.values().any(|imported| imported.contains(module))
            });
            if imports == before {
                break;
            }
        }
        assert!(imports.is_empty(), "these modules import each other in a cycle: {imports:#?}");
    }
}
