//! Dependencies run one way: cli -> gateway, services, modules -> service, messaging -> database -> events -> domain.

use std::collections::{BTreeMap, BTreeSet};

use cargo_metadata::{DependencyKind, MetadataCommand};

mod calls;
mod modules;

const SERVICES: &str = "users products cart orders payments analytics webhooks";
const GATEWAY: &str = "gateway gateway-core gateway-shop gateway-admin gateway-site";

/// Returns the workspace crates that each workspace crate may depend on.
fn allowed() -> BTreeMap<String, BTreeSet<String>> {
    let mut rules = BTreeMap::<String, BTreeSet<String>>::new();
    let mut allow = |crates: &str, dependencies: &str| {
        for name in crates.split_whitespace() {
            // These depend on no other crate, so every crate may use them.
            let dependencies = dependencies.split_whitespace().chain(["addresses", "json"]);
            rules.entry(name.to_owned()).or_default().extend(dependencies.map(str::to_owned));
        }
    };
    let clients = SERVICES.split(' ').map(|service| format!("{service}-client ")).collect::<String>();
    allow("addresses json events asyncapi cache servers product-images service-macros graphql-macros spreadsheets", "");
    allow("catalogue-files cart orders products gateway-admin fuzz-checks", "spreadsheets");
    allow("storage html-limits", "");
    allow("catalogue-values content shop-import", "html-limits");
    allow("users products commands", "storage");
    allow("orders-client", "cart-client products-client");
    allow("catalogue-files", "shop-settings users-client orders-client cart-client payments-client products-client");
    allow("translation", "domain events database service");
    allow("products products-client content cart-client gateway-admin shop-import", "translation");
    allow("pricing traces catalogue-files invoice", "domain events");
    allow("database", "domain events traces");
    allow("messaging service", "domain events traces database");
    allow("events messaging service", "service-macros");
    allow("graphql", "graphql-macros");
    allow("domain", "graphql service-macros");
    allow("events", "domain");
    allow("admin-api", "traces");
    allow(&format!("events service apps admin-api shop-settings translation {clients} {GATEWAY}"), "graphql");
    allow("admin-api testkit", "domain events database messaging service");
    allow("testkit", "servers");
    allow("openapi", "service service-macros");
    allow(&format!("apps admin-api shop-settings translation {clients}"), "openapi");
    allow("openapi-documents integration-tests", "");
    allow(&format!("shop-settings {clients}"), "domain events service");
    allow(&clients, "shop-settings");
    allow("mail", "domain events database service shop-settings");

    allow(SERVICES, "domain events traces database messaging service admin-api shop-settings");
    for service in SERVICES.split(' ') {
        allow(service, &format!("{service}-client"));
    }
    allow("users", "mail");
    allow("app-registry", "apps database domain secrets service");
    allow("payments", "app-registry");
    allow("payments payments-client", "users-client");
    allow("secrets", "database service");
    allow("users payments webhooks commands", "secrets");
    allow("apps", "domain events database service secrets");
    allow("cart orders payments gateway-core gateway-shop gateway-admin commands", "apps");
    allow("catalogue-values", "domain events spreadsheets");
    allow("products catalogue-files shop-import gateway-shop fuzz-checks", "catalogue-values");
    allow("content shop-import", "domain events database service shop-settings cart-client products-client");
    allow("shop-import", "products users-client orders-client payments-client spreadsheets catalogue-files");
    allow("products", "users-client product-images cache");
    allow("cart", "products-client pricing content");
    allow("orders", "cart-client payments-client products-client users-client mail invoice pricing");
    allow("webhooks", "orders-client products-client users-client");

    allow(GATEWAY, &format!("domain events traces messaging service admin-api shop-settings gateway-core {clients}"));
    allow("gateway gateway-site", "cache");
    allow("gateway-admin", "gateway-shop");
    allow("gateway-macros", "");
    allow("gateway-shop gateway-admin", "gateway-macros");
    allow("gateway-schema", "graphql gateway-shop gateway-admin");
    allow("gateway", "asyncapi gateway-shop gateway-admin gateway-schema gateway-site");

    allow("commands", "domain events traces asyncapi database messaging service admin-api mail servers cache pricing");
    allow("commands", &format!("shop-settings gateway content shop-import {SERVICES} {clients}"));
    allow("cli", "commands gateway");
    allow("proof", "domain events pricing orders products products-client cart cart-client payments payments-client");
    allow("fuzz-checks", "domain events service gateway payments catalogue-files pricing");
    rules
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
