//! Proposes zones and tax rates from a shop's orders, because Shopify exports neither.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use cart_client::shipping::ShippingTerms;
use cart_client::taxes::SetTaxRate;
use cart_client::{Rate, ShippingTax};
use catalogue_files::PastSale;
use events::{Money, Percent, ZERO_TAX_CLASS};
use rust_decimal::{Decimal, RoundingStrategy};

use super::model::{Settings, Tariff, TaxRule, Zone, plain_method, zone_rate};

/// The countries in which tax depends on the state or province.
const REGIONAL: [&str; 2] = ["US", "CA"];
const MAX_METHODS: usize = 5;

/// Proposes the terms that explain most of these sales, which come newest first. `home` is the seller's country.
pub fn propose(sales: &[PastSale], home: &str) -> Settings {
    let mut wanted = Settings { format: "Shopify".to_owned(), ..Settings::default() };
    let Some(currency) = commonest(sales.iter().map(|sale| sale.total.currency())) else {
        wanted.notices.push("There are no imported orders with an address to propose zones from.".to_owned());
        return wanted;
    };
    let sales = Vec::from_iter(sales.iter().filter(|sale| sale.total.currency() == currency));
    let includes_tax =
        |sales: &[&PastSale]| commonest(sales.iter().filter(|it| !it.tax.is_zero()).map(|it| it.tax_included));
    let (mut zones, mut rates) = (Vec::<Zone>::new(), Vec::new());
    for (country, orders) in grouped(&sales, |sale| sale.place.country_code.to_string()) {
        let region = |sale: &PastSale| sale.place.region_code.clone().filter(|_| REGIONAL.contains(&country.as_str()));
        for (region_code, orders) in grouped(&orders, region) {
            let Some((percent, taxes_shipping)) =
                tax(&orders).filter(|_| region_code.is_some() || !REGIONAL.contains(&country.as_str()))
            else {
                continue;
            };
            let rate = SetTaxRate {
                country_code: Some(country.clone()),
                region_code,
                taxes_shipping: Some(taxes_shipping),
                ..SetTaxRate::new(percent)
            };
            rates.push(TaxRule { rate, is_compound: false });
        }
        let mut methods = methods(&orders);
        methods.extend(methods.is_empty().then(|| plain_method(None, Money::zero(currency))));
        let rate = Rate {
            tax_included: includes_tax(&orders).or(includes_tax(&sales)).unwrap_or(false),
            shipping_tax: Some(ShippingTax::HighestRate),
            ..zone_rate(&methods[0], home, [&country].into_iter())
        };
        let name = addresses::country(&country).map_or(country.as_str(), |it| it.name);
        match zones.iter_mut().find(|zone| zone.methods == methods && zone.rate == rate) {
            Some(zone) => {
                zone.name = format!("{}, {name}", zone.name);
                zone.countries.push(orders[0].place.country_code);
            }
            None => {
                zones.push(Zone { name: name.to_owned(), countries: vec![orders[0].place.country_code], rate, methods })
            }
        }
    }
    wanted.notices.push(format!(
        "These zones and rates explain most of the latest {} orders. The shop will ship only to their countries, so add any others.",
        sales.len()
    ));
    Settings { tariff: Some(Tariff { currency, zones, rates }), ..wanted }
}

