//! GraphQL types for the countries and currencies in which the shop sells.

use cart_client::markets::{CountryMarket, MarketChoice};
use graphql::SimpleObject;
use service::Error;

/// A country with the currencies in which its shoppers can buy.
#[derive(SimpleObject)]
pub struct Market {
    /// ISO 3166-1 alpha-2 country code; null for every other country.
    country_code: Option<String>,
    /// The default currency, as an ISO 4217 code.
    currency_code: String,
    /// The currencies to choose from, the default first.
    currency_codes: Vec<String>,
}

impl From<CountryMarket> for Market {
    fn from(market: CountryMarket) -> Market {
        let currency_codes = market.currencies.into_iter().map(|currency| currency.to_string()).collect();
        Market { country_code: market.country_code, currency_code: market.currency.to_string(), currency_codes }
    }
}

/// Parses the country and currency in a mutation's input.
pub fn choice(country_code: Option<String>, currency_code: Option<&str>) -> Result<MarketChoice, Error> {
    let invalid = |_| Error::invalid("currency_code", "invalid", "use an ISO 4217 currency code, such as CHF");
    Ok(MarketChoice {
        country_code,
        currency_code: currency_code.map(str::parse::<events::Currency>).transpose().map_err(invalid)?,
    })
}
