//! Compares an old order with its trial prices, and finds the cause of a difference.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

use cart_client::trials::{Trial, TrialLine, TrialPrice};
use catalogue_files::{PastSale, PastSaleLine};
use domain::{AppliedRate, Money, Percent};
use products_client::Product;
use products_client::imports::{DifferenceCause, MoveDifference, MoveProof};
use rust_decimal::Decimal;

use super::offers::{Offer, net_shipping};

/// The shop's variants, by SKU and by their ids in WooCommerce.
#[derive(Debug, Default)]
pub struct Variants {
    pub by_sku: HashMap<String, Product>,
    pub by_source: HashMap<String, Product>,
}

/// Whether cart accepts the sale as a trial.
pub fn is_priceable(sale: &PastSale) -> bool {
    service::validate(&trial(sale, &Variants::default())).is_ok()
}

pub fn trial(sale: &PastSale, variants: &Variants) -> Trial {
    let line = |line: &PastSaleLine| {
        let by_source = || variants.by_source.get(line.source_ids.iter().flatten().last()?);
        let variant = line.sku.as_ref().and_then(|sku| variants.by_sku.get(sku)).or_else(by_source);
        TrialLine {
            unit_price: line.unit_price,
            quantity: line.quantity.cast_signed(),
            discount: line.discount,
            tax_class: variant.map_or(&line.tax_class, |it| &it.tax_class).clone(),
            shipping_class: variant.and_then(|it| it.shipping_class.clone()),
            weight_grams: variant.and_then(|it| u32::try_from(it.weight_grams?).ok()),
            requires_shipping: variant.map_or(line.requires_shipping, |it| it.requires_shipping),
        }
    };
    Trial {
        place: sale.place.clone(),
        billing: sale.billing.clone(),
        lines: sale.lines.iter().map(line).collect(),
        discount: Some(sale.discount),
        waives_shipping: sale.waives_shipping,
    }
}

/// The minor units by which totals can differ, because shops round per unit, per line or per order.
pub fn rounding_slack(sale: &PastSale) -> i64 {
    sale.lines.iter().map(|line| i64::from(line.quantity)).sum::<i64>().min(10) + 1
}

/// Whether a sale's amounts give its total. Those of an edited order may not, and no setting could reproduce it.
pub fn adds_up(sale: &PastSale) -> bool {
    // WooCommerce's unit prices are those of the catalogue, so its orders are checked when they are read.
    if sale.lines.iter().any(|line| line.taxed.is_some()) {
        return true;
    }
    let added_tax = if sale.tax_included { Decimal::ZERO } else { sale.tax.decimal() };
    let excess = sale.goods() + sale.shipping.decimal() + added_tax - sale.total.decimal();
    excess.abs() <= Decimal::new(rounding_slack(sale), sale.total.currency().digits())
}

/// Compares each sale with its trial prices. Sales come newest first, so the first of a group is its example.
pub fn compare(sales: &[PastSale], prices: &[Vec<TrialPrice>]) -> MoveProof {
    let all = Vec::from_iter(sales.iter().zip(prices).map(|(sale, prices)| Offer::new(sale, prices)));
    let mut proof = MoveProof::default();
    for offer in &all {
        let found = match difference(offer) {
            minor @ (None | Some((DifferenceCause::Rounding, ..))) => new_delivery(offer, &all).or(minor),
            major => major,
        };
        proof.order_count += 1;
        match found {
            Some(found) => add(&mut proof.differences, offer.sale, found),
            None => proof.same_count += 1,
        }
    }
    proof.differences.sort_by_key(|it| (it.country_code.is_none(), Reverse(it.order_count)));
    proof
}

/// The cause, the setting at fault, and the amounts before and after.
type Difference = (DifferenceCause, Option<String>, Money, Option<Money>);

