//! Conditional requests: a write whose precondition its operation cannot check is refused, never carried out blindly.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::header::{HeaderName, IF_MATCH, IF_NONE_MATCH, IF_UNMODIFIED_SINCE};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use utoipa::openapi::RefOr;
use utoipa::openapi::path::Operation;

use crate::error::Error;

/// Returns whether the operation declares the `If-Match` header, and so checks it itself.
pub(crate) fn checks_if_match(operation: &Operation) -> bool {
    let mut parameters = operation.parameters.iter().flatten();
    parameters.any(|parameter| matches!(parameter, RefOr::T(parameter) if parameter.name == "If-Match"))
}

/// Middleware of one path. The state lists its methods that check `If-Match`.
pub(crate) async fn refuse_unchecked(State(checking): State<Arc<[Method]>>, request: Request, next: Next) -> Response {
    let Some(header) = unchecked(request.method(), request.headers(), &checking) else {
        return next.run(request).await;
    };
    let message = format!("this operation cannot check the {header} header, so nothing was changed");
    Error::new(StatusCode::PRECONDITION_FAILED, "precondition_unsupported", message).into_response()
}

fn unchecked(method: &Method, headers: &HeaderMap, checking: &[Method]) -> Option<HeaderName> {
    if method.is_safe() {
        return None;
    }
    // `If-Match: *` requires an existing resource, as every write does except a PUT.
    let is_implied = || method != Method::PUT && headers.get_all(IF_MATCH).iter().all(|value| value == "*");
    if headers.contains_key(IF_MATCH) && !checking.contains(method) && !is_implied() {
        return Some(IF_MATCH);
    }
    [IF_NONE_MATCH, IF_UNMODIFIED_SINCE].into_iter().find(|name| headers.contains_key(name))
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn a_write_is_refused_unless_its_precondition_is_checked() {
        for (method, name, value, is_refused) in [
            (Method::PATCH, IF_MATCH, "\"1\"", false),
            (Method::DELETE, IF_MATCH, "\"1\"", true),
            (Method::DELETE, IF_MATCH, "*", false),
            (Method::PUT, IF_MATCH, "*", true),
            (Method::PATCH, IF_NONE_MATCH, "*", true),
            (Method::POST, IF_UNMODIFIED_SINCE, "Thu, 01 Jan 2026 00:00:00 GMT", true),
            (Method::GET, IF_NONE_MATCH, "\"1\"", false),
        ] {
            let headers = HeaderMap::from_iter([(name.clone(), HeaderValue::from_static(value))]);
            assert_eq!(unchecked(&method, &headers, &[Method::PATCH]), is_refused.then_some(name), "{method} {value}");
        }
    }
}
