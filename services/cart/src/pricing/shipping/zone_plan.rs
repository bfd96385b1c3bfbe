//! The effect of saving a zone of many countries. No I/O.

use std::cmp::Reverse;

use cart_client::shipping::{ShippingMethod, ShippingTerms};
use cart_client::zones::SetZone;
use cart_client::{Percent, Rate, Region, ShippingTax};
use domain::Currency;
use service::{Error, validate};
use uuid::Uuid;

use super::methods::check_count;
use super::zones::{Zone, destination_not_found, with_checked_texts};

/// The changes that save a zone.
pub struct Plan {
    /// The stored zone that is replaced; `None` for a new one.
    pub zone_id: Option<Uuid>,
    pub name: Option<String>,
    pub currency: Currency,
    /// The zone's countries. Never empty.
    pub rates: Vec<(Region, Rate)>,
    /// The countries that leave other zones, with the ids of those.
    pub moved: Vec<(Region, Uuid)>,
    /// The countries that the zone no longer has.
    pub removed: Vec<Region>,
    /// The methods that it takes from the zones that it absorbs, and those of its own whose places change.
    pub methods: Vec<ShippingMethod>,
}

/// Checks a request, and returns the rates of each country. Errors: 422.
pub fn rates(input: &SetZone) -> Result<Vec<(Region, Rate)>, Error> {
    validate(input)?;
    validate(&input.rate)?;
    if input.name.as_ref().is_some_and(|name| name.contains(char::is_control)) {
        return Err(Error::invalid("name", "invalid", "must not contain control characters"));
    }
    let shared = with_checked_texts(input.rate.clone())?;
    let listed = countries(input.country_codes.iter().copied(), "country_codes")?;
    let mut rates: Vec<(Region, Rate)> = listed.into_iter().map(|region| (region, shared.clone())).collect();
    let taxed = countries(input.tax_percents.iter().map(|tax| tax.country_code), "tax_percents")?;
    for (region, tax) in taxed.into_iter().zip(&input.tax_percents) {
        let Some((_, rate)) = rates.iter_mut().find(|(listed, _)| *listed == region) else {
            return Err(Error::invalid("tax_percents", "invalid", format!("{region} is not a country of this zone")));
        };
        rate.tax_percent = tax.tax_percent;
        if rate.tax_percent != Percent::ZERO {
            (rate.tax_category, rate.exemption_reason) = (None, None);
        }
    }
    Ok(rates)
}

fn countries(regions: impl Iterator<Item = Region>, field: &str) -> Result<Vec<Region>, Error> {
    let mut countries = Vec::new();
    for region in regions {
        let Some(country) = region.checked().ok().filter(|country| *country != Region::Elsewhere) else {
            let message = format!("`{region}` is not a country; use its ISO 3166-1 code, such as DE");
            return Err(Error::invalid(field, "invalid", message));
        };
        if countries.contains(&country) {
            return Err(Error::invalid(field, "duplicate", format!("list {country} only once")));
        }
        countries.push(country);
    }
    Ok(countries)
}

/// Plans the changes to the stored zones. Without a `zone_id`, the zone continues one that is listed completely.
///
/// Errors: 404 for an unknown zone, 409 for too many methods or places that would be lost, 422 for another currency.
pub fn plan(zones: &[Zone], input: &SetZone, mut rates: Vec<(Region, Rate)>) -> Result<Plan, Error> {
    let currency = input.rate.shipping.currency();
    if !input.rejoin {
        keep_apart(zones, input, &mut rates);
    }
    let (mut listed, mut unlisted) = (Vec::new(), Vec::new());
    for zone in zones.iter().filter(|zone| zone.destination.rate.shipping.currency() == currency) {
        let country = zone.destination.country_code.checked().ok();
        match rates.iter_mut().find(|(region, _)| Some(*region) == country) {
            Some((_, rate)) => {
                keep_omitted(rate, &zone.destination.rate);
                listed.push(zone);
            }
            None => unlisted.push(zone),
        }
    }
    let absorbed = || listed.iter().copied().filter(|zone| unlisted.iter().all(|other| other.id != zone.id));
    let target = match input.zone_id {
        Some(id) => Some(zones.iter().find(|zone| zone.id == id).ok_or_else(destination_not_found)?),
        None => {
            absorbed().min_by_key(|zone| (zone.destination.zone_id.is_none(), Reverse(zone.methods.len()), zone.id))
        }
    };
    if let Some(own) = target.map(|zone| zone.destination.rate.shipping.currency()).filter(|own| *own != currency) {
        return Err(Error::invalid("shipping", "invalid", format!("must be in {own}, the currency of this zone")));
    }
    let own = target.map_or(&[][..], |zone| &zone.methods);
    let (zone_id, mut methods) = (target.map(|zone| zone.id), own.to_vec());
    let members = |id: Option<Uuid>| {
        let rows = zones.iter().filter(|zone| Some(zone.id) == id);
        Vec::from_iter(rows.filter_map(|zone| zone.destination.country_code.checked().ok()))
    };
    let former = members(zone_id);
    if former.len() == 1 && former[0] != Region::Elsewhere && rates.iter().any(|(region, _)| *region != former[0]) {
        methods.iter_mut().for_each(|method| method.terms.confine(&former));
    }
    for zone in absorbed().filter(|zone| Some(zone.id) != zone_id) {
        absorb(&mut methods, zone, &members(Some(zone.id)))?;
    }
    check_count(methods.len())?;
    methods.retain(|method| !own.contains(method));
    // Saving a default method also sets its zone's price.
    for method in methods.iter_mut().filter(|method| method.is_default) {
        (method.terms.price, method.terms.free_from) = (input.rate.shipping, input.rate.free_from);
    }
    let name = input.name.as_deref().or_else(|| target?.destination.zone_name.as_deref());
    let country = |zone: &&Zone| zone.destination.country_code;
    Ok(Plan {
        zone_id,
        name: name.map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned),
        currency,
        rates,
        moved: listed.iter().filter(|zone| Some(zone.id) != zone_id).map(|zone| (country(zone), zone.id)).collect(),
        removed: unlisted.iter().filter(|zone| Some(zone.id) == zone_id).map(country).collect(),
        methods,
    })
}

