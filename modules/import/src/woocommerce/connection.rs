//! Requests to a WooCommerce shop. No error repeats a query string or a response's body, which can contain the key.

#![expect(clippy::disallowed_methods, reason = "reads another company's responses")]

use std::time::Duration;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use chrono::Utc;
use hmac::{Hmac, KeyInit, Mac};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use products_client::woocommerce::FetchShop;
use reqwest::header::{ACCEPT, LINK};
use reqwest::{RequestBuilder, Response, StatusCode, Url};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use service::Error;
use service::guarded_client::{ErrorKind, GuardedClient, Hosts, RequestError, read_body};
use sha2::Sha256;
use uuid::Uuid;

use super::lists::List;

/// For a page with its redirects. A step must end within the default request timeout.
const TIMEOUT: Duration = Duration::from_secs(22);
/// For the web page that names the API. The rest of [`TIMEOUT`] is left for the usual addresses.
const LINK_TIMEOUT: Duration = Duration::from_secs(8);
/// Number of folders in which the API is looked for, from a page that does not name it upwards.
const MAX_FOLDERS: usize = 3;
const MAX_PAGE_BYTES: usize = 8 << 20;
/// A higher number in a header is not believed.
const MAX_COUNT: u32 = 10_000_000;
/// The characters that OAuth escapes.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// The way in which a site's API can be called.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Access(Permalinks, Authentication);

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Permalinks {
    Pretty,
    /// The route is a query parameter.
    Plain,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
enum Authentication {
    Basic,
    /// One-legged OAuth 1.0a, for http and for servers that drop the `Authorization` header. The URL has a signature
    /// instead of the secret. A fetch that 0.3.0 started may have stored `Query`.
    #[serde(alias = "Query")]
    Signed,
}

#[derive(Debug, Clone, Copy)]
pub struct PageRequest {
    pub list: List,
    /// Counted from 1.
    pub number: u32,
    pub size: u32,
}

/// A page, with the numbers of records and pages in its whole list.
#[derive(Debug, Default)]
pub struct Page {
    pub records: Vec<Value>,
    pub total: Option<u32>,
    pub pages: Option<u32>,
    /// Whether the server has closed or lost the list.
    pub is_missing: bool,
}

/// A failure that may pass.
#[derive(Debug)]
pub struct Setback {
    /// Completes the sentence "WooCommerce did not send a page: …".
    pub reason: String,
    pub retry_after_s: Option<u32>,
    /// Whether a smaller page may help.
    pub may_be_overloaded: bool,
}

impl Setback {
    pub fn new(reason: impl Into<String>) -> Setback {
        Setback { reason: reason.into(), retry_after_s: None, may_be_overloaded: false }
    }

    pub fn overloaded(reason: impl Into<String>) -> Setback {
        Setback { may_be_overloaded: true, ..Setback::new(reason) }
    }
}

#[derive(Debug)]
pub enum Failure {
    Temporary(Setback),
    /// No connection was made, for this reason.
    Unreachable(String),
    Permanent(Error),
}

impl From<RequestError> for Failure {
    fn from(RequestError { kind, reason }: RequestError) -> Failure {
        match kind {
            ErrorKind::Setup => Failure::Permanent(Error::internal(reason)),
            ErrorKind::Refused => Failure::Permanent(invalid_url(&reason)),
            ErrorKind::Unreachable => Failure::Unreachable(reason),
            ErrorKind::TimedOut | ErrorKind::Interrupted => Failure::Temporary(Setback::new(reason)),
        }
    }
}

/// A response that is neither a redirect nor a server error.
enum Reply {
    Page(Page),
    /// One of WordPress's errors, with its code.
    Error(StatusCode, Value),
    /// A web page, such as the home page or that of a firewall.
    Other(StatusCode),
}

/// A shop and its key, for the duration of one step.
pub struct Connection<'a> {
    /// The page that the merchant entered, with a slash at the end.
    pub site: Url,
    client: &'a GuardedClient,
    key: &'a str,
    secret: &'a str,
}