/// The rate that gives the tax of most orders, and whether it applies to shipping. `None` if most are untaxed.
fn tax(orders: &[&PastSale]) -> Option<(Percent, bool)> {
    let fraction = |sale: &PastSale, taxes_shipping: bool| {
        let untaxed = sum(sale, |line| line.tax_class.as_deref() == Some(ZERO_TAX_CLASS));
        let share = (sum(sale, |_| true) - untaxed).checked_div(sum(sale, |_| true)).unwrap_or_default();
        let base = goods(sale) * share + if taxes_shipping { sale.shipping.decimal() } else { Decimal::ZERO };
        (base - if sale.tax_included { sale.tax.decimal() } else { Decimal::ZERO }) / Decimal::ONE_HUNDRED
    };
    let explains = |sale: &PastSale, (percent, taxes_shipping): (Decimal, bool)| {
        (fraction(sale, taxes_shipping) * percent - sale.tax.decimal()).abs()
            <= Decimal::new(1, sale.tax.currency().digits())
    };
    let mut candidates = Vec::new();
    for (sale, taxes_shipping) in orders.iter().take(50).flat_map(|sale| [(sale, true), (sale, false)]) {
        let exact = sale.tax.decimal().checked_div(fraction(sale, taxes_shipping));
        candidates.extend(
            exact
                .into_iter()
                .flat_map(|exact| (0..=3).map(move |digits| (exact.round_dp(digits).normalize(), taxes_shipping))),
        );
    }
    let rank = |&candidate: &(Decimal, bool)| {
        (Reverse(orders.iter().filter(|sale| explains(sale, candidate)).count()), candidate.0.scale())
    };
    let (percent, taxes_shipping) = candidates.into_iter().min_by_key(rank)?;
    Percent::from_decimal(percent).filter(|percent| *percent != Percent::ZERO).map(|percent| (percent, taxes_shipping))
}

/// The most used methods, each at its usual price. Orders that it shipped for free show its threshold.
fn methods(orders: &[&PastSale]) -> Vec<ShippingTerms> {
    let shipped = Vec::from_iter(orders.iter().copied().filter(|sale| !sale.waives_shipping));
    let mut by_name =
        Vec::from_iter(grouped(&shipped, |sale| sale.method.clone().unwrap_or_else(|| "Shipping".to_owned())));
    by_name.sort_by_key(|(_, orders)| Reverse(orders.len()));
    let method = |(name, used): (String, Vec<&PastSale>)| {
        let (free, paid): (Vec<&PastSale>, Vec<_>) = used.iter().partition(|sale| sale.shipping.is_zero());
        let price = commonest(paid.iter().map(|sale| sale.shipping)).unwrap_or(used[0].shipping);
        let rivals = if paid.is_empty() {
            Vec::from_iter(shipped.iter().copied().filter(|it| !it.shipping.is_zero()))
        } else {
            paid
        };
        let threshold = free.iter().map(|sale| goods(sale)).min().and_then(|lowest| {
            let below = rivals.iter().map(|sale| goods(sale)).filter(|&goods| goods < lowest).max()?;
            let round = [100, 50, 25, 10, 5, 1].map(Decimal::from).map(|step| (lowest / step).floor() * step);
            let amount = round.into_iter().find(|&amount| amount > below).unwrap_or(lowest);
            Money::from_decimal(
                amount.round_dp_with_strategy(price.currency().digits(), RoundingStrategy::ToZero),
                price.currency(),
            )
            .ok()
        });
        let (min_subtotal, free_from) = if price.is_zero() { (threshold, None) } else { (None, threshold) };
        ShippingTerms { min_subtotal, free_from, ..plain_method(Some(&name), price) }
    };
    let mut methods = Vec::from_iter(by_name.into_iter().take(MAX_METHODS).map(method));
    methods.sort_by_key(|method| method.min_subtotal.is_some());
    methods
}

fn sum(sale: &PastSale, counts: impl Fn(&catalogue_files::PastSaleLine) -> bool) -> Decimal {
    sale.lines
        .iter()
        .filter(|line| counts(line))
        .map(|line| line.unit_price.decimal() * Decimal::from(line.quantity))
        .sum()
}

/// The subtotal after discounts.
fn goods(sale: &PastSale) -> Decimal {
    sum(sale, |_| true) - sale.discount.decimal()
}

fn grouped<'a, K: Ord>(sales: &[&'a PastSale], key: impl Fn(&PastSale) -> K) -> BTreeMap<K, Vec<&'a PastSale>> {
    let mut groups = BTreeMap::<K, Vec<&PastSale>>::new();
    sales.iter().for_each(|sale| groups.entry(key(sale)).or_default().push(sale));
    groups
}

/// Of equally common values, the first wins.
fn commonest<T: PartialEq + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let values = Vec::from_iter(values);
    values.iter().copied().min_by_key(|value| Reverse(values.iter().filter(|other| *other == value).count()))
}
