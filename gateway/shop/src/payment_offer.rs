//! A short-lived cache of the payment methods that the payments service offers.

use std::sync::Arc;
use std::time::Duration;

use cache::{Bounds, MemoryCache};
use payments_client::PaymentsClient;
use payments_client::gift_cards::GiftCardsApi;
use payments_client::hosted::{HostedPaymentsApi, MinimumCharges, ProviderStatus};
use service::Caller;

/// How long the offer, or the failure to get it, is cached.
const MAX_AGE: Duration = Duration::from_secs(3);

/// The facts behind `paymentOptions`.
pub(crate) struct Offer {
    pub provider: ProviderStatus,
    pub gift_cards: bool,
    pub rules: Vec<MinimumCharges>,
}

/// The cache of one gateway.
pub struct OfferCache(MemoryCache<(), Option<Arc<Offer>>>);

impl Default for OfferCache {
    fn default() -> Self {
        OfferCache(MemoryCache::new(Bounds::default().aged(MAX_AGE)))
    }
}

impl OfferCache {
    /// Returns the offer; `None` while the payments service is unavailable.
    pub(crate) async fn get(&self, payments: &PaymentsClient, caller: &Caller) -> Option<Arc<Offer>> {
        let load = async {
            let status = payments.provider_status(caller).await;
            let status = status
                .inspect_err(|error| tracing::debug!(?error, "the payment provider's status is unavailable"))
                .ok()?;
            // The payments service of 0.2.0 has no gift cards.
            let cards = payments.gift_card_status(caller).await;
            // Without the rules, as in 0.3.0, the checkout decides.
            let rules = payments.minimum_charges(caller).await.unwrap_or_default();
            Some(Arc::new(Offer { provider: status, gift_cards: cards.is_ok_and(|cards| cards.issued), rules }))
        };
        Box::pin(self.0.get_with((), load)).await
    }

    pub(crate) fn clear(&self) {
        self.0.invalidate_all();
    }
}
