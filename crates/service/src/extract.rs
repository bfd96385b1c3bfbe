//! Request extractors that reject with the standard error body: 400 for malformed JSON or an invalid path or query
//! value, 413 for an oversized body, 415 for a wrong content type, 422 for wrong JSON types.
//!
//! They only deserialise. Values are validated with [`crate::validate`] in the service, which clients in the same
//! process call too.

use axum::body::Bytes;
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::http::header::CONTENT_TYPE;
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use json::{Mismatch, Tree};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use crate::error::{Error, FieldError};
use crate::ignored::Ignored;

/// A JSON request or response body.
#[derive(Clone, Copy, Debug, Default)]
pub struct Json<T>(pub T);

/// A raw request body.
#[derive(Clone, Debug, Default)]
pub struct Binary(pub Bytes);

/// Query string parameters.
#[derive(Clone, Copy, Debug, Default)]
pub struct Query<T>(pub T);

/// Path parameters.
#[derive(Clone, Copy, Debug, Default)]
pub struct Path<T>(pub T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for Json<T> {
    type Rejection = Error;

    async fn from_request(request: Request, state: &S) -> Result<Self, Error> {
        require_json(request.headers())?;
        let ignored = Ignored::of(request.extensions());
        from_json(&read(request, state).await?, &ignored).map(Self)
    }
}

impl<S: Send + Sync> FromRequest<S> for Binary {
    type Rejection = Error;

    async fn from_request(request: Request, state: &S) -> Result<Self, Error> {
        read(request, state).await.map(Self)
    }
}

impl<T: Serialize> IntoResponse for Json<T> {
    fn into_response(self) -> Response {
        respond(StatusCode::OK, serde_json::to_vec(&self.0))
    }
}

/// Builds the response with a serialised body.
pub(crate) fn respond(status: StatusCode, json: serde_json::Result<Vec<u8>>) -> Response {
    match json {
        Ok(json) => (status, [(CONTENT_TYPE, "application/json")], json).into_response(),
        Err(error) => Error::internal(error).into_response(),
    }
}

impl<T: DeserializeOwned + Send, S: Send + Sync> FromRequestParts<S> for Query<T> {
    type Rejection = Error;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, Error> {
        from_query(parts).map(Self)
    }
}

impl<T: DeserializeOwned + Send, S: Send + Sync> FromRequestParts<S> for Path<T> {
    type Rejection = Error;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Error> {
        match axum::extract::Path::from_request_parts(parts, state).await {
            Ok(axum::extract::Path(path)) => Ok(Self(path)),
            Err(rejection) if rejection.status().is_client_error() => {
                Err(Error::bad_request("invalid_path", rejection.body_text()))
            }
            Err(rejection) => Err(Error::internal(rejection.body_text())),
        }
    }
}

pub(crate) fn require_json(headers: &HeaderMap) -> Result<(), Error> {
    if is_json(headers) {
        return Ok(());
    }
    let message = "the body must be JSON, with Content-Type: application/json";
    Err(Error::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "unsupported_media_type", message))
}

fn is_json(headers: &HeaderMap) -> bool {
    let Some(content_type) = headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok()) else { return false };
    let essence = content_type.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
    essence == "application/json" || (essence.starts_with("application/") && essence.ends_with("+json"))
}

async fn read<S: Send + Sync>(request: Request, state: &S) -> Result<Bytes, Error> {
    let limit = request.extensions().get::<BodyLimit>().copied();
    match Bytes::from_request(request, state).await {
        Ok(bytes) => Ok(bytes),
        Err(rejection) if rejection.status() == StatusCode::PAYLOAD_TOO_LARGE => Err(too_large(limit)),
        Err(_) => Err(Error::bad_request("incomplete_body", "the request body is incomplete")),
    }
}

/// The maximum size of this request's body, in bytes.
#[derive(Clone, Copy)]
pub(crate) struct BodyLimit(pub(crate) usize);