impl<'a> Connection<'a> {
    /// Errors: 422 for a URL that is invalid or not allowed.
    pub fn new(client: &'a GuardedClient, hosts: Hosts, request: &'a FetchShop) -> Result<Self, Error> {
        let required = |field: &str, value: &'a Option<String>| {
            value
                .as_deref()
                .map(str::trim)
                .ok_or_else(|| Error::invalid(field, "required", "is needed for WooCommerce"))
        };
        Ok(Connection {
            site: site(&request.url, client, hosts)?,
            client,
            key: required("consumer_key", &request.consumer_key)?,
            secret: required("consumer_secret", &request.consumer_secret)?,
        })
    }

    /// Finds the API's root, and the way in which it lets the key read a list.
    pub async fn discover(&self, list: List) -> Result<(Url, Access), Failure> {
        in_time(async {
            let (home, link) = self.locate().await;
            match link {
                // WordPress may be set to another scheme or `www` than its server responds at.
                Some(link) if is_same_site(&home, &link) || is_same_site(&link, &home) => {
                    let mut root = home;
                    root.set_path(link.path());
                    root.set_query(link.query());
                    self.try_roots(roots(&folder(root.clone()), Some(root)), list).await
                }
                // Behind a proxy, WordPress may not know its public address.
                Some(link) => self.try_roots(roots(&home, None), list).await.map_err(|failure| match failure {
                    Failure::Permanent(_) => elsewhere(&link),
                    failure => failure,
                }),
                // The page may lie below the home page.
                None => {
                    let parent = |page: &Url| page.join("..").ok().filter(|parent| parent != page);
                    let homes = std::iter::successors(Some(home), parent).take(MAX_FOLDERS);
                    let roots = homes.flat_map(|home| roots(&home, None)).collect();
                    self.try_roots(roots, list).await
                }
            }
        })
        .await
    }

    /// Requests the entered page without the key. Returns its URL at the site's own origin, and the API that it names.
    async fn locate(&self) -> (Url, Option<Url>) {
        let approve = |from: &Url, to: Url| if is_same_site(from, &to) { Ok(to) } else { Err(elsewhere(&to)) };
        let request = self.client.follow(self.site.clone(), |request, _| request, approve);
        // The API may work although the page does not. Otherwise its requests report the failure.
        let Ok(Ok(Some(response))) = tokio::time::timeout(LINK_TIMEOUT, request).await else {
            return (self.site.clone(), None);
        };
        let mut home = response.url().clone();
        let link =
            response.headers().get_all(LINK).iter().find_map(|links| home.join(api_link(links.to_str().ok()?)?).ok());
        home.set_path(self.site.path());
        (folder(home), link)
    }

    async fn try_roots(&self, roots: Vec<(Url, Permalinks)>, list: List) -> Result<(Url, Access), Failure> {
        use Authentication::{Basic, Signed};
        let mut failure = None;
        for (root, permalinks) in roots {
            for way in if root.scheme() == "https" { [Basic, Signed] } else { [Signed, Basic] } {
                let access = Access(permalinks, way);
                match self.get(root.clone(), access, PageRequest { list, number: 1, size: 1 }).await? {
                    Reply::Page(_) => return Ok((root, access)),
                    // The header has arrived, so no other way helps.
                    Reply::Error(_, code)
                        if matches!(way, Basic) && code == "woocommerce_rest_authentication_error" =>
                    {
                        return Err(Failure::Permanent(key_refused()));
                    }
                    Reply::Error(status, _) if is_refusal(status) => failure = Some(key_refused()),
                    Reply::Other(status) if is_refusal(status) => {
                        let cause = format!("a firewall or password protection responded with {status}");
                        failure = failure.or_else(|| Some(not_found(&cause)));
                    }
                    Reply::Error(..) | Reply::Other(_) => break,
                }
            }
        }
        let cause = "use the URL of the site's home page, and check that WooCommerce is active";
        Err(Failure::Permanent(failure.unwrap_or_else(|| not_found(cause))))
    }

    pub async fn page(&self, root: &Url, access: Access, request: PageRequest) -> Result<Page, Failure> {
        let missing = Page { is_missing: true, ..Page::default() };
        let reason = match in_time(self.get(root.clone(), access, request)).await? {
            Reply::Page(page) => return Ok(page),
            Reply::Error(..) | Reply::Other(_) if request.list.is_public() => return Ok(missing),
            Reply::Error(StatusCode::UNAUTHORIZED, _) => return Err(Failure::Permanent(key_refused())),
            // The preview says what is missing.
            Reply::Error(..) | Reply::Other(StatusCode::NOT_FOUND) if request.list.is_optional() => return Ok(missing),
            Reply::Error(StatusCode::FORBIDDEN, _) => return Err(Failure::Permanent(key_refused())),
            // The page's records, or the variations' product, have been deleted meanwhile.
            Reply::Error(_, Value::String(code))
                if code.ends_with("invalid_page_number") || code.ends_with("invalid_id") =>
            {
                return Ok(missing);
            }
            Reply::Error(status, _) => format!("the server responded with {status}"),
            Reply::Other(status) => format!("the server responded with {status}, but not with JSON"),
        };
        Err(Failure::Temporary(Setback::new(reason)))
    }

    async fn get(&self, mut url: Url, Access(permalinks, way): Access, request: PageRequest) -> Result<Reply, Failure> {
        let (number, size) = (request.number.to_string(), request.size.to_string());
        let (list, route) = (request.list, request.list.route());
        let mut query: Vec<(&str, &str)> = request.list.parameters();
        query.extend([("page", number.as_str()), ("per_page", size.as_str())]);
        match permalinks {
            Permalinks::Pretty => url.set_path(&format!("{}{route}", url.path().trim_end_matches('/'))),
            Permalinks::Plain => query.push(("rest_route", &route)),
        }
        let way = (!list.is_public()).then_some(way);
        match self.client.follow(url, |request, url| self.prepare(request, url, &query, way), approve_redirect).await? {
            Some(response) => read(response, list).await,
            None => Ok(Reply::Other(StatusCode::FOUND)),
        }
    }

    fn prepare(
        &self,
        get: RequestBuilder,
        url: &Url,
        query: &[(&str, &str)],
        way: Option<Authentication>,
    ) -> RequestBuilder {
        let request = get.header(ACCEPT, "application/json").query(query);
        match way {
            None => request,
            Some(Authentication::Basic) => request.basic_auth(self.key, Some(self.secret)),
            Some(Authentication::Signed) => {
                let (nonce, now) = (Uuid::new_v4().simple().to_string(), Utc::now().timestamp().to_string());
                let oauth = [
                    ("oauth_consumer_key", self.key),
                    ("oauth_nonce", nonce.as_str()),
                    ("oauth_signature_method", "HMAC-SHA256"),
                    ("oauth_timestamp", now.as_str()),
                ];
                let signature = signature(url, [query, oauth.as_slice()].concat(), self.secret);
                request.query(&oauth).query(&[("oauth_signature", signature)])
            }
        }
    }
}

