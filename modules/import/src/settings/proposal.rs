//! Proposes zones and tax rates from a shop's orders, because Shopify exports neither. No I/O.
//!
//! Nothing is given away on a guess. Free or cheaper shipping and a missing tax need orders that show them, and are
//! otherwise listed for the merchant.

mod methods;
mod prices;
mod shipments;
mod taxes;
#[cfg(test)]
mod tests;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use cart_client::taxes::Place;
use cart_client::{Rate, Region, ShippingTax};
use catalogue_files::PastSale;
use domain::Currency;
use rust_decimal::Decimal;
use shop_settings::Seller;

use self::methods::Shipments;
use super::model::{Settings, TO_DELIVER, Tariff, Zone, no_delivery, zone_rate};

/// The number of orders that show a present price or rate.
const LATEST: usize = 50;
/// The number of orders that show a term to be no exception.
pub const ENOUGH: usize = 3;

/// Proposes the terms that these sales show. They come newest first. `unsure` has the numbers of those that were stored
/// without saying whether they were collected.
pub fn propose(mut sales: Vec<PastSale>, unsure: &[String], seller: &Seller) -> Settings {
    let mut wanted = Settings { format: "Shopify".to_owned(), ..Settings::default() };
    let seller_country = seller.country_code.as_deref().unwrap_or_default();
    sales.retain(|sale| sale.place.country_code.checked().is_ok() && !sale.shipping.is_negative());
    let home = seller_country.parse().ok().and_then(|it: Region| it.checked().ok());
    let home = home.or_else(|| commonest(sales.iter().map(|sale| sale.place.country_code)));
    let (Some(currency), Some(home)) = (commonest(sales.iter().map(|sale| sale.total.currency())), home) else {
        wanted.notices.push("There are no imported orders with an address to propose zones from.".to_owned());
        return wanted;
    };
    for (other, sales) in grouped(&Vec::from_iter(&sales), |sale| sale.total.currency().to_string()) {
        if sales[0].total.currency() != currency {
            let reason = format!("{} used this currency. Add zones for it if you sell in it.", orders(sales.len()));
            wanted.leave_out(format!("Shipping in {other}"), reason);
        }
    }
    sales.retain(|sale| sale.total.currency() == currency);
    // A pickup is a sale at the shop, wherever the buyer lives.
    for sale in sales.iter_mut().filter(|sale| sale.pickup) {
        let region_code = seller.region_code.clone();
        sale.place = Place { country_code: home, region_code, postal_code: None, city: None };
    }
    let paid = Vec::from_iter(sales.iter().filter(|it| !it.shipping.is_zero()).map(|it| it.method.clone()));
    let mut ignored = 0;
    for sale in sales.iter_mut().filter(|it| !it.waives_shipping && needs_shipping(it)) {
        sale.waives_shipping = unsure.contains(&sale.number) && !paid.contains(&sale.method);
        ignored += usize::from(sale.waives_shipping);
    }
    wanted.notices.extend((ignored > 0).then(|| {
        format!(
            "Import your orders again: {} from an earlier version may be pickups or free deliveries.",
            orders(ignored)
        )
    }));
    let sales = Vec::from_iter(&sales);
    wanted.notices.push(format!(
        "These zones and rates come from the latest {}. The shop will ship only to their countries, so add any others.",
        orders(sales.len())
    ));
    let zones = zones(&sales, currency, home, seller_country, &mut wanted);
    if seller.city.is_none() && zones.iter().flat_map(|zone| &zone.methods).any(|method| method.pickup) {
        wanted.notices.push("Enter your shop's address, so that shoppers from abroad can choose a pickup.".to_owned());
    }
    let rates = taxes::rates(&sales, &mut wanted);
    Settings { tariff: Some(Tariff { currency, zones, rates }), ..wanted }
}

