//! Browser sessions: the refresh token is kept in an `HttpOnly` cookie and is sent nowhere else.
//!
//! Three measures prevent cross-site use, and each is sufficient alone:
//!
//! - Browsers do not send the cookie with cross-site requests (`SameSite=Strict`).
//! - Only JSON bodies are accepted, and a cross-site request needs a CORS preflight to send one.
//! - For a request from another origin, the cookie is neither read nor set.
//!
//! See ADR 17 in `docs/adr`.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use axum::http::HeaderMap;
use axum::http::header::{ACCEPT_LANGUAGE, COOKIE, HOST, HeaderValue, ORIGIN, USER_AGENT};
use chrono::{DateTime, Utc};
use domain::Language;
use service::FORWARDED_HOST;
use users_client::Secret;

/// The fields of `Mutation` that start, renew or end a session. None of them needs a bearer token.
pub const SESSION_FIELDS: [&str; 11] = [
    "loginUser",
    "beginProviderLogin",
    "completeProviderLogin",
    "registerUser",
    "continueAsGuest",
    "requestPasswordReset",
    "resetPassword",
    "createFirstAdmin",
    "acceptStaffInvitation",
    "refreshSession",
    "logout",
];
/// The cookie's name.
const NAME: &str = "prost_refresh";
/// A cookie that tells scripts only that the browser is logged in to an account. See ADR 91.
const HINT: &str = "prost_account";
/// The request header that asks for [`HINT`]. Other clients get one cookie, which a proxy may rely on.
const WANTS_HINT: &str = "prost-account-hint";
/// Maximum token length; longer than any token that the shop issues.
const MAX_TOKEN_BYTES: usize = 128;

/// The session cookie of a request, and the change to it in the response. The default value is for clients that cannot
/// have a session: WebSockets and pages of other origins.
#[derive(Default)]
pub struct Session {
    page: Page,
    /// The headers that made the page foreign, for the log.
    mismatch: Option<String>,
    accept_language: Option<HeaderValue>,
    presented: Option<Secret>,
    wants_hint: bool,
    leaving: Mutex<Vec<HeaderValue>>,
    has_secret: AtomicBool,
    /// The cookie of the password page.
    pub(crate) pass: Option<Secret>,
    pub(crate) user_agent: Option<HeaderValue>,
    host: Option<HeaderValue>,
}

/// The origin of a request.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Page {
    /// Another origin, or a transport that cannot set a cookie.
    #[default]
    Foreign,
    /// The gateway's own origin over HTTP, or a client that is not a browser.
    Http,
    /// The gateway's own origin over HTTPS.
    Https,
}

impl Session {
    /// Reads the session from a request's headers.
    pub fn of(headers: &HeaderMap) -> Session {
        let page = match headers.get(ORIGIN) {
            None => Page::Http,
            Some(_) if !is_own_origin(headers) => Page::Foreign,
            Some(origin) if origin.as_bytes().starts_with(b"https://") => Page::Https,
            Some(_) => Page::Http,
        };
        let presented = if page == Page::Foreign { None } else { token(headers, NAME) };
        let accept_language = headers.get(ACCEPT_LANGUAGE).cloned();
        let mismatch = (page == Page::Foreign).then(|| {
            let [origin, host, forwarded] = ["origin", "host", FORWARDED_HOST].map(|name| first_value(headers, name));
            format!("Origin {origin:.200}, Host {host:.200}, trusted X-Forwarded-Host {forwarded:.200}")
        });
        let (pass, user_agent) = (token(headers, crate::gate::COOKIE), headers.get(USER_AGENT).cloned());
        let host = headers.get(FORWARDED_HOST).or(headers.get(HOST)).cloned();
        let wants_hint = headers.contains_key(WANTS_HINT);
        Session { page, mismatch, accept_language, presented, wants_hint, pass, user_agent, host, ..Session::default() }
    }

    /// Reduces a URL on the request's own host to its path, because staff paste links from the address bar.
    pub fn localised(&self, url: &str) -> String {
        let rest = ["https://", "http://"].iter().find_map(|scheme| url.trim().strip_prefix(scheme));
        let path = rest.and_then(|rest| rest.strip_prefix(self.host.as_ref()?.to_str().ok()?));
        path.filter(|path| path.starts_with('/')).unwrap_or(url).to_owned()
    }

    /// Logs no warning about the missing cookie: for an origin that the operator has listed as another one.
    pub fn expect_foreign(&mut self) {
        self.mismatch = None;
    }