/// The signature of a GET request, as in RFC 5849.
fn signature(url: &Url, mut parameters: Vec<(&str, &str)>, secret: &str) -> String {
    let escape = |text: &str| utf8_percent_encode(text, RESERVED).to_string();
    parameters.sort_unstable();
    let pairs: Vec<String> = parameters.iter().map(|(name, value)| format!("{name}={}", escape(value))).collect();
    let mut mac =
        Hmac::<Sha256>::new_from_slice(format!("{secret}&").as_bytes()).expect("HMAC takes a key of any length");
    mac.update(format!("GET&{}&{}", escape(url.as_str()), escape(&pairs.join("&"))).as_bytes());
    BASE64_STANDARD.encode(mac.finalize().into_bytes())
}

/// The home page of the site, also if the merchant pastes a URL of its dashboard or API.
pub fn site(text: &str, client: &GuardedClient, hosts: Hosts) -> Result<Url, Error> {
    let url = Url::parse(text).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    let url = url.ok_or_else(|| invalid_url("write it like https://shop.example.com"))?;
    client.check(&url).map_err(|private| invalid_url(&private.reason))?;
    if url.scheme() == "http" && hosts == Hosts::Public {
        return Err(invalid_url("it must use https; PRODUCTS_IMAGE_HOSTS=any allows http and private addresses"));
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err(invalid_url("it must not contain a user name or password"));
    }
    Ok(folder(url))
}

/// Cuts a URL before WordPress's own paths, and ends it with a slash.
fn folder(mut url: Url) -> Url {
    let folders = url.path().split('/').take_while(|folder| !["wp-admin", "wp-json", "index.php"].contains(folder));
    let path: String = folders.filter(|folder| !folder.is_empty()).flat_map(|folder| [folder, "/"]).collect();
    url.set_path(&path);
    url.set_query(None);
    url.set_fragment(None);
    url
}

/// The API's root in a `Link` header, which WordPress sends with every page.
fn api_link(header: &str) -> Option<&str> {
    let mut links = header.split('<').filter_map(|link| link.split_once('>'));
    let names_api =
        |parameters: &str| parameters.split(['"', '=', ' ', ';', ',']).any(|word| word == "https://api.w.org/");
    links.find(|(_, parameters)| names_api(parameters)).map(|(target, _)| target)
}

/// The roots to try: the linked one, and then the usual ones, because caches and plugins remove the link.
fn roots(home: &Url, link: Option<Url>) -> Vec<(Url, Permalinks)> {
    use Permalinks::{Plain, Pretty};
    let linked = link.map(|mut root| {
        let permalinks = if root.query_pairs().any(|(name, _)| name == "rest_route") { Plain } else { Pretty };
        root.set_query(None);
        (root, permalinks)
    });
    // WooCommerce 10 reads the key only if the URL contains `wp-json/wc/`, even with plain permalinks.
    let usual = [("wp-json/", Pretty), ("index.php/wp-json/", Pretty), ("", Plain), ("index.php/wp-json/wc/v3", Plain)];
    let usual = usual.into_iter().filter_map(|(path, permalinks)| Some((home.join(path).ok()?, permalinks)));
    linked.clone().into_iter().chain(usual.filter(|root| Some(root) != linked.as_ref())).collect()
}

