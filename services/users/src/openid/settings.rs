//! The saved settings of the provider, and their validation. No I/O.

use serde::{Deserialize, Serialize};
use service::Error;
use url::Url;
use users_client::Secret;
use users_client::connections::{BACKEND_URL, SHOP_URL, Variables, checked, is_loopback};
use users_client::openid::ConnectLogin;

const MAX_NAME_CHARS: usize = 40;

/// The provider, and the shop's client there.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Settings {
    pub name: String,
    pub issuer: String,
    pub client_id: String,
    pub client_secret: Secret,
    pub shop_url: String,
}

impl Settings {
    /// Validates a request. The saved secret is never sent to another issuer.
    pub(super) fn new(input: &ConnectLogin, saved: Option<Settings>, environment: &Variables) -> Result<Self, Error> {
        if input.name.chars().count() > MAX_NAME_CHARS {
            return Err(Error::invalid("name", "too_long", "must be at most 40 characters"));
        }
        let name = checked("name", input.name.trim())?;
        let issuer = checked("issuer", input.issuer.trim())?;
        if secure_url(issuer).is_none_or(|url| url.query().is_some()) {
            let message = "must be an https URL without a query, such as https://accounts.google.com";
            return Err(Error::invalid("issuer", "invalid", message));
        }
        let client_id = checked("client_id", input.client_id.trim())?;
        let mut urls = Variables::default();
        urls.set(SHOP_URL, saved.as_ref().map(|saved| saved.shop_url.as_str()));
        urls.set_shop_url(environment, input.shop_url.as_deref())?;
        let client_secret = match &input.client_secret {
            Some(secret) => Secret::new(checked("client_secret", secret.reveal().trim())?),
            None => saved
                .filter(|saved| is_same_issuer(&saved.issuer, issuer) && saved.client_id == client_id)
                .map(|saved| saved.client_secret)
                .ok_or_else(|| Error::invalid("client_secret", "required", "is required for a new issuer or client"))?,
        };
        Ok(Settings {
            name: name.to_owned(),
            issuer: issuer.to_owned(),
            client_id: client_id.to_owned(),
            client_secret,
            shop_url: urls.get(SHOP_URL).unwrap_or_default().to_owned(),
        })
    }
}

/// Returns the only pages to which the provider may send a browser: the storefront's login and the console's.
pub(super) fn redirect_uris(saved: Option<&Settings>, environment: &Variables) -> Vec<String> {
    let shop_url = environment.get(SHOP_URL).or(saved.map(|saved| saved.shop_url.as_str()));
    let bases = shop_url.into_iter().chain(environment.get(BACKEND_URL));
    let mut uris: Vec<String> = bases.map(|base| format!("{}/login", base.trim_end_matches('/'))).collect();
    uris.dedup();
    uris
}

/// Compares issuers as an admin types them. Tokens must name the provider's own spelling.
pub(super) fn is_same_issuer(one: &str, other: &str) -> bool {
    one.trim_end_matches('/') == other.trim_end_matches('/')
}

/// Parses a URL that uses HTTPS or stays on this machine, and has neither credentials nor a fragment.
pub(super) fn secure_url(text: &str) -> Option<Url> {
    Url::parse(text).ok().filter(|url| {
        let is_secure = url.scheme() == "https" || url.scheme() == "http" && url.host_str().is_some_and(is_loopback);
        is_secure && !url.authority().contains('@') && url.fragment().is_none()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn provider_urls_use_https_unless_they_are_local() {
        for url in ["https://id.example/realms/shop", "http://127.0.0.1:9000", "http://localhost/auth?a=b"] {
            assert!(secure_url(url).is_some(), "{url}");
        }
        for url in ["id.example", "http://id.example", "javascript:alert(1)", "https://a:b@id.example"] {
            assert!(secure_url(url).is_none(), "{url}");
        }
    }
}
