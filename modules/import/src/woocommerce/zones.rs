//! Shipping zones. The first of WooCommerce's zones that covers an address applies, so each country goes to the first
//! zone that covers all of it. A country that an earlier zone covers in part becomes a zone of its own.

mod formula;
mod methods;
mod pickups;
mod places;

use std::collections::{BTreeMap, BTreeSet};

use cart_client::shipping::ShippingTerms;
use cart_client::{Rate, Region, ShippingTax};
use domain::{Currency, Money, Percent};
use rust_decimal::Decimal;
use serde_json::Value;

use super::file::File;
use super::json;
use super::lists::List;
use super::taxes::Prices;
use crate::settings::model::{REST_OF_WORLD, Settings, TO_DELIVER, Zone, no_delivery, plain_method, zone_rate};

/// One of WooCommerce's zones.
#[derive(Default)]
struct Area {
    name: String,
    /// The countries in which it applies.
    countries: BTreeSet<String>,
    /// Whether it is for all countries that earlier zones leave.
    is_rest: bool,
    /// The enabled methods, in their order.
    methods: Vec<Value>,
}

/// The terms on which coupons give free shipping.
pub struct FreeShipping {
    /// `None` for all countries.
    pub countries: Option<Vec<String>>,
    /// The lowest subtotal at which a zone accepts them.
    pub minimum: Decimal,
}

/// Whether all lists that describe the zones were read.
pub fn are_known(file: &File) -> bool {
    let is_needed = |list: &List| {
        matches!(
            list,
            List::Zones | List::ZoneLocations(_) | List::ZoneMethods(_) | List::Continent(_) | List::GeneralSettings
        )
    };
    !file.end.missing.iter().any(is_needed)
}

/// `None` if the zones could not be read.
pub fn free_shipping(file: &File) -> Option<FreeShipping> {
    let minimum = |method: &Value| match json::raw(&method["settings"]["requires"]).as_str() {
        _ if method["method_id"] != "free_shipping" => None,
        "coupon" | "either" => Some(Decimal::ZERO),
        "both" => Some(formula::parse(&json::raw(&method["settings"]["min_amount"]))?.0),
        _ => None,
    };
    let lowest = |area: &Area| area.methods.iter().filter_map(minimum).min();
    let (taking, others): (Vec<Area>, _) =
        areas(file, &mut Settings::default()).into_iter().partition(|area| lowest(area).is_some());
    let is_limited = others.iter().any(|area| !area.countries.is_empty() && !area.methods.is_empty());
    are_known(file).then(|| FreeShipping {
        minimum: taking.iter().filter_map(lowest).min().unwrap_or_default(),
        countries: is_limited.then(|| taking.into_iter().flat_map(|area| area.countries).collect()),
    })
}

/// Reads the zones, and names what Prost cannot express.
pub fn read(file: &File, currency: Currency, prices: &Prices, wanted: &mut Settings) -> Vec<Zone> {
    let (mut zones, mut all) = (Vec::new(), areas(file, wanted));
    // Without any zone, Prost would ship everywhere for free and without tax.
    let ships = all.iter().any(|area| !area.methods.is_empty() && !area.countries.is_empty());
    if !ships {
        all.iter_mut().for_each(|area| area.countries.clear());
        all.push(Area { name: "All countries".to_owned(), countries: served(file), is_rest: true, ..Area::default() });
    }
    let (home, mut covered) = (file.setting("default_country").split(':').next().unwrap_or_default(), 0);
    add_pickups(&mut all, home, pickups::read(file, wanted));
    for area in all {
        if area.countries.is_empty() || (ships && area.methods.is_empty()) {
            continue;
        }
        covered += area.countries.len();
        let is_world = area.is_rest && covered == addresses::countries().len();
        let (mut methods, is_taxed) = methods::read(file, &area, currency, prices, wanted);
        if methods.is_empty() {
            let name = if is_world { REST_OF_WORLD } else { area.name.as_str() };
            wanted.unreadable_zones.extend((!area.methods.is_empty()).then(|| name.to_owned()));
            methods.push(placeholder(file, name, currency, wanted));
        } else if has_unreadable_part(file, &area, currency, prices) {
            let name = &area.name;
            wanted
                .notices
                .push(format!("Some places in {name} have no method that can move, so a rerun keeps that zone."));
            wanted.unreadable_zones.push(name.clone());
        }
        let class = file.setting("shipping_tax_class");
        let has_class = is_taxed && class != "inherit" && file.setting("calc_taxes") == "yes";
        let rate = Rate {
            shipping_tax: Some(if is_taxed { ShippingTax::HighestRate } else { ShippingTax::Untaxed }),
            shipping_excludes_tax: Some(prices.include_tax),
            shipping_tax_class: Some(if has_class { domain::tax_class_key(class) } else { String::new() }),
            tax_percent: Percent::ZERO,
            tax_included: prices.include_tax,
            ..zone_rate(&methods[0], file.setting("default_country"), area.countries.iter().filter(|_| !area.is_rest))
        };
        let countries = if is_world {
            vec![Region::Elsewhere]
        } else {
            area.countries.iter().flat_map(|code| code.parse()).collect()
        };
        zones.push(Zone { name: area.name, countries, rate, methods });
    }
    zones
}

/// Whether a divided country has an old zone none of whose methods can move.
fn has_unreadable_part(file: &File, area: &Area, currency: Currency, prices: &Prices) -> bool {
    let parts = area.methods.chunk_by(|a, b| a["places"] == b["places"]);
    parts.filter(|methods| methods[0]["places"].is_object()).any(|methods| {
        let part = Area { countries: area.countries.clone(), methods: methods.to_vec(), ..Area::default() };
        methods::read(file, &part, currency, prices, &mut Settings::default()).0.is_empty()
    })
}

