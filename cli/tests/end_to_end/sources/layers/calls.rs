//! Calls between services and modules form no cycle, and ARCHITECTURE.md draws exactly these calls.

use std::collections::BTreeSet;

use super::modules::{Imports, cycles, sources};

const SERVICES: [&str; 6] = ["users", "products", "cart", "orders", "payments", "analytics"];
/// Each module with its host, whose client crate may declare the module's own operations.
const MODULES: [(&str, &str); 4] =
    [("app-registry", "payments"), ("content", "cart"), ("import", "products"), ("webhooks", "analytics")];
/// The operations that shared crates declare, and who serves them.
const SHARED: [(&str, &str); 3] =
    [("AppsClient", "app-registry"), (".replicate_app(", "cart"), ("SettingsClient", "content")];

/// Returns who calls whom. The polls for settings and revocations are missing, because the process runs them.
fn calls() -> Imports {
    let nodes =
        SERVICES.map(|name| ("services", name, name)).into_iter().chain(MODULES.map(|it| ("modules", it.0, it.1)));
    let of_node = |(folder, name, host): (&str, &str, &str)| {
        let code = String::from_iter(sources(&format!("{folder}/{name}/src")).into_iter().map(|(_, code)| code));
        let manifest = format!("{}/../{folder}/{name}/Cargo.toml", env!("CARGO_MANIFEST_DIR"));
        let manifest = std::fs::read_to_string(manifest).expect("a manifest");
        let dependencies = manifest.split("[dev-dependencies]").next().unwrap_or_default();
        let uses = |name: &str| dependencies.contains(&format!("\n{name}.workspace"));
        // A module in its host's dependencies only declares its operations there; any other calls the host.
        let is_below_host = ["app-registry", "content"].contains(&name);
        let services =
            SERVICES.into_iter().filter(|it| uses(&format!("{it}-client")) && !(is_below_host && *it == host));
        let modules = MODULES.into_iter().map(|it| it.0).filter(|it| uses(it) || uses(&format!("{it}-client")));
        let shared = SHARED.into_iter().filter(|(item, _)| code.contains(item)).map(|(_, server)| server);
        let called = services.chain(modules).chain(shared).filter(|it| *it != name);
        (name.to_owned(), called.map(str::to_owned).collect())
    };
    nodes.map(of_node).collect()
}

#[test]
fn calls_between_services_form_no_cycle() {
    let mut calls = calls();
    assert_eq!(cycles(calls.clone()), Imports::new(), "these call each other; store the fact instead (ADR 90)");
    calls.get_mut("cart").expect("cart").insert("orders".to_owned());
    assert!(!cycles(calls).is_empty(), "a call from cart to orders is a cycle");
}

#[test]
fn the_architecture_draws_every_call() {
    let page = include_str!("../../../../../ARCHITECTURE.md");
    let arrows = page.lines().filter_map(|line| line.trim().split_once(" --> "));
    let drawn = arrows.flat_map(|(from, all)| all.split(" & ").map(move |to| (from.to_owned(), to.to_owned())));
    let actual = calls().into_iter().flat_map(|(from, all)| all.into_iter().map(move |to| (from.clone(), to)));
    assert_eq!(BTreeSet::from_iter(drawn), BTreeSet::from_iter(actual));
}
