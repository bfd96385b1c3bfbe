//! The shop's icon. It is not behind the password page, which shows the same name and logo.

use std::sync::Arc;

use axum::extract::State;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::response::{IntoResponse, Redirect, Response};
use serde_json::json;
use service::Error;
use shop_settings::{Color, DEFAULT_ACCENT};

use crate::Site;
use crate::templates::render;

/// `GET /favicon.ico`: a redirect to the logo. Without a logo, the shop's initial or the demo's glass.
pub async fn icon(State(site): State<Arc<Site>>) -> Result<Response, Error> {
    let shop = site.gate.shop.get()?;
    // Pages add the settings' revision to the URL, so they show a change at once.
    let caching = [(CACHE_CONTROL, "public, max-age=300")];
    if let Some(logo) = &shop.logo_url {
        let size = if logo.starts_with("/pictures/") { "?size=200" } else { "" };
        return Ok((caching, Redirect::temporary(&format!("{logo}{size}"))).into_response());
    }
    let accent = shop.accent_color.as_deref().unwrap_or(DEFAULT_ACCENT);
    let initial: String = shop.name.chars().filter(|c| c.is_alphanumeric()).take(1).collect();
    let data = json!({
        "demo": site.offers_demo && !shop.live && !shop.demo_removed,
        "initial": initial.to_uppercase(),
        "background": accent,
        "color": if is_light(accent) { "#000" } else { "#fff" },
    });
    Ok((caching, [(CONTENT_TYPE, "image/svg+xml")], render("icon.xml", &data)?).into_response())
}

/// Whether the luma (ITU-R BT.601) of a `#rrggbb` colour is in the upper half.
fn is_light(color: &str) -> bool {
    let [red, green, blue] = Color::of(color).0.map(u32::from);
    299 * red + 587 * green + 114 * blue >= 128_000
}
