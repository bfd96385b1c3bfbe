//! Span exporter: sends spans to a collector in batches, using bounded queues and OTLP over HTTP.
//!
//! Each service has its own tracer provider, because `service.name` is set per provider. A shop therefore shows the
//! same services whether it runs in one process or in seven. Exporting never blocks the shop: spans that overflow a
//! queue or that the collector does not accept are dropped and counted.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use async_trait::async_trait;
use opentelemetry::trace::TracerProvider;
use opentelemetry::{Key, KeyValue};
use opentelemetry_http::{Bytes, HttpClient, HttpError, Request, Response};
use opentelemetry_otlp::{ExporterBuildError, SpanExporter, WithExportConfig, WithHttpConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::error::OTelSdkResult;
use opentelemetry_sdk::resource::{EnvResourceDetector, SdkProvidedResourceDetector, TelemetryResourceDetector};
use opentelemetry_sdk::trace::{self as sdk, SdkTracer, SdkTracerProvider, SpanData};
use tokio::runtime::Handle;

/// Minimum interval between warnings about a failing collector.
const COMPLAINT_INTERVAL: Duration = Duration::from_secs(60);

const SERVICE_NAME: Key = Key::from_static_str("service.name");
const SERVICE_VERSION: Key = Key::from_static_str("service.version");

/// Tracers by service. Global, like logging and metrics, because spans can start anywhere in the process.
static TRACERS: OnceLock<Vec<(&'static str, SdkTracer)>> = OnceLock::new();

/// Why spans cannot be exported.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// A setting that the OTLP exporter reads itself is invalid.
    #[error("traces cannot be exported: {0}")]
    Setting(#[from] ExporterBuildError),
    /// An exporter has already been started in this process.
    #[error("the trace exporter has already been started")]
    Again,
}

/// Exports the spans of this process to a collector until [`Exporter::finish`] is called.
#[must_use = "call `finish` to flush the remaining spans"]
pub struct Exporter {
    providers: Vec<SdkTracerProvider>,
}

impl Exporter {
    /// Starts recording the spans of these services and sending them through `http` to `url`, the full endpoint
    /// (`…/v1/traces`). The process's `OTEL_…` variables configure sampling, headers, limits and names. Must be called
    /// inside a tokio runtime.
    pub fn start(
        services: &[&'static str],
        version: &'static str,
        url: &str,
        http: reqwest::Client,
    ) -> Result<Exporter, StartError> {
        let client: Arc<dyn HttpClient> = Arc::new(RuntimeClient { http, runtime: Handle::current() });
        let complaint = Arc::new(Mutex::new(None));
        let mut providers = Vec::with_capacity(services.len());
        let mut tracers = Vec::with_capacity(services.len());
        for service in services {
            let exporter = SpanExporter::builder().with_http().with_endpoint(url);
            let inner = exporter.with_shared_http_client(Arc::clone(&client)).build()?;
            let provider = SdkTracerProvider::builder()
                .with_batch_exporter(CountingExporter { inner, service, complaint: Arc::clone(&complaint) })
                .with_resource(resource(service, version))
                .build();
            tracers.push((*service, provider.tracer("prost")));
            providers.push(provider);
        }
        TRACERS.set(tracers).map_err(|_| StartError::Again)?;
        Ok(Exporter { providers })
    }

    /// Flushes the queued spans, waiting at most `limit`. Spans started afterwards are discarded.
    pub async fn finish(self, limit: Duration) {
        let end = |provider: SdkTracerProvider| move || provider.shutdown_with_timeout(limit);
        // Shut down concurrently: each provider blocks on its own thread.
        let ends: Vec<_> = self.providers.into_iter().map(|it| tokio::task::spawn_blocking(end(it))).collect();
        for ended in ends {
            match ended.await {
                Ok(Ok(())) => {}
                Ok(Err(error)) => {
                    tracing::warn!(%error, "could not flush the remaining spans to the collector in time")
                }
                Err(error) => tracing::warn!(%error, "a span exporter failed to shut down"),
            }
        }
    }
}

pub(crate) fn is_started() -> bool {
    TRACERS.get().is_some()
}

/// None where traces are not exported, and for services that do not run here.
pub(crate) fn tracer(service: &str) -> Option<&'static (&'static str, SdkTracer)> {
    TRACERS.get()?.iter().find(|(name, _)| *name == service)
}

/// Builds the resource attributes shared by all spans of a service. Environment variables take precedence.
fn resource(service: &str, version: &'static str) -> Resource {
    let given = Resource::builder_empty().with_detector(Box::new(SdkProvidedResourceDetector)).build();
    let given = given.get(&SERVICE_NAME).map(|name| name.to_string());
    Resource::builder_empty()
        .with_attribute(KeyValue::new(SERVICE_VERSION, version))
        .with_detectors(&[Box::new(TelemetryResourceDetector), Box::new(EnvResourceDetector::new())])
        .with_service_name(name_of(service, given.as_deref()))
        .build()
}

/// Derives `service.name`. Services get distinct names even if they are configured with the same one.
fn name_of(service: &str, given: Option<&str>) -> String {
    match given.filter(|name| !name.is_empty() && !name.starts_with("unknown_service")) {
        Some(name) if name.ends_with(service) => name.to_owned(),
        Some(name) => format!("{name}-{service}"),
        None => format!("prost-{service}"),
    }
}

/// HTTP client that forwards requests from the exporter's thread to the tokio runtime.
#[derive(Debug)]
struct RuntimeClient {
    http: reqwest::Client,
    runtime: Handle,
}

#[async_trait]
impl HttpClient for RuntimeClient {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let http = self.http.clone();
        self.runtime.spawn(async move { http.send_bytes(request).await }).await?
    }
}

/// Exporter wrapper that counts lost spans and rate-limits the warning about them.
#[derive(Debug)]
struct CountingExporter {
    inner: SpanExporter,
    service: &'static str,
    /// Time of the last warning, shared by all services.
    complaint: Arc<Mutex<Option<Instant>>>,
}

impl sdk::SpanExporter for CountingExporter {
    async fn export(&self, batch: Vec<SpanData>) -> OTelSdkResult {
        let spans = batch.len();
        if let Err(error) = self.inner.export(batch).await {
            metrics::counter!("trace_spans_lost_total", "service" => self.service).increment(spans as u64);
            if self.may_complain() {
                tracing::warn!(service = self.service, spans, %error, "could not export spans to the collector; dropping them");
            }
        }
        Ok(())
    }

    fn shutdown_with_timeout(&self, timeout: Duration) -> OTelSdkResult {
        self.inner.shutdown_with_timeout(timeout)
    }

    fn set_resource(&mut self, resource: &Resource) {
        self.inner.set_resource(resource);
    }
}

impl CountingExporter {
    fn may_complain(&self) -> bool {
        let mut last = self.complaint.lock().unwrap_or_else(PoisonError::into_inner);
        let is_due = last.is_none_or(|last| last.elapsed() >= COMPLAINT_INTERVAL);
        if is_due {
            *last = Some(Instant::now());
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn services_have_distinct_names_whatever_name_is_configured() {
        assert_eq!(name_of("orders", None), "prost-orders");
        assert_eq!(name_of("orders", Some("unknown_service:prost")), "prost-orders");
        assert_eq!(name_of("orders", Some("tea")), "tea-orders");
        assert_eq!(name_of("orders", Some("tea-orders")), "tea-orders");
    }
}
