//! Providers' webhooks, forwarded unchanged to the payments service because the gateway is the only public entry point.

use std::sync::Arc;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use domain::PaymentId;
use payments_client::hosted::HostedPaymentsApi;
use payments_client::paypal::{PayPalApi, signature};
use payments_client::{PaymentsApi, STRIPE_SIGNATURE};
use service::{Binary, Caller, Error, Path};

use crate::Gateway;

/// `POST /webhooks/apps/{id}`. The body is read, so that the sender can finish, and ignored.
pub async fn app(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(id): Path<PaymentId>,
    _: Binary,
) -> Result<StatusCode, Error> {
    gateway.clients.payments.app_payment_callback(&caller, id).await?;
    Ok(StatusCode::OK)
}

/// `POST /webhooks/stripe`
pub async fn stripe(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    headers: HeaderMap,
    Binary(event): Binary,
) -> Result<StatusCode, Error> {
    let signature = headers.get(STRIPE_SIGNATURE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    gateway.clients.payments.receive_stripe_event(&caller, signature, event).await?;
    Ok(StatusCode::OK)
}

/// `POST /webhooks/paypal`
pub async fn paypal(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    headers: HeaderMap,
    Binary(event): Binary,
) -> Result<StatusCode, Error> {
    gateway.clients.payments.receive_paypal_event(&caller, &signature(&headers), event).await?;
    Ok(StatusCode::OK)
}
