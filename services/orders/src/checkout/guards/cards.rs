//! Early refusal of payment methods whose provider is missing, so that no stock is reserved for an order that the
//! payments service would fail.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use cart_client::SendTo;
use cart_client::taxes::Place;
use domain::payment_method::{HOSTED, names_provider};
use domain::{Currency, GiftCardUse, Money};
use moka::future::Cache;
use orders_client::{PaymentMethodKind, PlaceOrder};
use payments_client::hosted::{HostedPaymentsApi, MinimumCharges, ProviderStatus};
use service::{Caller, Error};

use crate::Orders;

/// How long the provider's status is cached.
const CACHED_FOR: Duration = Duration::from_secs(5);
/// How long a checkout waits for the provider's status.
const TIMEOUT: Duration = Duration::from_secs(1);

/// The payments service's card provider, as last read.
pub(crate) struct CardProvider {
    pub(crate) payments: Arc<dyn HostedPaymentsApi>,
    cached: Mutex<Option<(Instant, Option<ProviderStatus>)>>,
    rules: Cache<(), Arc<[MinimumCharges]>>,
}

impl CardProvider {
    pub(crate) fn new(payments: Arc<dyn HostedPaymentsApi>) -> CardProvider {
        CardProvider { payments, cached: Mutex::new(None), rules: Cache::builder().time_to_live(CACHED_FOR).build() }
    }

    /// Returns whether a provider is missing; false while the payments service does not respond. A refusal never
    /// comes from the cache, because an admin may just have connected the provider.
    async fn lacks(&self, caller: &Caller, is_missing: impl Fn(&ProviderStatus) -> bool) -> bool {
        let cached = self.cached.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if cached.is_some_and(|(at, status)| at.elapsed() < CACHED_FOR && !status.as_ref().is_some_and(&is_missing)) {
            return false;
        }
        let status = match tokio::time::timeout(TIMEOUT, self.payments.provider_status(caller)).await {
            Ok(Ok(status)) => Some(status),
            unknown => {
                tracing::debug!(?unknown, "the card provider is unknown; the payments service will decide");
                None
            }
        };
        *self.cached.lock().unwrap_or_else(PoisonError::into_inner) = Some((Instant::now(), status.clone()));
        status.as_ref().is_some_and(is_missing)
    }

    /// Returns the currencies that a method does not take; none while the payments service does not respond.
    async fn refused_currencies(&self, caller: &Caller, method: &str) -> Vec<Currency> {
        let load = async {
            match tokio::time::timeout(TIMEOUT, self.payments.minimum_charges(caller)).await {
                Ok(Ok(all)) => Arc::from(all),
                unknown => {
                    tracing::debug!(?unknown, "the method's currencies are unknown; the payments service will decide");
                    Arc::default()
                }
            }
        };
        let rules = Box::pin(self.rules.get_with((), load)).await;
        rules.iter().find(|it| it.payment_method == method).map(|it| it.refused_currencies.clone()).unwrap_or_default()
    }
}

/// Returns the method with a page whose provider also charges `method`; `None` if no provider is called.
fn page_method(method: &str) -> Option<&str> {
    match PaymentMethodKind::of(method) {
        PaymentMethodKind::Card => Some(HOSTED),
        PaymentMethodKind::Hosted => Some(method),
        PaymentMethodKind::BankTransfer | PaymentMethodKind::None => None,
    }
}

fn currency_refused(currency: Currency) -> Error {
    let message = format!("this payment method is not available in {currency}; choose another one");
    Error::conflict("payment_method_unavailable", message)
}

impl Orders {
    /// Returns whether a method's provider is not configured, or is one that a live shop refuses.
    async fn lacks_provider(&self, caller: &Caller, method: &str) -> bool {
        let (Some(provider), Some(page)) = (&self.card_provider, page_method(method)) else { return false };
        let is_live = self.config.shop.get().live;
        let is_missing = |status: &ProviderStatus| status.page(page).is_none_or(|it| is_live && !it.works_live);
        (is_live || names_provider(method)) && provider.lacks(caller, is_missing).await
    }

    async fn refused_currencies(&self, caller: &Caller, method: &str) -> Vec<Currency> {
        match &self.card_provider {
            Some(provider) if names_provider(method) => provider.refused_currencies(caller, method).await,
            _ => Vec::new(),
        }
    }

    /// Checks that a method's provider, if it needs one, takes payments in a currency.
    ///
    /// Errors: 409 `payment_method_unavailable`.
    pub(crate) async fn check_provider(&self, caller: &Caller, method: &str, currency: Currency) -> Result<(), Error> {
        if self.lacks_provider(caller, method).await {
            return Err(cart_client::payment_method_unavailable());
        }
        if self.refused_currencies(caller, method).await.contains(&currency) {
            return Err(currency_refused(currency));
        }
        Ok(())
    }

    /// Returns the refusal for paying a rest with `method`, if that would mix test and real money. `modes` says for each
    /// gift card whether it is a test card.
    pub(crate) async fn mode_conflict(&self, caller: &Caller, method: &str, modes: &[bool]) -> Option<Error> {
        let provider = self.card_provider.as_ref().filter(|_| !modes.is_empty())?;
        // If the status is unknown, the payments service decides.
        let status = provider.payments.provider_status(caller).await.ok()?;
        let is_live = !status.page(page_method(method)?)?.test;
        let message = "this payment method cannot be combined with this gift card: only one of them is a test";
        modes.contains(&is_live).then(|| Error::conflict("payment_method_unavailable", message))
    }

    /// Refuses a payment above 0.00 whose provider is missing, does not take the cart's currency, or is in another mode
    /// than the gift cards.
    ///
    /// Errors: 409 `payment_method_unavailable`.
    pub(crate) async fn check_card_provider(
        &self,
        caller: &Caller,
        input: &PlaceOrder,
        gift_cards: &[GiftCardUse],
        modes: &[bool],
    ) -> Result<(), Error> {
        let method = input.payment_method.trim();
        let refused_currencies = self.refused_currencies(caller, method).await;
        let is_refused = self.lacks_provider(caller, method).await;
        let conflict = self.mode_conflict(caller, method, modes).await;
        if !is_refused && conflict.is_none() && refused_currencies.is_empty() {
            return Ok(());
        }
        // Without a quote the checkout itself fails, with a more specific error.
        if service::validate(&input.shipping_address).is_err() {
            return Ok(());
        }
        let to = SendTo { shipping_method_id: input.shipping_method_id, ..SendTo::address(&input.shipping_address) };
        let billing = input.billing_address.as_ref().filter(|address| service::validate(*address).is_ok());
        let to = to.billed_to(billing.and_then(Place::of));
        let quotes = self.cart.quotes(caller, &to, &[input.cart_id], true).await?;
        let covered: i64 = gift_cards.iter().map(|card| card.amount.minor()).sum();
        let mut totals = quotes.into_iter().filter_map(|cart| cart.quote).map(|quote| quote.total);
        // Only the checkout knows the value of a card in another currency. The payments service then decides.
        let leaves_rest = |total: &Money| {
            gift_cards.iter().all(|card| card.amount.currency() == total.currency()) && total.minor() > covered
        };
        match totals.find(leaves_rest).map(|total| total.currency()) {
            Some(_) if is_refused => Err(cart_client::payment_method_unavailable()),
            Some(currency) if refused_currencies.contains(&currency) => Err(currency_refused(currency)),
            Some(_) => conflict.map_or(Ok(()), Err),
            None => Ok(()),
        }
    }
}
