//! A short-lived cache of the payment methods that the payments service offers.

use std::sync::Arc;
use std::time::Duration;

use moka::future::Cache;
use payments_client::PaymentsClient;
use payments_client::gift_cards::GiftCardsApi;
use payments_client::hosted::{HostedPaymentsApi, MinimumCharges, ProviderStatus};
use service::{Caller, Error, Found};

/// How long the offer, or the failure to get it, is cached.
const MAX_AGE: Duration = Duration::from_secs(3);

/// The facts behind `paymentOptions`.
pub(crate) struct Offer {
    pub provider: ProviderStatus,
    pub gift_cards: bool,
    pub rules: Vec<MinimumCharges>,
}

/// The cache of one gateway.
pub struct OfferCache(Cache<(), Option<Arc<Offer>>>);

impl Default for OfferCache {
    fn default() -> Self {
        OfferCache(Cache::builder().time_to_live(MAX_AGE).build())
    }
}

impl OfferCache {
    /// Returns the offer; `None` while the payments service is unavailable.
    pub(crate) async fn get(&self, payments: &PaymentsClient, caller: &Caller) -> Option<Arc<Offer>> {
        let load = async {
            let provider = payments.provider_status(caller).await?;
            // The payments service of 0.2.0 has no gift cards.
            let gift_cards = payments.gift_card_status(caller).await.found()?.is_some_and(|cards| cards.issued);
            // Without the rules, as in 0.3.0, the checkout decides.
            let rules = payments.minimum_charges(caller).await.found()?.unwrap_or_default();
            Ok::<_, Error>(Arc::new(Offer { provider, gift_cards, rules }))
        };
        let load =
            async { load.await.inspect_err(|error| tracing::debug!(?error, "the payment offer is unavailable")).ok() };
        Box::pin(self.0.get_with((), load)).await
    }

    pub(crate) fn clear(&self) {
        self.0.invalidate_all();
    }
}
