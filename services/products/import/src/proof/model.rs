//! Compares an old order with its trial prices, and finds the cause of a difference.

use std::collections::{BTreeSet, HashMap};

use cart_client::trials::{Trial, TrialLine, TrialPrice};
use catalogue_files::{PastSale, PastSaleLine};
use events::{AppliedRate, Money, Percent};
use products_client::Product;
use products_client::imports::{DifferenceCause, MoveDifference, MoveProof};
use rust_decimal::Decimal;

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

/// Counts a sale. Sales come newest first, so the first of a group is its example.
pub fn add(proof: &mut MoveProof, sale: &PastSale, prices: &[TrialPrice]) {
    proof.order_count += 1;
    let Some((cause, setting, was, would_be)) = difference(sale, prices) else { return proof.same_count += 1 };
    let country_code = (cause != DifferenceCause::Rounding).then(|| sale.place.country_code.to_string());
    match proof
        .differences
        .iter_mut()
        .find(|it| (it.cause, &it.country_code, &it.setting) == (cause, &country_code, &setting))
    {
        Some(group) => group.order_count += 1,
        None => {
            let order_number = Some(sale.number.clone());
            proof.differences.push(MoveDifference {
                cause,
                country_code,
                setting,
                order_count: 1,
                order_number,
                was,
                would_be,
            });
        }
    }
}

/// The cause, the setting at fault, and the amounts before and after.
fn difference(
    sale: &PastSale,
    prices: &[TrialPrice],
) -> Option<(DifferenceCause, Option<String>, Money, Option<Money>)> {
    use DifferenceCause::{NotServed, Rounding, Shipping, Tax, Total};
    let is_named = |price: &&TrialPrice| {
        price
            .method
            .as_ref()
            .zip(sale.method.as_ref())
            .is_some_and(|(own, old)| own.to_lowercase() == old.to_lowercase())
    };
    // The merchant may have given the method another name.
    let chosen =
        prices.iter().find(is_named).or(prices.iter().find(|price| price.total == sale.total)).or(prices.first());
    let Some(price) = chosen else { return Some((NotServed, None, sale.total, None)) };
    // Shops round per unit, per line or per order.
    let slack: i64 = sale.lines.iter().map(|line| i64::from(line.quantity)).sum::<i64>().min(10) + 1;
    let is_near = |one: Money, other: Money| (one.minor() - other.minor()).abs() <= slack;
    let rates = || sale.lines.iter().zip(&price.rates);
    let wrong_rates = rates().filter(|(line, rate)| line.taxed.is_some_and(|taxed| !gives(rate.as_ref(), taxed)));
    let shipping = if sale.tax_included { price.shipping } else { price.shipping.minus(price.shipping_tax).ok()? };
    Some(match named(wrong_rates.map(|(_, rate)| rate)) {
        Some(rates) => (Tax, Some(rates), sale.tax, Some(price.tax)),
        None if price.total == sale.total && is_near(price.tax, sale.tax) => return None,
        None if (shipping.minor() - sale.shipping.minor()).abs() > 1 => {
            (Shipping, price.method.clone(), sale.shipping, Some(shipping))
        }
        None if is_near(price.total, sale.total) && is_near(price.tax, sale.tax) => {
            (Rounding, None, sale.total, Some(price.total))
        }
        None if !is_near(price.tax, sale.tax) && sale.lines.iter().all(|line| line.taxed.is_none()) => {
            (Tax, named(price.rates.iter()), sale.tax, Some(price.tax))
        }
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
