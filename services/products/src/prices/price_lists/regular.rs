//! The prices by which an order edit compares two variants.

use database::Connection;
use domain::{Currency, Percent};
use products_client::prices::{LineToPrice, RegularPrice, RegularPriceLookup};
use service::Error;

use super::book::{List, Selection};
use super::repository::facts;
use super::resolve::{self, Facts, Resolved};

/// Returns the regular price of each line whose variant exists or was deleted.
pub async fn read(
    db: &Connection,
    selection: &Selection,
    input: &RegularPriceLookup,
) -> Result<Vec<RegularPrice>, Error> {
    let ids = Vec::from_iter(input.lookup.lines.iter().map(|line| line.product_id));
    let (running, started) = (selection.running(), Vec::from_iter(selection.started()));
    let (variants, histories, groups) = tokio::try_join!(
        facts::current(db, &ids, &started),
        facts::past(db, &ids, &started),
        facts::groups_and_classes(db, &ids)
    )?;
    let price = |&LineToPrice { product_id, quantity }: &LineToPrice| {
        let (today, (group_id, tax_class)) = (variants.get(&product_id)?, groups.get(&product_id)?.clone());
        let Resolved { price, compare_at_price } = regular(today, &running, selection.currency);
        let (then, lists) = match input.bought_at {
            Some(at) => histories.get(&product_id)?.at(at, today, &started),
            None => (today.clone(), running.clone()),
        };
        let percent_off = percent_off(&then, &lists, selection.currency, quantity).unwrap_or(Percent::ZERO);
        Some(RegularPrice { product_id, group_id, tax_class, price, compare_at_price, percent_off })
    };
    Ok(input.lookup.lines.iter().filter_map(price).collect())
}

/// If only a dated list or a group's list has the currency, its price counts as regular.
fn regular(facts: &Facts, lists: &[&List], currency: Currency) -> Resolved {
    let regular =
        resolve::price(facts, &Vec::from_iter(lists.iter().copied().filter(|list| list.is_regular())), currency, 1);
    if regular.price.currency() == currency { regular } else { resolve::price(facts, lists, currency, 1) }
}

/// Returns the percentage of the list that sets the price, unless that list has a fixed price for the variant.
fn percent_off(facts: &Facts, lists: &[&List], currency: Currency, quantity: u32) -> Option<Percent> {
    let price = |lists: &[&List]| resolve::price(facts, lists, currency, quantity).price;
    let (regular, offers): (Vec<&List>, Vec<&List>) = lists.iter().copied().partition(|list| list.is_regular());
    let reduced = Some(price(lists)).filter(|paid| *paid != price(&regular))?;
    let by_percent = offers.into_iter().filter(|list| facts.fixed.iter().all(|(id, _)| *id != list.id));
    by_percent
        .filter(|list| price(&[regular.as_slice(), &[*list]].concat()) == reduced)
        .find_map(|list| list.terms.percent_off)
}
