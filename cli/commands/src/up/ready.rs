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
    /// Another status, with its reason.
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
    Ok(Readiness::NotYet(reason(&text).unwrap_or_else(|| status.to_string())))
}

/// Returns the dependencies that a health report lists as down, or else its message.
fn reason(report: &str) -> Option<String> {
    let report: serde_json::Value = json::from_str(report).ok()?;
    let dependencies = report["dependencies"].as_object().into_iter().flatten();
    let down: Vec<&str> = dependencies.filter(|(_, state)| *state == "down").map(|(name, _)| name.as_str()).collect();
    if down.is_empty() {
        report["message"].as_str().map(str::to_owned)
    } else {
        Some(format!("{} down", down.join(", ")))
    }
}

/// Polls until the status is 200.
pub(super) async fn until_ready(url: &str) -> Result<()> {
    let client = local_http_client(RESPONSE_TIMEOUT)?;
    while ask(&client, url).await? != Readiness::Ready {
        sleep(POLL).await;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_health_report_is_summarised() {
        let outage = r#"{"message": "a dependency is down", "dependencies": {"cache": "up", "database": "down"}}"#;
        assert_eq!(reason(outage).as_deref(), Some("database down"));
        assert_eq!(reason(r#"{"message": "shutting down", "dependencies": {}}"#).as_deref(), Some("shutting down"));
        assert_eq!(reason("Bad Gateway"), None);
    }
}
