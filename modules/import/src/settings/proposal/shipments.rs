//! The orders that show a shop's shipping terms, and those that had terms of their own.

use std::cmp::Reverse;

use cart_client::Region;
use cart_client::shipping::{MAX_NAME_CHARS, ShippingTerms};
use catalogue_files::PastSale;
use chrono::{DateTime, Utc};
use domain::Money;
use rust_decimal::Decimal;

use super::{ENOUGH, grouped, needs_shipping};
use crate::settings::model::stored_name;

/// Pairs of days without a use, and of the uses that were to be expected in them. Any pair shows a retired method.
const RETIRED: [(i64, usize); 3] = [(7, 20), (30, 4), (365, 1)];

/// An order that was shipped or collected with a method.
#[derive(Clone)]
pub struct Shipment {
    pub name: String,
    /// The name in lower case.
    pub key: String,
    pub pickup: bool,
    pub country: Region,
    pub goods: Decimal,
    pub price: Money,
    /// Why its terms were not those of the shop's checkout.
    pub exception: Option<String>,
    /// The postal code, or else the region.
    place: Option<String>,
    /// The start of the postal code, or else the region.
    area: Option<String>,
    channel: Option<String>,
    placed_at: DateTime<Utc>,
}

impl Shipment {
    fn new(sale: &PastSale) -> Shipment {
        let name = stored_name(sale.method.as_deref().unwrap_or("Shipping"), MAX_NAME_CHARS);
        let (postal_code, region) = (&sale.place.postal_code, &sale.place.region_code);
        let is_gift = sale.shipping.is_zero() && sale.goods() <= Decimal::ZERO;
        Shipment {
            key: name.to_lowercase(),
            name,
            pickup: sale.pickup,
            country: sale.place.country_code,
            goods: sale.goods(),
            price: sale.shipping,
            exception: is_gift.then(|| "The goods were free too, as in an exchange.".to_owned()),
            place: postal_code.clone().or(region.clone()),
            area: postal_code.as_ref().map(|code| code.chars().take(2).collect()).or(region.clone()),
            channel: sale.channel.clone(),
            placed_at: sale.placed_at,
        }
    }

    pub fn is_free(&self) -> bool {
        self.price.is_zero()
    }

    pub fn used(&self, method: &ShippingTerms) -> bool {
        self.pickup == method.pickup && method.name.as_ref().is_some_and(|name| name.to_lowercase() == self.key)
    }

    /// The minor units that a method would charge this order. `None` if the order is outside its limits.
    pub fn charge(&self, method: &ShippingTerms) -> Option<i64> {
        let reaches = |limit: Money| self.goods >= limit.decimal();
        let is_within = method.max_subtotal.is_none_or(|limit| self.goods <= limit.decimal());
        let price = if method.free_from.is_some_and(reaches) { 0 } else { method.price.minor() };
        (is_within && method.min_subtotal.is_none_or(reaches)).then_some(price)
    }

    /// Whether a method other than its own would charge the order less than it paid.
    pub fn would_save(&self, method: &ShippingTerms) -> bool {
        !self.used(method) && self.charge(method).is_some_and(|price| price < self.price.minor())
    }

    /// Whether the order used this method, and would get it at the same price.
    pub fn fits(&self, method: &ShippingTerms) -> bool {
        self.used(method) && self.charge(method) == Some(self.price.minor())
    }
}

/// The shipments among these sales, in their order. The deliveries at home show which channels have other terms.
pub fn read(sales: &[&PastSale], home: Region) -> Vec<Shipment> {
    let is_shipped = |sale: &&PastSale| !sale.waives_shipping && (needs_shipping(sale) || !sale.shipping.is_zero());
    let shipments = Vec::from_iter(sales.iter().copied().filter(is_shipped).map(Shipment::new));
    let at_home = Vec::from_iter(shipments.iter().filter(|it| it.country == home && !it.pickup));
    let (mut channels, mut pickups) = (grouped(&at_home, |it| it.channel.clone()), by_use(&at_home));
    let mut store = Vec::from_iter(pickups.iter().filter(|used| retired(used, &at_home).is_none()).flatten().copied());
    // Shopify names an app by its id. In a shop with few orders of its own store, an app is the storefront.
    let has_store = store.iter().filter(|it| it.channel.is_none()).count() >= ENOUGH;
    store.retain(|it| it.channel.as_ref().is_none_or(|name| !has_store && name.parse::<u64>().is_ok()));
    channels.retain(|channel, orders| channel.is_some() && has_other_terms(orders, &store));
    pickups.retain(|used| is_collected(used, &at_home));
    let judged = |it: &Shipment| {
        let channel = it.channel.as_ref().filter(|_| !it.pickup && channels.contains_key(&it.channel));
        let exception = channel.map(|name| format!("The channel \"{name}\" has other terms than the online store."));
        let pickup = it.pickup || pickups.iter().any(|used| used[0].key == it.key);
        Shipment { pickup, exception: exception.or(it.exception.clone()), ..it.clone() }
    };
    shipments.iter().map(judged).collect()
}

