//! Early refusal of card payments in a live shop without Stripe, so that no stock is reserved for an order that the
//! payments service would fail.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use cart_client::SendTo;
use cart_client::taxes::Place;
use orders_client::{PaymentMethodKind, PlaceOrder};
use payments_client::hosted::HostedPaymentsApi;
use service::{Caller, Error};

use crate::Orders;

/// How long the provider's status is cached.
const CACHED_FOR: Duration = Duration::from_secs(5);
/// How long a checkout waits for the provider's status.
const TIMEOUT: Duration = Duration::from_secs(1);

/// The payments service's card provider, as last read.
pub(crate) struct CardProvider {
    payments: Arc<dyn HostedPaymentsApi>,
    cached: Mutex<Option<(Instant, bool)>>,
}

impl CardProvider {
    pub(crate) fn new(payments: Arc<dyn HostedPaymentsApi>) -> CardProvider {
        CardProvider { payments, cached: Mutex::new(None) }
    }

    /// Returns whether cards are known to go to the test provider. False while the payments service does not respond.
    async fn is_test_provider(&self, caller: &Caller) -> bool {
        let cached = *self.cached.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, is_test)) = cached.filter(|(at, _)| at.elapsed() < CACHED_FOR) {
            return is_test;
        }
        let is_test = match tokio::time::timeout(TIMEOUT, self.payments.provider_status(caller)).await {
            Ok(Ok(status)) => status.stripe.is_none(),
            unknown => {
                tracing::debug!(?unknown, "the card provider is unknown; the payments service will decide");
                false
            }
        };
        *self.cached.lock().unwrap_or_else(PoisonError::into_inner) = Some((Instant::now(), is_test));
        is_test
    }
}

impl Orders {
    /// Returns whether the shop is live without a real card provider.
    pub(crate) async fn refuses_cards(&self, caller: &Caller) -> bool {
        match &self.card_provider {
            Some(provider) if self.config.shop.get().live => provider.is_test_provider(caller).await,
            _ => false,
        }
    }

    /// Refuses a card or hosted payment above 0.00 in a live shop without Stripe. Costs nothing unless the shop is live.
    ///
    /// Errors: 409 `payment_method_unavailable`.
    pub(crate) async fn check_card_provider(&self, caller: &Caller, input: &PlaceOrder) -> Result<(), Error> {
        let kind = PaymentMethodKind::of(input.payment_method.trim());
        if !matches!(kind, PaymentMethodKind::Card | PaymentMethodKind::Hosted) || !self.refuses_cards(caller).await {
            return Ok(());
        }
        // Without a quote the checkout itself fails, with a more specific error.
        let Some(Place { country_code, region_code, postal_code, city }) =
            Place::of(&input.shipping_address.clone().tidy())
        else {
            return Ok(());
        };
        let to = SendTo { country_code, region_code, postal_code, city, shipping_method_id: input.shipping_method_id };
        let quotes = self.cart.quotes(caller, &to, &[input.cart_id]).await?;
        if quotes.into_iter().filter_map(|cart| cart.quote).any(|quote| !quote.total.is_zero()) {
            return Err(cart_client::payment_method_unavailable());
        }
        Ok(())
    }
}
