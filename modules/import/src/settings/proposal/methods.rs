//! The shipping methods that a shop's orders show. Names only tell methods apart.
//!
//! A country gets the free method that most orders had, and the paid method that most of the others used. A further
//! method must not make any order cheaper, because the old shop may have offered it only to some.

use std::cmp::Reverse;

use cart_client::Region;
use cart_client::shipping::{MAX_METHODS, ShippingTerms};
use catalogue_files::PastSale;
use domain::Money;

use super::prices::{Split, usual_price};
use super::shipments::{self, Shipment, by_use, local, retired};
use super::{ENOUGH, country_name, grouped, orders as counted, share};
use crate::settings::model::{Settings, Zone, plain_method};

const RARE: &str = "That is too few to offer it to everyone.";
const UNDERCUTS: &str = "Similar orders paid more or used another method, so it may not have been open to everyone.";

/// All shipments of a shop, newest first.
pub struct Shipments {
    all: Vec<Shipment>,
    home: Region,
}

impl Shipments {
    pub fn new(sales: &[&PastSale], home: Region) -> Shipments {
        Shipments { all: shipments::read(sales, home), home }
    }

    /// The deliveries on the terms of the shop's checkout.
    fn delivered(&self) -> impl Iterator<Item = &Shipment> {
        self.all.iter().filter(|it| !it.pickup && it.exception.is_none())
    }

    pub fn pickups(&self, wanted: &mut Settings) -> Vec<ShippingTerms> {
        let (all, mut methods) = (Vec::from_iter(&self.all), Vec::new());
        for used in by_use(&Vec::from_iter(self.all.iter().filter(|it| it.pickup))) {
            let delivered = self.all.iter().filter(|it| !it.pickup && it.key == used[0].key).count();
            let is_rare = used.len() < 2 || used.len() <= delivered || methods.len() == MAX_METHODS / 2;
            match retired(&used, &all).or(is_rare.then(|| RARE.to_owned())) {
                Some(reason) => list(wanted, format!("Pickup method {}", used[0].name), &used, all.len(), &reason),
                None => {
                    methods.push(ShippingTerms { pickup: true, ..plain_method(Some(&used[0].name), used[0].price) })
                }
            }
        }
        methods
    }

    /// The methods that deliver to a country. The cheapest that suits every cart comes first.
    pub fn deliveries(&self, country: Region, wanted: &mut Settings) -> Vec<ShippingTerms> {
        let all = Vec::from_iter(self.all.iter().filter(|it| !it.pickup && it.country == country));
        let (mut orders, place) =
            (Vec::from_iter(self.delivered().filter(|it| it.country == country)), country_name(country));
        let mut leave_out = |used: &[&Shipment], reason: &str| {
            list(wanted, format!("Shipping method {} to {place}", used[0].name), used, all.len(), reason)
        };
        for used in by_use(&all).iter().filter(|used| used.iter().all(|it| it.exception.is_some())) {
            leave_out(used, used[0].exception.as_deref().unwrap_or_default());
        }
        let (mut free, mut paid) = (Vec::new(), Vec::new());
        for used in by_use(&orders) {
            match (
                retired(&used, &orders).or_else(|| local(&used, &orders)).or_else(|| self.one_off(&orders)),
                priced(&used),
            ) {
                (Some(reason), _) => leave_out(&used, &reason),
                (None, Some(method)) => paid.push((used, method)),
                (None, None) => free.push(used),
            }
        }
        let mut methods = Vec::new();
        for used in &free {
            match if methods.is_empty() {
                self.free_method(used, &paid)
            } else {
                Err("Another free method is offered.")
            } {
                Ok(method) => methods.push(method),
                Err(reason) => leave_out(used, reason),
            }
        }
        // The usual paid method is that of the orders that cannot have the free one.
        orders.retain(|it| cheapest(it, &methods).is_none() && paid.iter().any(|(_, method)| it.used(method)));
        let usual = by_use(&orders).first().map(|used| used[0]);
        paid.sort_by_key(|(_, method)| !usual.is_some_and(|it| it.used(method)));
        for (used, method) in &paid {
            let fitting = Vec::from_iter(used.iter().filter(|it| it.fits(method)));
            let is_new = used.iter().take(ENOUGH).all(|it| it.fits(method));
            if usual.is_some_and(|it| it.used(method)) {
                methods.push(method.clone());
            } else if orders.iter().any(|it| it.charge(method) < cheapest(it, &methods)) {
                leave_out(used, UNDERCUTS);
            } else if fitting.len() * 2 < used.len() && !is_new {
                leave_out(used, "Its prices differ, as a carrier's do.");
            } else if fitting.iter().filter(|it| !it.is_free()).count() < 2 || methods.len() == MAX_METHODS / 2 {
                leave_out(used, RARE);
            } else {
                methods.push(method.clone());
            }
        }
        let mut methods = Vec::from_iter(methods.iter().map(|it| limited(it, &methods, &orders)));
        methods.sort_by_key(|it| (it.min_subtotal.or(it.max_subtotal).is_some(), it.price.minor()));
        list_differences(&methods, &all, &place, wanted);
        let paid = paid.iter().flat_map(|(used, _)| used);
        let paid_more = Vec::from_iter(paid.filter(|it| methods.iter().any(|other| it.would_save(other))));
        if let [first, _, ..] = paid_more[..] {
            let (count, price, name) = (counted(paid_more.len()), first.price, &first.name);
            wanted.notices.push(format!(
                "{place}: {count} paid more than the cheapest method would cost, such as {price} for {name}. Unless \
                 they chose to, limit the cheaper method by weight or place."
            ));
        }
        methods
    }

