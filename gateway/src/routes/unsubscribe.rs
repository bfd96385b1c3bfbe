//! The unsubscribe link of reminders (RFC 8058). Mail scanners open links, so only a POST has an effect.

use std::sync::Arc;

use axum::extract::State;
use axum::http::{Method, StatusCode, Uri};
use axum::response::Response;
use domain::Language;
use orders_client::reminders::{ReminderLink, RemindersApi};
use service::{Caller, Path};

use super::plain_page::page;
use crate::Gateway;

/// `GET` and `POST /unsubscribe/{token}`
pub async fn open(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(token): Path<String>,
    method: Method,
    uri: Uri,
) -> Result<Response, service::Error> {
    let shop = gateway.config.shop.get()?;
    let language = shop.language(uri.query().and_then(|query| Language::spoken(query.strip_prefix("language=")?)));
    let title = language.text("Unsubscribe");
    let form = format!(r#"<form method="post"><button>{title}</button></form>"#);
    let show =
        |status, text: &str, form: &str| Ok(page(status, &shop, language, title, &format!("<p>{text}</p>{form}")));
    if method != Method::POST {
        let text = language.text("Stop reminders and review invitations? You will still get emails about your orders.");
        return show(StatusCode::OK, text, &form);
    }
    match gateway.clients.orders.unsubscribe(&caller.with_idempotency_key(None), ReminderLink { token }).await {
        Ok(()) => show(StatusCode::OK, language.text("You are unsubscribed."), ""),
        Err(error) if error.is_domain() => show(StatusCode::NOT_FOUND, language.text("This link is invalid."), ""),
        Err(error) => {
            tracing::warn!(?error, "cannot unsubscribe an address");
            show(StatusCode::SERVICE_UNAVAILABLE, language.text("Something went wrong. Please try again."), &form)
        }
    }
}
