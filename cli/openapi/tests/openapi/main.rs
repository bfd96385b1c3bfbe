//! Generates the OpenAPI documents, and checks that the committed ones are up to date.

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]

mod apps;
mod bounds;
mod declarations;

use std::path::Path;

use admin_api::AdminClient;
use service::Endpoint;
// Linking a crate registers its operations.
use {
    analytics_client as _, cart_client as _, orders_client as _, payments_client as _, products_client as _,
    shop_settings as _, users_client as _, webhooks_client as _,
};

const SERVICES: [&str; 6] = ["users", "products", "cart", "orders", "payments", "analytics"];
const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Every service has the admin operations, but only users sends alerts.
fn serves(service: &str, endpoint: &Endpoint) -> bool {
    match endpoint.service {
        AdminClient::SERVICE => service == "users" || endpoint.path != AdminClient::REPORT_PROBLEMS.path,
        owner => owner == service,
    }
}

/// Returns each document's path within `docs`, and its text.
fn documents() -> Vec<(String, String)> {
    let gateway = serde_json::from_str(include_str!("../../../../gateway/openapi.json")).expect("an OpenAPI document");
    let services = SERVICES.map(|name| (name, openapi::of_service(name, VERSION, |endpoint| serves(name, endpoint))));
    let documents = services.into_iter().chain([("gateway", openapi::of_gateway(gateway, VERSION))]);
    // As a `Value`, which sorts the keys: utoipa keeps extensions in a hash map.
    let file = |(name, document)| (format!("openapi/{name}.json"), format!("{:#}\n", serde_json::json!(document)));
    documents.map(file).chain([("apps-openapi.json".to_owned(), apps::document())]).collect()
}

/// `./prost generate` runs this test with `UPDATE_SCHEMA` set, which writes the files.
#[test]
fn the_committed_documents_are_up_to_date() {
    for (name, text) in documents() {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs").join(&name);
        let is_current = std::fs::read_to_string(&path).is_ok_and(|committed| committed == text);
        if !is_current {
            assert!(std::env::var_os("UPDATE_SCHEMA").is_some(), "docs/{name} is out of date; run ./prost generate");
            std::fs::write(&path, text).expect("write the document");
        }
    }
}

#[test]
fn every_reference_has_a_schema() {
    for (name, text) in documents() {
        let document: serde_json::Value = serde_json::from_str(&text).expect("JSON");
        for rest in text.split("\"#/components/schemas/").skip(1) {
            let schema = rest.split('"').next().unwrap_or_default();
            assert!(document["components"]["schemas"][schema].is_object(), "{name} lacks {schema}");
        }
    }
}
