//! The request of a REST route.

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::http::HeaderMap;
use axum::http::header::CONTENT_TYPE;
use axum::http::request::Parts;
use database::BoxFuture;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::caller::Caller;
use crate::endpoint::{Access, Endpoint};
use crate::error::Error;
use crate::extract::{self, Binary, Path};
use crate::ignored::Ignored;

/// A request whose parameters and body are still to be parsed. [`crate::extract`] lists the errors.
pub struct Incoming {
    parts: Parts,
    body: Body,
}

#[derive(Deserialize)]
struct NoParameters {}

impl Incoming {
    /// The body and each query parameter count as ignored until the route reads them.
    pub(super) fn new(request: Request) -> Result<Self, Error> {
        let (parts, body) = request.into_parts();
        if !body.is_end_stream() {
            Ignored::of(&parts.extensions).note_unread_body();
        }
        if parts.uri.query().is_some() {
            extract::from_query::<NoParameters>(&parts)?;
        }
        Ok(Self { parts, body })
    }

    /// Returns the caller, if it has access.
    pub(super) async fn authorise(&mut self, endpoint: &Endpoint) -> Result<Caller, Error> {
        let caller = match endpoint.access {
            Access::Anonymous | Access::OwnCredentials => Caller::ignoring_token(&self.parts)?,
            Access::Public | Access::SignedIn | Access::Staff(_) | Access::Admin => self.caller().await?,
        };
        endpoint.authorise(&caller)?;
        Ok(caller)
    }

    /// Returns the caller that the bearer token names; 401 if it is invalid.
    pub fn caller(&mut self) -> BoxFuture<'_, Result<Caller, Error>> {
        Box::pin(async move { Caller::of_request(&self.parts).await })
    }

    /// Returns the headers.
    pub fn headers(&self) -> &HeaderMap {
        &self.parts.headers
    }

    /// Parses the path's parameter, or a tuple of them.
    pub async fn path<T: DeserializeOwned + Send>(&mut self) -> Result<T, Error> {
        Ok(Path::from_request_parts(&mut self.parts, &()).await?.0)
    }

    /// Parses the query string.
    pub fn query<T: DeserializeOwned>(&self) -> Result<T, Error> {
        extract::from_query(&self.parts)
    }

    /// Parses the JSON body.
    pub async fn json<T: DeserializeOwned>(self) -> Result<T, Error> {
        match self.json_bytes().await {
            Ok((json, ignored)) => extract::from_json(&json, &ignored),
            Err(error) => Err(error),
        }
    }

    fn json_bytes(self) -> BoxFuture<'static, Result<(Bytes, Ignored), Error>> {
        Box::pin(async move {
            extract::require_json(self.headers())?;
            let ignored = Ignored::of(&self.parts.extensions);
            Ok((self.bytes().await?, ignored))
        })
    }

    /// Parses the JSON body; `None` if the request has neither content type nor body.
    pub async fn optional_json<T: DeserializeOwned>(self) -> Result<Option<T>, Error> {
        let is_absent = self.body.is_end_stream() && !self.headers().contains_key(CONTENT_TYPE);
        if is_absent { Ok(None) } else { self.json().await.map(Some) }
    }

    /// Reads the body.
    pub fn bytes(self) -> BoxFuture<'static, Result<Bytes, Error>> {
        Box::pin(async move { Ok(Binary::from_request(self.into_request(), &()).await?.0) })
    }

    /// Returns the request, for another extractor.
    pub fn into_request(self) -> Request {
        Ignored::of(&self.parts.extensions).note_read_body();
        Request::from_parts(self.parts, self.body)
    }
}
