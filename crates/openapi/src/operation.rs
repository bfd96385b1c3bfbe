//! Derives an operation's OpenAPI security and standard error responses.
//!
//! A declaration lists only the errors that are specific to its operation. The rest follows from this table:
//!
//! | Operation | Responses |
//! |---|---|
//! | Any | 400, 500, 503 |
//! | Public | 401 |
//! | Signed-in, staff or admin | 401, 403 |
//! | Has a path parameter, unless it is a PUT to a name | 404 |
//! | Has a query parameter | 422 |
//! | Has a body | 413, and for JSON also 415 and 422 |
//! | Accepts an idempotency key | 409, 422 |
//! | Is not a GET | 412 |

use std::collections::BTreeMap;

use axum::http::{Method, StatusCode};
use service::idempotency::MAX_KEY_BYTES;
use service::{Access, Endpoint, ErrorBody, either};
use utoipa::__dev::SchemaReferences;
use utoipa::ToSchema;
use utoipa::openapi::path::{HttpMethod, Operation, Parameter, ParameterBuilder, ParameterIn, PathItem};
use utoipa::openapi::security::SecurityRequirement;
use utoipa::openapi::{
    Content, KnownFormat, ObjectBuilder, OpenApi, Ref, RefOr, Required, ResponseBuilder, Schema, SchemaFormat, Type,
};

use crate::document::BEARER;

pub(crate) const JSON: &str = "application/json";

/// Extension that marks an operation as ignoring idempotency keys: it runs on every request.
const IGNORES_KEY: &str = "x-carried-out-anew";

/// An operation that `#[service::api]` has declared.
pub struct Declared {
    /// Method, path and access.
    pub endpoint: &'static Endpoint,
    /// Returns the description, without the parts that follow from the endpoint.
    pub describe: fn() -> Description,
}

inventory::collect!(Declared);

/// An operation as `utoipa::path` describes it.
pub struct Description {
    operation: Operation,
    methods: Vec<HttpMethod>,
    schemas: Vec<(String, RefOr<Schema>)>,
}

impl Description {
    /// Collects the description, and the schemas that it refers to.
    pub fn of<P: utoipa::Path + SchemaReferences>(tag: Option<&str>) -> Self {
        let mut description = Self { operation: P::operation(), methods: P::methods(), schemas: Vec::new() };
        description.operation.tags = tag.map(|tag| vec![tag.to_owned()]);
        P::schemas(&mut description.schemas);
        description
    }

    pub(crate) fn add_to(mut self, openapi: &mut OpenApi, endpoint: &Endpoint) {
        if endpoint.ignores_key {
            self.operation.extensions.get_or_insert_default().insert(IGNORES_KEY.to_owned(), true.into());
        }
        describe(endpoint.access, &endpoint.method, &mut self.operation);
        openapi.paths.add_path_operation(endpoint.path, self.methods, self.operation);
        openapi.components.get_or_insert_default().schemas.extend(self.schemas);
    }
}

/// Adds the standard error responses to the gateway's handwritten document, in which each operation's `security` gives
/// its access. Only the gateway limits the rate of requests.
pub(crate) fn add_gateway_errors(openapi: &mut OpenApi) {
    for (method, operation) in openapi.paths.paths.values_mut().flat_map(operations) {
        let access = match operation.security.as_deref().unwrap_or_default() {
            [] => Access::Anonymous,
            [_] => Access::SignedIn,
            _ => Access::Public,
        };
        describe(access, &method, operation);
        add_error(operation, StatusCode::TOO_MANY_REQUESTS, &["the address has sent too many requests"]);
    }
}

