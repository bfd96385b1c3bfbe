//! Tax: rounded once per category and rate, then allocated to the lines and to shipping.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use domain::{
    AppliedRate, Charges, DiscountTarget, Money, MoneyError, Percent, PriceBreakdown, PricedLine, ReverseCharge,
    ShippingPart, TaxCategory, TaxComponent, TaxLine, TaxRegion,
};

use crate::Line;
use crate::arithmetic::{HUNDRED_PERCENT, allocate, share};
use crate::reductions::Reductions;
use crate::variants::Variant;

/// Identifies a tax group, and sorts groups by falling rate.
pub(crate) type Key<'a> =
    Option<(Reverse<Percent>, TaxCategory, Option<ReverseCharge>, &'a [TaxComponent], Option<&'a TaxRegion>, bool)>;

pub(crate) fn key(rate: Option<&AppliedRate>) -> Key<'_> {
    rate.map(|rate| {
        (
            Reverse(rate.percent),
            rate.category,
            rate.reverse_charge,
            rate.components.as_slice(),
            rate.owed_to.as_deref(),
            rate.home_vat,
        )
    })
}

/// The lines and the share of shipping that have one category and rate.
#[derive(Default)]
struct Group<'a> {
    rate: Option<&'a AppliedRate>,
    lines: Vec<usize>,
    shipping: i64,
}

/// Returns the tax on an amount in minor units. Added taxes are each rounded by themselves. Included taxes are rounded
/// together, because the price is fixed.
pub fn tax_on(base: i64, rate: Option<&AppliedRate>, tax_included: bool) -> i64 {
    let Some(rate) = rate else { return 0 };
    let whole = i64::from(rate.percent.millionths());
    match rate.components.as_slice() {
        _ if tax_included => share(base, whole, HUNDRED_PERCENT + whole),
        [] => share(base, whole, HUNDRED_PERCENT),
        taxes => taxes.iter().map(|tax| share(base, tax.percent.millionths().into(), HUNDRED_PERCENT)).sum(),
    }
}

/// Returns the gross shipping cost that leaves `net` once it is split among the shipped variants' rates. It ignores
/// discounts, so that shipping does not depend on how they are spread.
pub(crate) fn gross_shipping(net: i64, variants: &[Variant<'_>]) -> i64 {
    const SCALE: i64 = HUNDRED_PERCENT * HUNDRED_PERCENT * HUNDRED_PERCENT;
    let shipped = || variants.iter().filter(|variant| variant.line.requires_shipping);
    let net_amount = |variant: &Variant<'_>| {
        let gross = variant.line.unit_price.minor() * i64::from(variant.quantity);
        gross - tax_on(gross, variant.line.rate.as_ref(), true)
    };
    let mut weights = Vec::from_iter(shipped().map(net_amount));
    if weights.iter().all(|weight| *weight == 0) {
        weights = shipped().map(|variant| i64::from(variant.quantity)).collect();
    }
    let net_part = |(variant, weight): (&Variant<'_>, i64)| {
        let rate = variant.line.shipping_rate.as_ref().or(variant.line.rate.as_ref());
        weight * (SCALE / (HUNDRED_PERCENT + rate.map_or(0, |rate| i64::from(rate.percent.millionths()))))
    };
    match shipped().zip(allocate(HUNDRED_PERCENT, &weights)).map(net_part).sum::<i64>() {
        0 => net,
        net_share => share(net, SCALE, net_share),
    }
}

/// Groups the lines, and splits shipping among the groups by the net amounts of their shipped lines, or by quantity
/// if those are all 0.
fn groups<'a>(lines: &'a [Line], amounts: &Reductions, tax_included: bool) -> BTreeMap<Key<'a>, Group<'a>> {
    let shipping_rate = |at: usize| lines[at].shipping_rate.as_ref().or(lines[at].rate.as_ref());
    let mut groups: BTreeMap<Key<'a>, Group<'a>> = BTreeMap::new();
    let mut shares: BTreeMap<(Key<'a>, Key<'a>), Vec<usize>> = BTreeMap::new();
    for (at, line) in lines.iter().enumerate() {
        let rate = line.rate.as_ref();
        groups.entry(key(rate)).or_insert_with(|| Group { rate, ..Group::default() }).lines.push(at);
        if line.requires_shipping {
            shares.entry((key(rate), key(shipping_rate(at)))).or_default().push(at);
        }
    }
    let net = |members: &Vec<usize>| {
        let goods: i64 = members.iter().map(|at| amounts.left[*at]).sum();
        if tax_included { goods - tax_on(goods, lines[members[0]].rate.as_ref(), true) } else { goods }
    };
    let mut weights: Vec<i64> = shares.values().map(net).collect();
    if weights.iter().all(|weight| *weight == 0) {
        let units = |members: &Vec<usize>| members.iter().map(|at| i64::from(lines[*at].quantity)).sum::<i64>();
        weights = shares.values().map(units).collect();
    }
    for (members, part) in shares.values().zip(allocate(amounts.shipping, &weights)).filter(|(_, part)| *part > 0) {
        let rate = shipping_rate(members[0]);
        groups.entry(key(rate)).or_insert_with(|| Group { rate, ..Group::default() }).shipping += part;
    }
    groups
}

