//! HTTP requests for images, with limits on time, size, redirects and addresses.

use std::time::Duration;

use products_client::{MAX_PICTURE_BYTES, picture_too_large};
use reqwest::header::{ACCEPT, RETRY_AFTER};
use reqwest::{RequestBuilder, Response, StatusCode, Url};
use service::guarded_client::{ErrorKind, GuardedClient, MAX_REDIRECTS, RequestError, read_body};

/// For the whole download, redirects included.
const TIMEOUT: Duration = Duration::from_secs(60);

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

impl From<RequestError> for Failure {
    fn from(RequestError { kind, reason }: RequestError) -> Failure {
        match kind {
            ErrorKind::Setup | ErrorKind::Refused => Failure::Permanent { reason },
            _ => Failure::Temporary { reason, retry_after: None },
        }
    }
}

/// Downloads a file.
pub async fn get(client: &GuardedClient, url: &str) -> Result<Vec<u8>, Failure> {
    let url = url.parse().map_err(|error| Failure::permanent(format!("its URL is invalid: {error}")))?;
    // Without AVIF, which a CDN would prefer and which cannot be scaled.
    let accept = |request: RequestBuilder, _: &Url| request.header(ACCEPT, "image/jpeg, image/png, image/*;q=0.5");
    let download = async {
        match client.follow::<Failure>(url, accept, |_, next| Ok(next)).await? {
            Some(response) => read(response).await,
            None => Err(Failure::permanent(format!("it was redirected more than {MAX_REDIRECTS} times"))),
        }
    };
    tokio::time::timeout(TIMEOUT, download).await.unwrap_or_else(|_| {
        Err(Failure::Temporary { reason: format!("it took more than {} s", TIMEOUT.as_secs()), retry_after: None })
    })
}

async fn read(response: Response) -> Result<Vec<u8>, Failure> {
    let status = response.status();
    if !status.is_success() {
        let reason = format!("the server responded with {status}");
        if !status.is_server_error() && !matches!(status, StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS) {
            return Err(Failure::Permanent { reason });
        }
        let seconds = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
        return Err(Failure::Temporary { reason, retry_after: seconds.map(Duration::from_secs) });
    }
    read_body(response, MAX_PICTURE_BYTES).await?.ok_or_else(|| Failure::permanent(picture_too_large().message))
}