pub(crate) fn too_large(limit: Option<BodyLimit>) -> Error {
    let limit = limit.map(|BodyLimit(bytes)| format!(" of {bytes} bytes")).unwrap_or_default();
    let message = format!(
        "the request body is larger than the limit{limit}; send less in one request, or raise REQUEST_BODY_BYTES"
    );
    Error::new(StatusCode::PAYLOAD_TOO_LARGE, "payload_too_large", message)
}

/// Whether a JSON string contains NUL, which PostgreSQL cannot store. JSON always escapes it.
fn holds_nul(json: &[u8]) -> bool {
    let is_escape = |at: usize| json[..at].iter().rev().take_while(|byte| **byte == b'\\').count() % 2 == 0;
    json.contains(&b'\\') && json.windows(6).enumerate().any(|(at, text)| text == br"\u0000" && is_escape(at))
}

/// Reads a JSON body without parsing its values. The errors are those of the [`Json`] extractor.
#[expect(clippy::disallowed_methods, reason = "json cannot read a RawValue")]
pub async fn raw_json(request: Request) -> Result<Box<RawValue>, Error> {
    require_json(request.headers())?;
    serde_json::from_slice(storable(&read(request, &()).await?)?).map_err(malformed)
}

/// Reads JSON as the [`Json`] extractor does.
pub(crate) fn from_json<T: DeserializeOwned>(json: &[u8], ignored: &Ignored) -> Result<T, Error> {
    match parse(json) {
        Ok(tree) => {
            let value = read_tree(&tree, wrong_field);
            ignored.note_fields(&tree);
            value
        }
        Err(error) => Err(error),
    }
}

fn parse(json: &[u8]) -> Result<Tree<'_>, Error> {
    Tree::parse(storable(json)?).map_err(malformed)
}

fn read_tree<T: DeserializeOwned>(tree: &Tree<'_>, refuse: fn(Mismatch) -> Error) -> Result<T, Error> {
    match tree.read() {
        Ok(value) => Ok(value),
        Err(mismatch) => Err(refuse(mismatch)),
    }
}

fn storable(json: &[u8]) -> Result<&[u8], Error> {
    if holds_nul(json) {
        return Err(Error::unprocessable("invalid_characters", "the text contains characters that cannot be stored"));
    }
    Ok(json)
}

fn malformed(error: serde_json::Error) -> Error {
    Error::bad_request("malformed_json", format!("the request body is not valid JSON: {error}"))
}

fn wrong_field(Mismatch { path, error }: Mismatch) -> Error {
    let reason = error.to_string();
    let (code, field) = match reason.strip_prefix("missing field `").and_then(|rest| rest.strip_suffix('`')) {
        Some(missing) if path.is_empty() => ("missing", missing.to_owned()),
        Some(missing) => ("missing", format!("{path}.{missing}")),
        None if reason.starts_with("unknown field") => ("unknown", path),
        None => ("invalid", path),
    };
    Error::validation(vec![FieldError::new(field, code, reason)])
}

/// Parses the query string as the [`Query`] extractor does.
pub(crate) fn from_query<T: DeserializeOwned>(request: &Parts) -> Result<T, Error> {
    let tree = parameters(&request.uri);
    let value = read_tree(&tree, wrong_parameter);
    Ignored::of(&request.extensions).note_parameters(&tree);
    value
}

fn parameters(uri: &Uri) -> Tree<'_> {
    Tree::of_parameters(url::form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes()).collect())
}

fn wrong_parameter(mismatch: Mismatch) -> Error {
    let message = format!("Failed to deserialize query string: {}", mismatch.into_error());
    Error::bad_request("invalid_query", message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_nul_is_detected_but_an_escaped_lookalike_is_not() {
        for json in [r#""\u0000""#, r#"{"a": "b\u0000"}"#, r#""\\\u0000""#] {
            assert!(holds_nul(json.as_bytes()), "{json}");
        }
        for json in [r#""\\u0000""#, r#""\u00001"#.split_at(5).0, r#""\u0001""#, ""] {
            assert!(!holds_nul(json.as_bytes()), "{json}");
        }
    }
}