/// Computes the tax on the discounted amounts, and builds the breakdown without its shipping method.
pub fn finish(lines: &[Line], amounts: Reductions, tax_included: bool) -> Result<PriceBreakdown, MoneyError> {
    finish_with(lines, amounts, tax_included, |base, rate| tax_on(base, rate, tax_included))
}

/// Like [`finish`], with `tax_of` giving the tax on each group's base.
pub fn finish_with(
    lines: &[Line],
    amounts: Reductions,
    tax_included: bool,
    tax_of: impl Fn(i64, Option<&AppliedRate>) -> i64,
) -> Result<PriceBreakdown, MoneyError> {
    let money = |minor| Money::from_minor(minor, amounts.currency);
    let added = |tax| if tax_included { 0 } else { tax };
    let (mut line_taxes, mut tax_lines, mut shipping_parts) = (vec![0; lines.len()], Vec::new(), Vec::new());
    let mut all_tax = 0;
    for Group { rate, lines: members, shipping } in groups(lines, &amounts, tax_included).into_values() {
        let apart = if amounts.rounds_shipping_tax { shipping } else { 0 };
        let parts: Vec<i64> = members.iter().map(|at| amounts.left[*at]).chain([shipping - apart]).collect();
        let base = parts.iter().sum::<i64>() + apart;
        let mut tax = tax_of(base - apart, rate);
        let mut taxes = allocate(tax, &parts);
        if apart > 0 {
            taxes[members.len()] = tax_of(apart, rate);
            tax += taxes[members.len()];
        }
        members.iter().zip(&taxes).for_each(|(at, tax)| line_taxes[*at] = *tax);
        if shipping > 0 {
            let tax = taxes[members.len()];
            shipping_parts.push(ShippingPart {
                rate: rate.cloned(),
                gross: money(shipping + added(tax))?,
                tax: money(tax)?,
            });
        }
        if let Some(rate) = rate {
            tax_lines.push(TaxLine { rate: rate.clone(), net: money(base + added(tax) - tax)?, amount: money(tax)? });
        }
        all_tax += tax;
    }
    let priced = |(at, line): (usize, &Line)| {
        Ok(PricedLine {
            discount: money(amounts.original[at] - amounts.left[at])?,
            gross: money(amounts.left[at] + added(line_taxes[at]))?,
            tax: money(line_taxes[at])?,
            rate: line.rate.clone(),
            shipping_rate: line.shipping_rate.clone(),
            tax_class: line.tax_class.clone(),
            needs_no_shipping: !line.requires_shipping,
        })
    };
    let (items_total, subtotal): (i64, i64) = (amounts.original.iter().sum(), amounts.left.iter().sum());
    let off_shipping = amounts.applied.iter().filter(|discount| discount.target == DiscountTarget::Shipping);
    Ok(PriceBreakdown {
        tax_included,
        lines: lines.iter().enumerate().map(priced).collect::<Result<_, MoneyError>>()?,
        shipping_method: None,
        shipping_parts,
        tax_lines,
        items_total: money(items_total)?,
        discount_total: money(items_total - subtotal)?,
        subtotal: money(subtotal)?,
        shipping_discount: money(off_shipping.map(|discount| discount.amount.minor()).sum())?,
        charges: Charges {
            shipping_total: money(amounts.shipping)?,
            tax_total: money(added(all_tax))?,
            included_tax: money(all_tax - added(all_tax))?,
        },
        total: money(subtotal + amounts.shipping + added(all_tax))?,
        discounts: amounts.applied,
    })
}
