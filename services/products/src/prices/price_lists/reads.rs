//! Loads and caches the inputs of prices, for the catalogue, [`PricesApi`] and stock reservations.

use std::collections::{BTreeMap, HashMap};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use cache::{Backend, Cache, Limits};
use chrono::{DateTime, Utc};
use database::Connection;
use domain::{Currency, ExchangeRates, Market, Money, ProductId, UserId};
use events::OrderPlaced;
use products_client::customer_groups::Membership;
use products_client::prices::{
    LinePrice, PriceLookup, PriceMarkets, PriceTier, PricesApi, RegularPrice, RegularPriceLookup, UnitPrices,
};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, async_methods, validate};

use super::book::{Book, List, Selection};
use super::history::lowest_prior_price;
use super::regular;
use super::repository::facts::{self, Listing};
use super::repository::lists;
use super::resolve::{self, Resolved};
use crate::Products;
use crate::cached::CATALOGUE;
use crate::prices::customer_groups::repository::memberships;
use crate::stock::reservations::model::ListPrices;

const LIMITS: Limits = Limits { values: 20_000, age: Duration::from_secs(5) };

/// The prices that the catalogue shows for a variant.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Shown {
    base_price: Money,
    pub price: Money,
    pub compare_at_price: Option<Money>,
    pub lowest_prior_price: Option<Money>,
    pub tiers: Vec<PriceTier>,
}

/// Cache key of [`Shown`]: all that distinguishes a [`Selection`], and a variant.
#[derive(Clone, PartialEq, Eq, Hash)]
struct ShownKey(Arc<str>, ProductId);

impl fmt::Display for ShownKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.0, self.1)
    }
}

/// This process's price book, and the caches of prices.
pub struct Prices {
    book: Mutex<Arc<Book>>,
    revision: Cache<&'static str, i64>,
    memberships: Cache<UserId, Membership>,
    shown: Cache<ShownKey, Shown>,
    listings: Cache<ProductId, Listing>,
}

impl Prices {
    pub fn new(backend: &Backend) -> Prices {
        Prices {
            book: Mutex::default(),
            revision: Cache::new("price_revision", backend, LIMITS),
            memberships: Cache::new("membership", backend, LIMITS),
            shown: Cache::new("prices", backend, LIMITS),
            listings: Cache::new("listings", backend, LIMITS),
        }
    }

