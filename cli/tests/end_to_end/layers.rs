//! Dependencies run one way: cli -> gateway, services -> service, messaging -> database -> traces -> events.

use std::collections::{BTreeMap, BTreeSet};

use cargo_metadata::{DependencyKind, MetadataCommand};

const SERVICES: [&str; 6] = ["users", "products", "cart", "orders", "payments", "analytics"];

/// What each crate of the workspace may depend on, of the workspace.
fn allowed() -> BTreeMap<String, BTreeSet<String>> {
    let clients: Vec<String> = SERVICES.iter().map(|service| format!("{service}-client")).collect();
    let clients: Vec<&str> = clients.iter().map(String::as_str).collect();
    let mut rules: Vec<(String, Vec<&str>)> = vec![
        ("addresses".into(), vec![]),
        ("events".into(), vec![]),
        ("pricing".into(), vec!["events"]),
        ("asyncapi".into(), vec![]),
        ("traces".into(), vec!["events"]),
        ("database".into(), vec!["events", "traces"]),
        ("messaging".into(), vec!["events", "traces", "database"]),
        ("service".into(), vec!["events", "traces", "database"]),
        ("operations".into(), vec!["events", "database", "messaging", "service"]),
        ("mail".into(), vec!["events", "database", "service", "shop-settings", "addresses"]),
        ("shop-settings".into(), vec!["addresses", "events", "service"]),
        ("cache".into(), vec![]),
        ("servers".into(), vec![]),
        ("testkit".into(), vec!["events", "database", "messaging", "service", "servers"]),
        ("demo-catalogue".into(), vec!["events"]),
        ("catalogue-files".into(), vec!["events"]),
        ("product-images".into(), vec![]),
        ("invoice".into(), vec!["events"]),
        (
            "proof".into(),
            vec![
                "events",
                "orders",
                "products",
                "products-client",
                "cart",
                "cart-client",
                "payments",
                "payments-client",
            ],
        ),
        (
            "fuzz-checks".into(),
            [vec!["events", "service", "gateway", "payments", "catalogue-files"], clients.clone()].concat(),
        ),
        (
            "gateway".into(),
            [vec!["events", "traces", "asyncapi", "messaging", "service", "operations"], clients.clone()].concat(),
        ),
        (
            "cli".into(),
            [
                vec![
                    "events",
                    "traces",
                    "asyncapi",
                    "database",
                    "messaging",
                    "service",
                    "operations",
                    "mail",
                    "servers",
                    "cache",
                    "gateway",
                ],
                SERVICES.to_vec(),
                clients,
            ]
            .concat(),
        ),
    ];
    for service in SERVICES {
        rules.push((format!("{service}-client"), vec!["events", "service"]));
        let own = format!("{service}-client");
        let asks = match service {
            "orders" => vec!["cart-client", "payments-client", "users-client", "mail", "invoice"],
            "analytics" => vec!["orders-client", "products-client", "users-client"],
            "users" => vec!["mail"],
            "cart" => vec!["products-client"],
            "products" => vec!["demo-catalogue", "catalogue-files", "product-images", "cache"],
            _ => vec![],
        };
        let mut may: Vec<String> = ["events", "traces", "database", "messaging", "service"].map(str::to_owned).to_vec();
        may.extend(asks.into_iter().map(str::to_owned));
        may.push(own);
        let may: Vec<&'static str> = may.into_iter().map(|name| &*Box::leak(name.into_boxed_str())).collect();
        rules.push((service.to_owned(), may));
    }
    // The table of countries has no dependencies, so every crate may use it.
    for (_, may) in &mut rules {
        may.push("addresses");
    }
    let reads_settings =
        |name: &str| SERVICES.contains(&name) || ["mail", "gateway", "cli", "fuzz-checks"].contains(&name);
    rules.iter_mut().filter(|(name, _)| reads_settings(name)).for_each(|(_, may)| may.push("shop-settings"));
    let computes_prices = |name: &str| ["cart", "orders", "proof", "cli", "fuzz-checks"].contains(&name);
    rules.iter_mut().filter(|(name, _)| computes_prices(name)).for_each(|(_, may)| may.push("pricing"));
    rules.into_iter().map(|(name, may)| (name, may.into_iter().map(str::to_owned).collect())).collect()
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
        for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src")).expect("cli/src") {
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
