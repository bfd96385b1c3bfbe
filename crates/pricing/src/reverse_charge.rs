//! Reverse charge: the price for a business that accounts for the VAT itself.

use domain::{
    AppliedRate, Money, MoneyError, OrderLine, Percent, PriceBreakdown, ReverseCharge, ShippingPart, TaxCategory,
};

use crate::arithmetic::{HUNDRED_PERCENT, share};
use crate::checkout::{on_agreed_terms, scaled};

/// Returns a price without its included tax.
pub fn net_price(gross: Money, percent: Percent) -> Money {
    let rate = i64::from(percent.millionths());
    let net = gross.minor() - share(gross.minor(), rate, HUNDRED_PERCENT + rate);
    Money::from_minor(net, gross.currency()).expect("at most the gross price")
}

/// Both kinds of supply.
pub const ALL: &[ReverseCharge] = &[ReverseCharge::Goods, ReverseCharge::Services];

/// Returns a line's rate under reverse charge. A line that is exempt for another reason keeps that reason.
fn reversed(rate: &AppliedRate, kind: ReverseCharge) -> AppliedRate {
    match rate.category {
        TaxCategory::Exempt => rate.clone(),
        TaxCategory::Standard | TaxCategory::Zero | TaxCategory::Export => AppliedRate {
            category: TaxCategory::Exempt,
            reverse_charge: Some(kind),
            owed_to: rate.owed_to.clone(),
            ..AppliedRate::plain(Percent::ZERO)
        },
    }
}

/// Restates a consumer's price without the VAT on these `kinds` of supply, so that the same discounts and thresholds
/// apply. If prices include tax, it is removed from the unit prices, from shipping and from fixed discounts.
pub fn apply(
    lines: &[OrderLine],
    mut price: PriceBreakdown,
    kinds: &[ReverseCharge],
) -> Result<PriceBreakdown, MoneyError> {
    let mut net = lines.to_vec();
    for (line, priced) in net.iter_mut().zip(&mut price.lines) {
        let kind = if priced.needs_no_shipping { ReverseCharge::Services } else { ReverseCharge::Goods };
        let Some(rate) = priced.rate.as_ref().filter(|_| kinds.contains(&kind)) else { continue };
        if price.tax_included {
            line.unit_price = net_price(line.unit_price, rate.percent);
        }
        (priced.rate, priced.shipping_rate) = (Some(reversed(rate, kind)), None);
    }
    for discount in &mut price.discounts {
        discount.amount = scaled(discount, lines, &net);
    }
    if price.tax_included && kinds.contains(&ReverseCharge::Goods) {
        // A part's stored tax is allocated, so it can differ by a cent with the way the goods are split into lines.
        let net_part =
            |part: &ShippingPart| part.rate.as_ref().map_or(part.gross, |rate| net_price(part.gross, rate.percent));
        let shipping = price.shipping_parts.iter().map(|part| net_part(part).minor()).sum();
        price.charges.shipping_total = Money::from_minor(shipping, price.total.currency())?;
    }
    price.tax_included &= kinds != ALL;
    on_agreed_terms(&net, price)
}
