//! Conditional requests: a write whose precondition its operation cannot check is refused, never carried out blindly.

use axum::http::header::{HeaderName, IF_MATCH, IF_NONE_MATCH, IF_UNMODIFIED_SINCE};
use axum::http::{HeaderMap, Method, StatusCode};

use crate::endpoint::Endpoint;
use crate::error::Error;

/// Whether an operation checks the `If-Match` header itself.
#[derive(Clone, Copy, PartialEq, Eq)]
enum IfMatch {
    Checked,
    Unchecked,
}

/// Fails with 412 if the request has a precondition that its operation would ignore.
pub(crate) fn check(endpoint: &Endpoint, headers: &HeaderMap) -> Result<(), Error> {
    let if_match = if endpoint.checks_if_match { IfMatch::Checked } else { IfMatch::Unchecked };
    let Some(header) = unchecked(&endpoint.method, headers, if_match) else { return Ok(()) };
    let message = format!("this operation cannot check the {header} header, so nothing was changed");
    Err(Error::new(StatusCode::PRECONDITION_FAILED, "precondition_unsupported", message))
}

fn unchecked(method: &Method, headers: &HeaderMap, if_match: IfMatch) -> Option<HeaderName> {
    if method.is_safe() {
        return None;
    }
    // `If-Match: *` requires an existing resource, as every write does except a PUT.
    let is_implied = || method != Method::PUT && headers.get_all(IF_MATCH).iter().all(|value| value == "*");
    if headers.contains_key(IF_MATCH) && if_match == IfMatch::Unchecked && !is_implied() {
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
            let if_match = if method == Method::PATCH { IfMatch::Checked } else { IfMatch::Unchecked };
            assert_eq!(unchecked(&method, &headers, if_match), is_refused.then_some(name), "{method} {value}");
        }
    }
}