    /// Returns the best match among `offered` for the request's `Accept-Language`, if there is one.
    pub fn language(&self, offered: &[Language]) -> Option<Language> {
        Language::accepted_among(self.accept_language.as_ref()?.to_str().ok()?, offered)
    }

    /// Returns the refresh token from the request's cookie.
    pub fn refresh_token(&self) -> Option<&Secret> {
        self.presented.as_ref()
    }

    /// Sets the cookie to a refresh token, until that token expires.
    pub fn keep(&self, token: &Secret, until: DateTime<Utc>, is_guest: bool) {
        self.has_secret.store(true, Ordering::Relaxed);
        if let Some(headers) = &self.mismatch {
            tracing::warn!(
                headers,
                "no session cookie was set, because Origin does not match the host. A reverse proxy must pass Host \
                 unchanged, or send X-Forwarded-Host and be listed in TRUSTED_PROXIES"
            );
        }
        self.leave(token.reveal(), (until - Utc::now()).num_seconds().max(0), !is_guest);
    }

    /// Notes that the response contains a secret other than a session's token, so that it is not compressed.
    pub fn mark_secret(&self) {
        self.has_secret.store(true, Ordering::Relaxed);
    }

    /// Clears the cookie.
    pub fn end(&self) {
        self.leave("", 0, false);
    }

    /// Whether the response contains a token or another secret. It can do so even for clients that get no cookie.
    pub fn has_secret(&self) -> bool {
        self.has_secret.load(Ordering::Relaxed)
    }

    /// Returns the response's `Set-Cookie` values, if the session changed.
    pub fn cookies(&self) -> Vec<HeaderValue> {
        self.leaving.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn leave(&self, value: &str, max_age_s: i64, is_account: bool) {
        let secure = match self.page {
            Page::Foreign => return,
            Page::Http => "",
            Page::Https => "; Secure",
        };
        let cookie = format!("{NAME}={value}; HttpOnly; SameSite=Strict; Path=/graphql; Max-Age={max_age_s}{secure}");
        let mut cookie = HeaderValue::from_str(&cookie).expect("a refresh token is hexadecimal");
        cookie.set_sensitive(true);
        let hint_age_s = if is_account { max_age_s } else { 0 };
        let hint = format!("{HINT}=1; SameSite=Lax; Path=/; Max-Age={hint_age_s}{secure}");
        let hint = HeaderValue::from_str(&hint).ok().filter(|_| self.wants_hint);
        *self.leaving.lock().unwrap_or_else(PoisonError::into_inner) = [cookie].into_iter().chain(hint).collect();
    }
}

/// Whether the request's `Origin` matches its `Host`, or the `X-Forwarded-Host` of a trusted proxy.
pub fn is_own_origin(headers: &HeaderMap) -> bool {
    let origin = headers.get(ORIGIN).and_then(|origin| origin.to_str().ok()?.split_once("://"));
    let Some((scheme, authority)) = origin else { return false };
    let default_port = if scheme == "https" { ":443" } else { ":80" };
    let authority = authority.strip_suffix(default_port).unwrap_or(authority);
    let is_origin = |host: &str| {
        !host.is_empty() && host.strip_suffix(default_port).unwrap_or(host).eq_ignore_ascii_case(authority)
    };
    let forwarded = first_value(headers, FORWARDED_HOST);
    is_origin(first_value(headers, HOST.as_str()))
        || is_origin(forwarded)
        || !forwarded.is_empty() && is_origin(&format!("{forwarded}:{}", first_value(headers, "x-forwarded-port")))
}

/// Returns the first element of a header, which in a chain of proxies is the browser's. Empty if there is none.
fn first_value<'a>(headers: &'a HeaderMap, name: &str) -> &'a str {
    let line = headers.get(name).and_then(|value| value.to_str().ok());
    line.and_then(|line| line.split(',').next()).unwrap_or_default().trim()
}

