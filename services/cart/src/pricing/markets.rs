//! The currencies of a country, and the tax in its prices. No I/O.

mod list_prices;
mod price_lists;

use std::collections::BTreeSet;

use cart_client::Region;
use cart_client::markets::{CountryMarket, TaxedProduct};
use cart_client::taxes::Place;
use chrono::{DateTime, Utc};
use events::{Currency, GIFT_CARD_TAX_CLASS, Percent, tax_class_key};
use products_client::prices::PriceMarkets;
use service::Error;

use super::rules::Rules;
use super::shipping::zones::Zone;

pub use self::list_prices::ListPrices;
pub use self::price_lists::PriceLists;

/// The markets that the price lists open at one moment.
pub struct Markets<'a> {
    lists: &'a PriceMarkets,
    /// The shop's currency.
    base: Currency,
    now: DateTime<Utc>,
}

impl<'a> Markets<'a> {
    /// Returns the markets that are open now.
    pub fn new(lists: &'a PriceMarkets, base: Currency) -> Markets<'a> {
        Markets { lists, base, now: Utc::now() }
    }

    /// Returns the currencies that have prices for a country, the shop's first.
    pub fn currencies(&self, country: Option<&str>) -> Vec<Currency> {
        let mut currencies = vec![self.base];
        for list in self.lists.open(self.now) {
            let applies =
                list.country_codes.is_empty() || list.country_codes.iter().any(|it| Some(it.as_str()) == country);
            if applies && !currencies.contains(&list.currency) {
                currencies.push(list.currency);
            }
        }
        currencies
    }

    /// Returns the currency of a list that names the country, else that of its zone if it has prices, else the shop's.
    pub fn default_currency(&self, country: Option<&str>, zones: &[Zone]) -> Currency {
        let Some(code) = country else { return self.base };
        let of_zone = || {
            let served = self.currencies(country).into_iter().filter_map(|currency| {
                let is_own =
                    Zone::serving(zones, region(country), currency)?.destination.country_code != Region::Elsewhere;
                // A second zone for one country was added to sell there in its own currency.
                Some(((!is_own, is_own == (currency == self.base)), currency))
            });
            served.min_by_key(|(rank, _)| *rank).map(|(_, currency)| currency)
        };
        self.lists.currency_of(code, self.now).or_else(of_zone).unwrap_or(self.base)
    }

    /// Returns the choices of a market selector. Beside a country's default, it offers only currencies with shipping.
    pub fn all(&self, zones: &[Zone]) -> Vec<CountryMarket> {
        let started = self.lists.lists.iter().filter(|list| list.starts_at.is_none_or(|at| at <= self.now));
        let mut countries: BTreeSet<String> = started.flat_map(|list| list.country_codes.iter().cloned()).collect();
        if countries.is_empty() && self.currencies(None) == [self.base] {
            return Vec::new();
        }
        countries
            .extend(zones.iter().filter_map(|zone| checked_country(&zone.destination.country_code.to_string()).ok()));
        let market = |country_code: Option<String>| {
            let country = country_code.as_deref();
            let currency = self.default_currency(country, zones);
            let ships = |other: Currency| zones.is_empty() || Zone::serving(zones, region(country), other).is_some();
            let mut currencies = self.currencies(country);
            currencies.retain(|other| *other != currency && ships(*other));
            currencies.insert(0, currency);
            CountryMarket { country_code, currency, currencies }
        };
        [None].into_iter().chain(countries.into_iter().map(Some)).map(market).collect()
    }
}

/// Returns a country's code in its standard form. Errors: 422 if there is no such country.
pub fn checked_country(code: &str) -> Result<String, Error> {
    match region(Some(code)).checked()? {
        Region::Elsewhere => {
            Err(Error::invalid("country_code", "invalid", "use a two-letter country code, such as CH"))
        }
        country @ Region::Country(_) => Ok(country.to_string()),
    }
}

/// Returns the tax rate that a product's price includes in a country; `None` if no zone serves that country.
pub fn included_tax(rules: &Rules, country: Option<&str>, product: &TaxedProduct) -> Option<Percent> {
    let class = product.tax_class.as_deref();
    if rules.zones.is_empty() || class.is_some_and(|class| tax_class_key(class) == GIFT_CARD_TAX_CLASS) {
        return Some(Percent::ZERO);
    }
    let place = Place { country_code: region(country), region_code: None, postal_code: None, city: None };
    let rate = &Zone::serving(&rules.zones, place.country_code, product.currency)?.destination.rate;
    Some(if rate.tax_included { rules.taxes.rates(&place, class, rate.tax_percent).0.percent } else { Percent::ZERO })
}

fn region(country: Option<&str>) -> Region {
    country.and_then(|code| code.parse().ok()).unwrap_or(Region::Elsewhere)
}
