//! HTTP requests for images, with limits on time, size, redirects and addresses.

use std::error::Error;
use std::sync::OnceLock;
use std::time::Duration;

use products_client::{MAX_PICTURE_BYTES, picture_too_large};
use reqwest::header::{ACCEPT, LOCATION, RETRY_AFTER};
use reqwest::{Client, Response, StatusCode, Url, redirect};
use service::public_hosts::PrivateHost;

use super::hosts::{GUARD, ImageHosts};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// For the whole download, redirects included.
const TIMEOUT: Duration = Duration::from_secs(60);
pub const MAX_REDIRECTS: usize = 5;

/// Why a download failed. The reason completes the sentence "The image was not downloaded: …".
#[derive(Debug)]
pub enum Failure {
    /// Another attempt may succeed.
    Temporary {
        reason: String,
        retry_after: Option<Duration>,
    },
    Permanent {
        reason: String,
    },
}

impl Failure {
    pub fn permanent(reason: impl ToString) -> Failure {
        Failure::Permanent { reason: reason.to_string() }
    }
}

impl From<reqwest::Error> for Failure {
    fn from(error: reqwest::Error) -> Failure {
        // A query string can contain credentials.
        let error = error.without_url();
        let first: &(dyn Error + 'static) = &error;
        let cause = std::iter::successors(Some(first), |error| (*error).source()).last().unwrap_or(first);
        if cause.is::<PrivateHost>() || error.is_builder() {
            return Failure::permanent(cause);
        }
        Failure::Temporary { reason: cause.to_string(), retry_after: None }
    }
}

/// HTTP clients, created on first use because loading the system's certificates takes time and memory.
#[derive(Debug, Default)]
pub struct Fetcher {
    public: OnceLock<Client>,
    any: OnceLock<Client>,
}

impl Fetcher {
    /// Downloads a file.
    pub async fn get(&self, hosts: ImageHosts, url: &str) -> Result<Vec<u8>, Failure> {
        let url = url.parse().map_err(|error| Failure::permanent(format!("its URL is invalid: {error}")))?;
        let download = async { read(self.follow(hosts, url).await?).await };
        tokio::time::timeout(TIMEOUT, download).await.unwrap_or_else(|_| {
            Err(Failure::Temporary { reason: format!("it took more than {} s", TIMEOUT.as_secs()), retry_after: None })
        })
    }

    /// Follows redirects here, so that every URL passes the same check.
    async fn follow(&self, hosts: ImageHosts, mut url: Url) -> Result<Response, Failure> {
        for _ in 0..=MAX_REDIRECTS {
            hosts.check(&url).map_err(Failure::permanent)?;
            // Without AVIF, which a CDN would prefer and which cannot be scaled.
            let request = self.client(hosts)?.get(url.clone()).header(ACCEPT, "image/jpeg, image/png, image/*;q=0.5");
            let response = request.send().await?;
            let location = response.headers().get(LOCATION).filter(|_| response.status().is_redirection());
            match location.and_then(|location| url.join(location.to_str().ok()?).ok()) {
                Some(next) => url = next,
                None => return Ok(response),
            }
        }
        Err(Failure::permanent(format!("it was redirected more than {MAX_REDIRECTS} times")))
    }

    /// Returns a client that follows no redirects. Pass each URL to [`ImageHosts::check`] first.
    pub fn client(&self, hosts: ImageHosts) -> Result<&Client, reqwest::Error> {
        let cell = match hosts {
            ImageHosts::Public => &self.public,
            ImageHosts::Any => &self.any,
        };
        if let Some(client) = cell.get() {
            return Ok(client);
        }
        service::client::install_tls();
        // No proxy: it would resolve the names, and so bypass the check.
        let builder = Client::builder()
            .no_proxy()
            .redirect(redirect::Policy::none())
            .connect_timeout(CONNECT_TIMEOUT)
            .user_agent(concat!("Prost/", env!("CARGO_PKG_VERSION")));
        let client = match hosts {
            ImageHosts::Public => builder.dns_resolver(GUARD).build()?,
            ImageHosts::Any => builder.build()?,
        };
        Ok(cell.get_or_init(|| client))
    }
}

async fn read(mut response: Response) -> Result<Vec<u8>, Failure> {
    let status = response.status();
    if !status.is_success() {
        let reason = format!("the server responded with {status}");
        if !status.is_server_error() && !matches!(status, StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS) {
            return Err(Failure::Permanent { reason });
        }
        let seconds = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
        return Err(Failure::Temporary { reason, retry_after: seconds.map(Duration::from_secs) });
    }
    let mut bytes = Vec::new();
    while let Some(chunk) = response.chunk().await? {
        if bytes.len() + chunk.len() > MAX_PICTURE_BYTES {
            return Err(Failure::permanent(picture_too_large().message));
        }
        bytes.extend_from_slice(&chunk);
    }
    Ok(bytes)
}
