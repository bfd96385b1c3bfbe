//! The password page, which is served in place of the storefront before a shop opens.

use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use axum::Form;
use axum::extract::rejection::FormRejection;
use axum::extract::{Request, State};
use axum::http::header::{CONTENT_SECURITY_POLICY, SET_COOKIE};
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::middleware::Next;
use axum::response::{Html, IntoResponse, Redirect, Response};
use gateway_core::session::Session;
use moka::future::Cache;
use moka::policy::EvictionPolicy;
use serde::{Deserialize, Serialize};
use serde_json::json;
use service::{Caller, Error, network_of};
use shop_settings::rules;

use crate::Site;
use crate::edition::Edition;
use crate::templates::render;

/// Maximum number of incorrect passwords from one client network to one gateway, within `WINDOW`.
const MAX_FAILURES: u32 = 10;
const WINDOW: Duration = Duration::from_secs(600);

const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' https:; base-uri 'none'; \
                      form-action 'self'; frame-ancestors 'none'";

/// Recent incorrect passwords by client network.
pub type Failures = Cache<Option<IpAddr>, Arc<AtomicU32>>;

/// Creates the empty counts.
pub fn failures() -> Failures {
    Cache::builder().max_capacity(10_000).time_to_live(WINDOW).eviction_policy(EvictionPolicy::lru()).build()
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Notice {
    None,
    Incorrect,
    Blocked,
}

/// Returns the password page, unless the visitor may see the storefront.
pub async fn prompt(site: &Site, uri: &Uri, headers: &HeaderMap) -> Result<Option<Response>, Error> {
    if site.gate.is_open() || site.gate.admits(&Session::of(headers)).await? {
        return Ok(None);
    }
    page(site, headers, uri.path_and_query().map_or("/", |path| path.as_str()), Notice::None).await.map(Some)
}

/// Middleware that puts a route behind the password.
pub async fn guard(State(site): State<Arc<Site>>, request: Request, next: Next) -> Result<Response, Error> {
    let (parts, body) = request.into_parts();
    Ok(match prompt(&site, &parts.uri, &parts.headers).await? {
        Some(page) => page,
        None => next.run(Request::from_parts(parts, body)).await,
    })
}

/// The form's fields.
#[derive(Deserialize)]
pub struct Entered {
    password: String,
    next: Option<String>,
}

/// `POST /password`: sets the cookie, and returns to the page that the visitor wanted.
pub async fn enter(
    State(site): State<Arc<Site>>,
    caller: Caller,
    headers: HeaderMap,
    form: Result<Form<Entered>, FormRejection>,
) -> Result<Response, Error> {
    let Form(entered) = form.map_err(|error| Error::invalid("password", "invalid", error.body_text()))?;
    let is_path = |next: &&str| next.starts_with('/') && next.is_ascii() && rules::link(next, &()).is_ok();
    let next = entered.next.as_deref().filter(is_path).unwrap_or("/");
    let Some(cookie) = site.gate.cookie(&headers) else { return Ok(Redirect::to(next).into_response()) };
    let failures = site.state.failures.get_with(caller.address.map(network_of), async { Arc::default() }).await;
    // Counted in advance, so that concurrent attempts cannot exceed the limit.
    if failures.fetch_add(1, Ordering::Relaxed) >= MAX_FAILURES {
        return page(&site, &headers, next, Notice::Blocked).await;
    }
    if !site.gate.is_password(&entered.password) {
        return page(&site, &headers, next, Notice::Incorrect).await;
    }
    failures.fetch_sub(1, Ordering::Relaxed);
    Ok(([(SET_COOKIE, cookie)], Redirect::to(next)).into_response())
}

async fn page(site: &Site, headers: &HeaderMap, next: &str, notice: Notice) -> Result<Response, Error> {
    let (edition, _) = Edition::of(site, &next.parse::<Uri>().unwrap_or_default(), headers).await;
    let shop = edition.shop(site)?;
    let language = edition.language(&shop);
    let texts = json!({
        "soon": language.text("Opening soon."),
        "password": language.text("Password"),
        "incorrect": language.text("Incorrect password"),
        "blocked": language.text("Too many attempts. Try again in 10 minutes."),
        "enter": language.text("Enter the shop"),
        "staff": language.text("Staff login"),
    });
    let palettes = shop.theme.palettes().map(|it| json!({"colors": it, "on_accent": it.on_accent().to_string()}));
    let data = json!({
        "palettes": Vec::from_iter(palettes), "dark_mode": shop.theme.dark_mode,
        "name": shop.name, "logo": shop.logo_url, "seller": shop.seller, "language": language, "texts": texts,
        "message": shop.password_page.message, "next": next, "notice": notice, "revision": shop.revision,
    });
    let status = if notice == Notice::Blocked { StatusCode::TOO_MANY_REQUESTS } else { StatusCode::FORBIDDEN };
    Ok((status, [(CONTENT_SECURITY_POLICY, POLICY)], Html(render("password.html", &data)?)).into_response())
}
