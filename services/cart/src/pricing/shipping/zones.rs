//! A shipping zone, and its part in a price. No I/O.

pub mod repository;

use std::collections::BTreeSet;

use cart_client::shipping::{ShippingMethod, ShippingTerms};
use cart_client::taxes::{self, Place};
use cart_client::{Destination, Rate, Region};
use chrono::DateTime;
use domain::{
    AppliedRate, ChosenShipping, Currency, Money, Percent, STANDARD_TAX_CLASS, ShippingMethodId, TaxCategory, TaxRate,
    TaxRegion, ZERO_TAX_CLASS, tax_class_key,
};
use service::Error;
use uuid::Uuid;

use crate::pricing::taxes::model::category;
use crate::pricing::taxes::review::places;
use crate::pricing::taxes::{TaxTable, region_of};

/// One country of a shipping zone, with the zone's methods.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Zone {
    /// Id of the zone and of its default method. The countries of one zone share it.
    pub id: Uuid,
    /// The country and its rates.
    pub destination: Destination,
    /// The methods, the default first.
    pub methods: Vec<ShippingMethod>,
    /// The zone of many countries that this country has left.
    pub left_zone_id: Option<Uuid>,
}

impl Zone {
    /// Returns the zone that apps need in a shop without any: it ships everywhere for free, and adds tax.
    pub fn implicit(currency: Currency) -> Zone {
        let (id, country_code, shipping) = (Uuid::nil(), Region::Elsewhere, Money::zero(currency));
        let rate = Rate {
            shipping,
            free_from: None,
            tax_percent: Percent::ZERO,
            tax_included: false,
            shipping_tax: None,
            shipping_excludes_tax: None,
            shipping_tax_class: None,
            tax_category: None,
            exemption_reason: None,
        };
        let updated_at = DateTime::UNIX_EPOCH;
        Zone {
            id,
            destination: Destination {
                country_code,
                rate,
                taxed_by_rates: false,
                has_surcharges: false,
                is_local: false,
                zone_id: None,
                zone_name: None,
                updated_at,
            },
            methods: vec![ShippingMethod {
                is_default: true,
                ..plain_method(ShippingMethodId(id), country_code, shipping)
            }],
            left_zone_id: None,
        }
    }

    /// Finds the zone for a country and currency, falling back to the rest-of-world zone.
    pub fn serving(zones: &[Zone], region: Region, currency: Currency) -> Option<&Zone> {
        Zone::serving_in(zones, region, &[currency])
    }

    /// Like [`Zone::serving`], in the first of these currencies. A country's zone in any of them comes before the rest of
    /// the world, because it has the country's tax rate. Without a zone of its own, Monaco is in that of France.
    pub fn serving_in<'a>(zones: &'a [Zone], region: Region, currencies: &[Currency]) -> Option<&'a Zone> {
        let to = |region| {
            currencies.iter().find_map(|currency| {
                let is_it = |it: &Destination| it.country_code == region && it.rate.shipping.currency() == *currency;
                zones.iter().find(|zone| is_it(&zone.destination))
            })
        };
        let alias = || match region {
            Region::GB => to(Region::UK),
            Region::MC => to(Region::FR),
            _ => None,
        };
        to(region).or_else(alias).or_else(|| to(Region::Elsewhere))
    }

    /// Gives a rate of 0 % that has no reason of its own the reason of this zone.
    pub fn explain(&self, rate: AppliedRate) -> AppliedRate {
        let own = &self.destination.rate;
        match own.tax_category.filter(|_| rate.category == TaxCategory::Zero) {
            Some(category) => AppliedRate { category, exemption_reason: own.exemption_reason.clone(), ..rate },
            None => rate,
        }
    }

    /// Returns the zone's own tax rate.
    pub fn tax_rate(&self) -> TaxRate {
        let rate = &self.destination.rate;
        TaxRate { thousandths: rate.tax_percent.thousandths(), included: rate.tax_included }
    }
}

/// Checks the reason for a zone's rate of 0 % and the tax class of its shipping, and tidies their texts.
pub fn with_checked_texts(mut rate: Rate) -> Result<Rate, Error> {
    if let Some(class) = &mut rate.shipping_tax_class {
        *class = if class.trim().is_empty() { String::new() } else { tax_class_key(class) };
        if class.contains(char::is_control) {
            return Err(Error::invalid("shipping_tax_class", "invalid", "must not contain control characters"));
        }
    }
    let checked = category(rate.tax_percent, rate.tax_category, rate.exemption_reason.as_deref());
    let (_, exemption_reason) = checked.map_err(|error| {
        let field = if error.field == "category" { "tax_category" } else { "exemption_reason" };
        Error::invalid(field, "invalid", error.message)
    })?;
    let tax_category = rate.tax_category.filter(|category| *category != TaxCategory::Standard);
    Ok(Rate { tax_category, exemption_reason, ..rate })
}

/// Returns a method that has only a price.
pub fn plain_method(id: ShippingMethodId, country_code: Region, price: Money) -> ShippingMethod {
    let terms = ShippingTerms {
        name: None,
        pickup: false,
        pickup_place: None,
        location_id: None,
        description: None,
        price,
        surcharges: None,
        free_from: None,
        min_weight_grams: None,
        max_weight_grams: None,
        min_subtotal: None,
        max_subtotal: None,
        min_days: None,
        max_days: None,
        regions: Vec::new(),
        excluded_regions: Vec::new(),
        postal_codes: Vec::new(),
        excluded_postal_codes: Vec::new(),
    };
    ShippingMethod { id, country_code, is_default: false, terms }
}

