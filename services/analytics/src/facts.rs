//! Facts: the accumulated state of each order and cart, and its contribution to the reports.
//!
//! Events arrive in any order, and some are repeated under a new id. Merging is therefore commutative and idempotent,
//! report figures are a pure function of the facts, and each batch adds the difference between the figures before and
//! after it. Reports are exact regardless of delivery order.

use std::collections::BTreeMap;

use analytics_client::{Outcome, ReportName};
use chrono::{DateTime, NaiveDate, Utc};
use chrono_tz::Tz;
use events::{Money, OrderLine, ProductId};
use rust_decimal::Decimal;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// Key of a row in the `reports` table.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub report: ReportName,
    pub day: NaiveDate,
    pub dimension: String,
    /// Empty where there is no amount.
    pub currency: String,
    /// Whether the row holds the test orders' share of the row without this flag.
    pub test: bool,
}

/// The values of a row.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Figures {
    pub count: i64,
    pub quantity: i64,
    pub amount: Decimal,
    /// Display text, such as a product name. Not summed.
    pub label: Option<String>,
}

/// Deltas to add to the `reports` table.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Tally(BTreeMap<Key, Figures>);

impl Tally {
    fn count(&mut self, report: ReportName, day: NaiveDate, dimension: impl Into<String>) {
        self.add(report, day, dimension, "", Figures { count: 1, ..Figures::default() });
    }

    fn add(
        &mut self,
        report: ReportName,
        day: NaiveDate,
        dimension: impl Into<String>,
        currency: impl Into<String>,
        more: Figures,
    ) {
        self.add_to(Key { report, day, dimension: dimension.into(), currency: currency.into(), test: false }, more);
    }

    /// Repeats every row as the test orders' share.
    fn mark_as_test(&mut self) {
        for (key, figures) in self.0.clone() {
            self.add_to(Key { test: true, ..key }, figures);
        }
    }

    fn add_to(&mut self, key: Key, more: Figures) {
        let figures = self.0.entry(key).or_default();
        figures.count += more.count;
        figures.quantity += more.quantity;
        figures.amount += more.amount;
        figures.label = more.label.or(figures.label.take());
    }

    /// Subtracts `before` and adds `after`.
    pub(crate) fn replace(&mut self, before: Tally, after: Tally) {
        for (key, figures) in after.0 {
            self.add_to(key, figures);
        }
        for (key, figures) in before.0 {
            let less =
                Figures { count: -figures.count, quantity: -figures.quantity, amount: -figures.amount, label: None };
            self.add_to(key, less);
        }
        self.0.retain(|_, figures| figures.count != 0 || figures.quantity != 0 || !figures.amount.is_zero());
    }

    /// Returns the rows in key order, so that they are always locked in the same order.
    pub(crate) fn rows(&self) -> impl Iterator<Item = (&Key, &Figures)> {
        self.0.iter()
    }
}

/// Accumulated state of one order or cart.
pub(crate) trait Facts: Clone + Default + PartialEq + Serialize + DeserializeOwned {
    /// A change derived from an event.
    type Change;
    /// Merges a change. Must be commutative and idempotent.
    fn merge(&mut self, change: Self::Change);
    /// Returns this state's contribution to the reports, with days in `zone`.
    fn figures(&self, zone: Tz) -> Tally;
}

/// Returns the calendar day of a time in `zone`.
pub(crate) fn day_of(at: DateTime<Utc>, zone: Tz) -> NaiveDate {
    at.with_timezone(&zone).date_naive()
}

/// Keeps the earlier of two times.
fn earliest(known: &mut Option<DateTime<Utc>>, at: DateTime<Utc>) {
    *known = Some(known.map_or(at, |known| known.min(at)));
}

/// A confirmed order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Sale {
    pub at: DateTime<Utc>,
    pub total: Money,
    pub lines: Vec<OrderLine>,
}

/// A refund. The amount is negative if the refund was returned to the shop.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) struct Refund {
    pub at: DateTime<Utc>,
    pub amount: Money,
}

/// A refund by line item.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct ItemRefund {
    pub units: Vec<(ProductId, u32)>,
    /// A reversal is final.
    pub reversed: bool,
}

/// Accumulated state of one order.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct OrderFacts {
    #[serde(skip_serializing_if = "Option::is_none")]
    checkout_at: Option<DateTime<Utc>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reserved_at: Option<DateTime<Utc>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    paid_at: Option<DateTime<Utc>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    sale: Option<Sale>,
    #[serde(skip_serializing_if = "Option::is_none")]
    failure_code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rolled_back_at: Option<DateTime<Utc>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    cancelled_at: Option<DateTime<Utc>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    shipped_at: Option<DateTime<Utc>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    delivered_at: Option<DateTime<Utc>>,
    /// Keyed by payment version.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    refunds: BTreeMap<i64, Refund>,
    /// Keyed by refund id.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    item_refunds: BTreeMap<Uuid, ItemRefund>,
    /// False if an older release merged all the refunds: the figures that it stored include a fully refunded order.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    deducts_refunds: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    test: bool,
}

