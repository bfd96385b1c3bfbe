//! The exchange rates at which checkout converts the merchant's amounts.

use std::time::SystemTime;

use domain::{Currency, ExchangeRates, Money};
use products_client::prices::{PriceMarkets, PricesApi};
use service::{Caller, Error};

use crate::scope::Scope;

async fn markets(scope: &Scope) -> Result<PriceMarkets, Error> {
    scope.clients.products.price_markets(&Caller::of_service("gateway", &scope.keys)?).await
}

/// Returns the rates for the request's country.
pub async fn of_market(scope: &Scope) -> Result<ExchangeRates, Error> {
    Ok(markets(scope).await?.rates(scope.caller.market.country_code.as_deref(), SystemTime::now().into()))
}

/// Returns the currency of the request's market. It fetches the markets only for a country without a currency.
pub(crate) async fn currency_of_market(scope: &Scope) -> Result<Currency, Error> {
    let market = &scope.caller.market;
    let chosen = match (market.currency, &market.country_code) {
        (None, Some(country)) => markets(scope).await?.currency_of(country, SystemTime::now().into()),
        (currency, _) => currency,
    };
    Ok(chosen.unwrap_or(scope.shop()?.currency))
}

/// Converts an amount to the currency that a request names. It fetches rates only if it needs them.
pub(crate) async fn converted(
    scope: &Scope,
    amount: Money,
    currency_code: Option<&str>,
    convert: fn(&ExchangeRates, Money, Currency) -> Option<Money>,
) -> Result<Option<Money>, Error> {
    match chosen_currency(currency_code)?.filter(|to| *to != amount.currency()) {
        Some(to) => Ok(convert(&of_market(scope).await?, amount, to)),
        None => Ok(Some(amount)),
    }
}

/// Returns the shop's currencies to which an amount in `from` cannot be converted.
pub async fn missing(scope: &Scope, from: Currency) -> Result<Vec<Currency>, Error> {
    let markets = markets(scope).await?;
    let now = SystemTime::now().into();
    let rates = markets.rates(None, now);
    let mut currencies = Vec::from_iter(markets.open(now).map(|list| list.currency).chain([scope.shop()?.currency]));
    currencies.retain(|to| rates.convert(Money::zero(from), *to).is_none());
    currencies.sort_by_key(|currency| currency.code());
    currencies.dedup();
    Ok(currencies)
}

/// Parses the argument `currencyCode`.
pub fn chosen_currency(code: Option<&str>) -> Result<Option<Currency>, Error> {
    let invalid = |_| Error::invalid("currency_code", "invalid", "use an ISO 4217 currency code, such as CHF");
    code.map(str::parse).transpose().map_err(invalid)
}