/// Adds the methods of one country of an absorbed zone. The default, and a method that differs from a known one only in
/// its exclusions, pass on just those.
fn absorb(methods: &mut Vec<ShippingMethod>, zone: &Zone, members: &[Region]) -> Result<(), Error> {
    let country = zone.destination.country_code.checked()?;
    let bare =
        |it: &ShippingTerms| ShippingTerms { excluded_regions: vec![], excluded_postal_codes: vec![], ..it.clone() };
    for method in &zone.methods {
        let mut confined = method.clone();
        confined.terms.confine(members);
        let limits = |it: &ShippingTerms| [it.regions.clone(), it.postal_codes.clone()];
        let fits = |it: &ShippingTerms, known: &ShippingMethod| match method.is_default {
            true => known.is_default && (!it.is_local() || limits(it) == limits(&known.terms)),
            false => bare(it) == bare(&known.terms),
        };
        match methods.iter().position(|known| fits(&method.terms, known) || fits(&confined.terms, known)) {
            Some(at) => methods[at].terms.exclude_like(&method.terms, country),
            None if method.is_default => {
                let message = format!("the default method for {country} is limited to some places; remove that limit");
                return Err(Error::conflict("default_method_is_local", message));
            }
            None => methods.push(confined),
        }
    }
    Ok(())
}

/// Drops the countries that have left the saved zone and still have other terms, so that repeating an earlier request
/// does not erase those.
fn keep_apart(zones: &[Zone], input: &SetZone, rates: &mut Vec<(Region, Rate)>) {
    let wanted =
        |zone: &Zone| rates.iter().find(|(region, _)| *region == zone.destination.country_code).map(|(_, rate)| rate);
    let is_saved = |id: Uuid| {
        let members = || zones.iter().filter(move |zone| zone.id == id);
        let is_listed = |zone: &Zone| wanted(zone).is_some();
        members().any(is_listed) && input.zone_id.map_or_else(|| members().all(is_listed), |saved| saved == id)
    };
    let has_own_terms = |zone: &Zone| {
        wanted(zone).cloned().is_some_and(|mut rate| {
            let own = &zone.destination.rate;
            keep_omitted(&mut rate, own);
            rate.shipping_tax.take_if(|rule| *rule == ShippingTax::default());
            rate.shipping_excludes_tax.take_if(|excludes| !*excludes);
            rate.shipping_tax_class.take_if(|class| class.is_empty());
            rate.shipping.currency() == own.shipping.currency() && rate != *own
        })
    };
    let apart: Vec<Region> = zones
        .iter()
        .filter(|zone| zone.left_zone_id.is_some_and(is_saved) && has_own_terms(zone))
        .map(|zone| zone.destination.country_code)
        .collect();
    if apart.len() < rates.len() {
        rates.retain(|(region, _)| !apart.contains(region));
    }
}

/// Keeps the settings that a request omits, also for a country that changes its zone.
fn keep_omitted(rate: &mut Rate, old: &Rate) {
    rate.shipping_tax = rate.shipping_tax.or(old.shipping_tax);
    rate.shipping_excludes_tax = rate.shipping_excludes_tax.or(old.shipping_excludes_tax);
    rate.shipping_tax_class = rate.shipping_tax_class.take().or_else(|| old.shipping_tax_class.clone());
    if rate.tax_percent == Percent::ZERO && rate.tax_category.is_none() {
        (rate.tax_category, rate.exemption_reason) = (old.tax_category, old.exemption_reason.clone());
    }
}
