//! The shipping methods that a shop's orders show.

use std::cmp::Reverse;

use cart_client::Region;
use cart_client::shipping::{MAX_METHODS, MAX_NAME_CHARS, ShippingTerms};
use catalogue_files::PastSale;
use chrono::{DateTime, Utc};
use domain::Money;
use rust_decimal::Decimal;

use super::{LATEST, commonest, country_name, grouped, needs_shipping, present, share};
use crate::settings::model::{Settings, Zone, plain_method, stored_name};

/// The number of orders that show a method to be part of the shop's terms.
const ENOUGH: usize = 3;
/// Pairs of days without a use, and of the uses that were to be expected in them. Any pair shows a retired method.
const RETIRED: [(i64, usize); 3] = [(7, 20), (30, 4), (365, 1)];

/// With a shipping address, these can be the shop or a carrier's parcel shop.
const PICKUP_NAMES: &[&str] =
    &["pickup", "pick up", "pick-up", "collect", "abhol", "retrait", "afhal", "ophalen", "recog", "ritiro"];
/// Shopify offers these only near the shop.
const LOCAL_NAMES: &[&str] =
    &["local delivery", "lokale ", "livraison locale", "entrega local", "consegna locale", "hand deliver"];
/// Shoppers pay for these although another method is free.
const FAST_NAMES: &[&str] = &["express", "expedited", "priority", "next day", "next-day", "overnight", "premium"];

const RARE: &str = "That is too few to offer it to everyone.";

/// An order that was shipped or collected with a method that the shopper chose.
struct Shipment {
    name: String,
    /// The name in lower case.
    key: String,
    pickup: bool,
    country: Region,
    placed_at: DateTime<Utc>,
    goods: Decimal,
    price: Money,
}

impl Shipment {
    fn is_free(&self) -> bool {
        self.price.is_zero()
    }

    fn paid_for_ordinary(&self) -> bool {
        !self.is_free() && !is_fast(&self.key)
    }

    fn used(&self, method: &ShippingTerms) -> bool {
        self.pickup == method.pickup && method.name.as_ref().is_some_and(|name| name.to_lowercase() == self.key)
    }

    /// Whether the order used this method, and would get it at the same price.
    fn fits(&self, method: &ShippingTerms) -> bool {
        let reaches = |limit: Money| self.goods >= limit.decimal();
        let has_price = if method.free_from.is_some_and(reaches) { self.is_free() } else { self.price == method.price };
        let is_within = method.max_subtotal.is_none_or(|limit| self.goods <= limit.decimal());
        has_price && is_within && method.min_subtotal.is_none_or(reaches) && self.used(method)
    }
}

/// All shipments of a shop, newest first.
pub struct Shipments {
    all: Vec<Shipment>,
    home: Region,
}

impl Shipments {
    pub fn new(sales: &[&PastSale], home: Region) -> Shipments {
        let shipment = |sale: &PastSale| {
            let name = stored_name(sale.method.as_deref().unwrap_or("Shipping"), MAX_NAME_CHARS);
            Shipment {
                key: name.to_lowercase(),
                name,
                pickup: sale.pickup,
                country: sale.place.country_code,
                placed_at: sale.placed_at,
                goods: sale.goods(),
                price: sale.shipping,
            }
        };
        let is_shipped = |sale: &&PastSale| !sale.waives_shipping && (needs_shipping(sale) || !sale.shipping.is_zero());
        Shipments { all: sales.iter().copied().filter(is_shipped).map(shipment).collect(), home }
    }

    fn delivered(&self) -> impl Iterator<Item = &Shipment> {
        self.all.iter().filter(|it| !it.pickup)
    }

