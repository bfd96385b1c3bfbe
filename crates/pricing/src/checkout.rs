//! The breakdown in a checkout's snapshot: storing it, reading it, and lowering it if a price has fallen.

use domain::{
    AppliedDiscount, AppliedRate, Charges, DiscountValue, Money, MoneyError, OrderLine, Percent, PriceBreakdown,
    PricedLine, ProductPrice, TaxRate,
};
use events::CartCheckoutInitiated;

use crate::arithmetic::share;
use crate::gross_prices::{consumer_lines, restate};
use crate::reductions::{Discounting, Reductions};
use crate::variants::variants;
use crate::{BuyXGetY, Discount, Line, Selection, tax};

/// Writes a breakdown into a checkout, whose `lines` and `tax_rate` are set. Its `charges` are replaced unless they are
/// `None`, which marks a shop without shipping zones.
///
/// The breakdown is left out if [`breakdown_of`] can derive it from the other fields. So a shop without discounts, tax
/// classes and shipping methods publishes nothing that an older process would drop.
pub fn attach(checkout: &mut CartCheckoutInitiated, breakdown: PriceBreakdown) -> Result<(), MoneyError> {
    checkout.total = breakdown.total;
    checkout.charges = checkout.charges.and(Some(breakdown.charges));
    for (line, priced) in checkout.lines.iter_mut().zip(&breakdown.lines) {
        line.discount = Some(priced.discount).filter(|discount| !discount.is_zero());
    }
    let is_plain = breakdown.discounts.is_empty() && derive(checkout)? == breakdown;
    checkout.breakdown = (!is_plain).then(|| Box::new(breakdown));
    Ok(())
}

/// Returns the breakdown of any checkout. If it has none, its tax is allocated to its lines and shipping.
pub fn breakdown_of(checkout: &CartCheckoutInitiated) -> Result<PriceBreakdown, MoneyError> {
    checkout.breakdown.as_deref().cloned().map_or_else(|| derive(checkout), Ok)
}

/// Returns the discounts that a checkout got, without their conditions. They take the same amounts off the same lines.
pub fn agreed_discounts(checkout: &CartCheckoutInitiated) -> Vec<Discount> {
    let listed = consumer_lines(checkout);
    let product_at = |at: &u32| Some(checkout.lines.get(usize::try_from(*at).ok()?)?.product_id);
    let agreed = |(applied, priority): (&AppliedDiscount, i32)| Discount {
        id: applied.id,
        name: applied.name.clone(),
        code: applied.code.clone(),
        app: applied.app.clone(),
        target: applied.target,
        value: applied
            .percent
            .map_or(DiscountValue::Amount(scaled(applied, &checkout.lines, &listed)), DiscountValue::Percent),
        priority,
        combinable: true,
        selection: (!applied.lines.is_empty()).then(|| Selection {
            product_ids: applied.lines.iter().filter_map(product_at).collect(),
            ..Selection::default()
        }),
        min_subtotal: None,
        min_quantity: None,
        exclude_sale_items: false,
        buy_x_get_y: BuyXGetY::agreed(&applied.discounted_units),
        country_codes: Vec::new(),
    };
    checkout.breakdown.iter().flat_map(|breakdown| &breakdown.discounts).zip(0..).map(agreed).collect()
}

fn derive(checkout: &CartCheckoutInitiated) -> Result<PriceBreakdown, MoneyError> {
    from_charges(&checkout.lines, checkout.due(), checkout.tax_rate)
}

/// Builds the breakdown of lines with at most one tax rate and no discounts. The stated tax is kept, and allocated.
pub fn from_charges(
    lines: &[OrderLine],
    due: Charges,
    tax_rate: Option<TaxRate>,
) -> Result<PriceBreakdown, MoneyError> {
    let rate = tax_rate.and_then(|rate| Percent::from_thousandths(rate.thousandths)).map(AppliedRate::plain);
    let lines: Vec<Line> = lines.iter().map(|line| Line { rate: rate.clone(), ..untaxed(line) }).collect();
    let amounts =
        Reductions { shipping: due.shipping_total.minor(), ..Reductions::new(due.shipping_total.currency(), &lines)? };
    let tax_included = tax_rate.map_or(!due.included_tax.is_zero(), |rate| rate.included);
    tax::finish_with(&lines, amounts, tax_included, |_, _| due.tax_total.minor() + due.included_tax.minor())
}

