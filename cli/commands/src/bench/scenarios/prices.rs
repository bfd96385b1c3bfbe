//! `pricing` scenario: times `pricing::price` in this process, for one large cart with many automatic discounts.

use std::time::{Duration, Instant};

use domain::{AppliedRate, Currency, DiscountId, DiscountTarget, DiscountValue, Money, Percent, ProductId};
use pricing::{Basket, Discount, Line, ShippingMethod, ShippingTax};

use super::loops::Used;
use super::outcome::{Outcome, setup_failed};
use crate::bench::connection::{Failure, failed};
use crate::bench::shop::Shop;
use crate::error::Result;

const LINES: u32 = 100;
/// The baseline has this many times fewer discounts.
const FACTOR: usize = 10;

/// Prices the cart with `discounts` discounts and with a tenth of them, in turn, for `length`.
pub async fn run(shop: &Shop, discounts: u32, length: Duration) -> Result<Outcome> {
    shop.rest().await;
    let before = shop.cpu_seconds();
    let timed = tokio::task::spawn_blocking(move || alternate(discounts, length)).await;
    let (latencies, baseline) = timed.map_err(failed).and_then(|timed| timed).map_err(setup_failed)?;
    let reference_rate = Some(latencies.len() as f64 / baseline.as_secs_f64());
    let elapsed: Duration = latencies.iter().sum();
    Ok(Outcome { reference_rate, ..Used::since(shop, before).with(latencies, Vec::new(), elapsed) })
}

/// Returns the time of each call with all discounts, and the total time of as many baseline calls.
fn alternate(discounts: u32, length: Duration) -> Result<(Vec<Duration>, Duration), Failure> {
    let lines = (0..LINES).map(line).collect::<Result<Vec<_>, _>>()?;
    let discounts = (0..discounts).map(discount).collect::<Result<Vec<_>, _>>()?;
    let all: Vec<&Discount> = discounts.iter().collect();
    let (mut latencies, mut baseline) = (Vec::new(), Duration::ZERO);
    let end = Instant::now() + length;
    while Instant::now() < end {
        baseline += time(&lines, &all[..all.len() / FACTOR])?;
        latencies.push(time(&lines, &all)?);
    }
    Ok((latencies, baseline))
}

/// Times one call. Fails unless every discount lowered the price.
fn time(lines: &[Line], discounts: &[&Discount]) -> Result<Duration, Failure> {
    let method = ShippingMethod::flat(euros(490)?, None);
    let basket = Basket {
        currency: Currency::EUR,
        lines,
        discounts,
        shipping: Some(&method),
        tax_included: true,
        shipping_tax: ShippingTax::Proportional,
    };
    let start = Instant::now();
    let priced = pricing::price(&basket).map_err(failed)?;
    let elapsed = start.elapsed();
    match priced.breakdown.discounts.len() {
        applied if applied == discounts.len() => Ok(elapsed),
        applied => Err(format!("only {applied} of {} discounts applied", discounts.len())),
    }
}

fn line(number: u32) -> Result<Line, Failure> {
    Ok(Line {
        product_id: ProductId::new(),
        group_id: None,
        category_ids: Vec::new(),
        unit_price: euros(499 + 137 * i64::from(number))?,
        quantity: 1 + number % 3,
        on_sale: false,
        priced_by_staff: false,
        weight_grams: 100,
        requires_shipping: true,
        tax_class: None,
        rate: Some(AppliedRate::plain(percent(if number.is_multiple_of(2) { 19_000 } else { 7_000 })?)),
        shipping_rate: None,
    })
}

/// Returns a discount on all lines: 0.05 % off the products, or 1.00 off the order.
fn discount(number: u32) -> Result<Discount, Failure> {
    let (target, value) = if number.is_multiple_of(2) {
        (DiscountTarget::Product, DiscountValue::Percent(percent(50)?))
    } else {
        (DiscountTarget::Order, DiscountValue::Amount(euros(100)?))
    };
    Ok(Discount {
        id: DiscountId::new(),
        name: Some(format!("Sale {number}")),
        code: None,
        app: None,
        target,
        value,
        priority: 0,
        combinable: true,
        selection: None,
        min_subtotal: None,
        min_quantity: None,
        exclude_sale_items: false,
        buy_x_get_y: None,
        country_codes: Vec::new(),
    })
}

fn euros(cents: i64) -> Result<Money, Failure> {
    Money::from_minor(cents, Currency::EUR).map_err(failed)
}

fn percent(thousandths: u32) -> Result<Percent, Failure> {
    Percent::from_thousandths(thousandths).ok_or_else(|| format!("invalid percentage: {thousandths} thousandths"))
}