    fn known(&self) -> Arc<Book> {
        self.book.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns a number that changes whenever a list starts or ends.
    pub fn epoch(&self) -> u64 {
        self.known().epoch(Utc::now())
    }

    /// Returns the exchange rates that a cart in this country uses, from the lists that were last read.
    pub fn rates(&self, country: Option<&str>, shop: Currency, now: DateTime<Utc>) -> ExchangeRates {
        self.known().markets(shop, now).rates(country, now)
    }

    async fn reload(&self, db: &Connection) -> Result<Arc<Book>, database::Error> {
        let book = Arc::new(lists::book(db).await?);
        let mut known = self.book.lock().unwrap_or_else(PoisonError::into_inner);
        if known.revision < book.revision {
            *known = book.clone();
        }
        Ok(book)
    }

    /// Resolves the prices of placed orders at the revision and time that the database reported. Runs no statement
    /// unless the lists have changed or one may apply.
    pub async fn of_orders(
        &self,
        db: &Connection,
        orders: &[OrderPlaced],
        revision: i64,
        now: DateTime<Utc>,
    ) -> Result<ListPrices, database::Error> {
        let book = self.known();
        let book = if book.revision == revision { book } else { self.reload(db).await? };
        let groups = if book.has_groups() && !orders.is_empty() {
            memberships(db, &Vec::from_iter(orders.iter().map(|order| order.user_id))).await?
        } else {
            HashMap::new()
        };
        let mut affected = Vec::new();
        for order in orders {
            let Some(line) = order.lines.first() else { continue };
            let selection = Selection {
                currency: line.unit_price.currency(),
                country: order.market.country_code.clone(),
                group: groups.get(&order.user_id).and_then(|membership| membership.group_id),
                now,
                book: book.clone(),
            };
            if !selection.running().is_empty() {
                affected.push((order, selection));
            }
        }
        let mut prices = ListPrices::new();
        if affected.is_empty() {
            return Ok(prices);
        }
        let ids = Vec::from_iter(affected.iter().flat_map(|(order, _)| &order.lines).map(|line| line.product_id));
        let lists: Vec<&List> = affected.iter().flat_map(|(_, selection)| selection.running()).collect();
        let variants = facts::current(db, &ids, &lists).await?;
        for (order, selection) in &affected {
            let mut quantities = BTreeMap::<ProductId, u32>::new();
            for line in &order.lines {
                let sum = quantities.entry(line.product_id).or_default();
                *sum = sum.saturating_add(line.quantity);
            }
            let lists = selection.running();
            prices.extend(quantities.into_iter().filter_map(|(id, quantity)| {
                let resolved = resolve::price(variants.get(&id)?, &lists, selection.currency, quantity);
                Some(((order.order_id, id), resolved.price))
            }));
        }
        Ok(prices)
    }
}

/// Resolves the price of one unit of each existing variant, without the cache.
pub async fn resolve_many(
    db: &Connection,
    selection: &Selection,
    ids: &[ProductId],
) -> Result<Vec<(ProductId, Resolved)>, Error> {
    let lists = selection.for_one_unit();
    let variants = facts::current(db, ids, &lists).await?;
    Ok(variants.iter().map(|(id, facts)| (*id, resolve::price(facts, &lists, selection.currency, 1))).collect())
}

async fn show(db: &Connection, selection: &Selection, ids: &[ProductId]) -> Result<Vec<(ProductId, Shown)>, Error> {
    let (running, started) = (selection.running(), Vec::from_iter(selection.started()));
    let (variants, histories) = tokio::join!(facts::current(db, ids, &started), facts::past(db, ids, &started));
    let (variants, histories) = (variants?, histories?);
    let shown = variants.iter().map(|(id, facts)| {
        let Resolved { price, compare_at_price } = resolve::price(facts, &running, selection.currency, 1);
        let history = compare_at_price.and(histories.get(id));
        let lowest_prior_price = history.and_then(|history| lowest_prior_price(selection, facts, history, price));
        let tiers = resolve::tiers(facts, &running, selection.currency);
        (*id, Shown { base_price: facts.base, price, compare_at_price, lowest_prior_price, tiers })
    });
    Ok(shown.collect())
}

impl Products {
    pub(super) async fn price_book(&self) -> Result<Arc<Book>, Error> {
        let load = || async { lists::revision(&self.database.read().await?).await };
        let revision = *self.prices.revision.get_or_load("current", &[CATALOGUE], load).await?;
        let book = self.prices.known();
        if book.revision == revision {
            return Ok(book);
        }
        Box::pin(async { Ok(self.prices.reload(&self.database.read().await?).await?) }).await
    }

    /// Returns the problem's detail if the shop issues invoices in a currency without an exchange rate.
    pub(crate) async fn missing_invoice_rates(self: Arc<Self>) -> Result<Option<String>, Error> {
        let shop = self.config.shop.get();
        if !shop.issues_invoices() {
            return Ok(None);
        }
        let codes = Vec::from_iter(self.price_book().await?.without_invoice_rate(shop.currency, Utc::now()));
        Ok((!codes.is_empty()).then(|| format!("No rate for invoices: {}", codes.join(", "))))
    }

    pub(crate) async fn cached_membership(&self, user: UserId) -> Result<Membership, Error> {
        let load = || async {
            let mut found = memberships(&self.database.read().await?, &[user]).await?;
            Ok::<_, Error>(found.remove(&user).unwrap_or_default())
        };
        Ok(*self.prices.memberships.get_or_load(user, &[CATALOGUE], load).await?)
    }

    /// Selects the lists of the caller's market and customer group.
    pub(crate) async fn price_selection(&self, caller: &Caller) -> Result<Selection, Error> {
        self.select_lists(&caller.market, caller.user_id()).await
    }