/// Countries with equal terms share a zone.
fn zones(
    sales: &[&PastSale],
    currency: Currency,
    home: Region,
    seller_country: &str,
    wanted: &mut Settings,
) -> Vec<Zone> {
    let includes_tax =
        |sales: &[&PastSale]| commonest(sales.iter().filter(|it| !it.tax.is_zero()).map(|it| it.tax_included));
    let shop_includes_tax = includes_tax(sales).unwrap_or(false);
    let shipments = Shipments::new(sales, home);
    let pickups = shipments.pickups(wanted);
    let mut countries = grouped(sales, |sale| sale.place.country_code.to_string());
    // The seller's country always gets a zone, so that the shop has one.
    countries.entry(home.to_string()).or_default();
    let mut countries = Vec::from_iter(countries);
    countries.sort_by_key(|(_, orders)| Reverse(orders.len()));
    let mut zones = Vec::<Zone>::new();
    for (code, sales) in countries {
        let country = sales.first().map_or(home, |sale| sale.place.country_code);
        let mut methods = shipments.deliveries(country, wanted);
        // Downloads need a zone for their tax.
        let has_downloads = sales.iter().any(|sale| sale.shipping.is_zero() && !needs_shipping(sale));
        let needs_method = if country == home { pickups.is_empty() } else { has_downloads };
        methods.extend((methods.is_empty() && needs_method).then(|| no_delivery(currency)));
        let Some(default) = methods.first().or(pickups.first().filter(|_| country == home)) else {
            let reason = "No order shows what shipping there costs. Add a zone if you ship there.";
            wanted.leave_out(format!("Shipping to {}", country_name(country)), reason);
            continue;
        };
        let tax_included = includes_tax(&sales).unwrap_or(shop_includes_tax);
        let rate = Rate {
            tax_included,
            shipping_tax: Some(ShippingTax::HighestRate),
            ..zone_rate(default, seller_country, [&code].into_iter())
        };
        match zones.iter_mut().find(|zone| zone.rate == rate && zone.methods == methods) {
            Some(zone) => zone.countries.push(country),
            None => zones.push(Zone { name: String::new(), countries: vec![country], rate, methods }),
        }
    }
    for zone in &mut zones {
        zone.countries.sort_by_key(Region::to_string);
        zone.name = zone_name(&zone.countries);
        // Cart offers a pickup at home to the shoppers of all countries.
        zone.methods.extend(pickups.iter().filter(|_| zone.countries.contains(&home)).cloned());
        let evidence = match zone.methods[0].name {
            Some(_) => shipments.evidence(zone),
            None => format!("No order shows what delivery there costs. {TO_DELIVER}"),
        };
        wanted.evidence.insert(zone.label(), evidence);
    }
    zones
}

fn zone_name(countries: &[Region]) -> String {
    let names = Vec::from_iter(countries.iter().copied().map(country_name));
    match names.as_slice() {
        [first, others @ ..] if others.len() > 2 || names.concat().len() > 80 => {
            format!("{first} and {} more", others.len())
        }
        _ => names.join(", "),
    }
}

fn country_name(country: Region) -> String {
    let code = country.to_string();
    addresses::country(&code).map_or(code, |it| it.name.to_owned())
}

fn orders(count: usize) -> String {
    format!("{count} order{}", if count == 1 { "" } else { "s" })
}

/// Such as `48 of 52 orders`.
fn share(count: usize, all: usize) -> String {
    format!("{count} of {}", orders(all))
}

fn needs_shipping(sale: &PastSale) -> bool {
    sale.lines.iter().any(|line| line.requires_shipping)
}

/// The latest orders, back to the last change of a price or rate. A fall needs more orders to show than a rise.
fn present<T>(orders: &[T], amount: impl Fn(&T) -> Decimal) -> &[T] {
    let orders = &orders[..orders.len().min(LATEST)];
    let Some(now) = orders.first().map(&amount) else { return orders };
    let (since, earlier) = orders.split_at(orders.iter().take_while(|it| amount(it) == now).count());
    let is_new = earlier.iter().filter(|it| amount(it) == now).count() * 10 <= earlier.len();
    let needed = if earlier.first().is_some_and(|it| amount(it) < now) { ENOUGH } else { 10 };
    if is_new && since.len() >= needed { since } else { orders }
}

fn grouped<'a, T, K: Ord>(items: &[&'a T], key: impl Fn(&T) -> K) -> BTreeMap<K, Vec<&'a T>> {
    let mut groups = BTreeMap::<K, Vec<&T>>::new();
    items.iter().for_each(|item| groups.entry(key(item)).or_default().push(item));
    groups
}

/// Of equally common values, the first wins.
fn commonest<T: PartialEq + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let values = Vec::from_iter(values);
    values.iter().copied().min_by_key(|value| Reverse(values.iter().filter(|other| *other == value).count()))
}
