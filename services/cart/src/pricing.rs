//! The inputs of a price: discounts, tax rates, shipping, markets and VAT IDs. Nothing here depends on carts. The
//! arithmetic is in the `pricing` crate.

pub(crate) mod apps;
pub(crate) mod delivery;
pub mod discounts;
mod handlers;
pub(crate) mod markets;
pub(crate) mod repository;
pub(crate) mod rules;
pub(crate) mod shipping;
pub(crate) mod taxation;
pub(crate) mod taxes;
mod vies;

use std::sync::Arc;

use cart_client::markets::MarketChoice;
use database::Database;
use domain::Market;
use products_client::ProductsClient;
use products_client::locations::LocationsApi;
use service::{Error, TokenKeys};
use shop_settings::{CurrentShop, VatId};

use self::apps::{AppCalls, Directory};
use self::discounts::Discounts;
use self::markets::{Markets, PriceLists};
use self::rules::{Rules, RulesCache};
use self::vies::Vies;
use crate::CartConfig;
use crate::catalogue::Catalogue;

/// The sources of all pricing data. Implements the operations on shipping and taxes.
pub struct Pricing {
    database: Database,
    shop: CurrentShop,
    locations: Arc<dyn LocationsApi>,
    /// The discounts.
    pub discounts: Arc<Discounts>,
    pub(crate) rules: Arc<RulesCache>,
    pub(crate) price_lists: PriceLists,
    pub(crate) vies: Vies,
    pub(crate) apps: AppCalls,
}

impl Pricing {
    pub(crate) fn new(
        database: Database,
        catalogue: Catalogue,
        products: Arc<ProductsClient>,
        keys: TokenKeys,
        config: &CartConfig,
    ) -> Self {
        let (shop, vies) = (config.shop.clone(), Vies::new(config.vies_url.clone()));
        let discounts = Arc::new(Discounts { database: database.clone(), catalogue, shop: shop.clone() });
        let price_lists = PriceLists::new(database.clone(), products.clone(), keys.clone());
        let apps = ::apps::Apps::new(database.clone(), config.apps.clone());
        let apps = AppCalls::new(Directory::new(apps, database.clone(), products.clone(), keys));
        Pricing { database, shop, locations: products, discounts, rules: Arc::default(), price_lists, vies, apps }
    }

    /// Returns the problem's detail while VIES refuses this shop's checks of VAT IDs.
    pub fn vies_refusal(&self) -> Option<String> {
        self.vies.refusal(&VatId::of_seller(&self.shop.get())?)
    }

    /// Returns the current rules. Do not call this while holding a connection.
    pub(crate) async fn current_rules(&self) -> Result<Arc<Rules>, Error> {
        let db = self.database.read().await?;
        self.rules.current(&db).await
    }

    /// Like [`Pricing::nearest_market`], but refuses a currency that has no prices for the country.
    pub(crate) async fn chosen_market(&self, choice: MarketChoice) -> Result<Market, Error> {
        let market =
            self.nearest_market(Market { country_code: choice.country_code, currency: choice.currency_code }).await?;
        let currency = market.currency.unwrap_or(self.shop.get().currency);
        let Some(wanted) = choice.currency_code.filter(|wanted| *wanted != currency) else { return Ok(market) };
        let place = market.country_code.as_deref().unwrap_or("a cart without a country");
        Err(Error::invalid("currency_code", "invalid", format!("the shop has no prices in {wanted} for {place}")))
    }

    /// Returns the wanted country, with the wanted currency if it has prices and else with the country's. The shop's
    /// own currency is left out.
    pub(crate) async fn nearest_market(&self, wanted: Market) -> Result<Market, Error> {
        let country_code = wanted.country_code.as_deref().map(markets::checked_country).transpose()?;
        let (country, base) = (country_code.as_deref(), self.shop.get().currency);
        let offered = |markets: &Markets<'_>| wanted.currency.filter(|it| markets.currencies(country).contains(it));
        let known = self.price_lists.known().await;
        let currency = match offered(&Markets::new(&known, base)) {
            Some(currency) => currency,
            None => {
                let (lists, rules) = (self.price_lists.current().await, self.current_rules().await?);
                let markets = Markets::new(&lists, base);
                offered(&markets).unwrap_or_else(|| markets.default_currency(country, &rules.zones))
            }
        };
        Ok(Market { country_code, currency: (currency != base).then_some(currency) })
    }
}
