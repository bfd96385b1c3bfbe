//! An edit's discounts, from the cart service's quotes of the order before and after it. No I/O. See ADR 60.

use cart_client::order_checks::OrderSummary;
use cart_client::order_edits::{EditDiscountTerms, EditDiscounts, QuotedDiscounts, QuotedOrder, UsedDiscount};
use domain::{AppliedDiscount, DiscountId, DiscountTarget, Money, MoneyError, PricingContext};
use orders_client::edits::DiscountDifference;
use pricing::{allocate, share};

use super::price::{Origin, Origins, Stored};
use crate::after_sale::sale::{AddedLine, Sale};
use crate::record::prices::{covers, savings_by_line};

/// A discount on the further units of one entry of `add`.
pub struct AppShare {
    pub entry: usize,
    /// Its amount is for `units` units.
    pub discount: AppliedDiscount,
    pub units: u32,
}

/// Builds the request for the quotes. `versions` are the summaries of `sale`, and of `edited` with its `added` lines.
pub fn terms(
    [sale, edited]: [&Sale; 2],
    stored: &Stored,
    added: &[AddedLine],
    context: PricingContext,
    [before, after]: [OrderSummary; 2],
) -> EditDiscountTerms {
    let quoted = |version: &Sale, added: &[AddedLine], order| {
        let earlier = (0..sale.lines.len()).map(|at| stored.priced_by_staff.contains(&at));
        let lines = earlier.chain(added.iter().map(|it| it.priced_by_staff)).zip(version.balances());
        let kept = lines.filter(|(_, it)| it.refunded.quantity < it.paid.quantity).zip(0..);
        QuotedOrder {
            order,
            priced_by_staff: kept.filter(|((is_by_staff, _), _)| *is_by_staff).map(|(_, at)| at).collect(),
        }
    };
    let after = quoted(edited, added, after);
    let mut kept = after.clone();
    kept.order.lines.iter_mut().rev().zip(added.iter().rev()).for_each(|(line, added)| line.quantity -= added.further);
    let own = sale.order.discounts.iter().filter(|it| it.app.is_none());
    EditDiscountTerms {
        context,
        before: quoted(sale, &[], before),
        after,
        kept: added.iter().any(|it| it.further > 0).then_some(kept),
        method_id: sale.order.shipping_method.as_ref().map(|it| it.id),
        discounts: own.map(|it| UsedDiscount { id: it.id, code: it.code.clone() }).collect(),
    }
}

/// Gives the further units what the apps' discounts save more with them. `edited` has the `added` lines without those
/// discounts, and they have these `origins`.
pub fn app_shares(
    quotes: &EditDiscounts,
    edited: &Sale,
    added: &[AddedLine],
    origins: &Origins,
) -> Result<Vec<AppShare>, MoneyError> {
    // A line's manual discount follows the apps', so it leaves them room.
    let room = |line: &AddedLine| {
        let manual: i64 = line.discounts.iter().filter(|it| it.id.0.is_nil()).map(|it| it.amount.minor()).sum();
        if line.priced_by_staff {
            0
        } else {
            share(line.amount() + manual, line.further.into(), line.line.quantity.into())
        }
    };
    let (mut left, mut shares) = (Vec::from_iter(added.iter().map(room)), Vec::new());
    let kept =
        edited.balances().into_iter().take(edited.lines.len()).filter(|it| it.refunded.quantity < it.paid.quantity);
    let first_added = kept.count().saturating_sub(added.len());
    for (discount, growth) in growth(quotes, edited) {
        // The discount may be on a paid line, such as the cheapest of three. Other added lines then take it.
        let covered = |(at, left): (usize, &i64)| if covers(discount, first_added + at) { *left } else { 0 };
        let own = up_to(growth, &Vec::from_iter(left.iter().enumerate().map(covered)));
        let room = Vec::from_iter(left.iter().zip(&own).map(|(left, own)| left - own));
        let rest = up_to(growth - own.iter().sum::<i64>(), &room);
        for (at, (line, origins)) in added.iter().zip(origins).enumerate() {
            left[at] -= own[at] + rest[at];
            let amount = Money::from_minor(own[at] + rest[at], discount.amount.currency())?;
            let share = |entry| AppShare {
                entry,
                discount: AppliedDiscount { amount, ..discount.clone() },
                units: line.further,
            };
            shares.extend(origins.iter().filter_map(Origin::further_entry).map(share));
        }
    }
    Ok(shares)
}

