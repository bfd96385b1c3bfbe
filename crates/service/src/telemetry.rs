//! Process-wide logging (to stderr) and Prometheus metrics.
//!
//! Every line logged during a request carries its correlation id (the span of [`crate::layers`]). Spawned work keeps it
//! with `tracing::Instrument::in_current_span`. Never logged: tokens, passwords, keys, card data, query strings,
//! bodies. Ordinary requests are logged at `debug` under the target `http`, failed ones at `error`.

use std::str::FromStr;
use std::sync::OnceLock;
use std::time::Duration;

use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle};
use tracing::{Level, Metadata};
use tracing_subscriber::EnvFilter;
use tracing_subscriber::filter::filter_fn;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;

use crate::config::{ConfigError, Env};

/// Interval at which samples are folded into histogram buckets, which bounds memory when nothing scrapes `/metrics`.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(5);

/// Buckets of durations, in seconds.
const DURATION_BUCKETS: [f64; 16] =
    [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0];

/// Buckets of checkout saga durations, in seconds: usually milliseconds, but up to the saga's deadlines in an outage.
const SAGA_BUCKETS: [f64; 16] =
    [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0, 300.0, 1800.0, 7200.0];

/// Buckets of counts, e.g. messages in a batch.
const COUNT_BUCKETS: [f64; 10] = [1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0, 200.0, 500.0, 1000.0];

/// Libraries that log payloads (SQL parameters, frames) below `info`. These include password hashes, addresses and
/// tokens, so such lines are dropped whatever the log filter says.
const PAYLOAD_LOGGERS: [&str; 5] = ["tokio_postgres", "tungstenite", "tokio_tungstenite", "lapin", "html5ever"];

/// Format of log lines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LogFormat {
    /// Human-readable text.
    #[default]
    Text,
    /// One JSON object per line.
    Json,
}

impl LogFormat {
    /// Reads `LOG_FORMAT`.
    pub fn from_env(env: &Env) -> Result<Self, ConfigError> {
        Ok(env.choice("LOG_FORMAT", &[("text", Self::Text), ("json", Self::Json)])?.unwrap_or_default())
    }
}

/// Initialises logging. `filter` is `RUST_LOG`, or the command's default if that is unset.
pub fn init(format: LogFormat, filter: &str) -> Result<(), ConfigError> {
    let filter = EnvFilter::from_str(filter).map_err(|error| {
        ConfigError::invalid("RUST_LOG", filter, format!("a filter such as info,http=debug: {error}"))
    })?;
    let lines = tracing_subscriber::fmt::layer().with_writer(std::io::stderr);
    let registry = tracing_subscriber::registry().with(filter).with(filter_fn(is_fit_for_logs));
    let started = match format {
        LogFormat::Text => {
            use std::io::IsTerminal;
            let is_refused = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
            let is_colourful = std::io::stderr().is_terminal() && !is_refused;
            registry.with(lines.with_ansi(is_colourful)).try_init()
        }
        LogFormat::Json => {
            registry.with(lines.json().flatten_event(true).with_current_span(false).with_span_list(true)).try_init()
        }
    };
    if let Err(error) = started {
        tracing::debug!(%error, "logging was already initialised");
    }
    Ok(())
}

fn is_fit_for_logs(metadata: &Metadata<'_>) -> bool {
    let library = metadata.target().split("::").next().unwrap_or_default();
    *metadata.level() <= Level::INFO || !PAYLOAD_LOGGERS.contains(&library)
}

/// Returns the process's metrics recorder, installing it on first use. Services in one process share it and are
/// distinguished by the `service` label.
pub fn metrics() -> &'static PrometheusHandle {
    static HANDLE: OnceLock<PrometheusHandle> = OnceLock::new();
    HANDLE.get_or_init(|| {
        let builder = PrometheusBuilder::new()
            .set_buckets_for_metric(Matcher::Suffix("_seconds".to_owned()), &DURATION_BUCKETS)
            .and_then(|builder| builder.set_buckets_for_metric(Matcher::Prefix("saga_".to_owned()), &SAGA_BUCKETS))
            .and_then(|builder| builder.set_buckets(&COUNT_BUCKETS))
            .unwrap_or_default();
        let recorder = builder.build_recorder();
        let handle = recorder.handle();
        if let Err(error) = metrics::set_global_recorder(recorder) {
            tracing::warn!(%error, "another metrics recorder is installed; /metrics stays empty");
        }
        metrics::describe_histogram!(
            "http_request_duration_seconds",
            metrics::Unit::Seconds,
            "HTTP request duration, by service, method, route and status"
        );
        handle
    })
}

/// Runs periodic upkeep that bounds the recorder's memory, until shutdown. Start it once per process.
pub async fn metrics_upkeep(jobs: crate::jobs::Jobs) {
    let upkeep = || async {
        metrics().run_upkeep();
        Ok::<_, crate::Error>(())
    };
    jobs.every(UPKEEP_INTERVAL, "compact metrics").run(upkeep).await;
}