fn describe(access: Access, method: &Method, operation: &mut Operation) {
    operation.security = Some(security(access));
    name_responses(operation);
    describe_files(operation);
    for (status, causes) in standard_errors(access, method, operation) {
        add_error(operation, status, &causes);
    }
    if accepts_key(method, operation) {
        operation.parameters.get_or_insert_default().push(RefOr::T(key_header()));
    }
    if let Access::Staff(permissions) = access {
        let cause = format!("the caller lacks the permission {}", either(permissions));
        add_error(operation, StatusCode::FORBIDDEN, &[&cause]);
        operation.extensions.get_or_insert_default().insert("x-permissions".to_owned(), serde_json::json!(permissions));
    }
}

/// Returns the alternative ways to authenticate. In OpenAPI, an empty requirement makes the others optional.
fn security(access: Access) -> Vec<SecurityRequirement> {
    let bearer = SecurityRequirement::new(BEARER, Vec::<String>::new());
    match access {
        Access::Anonymous => vec![],
        Access::Public | Access::OwnCredentials => vec![SecurityRequirement::default(), bearer],
        Access::SignedIn | Access::Staff(_) | Access::Admin => vec![bearer],
    }
}

fn access_errors(access: Access) -> Vec<(StatusCode, &'static str)> {
    let unauthenticated = (StatusCode::UNAUTHORIZED, "the bearer token is missing, invalid or expired");
    match access {
        Access::Anonymous => vec![],
        Access::Public | Access::OwnCredentials => {
            vec![(StatusCode::UNAUTHORIZED, "a bearer token is sent that is invalid or expired")]
        }
        Access::SignedIn => {
            vec![unauthenticated, (StatusCode::FORBIDDEN, "the caller is an API key that is not allowed to do this")]
        }
        Access::Staff(_) => vec![unauthenticated],
        Access::Admin => vec![unauthenticated, (StatusCode::FORBIDDEN, "the caller is not an admin")],
    }
}

/// Whether an operation accepts an idempotency key: it is mutating and not marked [`IGNORES_KEY`].
fn accepts_key(method: &Method, operation: &Operation) -> bool {
    let ignores_key = operation.extensions.as_ref().is_some_and(|extensions| extensions.contains_key(IGNORES_KEY));
    method != Method::GET && !ignores_key
}

fn key_header() -> Parameter {
    let key = ObjectBuilder::new().schema_type(Type::String).min_length(Some(1)).max_length(Some(MAX_KEY_BYTES));
    ParameterBuilder::new()
        .name("Idempotency-Key")
        .parameter_in(ParameterIn::Header)
        .required(Required::False)
        .description(Some(
            "Makes retries safe: for 24 hours, the same key and request return the original response. A different \
             request with the same key gets 422 `idempotency_key_reused`. Anonymous callers must use a random UUID.",
        ))
        .schema(Some(key))
        .build()
}

/// Returns the operations of a path, with their methods.
pub(crate) fn operations(item: &mut PathItem) -> impl Iterator<Item = (Method, &mut Operation)> {
    [
        (Method::GET, &mut item.get),
        (Method::POST, &mut item.post),
        (Method::PUT, &mut item.put),
        (Method::PATCH, &mut item.patch),
        (Method::DELETE, &mut item.delete),
    ]
    .into_iter()
    .filter_map(|(method, operation)| Some((method, operation.as_mut()?)))
}

