//! Whole documents, and the parts that they share: the info block, the `bearer` security scheme, the error schema, the
//! standard routes and the order of tags.

use service::{Endpoint, ErrorBody};
use utoipa::openapi::path::{HttpMethod, OperationBuilder};
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::tag::TagBuilder;
use utoipa::openapi::{
    Content, InfoBuilder, LicenseBuilder, OpenApi, PathItem, RefOr, Response, ResponseBuilder, Schema,
};
use utoipa::{PartialSchema, ToSchema};

use crate::bounds::add_bounds;
use crate::operation::{Declared, JSON, add_gateway_errors, operations};

const OVERVIEW: &str = "Log in with `POST /login` of the users service, and enter the token under *Authorize*. Money is an \
exact decimal string with a currency. Lists are paginated with `next_cursor`. A response can leave out an optional \
field that is null, false or empty. Errors have an `ErrorBody`. An unknown field or query parameter is either \
refused, or ignored and named in the response header `X-Ignored-Fields`.";

/// Name of the security scheme for bearer tokens.
pub(crate) const BEARER: &str = "bearer";

/// Tag of the `/admin/` routes.
const OPERATORS: &str = "operators";
/// Tag of the health and metrics routes.
const PROCESS: &str = "process";

/// Returns a service's document, with the declared operations that `serves` accepts.
pub fn of_service(service: &str, version: &str, serves: impl Fn(&Endpoint) -> bool) -> OpenApi {
    let mut declared = Vec::from_iter(inventory::iter::<Declared>.into_iter().filter(|it| serves(it.endpoint)));
    // Their order depends on the linker.
    declared.sort_by_key(|it| it.endpoint.action);
    let mut openapi = OpenApi::default();
    for Declared { endpoint, describe } in declared {
        describe().add_to(&mut openapi, endpoint);
    }
    complete(openapi, service, version)
}

/// Completes the gateway's handwritten document.
pub fn of_gateway(mut openapi: OpenApi, version: &str) -> OpenApi {
    add_gateway_errors(&mut openapi);
    complete(openapi, "gateway", version)
}

/// Adds the common parts to a document.
fn complete(mut openapi: OpenApi, service: &str, version: &str) -> OpenApi {
    let license = LicenseBuilder::new().name("Apache-2.0").identifier(Some("Apache-2.0")).build();
    let info = InfoBuilder::new().title(format!("Prost: {service}")).version(version).license(Some(license));
    openapi.info = info.description(Some(OVERVIEW)).build();
    let bearer = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).bearer_format("JWT").build();
    let components = openapi.components.get_or_insert_default();
    components.add_security_scheme(BEARER, SecurityScheme::Http(bearer));
    components.schemas.extend(error_schemas());
    add_bounds(components);
    for (path, operation) in common_operations() {
        openapi.paths.paths.insert(path.to_owned(), PathItem::new(HttpMethod::Get, operation));
    }
    group(&mut openapi, service);
    openapi
}

/// Returns the schema of [`ErrorBody`] and the schemas that it refers to, by name.
fn error_schemas() -> Vec<(String, RefOr<Schema>)> {
    let mut schemas = vec![(ErrorBody::name().into_owned(), ErrorBody::schema())];
    ErrorBody::schemas(&mut schemas);
    schemas
}

/// Tags untagged operations, and orders the tags: the service's own first, admin and process routes last.
fn group(openapi: &mut OpenApi, service: &str) {
    let mut groups: Vec<String> = Vec::new();
    for (path, item) in &mut openapi.paths.paths {
        let fallback = if path.starts_with("/admin/") { OPERATORS } else { service };
        for (_, operation) in operations(item) {
            groups.extend(operation.tags.get_or_insert_with(|| vec![fallback.to_owned()]).iter().cloned());
        }
    }
    let rank = |group: &str| match group {
        OPERATORS => 2,
        PROCESS => 3,
        _ => u8::from(group != service),
    };
    groups.sort_by(|one, other| (rank(one), one).cmp(&(rank(other), other)));
    groups.dedup();
    openapi.tags = Some(groups.into_iter().map(|name| TagBuilder::new().name(name).build()).collect());
}

/// Describes the routes that [`service::health::standard_routes`] mounts.
fn common_operations() -> Vec<(&'static str, OperationBuilder)> {
    let operation = |summary: &str, ok: Response| {
        let open = OperationBuilder::new().securities(Some([]));
        open.tag(PROCESS).summary(Some(summary)).response("200", ok)
    };
    let unwell = response(JSON, "The service is shutting down, or a dependency is down");
    let not_ready = response(JSON, "The service is shutting down, or an essential dependency is down");
    vec![
        (
            "/health",
            operation("Health of the service and its dependencies", response(JSON, "All dependencies are up"))
                .response("503", unwell),
        ),
        (
            "/readyz",
            operation("Readiness probe", response(JSON, "The service is ready for requests"))
                .response("503", not_ready),
        ),
        ("/livez", operation("Liveness probe", response(JSON, "The process is running"))),
        ("/metrics", operation("Prometheus metrics", response("text/plain", "Metrics in the Prometheus text format"))),
    ]
}

fn response(content_type: &str, description: &str) -> Response {
    ResponseBuilder::new().description(description).content(content_type, Content::default()).build()
}
