//! The prices that result from the price lists, for the services that sell.

use chrono::{DateTime, Utc};
use domain::{
    CategoryId, Currency, CustomerGroupId, ExchangeRates, Market, Money, Percent, ProductGroupId, ProductId,
    SellerRate, UserId,
};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::ProductsClient;
use crate::price_lists::Number;

/// Resolves prices for carts, drafts and order edits.
#[service::api(client = ProductsClient, tag = "price lists")]
pub trait PricesApi: Send + Sync {
    /// Returns the revision of the price lists that this process last read or wrote; `None` over HTTP.
    fn known_price_revision(&self) -> Option<i64> {
        None
    }

    /// Returns the currency, countries and dates of each price list that has not ended (ADMIN role). For services.
    #[get("/prices/markets", admin)]
    async fn price_markets(&self, caller: &Caller) -> Result<PriceMarkets, Error>;

    /// Returns the unit prices of lines for a market and a customer (ADMIN role). For services.
    #[post("/prices/lookup", admin, ignores_key, idempotent)]
    async fn unit_prices(&self, caller: &Caller, lookup: PriceLookup) -> Result<UnitPrices, Error>;

    /// Returns the prices of variants without sales, including drafts and deleted ones (ADMIN role). For services.
    #[post("/prices/regular", admin, ignores_key, idempotent)]
    async fn regular_prices(&self, caller: &Caller, input: RegularPriceLookup) -> Result<Vec<RegularPrice>, Error>;
}

/// The currency, countries and period of a price list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ListMarket {
    /// The list's currency.
    #[schema(value_type = String)]
    pub currency: Currency,
    /// The list's countries; empty for all.
    pub country_codes: Vec<String>,
    /// When the list starts.
    pub starts_at: Option<DateTime<Utc>>,
    /// When the list ends.
    pub ends_at: Option<DateTime<Utc>>,
    /// Whether the list alone lets any shopper buy in its currency: it has no group, minimum quantity or percentage.
    pub opens_market: bool,
    /// Whether the list applies only to a customer group. Release 0.5.0 omits it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_for_group: bool,
    /// The list's exchange rate, or else its invoice rate; absent if it has neither.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate: Option<SellerRate>,
}

/// The markets of the price lists.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PriceMarkets {
    /// Rises with every change to a price list; 0 if the shop never had one.
    pub revision: i64,
    /// The lists that have not ended, the most specific first.
    pub lists: Vec<ListMarket>,
}

impl PriceMarkets {
    /// Returns the running lists that let any shopper buy in their currency.
    pub fn open(&self, now: DateTime<Utc>) -> impl Iterator<Item = &ListMarket> {
        self.lists.iter().filter(move |list| {
            list.opens_market && list.starts_at.is_none_or(|at| at <= now) && list.ends_at.is_none_or(|at| now < at)
        })
    }

    /// Returns the rates for a shopper in a country. A currency has the rate of its most specific open list for that
    /// country, or else of any other. A sale's rate is a discount, so it comes last.
    pub fn rates(&self, country: Option<&str>, now: DateTime<Utc>) -> ExchangeRates {
        let mut lists = Vec::from_iter(self.open(now));
        lists.sort_by_key(|list| {
            let codes = &list.country_codes;
            let is_elsewhere = !codes.is_empty() && codes.iter().all(|code| Some(code.as_str()) != country);
            (is_elsewhere, list.starts_at.or(list.ends_at).is_some())
        });
        lists.into_iter().filter_map(|list| Some((list.currency, list.rate?))).collect()
    }

    /// Returns the currency of the most specific open list that names the country.
    pub fn currency_of(&self, country: &str, now: DateTime<Utc>) -> Option<Currency> {
        self.open(now).find(|list| list.country_codes.iter().any(|code| code == country)).map(|list| list.currency)
    }
}

/// A line to price.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct LineToPrice {
    /// The variant.
    #[garde(skip)]
    pub product_id: ProductId,
    /// The quantity that selects the tier. Lines do not add up.
    #[garde(range(max = 1_000_000))]
    pub quantity: u32,
}

/// Request for unit prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct PriceLookup {
    /// The market. Its currency defaults to that of a list that names the country, and then to the shop's.
    #[serde(default)]
    #[garde(custom(is_market))]
    pub market: Market,
    /// The buyer, whose customer group applies.
    #[garde(skip)]
    pub user_id: Option<UserId>,
    /// The customer group that applies instead of the buyer's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub customer_group_id: Option<CustomerGroupId>,
    /// Up to 1,000 lines.
    #[garde(length(max = 1000), dive)]
    pub lines: Vec<LineToPrice>,
}

fn is_market(market: &Market, (): &()) -> garde::Result {
    let is_code = |code: &str| code.len() == 2 && code.bytes().all(|letter| letter.is_ascii_uppercase());
    if market.country_code.as_deref().is_none_or(is_code) {
        Ok(())
    } else {
        Err(garde::Error::new("must have a country code such as CH"))
    }
}

/// The unit price from a quantity on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PriceTier {
    /// The smallest quantity that gets the price.
    pub min_quantity: u32,
    /// The price per unit.
    pub price: Money,
}

/// The price of a line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LinePrice {
    /// The variant.
    pub product_id: ProductId,
    /// The unit price. It is the base price, in another currency, if the market has no price for the variant.
    pub price: Money,
    /// The price without price lists.
    pub base_price: Money,
    /// The struck-out price.
    pub compare_at_price: Option<Money>,
    /// The lower prices of larger quantities, by ascending quantity.
    pub tiers: Vec<PriceTier>,
    /// The categories that list the variant, also through a subcategory or a rule. Absent from earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category_ids: Option<Vec<CategoryId>>,
}

/// The result of a price lookup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UnitPrices {
    /// The market's currency.
    #[schema(value_type = String)]
    pub currency: Currency,
    /// Units of the market's currency per unit of the shop's, if a list states it.
    pub exchange_rate: Option<Number>,
    /// The customer group whose lists applied, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customer_group_id: Option<CustomerGroupId>,
    /// The prices in the order of the lines, without those of unknown variants.
    pub prices: Vec<LinePrice>,
}

/// Request for regular prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
pub struct RegularPriceLookup {
    /// The market, the buyer and the lines.
    #[garde(dive)]
    pub lookup: PriceLookup,
    /// The time for `percent_off`; by default now.
    #[garde(skip)]
    pub bought_at: Option<DateTime<Utc>>,
}

/// A variant's price today, without the lists for sales, customer groups and quantities.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RegularPrice {
    /// The variant.
    pub product_id: ProductId,
    /// The product that it belongs to.
    pub group_id: ProductGroupId,
    /// Its tax class; null for the standard class.
    pub tax_class: Option<String>,
    /// The unit price. It is the base price, in another currency, if the market has no price for the variant.
    pub price: Money,
    /// The struck-out price that staff entered.
    pub compare_at_price: Option<Money>,
    /// The percentage that a price list took off the line when it was bought; 0 for a regular or fixed price.
    pub percent_off: Percent,
}