fn token(headers: &HeaderMap, wanted: &str) -> Option<Secret> {
    let cookies = headers.get_all(COOKIE).iter().filter_map(|value| value.to_str().ok());
    let mut pairs = cookies.flat_map(|value| value.split(';')).filter_map(|cookie| cookie.trim().split_once('='));
    let (_, token) = pairs.find(|(name, _)| *name == wanted)?;
    let is_token =
        !token.is_empty() && token.len() <= MAX_TOKEN_BYTES && token.bytes().all(|b| b.is_ascii_alphanumeric());
    is_token.then(|| Secret::new(token))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn session(headers: &[(axum::http::HeaderName, &'static str)]) -> Session {
        Session::of(&headers.iter().map(|(name, value)| (name.clone(), HeaderValue::from_static(value))).collect())
    }

    fn kept(session: &Session) -> Option<String> {
        session.keep(&Secret::new("ab12"), Utc::now() + chrono::TimeDelta::seconds(60), false);
        session.cookies().last().map(|cookie| cookie.to_str().unwrap().to_owned())
    }

    #[test]
    fn a_page_that_asks_is_told_of_an_account_but_not_of_a_guest() {
        let own = session(&[(WANTS_HINT.parse().unwrap(), "1")]);
        let hint = kept(&own).unwrap();
        assert!(hint.starts_with("prost_account=1; SameSite=Lax; Path=/; Max-Age=") && !hint.ends_with("=0"), "{hint}");
        own.keep(&Secret::new("ab12"), Utc::now() + chrono::TimeDelta::seconds(60), true);
        assert_eq!(own.cookies()[1], "prost_account=1; SameSite=Lax; Path=/; Max-Age=0");
        own.end();
        assert_eq!(own.cookies()[1], "prost_account=1; SameSite=Lax; Path=/; Max-Age=0");
    }

    #[test]
    fn a_cookie_is_for_its_own_origin_and_no_script() {
        let own =
            session(&[(HOST, "shop.example"), (ORIGIN, "https://shop.example"), (COOKIE, "a=b; prost_refresh=x1")]);
        assert_eq!(own.refresh_token(), Some(&Secret::new("x1")));
        let cookie = kept(&own).unwrap();
        let (value, rest) = cookie.split_once("; Max-Age=").unwrap();
        assert_eq!(value, "prost_refresh=ab12; HttpOnly; SameSite=Strict; Path=/graphql");
        assert!(rest == "60; Secure" || rest == "59; Secure", "{rest}");
        assert!(!format!("{:?}", own.cookies()[0]).contains("ab12"), "it is in no log");

        let plain = session(&[(HOST, "localhost:8080"), (ORIGIN, "http://localhost:8080")]);
        assert!(!kept(&plain).unwrap().contains("Secure") && plain.has_secret());
        plain.end();
        assert!(plain.cookies()[0].to_str().unwrap().starts_with("prost_refresh=; HttpOnly"));
        assert!(plain.cookies()[0].to_str().unwrap().ends_with("Max-Age=0"));
    }

    #[test]
    fn pages_of_other_origins_have_no_session() {
        for origin in
            ["https://evil.example", "null", "https://shop.example.evil.example", "http://shop.example:81", ""]
        {
            let foreign = session(&[(HOST, "shop.example"), (ORIGIN, origin), (COOKIE, "prost_refresh=x1")]);
            assert_eq!((foreign.refresh_token(), kept(&foreign)), (None, None), "{origin}");
        }
        assert!(session(&[(COOKIE, "prost_refresh=x1")]).refresh_token().is_some(), "no browser, no origin");
        let foreign = Session::default();
        assert!(!foreign.has_secret());
        assert_eq!((kept(&foreign), foreign.has_secret()), (None, true), "the answer holds a token nevertheless");
    }

    #[test]
    fn a_forwarded_host_counts_like_the_host() {
        for (origin, host, port, is_own) in [
            ("https://shop.example", "shop.example", "", true),
            ("https://shop.example", "Shop.Example:443, edge.internal", "", true),
            ("https://shop.example:443", "shop.example:443", "", true),
            ("https://shop.example:8443", "shop.example", "8443", true),
            ("http://[2001:db8::1]:81", "[2001:db8::1]:81", "", true),
            ("https://shop.example:8443", "shop.example", "443", false),
            ("https://shop.example", "shop.example:80", "", false),
            ("https://other.example", "shop.example", "", false),
            ("https://", "", "", false),
        ] {
            let [forwarded_host, forwarded_port] =
                [FORWARDED_HOST, "x-forwarded-port"].map(axum::http::HeaderName::from_static);
            let session =
                session(&[(HOST, "gateway:8080"), (ORIGIN, origin), (forwarded_host, host), (forwarded_port, port)]);
            assert_eq!(kept(&session).is_some(), is_own, "{origin} through {host}");
        }
    }

    #[test]
    fn what_is_no_token_is_not_passed_on() {
        for cookie in ["prost_refresh=", "prost_refresh=a b", "prost_refresh=\"x\"", "other=x", "prost_refresh"] {
            assert_eq!(session(&[(COOKIE, cookie)]).refresh_token(), None, "{cookie}");
        }
        let long = HeaderMap::from_iter([(COOKIE, format!("prost_refresh={}", "a".repeat(129)).parse().unwrap())]);
        assert_eq!(Session::of(&long).refresh_token(), None);
    }
}
