//! `prost probe SERVICE`: readiness check for containers, whose image has no other HTTP client.

use std::time::Duration;

use service::Env;

use crate::{
    error::{Error, Result},
    service_name::ServiceName,
    wire::Settings,
};

const TIMEOUT: Duration = Duration::from_secs(4);

/// Options of `probe`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// Service to check; its port is read from the environment
    #[arg(value_enum)]
    service: ServiceName,
}

/// Runs the command.
pub async fn run(options: Options) -> Result<()> {
    let port = Settings::new(Env::process())?.port(options.service)?;
    let url = format!("http://127.0.0.1:{port}/readyz");
    let failed = |cause: String| {
        Error::failed(
            format!("{url}: {cause}"),
            format!("Check that {} is running, and see its log for why it is not ready", options.service),
        )
    };
    let response = servers::local_http_client(TIMEOUT)?.get(&url).send().await;
    let response = response.map_err(|error| {
        let silent = if error.is_timeout() { "request timed out" } else { "connection failed" };
        failed(silent.to_owned())
    })?;
    match response.status() {
        status if status.is_success() => Ok(()),
        status => Err(failed(format!("{status} {}", response.text().await.unwrap_or_default()))),
    }
}
