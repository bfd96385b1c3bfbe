//! Requests to the provider. An error is the reason, which the merchant or the shopper may see.

use std::time::Duration;

use reqwest::{Method, RequestBuilder, StatusCode};
use serde_json::Value;
use service::guarded_client::{GuardedClient, Hosts, Policy, RequestError, read_body};
use tokio::sync::Mutex;
use tokio::time::Instant;
use url::Url;
use url::form_urlencoded::byte_serialize;
use users_client::connections::ConsoleConnections;

use super::settings::{Settings, is_same_issuer, secure_url};

/// A login makes up to four requests, which together must end within `CONNECT_TIMEOUT`.
const POLICY: Policy = Policy {
    allow_private_setting: "LOGIN_ALLOW_PRIVATE=true",
    timeout: Duration::from_secs(6),
    connect_timeout: None,
};
const APPLE: &str = "https://appleid.apple.com";
const MAX_RESPONSE_BYTES: usize = 256 * 1024;
const DISCOVERY_KEPT: Duration = Duration::from_secs(600);
/// Anybody can begin a login, so a provider that is down is not asked each time.
const FAILURE_KEPT: Duration = Duration::from_secs(5);

/// The parts of a discovery document that the shop uses.
#[derive(Clone)]
pub(super) struct Endpoints {
    pub issuer: String,
    pub authorization: Url,
    token: Url,
    jwks: Url,
    pub userinfo: Option<Url>,
    /// Whether the client's secret goes into the form instead of the `Authorization` header.
    posts_secret: bool,
    /// The reason why no login could succeed, if the document shows one.
    obstacle: Option<&'static str>,
}

struct Discovered {
    issuer: String,
    until: Instant,
    endpoints: Result<Endpoints, String>,
}

/// The client of the provider.
pub(super) struct Provider {
    client: GuardedClient,
    allowed: ConsoleConnections,
    discovered: Mutex<Option<Discovered>>,
}

impl Provider {
    pub(super) fn new(hosts: Hosts, allowed: ConsoleConnections) -> Provider {
        Provider { client: GuardedClient::new(hosts, POLICY), allowed, discovered: Mutex::default() }
    }

    /// Like [`Provider::discover`], with a cache. Concurrent callers share one request.
    pub(super) async fn endpoints(&self, issuer: &str) -> Result<Endpoints, String> {
        let mut cached = self.discovered.lock().await;
        if let Some(found) = cached.as_ref().filter(|found| found.issuer == issuer && Instant::now() < found.until) {
            return found.endpoints.clone();
        }
        let endpoints = self.discover(issuer).await;
        let until = Instant::now() + if endpoints.is_ok() { DISCOVERY_KEPT } else { FAILURE_KEPT };
        *cached = Some(Discovered { issuer: issuer.to_owned(), until, endpoints: endpoints.clone() });
        endpoints
    }

    /// Reads the discovery document, which must name this issuer.
    async fn discover(&self, issuer: &str) -> Result<Endpoints, String> {
        let url = format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'));
        let url = Url::parse(&url).map_err(|error| error.to_string())?;
        let document = fetch("discovery document", self.request(Method::GET, &url)?).await?;
        let named = document["issuer"].as_str().unwrap_or_default();
        if !is_same_issuer(named, issuer) {
            return Err(format!("the provider's discovery document names another issuer: \"{named:.200}\""));
        }
        let endpoint = |name: &str| {
            let url = document[name].as_str().and_then(secure_url);
            url.ok_or_else(|| format!("the provider's discovery document has no https URL as {name}"))
        };
        let methods = document["token_endpoint_auth_methods_supported"].as_array();
        let offers = |name: &str| methods.is_some_and(|methods| methods.iter().any(|method| method == name));
        let lacks = |list: &str, wanted: &[&str]| {
            document[list].as_array().is_some_and(|all| !all.iter().any(|it| wanted.iter().any(|name| it == name)))
        };
        let obstacles = [
            (
                // Apple lists `query`, but refuses it together with the scope `email`.
                named == APPLE || lacks("response_modes_supported", &["query"]),
                "the provider returns a login only by form_post, which Prost does not support",
            ),
            (lacks("response_types_supported", &["code"]), "the provider does not offer the authorization code flow"),
            (
                lacks("id_token_signing_alg_values_supported", &["RS256", "ES256"]),
                "the provider signs ID tokens with neither RS256 nor ES256",
            ),
        ];
        Ok(Endpoints {
            obstacle: obstacles.into_iter().find_map(|(applies, reason)| applies.then_some(reason)),
            issuer: named.to_owned(),
            authorization: endpoint("authorization_endpoint")?,
            token: endpoint("token_endpoint")?,
            jwks: endpoint("jwks_uri")?,
            userinfo: endpoint("userinfo_endpoint").ok(),
            posts_secret: offers("client_secret_post") && !offers("client_secret_basic"),
        })
    }