/// Converts a method to the input of the pricing function, with only its base price.
pub fn for_pricing(
    method: &ShippingMethod,
    pickup_place: Option<&Place>,
    app_option_id: Option<String>,
) -> pricing::ShippingMethod {
    let ShippingTerms { name, pickup, description, min_days, max_days, .. } = &method.terms;
    let days = |days: &Option<i32>| days.and_then(|days| u16::try_from(days).ok());
    let has_details = name.is_some() || *pickup || description.is_some() || min_days.is_some() || max_days.is_some();
    pricing::ShippingMethod {
        details: has_details.then(|| ChosenShipping {
            id: method.id,
            app_option_id,
            name: name.clone(),
            pickup: *pickup,
            location_id: method.terms.location_id,
            taxed_at: pickup_place
                .map(|place| TaxRegion { country_code: place.country_code.to_string(), region_code: region_of(place) }),
            description: description.clone(),
            min_days: days(min_days),
            max_days: days(max_days),
        }),
        price: method.terms.price,
        excludes_tax: false,
        free_from: method.terms.free_from,
        min_weight_grams: method.terms.min_weight_grams.map(i32::unsigned_abs),
        max_weight_grams: method.terms.max_weight_grams.map(i32::unsigned_abs),
        min_subtotal: method.terms.min_subtotal,
        max_subtotal: method.terms.max_subtotal,
    }
}

/// Returns the 404 error for a shipping zone that does not exist.
pub fn destination_not_found() -> Error {
    Error::not_found("destination_not_found", "no shipping zone exists for this country and currency")
}

/// Returns the 409 error for a country that has no shipping zone in the cart's currency.
pub fn destination_not_served(region: Region) -> Error {
    let message = format!("this cart cannot be shipped to {region}; choose an address in another country");
    Error::conflict("destination_not_served", message)
}

/// Like [`destination_not_served`], for a cart that ships nothing but needs a zone for its tax.
pub fn destination_not_taxed(region: Region) -> Error {
    let message = format!("these products are not sold in {region}, because the shop has no tax rate for it");
    Error::conflict("destination_not_served", message)
}

/// Returns the 409 error for a method that the zone does not have, or whose limits the cart violates.
pub fn shipping_method_unavailable() -> Error {
    Error::conflict(
        "shipping_method_unavailable",
        "this shipping method is not available for this cart and address; choose another one",
    )
}

/// Warns of rates that no shipping zone covers, of a rate that replaces a zone's but seems meant to add to it, and of a tax
/// class that has the standard rate in other countries.
pub fn tax_warnings(table: &TaxTable, rates: &[taxes::TaxRate], zones: &[Zone]) -> Vec<String> {
    if zones.is_empty() {
        return vec!["the shop has no shipping zones, so it charges no tax; add a zone".to_owned()];
    }
    let serving = |country: Region| {
        zones.iter().filter_map(move |zone| Zone::serving(zones, country, zone.destination.rate.shipping.currency()))
    };
    let countries: BTreeSet<&str> = rates.iter().filter_map(|rate| rate.country_code.as_deref()).collect();
    let is_missing = |code: &&str| code.parse::<Region>().is_ok_and(|country| serving(country).next().is_none());
    let missing: Vec<&str> = countries.into_iter().filter(is_missing).collect();
    let uncovered = (!missing.is_empty())
        .then(|| format!("no shipping zone covers {}; rates apply only within a zone", missing.join(", ")));
    let replacing = rates.iter().filter(|rate| rate.priority > 1).find_map(|rate| {
        let place = places(rate).next().filter(|place| table.applying(place, &rate.tax_class).len() == 1)?;
        let mut own = serving(place.country_code).map(|zone| zone.destination.rate.tax_percent);
        let own = own.find(|percent| *percent != Percent::ZERO)?;
        Some(format!(
            "the rate of {} % with priority {} replaces the shipping zone's {own} %; to charge both, add {own} % as a \
             rate for {} with priority 1",
            rate.percent,
            rate.priority,
            rate.country_code.as_deref().unwrap_or("every country")
        ))
    });
    let classes = BTreeSet::from_iter(rates.iter().map(|rate| rate.tax_class.as_str()));
    let gaps =
        classes.into_iter().filter(|class| ![STANDARD_TAX_CLASS, ZERO_TAX_CLASS].contains(class)).filter_map(|class| {
            let has_rate = |code: &String| {
                table
                    .all()
                    .iter()
                    .any(|it| it.tax_class == class && it.country_code.as_ref().is_none_or(|own| own == code))
            };
            let taxed = zones.iter().map(|zone| &zone.destination).filter(|it| it.rate.tax_percent != Percent::ZERO);
            let countries =
                taxed.filter(|it| it.country_code != Region::Elsewhere).map(|it| it.country_code.to_string());
            let lacking = Vec::from_iter(BTreeSet::from_iter(countries.filter(|code| !has_rate(code)))).join(", ");
            (!lacking.is_empty())
                .then(|| format!("{class} has no rate for {lacking}, so sales taxed there get the standard rate"))
        });
    uncovered.into_iter().chain(replacing).chain(gaps).collect()
}
