//! Implementation of [`PayPalApi`].

use axum::body::Bytes;
use payments_client::paypal::PayPalApi;
use service::{Caller, Error, async_methods};

use super::NAME;
use crate::Payments;

#[async_methods]
impl PayPalApi for Payments {
    async fn test_paypal_connection(&self, _: &Caller) -> Result<(), Error> {
        let Some(checked) = self.test_connection(NAME).await else {
            return Err(Error::not_found("paypal_not_configured", "PayPal is not connected"));
        };
        checked.map_err(|cause| Error::conflict("paypal_connection_failed", format!("the PayPal test failed: {cause}")))
    }

    async fn receive_paypal_event(&self, _: &Caller, signature: &str, event: Bytes) -> Result<(), Error> {
        self.hear(NAME, signature, &event).await
    }
}
