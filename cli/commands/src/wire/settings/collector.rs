//! OpenTelemetry settings. The exporter reads most of these variables itself and silently ignores invalid values, so
//! this module rejects them first.

use std::time::Duration;

use reqwest::Url;
use service::{ConfigError, Env};

use super::tunables::whole;
use super::urls;

/// The port of OTLP over gRPC, by convention.
const GRPC_PORT: u16 = 4317;

/// A trace collector that accepts OTLP over HTTP.
#[derive(Debug)]
pub struct Collector {
    /// URL that spans are posted to.
    pub url: Url,
    /// Timeout for an export.
    pub timeout: Duration,
}

/// Supported OTLP protocols.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Protocol {
    HttpProtobuf,
}

impl Collector {
    /// Returns `None` if no endpoint is set or tracing is turned off. Invalid values of the other variables are then
    /// ignored, because they may be meant for other programs.
    pub fn from_env(env: &Env) -> Result<Option<Collector>, ConfigError> {
        let variable = in_effect(env, "ENDPOINT");
        let (is_on, checked) = (is_on(env), check(env));
        let Some(endpoint) = env.get(&variable) else { return Ok(None) };
        if !is_on? {
            return Ok(None);
        }
        let (protocol, timeout) = checked?;
        // The value may hold a password.
        let mut url = url(&endpoint, protocol).map_err(|expected| ConfigError::secret(&variable, expected))?;
        if variable == "OTEL_EXPORTER_OTLP_ENDPOINT" {
            let path = format!("{}/v1/traces", url.path().trim_end_matches('/'));
            url.set_path(&path);
        }
        Ok(Some(Collector { url, timeout }))
    }
}

/// Returns the name of the variable that decides an exporter option: the one for traces if it is set, else the one for
/// all signals.
fn in_effect(env: &Env, option: &str) -> String {
    let (own, shared) = (format!("OTEL_EXPORTER_OTLP_TRACES_{option}"), format!("OTEL_EXPORTER_OTLP_{option}"));
    env.get(&shared); // counts as known either way
    if env.get(&own).is_some() { own } else { shared }
}

fn is_on(env: &Env) -> Result<bool, ConfigError> {
    let read = |name: &str| env.get(name).map(|value| value.to_lowercase());
    match (read("OTEL_SDK_DISABLED").as_deref(), read("OTEL_TRACES_EXPORTER").as_deref()) {
        (Some("true"), _) | (_, Some("none")) => Ok(false),
        (Some(other), _) if other != "false" => Err(ConfigError::invalid("OTEL_SDK_DISABLED", other, "true or false")),
        (_, Some(list)) if !list.split(',').any(|exporter| exporter.trim() == "otlp") => {
            Err(ConfigError::invalid("OTEL_TRACES_EXPORTER", list, "otlp or none"))
        }
        _ => Ok(true),
    }
}

fn check(env: &Env) -> Result<(Option<Protocol>, Duration), ConfigError> {
    let words = [("http/protobuf", Protocol::HttpProtobuf)];
    let protocol = env.choice(&in_effect(env, "PROTOCOL"), &words);
    let timeout = whole(env, &in_effect(env, "TIMEOUT"), 10_000, 1);
    let headers = in_effect(env, "HEADERS");
    let pairs = [headers.as_str(), "OTEL_RESOURCE_ATTRIBUTES"].map(|name| check_pairs(env, name));
    env.get("OTEL_SERVICE_NAME");
    let sampling = check_sampling(env);
    let queue = whole(env, "OTEL_BSP_MAX_QUEUE_SIZE", 2_048, 1);
    let delay = whole(env, "OTEL_BSP_SCHEDULE_DELAY", 5_000, 1);
    // Errors are returned only now, so that every variable has been read and counts as known.
    sampling?;
    pairs.into_iter().collect::<Result<(), _>>()?;
    queue.and(delay)?;
    Ok((protocol?, Duration::from_millis(timeout?)))
}

fn check_pairs(env: &Env, name: &str) -> Result<(), ConfigError> {
    let is_pair = |pair: &String| pair.split_once('=').is_some_and(|(key, _)| !key.trim().is_empty());
    if env.list(name).iter().all(is_pair) { Ok(()) } else { Err(ConfigError::secret(name, "name=value,name=value")) }
}

fn check_sampling(env: &Env) -> Result<(), ConfigError> {
    let samplers = [
        "parentbased_always_on",
        "parentbased_always_off",
        "parentbased_traceidratio",
        "always_on",
        "always_off",
        "traceidratio",
    ];
    let sampler = env.choice("OTEL_TRACES_SAMPLER", &samplers.map(|name| (name, ())));
    let expected = "a sampling ratio from 0 to 1";
    let share: Option<f64> = env.parse("OTEL_TRACES_SAMPLER_ARG", expected)?;
    match share.filter(|share| !(0.0..=1.0).contains(share)) {
        Some(share) => Err(ConfigError::invalid("OTEL_TRACES_SAMPLER_ARG", share.to_string(), expected)),
        None => sampler.map(drop),
    }
}

