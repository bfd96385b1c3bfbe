//! A shopper's choice of country and currency.

use cart_client::markets::MarketChoice;
use service::Error;

/// Parses the country and currency in a mutation's input.
pub fn choice(country_code: Option<String>, currency_code: Option<&str>) -> Result<MarketChoice, Error> {
    let invalid = |_| Error::invalid("currency_code", "invalid", "use an ISO 4217 currency code, such as CHF");
    Ok(MarketChoice {
        country_code,
        currency_code: currency_code.map(str::parse::<domain::Currency>).transpose().map_err(invalid)?,
    })
}