    /// The objection to the only method of a few `orders` abroad, if most orders at home paid more and none had it.
    fn one_off(&self, orders: &[&Shipment]) -> Option<String> {
        let home = Vec::from_iter(self.delivered().filter(|it| it.country == self.home));
        let paid_more = home.iter().filter(|it| orders.iter().all(|own| own.price.minor() < it.price.minor())).count();
        let is_alone = orders.iter().all(|it| it.key == orders[0].key) && home.iter().all(|it| it.key != orders[0].key);
        (is_alone && orders.len() < 10 && paid_more >= ENOUGH && paid_more * 2 > home.len()).then(|| RARE.to_owned())
    }

    /// A method without a price, beside the country's `paid` ones. Errors: why it is not offered.
    fn free_method(
        &self,
        used: &[&Shipment],
        paid: &[(Vec<&Shipment>, ShippingTerms)],
    ) -> Result<ShippingTerms, &'static str> {
        let (first, shop) = (used[0], Vec::from_iter(self.delivered()));
        let method = plain_method(Some(&first.name), Money::zero(first.price.currency()));
        let everywhere = Vec::from_iter(shop.iter().filter(|it| it.key == first.key));
        if shop.iter().all(|it| it.is_free()) && everywhere.len() >= ENOUGH {
            return Ok(method);
        } else if used.len() < ENOUGH {
            return Err(RARE);
        }
        // Smaller orders that paid show a minimum. A lack of small orders suggests one, as does one in another country.
        let own = Vec::from_iter(used.iter().copied().filter(|it| it.is_free()));
        let mut is_for_large =
            shop.iter().filter(|it| own.iter().all(|own| it.goods < own.goods)).count() * 4 > shop.len();
        let mut minimums = Vec::new();
        for rival in grouped(&shop, |it| (it.country.to_string(), it.key.clone())).values() {
            let is_of = |it: &Shipment, other: &Shipment| it.key == other.key && it.country == other.country;
            let is_compared = |it: &&Shipment| is_of(it, if it.is_free() { first } else { rival[0] });
            let compared = Vec::from_iter(shop.iter().copied().filter(is_compared));
            let split = Split::new(&compared);
            if rival[0].country != first.country {
                is_for_large |= everywhere.iter().any(|it| it.country == rival[0].country) && split.has_minimum();
            } else if split.has_minimum() {
                let threshold = split.present().threshold();
                minimums.extend((threshold.is_some() || retired(rival, &shop).is_none()).then_some(threshold));
            }
        }
        minimums.extend((minimums.is_empty() && is_for_large).then(|| Split::new(&own).threshold()));
        let minimum =
            Option::<Vec<Money>>::from_iter(minimums).ok_or(UNDERCUTS)?.into_iter().max_by_key(|it| it.minor());
        let method = ShippingTerms { min_subtotal: minimum, ..method };
        let others = paid.iter().flat_map(|(used, _)| used).filter(|it| it.charge(&method).is_some()).count();
        // A shop whose paid method becomes free is unlikely to have a free one too.
        let percent = if paid.iter().any(|(_, it)| it.free_from.is_some()) { 80 } else { 60 };
        let count = own.iter().filter(|it| it.fits(&method)).count();
        if count * 100 >= (count + others) * percent { Ok(method) } else { Err(UNDERCUTS) }
    }

    /// Such as `Standard: these terms explain 48 of 52 orders.` Each method counts the orders that used it.
    pub fn evidence(&self, zone: &Zone) -> String {
        let of_method = |method: &ShippingTerms| {
            let used =
                Vec::from_iter(self.all.iter().filter(|it| zone.countries.contains(&it.country) && it.used(method)));
            let fitting = Vec::from_iter(used.iter().filter(|it| it.fits(method)));
            let subtotals = fitting.iter().filter(|it| it.exception.is_none()).map(|it| it.goods);
            let smallest = subtotals.min().filter(|_| method.price.is_zero() && !method.pickup);
            let free = match method.free_from {
                Some(_) => Some(format!(", {} of them free", fitting.iter().filter(|it| it.is_free()).count())),
                None => smallest.map(|goods| format!(". No order shows that it was free below {goods}")),
            };
            let (name, free) = (method.name.as_deref().unwrap_or_default(), free.unwrap_or_default());
            format!("{name}: these terms explain {}{free}.", share(fitting.len(), used.len()))
        };
        Vec::from_iter(zone.methods.iter().map(of_method)).join(" ")
    }
}

