//! The share that an edit's added units get of the apps' discounts. No I/O. See ADR 88.

use std::collections::HashMap;

use cart_client::order_checks::OrderSummary;
use domain::{AppliedDiscount, DiscountId, GIFT_CARD_TAX_CLASS, Money, MoneyError};
use orders_client::edits::AddedItem;
use pricing::{allocate, share};

use super::price::Origins;
use crate::after_sale::sale::Sale;
use crate::record::prices::{covers, savings_by_line};

/// A discount on the further units of one entry of `add`.
pub struct AppShare {
    pub entry: usize,
    /// Its amount is for `units` units.
    pub discount: AppliedDiscount,
    pub units: u32,
}

/// An edited order, as discount apps see it.
pub struct Undiscounted {
    /// The order, with its lines' totals before the apps' discounts.
    pub order: OrderSummary,
    /// The minor units that each of these discounts still saves.
    saved: HashMap<DiscountId, i64>,
}

impl Undiscounted {
    /// `order` is the summary of `edited`.
    pub fn of(edited: &Sale, mut order: OrderSummary) -> Result<Undiscounted, MoneyError> {
        let (savings, mut saved) = (savings_by_line(&edited.order), HashMap::new());
        let units = edited.balances().into_iter().map(|it| (it.paid.quantity - it.refunded.quantity, it.paid.quantity));
        let kept = units.enumerate().filter(|(_, (kept, _))| *kept > 0);
        for (line, (at, (kept, all))) in order.lines.iter_mut().zip(kept) {
            for (discount, shares) in savings.iter().filter(|(discount, _)| discount.app.is_some()) {
                let minor = share(shares[at], kept.into(), all.into());
                *saved.entry(discount.id).or_default() += minor;
                line.total = line.total.plus(Money::from_minor(minor, line.total.currency())?)?;
            }
        }
        Ok(Undiscounted { order, saved })
    }

    /// Splits each offer among the order's lines, and returns the shares of the added ones, which come last and have
    /// these `origins`. With them, the order saves at most the offered amount.
    pub fn shares(
        &self,
        offers: &[AppliedDiscount],
        origins: &Origins,
        add: &[AddedItem],
    ) -> Result<Vec<AppShare>, MoneyError> {
        let (lines, mut shares) = (&self.order.lines, Vec::new());
        let first_added = lines.len().saturating_sub(origins.len());
        for offer in offers {
            let weights = Vec::from_iter(lines.iter().enumerate().map(|(at, line)| {
                let is_eligible = covers(offer, at) && line.tax_class.as_deref() != Some(GIFT_CARD_TAX_CLASS);
                if is_eligible { line.total.minor().max(0) } else { 0 }
            }));
            let amount = offer.amount.minor().clamp(0, weights.iter().sum());
            let mut left = (amount - self.saved.get(&offer.id).unwrap_or(&0)).max(0);
            let added = lines.iter().zip(allocate(amount, &weights)).skip(first_added).zip(origins);
            for ((line, part), origins) in added {
                let further = origins.iter().find(|origin| origin.position.is_none()).and_then(|origin| origin.entry);
                let Some(entry) = further.filter(|entry| add[*entry].unit_price.is_none()) else { continue };
                let amount = Money::from_minor(part.min(left), line.total.currency())?;
                left -= amount.minor();
                let discount = AppliedDiscount { amount, ..offer.clone() };
                shares.push(AppShare { entry, discount, units: line.quantity });
            }
        }
        Ok(shares)
    }
}
