//! The discounts in an order's pricing context: recording them, and applying them again.

use std::collections::HashSet;

use domain::{AppliedDiscount, DiscountValue, PercentDiscount, PricingContext};

use crate::{Discount, Selection};

/// Returns the terms of the `applied` discounts that take a percentage off goods.
pub fn percent_terms(applied: &[AppliedDiscount], offered: &[&Discount]) -> Vec<PercentDiscount> {
    let everything = Selection::default();
    let terms = |applied: &AppliedDiscount| {
        let unlimited = PercentDiscount::on_everything(applied)?;
        let discount = offered.iter().find(|discount| discount.id == applied.id)?;
        let selection = discount.selection.as_ref().unwrap_or(&everything);
        Some(PercentDiscount {
            product_ids: sorted(&selection.product_ids),
            group_ids: sorted(&selection.group_ids),
            category_ids: sorted(&selection.category_ids),
            exclude_sale_items: discount.exclude_sale_items,
            ..unlimited
        })
    };
    applied.iter().filter_map(terms).collect()
}

/// Returns an order's percentage discounts for further units. The order has met their minimums, so they have none.
pub fn percent_discounts(context: &PricingContext) -> Vec<Discount> {
    let discount = |(terms, priority): (&PercentDiscount, i32)| {
        let selection = Selection {
            product_ids: terms.product_ids.iter().copied().collect(),
            group_ids: terms.group_ids.iter().copied().collect(),
            category_ids: terms.category_ids.iter().copied().collect(),
        };
        Discount {
            name: terms.name.clone(),
            code: terms.code.clone(),
            priority,
            selection: (selection != Selection::default()).then_some(selection),
            exclude_sale_items: terms.exclude_sale_items,
            ..Discount::plain(terms.id, terms.target, DiscountValue::Percent(terms.percent))
        }
    };
    context.discounts.iter().zip(0..).map(discount).collect()
}

fn sorted<T: Copy + Ord>(ids: &HashSet<T>) -> Vec<T> {
    let mut ids = Vec::from_iter(ids.iter().copied());
    ids.sort_unstable();
    ids
}