    async fn select_lists(&self, market: &Market, user: Option<UserId>) -> Result<Selection, Error> {
        let book = self.price_book().await?;
        let group = match user.filter(|_| book.has_groups()) {
            Some(user) => Box::pin(self.cached_membership(user)).await?.group_id,
            None => None,
        };
        let now = Utc::now();
        let currency = book.currency(market, self.config.shop.get().currency, now);
        Ok(Selection { currency, country: market.country_code.clone(), group, now, book })
    }

    /// Returns the prices of variants; none if no list has ever applied to the shopper.
    pub(crate) async fn shown_prices(
        &self,
        selection: &Selection,
        ids: &[ProductId],
    ) -> Result<HashMap<ProductId, Shown>, Error> {
        if ids.is_empty() || selection.started().next().is_none() {
            return Ok(HashMap::new());
        }
        Box::pin(self.cached_prices(selection, ids)).await
    }

    async fn cached_prices(
        &self,
        selection: &Selection,
        ids: &[ProductId],
    ) -> Result<HashMap<ProductId, Shown>, Error> {
        let Selection { currency, country, group, now, book } = selection;
        let shopper: &Arc<str> =
            &format!("{} {} {currency} {country:?} {group:?}", book.revision, book.epoch(*now)).into();
        let keys: Vec<ShownKey> = ids.iter().map(|id| ShownKey(shopper.clone(), *id)).collect();
        let load = |missing: Vec<ShownKey>| async move {
            let ids: Vec<ProductId> = missing.iter().map(|key| key.1).collect();
            let shown = show(&self.database.read().await?, selection, &ids).await?;
            Ok::<_, Error>(shown.into_iter().map(|(id, shown)| (ShownKey(shopper.clone(), id), shown)).collect())
        };
        let found = self.prices.shown.get_many(&keys, |_| CATALOGUE, load).await?;
        Ok(found.into_iter().map(|(key, shown)| (key.1, Arc::unwrap_or_clone(shown))).collect())
    }
}

#[async_methods]
impl PricesApi for Products {
    fn known_price_revision(&self) -> Option<i64> {
        Some(self.prices.known().revision)
    }

    async fn price_markets(&self, _: &Caller) -> Result<PriceMarkets, Error> {
        Ok(self.price_book().await?.markets(self.config.shop.get().currency, Utc::now()))
    }

    async fn regular_prices(&self, _: &Caller, input: RegularPriceLookup) -> Result<Vec<RegularPrice>, Error> {
        validate(&input)?;
        let mut selection = self.select_lists(&input.lookup.market, input.lookup.user_id).await?;
        selection.group = input.lookup.customer_group_id.or(selection.group);
        regular::read(&self.database.read().await?, &selection, &input).await
    }

    async fn unit_prices(&self, _: &Caller, lookup: PriceLookup) -> Result<UnitPrices, Error> {
        validate(&lookup)?;
        let mut selection = self.select_lists(&lookup.market, lookup.user_id).await?;
        selection.group = lookup.customer_group_id.or(selection.group);
        let ids: Vec<ProductId> = lookup.lines.iter().map(|line| line.product_id).collect();
        let shown = self.cached_prices(&selection, &ids).await?;
        let load = |missing: Vec<ProductId>| async move {
            Ok::<_, Error>(facts::listings(&self.database.read().await?, &missing).await?)
        };
        let listings = self.prices.listings.get_many(&ids, |_| CATALOGUE, load).await?;
        let prices = lookup.lines.iter().filter_map(|line| {
            let Shown { base_price, price, compare_at_price, tiers, .. } = shown.get(&line.product_id)?.clone();
            let price = tiers.iter().rfind(|tier| tier.min_quantity <= line.quantity).map_or(price, |tier| tier.price);
            let category_ids = listings.get(&line.product_id).map(|listing| match compare_at_price {
                Some(_) => listing.on_sale.clone(),
                None => listing.regular.clone(),
            });
            Some(LinePrice { product_id: line.product_id, price, base_price, compare_at_price, tiers, category_ids })
        });
        let exchange_rate = selection.exchange_rate(self.config.shop.get().currency);
        Ok(UnitPrices {
            currency: selection.currency,
            exchange_rate,
            customer_group_id: selection.group,
            prices: prices.collect(),
        })
    }
}