    pub fn pickups(&self, wanted: &mut Settings) -> Vec<ShippingTerms> {
        let (all, mut methods) = (Vec::from_iter(&self.all), Vec::new());
        for used in by_use(&Vec::from_iter(self.all.iter().filter(|it| it.pickup))) {
            let delivered = self.delivered().filter(|it| it.key == used[0].key).count();
            let is_rare = used.len() < 2 || used.len() <= delivered || methods.len() == MAX_METHODS / 2;
            match objection(&used, &all).or(is_rare.then(|| RARE.to_owned())) {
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
        let (all, place) = (Vec::from_iter(self.delivered().filter(|it| it.country == country)), country_name(country));
        let label = |used: &[&Shipment]| method_label(&used[0].name, &place);
        let (mut groups, mut orders) = (Vec::new(), all.clone());
        for used in by_use(&all) {
            match objection(&used, &all) {
                Some(reason) => {
                    orders.retain(|it| it.key != used[0].key);
                    list(wanted, label(&used), &used, all.len(), &reason);
                }
                None => groups.push(used),
            }
        }
        // A free method is judged against the paid ones.
        groups.sort_by_key(|used| used.iter().all(|it| it.is_free()));
        let mut methods = Vec::<ShippingTerms>::new();
        let free_from = lowest_free(&orders);
        for used in groups {
            // The only method for carts below a threshold competes with none of the orders above it.
            let limit = free_from.filter(|&from| methods.is_empty() && used.iter().all(|it| it.goods < from));
            let rivals = orders.iter().filter(|it| limit.is_none_or(|limit| it.goods < limit)).count();
            let method = match usual_price(&used) {
                _ if methods.len() == MAX_METHODS / 2 => Err(RARE),
                None => self.free_method(&used, &orders, &methods),
                Some(price) if self.is_rare(&used, price, rivals, methods.first()) => Err(RARE),
                Some(price) => Ok(paid_method(&used, price, &place, wanted)),
            };
            match method {
                Ok(method) => methods.push(method),
                Err(reason) => list(wanted, label(&used), &used, all.len(), reason),
            }
        }
        let mut methods = Vec::from_iter(methods.iter().map(|it| limited(it, &methods, &orders, &place, wanted)));
        methods.sort_by_key(|it| (it.min_subtotal.or(it.max_subtotal).is_some(), it.price.minor()));
        if let Some(minimum) = methods.first().and_then(|it| it.min_subtotal) {
            let reason = "No order shows what it costs. Add a method for smaller carts.";
            wanted.leave_out(format!("Shipping to {place} below {minimum}"), reason);
        }
        methods
    }

    /// Whether too few of a country's `all` orders show a paid method. One that undercuts the `main` method needs more.
    fn is_rare(&self, used: &[&Shipment], price: Money, all: usize, main: Option<&ShippingTerms>) -> bool {
        let (count, first) = (used.len(), used[0]);
        let everywhere = || self.delivered().filter(|it| it.key == first.key);
        let is_established = everywhere().filter(|it| it.price == price).count() >= ENOUGH;
        let is_common = count * 10 >= all;
        !match main {
            None if count >= ENOUGH || is_established => true,
            None => {
                let paid = || self.delivered().filter(|it| !it.is_free());
                let undercuts_all = paid().filter(|it| it.price.minor() > price.minor()).count() >= ENOUGH
                    && paid().all(|it| it.key == first.key || it.price.minor() > price.minor());
                is_common && (first.country == self.home || everywhere().count() >= ENOUGH || !undercuts_all)
            }
            Some(main) if price.minor() < main.price.minor() => {
                (count >= ENOUGH && is_common) || (is_established && count * 3 >= all)
            }
            Some(_) => (is_established && count * 50 >= all) || (count >= 2 && is_common),
        }
    }

    /// A method that no order to the country paid for. Errors: why it is not offered.
    fn free_method(
        &self,
        used: &[&Shipment],
        orders: &[&Shipment],
        offered: &[ShippingTerms],
    ) -> Result<ShippingTerms, &'static str> {
        let first = used[0];
        let method = plain_method(Some(&first.name), first.price);
        let everywhere = Vec::from_iter(self.delivered().filter(|it| it.key == first.key));
        let is_always_free = self.delivered().all(Shipment::is_free);
        if is_always_free && everywhere.len() >= ENOUGH && everywhere.len() * 10 >= self.delivered().count() {
            return Ok(method);
        }
        if used.len() < ENOUGH {
            return Err(RARE);
        }
        // Nobody pays for ordinary shipping who can have it for free.
        let cheapest = offered.iter().filter(|it| !it.price.is_zero()).min_by_key(|it| it.price.minor());
        let is_rival = |it: &Shipment| cheapest.is_some_and(|method| it.used(method)) && !is_fast(&it.key);
        let compared = Vec::from_iter(orders.iter().copied().filter(|it| it.key == first.key || is_rival(it)));
        let lowest =
            lowest_free(&compared).ok_or("Similar orders paid for shipping, so it was not open to everyone.")?;
        let has_rivals = compared.len() > used.len();
        let above = orders.iter().filter(|it| it.goods >= lowest).count();
        if !has_rivals && used.len() * 3 < above {
            return Err(RARE);
        }
        let is_for_small_carts = self.delivered().filter(|it| it.goods < lowest).count() * 4
            <= self.delivered().count()
            && orders.len() - above < ENOUGH;
        let mut smaller = self.delivered().filter(|it| it.goods < lowest && it.paid_for_ordinary());
        let has_minimum = smaller.any(|paid| everywhere.iter().any(|it| it.country == paid.country));
        let is_open = !has_rivals && !has_minimum && is_for_small_carts && everywhere.iter().all(|it| it.is_free());
        let min_subtotal = (!is_open).then(|| threshold(lowest, &compared).ok_or(RARE)).transpose()?;
        Ok(ShippingTerms { min_subtotal, ..method })
    }

    /// Whether a country's orders show each price of these `methods`, and fit them as well as the country's `own`,
    /// which they must not undercut.
    pub fn confirm(&self, country: Region, methods: &[ShippingTerms], own: &[ShippingTerms]) -> bool {
        let orders = Vec::from_iter(self.delivered().filter(|it| it.country == country));
        let is_shown = |method: &ShippingTerms| {
            let shows = |price: i64| orders.iter().any(|it| it.price.minor() == price && it.fits(method));
            shows(method.price.minor()) && (method.free_from.is_none() || shows(0))
        };
        let fitting = |methods: &[ShippingTerms]| orders.iter().filter(|it| methods.iter().any(|m| it.fits(m))).count();
        // Paying where a method would have been free contradicts it.
        let is_contradicted = |method: &ShippingTerms| {
            let minimum = method.min_subtotal.unwrap_or(method.price).decimal();
            let paid = |it: &&Shipment| it.paid_for_ordinary() && it.goods >= minimum;
            method.price.is_zero() && orders.iter().any(paid)
        };
        let undercuts = |method: &ShippingTerms| {
            let key = |it: &ShippingTerms| it.name.as_deref().map(str::to_lowercase);
            let Some(own) = own.iter().find(|it| key(it) == key(method)) else { return false };
            let is_free_sooner = method.free_from.is_some_and(|from| match own.free_from {
                Some(own) => from.minor() < own.minor(),
                None => orders.iter().any(|it| it.used(method) && !it.is_free() && it.goods >= from.decimal()),
            });
            let [min, own_min] = [method, own].map(|it| it.min_subtotal.map(Money::minor));
            let [max, own_max] = [method, own].map(|it| it.max_subtotal.map_or(i64::MAX, Money::minor));
            method.price.minor() < own.price.minor() || is_free_sooner || min < own_min || max > own_max
        };
        methods.iter().all(|it| is_shown(it) && !is_contradicted(it) && !undercuts(it))
            && fitting(methods) >= fitting(own)
    }

    /// Such as `Standard: these terms explain 48 of 52 orders.` Each method counts the orders that used it.
    pub fn evidence(&self, zone: &Zone) -> String {
        let of_method = |method: &ShippingTerms| {
            let used =
                Vec::from_iter(self.all.iter().filter(|it| zone.countries.contains(&it.country) && it.used(method)));
            let fitting = Vec::from_iter(used.iter().filter(|it| it.fits(method)));
            let free = method
                .free_from
                .map(|_| format!(", {} of them free", fitting.iter().filter(|it| it.is_free()).count()));
            let (name, free) = (method.name.as_deref().unwrap_or_default(), free.unwrap_or_default());
            format!("{name}: these terms explain {}{free}.", share(fitting.len(), used.len()))
        };
        Vec::from_iter(zone.methods.iter().map(of_method)).join(" ")
    }
}

/// A method at its usual price. Lists the orders that paid something else.
fn paid_method(used: &[&Shipment], price: Money, place: &str, wanted: &mut Settings) -> ShippingTerms {
    let name = &used[0].name;
    let free_from = lowest_free(used).and_then(|lowest| threshold(lowest, used));
    let (free, paid): (Vec<&Shipment>, Vec<&Shipment>) = used.iter().partition(|it| it.is_free());
    if free_from.is_none() && !free.is_empty() {
        let reason = format!(
            "{} paid nothing, which shows no threshold. Set one if you offer free shipping.",
            share(free.len(), used.len())
        );
        wanted.leave_out(threshold_label(name, place), reason);
    }
    let others = Vec::from_iter(paid.iter().map(|it| it.price).filter(|other| *other != price));
    let higher = Vec::from_iter(others.iter().copied().filter(|other| other.minor() > price.minor()));
    let matters = higher.len() >= 2 || paid[0].price.minor() > price.minor() || others.len() * 5 > paid.len();
    if let Some(other) = commonest(higher.into_iter()).or(commonest(others.iter().copied())).filter(|_| matters) {
        let reason = format!(
            "{} paid another price than {price}, such as {other}. Check it, and add methods if it depends on the cart.",
            share(others.len(), paid.len())
        );
        wanted.leave_out(format!("Other prices of {name} to {place}"), reason);
    }
    ShippingTerms { free_from, ..plain_method(Some(name), price) }
}

/// Lists a paid method beside which buyers paid more for ordinary shipping, and limits it if their subtotals differ.
fn limited(
    method: &ShippingTerms,
    offered: &[ShippingTerms],
    orders: &[&Shipment],
    place: &str,
    wanted: &mut Settings,
) -> ShippingTerms {
    let (mut method, price) = (method.clone(), method.price);
    let paid_more = |it: &&Shipment| {
        it.paid_for_ordinary() && offered.iter().any(|other| other.price.minor() > price.minor() && it.used(other))
    };
    let paying_more = Vec::from_iter(orders.iter().copied().filter(paid_more));
    let Some(paid) = commonest(paying_more.iter().map(|it| it.price)).filter(|_| !price.is_zero()) else {
        return method;
    };
    let own = Vec::from_iter(orders.iter().filter(|it| it.used(&method)).map(|it| it.goods));
    let [lowest, highest] = [own.iter().min(), own.iter().max()].map(|it| it.copied().unwrap_or_default());
    if paying_more.iter().all(|it| it.goods > highest) {
        method.max_subtotal = Money::from_decimal(highest.max(Decimal::ZERO), price.currency()).ok();
    } else if paying_more.iter().all(|it| it.goods < lowest) {
        method.min_subtotal = threshold(lowest, &paying_more);
    }
    let advice = match method.min_subtotal.or(method.max_subtotal) {
        Some(_) => "It is limited to the subtotals that had it. Check whether the limit was a weight.",
        None => "Set a weight or subtotal limit, unless shoppers may choose.",
    };
    let (name, count) = (method.name.as_deref().unwrap_or_default(), super::orders(paying_more.len()));
    let reason = format!("{count} paid more, such as {paid}, although {name} costs {price}. {advice}");
    wanted.leave_out(format!("Limits of {name} to {place}"), reason);
    method
}

/// The commonest of the present prices that few orders exceeded. `None` if no order paid.
fn usual_price(used: &[&Shipment]) -> Option<Money> {
    let paid = Vec::from_iter(used.iter().map(|it| it.price).filter(|price| !price.is_zero()));
    let paid = present(&paid, |price| price.decimal());
    let exceptions = (paid.len() / 5).max(usize::from(paid.len() >= ENOUGH));
    let covering =
        paid.iter().filter(|price| paid.iter().filter(|it| it.minor() > price.minor()).count() <= exceptions);
    covering.max_by_key(|price| (paid.iter().filter(|it| it == price).count(), price.minor())).copied()
}

/// The smallest free order above the threshold that explains most orders. `None` if they show no threshold.
fn lowest_free(orders: &[&Shipment]) -> Option<Decimal> {
    let best = |orders: &[&Shipment]| {
        let (free, paid): (Vec<&Shipment>, Vec<&Shipment>) = orders.iter().partition(|it| it.is_free());
        let gain = |lowest: Decimal| {
            let [shown, against] = [&free, &paid].map(|orders| orders.iter().filter(|it| it.goods >= lowest).count());
            (shown >= 2 && shown >= 4 * against && 2 * shown > free.len()).then(|| (shown - against, lowest))
        };
        free.iter().filter_map(|it| gain(it.goods)).max().map(|(_, lowest)| lowest)
    };
    let (lowest, latest) = (best(orders)?, &orders[..orders.len().min(LATEST)]);
    let is_raised = latest.iter().filter(|it| !it.is_free() && it.goods >= lowest).count() >= ENOUGH;
    let lowest = if is_raised { best(latest)?.max(lowest) } else { lowest };
    // Several paid orders in a row ended the threshold, whatever came before them.
    let above = Vec::from_iter(latest.iter().enumerate().filter(|(_, it)| it.goods >= lowest));
    let mut runs = above.chunk_by(|one, other| one.1.is_free() == other.1.is_free());
    match runs.find(|run| run.len() >= ENOUGH && !run[0].1.is_free()).and_then(|run| run.last()) {
        Some(&(first, _)) => best(&latest[..=first]).map(|raised| raised.max(lowest)),
        None => Some(lowest),
    }
}

/// A round amount up to 15 % below the smallest free order, and above the smaller orders that paid. `None` if it is
/// too large.
fn threshold(lowest: Decimal, orders: &[&Shipment]) -> Option<Money> {
    let (currency, lowest) = (orders[0].price.currency(), lowest.max(Decimal::ZERO));
    let paid = orders.iter().filter(|it| !it.is_free() && it.goods < lowest).map(|it| it.goods);
    let floor = paid.fold(lowest * Decimal::new(85, 2), Decimal::max);
    let steps = [10_000, 5000, 1000, 500, 100, 50, 25, 10, 5, 1].map(Decimal::from);
    let amount = steps.into_iter().map(|step| (lowest / step).floor() * step).find(|&amount| amount > floor);
    Money::from_decimal(amount.unwrap_or(lowest), currency).ok()
}

/// Why a method is not offered, however many of `all` orders used it.
fn objection(used: &[&Shipment], all: &[&Shipment]) -> Option<String> {
    let last = used[0];
    let later = all.iter().filter(|it| it.placed_at > last.placed_at).count();
    let (days, expected) = ((all[0].placed_at - last.placed_at).num_days(), later * used.len() / (all.len() - later));
    let is_code = |word: &str| {
        let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
        (4..word.len()).contains(&letters.len()) && letters.bytes().all(|byte| byte.is_ascii_uppercase())
    };
    // A carrier's service can have such a name too.
    let is_free = used.iter().all(|it| it.is_free());
    let is_main = used.len() * 2 >= all.len() && !is_free;
    if last.name.split(|c: char| !c.is_ascii_alphanumeric()).any(is_code) && !is_main {
        Some("Its name seems to contain a discount code.".to_owned())
    } else if later >= ENOUGH && RETIRED.iter().any(|&(min_days, min_uses)| days >= min_days && expected >= min_uses) {
        Some(format!("It was last used on {}.", last.placed_at.date_naive()))
    } else if !last.pickup && mentions(&last.key, LOCAL_NAMES) {
        Some("It seems to be for nearby addresses only.".to_owned())
    } else if !last.pickup && is_free && mentions(&last.key, PICKUP_NAMES) {
        Some("Its orders have a shipping address, but it seems to be a pickup.".to_owned())
    } else {
        None
    }
}

fn method_label(name: &str, place: &str) -> String {
    format!("Shipping method {name} to {place}")
}

fn threshold_label(name: &str, place: &str) -> String {
    format!("Free shipping with {name} to {place}")
}

/// Whether a country gets a listed method or threshold after all, from the `methods` of the zone that it shares.
pub fn is_offered(label: &str, country: Region, methods: &[ShippingTerms]) -> bool {
    let place = country_name(country);
    methods.iter().any(|method| {
        let name = method.name.as_deref().unwrap_or_default();
        label == method_label(name, &place) || (method.free_from.is_some() && label == threshold_label(name, &place))
    })
}

fn list(wanted: &mut Settings, label: String, used: &[&Shipment], all: usize, reason: &str) {
    let (share, price) = (share(used.len(), all), usual_price(used).unwrap_or(used[0].price));
    wanted.leave_out(label, format!("{share} used it, for {price}. {reason} Add it if you want to offer it."));
}

/// The orders of each method. The most used comes first, and then the more expensive.
fn by_use<'a>(orders: &[&'a Shipment]) -> Vec<Vec<&'a Shipment>> {
    let mut groups = Vec::from_iter(grouped(orders, |it| it.key.clone()).into_values());
    groups.sort_by_key(|used| Reverse((used.len(), used[0].price.minor())));
    groups
}

/// Whether a method's name says that it is faster than ordinary shipping.
pub fn is_fast(name: &str) -> bool {
    mentions(&name.to_lowercase(), FAST_NAMES)
}

fn mentions(key: &str, names: &[&str]) -> bool {
    names.iter().any(|name| key.contains(name))
}
