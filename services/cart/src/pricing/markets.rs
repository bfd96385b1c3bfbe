//! The currencies of a country, and the tax in its prices. No I/O.

mod list_prices;
mod price_lists;
pub(crate) mod repository;

use std::collections::BTreeSet;

use cart_client::markets::{CountryMarket, IncludedTax, TaxedProduct};
use cart_client::taxes::Place;
use cart_client::{Destination, Region, ShippingTax};
use chrono::{DateTime, Utc};
use domain::{Currency, ExchangeRates, GIFT_CARD_TAX_CLASS, Percent, tax_class_key};
use products_client::prices::PriceMarkets;
use service::Error;
use shop_settings::Shop;

use super::rules::Rules;
use super::shipping::tariff::Tariff;
use super::shipping::zones::Zone;
use super::taxation::Taxation;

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

    /// Returns the exchange rates for a shopper in a country.
    pub fn rates(&self, country: Option<&str>) -> ExchangeRates {
        self.lists.rates(country, self.now)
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
    pub fn all(&self, rules: &Rules, shop: &Shop) -> Vec<CountryMarket> {
        let zones = &rules.zones;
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
            let rates = self.rates(country);
            let ships = |other| zones.is_empty() || rules.tariff(shop, &rates, other).zone(region(country)).is_some();
            let mut currencies = self.currencies(country);
            currencies.retain(|other| *other != currency && ships(*other));
            currencies.insert(0, currency);
            CountryMarket { country_code, currency, currencies }
        };
        [None].into_iter().chain(countries.into_iter().map(Some)).map(market).collect()
    }

    /// Returns the terms of each market's currencies that a zone in the shop's currency serves.
    pub fn converted_destinations(&self, rules: &Rules, shop: &Shop) -> Vec<Destination> {
        let mut converted = Vec::new();
        for CountryMarket { country_code, currencies, .. } in self.all(rules, shop) {
            let (country, rates) = (region(country_code.as_deref()), self.rates(country_code.as_deref()));
            let taxed_by_rates = rules.taxes_any(|taxed| taxed == country);
            let found =
                currencies.into_iter().filter_map(|it| rules.tariff(shop, &rates, it).converted_destination(country));
            converted.extend(found.map(|it| Destination {
                taxed_by_rates: taxed_by_rates && it.rate.tax_percent == Percent::ZERO,
                ..it
            }));
        }
        converted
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

/// Returns the tax in a product's price, or on top of it, in the shopper's country or else in the seller's.
pub fn included_tax(tariff: Tariff<'_>, country: Option<&str>, product: &TaxedProduct) -> IncludedTax {
    let assumed = country.or(tariff.shop.seller.country_code.as_deref());
    let mut tax = tax_in(tariff, region(assumed), product);
    if assumed.is_none() && matches!(product.currency.code(), "USD" | "CAD") {
        tax.added_percent = None;
    } else if assumed.is_none() || (country.is_none() && tax.percent.is_none()) {
        // Without a country that the shop serves, the highest rate keeps checkout within the advertised price.
        let added = |zone: &Zone| tax_in(tariff, zone.destination.country_code, product).added_percent;
        tax.added_percent = tariff.zones.iter().filter_map(added).max();
    }
    tax
}

fn tax_in(tariff: Tariff<'_>, country: Region, product: &TaxedProduct) -> IncludedTax {
    let included = |percent| IncludedTax { percent, ..IncludedTax::default() };
    let class = product.tax_class.as_deref();
    if tariff.zones.is_empty() || class.is_some_and(|class| tax_class_key(class) == GIFT_CARD_TAX_CLASS) {
        return included(Some(Percent::ZERO));
    }
    let place = Place { country_code: country, region_code: None, postal_code: None, city: None };
    let Some(zone) = tariff.zone(country) else { return included(None) };
    let (taxation, rate) = (Taxation::shipped(tariff, zone, &place, None), &zone.destination.rate);
    let (goods, shipping) = taxation.rates(class);
    let advertised = if matches!(country.to_string().as_str(), "US" | "CA") { Percent::ZERO } else { goods.percent };
    if !rate.tax_included {
        let added_percent = Some(advertised).filter(|percent| *percent != Percent::ZERO);
        return IncludedTax { added_percent, ..included(Some(Percent::ZERO)) };
    }
    let home = Taxation::replaced(tariff).map(|it| it.included_percent(class, None)).filter(|it| *it != goods.percent);
    let adds_to_shipping = rate.shipping_excludes_tax == Some(true) && rate.shipping_tax != Some(ShippingTax::Untaxed);
    let shipping = taxation.fixed_shipping_rate(zone).or(shipping).map_or(goods.percent, |it| it.percent);
    IncludedTax {
        local_percent: home.map(|_| advertised),
        shipping_percent: adds_to_shipping.then_some(shipping),
        ..included(home.or(Some(goods.percent)))
    }
}

fn region(country: Option<&str>) -> Region {
    country.and_then(|code| code.parse().ok()).unwrap_or(Region::Elsewhere)
}
