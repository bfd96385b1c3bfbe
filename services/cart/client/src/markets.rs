//! Markets: the currencies in which each country can buy, and a cart's choice among them.

use domain::{CartId, Currency, Percent};
use garde::Validate;
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Cart, CartClient, Destination, DestinationList};

/// A country with the currencies in which its shoppers can buy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "Market")]
pub struct CountryMarket {
    /// ISO 3166-1 alpha-2 country code; null for every other country.
    pub country_code: Option<String>,
    /// The default currency, as an ISO 4217 code.
    #[schema(value_type = String)]
    #[graphql(name = "currencyCode")]
    pub currency: Currency,
    /// The currencies to choose from, the default first.
    #[schema(value_type = Vec<String>)]
    #[graphql(name = "currencyCodes")]
    pub currencies: Vec<Currency>,
}

/// A shopper's choice of country and currency.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct MarketChoice {
    /// The shopper's two-letter country code, which chooses the currency and the price lists. Without it, no price list
    /// for particular countries applies before checkout.
    #[schema(pattern = "^[A-Za-z]{2}$")]
    pub country_code: Option<String>,
    /// The currency, e.g. CHF; by default the country's.
    #[schema(value_type = Option<String>, pattern = "^[A-Z]{3}$")]
    pub currency_code: Option<Currency>,
}

/// Query with the facts about a product that decide its tax rate.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
pub struct TaxedProduct {
    /// The currency of the product's price.
    #[param(value_type = String, pattern = "^[A-Z]{3}$")]
    #[garde(skip)]
    pub currency: Currency,
    /// The tax class; by default the standard class.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 100)]
    #[garde(inner(length(chars, max = 100)))]
    pub tax_class: Option<String>,
}

/// The tax in a catalogue price, or on top of it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct IncludedTax {
    /// The rate: 0 where tax is added at checkout, and null if no shipping zone serves the country.
    pub percent: Option<Percent>,
    /// The rate to add to an advertised price. Absent if checkout adds no tax, and in the US and Canada.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub added_percent: Option<Percent>,
    /// The rate that replaces `percent` in an advertised price. Absent unless the shop keeps its net prices abroad.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub local_percent: Option<Percent>,
    /// The rate to add to the prices of shipping methods. Absent unless they exclude tax although prices include it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_percent: Option<Percent>,
}

/// Lists markets, and moves carts between them.
#[service::api(client = CartClient, tag = "cart")]
pub trait MarketsApi: Send + Sync {
    /// Lists the countries that a price list or a shipping zone names, after one entry for all others. Empty if prices
    /// depend on neither country nor currency.
    #[get("/markets", public, id = "list_markets")]
    async fn markets(&self, caller: &Caller) -> Result<Vec<CountryMarket>, Error>;

    /// Lists the shipping zones that serve a market in another currency than their own, with converted amounts.
    #[get("/markets/destinations", public, list = DestinationList)]
    async fn converted_destinations(&self, caller: &Caller) -> Result<Vec<Destination>, Error>;

    /// Sets a cart's country and currency, and gives its lines the prices of that market.
    #[put("/cart/{id}/market", public, errors(409 = "`cart_not_active`, `currency_mismatch`"))]
    async fn set_cart_market(&self, caller: &Caller, id: CartId, choice: MarketChoice) -> Result<Cart, Error>;

    /// Returns the tax that a price includes in the country of the `Prost-Country` header, or else in the seller's.
    #[get("/markets/included-tax", public)]
    async fn included_tax(&self, caller: &Caller, product: &TaxedProduct) -> Result<IncludedTax, Error>;
}