/// Adds pickups to the seller's own zone, from which Prost offers them to all countries.
fn add_pickups(all: &mut Vec<Area>, home: &str, methods: Vec<Value>) {
    let country = addresses::country(home);
    let is_host = |area: &Area| area.countries.iter().any(|code| code == home || country.is_none());
    if let Some(area) = all.iter_mut().find(|area| is_host(area)) {
        area.methods.extend(methods);
    } else if let Some(country) = country.filter(|_| !methods.is_empty()) {
        all.push(Area {
            name: country.name.to_owned(),
            countries: [home.to_owned()].into(),
            methods,
            ..Area::default()
        });
    }
}

/// The default method of a zone that has no other. No cart can use it, unless the old shop has turned shipping off.
fn placeholder(file: &File, zone: &str, currency: Currency, wanted: &mut Settings) -> ShippingTerms {
    if file.setting("ship_to_countries") == "disabled" {
        wanted.notices.push(format!("Shipping is turned off in WooCommerce, so the zone {zone} charges none."));
        return plain_method(None, Money::zero(currency));
    }
    wanted.leave_out(
        format!("Delivery in {zone}"),
        format!("WooCommerce has no method there that can move. {TO_DELIVER}"),
    );
    no_delivery(currency)
}

/// The countries that the shop sells and ships to.
fn served(file: &File) -> BTreeSet<String> {
    let lists = |setting: &str, code: &str| file.setting(setting).split(',').any(|listed| listed == code);
    let is_served = |code: &&str| match (file.setting("ship_to_countries"), file.setting("allowed_countries")) {
        ("specific", _) => lists("specific_ship_to_countries", code),
        ("all", _) => true,
        (_, "specific") => lists("specific_allowed_countries", code),
        (_, "all_except") => !lists("all_except_countries", code),
        _ => true,
    };
    addresses::countries().iter().map(|country| country.code).filter(is_served).map(str::to_owned).collect()
}

fn areas(file: &File, wanted: &mut Settings) -> Vec<Area> {
    let mut zones: Vec<Value> = file.list(List::Zones).collect();
    // The zone without an id is for all other places.
    zones.sort_by_key(|zone| (json::id(&zone["id"]).is_none(), json::id(&zone["order"])));
    let (mut left, mut areas, mut divided) = (served(file), Vec::new(), BTreeMap::<_, places::Divided>::new());
    for zone in zones {
        let id = json::id(&zone["id"]).unwrap_or(0);
        let mut methods: Vec<Value> =
            file.list(List::ZoneMethods(id)).filter(|it| json::flag(&it["enabled"])).collect();
        methods.sort_by_key(|method| json::id(&method["order"]));
        let locations: Vec<Value> = file.list(List::ZoneLocations(id)).collect();
        let codes = |kind: &str| {
            Vec::from_iter(locations.iter().filter(|it| it["type"] == kind).map(|it| json::raw(&it["code"])))
        };
        let mut whole = codes("country");
        for continent in locations.iter().filter_map(List::continent).flat_map(|list| file.list(list)) {
            whole.extend(json::list(&continent["countries"]).map(|country| json::raw(&country["code"])));
        }
        let name = json::text(&zone["name"]).filter(|_| id > 0).unwrap_or_else(|| "Other countries".to_owned());
        let (states, mut postcodes, mut countries) = (codes("state"), codes("postcode"), BTreeSet::new());
        postcodes = if postcodes.iter().any(|code| code == "*") { Vec::new() } else { postcodes };
        let is_rest = locations.len() == codes("postcode").len() && postcodes.is_empty();
        if !postcodes.is_empty() && locations.len() == postcodes.len() {
            whole.extend(file.setting("default_country").split(':').next().map(str::to_owned));
            wanted.leave_out(format!("The zone {name} abroad"), "It names no country, so it applies only in yours.");
        }
        for country in left.clone().iter().filter_map(|code| addresses::country(code)) {
            let is_whole = whole.iter().any(|code| code == country.code) || (is_rest && !methods.is_empty());
            let own = states.iter().filter_map(|it| it.strip_prefix(country.code)?.strip_prefix(':'));
            let mut unknown = Vec::new();
            let mut known = |text: &str, read: Option<String>| {
                unknown.extend(read.is_none().then(|| text.to_owned()));
                read
            };
            let regions =
                Vec::from_iter(own.filter(|_| !is_whole).filter_map(|it| known(it, places::region(it, country))));
            let own = postcodes.iter().filter(|_| is_whole || !regions.is_empty());
            let patterns = Vec::from_iter(own.filter_map(|it| known(it, places::postal_code(it, country))));
            if !unknown.is_empty() {
                let reason = format!("No address in Prost matches {}, so later zones apply there.", unknown.join(", "));
                wanted.leave_out(format!("Places of the zone {name} in {}", country.name), reason);
            }
            if (!is_whole && regions.is_empty()) || (patterns.is_empty() && !postcodes.is_empty()) {
                continue;
            }
            if !regions.is_empty() && !patterns.is_empty() {
                wanted.notices.push(format!("Later zones exclude the postal codes of {name} in all states."));
            }
            if is_whole && patterns.is_empty() && left.remove(country.code) && !divided.contains_key(country.code) {
                countries.insert(country.code.to_owned());
            } else {
                divided.entry(country.code).or_default().add(country, &regions, &patterns, &methods);
            }
        }
        areas.push(Area { name, countries, is_rest, methods });
    }
    let area = |(code, it): (&str, places::Divided)| {
        let name = addresses::country(code)?.name.to_owned();
        Some(Area { name, countries: [code.to_owned()].into(), is_rest: false, methods: it.methods })
    };
    divided.into_iter().filter_map(area).chain(areas).collect()
}