/// A change to an order's facts.
#[derive(Debug, Clone)]
pub(crate) enum OrderChange {
    CheckoutStarted(DateTime<Utc>),
    StockReserved(DateTime<Utc>),
    Paid(DateTime<Utc>),
    MarkedAsTest,
    Confirmed(Sale),
    Failed { code: String },
    RolledBack(DateTime<Utc>),
    Cancelled(DateTime<Utc>),
    Shipped(DateTime<Utc>),
    Delivered(DateTime<Utc>),
    Refunded { version: i64, refund: Refund },
    ItemsRefunded { id: Uuid, refund: ItemRefund },
}

impl Facts for OrderFacts {
    type Change = OrderChange;

    fn merge(&mut self, change: OrderChange) {
        match change {
            OrderChange::CheckoutStarted(at) => earliest(&mut self.checkout_at, at),
            OrderChange::StockReserved(at) => earliest(&mut self.reserved_at, at),
            OrderChange::Paid(at) => earliest(&mut self.paid_at, at),
            OrderChange::MarkedAsTest => self.test = true,
            OrderChange::Confirmed(sale) => {
                if self.sale.as_ref().is_none_or(|known| sale.at < known.at) {
                    self.sale = Some(sale);
                }
            }
            OrderChange::Failed { code } => {
                if self.failure_code.as_ref().is_none_or(|known| code < *known) {
                    self.failure_code = Some(code);
                }
            }
            OrderChange::RolledBack(at) => earliest(&mut self.rolled_back_at, at),
            OrderChange::Cancelled(at) => earliest(&mut self.cancelled_at, at),
            OrderChange::Shipped(at) => earliest(&mut self.shipped_at, at),
            OrderChange::Delivered(at) => earliest(&mut self.delivered_at, at),
            OrderChange::ItemsRefunded { id, refund } => {
                let reversed = refund.reversed;
                self.item_refunds.entry(id).or_insert(refund).reversed |= reversed;
            }
            OrderChange::Refunded { version, refund } => {
                self.deducts_refunds = true;
                let known = self.refunds.entry(version).or_insert(refund);
                known.at = known.at.min(refund.at);
                // Duplicates from older releases carry the cumulative refunded amount, so keep the smaller one.
                if refund.amount.minor() < known.amount.minor() {
                    known.amount = refund.amount;
                }
            }
        }
    }

    fn figures(&self, zone: Tz) -> Tally {
        let mut tally = Tally::default();
        if let Some(sale) = &self.sale {
            let kept = self.sales(sale, zone, &mut tally);
            let is_refunded = self.deducts_refunds && kept.is_zero() && !sale.total.is_zero();
            if self.cancelled_at.is_none() && !is_refunded {
                self.products(sale, zone, &mut tally);
            }
        }
        self.funnel(zone, &mut tally);
        self.outcome(zone, &mut tally);
        if self.test {
            tally.mark_as_test();
        }
        tally
    }
}

/// Dimensions of [`ReportName::SalesPerDay`]. Count: number of orders or refunds; amount: their sum.
pub(crate) const GROSS: &str = "gross";
pub(crate) const REFUNDED: &str = "refunded";
pub(crate) const CANCELLED: &str = "cancelled";

impl OrderFacts {
    /// Returns the amount that was not refunded.
    fn sales(&self, sale: &Sale, zone: Tz, tally: &mut Tally) -> Decimal {
        let currency = sale.total.currency().code();
        let mut add = |at: DateTime<Utc>, dimension: &str, amount: Decimal| {
            let count = if amount.is_sign_negative() { -1 } else { 1 };
            let figures = Figures { count, amount, ..Figures::default() };
            tally.add(ReportName::SalesPerDay, day_of(at, zone), dimension, currency, figures);
        };
        add(sale.at, GROSS, sale.total.decimal());
        if let Some(at) = self.cancelled_at {
            add(at, CANCELLED, Decimal::ZERO);
        }
        // Cap refunds at the order total: events from older releases repeat earlier refunds.
        let mut left = sale.total.decimal();
        for refund in self.refunds.values().filter(|refund| refund.amount.currency() == sale.total.currency()) {
            let amount = refund.amount.decimal().min(left);
            if !amount.is_zero() {
                add(refund.at, REFUNDED, amount);
                left -= amount;
            }
        }
        left
    }