/// Returns the minor units that each of the apps' discounts saves more with the further units than without them.
fn growth<'a>(EditDiscounts { after, kept, .. }: &'a EditDiscounts, edited: &Sale) -> Vec<(&'a AppliedDiscount, i64)> {
    let has_removals = edited.balances().iter().any(|it| it.refunded.quantity > 0);
    let change = |discount: &&AppliedDiscount| {
        let [with, without] = [after, kept].map(|quoted| saving(&quoted.applied, discount.id));
        let granted = kept_saving(edited, discount.id);
        match has_removals && edited.order.discounts.iter().any(|it| it.id == discount.id) {
            // A fixed amount: removed units have left with their share, which now comes back.
            true if with == without => with - granted,
            // The kept units may save more than they earn, and nothing is given twice.
            true => with - without.max(granted),
            false => with - if without == 0 { granted } else { without },
        }
    };
    let of_apps = Vec::from_iter(on_goods(after, kept).into_iter().filter(|it| it.app.is_some()));
    let changes = Vec::from_iter(of_apps.iter().map(change));
    // The paid lines keep a discount that is not combinable, although the apps' now replace it.
    let replaced: i64 = kept.applied.iter().filter(|_| kept.is_exclusive).map(|it| it.amount.minor()).sum();
    let weights = Vec::from_iter(changes.iter().map(|change| *change.max(&0)));
    of_apps.into_iter().zip(allocate((changes.iter().sum::<i64>() - replaced).max(0), &weights)).collect()
}

/// Returns the discounts by which the edit makes the order cheaper than a cart of its items, and then those by which it
/// makes it more expensive.
pub fn differences(
    quotes: &EditDiscounts,
    [before, after]: [&Sale; 2],
) -> Result<[Vec<DiscountDifference>; 2], MoneyError> {
    let excess = |sale, applied, id| kept_saving(sale, id) - saving(applied, id);
    let change = |it: &AppliedDiscount| {
        let (old, new) = (excess(before, &quotes.before.applied, it.id), excess(after, &quotes.after.applied, it.id));
        // An edit that brings the order closer to the cart is no news.
        (new - old).clamp(new.min(0), new.max(0))
    };
    let (discounts, mut found) = (on_goods(&quotes.after, &quotes.before), [Vec::new(), Vec::new()]);
    // Each line is rounded by itself.
    let is_rounding = |minor: i64| minor.unsigned_abs() <= after.lines.len() as u64;
    if is_rounding(discounts.iter().map(|it| change(it)).sum()) {
        return Ok(found);
    }
    for (discount, change) in discounts.into_iter().map(|it| (it, change(it))).filter(|(_, it)| !is_rounding(*it)) {
        let amount = Money::from_minor(change.abs(), discount.amount.currency())?;
        let (name, code) = (discount.name.clone(), discount.code.clone());
        found[usize::from(change < 0)].push(DiscountDifference { name, code, amount });
    }
    Ok(found)
}

/// Lists each discount on goods of either quote once, as the later quote has it.
fn on_goods<'a>(later: &'a QuotedDiscounts, earlier: &'a QuotedDiscounts) -> Vec<&'a AppliedDiscount> {
    let ended = earlier.applied.iter().filter(|it| later.applied.iter().all(|other| other.id != it.id));
    later.applied.iter().chain(ended).filter(|it| it.target != DiscountTarget::Shipping).collect()
}

fn saving(applied: &[AppliedDiscount], id: DiscountId) -> i64 {
    applied.iter().filter(|it| it.id == id).map(|it| it.amount.minor()).sum()
}

/// Returns the minor units that a discount saves on the units that the customer keeps.
fn kept_saving(sale: &Sale, id: DiscountId) -> i64 {
    let (savings, balances) = (savings_by_line(&sale.order), sale.balances());
    let lines = savings.iter().filter(|(discount, _)| discount.id == id).flat_map(|(_, it)| it.iter().zip(&balances));
    lines
        .map(|(saved, it)| share(*saved, (it.paid.quantity - it.refunded.quantity).into(), it.paid.quantity.into()))
        .sum()
}

/// Splits an amount in proportion to `limits`, and drops what exceeds them.
fn up_to(amount: i64, limits: &[i64]) -> Vec<i64> {
    allocate(amount.min(limits.iter().sum()), limits)
}