/// Validates an endpoint.
fn url(endpoint: &str, protocol: Option<Protocol>) -> Result<Url, &'static str> {
    const EXPECTED: &str = "the URL of a collector that accepts OTLP over HTTP, e.g. http://127.0.0.1:4318";
    let url: Url = endpoint.parse().map_err(|_| EXPECTED)?;
    if !matches!(url.scheme(), "http" | "https") || !url.has_host() || url.query().is_some() {
        return Err(EXPECTED);
    }
    if !url.username().is_empty() || url.password().is_some() || urls::exposes_password(endpoint) {
        return Err("a URL without credentials; put those in OTEL_EXPORTER_OTLP_HEADERS");
    }
    if url.port() == Some(GRPC_PORT) && protocol.is_none() {
        return Err("OTLP over HTTP, usually on port 4318: 4317 is the gRPC port, and gRPC is not supported \
                    (if your collector accepts HTTP there, set OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf)");
    }
    Ok(url)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn collector(variables: &[(&str, &str)]) -> Result<Option<Collector>, String> {
        Collector::from_env(&Env::map(variables.iter().copied())).map_err(|error| error.to_string())
    }

    #[test]
    fn the_traces_path_is_appended_to_the_endpoint() {
        for (endpoint, url) in [
            ("http://127.0.0.1:4318", "http://127.0.0.1:4318/v1/traces"),
            ("https://otlp.example/tenant/", "https://otlp.example/tenant/v1/traces"),
        ] {
            let collector = collector(&[("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint)]).unwrap().unwrap();
            assert_eq!(collector.url.as_str(), url);
        }
    }

    #[test]
    fn variables_for_traces_override_those_for_all_signals() {
        let variables = [
            ("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http://127.0.0.1:4318/spans"),
            ("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "http/protobuf"),
            ("OTEL_EXPORTER_OTLP_TRACES_TIMEOUT", "250"),
            ("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:4317"),
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"),
            ("OTEL_EXPORTER_OTLP_TIMEOUT", "9000"),
        ];
        for variables in [&variables[..3], &variables[..]] {
            let found = collector(variables).unwrap().unwrap();
            assert_eq!((found.url.as_str(), found.timeout.as_millis()), ("http://127.0.0.1:4318/spans", 250));
        }
    }

    #[test]
    fn tracing_can_be_turned_off() {
        let endpoint = ("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:4318");
        for off in [("OTEL_SDK_DISABLED", "TRUE"), ("OTEL_TRACES_EXPORTER", "none")] {
            assert!(collector(&[endpoint, off, ("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc")]).unwrap().is_none());
        }
        let on = [endpoint, ("OTEL_SDK_DISABLED", "false"), ("OTEL_TRACES_EXPORTER", "console,otlp")];
        assert!(collector(&on).unwrap().is_some());
    }

    #[test]
    fn unsupported_values_are_refused_only_if_traces_are_exported() {
        let endpoint = ("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:4318");
        for (name, value) in [
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"),
            ("OTEL_EXPORTER_OTLP_TIMEOUT", "10s"),
            ("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "grpc"),
            ("OTEL_EXPORTER_OTLP_TRACES_HEADERS", "s3cret"),
            ("OTEL_SDK_DISABLED", "maybe"),
            ("OTEL_TRACES_EXPORTER", "zipkin"),
            ("OTEL_EXPORTER_OTLP_HEADERS", "s3cret"),
            ("OTEL_RESOURCE_ATTRIBUTES", "production"),
            ("OTEL_TRACES_SAMPLER", "xray"),
            ("OTEL_TRACES_SAMPLER_ARG", "10%"),
            ("OTEL_TRACES_SAMPLER_ARG", "1.5"),
            ("OTEL_BSP_MAX_QUEUE_SIZE", "0"),
            ("OTEL_BSP_SCHEDULE_DELAY", "soon"),
        ] {
            assert!(collector(&[(name, value)]).unwrap().is_none(), "{name}={value} is ignored without an endpoint");
            let error = collector(&[endpoint, (name, value)]).expect_err(name);
            assert!(error.contains(name) && !error.contains("s3cret"), "{error}");
        }
    }

    #[test]
    fn an_invalid_endpoint_is_refused_without_showing_its_password() {
        for endpoint in ["collector:4318", "grpc://collector", "http://me:s3cret@collector", "http://collector:4317"] {
            let error = collector(&[("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint)]).expect_err(endpoint);
            assert!(error.contains("OTEL_EXPORTER_OTLP_ENDPOINT") && !error.contains("s3cret"), "{error}");
        }
        let protocol = ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf");
        assert!(collector(&[("OTEL_EXPORTER_OTLP_ENDPOINT", "http://collector:4317"), protocol]).unwrap().is_some());
    }
}