/// Returns the causes of each error status that follows from an operation's access and inputs.
fn standard_errors(access: Access, method: &Method, operation: &Operation) -> BTreeMap<StatusCode, Vec<&'static str>> {
    let mut errors = access_errors(access);
    errors.extend([
        // Even without parameters or a body: `Caller` rejects an invalid `Idempotency-Key` header on every route.
        (StatusCode::BAD_REQUEST, "the request is malformed"),
        (StatusCode::INTERNAL_SERVER_ERROR, "an internal error occurred"),
        (StatusCode::SERVICE_UNAVAILABLE, "the request timed out or a dependency is unavailable"),
    ]);
    // A PUT may create a resource under a name, but ids are assigned by the service.
    let has_id = operation.parameters.iter().flatten().any(|item| matches!(item, RefOr::T(item) if item.name == "id"));
    if has_parameter(operation, &ParameterIn::Path) && (method != Method::PUT || has_id) {
        errors.push((StatusCode::NOT_FOUND, "the resource does not exist or the caller may not access it"));
    }
    if has_parameter(operation, &ParameterIn::Query) {
        errors.push((StatusCode::UNPROCESSABLE_ENTITY, "a query parameter is invalid"));
    }
    if let Some(RefOr::T(body)) = &operation.request_body {
        errors.push((StatusCode::PAYLOAD_TOO_LARGE, "the body is too large"));
        if body.content.contains_key(JSON) {
            errors.push((StatusCode::UNSUPPORTED_MEDIA_TYPE, "the content type is not JSON"));
            errors.push((StatusCode::UNPROCESSABLE_ENTITY, "a value in the body is invalid"));
        }
    }
    if accepts_key(method, operation) {
        errors.push((StatusCode::CONFLICT, "a request with the same idempotency key is still in progress"));
        errors.push((StatusCode::UNPROCESSABLE_ENTITY, "the idempotency key was used for a different request"));
    }
    if !method.is_safe() {
        errors.push((StatusCode::PRECONDITION_FAILED, "the request has a precondition header that cannot be checked"));
    }
    let mut causes = BTreeMap::<_, Vec<_>>::new();
    for (status, cause) in errors {
        causes.entry(status).or_default().push(cause);
    }
    causes
}

fn has_parameter(operation: &Operation, location: &ParameterIn) -> bool {
    let mut parameters = operation.parameters.iter().flatten();
    parameters.any(|parameter| matches!(parameter, RefOr::T(parameter) if parameter.parameter_in == *location))
}

/// Uses the reason phrase, such as `Conflict`, for each response without a description. OpenAPI 3.1 requires one.
fn name_responses(operation: &mut Operation) {
    for (status, response) in &mut operation.responses.responses {
        let reason = status.parse::<StatusCode>().ok().and_then(|status| status.canonical_reason());
        match (response, reason) {
            (RefOr::T(response), Some(reason)) if response.description.is_empty() => {
                response.description = reason.to_owned();
            }
            _ => {}
        }
    }
}

/// Describes `Vec<u8>` bodies as binary. utoipa describes them as lists of numbers, whatever their content type.
fn describe_files(operation: &mut Operation) {
    let request = operation.request_body.iter_mut().filter_map(inline).flat_map(|body| &mut body.content);
    let responses = operation.responses.responses.values_mut().filter_map(inline);
    for (content_type, content) in request.chain(responses.flat_map(|response| &mut response.content)) {
        let Some(content) = inline(content).filter(|_| content_type != JSON) else { continue };
        if matches!(content.schema, Some(RefOr::T(Schema::Array(_)))) {
            let binary = SchemaFormat::KnownFormat(KnownFormat::Binary);
            content.schema = Some(ObjectBuilder::new().schema_type(Type::String).format(Some(binary)).into());
        }
    }
}

fn inline<T>(item: &mut RefOr<T>) -> Option<&mut T> {
    match item {
        RefOr::T(item) => Some(item),
        RefOr::Ref(_) => None,
    }
}

/// Adds an error response. If the operation lists this status itself, appends the causes to its description.
fn add_error(operation: &mut Operation, status: StatusCode, causes: &[&str]) {
    let causes = causes.join(", or if ");
    let responses = &mut operation.responses.responses;
    match responses.get_mut(status.as_str()) {
        Some(RefOr::T(own)) => {
            own.description = format!("{}. Also returned if {causes}.", own.description.trim_end_matches('.'));
        }
        Some(RefOr::Ref(_)) => {}
        None => {
            let body = Content::new(Some(Ref::from_schema_name(ErrorBody::name())));
            let response = ResponseBuilder::new().description(format!("Returned if {causes}.")).content(JSON, body);
            responses.insert(status.as_str().to_owned(), response.into());
        }
    }
}