/// Whether most of a channel's orders had a method that the online `store` lacks, or were free below an order that paid
/// there. A marketplace or a subscription has such terms; an app that uses the shop's checkout does not.
fn has_other_terms(channel: &[&Shipment], store: &[&Shipment]) -> bool {
    let differs = |order: &Shipment| {
        let next = store.iter().filter(|it| it.goods >= order.goods).min_by_key(|it| it.goods);
        next.is_some_and(|next| (order.is_free() && !next.is_free()) || store.iter().all(|it| it.key != order.key))
    };
    store.len() >= ENOUGH && channel.iter().filter(|it| differs(it)).count() * 2 > channel.len()
}

/// If most of a method's orders went to a few areas, and the others to more: the other orders to those areas, and all other orders.
fn neighbours(used: &[&Shipment], all: &[&Shipment]) -> Option<(usize, usize)> {
    let mut areas = grouped(used, |it| it.area.clone());
    areas.retain(|area, orders| area.is_some() && orders.len() >= ENOUGH);
    let others = Vec::from_iter(all.iter().copied().filter(|it| it.key != used[0].key));
    let is_clustered = areas.len() <= ENOUGH && areas.values().flatten().count() * 4 >= used.len() * 3;
    (is_clustered && others.len() >= ENOUGH && grouped(&others, |it| it.area.clone()).len() > areas.len())
        .then(|| (others.iter().filter(|it| areas.contains_key(&it.area)).count(), others.len()))
}

/// Whether a method with shipping addresses was a pickup: it was free and mostly for one area, and yet buyers at the
/// same postal codes paid for delivery meanwhile.
fn is_collected(used: &[&Shipment], all: &[&Shipment]) -> bool {
    let declined = |it: &Shipment| {
        !it.is_free()
            && used.iter().any(|own| own.place == it.place && own.goods <= it.goods && own.placed_at <= it.placed_at)
    };
    used.iter().all(|it| it.is_free() && it.channel.is_none())
        && neighbours(used, all).is_some_and(|(near, others)| near * 2 < others)
        && all.iter().filter(|it| declined(it)).count() >= ENOUGH.max(used.len() / 3)
}

/// The objection to a method that served only some of the places of `all` orders.
pub fn local(used: &[&Shipment], all: &[&Shipment]) -> Option<String> {
    let is_local = neighbours(used, all).is_some_and(|(near, others)| near * 4 <= others);
    is_local.then(|| "It went to other places than the other methods, so limit it to its postal codes.".to_owned())
}

/// The objection to a method that the later ones of `all` orders no longer used.
pub fn retired(used: &[&Shipment], all: &[&Shipment]) -> Option<String> {
    let last = used[0].placed_at;
    let later = all.iter().filter(|it| it.placed_at > last).count();
    let (days, expected) = ((all[0].placed_at - last).num_days(), later * used.len() / (all.len() - later));
    (later >= ENOUGH && RETIRED.iter().any(|&(min_days, min_uses)| days >= min_days && expected >= min_uses))
        .then(|| format!("It was last used on {}.", last.date_naive()))
}

/// The orders of each method. The most used comes first, and then the more expensive.
pub fn by_use<'a>(orders: &[&'a Shipment]) -> Vec<Vec<&'a Shipment>> {
    let mut groups = Vec::from_iter(grouped(orders, |it| it.key.clone()).into_values());
    groups.sort_by_key(|used| Reverse((used.len(), used[0].price.minor())));
    groups
}
