//! Access to the price lists of the products service. Only their markets are stored, so that a cart which no list can
//! affect fetches no prices. Call nothing here inside a transaction.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use chrono::Utc;
use database::Database;
use domain::{ExchangeRates, Market, PricingContext, ProductId, UserId};
use products_client::prices::{LineToPrice, PriceLookup, PriceMarkets, PricesApi, RegularPrice, RegularPriceLookup};
use service::jobs::Jobs;
use service::{Caller, Error, TokenKeys};

use super::{ListPrices, repository};
use crate::SERVICE;
use crate::catalogue::promptly;

const POLL_EVERY: Duration = Duration::from_millis(500);

/// The price lists of the products service.
pub struct PriceLists {
    database: Database,
    api: Arc<dyn PricesApi>,
    keys: TokenKeys,
    /// `None` until the stored markets have been read.
    cached: RwLock<Option<Arc<PriceMarkets>>>,
    /// Whether the last poll got a response.
    is_reachable: AtomicBool,
}

impl PriceLists {
    /// Creates the access. `keys` sign the service's own calls.
    pub fn new(database: Database, api: Arc<dyn PricesApi>, keys: TokenKeys) -> PriceLists {
        PriceLists { database, api, keys, cached: RwLock::default(), is_reachable: AtomicBool::new(false) }
    }

    /// Returns whether a list is known to be running or scheduled.
    pub async fn exist(&self) -> bool {
        !self.known().await.lists.is_empty()
    }

    /// Returns whether a known list may apply to a cart that this caller can use. Customer groups are meant for accounts,
    /// but the API can put a guest into one. So a guest's is looked up too, unless the products service is down.
    pub async fn may_apply_to(&self, caller: &Caller) -> bool {
        let may_have_group =
            self.is_reachable.load(Ordering::Relaxed) || caller.authenticated().is_ok_and(|claims| !claims.guest);
        self.known().await.lists.iter().any(|list| may_have_group || !list.is_for_group)
    }

    /// Returns the lists' markets with every change made in this process, and the others up to the last poll.
    pub async fn known(&self) -> Arc<PriceMarkets> {
        let cached = self.cached().await;
        match self.api.known_price_revision() {
            Some(revision) if revision > cached.revision => self.current().await,
            _ => cached,
        }
    }

    /// Returns the exchange rates for a shopper in a country.
    pub async fn rates(&self, country: Option<&str>) -> ExchangeRates {
        self.known().await.rates(country, Utc::now())
    }

    /// Fetches the lists' markets. If that fails, the cached ones serve: the stock reservation checks every price.
    pub async fn current(&self) -> Arc<PriceMarkets> {
        if let Err(error) = self.refresh().await {
            tracing::debug!(%error, "could not fetch the markets of the price lists");
        }
        self.cached().await
    }

    async fn refresh(&self) -> Result<(), Error> {
        let fetch = async { self.api.price_markets(&Caller::of_service(SERVICE, &self.keys)?).await };
        let markets = promptly(Box::pin(fetch)).await;
        self.is_reachable.store(markets.is_ok(), Ordering::Relaxed);
        let markets = markets?;
        let known = self.cached().await;
        if markets.revision >= known.revision && markets.lists != known.lists {
            repository::store(&self.database, &markets.lists).await?;
        }
        let mut cached = self.cached.write().unwrap_or_else(PoisonError::into_inner);
        if cached.as_ref().is_none_or(|cached| markets.revision >= cached.revision) {
            *cached = Some(Arc::new(markets));
        }
        Ok(())
    }

    /// Fetches the prices of products with all their tiers, because a quantity is final only under its cart's lock.
    pub async fn prices(
        &self,
        caller: &Caller,
        market: Market,
        buyer: Option<UserId>,
        products: Vec<ProductId>,
    ) -> Result<ListPrices, Error> {
        self.prices_in_context(
            caller,
            &PricingContext { market, group_of: buyer, ..PricingContext::default() },
            products,
        )
        .await
    }

    /// Like [`PriceLists::prices`], for the market and customer group of an order.
    pub async fn prices_in_context(
        &self,
        caller: &Caller,
        context: &PricingContext,
        products: Vec<ProductId>,
    ) -> Result<ListPrices, Error> {
        let (market, buyer, customer_group_id) = (context.market.clone(), context.group_of, context.customer_group_id);
        let service = Caller { correlation_id: caller.correlation_id, ..Caller::of_service(SERVICE, &self.keys)? };
        let lines = products.into_iter().map(|product_id| LineToPrice { product_id, quantity: 1 }).collect();
        let found = self
            .api
            .unit_prices(&service, PriceLookup { market: market.clone(), user_id: buyer, customer_group_id, lines })
            .await?;
        let rates = self.rates(market.country_code.as_deref()).await;
        Ok(ListPrices { market, buyer, found, rates })
    }

    /// Fetches the prices of variants without sales, in the market of an order.
    pub async fn regular_prices(&self, caller: &Caller, input: RegularPriceLookup) -> Result<Vec<RegularPrice>, Error> {
        let service = Caller { correlation_id: caller.correlation_id, ..Caller::of_service(SERVICE, &self.keys)? };
        self.api.regular_prices(&service, input).await
    }

    /// Polls the lists' markets until shutdown.
    pub async fn follow(&self, jobs: &Jobs) {
        jobs.every(POLL_EVERY, "read price lists").interruptible().run(|| self.refresh()).await;
    }

    /// The stored markets have revision 0, so that any poll replaces them, also after products was restored.
    async fn cached(&self) -> Arc<PriceMarkets> {
        if let Some(cached) = self.cached.read().unwrap_or_else(PoisonError::into_inner).clone() {
            return cached;
        }
        match Box::pin(repository::read(&self.database)).await {
            Ok(lists) => {
                let mut cached = self.cached.write().unwrap_or_else(PoisonError::into_inner);
                Arc::clone(cached.get_or_insert(Arc::new(PriceMarkets { revision: 0, lists })))
            }
            // No cart can be read or changed without the database either.
            Err(error) => {
                tracing::warn!(%error, "could not read the stored markets of the price lists");
                Arc::default()
            }
        }
    }
}