/// A request with the key stays at its origin.
fn approve_redirect(from: &Url, mut to: Url) -> Result<Url, Failure> {
    if from.origin() != to.origin() {
        return Err(elsewhere(&to));
    }
    to.set_query(None);
    Ok(to)
}

fn elsewhere(url: &Url) -> Failure {
    let cause = format!("it points to {}; if that is your shop, use its URL", url.origin().ascii_serialization());
    Failure::Permanent(not_found(&cause))
}

/// Whether a URL is still the merchant's site: another path, https, or the name with or without `www`. An IP
/// address cannot change, and the client's resolver checks a name.
fn is_same_site(from: &Url, to: &Url) -> bool {
    let names = from.domain().zip(to.domain());
    let is_alias = names.is_some_and(|(from, to)| from.trim_start_matches("www.") == to.trim_start_matches("www."));
    (is_alias || from.host() == to.host())
        && from.port() == to.port()
        && [from.scheme(), "https"].contains(&to.scheme())
}

async fn read(response: Response, list: List) -> Result<Reply, Failure> {
    let number =
        |name: &str| response.headers().get(name)?.to_str().ok()?.parse::<u32>().ok().filter(|&n| n <= MAX_COUNT);
    let (status, total, pages) = (response.status(), number("x-wp-total"), number("x-wp-totalpages"));
    if status.is_server_error() || matches!(status, StatusCode::REQUEST_TIMEOUT | StatusCode::TOO_MANY_REQUESTS) {
        return Err(Failure::Temporary(Setback {
            reason: format!("the server responded with {status}"),
            retry_after_s: number("retry-after"),
            may_be_overloaded: !matches!(status, StatusCode::TOO_MANY_REQUESTS | StatusCode::SERVICE_UNAVAILABLE),
        }));
    }
    let too_large =
        || Failure::Temporary(Setback::overloaded(format!("it is larger than {} MB", MAX_PAGE_BYTES >> 20)));
    let bytes = read_body(response, MAX_PAGE_BYTES).await?.ok_or_else(too_large)?;
    // Plugins print byte order marks and PHP warnings before the JSON.
    let body = String::from_utf8_lossy(&bytes);
    let mut starts = body.match_indices(['[', '{']).take(20);
    Ok(
        match starts.find_map(|(start, _)| serde_json::from_str::<Value>(&body[start..]).ok().map(|json| (start, json)))
        {
            // A list after a key is the end of a truncated response.
            Some((start, Value::Array(records))) if status.is_success() && !body[..start].trim_end().ends_with(':') => {
                Reply::Page(Page { records, total, pages, is_missing: false })
            }
            Some((_, record)) if status.is_success() && list.is_single() => {
                Reply::Page(Page { records: vec![record], ..Page::default() })
            }
            Some((_, error)) if status.is_client_error() => Reply::Error(status, error["code"].clone()),
            _ => Reply::Other(status),
        },
    )
}

pub async fn in_time<T>(requests: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    let late = |_| Failure::Temporary(Setback::overloaded(format!("it took more than {} s", TIMEOUT.as_secs())));
    tokio::time::timeout(TIMEOUT, requests).await.map_err(late)?
}

fn is_refusal(status: StatusCode) -> bool {
    matches!(status, StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN)
}

fn invalid_url(reason: &str) -> Error {
    Error::invalid("url", "invalid", format!("the shop's URL cannot be used: {reason}"))
}

pub fn not_found(cause: &str) -> Error {
    Error::conflict("woocommerce_not_found", format!("WooCommerce's API was not found at this URL: {cause}"))
}

fn key_refused() -> Error {
    Error::conflict(
        "woocommerce_key_refused",
        "WooCommerce refused the API key; it needs read access, an administrator as its user, permalinks other than Plain, and a server that passes on the Authorization header or has the right time",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pasted_url_becomes_the_home_page_or_is_refused() {
        let client = GuardedClient::new(Hosts::Public, crate::HTTP);
        let home = |text| site(text, &client, Hosts::Public).ok().map(String::from);
        assert_eq!(home(" https://Example.com").unwrap(), "https://example.com/");
        assert_eq!(
            home("https://example.com/store/wp-admin/admin.php?page=wc#keys").unwrap(),
            "https://example.com/store/"
        );
        for refused in
            ["example.com", "http://example.com", "https://ck:cs@example.com", "https://10.0.0.1", "https://[::1]"]
        {
            assert_eq!(home(refused), None, "{refused}");
        }
    }

    #[test]
    fn the_api_is_looked_for_only_within_the_site() {
        let follows = |from: &str, to: &str| is_same_site(&from.parse().unwrap(), &to.parse().unwrap());
        assert!(follows("http://example.com/a", "https://www.example.com/b"));
        for other in ["http://example.com", "https://example.com:8443", "https://blog.example.com", "https://10.0.0.1"]
        {
            assert!(!follows("https://example.com", other), "{other}");
        }
    }
}