fn add(groups: &mut Vec<MoveDifference>, sale: &PastSale, (cause, setting, was, would_be): Difference) {
    let country_code = (cause != DifferenceCause::Rounding).then(|| sale.place.country_code.to_string());
    let country = country_code.as_deref().filter(|code| ["US", "CA"].contains(code)).and_then(addresses::country);
    let region = country.zip(sale.place.region_code.as_deref()).and_then(|(country, text)| country.region(text));
    let region_name = region.map(|region| region.name.to_owned());
    // Each state has its own tax, but shares the shipping methods of its country.
    let is_alike = |it: &MoveDifference| {
        (it.cause, &it.country_code, &it.setting) == (cause, &country_code, &setting)
            && (cause != DifferenceCause::Tax || it.region_name == region_name)
    };
    if let Some(group) = groups.iter_mut().find(|it| is_alike(it)) {
        group.order_count += 1;
        if group.region_name != region_name {
            group.region_name = None;
        }
    } else {
        let order_number = Some(sale.number.clone());
        groups.push(MoveDifference {
            cause,
            country_code,
            region_name,
            setting,
            order_count: 1,
            order_number,
            was,
            would_be,
        });
    }
}

fn new_delivery(offer: &Offer<'_>, all: &[Offer<'_>]) -> Option<Difference> {
    let price = offer.new_delivery(all)?;
    let cause = if offer.sale.pickup { DifferenceCause::Pickup } else { DifferenceCause::CheaperMethod };
    Some((cause, price.method.clone(), offer.sale.shipping, Some(offer.shipping(price))))
}

/// How the price with the buyer's own method differs.
fn difference(offer: &Offer<'_>) -> Option<Difference> {
    use DifferenceCause::{NotServed, Rounding, Shipping, Tax, Total};
    let (sale, slack) = (offer.sale, rounding_slack(offer.sale));
    let Some(price) = offer.chosen else { return Some((NotServed, offer.method(), sale.total, None)) };
    let is_near = |one: Money, other: Money| (one.minor() - other.minor()).abs() <= slack;
    let rates = || sale.lines.iter().zip(&price.rates);
    let wrong_rates = rates().filter(|(line, rate)| line.taxed.is_some_and(|taxed| !gives(rate.as_ref(), taxed)));
    // Where the shops differ in tax, one price of shipping can be gross in the first and net in the second.
    let has_same_shipping =
        [price.shipping, net_shipping(price)].iter().any(|it| (it.minor() - sale.shipping.minor()).abs() <= 1);
    let (with_tax, tax, without_tax) =
        if sale.tax_included { (price.total, price.tax, sale.total) } else { (sale.total, sale.tax, price.total) };
    let is_other_mode = sale.tax.minor().min(price.tax.minor()) > slack
        && (with_tax.minor() - tax.minor() - without_tax.minor()).abs() <= slack;
    let has_other_tax = !is_near(price.tax, sale.tax);
    let other_tax = || (Tax, named(price.rates.iter()), sale.tax, Some(price.tax));
    Some(match named(wrong_rates.map(|(_, rate)| rate)) {
        Some(rates) => (Tax, Some(rates), sale.tax, Some(price.tax)),
        None if price.total == sale.total && !has_other_tax => return None,
        None if has_same_shipping && has_other_tax && sale.tax.is_zero() => other_tax(),
        None if has_same_shipping && is_other_mode => (Total, None, sale.total, Some(price.total)),
        None if offer.saving(price).abs() > 1 => (Shipping, offer.method(), sale.shipping, Some(offer.shipping(price))),
        None if is_near(price.total, sale.total) && !has_other_tax => (Rounding, None, sale.total, Some(price.total)),
        None if has_other_tax && sale.lines.iter().all(|line| line.taxed.is_none()) => other_tax(),
        None => (Total, None, sale.total, Some(price.total)),
    })
}

/// Whether a rate gives a line's tax. Each of its taxes may have been rounded.
fn gives(rate: Option<&AppliedRate>, (net, tax): (Money, Money)) -> bool {
    let (percent, taxes) = rate.map_or((Percent::ZERO, 1), |rate| (rate.percent, rate.components.len().max(1)));
    (Decimal::from(net.minor()) * percent.decimal() / Decimal::ONE_HUNDRED - Decimal::from(tax.minor())).abs()
        <= Decimal::from(taxes)
}

/// Names rates, such as `VAT 20 %`; `None` if there are none.
fn named<'a>(rates: impl Iterator<Item = &'a Option<AppliedRate>>) -> Option<String> {
    let name = |rate: &Option<AppliedRate>| match rate {
        Some(AppliedRate { name: Some(name), percent, .. }) => format!("{name} {percent} %"),
        rate => format!("{} %", rate.as_ref().map_or(Percent::ZERO, |rate| rate.percent)),
    };
    let names = Vec::from_iter(BTreeSet::from_iter(rates.map(name)));
    (!names.is_empty()).then(|| names.join(", "))
}
