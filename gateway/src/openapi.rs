//! OpenAPI description of the gateway's HTTP routes, for `/openapi.json`. The GraphQL API is described by its schema.

use utoipa::openapi::OpenApi;

/// Returns the description of the gateway's own routes. The routes that all services share are added where they are
/// mounted.
pub fn openapi() -> OpenApi {
    let mut openapi =
        serde_json::from_str(include_str!("../openapi.json")).expect("openapi.json is valid, as a test checks");
    service::add_gateway_errors(&mut openapi);
    openapi
}

#[cfg(test)]
mod tests {
    use super::openapi;

    #[test]
    fn it_describes_graphql() {
        let paths = openapi().paths.paths;
        let graphql = paths.get("/graphql").expect("described");
        assert!(graphql.get.is_some() && graphql.post.is_some());
        assert!(paths.contains_key("/schema.graphql") && paths.contains_key("/asyncapi.json"));
    }
}
