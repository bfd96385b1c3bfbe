//! The redemptions of an order that staff enter. The order's events settle them, like those of a checkout.

use std::collections::HashSet;

use cart_client::staff_orders::{DiscountUse, RedeemDiscounts};
use chrono::NaiveDate;
use database::Transaction;
use domain::DiscountId;
use service::{Error, OnConstraint};

use super::repository::redemptions;
use super::{Customer, Ledger, Rule, repository};

/// Takes one use of each discount, unless the order has done so. A code must still be usable. An automatic discount is
/// part of the agreed price even after its end, so only its limits are checked.
pub async fn redeem(tx: &Transaction, order: RedeemDiscounts, today: NaiveDate) -> Result<(), Error> {
    let uses = &order.discounts;
    if uses.iter().map(|it| it.id).collect::<HashSet<_>>().len() < uses.len() {
        return Err(Error::invalid("discounts", "duplicate", "list each discount only once"));
    }
    if redemptions::lock_order(tx, order.order_id).await? {
        return Ok(());
    }
    let codes: Vec<String> = uses.iter().filter_map(|it| it.code.clone()).collect();
    let ids: Vec<DiscountId> = uses.iter().filter(|it| it.code.is_none()).map(|it| it.id).collect();
    let agreed = |rule: Rule| Rule { starts_on: None, ends_on: None, disabled: false, ..rule };
    let automatic: Vec<Rule> = repository::rules(tx, &ids).await?.into_iter().map(agreed).collect();
    let customer = Customer::new(order.user_id, &order.email);
    let mut ledger = Ledger::lock(tx, &automatic, &codes, std::slice::from_ref(&customer)).await?;
    let usable = ledger.offers(&codes, Some(&customer), today).all_usable()?;
    let is_deleted = |it: &DiscountUse| it.code.is_none() && automatic.iter().all(|rule| rule.discount.id != it.id);
    if !uses.iter().all(|it| is_deleted(it) || usable.iter().any(|discount| discount.id == it.id)) {
        return Err(used_up());
    }
    ledger.redeem(order.order_id, order.total, uses, &customer);
    tx.all(&ledger.commands())
        .await
        .on_constraint("discounts_within_limit", used_up)
        .on_constraint("redemptions_single_use", used_up)?;
    Ok(())
}

fn used_up() -> Error {
    Error::conflict("draft_order_changed", "a discount of the draft has been used up; review and save it again")
}