    /// Dimension: the product. Count: orders, quantity: units, amount: line totals after discounts. Excludes refunded
    /// units.
    fn products(&self, sale: &Sale, zone: Tz, tally: &mut Tally) {
        for line in &sale.lines {
            let refunded = self.item_refunds.values().filter(|refund| !refund.reversed).flat_map(|it| &it.units);
            let kept = refunded
                .filter(|(product_id, _)| *product_id == line.product_id)
                .fold(line.quantity, |kept, (_, units)| kept.saturating_sub(*units));
            if kept == 0 {
                continue;
            }
            let ordered = Decimal::from(line.quantity);
            let total = line.unit_price.decimal() * ordered - line.discount.map_or(Decimal::ZERO, Money::decimal);
            let figures = Figures {
                count: 1,
                quantity: i64::from(kept),
                amount: (total * Decimal::from(kept) / ordered).round_dp(line.unit_price.currency().digits()),
                label: Some(line.name.clone()),
            };
            let currency = line.unit_price.currency().code();
            let day = day_of(sale.at, zone);
            tally.add(ReportName::TopProducts, day, line.product_id.to_string(), currency, figures);
        }
    }

    /// Dimension: the stage. Count: orders whose checkout began that day.
    fn funnel(&self, zone: Tz, tally: &mut Tally) {
        let Some(day) = self.checkout_at.map(|at| day_of(at, zone)) else { return };
        let reached = [
            (Stage::Checkouts, true),
            (Stage::StockReserved, self.reserved_at.is_some()),
            (Stage::Paid, self.paid_at.is_some()),
            (Stage::Confirmed, self.sale.is_some()),
            (Stage::Shipped, self.shipped_at.is_some()),
            (Stage::Delivered, self.delivered_at.is_some()),
        ];
        for (stage, _) in reached.into_iter().filter(|(_, is_reached)| *is_reached) {
            tally.count(ReportName::CheckoutFunnel, day, stage.as_str());
        }
    }

    /// Dimension: outcome and code. Count: sagas, quantity: their milliseconds from checkout.
    fn outcome(&self, zone: Tz, tally: &mut Tally) {
        let (outcome, at) = match (self.cancelled_at, self.rolled_back_at, &self.sale) {
            (Some(at), _, _) => (Outcome::Cancelled, at),
            (None, Some(at), _) => (Outcome::Compensated, at),
            (None, None, Some(sale)) => (Outcome::Confirmed, sale.at),
            (None, None, None) => return,
        };
        let code = self.failure_code.clone().filter(|_| outcome == Outcome::Compensated);
        let took_ms = self.checkout_at.or(self.reserved_at).map_or(0, |began| (at - began).num_milliseconds().max(0));
        let figures = Figures { count: 1, quantity: took_ms, ..Figures::default() };
        tally.add(ReportName::SagaOutcomes, day_of(at, zone), outcome_dimension(outcome, code), "", figures);
    }
}

/// Funnel stage: the dimension of [`ReportName::CheckoutFunnel`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stage {
    CartsFilled,
    Checkouts,
    StockReserved,
    Paid,
    Confirmed,
    Shipped,
    Delivered,
}

impl Stage {
    pub(crate) const ALL: [Stage; 7] = [
        Stage::CartsFilled,
        Stage::Checkouts,
        Stage::StockReserved,
        Stage::Paid,
        Stage::Confirmed,
        Stage::Shipped,
        Stage::Delivered,
    ];

    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Stage::CartsFilled => "carts_filled",
            Stage::Checkouts => "checkouts",
            Stage::StockReserved => "stock_reserved",
            Stage::Paid => "paid",
            Stage::Confirmed => "confirmed",
            Stage::Shipped => "shipped",
            Stage::Delivered => "delivered",
        }
    }
}

/// Encodes the dimension as JSON, so that any failure code can be decoded again.
fn outcome_dimension(outcome: Outcome, code: Option<String>) -> String {
    serde_json::to_string(&(outcome, code)).expect("a pair of strings serialises to JSON")
}

/// Decodes a dimension of [`ReportName::SagaOutcomes`].
pub(crate) fn outcome_of(dimension: &str) -> Result<(Outcome, Option<String>), serde_json::Error> {
    serde_json::from_str(dimension)
}