/// A method at its price and threshold. `None` if it is free: few orders paid, and not for being small.
fn priced(used: &[&Shipment]) -> Option<ShippingTerms> {
    let split = Split::new(used).present();
    let is_free = split.orders.iter().filter(|it| !it.is_free()).count() * 5 <= split.orders.len();
    let price = usual_price(split.orders).filter(|_| !is_free || split.has_minimum())?;
    Some(ShippingTerms { free_from: split.threshold(), ..plain_method(Some(&used[0].name), price) })
}

fn cheapest(order: &Shipment, methods: &[ShippingTerms]) -> Option<i64> {
    methods.iter().filter_map(|method| order.charge(method)).min()
}

/// Limits a method to the subtotals of its `orders`, if the many that paid more for another were all larger or smaller.
fn limited(method: &ShippingTerms, offered: &[ShippingTerms], orders: &[&Shipment]) -> ShippingTerms {
    let costlier = Vec::from_iter(offered.iter().filter(|it| it.price.minor() > method.price.minor()));
    let others = Vec::from_iter(orders.iter().filter(|it| costlier.iter().any(|other| it.used(other))));
    let own = || orders.iter().filter(|it| it.used(method)).map(|it| it.goods);
    let limit = |goods| Money::from_decimal(goods, method.price.currency()).ok().filter(|_| others.len() >= 2 * ENOUGH);
    ShippingTerms {
        min_subtotal: own()
            .min()
            .filter(|&min| others.iter().all(|it| it.goods < min))
            .and_then(limit)
            .or(method.min_subtotal),
        max_subtotal: own().max().filter(|&max| others.iter().all(|it| it.goods > max)).and_then(limit),
        ..method.clone()
    }
}

/// Lists what the offered methods do not explain of a country's orders.
fn list_differences(methods: &[ShippingTerms], all: &[&Shipment], place: &str, wanted: &mut Settings) {
    for method in methods {
        let (name, used) = (method.name.as_deref().unwrap_or_default(), all.iter().filter(|it| it.used(method)));
        let (free, paid): (Vec<&Shipment>, Vec<_>) =
            used.clone().filter(|it| !it.fits(method)).partition(|it| it.is_free());
        if !free.is_empty() {
            let advice = "Check whether they had a code, or should be free by a threshold.";
            let reason = format!("{} paid nothing, and would now pay. {advice}", share(free.len(), used.count()));
            wanted.leave_out(format!("Free shipping with {name} to {place}"), reason);
        }
        let mut prices = Vec::from_iter(grouped(&paid, |it| it.price.minor()).into_values());
        prices.sort_by_key(|same| Reverse(same.len()));
        if !prices.is_empty() {
            let named =
                Vec::from_iter(prices.iter().take(5).map(|it| format!("{} paid {}", counted(it.len()), it[0].price)));
            let more = if prices.len() > named.len() { ", among others" } else { "" };
            let reason =
                format!("{}{more}. Add methods if the price depends on the cart or the place.", named.join(", "));
            wanted.leave_out(format!("Other prices of {name} to {place}"), reason);
        }
    }
    if let Some(minimum) = methods.first().and_then(|it| it.min_subtotal) {
        let reason = "No order shows what it costs. Add a method for smaller carts.";
        wanted.leave_out(format!("Shipping to {place} below {minimum}"), reason);
    }
}

fn list(wanted: &mut Settings, label: String, used: &[&Shipment], all: usize, reason: &str) {
    let price = priced(used).map_or(Money::zero(used[0].price.currency()), |method| method.price);
    let share = share(used.len(), all);
    wanted.leave_out(label, format!("{share} used it, for {price}. {reason} Add it if you want to offer it."));
}