    /// Checks the provider's keys and the client's secret, and returns the provider's spelling of the issuer.
    pub(super) async fn test(&self, settings: &Settings, redirect_uri: &str) -> Result<String, String> {
        let endpoints = self.discover(&settings.issuer).await?;
        if let Some(obstacle) = endpoints.obstacle {
            return Err(obstacle.to_owned());
        }
        let jwks = self.keys(&endpoints).await?;
        if !jwks["keys"].as_array().into_iter().flatten().any(|key| key["kty"] == "RSA" || key["crv"] == "P-256") {
            return Err("the provider has no key for RS256 or ES256".to_owned());
        }
        // No login has this code, so a provider that accepts the client rejects only the grant.
        let unused = "0".repeat(43);
        let request = self.token_request(&endpoints, settings, &unused, redirect_uri, &unused)?;
        let (status, body) = send("token endpoint", request).await?;
        let is_rejected = body["error"] == "invalid_client" || body["error"] == "unauthorized_client";
        if is_rejected || status == StatusCode::UNAUTHORIZED {
            return Err("the provider rejects the client id or the secret".to_owned());
        }
        if !body["error"].is_string() || status.is_server_error() {
            return Err(refusal("token endpoint", status, &body));
        }
        *self.discovered.lock().await = None;
        Ok(endpoints.issuer)
    }

    /// Builds the request that exchanges a code for tokens.
    pub(super) fn token_request(
        &self,
        endpoints: &Endpoints,
        settings: &Settings,
        code: &str,
        redirect_uri: &str,
        verifier: &str,
    ) -> Result<RequestBuilder, String> {
        let (id, secret) = (settings.client_id.as_str(), settings.client_secret.reveal());
        let request = self.request(Method::POST, &endpoints.token)?;
        let mut form = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", redirect_uri),
            ("code_verifier", verifier),
        ];
        if endpoints.posts_secret {
            form.extend([("client_id", id), ("client_secret", secret)]);
            return Ok(request.form(&form));
        }
        // RFC 6749, section 2.3.1.
        let encode = |text: &str| byte_serialize(text.as_bytes()).collect::<String>();
        Ok(request.basic_auth(encode(id), Some(encode(secret))).form(&form))
    }

    /// Reads the signing keys. Only a valid code leads here, so they need no cache, and a new key works at once.
    pub(super) async fn keys(&self, endpoints: &Endpoints) -> Result<Value, String> {
        fetch("key set", self.request(Method::GET, &endpoints.jwks)?).await
    }

    pub(super) async fn userinfo(&self, url: &Url, access_token: &str) -> Result<Value, String> {
        fetch("UserInfo endpoint", self.request(Method::GET, url)?.bearer_auth(access_token)).await
    }

    fn request(&self, method: Method, url: &Url) -> Result<RequestBuilder, String> {
        self.allowed.check_host(url.host_str().unwrap_or_default()).map_err(|error| error.message.into_owned())?;
        let request = self.client.request(method, url.clone()).map_err(|error| error.reason)?;
        Ok(request.header("accept", "application/json"))
    }
}

/// Returns the JSON object of a successful response.
pub(super) async fn fetch(name: &str, request: RequestBuilder) -> Result<Value, String> {
    accept(name, send(name, request).await?)
}

/// Like [`fetch`], for a response that has arrived.
pub(super) fn accept(name: &str, response: (StatusCode, Value)) -> Result<Value, String> {
    match response {
        (StatusCode::OK, body) if body.is_object() => Ok(body),
        (status, body) => Err(refusal(name, status, &body)),
    }
}

/// Returns a response's status and body, which is null unless it is JSON.
pub(super) async fn send(name: &str, request: RequestBuilder) -> Result<(StatusCode, Value), String> {
    let unreachable = |error: RequestError| format!("cannot reach the provider's {name}: {error}");
    let response = request.send().await.map_err(|error| unreachable(error.into()))?;
    let status = response.status();
    let body = read_body(response, MAX_RESPONSE_BYTES).await.map_err(unreachable)?;
    let body = body.ok_or_else(|| format!("the response of the provider's {name} exceeds 256 KiB"))?;
    Ok((status, json::from_slice(&body).unwrap_or_default()))
}

/// Quotes only the error code, because a description may repeat the request.
fn refusal(name: &str, status: StatusCode, body: &Value) -> String {
    let is_code = |code: &&str| code.len() <= 40 && code.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    let detail = body["error"].as_str().filter(is_code).unwrap_or("an unexpected body");
    format!("the provider's {name} returned status {} with {detail}", status.as_u16())
}
