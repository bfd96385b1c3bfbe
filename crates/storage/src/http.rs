//! HTTP transport. Replaces the `reqwest` feature of `object_store`, which turns on HTTP/2 for every client in the program.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use http_body_util::BodyExt;
use object_store::ClientOptions;
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpResponseBody, HttpService,
};
use reqwest::dns::Resolve;
use reqwest::{Body, Client, Method, Request, Url, redirect};

use crate::Error;
use crate::checksum::Signer;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Limits the time until a response starts, which includes sending one part of an upload, and each pause within it.
const READ_TIMEOUT: Duration = Duration::from_secs(120);
/// Amazon S3 closes a connection after about 20 idle seconds.
const IDLE_TIMEOUT: Duration = Duration::from_secs(15);

#[derive(Debug, Clone)]
pub struct Http {
    client: Client,
    signer: Arc<Signer>,
}

impl Http {
    /// Builds a client for `endpoint`, or for Amazon S3.
    pub fn new(endpoint: Option<&Url>, resolver: Option<Arc<dyn Resolve>>, signer: Signer) -> Result<Http, Error> {
        // Fails only if a provider is installed already.
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see deny.toml")]
        drop(rustls::crypto::ring::default_provider().install_default());
        let mut builder = Client::builder()
            .connect_timeout(CONNECT_TIMEOUT)
            .read_timeout(READ_TIMEOUT)
            .pool_idle_timeout(IDLE_TIMEOUT)
            .redirect(redirect::Policy::none())
            .no_proxy();
        if let Some(resolver) = resolver {
            builder = builder.dns_resolver(resolver);
        }
        if endpoint.is_some_and(|url| url.scheme() == "http") {
            // Saves loading the system's certificates.
            builder = builder.tls_certs_only([]);
        }
        let client = builder.build().map_err(|error| Error::Failed(format!("cannot set up TLS for S3: {error:?}")))?;
        Ok(Http { client, signer: Arc::new(signer) })
    }
}

impl HttpConnector for Http {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.clone()))
    }
}

#[async_trait]
impl HttpService for Http {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let request = if request.method() == Method::PUT { self.signer.add_checksum(request).await? } else { request };
        let request = Request::try_from(request.map(Body::wrap)).map_err(classify)?;
        let response = hyper::Response::<Body>::from(self.client.execute(request).await.map_err(classify)?);
        Ok(response.map(|body| HttpResponseBody::new(body.map_err(classify))))
    }
}

/// The kind decides about retries. Every request of this crate is safe to repeat.
fn classify(error: reqwest::Error) -> HttpError {
    let kind = if error.is_builder() { HttpErrorKind::InvalidRequest } else { HttpErrorKind::Request };
    HttpError::new(kind, error.without_url())
}