/// Accumulated state of one cart.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct CartFacts {
    #[serde(skip_serializing_if = "Option::is_none")]
    first_filled_at: Option<DateTime<Utc>>,
    /// Additions since the cart was last empty, keyed by cart version; at most [`ADDITIONS_KEPT`].
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    additions: BTreeMap<i64, Addition>,
    /// Sum of the additions older than those, up to a version.
    #[serde(skip_serializing_if = "Option::is_none")]
    earlier: Option<Earlier>,
    /// The latest versions at which the cart was cleared, checked out and reopened.
    #[serde(skip_serializing_if = "Option::is_none")]
    cleared: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    checked_out: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reopened: Option<(i64, DateTime<Utc>)>,
}

/// Number of additions stored individually. Older ones are summed, to bound the size of a cart's state.
const ADDITIONS_KEPT: usize = 100;

/// The sum of older additions, per currency.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
struct Earlier {
    up_to: i64,
    values: Vec<Money>,
}

/// Adds an amount to the sum of its currency. Skips it on overflow.
fn put(sums: &mut Vec<Money>, more: Money) {
    match sums.iter_mut().find(|sum| sum.currency() == more.currency()) {
        Some(sum) => *sum = sum.plus(more).unwrap_or(*sum),
        None => sums.push(more),
    }
}

/// An addition to a cart.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) struct Addition {
    pub at: DateTime<Utc>,
    pub value: Money,
}

/// A change to a cart's facts. `version` is the cart's version.
#[derive(Debug, Clone)]
pub(crate) enum CartChange {
    Filled { version: i64, addition: Addition },
    Cleared { version: i64 },
    CheckedOut { version: i64 },
    Reopened { version: i64, at: DateTime<Utc> },
}

impl Facts for CartFacts {
    type Change = CartChange;

    fn merge(&mut self, change: CartChange) {
        match change {
            CartChange::Filled { version, addition } => {
                earliest(&mut self.first_filled_at, addition.at);
                if self.cleared.is_none_or(|cleared| version > cleared) {
                    self.additions.entry(version).or_insert(addition);
                    self.sum_up();
                }
            }
            CartChange::Cleared { version } => {
                self.cleared = self.cleared.max(Some(version));
                self.additions.retain(|added, _| Some(*added) > self.cleared);
                self.earlier.take_if(|earlier| earlier.up_to <= version);
            }
            CartChange::CheckedOut { version } => self.checked_out = self.checked_out.max(Some(version)),
            CartChange::Reopened { version, at } => self.reopened = self.reopened.max(Some((version, at))),
        }
    }

    fn figures(&self, zone: Tz) -> Tally {
        let mut tally = Tally::default();
        if let Some(at) = self.first_filled_at {
            tally.count(ReportName::CheckoutFunnel, day_of(at, zone), Stage::CartsFilled.as_str());
        }
        self.left(zone, &mut tally);
        tally
    }
}

impl CartFacts {
    /// Abandoned carts. Dimension: none. Count: non-empty carts not in checkout, amount: their value.
    fn left(&self, zone: Tz, tally: &mut Tally) {
        let Some((last, addition)) = self.additions.last_key_value() else { return };
        let (changed, at) = (Some((*last, addition.at))).max(self.reopened).unwrap_or((*last, addition.at));
        if Some(changed) <= self.checked_out {
            return;
        }
        let mut values = self.earlier.clone().unwrap_or_default().values;
        self.additions.values().for_each(|addition| put(&mut values, addition.value));
        for value in values {
            let figures = Figures { count: 1, amount: value.decimal(), ..Figures::default() };
            tally.add(ReportName::AbandonedCarts, day_of(at, zone), "", value.currency().code(), figures);
        }
    }

    /// Folds the oldest addition into the sum if there are too many.
    fn sum_up(&mut self) {
        if self.additions.len() <= ADDITIONS_KEPT {
            return;
        }
        if let Some((version, oldest)) = self.additions.pop_first() {
            let earlier = self.earlier.get_or_insert_default();
            earlier.up_to = earlier.up_to.max(version);
            put(&mut earlier.values, oldest.value);
        }
    }
}

/// Merges changes into a stored state and updates `tally`. Returns the new state if it changed.
pub(crate) fn merge<F: Facts>(
    known: Option<&str>,
    changes: Vec<F::Change>,
    zone: Tz,
    tally: &mut Tally,
) -> Result<Option<String>, serde_json::Error> {
    let before: F = known.map(serde_json::from_str).transpose()?.unwrap_or_default();
    let mut after = before.clone();
    changes.into_iter().for_each(|change| after.merge(change));
    if after == before {
        return Ok(None);
    }
    tally.replace(before.figures(zone), after.figures(zone));
    serde_json::to_string(&after).map(Some)
}

/// Changes grouped and sorted by order or cart id.
pub(crate) type Changes<C> = BTreeMap<Uuid, Vec<C>>;

#[cfg(test)]
mod tests;
