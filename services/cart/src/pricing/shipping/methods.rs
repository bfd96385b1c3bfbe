//! Rules for changes to shipping methods. No I/O.

pub mod repository;

use cart_client::Region;
use cart_client::shipping::{CreateShippingMethod, MAX_METHODS, ShippingMethod, ShippingTerms, UpdateShippingMethod};
use cart_client::taxes::Place;
use domain::{Currency, ShippingMethodId};
use service::Error;

use super::zones::{Zone, destination_not_found};
use crate::pricing::taxes::region_key;

/// Builds a method from a request. Errors: 422.
pub fn new_method(input: CreateShippingMethod) -> Result<ShippingMethod, Error> {
    let terms = ShippingTerms {
        name: Some(input.name),
        pickup: input.pickup,
        pickup_place: input.pickup_place.map(checked_place).transpose()?,
        location_id: input.location_id,
        description: input.description,
        price: input.price,
        surcharges: input.surcharges,
        free_from: input.free_from,
        min_weight_grams: input.min_weight_grams,
        max_weight_grams: input.max_weight_grams,
        min_subtotal: input.min_subtotal,
        max_subtotal: input.max_subtotal,
        min_days: input.min_days,
        max_days: input.max_days,
        regions: input.regions,
        excluded_regions: input.excluded_regions,
        postal_codes: input.postal_codes,
        excluded_postal_codes: input.excluded_postal_codes,
    };
    let country_code = input.country_code.checked()?;
    let method = ShippingMethod { id: ShippingMethodId::new(), country_code, is_default: false, terms };
    checked(method, input.price.currency())
}

/// Applies changes to a method. Errors: 422.
pub fn changed(method: ShippingMethod, changes: UpdateShippingMethod) -> Result<ShippingMethod, Error> {
    let ShippingMethod { id, country_code, is_default, terms: old } = method;
    let pickup = changes.pickup.unwrap_or(old.pickup);
    let pickup_place = changes.pickup_place.unwrap_or(old.pickup_place.filter(|_| pickup));
    let terms = ShippingTerms {
        name: changes.name.unwrap_or(old.name),
        pickup,
        pickup_place: pickup_place.map(checked_place).transpose()?,
        location_id: changes.location_id.unwrap_or(old.location_id.filter(|_| pickup)),
        description: changes.description.unwrap_or(old.description),
        price: changes.price.unwrap_or(old.price),
        surcharges: changes.surcharges.unwrap_or(old.surcharges),
        free_from: changes.free_from.unwrap_or(old.free_from),
        min_weight_grams: changes.min_weight_grams.unwrap_or(old.min_weight_grams),
        max_weight_grams: changes.max_weight_grams.unwrap_or(old.max_weight_grams),
        min_subtotal: changes.min_subtotal.unwrap_or(old.min_subtotal),
        max_subtotal: changes.max_subtotal.unwrap_or(old.max_subtotal),
        min_days: changes.min_days.unwrap_or(old.min_days),
        max_days: changes.max_days.unwrap_or(old.max_days),
        regions: changes.regions.unwrap_or(old.regions),
        excluded_regions: changes.excluded_regions.unwrap_or(old.excluded_regions),
        postal_codes: changes.postal_codes.unwrap_or(old.postal_codes),
        excluded_postal_codes: changes.excluded_postal_codes.unwrap_or(old.excluded_postal_codes),
    };
    checked(ShippingMethod { id, country_code, is_default, terms }, old.price.currency())
}

/// Finds the zone that a new method belongs to. Errors: 404 if there is none, 409 if it is full.
pub fn zone_for<'a>(zones: &'a [Zone], method: &ShippingMethod) -> Result<&'a Zone, Error> {
    let zone = Zone::serving(zones, method.country_code, method.terms.price.currency())
        .filter(|zone| [method.country_code, Region::UK].contains(&zone.destination.country_code))
        .ok_or_else(destination_not_found)?;
    check_count(zone.methods.len() + 1)?;
    Ok(zone)
}

/// Checks a method's new lists of regions and postal codes against the countries of its zone. Errors: 422.
pub fn placed(method: ShippingMethod, zone: &Zone, zones: &[Zone]) -> Result<ShippingMethod, Error> {
    let countries = Vec::from_iter(zones.iter().filter(|it| it.id == zone.id).map(|it| it.destination.country_code));
    let stored = zone.methods.iter().find(|it| it.id == method.id).map(|it| &it.terms);
    Ok(ShippingMethod { terms: method.terms.with_checked_places(&countries, stored)?, ..method })
}

/// Checks the number of a zone's methods. Errors: 409.
pub fn check_count(methods: usize) -> Result<(), Error> {
    if methods <= MAX_METHODS {
        return Ok(());
    }
    let message = format!("a shipping zone can have at most {MAX_METHODS} shipping methods");
    Err(Error::conflict("too_many_shipping_methods", message))
}

/// Finds a method and its zone. Errors: 404.
pub fn find(zones: &[Zone], id: ShippingMethodId) -> Result<(&Zone, &ShippingMethod), Error> {
    let found = zones.iter().find_map(|zone| Some((zone, zone.methods.iter().find(|method| method.id == id)?)));
    found.ok_or_else(|| Error::not_found("shipping_method_not_found", "shipping method not found"))
}

/// Checks that a method is not its zone's default. Errors: 409.
pub fn check_deletable(method: &ShippingMethod) -> Result<(), Error> {
    if !method.is_default {
        return Ok(());
    }
    Err(Error::conflict("shipping_method_is_default", "a zone's default method cannot be deleted; remove the zone"))
}

/// Checks a pickup place, and gives its country and region their standard codes.
fn checked_place(place: Place) -> Result<Place, Error> {
    let invalid = |field: &str, message: String| Error::invalid(format!("pickup_place.{field}"), "invalid", message);
    let country = addresses::country(&place.country_code.to_string())
        .ok_or_else(|| invalid("country_code", "must be the ISO 3166-1 code of a country, such as DE".to_owned()))?;
    for (field, text, max) in
        [("region_code", &place.region_code, 100), ("postal_code", &place.postal_code, 20), ("city", &place.city, 100)]
    {
        if text.as_ref().is_some_and(|text| text.chars().count() > max || text.contains(char::is_control)) {
            return Err(invalid(field, format!("must be one line of at most {max} characters")));
        }
    }
    let tidy = |text: Option<String>| text.map(|text| text.trim().to_owned()).filter(|text| !text.is_empty());
    let postal_code = tidy(place.postal_code);
    if postal_code.as_deref().is_some_and(|code| !country.accepts_postal_code(code)) {
        return Err(invalid("postal_code", format!("must be a valid postal code for {}", country.name)));
    }
    let unknown = || invalid("region_code", format!("must be a region of {}", country.name));
    let region_code = tidy(place.region_code).map(|text| region_key(&text, country).ok_or_else(unknown)).transpose()?;
    Ok(Place { country_code: place.country_code.checked()?, region_code, postal_code, city: tidy(place.city) })
}

fn checked(method: ShippingMethod, currency: Currency) -> Result<ShippingMethod, Error> {
    let terms = method.terms.checked(currency)?;
    if terms.name.is_none() && !method.is_default {
        return Err(Error::invalid("name", "invalid", "must not be empty"));
    }
    Ok(ShippingMethod { terms, ..method })
}