fn untaxed(line: &OrderLine) -> Line {
    Line {
        product_id: line.product_id,
        group_id: None,
        category_ids: Vec::new(),
        on_sale: false,
        priced_by_staff: false,
        unit_price: line.unit_price,
        quantity: line.quantity,
        weight_grams: 0,
        requires_shipping: true,
        tax_class: None,
        rate: None,
        shipping_rate: None,
    }
}

/// Returns the checkout with those of the catalogue's `prices` that are lower than its own.
///
/// Discounts, tax rates and the shipping cost stay as agreed, even if the cart now misses a minimum. The total never
/// rises: if it would, because more of the shipping is now taxed, the checkout is returned unchanged.
pub fn with_lower_prices(
    agreed: &CartCheckoutInitiated,
    prices: &[ProductPrice],
) -> Result<CartCheckoutInitiated, MoneyError> {
    let mut lowered = agreed.clone();
    for line in &mut lowered.lines {
        let current = prices.iter().find(|price| price.product_id == line.product_id).and_then(|it| it.of_line(line));
        let gross = lowered.vat.gross_prices.iter_mut().find(|gross| gross.line_key() == line.line_key());
        let listed = gross.as_ref().map_or(line.unit_price, |gross| gross.unit_price);
        let Some(lower) = current.filter(|(price, _)| (0..listed.minor()).contains(&price.minor())) else { continue };
        (line.unit_price, line.inputs) = lower;
        if let Some(gross) = gross {
            gross.unit_price = line.unit_price;
            restate(line, gross, agreed.units_of(line.product_id));
        }
    }
    if lowered.lines == agreed.lines {
        return Ok(lowered);
    }
    let mut terms = breakdown_of(agreed)?;
    for discount in terms.discounts.iter_mut().filter(|discount| !discount.discounted_units.is_empty()) {
        discount.amount = scaled(discount, &agreed.lines, &lowered.lines);
    }
    let breakdown = on_agreed_terms(&lowered.lines, terms)?;
    if breakdown.total.minor() > agreed.total.minor() {
        return Ok(agreed.clone());
    }
    attach(&mut lowered, breakdown)?;
    lowered.leave_minimum_charge();
    Ok(lowered)
}

/// Prices `lines` with the discounts, rates and shipping of an earlier breakdown.
pub(crate) fn on_agreed_terms(lines: &[OrderLine], agreed: PriceBreakdown) -> Result<PriceBreakdown, MoneyError> {
    let taxed = |(line, priced): (&OrderLine, PricedLine)| Line {
        requires_shipping: !priced.needs_no_shipping,
        tax_class: priced.tax_class,
        rate: priced.rate,
        shipping_rate: priced.shipping_rate,
        ..untaxed(line)
    };
    let lines: Vec<Line> = lines.iter().zip(agreed.lines).map(taxed).collect();
    let (currency, due) = (agreed.total.currency(), agreed.charges);
    let variants = variants(&lines, &agreed.discounts);
    let mut cart = Discounting::new(currency, &lines, &variants)?;
    for discount in agreed.discounts {
        cart.repeat(discount)?;
    }
    let amounts = Reductions { shipping: due.shipping_total.minor(), ..cart.finish() };
    let breakdown = if agreed.tax_lines.is_empty() {
        // No rate was recorded, so any tax falls in proportion.
        let before = (agreed.subtotal.minor() + due.shipping_total.minor()).max(1);
        let tax = due.tax_total.minor() + due.included_tax.minor();
        tax::finish_with(&lines, amounts, agreed.tax_included, |base, _| share(tax, base.min(before), before))?
    } else {
        tax::finish(&lines, amounts, agreed.tax_included)?
    };
    Ok(PriceBreakdown { shipping_method: agreed.shipping_method, ..breakdown })
}

/// Scales a discount's amount as the prices of its lines change.
pub(crate) fn scaled(discount: &AppliedDiscount, from: &[OrderLine], to: &[OrderLine]) -> Money {
    let units = |line: &OrderLine, at: u32| match discount.discounted_units.get(at as usize) {
        Some(units) => *units,
        None if discount.lines.is_empty() || discount.lines.contains(&at) => line.quantity,
        None => 0,
    };
    let sum = |lines: &[OrderLine]| -> i64 {
        lines.iter().zip(0..).map(|(line, at)| line.unit_price.minor() * i64::from(units(line, at))).sum()
    };
    let amount = discount.amount;
    match sum(from) {
        0 => amount,
        before => Money::from_minor(share(amount.minor(), sum(to), before), amount.currency()).unwrap_or(amount),
    }
}
