//! The storage server and its keys, from the standard `AWS_*` variables.

use std::sync::Arc;
use std::time::Duration;

use object_store::RetryConfig;
use object_store::aws::{AmazonS3, AmazonS3Builder, AwsCredential};
use reqwest::Url;
use reqwest::dns::Resolve;

use crate::Error;
use crate::checksum::Signer;
use crate::http::Http;

const DEFAULT_REGION: &str = "us-east-1";
const MAX_RETRIES: usize = 4;
/// No retry starts later than this after the first attempt.
const RETRY_TIMEOUT: Duration = Duration::from_secs(180);

/// The storage server and its keys. They are validated when a bucket is opened, since other programs use these
/// variables too.
#[derive(Clone)]
pub struct Access {
    key_id: Option<String>,
    secret_key: Option<String>,
    session_token: Option<String>,
    region: Option<String>,
    endpoint: Option<String>,
    resolver: Option<Arc<dyn Resolve>>,
}

impl Access {
    /// The variables that [`Access::read`] reads.
    pub const VARIABLES: [&str; 5] =
        ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_REGION", "AWS_ENDPOINT_URL"];

    /// Reads the variables with `get`. An empty one counts as unset.
    pub fn read(get: &dyn Fn(&str) -> Option<String>) -> Access {
        let [key_id, secret_key, session_token, region, endpoint] =
            Access::VARIABLES.map(|name| get(name).filter(|value| !value.is_empty()));
        Access { key_id, secret_key, session_token, region, endpoint, resolver: None }
    }

    /// Resolves the server's name with `resolver`, which may refuse addresses.
    pub fn with_resolver(self, resolver: impl Resolve + 'static) -> Access {
        Access { resolver: Some(Arc::new(resolver)), ..self }
    }

    pub(crate) fn client(&self, bucket: &str) -> Result<AmazonS3, Error> {
        let credential = AwsCredential {
            key_id: key("AWS_ACCESS_KEY_ID", self.key_id.as_deref())?,
            secret_key: key("AWS_SECRET_ACCESS_KEY", self.secret_key.as_deref())?,
            token: self.session_token.as_deref().map(|token| key("AWS_SESSION_TOKEN", Some(token))).transpose()?,
        };
        let region = self.region.as_deref().unwrap_or(DEFAULT_REGION).to_owned();
        if !region.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)) {
            return Err(Error::Invalid("AWS_REGION must be a name such as eu-central-1".to_owned()));
        }
        // Without keys, the library would ask the cloud's metadata service for some.
        let mut builder = AmazonS3Builder::new()
            .with_access_key_id(&credential.key_id)
            .with_secret_access_key(&credential.secret_key)
            .with_region(&region)
            .with_bucket_name(bucket)
            // Not every provider has bulk deletion.
            .with_disable_bulk_delete(true)
            .with_retry(RetryConfig {
                max_retries: MAX_RETRIES,
                retry_timeout: RETRY_TIMEOUT,
                ..RetryConfig::default()
            });
        if let Some(token) = &credential.token {
            builder = builder.with_token(token);
        }
        let endpoint = self.endpoint.as_deref().map(endpoint).transpose()?;
        if let Some(endpoint) = &endpoint {
            builder = builder.with_endpoint(endpoint.as_str()).with_allow_http(true);
        }
        let http = Http::new(endpoint.as_ref(), self.resolver.clone(), Signer { credential, region })?;
        builder.with_http_connector(http).build().map_err(|error| Error::Invalid(error.to_string()))
    }
}

fn key(variable: &str, value: Option<&str>) -> Result<String, Error> {
    match value {
        Some(value) if value.bytes().all(|byte| byte.is_ascii_graphic()) => Ok(value.to_owned()),
        Some(_) => Err(Error::Invalid(format!("{variable} must be ASCII without spaces"))),
        None => Err(Error::Invalid(format!("{variable} must be set for an S3 URL"))),
    }
}

fn endpoint(text: &str) -> Result<Url, Error> {
    let is_plain = |url: &Url| {
        matches!(url.scheme(), "http" | "https")
            && url.username().is_empty()
            && url.password().or(url.query()).or(url.fragment()).is_none()
    };
    let invalid = || Error::Invalid("AWS_ENDPOINT_URL must be a URL such as https://s3.example.com".to_owned());
    Url::parse(text).ok().filter(is_plain).ok_or_else(invalid)
}
