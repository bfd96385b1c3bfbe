//! PayPal's webhook and connection test.

use axum::body::Bytes;
use axum::http::{HeaderMap, HeaderName};
use axum::response::{IntoResponse, Response};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::api::Incoming;
use service::client::Request;
use service::{Caller, Error};

use crate::PaymentsClient;

const SIGNATURE_HEADERS: [&str; 5] = [
    "paypal-auth-algo",
    "paypal-cert-url",
    "paypal-transmission-id",
    "paypal-transmission-sig",
    "paypal-transmission-time",
];

/// Operations of the PayPal provider.
#[service::api(client = PaymentsClient)]
pub trait PayPalApi: Send + Sync {
    /// Test the connection to PayPal: create an order that nobody is shown ({access}). Moves no money.
    // Errors: 401; 403 without SETTINGS_WRITE; 404 `paypal_not_configured`; 409 `paypal_connection_failed`.
    #[get("/payment-provider/paypal/connection", staff(SettingsWrite),
        responses((status = 204, description = "PayPal created the order")), errors(404 = "PayPal is not connected",
        409 = "PayPal is unreachable, or rejects the credentials or the order"))]
    async fn test_paypal_connection(&self, caller: &Caller) -> Result<(), Error>;

    /// Receive a PayPal webhook with its five `paypal-*` signature headers. Triggers an immediate check of the payment
    /// that the event names, including its refunds. Other events are accepted and ignored.
    // Errors: 400 `invalid_signature`; 404 `webhooks_not_configured`; 503 if PayPal cannot verify the event now.
    #[post("/webhooks/paypal", public, id = "paypal_webhook", ignores_key, status = 200, respond = receive_event,
        send = forward_event, request_body(content = Object, description = "The PayPal event, exactly as it was signed"),
        responses((status = 200, description = "Event accepted")),
        errors(400 = "The signature is missing, or PayPal rejects it", 404 = "PAYPAL_WEBHOOK_ID is not set"))]
    async fn receive_paypal_event(&self, caller: &Caller, signature: &str, event: Bytes) -> Result<(), Error>;
}

/// PayPal's settings, without secrets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PayPalStatus {
    /// Whether the app is live. The sandbox moves no money.
    pub live: bool,
    /// Whether the webhook's id is set.
    pub webhook_id: bool,
}

/// Returns a webhook's signature as five lines: algorithm, certificate URL, and the transmission's id, signature and time.
pub fn signature(headers: &HeaderMap) -> String {
    SIGNATURE_HEADERS.map(|name| headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()).join("\n")
}

async fn receive_event(payments: &dyn PayPalApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    let signature = signature(request.headers());
    payments.receive_paypal_event(&caller, &signature, request.bytes().await?).await.map(IntoResponse::into_response)
}

async fn forward_event(request: Request<'_>, signature: &str, event: Bytes) -> Result<(), Error> {
    let headers = SIGNATURE_HEADERS.into_iter().map(HeaderName::from_static).zip(signature.lines());
    let request = headers.fold(request, |request, (name, value)| request.header(name, value));
    request.bytes("application/json", event).send().await
}
