//! REST operations, read from each service's OpenAPI document.

use reqwest::Method;
use serde_json::Value;

use super::World;
use crate::support::shop::SERVICES;

/// Monitoring endpoints, which need no login.
const MONITORING: [&str; 4] = ["/health", "/livez", "/readyz", "/metrics"];

/// One operation, as its service describes it.
#[derive(Debug, Clone)]
pub struct Operation {
    pub service: &'static str,
    pub method: Method,
    pub path: String,
    /// Its parameters and body. References point into `components`.
    pub operation: Value,
    pub components: Value,
}

/// Returns the REST operations of all services. [`super::introspection`] lists the gateway's GraphQL fields.
pub async fn operations(world: &World) -> Vec<Operation> {
    let mut all = Vec::new();
    for service in SERVICES.into_iter().filter(|service| *service != "gateway") {
        all.extend(operations_of(world, service).await);
    }
    assert!(all.len() > 50, "only {} operations were found", all.len());
    all
}

/// Returns the gateway's uploads, downloads and MCP endpoint: its routes that read a token, apart from GraphQL.
pub async fn file_routes(world: &World) -> Vec<Operation> {
    let mut routes = operations_of(world, "gateway").await;
    routes.retain(|route| route.operation["security"][0].is_object());
    routes
}

async fn operations_of(world: &World, service: &'static str) -> Vec<Operation> {
    let mut all = Vec::new();
    let document = world.succeed(world.request(service, Method::GET, "/openapi.json")).await.json;
    for rest in document.to_string().split("\"$ref\":\"#").skip(1) {
        let reference = rest.split('"').next().unwrap_or_default();
        assert!(document.pointer(reference).is_some(), "{service} does not define {reference}");
    }
    let paths = document["paths"].as_object().into_iter().flatten();
    for (path, operations) in paths.filter(|(path, _)| !MONITORING.contains(&path.as_str())) {
        for (method, operation) in operations.as_object().expect("operations by method") {
            let Ok(method) = Method::from_bytes(method.to_uppercase().as_bytes()) else { continue };
            // Process information is public, and GraphQL has its own rules.
            if operation["tags"][0] == "process" || path == "/graphql" {
                continue;
            }
            all.push(Operation {
                service,
                method,
                path: path.clone(),
                operation: operation.clone(),
                components: document["components"]["schemas"].clone(),
            });
        }
    }
    all
}

/// Resolves a schema reference, including a nullable one.
pub fn resolve<'a>(schema: &'a Value, components: &'a Value) -> &'a Value {
    if let Some(name) = schema["$ref"].as_str().and_then(|path| path.rsplit('/').next()) {
        return resolve(&components[name], components);
    }
    let alternatives = schema["oneOf"].as_array().or_else(|| schema["anyOf"].as_array());
    let other_than_null = |one: &&Value| one["type"] != "null";
    match alternatives.map(|all| all.iter().filter(other_than_null).collect::<Vec<_>>()) {
        Some(rest) if rest.len() == 1 => resolve(rest[0], components),
        _ => schema,
    }
}
