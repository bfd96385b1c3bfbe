//! The lowest price of the 30 days before the current price began. No I/O.
//!
//! Nothing is written when a sale starts or ends, so past prices are resolved again from their inputs.

use std::collections::BTreeSet;

use chrono::{DateTime, TimeDelta, Utc};
use domain::{Money, PriceListId};
use products_client::price_lists::Number;
use serde::Deserialize;

use super::book::{Book, List, Selection};
use super::resolve::{self, Facts};

const PRIOR_PERIOD: TimeDelta = TimeDelta::days(30);
/// How long a compare-at price that staff entered can stand before the list prices that preceded it are deleted.
const MANUAL_REDUCTION: TimeDelta = TimeDelta::days(150);

/// The past of one variant.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct History {
    pub created_at: DateTime<Utc>,
    /// Earlier base prices with their ends, oldest first.
    pub base: Vec<(Money, DateTime<Utc>)>,
    /// Earlier and current fixed prices.
    pub fixed: Vec<FixedPrice>,
}

#[derive(Debug, Clone, Deserialize)]
pub struct FixedPrice {
    pub list_id: PriceListId,
    pub amount: Number,
    pub since: DateTime<Utc>,
    pub until: Option<DateTime<Utc>>,
}

impl History {
    /// Returns the variant's facts at a time, and those of `lists` that ran then.
    pub fn at<'a>(&self, at: DateTime<Utc>, facts: &Facts, lists: &[&'a List]) -> (Facts, Vec<&'a List>) {
        let held = |since: DateTime<Utc>, until: Option<DateTime<Utc>>| since <= at && until.is_none_or(|end| at < end);
        let running = lists.iter().copied().filter(|list| held(list.since, list.until) && list.terms.is_running(at));
        let fixed = self.fixed.iter().filter(|price| held(price.since, price.until));
        let then = Facts {
            base: self.base.iter().find(|(_, ended_at)| at < *ended_at).map_or(facts.base, |(price, _)| *price),
            fixed: fixed.map(|price| (price.list_id, price.amount.0)).collect(),
            ..facts.clone()
        };
        (then, running.collect())
    }
}

/// Returns the shopper's lowest price for one unit in the 30 days before `current` began, if there was one.
pub fn lowest_prior_price(selection: &Selection, facts: &Facts, history: &History, current: Money) -> Option<Money> {
    let lists: Vec<&List> = selection.started().collect();
    let mut changes = BTreeSet::from_iter(history.base.iter().map(|(_, ended_at)| *ended_at));
    changes.extend(history.fixed.iter().flat_map(|price| price.until.into_iter().chain([price.since])));
    for list in &lists {
        changes.extend(list.passed_dates(selection.now).chain(list.until).chain([list.since]));
    }

    let price_before = |change: DateTime<Utc>| {
        let (then, running) = history.at(change - TimeDelta::nanoseconds(1), facts, &lists);
        resolve::price(&then, &running, selection.currency, 1).price
    };
    let changes = changes.into_iter().rev().take_while(|change| *change > history.created_at);
    let mut earlier = changes.map(|at| (at, price_before(at))).skip_while(|(_, price)| *price == current).peekable();
    let period_start = earlier.peek()?.0 - PRIOR_PERIOD;
    let prices = earlier.take_while(|(ended_at, _)| *ended_at > period_start).map(|(_, price)| price);
    prices.filter(|price| price.currency() == current.currency()).min_by_key(|price| price.minor())
}

/// Returns the time before which replaced terms and fixed prices are no longer needed.
pub fn horizon(book: &Book, now: DateTime<Utc>) -> DateTime<Utc> {
    let sales = book.current.iter().filter(|list| list.is_dated() && list.terms.is_running(now));
    let starts = sales.map(|sale| sale.terms.starts_at.unwrap_or(sale.since));
    starts.fold(now - MANUAL_REDUCTION, Ord::min) - PRIOR_PERIOD
}
