//! Early refusal of card payments in a live shop without Stripe, so that no stock is reserved for an order that the
//! payments service would fail.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use cart_client::SendTo;
use cart_client::taxes::Place;
use events::GiftCardUse;
use events::payment_method::PAYPAL;
use orders_client::{PaymentMethodKind, PlaceOrder};
use payments_client::hosted::{HostedPaymentsApi, ProviderStatus};
use service::{Caller, Error};

use crate::Orders;

/// How long the provider's status is cached.
const CACHED_FOR: Duration = Duration::from_secs(5);
/// How long a checkout waits for the provider's status.
const TIMEOUT: Duration = Duration::from_secs(1);

/// The payments service's card provider, as last read.
pub(crate) struct CardProvider {
    payments: Arc<dyn HostedPaymentsApi>,
    cached: Mutex<Option<(Instant, Option<ProviderStatus>)>>,
}

impl CardProvider {
    pub(crate) fn new(payments: Arc<dyn HostedPaymentsApi>) -> CardProvider {
        CardProvider { payments, cached: Mutex::new(None) }
    }

    /// Returns whether a provider is missing; false while the payments service does not respond. A refusal never
    /// comes from the cache, because an admin may just have connected the provider.
    async fn lacks(&self, caller: &Caller, is_missing: fn(ProviderStatus) -> bool) -> bool {
        let cached = *self.cached.lock().unwrap_or_else(PoisonError::into_inner);
        if cached.is_some_and(|(at, status)| at.elapsed() < CACHED_FOR && !status.is_some_and(is_missing)) {
            return false;
        }
        let status = match tokio::time::timeout(TIMEOUT, self.payments.provider_status(caller)).await {
            Ok(Ok(status)) => Some(status),
            unknown => {
                tracing::debug!(?unknown, "the card provider is unknown; the payments service will decide");
                None
            }
        };
        *self.cached.lock().unwrap_or_else(PoisonError::into_inner) = Some((Instant::now(), status));
        status.is_some_and(is_missing)
    }
}

impl Orders {
    /// Returns whether the shop is live without a real card provider.
    pub(crate) async fn refuses_cards(&self, caller: &Caller) -> bool {
        match &self.card_provider {
            Some(provider) if self.config.shop.get().live => provider.lacks(caller, |it| it.stripe.is_none()).await,
            _ => false,
        }
    }

    /// Refuses a card or hosted payment above 0.00 in a live shop without Stripe. Likewise PayPal, if it is not configured.
    ///
    /// Errors: 409 `payment_method_unavailable`.
    pub(crate) async fn check_card_provider(
        &self,
        caller: &Caller,
        input: &PlaceOrder,
        gift_cards: &[GiftCardUse],
    ) -> Result<(), Error> {
        let kind = PaymentMethodKind::of(input.payment_method.trim());
        let is_refused = match &self.card_provider {
            Some(provider) if input.payment_method.trim() == PAYPAL => {
                provider.lacks(caller, |it| it.paypal.is_none()).await
            }
            _ => {
                matches!(kind, PaymentMethodKind::Card | PaymentMethodKind::Hosted) && self.refuses_cards(caller).await
            }
        };
        if !is_refused {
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
        let covered: i64 = gift_cards.iter().map(|card| card.amount.minor()).sum();
        if quotes.into_iter().filter_map(|cart| cart.quote).any(|quote| quote.total.minor() > covered) {
            return Err(cart_client::payment_method_unavailable());
        }
        Ok(())
    }
}
