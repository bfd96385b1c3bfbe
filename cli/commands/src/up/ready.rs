//! Readiness checks against a shop's `/health` endpoint.

use std::time::Duration;

use reqwest::{Client, StatusCode};
use servers::local_http_client;
use tokio::time::sleep;

use crate::error::Result;

const POLL: Duration = Duration::from_millis(25);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);

/// Result of `GET /health`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Readiness {
    /// Status 200.
    Ready,
    /// Another status, with the response body.
    NotYet(String),
    /// No response.
    Silent,
}

/// Checks readiness once.
pub async fn readiness(url: &str) -> Result<Readiness> {
    ask(&local_http_client(RESPONSE_TIMEOUT)?, url).await
}

async fn ask(client: &Client, url: &str) -> Result<Readiness> {
    let Ok(response) = client.get(format!("{url}/health")).send().await else {
        return Ok(Readiness::Silent);
    };
    if response.status() == StatusCode::OK {
        return Ok(Readiness::Ready);
    }
    let status = response.status();
    let text = response.text().await.unwrap_or_default();
    Ok(Readiness::NotYet(format!("{status} {text}").trim().to_owned()))
}

/// Polls until the status is 200.
pub(super) async fn until_ready(url: &str) -> Result<()> {
    let client = local_http_client(RESPONSE_TIMEOUT)?;
    while ask(&client, url).await? != Readiness::Ready {
        sleep(POLL).await;
    }
    Ok(())
}
