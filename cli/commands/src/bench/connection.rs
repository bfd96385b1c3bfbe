//! Minimal GraphQL client over one keep-alive HTTP/1.1 connection. It uses hyper directly, because the load generator
//! competes with the shop for CPU.

use std::time::Duration;

use http_body_util::{BodyExt, Full};
use hyper::body::Bytes;
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::{AUTHORIZATION, CONTENT_TYPE, HOST, HeaderValue};
use hyper::{Request, StatusCode};
use hyper_util::rt::TokioIo;
use serde_json::{Value, json};
use tokio::net::TcpStream;

/// Description of a failed operation, shown in the report.
pub type Failure = String;

/// Timeout for a response.
pub const TIMEOUT: Duration = Duration::from_secs(60);

/// A connection to a gateway.
pub struct Connection {
    requests: SendRequest<Full<Bytes>>,
    host: HeaderValue,
    authorization: Option<HeaderValue>,
}

impl Connection {
    /// Connects to the gateway. Requests carry `token` as their bearer token, if given.
    pub async fn open(gateway: &str, token: Option<&str>) -> Result<Connection, Failure> {
        let host = gateway.trim_start_matches("http://");
        let stream = TcpStream::connect(host).await.map_err(failed)?;
        stream.set_nodelay(true).map_err(failed)?;
        let (requests, connection) = http1::handshake(TokioIo::new(stream)).await.map_err(failed)?;
        tokio::spawn(async move {
            if let Err(error) = connection.await {
                tracing::debug!(%error, "load generator connection closed");
            }
        });
        let mut connection = Connection { requests, host: host.parse().map_err(failed)?, authorization: None };
        token.map_or(Ok(()), |token| connection.log_in(token))?;
        Ok(connection)
    }

    /// Sends `token` with all further requests.
    pub fn log_in(&mut self, token: &str) -> Result<(), Failure> {
        self.authorization = Some(format!("Bearer {token}").parse().map_err(failed)?);
        Ok(())
    }

    /// Posts to `/graphql` and returns the response body. Any status other than 200 is a failure.
    pub async fn post(&mut self, body: Bytes) -> Result<Bytes, Failure> {
        tokio::time::timeout(TIMEOUT, self.exchange(body))
            .await
            .map_err(|_| format!("no response within {TIMEOUT:?}"))?
    }

    async fn exchange(&mut self, body: Bytes) -> Result<Bytes, Failure> {
        let mut request = Request::post("/graphql").header(HOST, &self.host).header(CONTENT_TYPE, "application/json");
        if let Some(authorization) = &self.authorization {
            request = request.header(AUTHORIZATION, authorization);
        }
        self.requests.ready().await.map_err(failed)?;
        let response =
            self.requests.send_request(request.body(Full::new(body)).map_err(failed)?).await.map_err(failed)?;
        let status = response.status();
        let body = response.into_body().collect().await.map_err(failed)?.to_bytes();
        match status {
            StatusCode::OK => Ok(body),
            status => Err(format!("{status}: {}", String::from_utf8_lossy(&body))),
        }
    }

    /// Runs a GraphQL operation and returns its `data`.
    pub async fn ask(&mut self, query: &str, variables: &Value) -> Result<Value, Failure> {
        data(&self.post(question(query, variables)).await?)
    }
}

/// Serializes a GraphQL request body.
pub fn question(query: &str, variables: &Value) -> Bytes {
    json!({"query": query, "variables": variables}).to_string().into()
}

/// Extracts `data` from a GraphQL response. Fails if the response has `errors`.
#[expect(clippy::disallowed_methods, reason = "a tree would slow the load generator down")]
pub fn data(response: &[u8]) -> Result<Value, Failure> {
    let mut response: Value = serde_json::from_slice(response).map_err(failed)?;
    match response.get("errors") {
        Some(errors) => Err(errors.to_string()),
        None => Ok(response["data"].take()),
    }
}

/// Converts any error to a [`Failure`].
pub fn failed(error: impl std::fmt::Display) -> Failure {
    error.to_string()
}
