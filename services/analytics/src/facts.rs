//! Facts: the accumulated state of each order and cart, and its contribution to the reports.
//!
//! Events arrive in any order, and some are repeated under a new id. Merging is therefore commutative and idempotent,
//! report figures are a pure function of the facts, and each batch adds the difference between the figures before and
//! after it. Reports are exact regardless of delivery order.

use std::collections::{BTreeMap, BTreeSet};

use analytics_client::{Outcome, ReportName};
use chrono::{DateTime, NaiveDate, Utc};
use chrono_tz::Tz;
use domain::{GiftCardLine, Money, OrderLine, ProductId};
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

/// A confirmed order, or the lines that an edit added to one.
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
    /// The amount of each entry of `units`; empty if an older release merged the refund.
    #[serde(default)]
    pub amounts: Vec<Money>,
    /// For each entry of `units`, its position among the lines of its product; empty if an older release merged the refund.
    #[serde(default)]
    pub nths: Vec<u32>,
    #[serde(default)]
    pub at: DateTime<Utc>,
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
    /// Keyed by edit id.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    edits: BTreeMap<Uuid, Sale>,
    /// For each edit that replaced units, the id of their refund.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    exchanges: BTreeMap<Uuid, Uuid>,
    /// The amounts of the refunds that were requested since the first edit, by refund id.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    requested: BTreeMap<Uuid, Money>,
    /// The lines that sell gift cards, which are not revenue.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    gift_cards: Vec<GiftCardLine>,
    /// The source of `refunds`. Older releases knew only one, and did not store it.
    #[serde(skip_serializing_if = "Option::is_none")]
    refund_source: Option<Uuid>,
    /// Like `refunds`, for each other source.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    further_refunds: BTreeMap<Uuid, BTreeMap<i64, Refund>>,
    /// Keyed by payment version.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    refunds: BTreeMap<i64, Refund>,
    /// Keyed by refund id.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    item_refunds: BTreeMap<Uuid, ItemRefund>,
    /// False if an older release merged all the refunds: the figures that it stored include a fully refunded order.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    deducts_refunds: bool,
    /// Derived from the other facts, for the visitor report's SQL.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    refunded_in_full: bool,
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
    Edited { id: Uuid, added: Sale },
    Exchanged { edit: Uuid, refund: Uuid },
    RefundRequested { id: Uuid, amount: Money },
    SellsGiftCards(Vec<GiftCardLine>),
    Failed { code: String },
    RolledBack(DateTime<Utc>),
    Cancelled(DateTime<Utc>),
    Shipped(DateTime<Utc>),
    Delivered(DateTime<Utc>),
    // `source` is the payment, or the event of an offset against the balance due.
    Refunded { source: Uuid, version: i64, refund: Refund },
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
            OrderChange::Edited { id, added } => {
                let at = added.at;
                let known = self.edits.entry(id).or_insert(added);
                known.at = known.at.min(at);
            }
            OrderChange::Exchanged { edit, refund } => {
                self.exchanges.insert(edit, refund);
            }
            OrderChange::RefundRequested { id, amount } => {
                self.requested.insert(id, amount);
            }
            OrderChange::SellsGiftCards(lines) => self.gift_cards = lines,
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
                let ItemRefund { at, reversed, .. } = refund;
                let known = self.item_refunds.entry(id).or_insert(refund);
                (known.at, known.reversed) = (known.at.min(at), known.reversed || reversed);
            }
            OrderChange::Refunded { source, version, refund } => {
                self.deducts_refunds = true;
                let is_first = *self.refund_source.get_or_insert(source) == source;
                let refunds =
                    if is_first { &mut self.refunds } else { self.further_refunds.entry(source).or_default() };
                let known = refunds.entry(version).or_insert(refund);
                known.at = known.at.min(refund.at);
                // Duplicates from older releases carry the cumulative refunded amount, so keep the smaller one.
                if refund.amount.minor() < known.amount.minor() {
                    known.amount = refund.amount;
                }
            }
        }
        self.refunded_in_full = self.sale.as_ref().is_some_and(|sale| self.is_refunded(sale));
    }

    fn figures(&self, zone: Tz) -> Tally {
        let mut tally = Tally::default();
        if let Some(sale) = &self.sale {
            self.sales(sale, zone, &mut tally);
            if self.cancelled_at.is_none() && !(self.deducts_refunds && self.is_refunded(sale)) {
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

/// Takes an amount out of the refunds that are nearest to a time. Returns the time and share of each.
fn take_nearest(
    refunds: &mut [(DateTime<Utc>, Decimal)],
    time: DateTime<Utc>,
    mut left: Decimal,
) -> Vec<(DateTime<Utc>, Decimal)> {
    let mut nearest: Vec<_> = refunds.iter_mut().filter(|(_, amount)| *amount > Decimal::ZERO).collect();
    nearest.sort_by_key(|(at, _)| (*at - time).abs());
    let mut taken = Vec::new();
    for (at, amount) in nearest {
        let share = left.min(*amount);
        *amount -= share;
        left -= share;
        taken.extend((!share.is_zero()).then_some((*at, share)));
    }
    taken
}

impl OrderFacts {
    fn total(&self, sale: &Sale) -> Decimal {
        self.edits.values().chain([sale]).map(|part| part.total.decimal()).sum()
    }

    fn is_gift_card(&self, product_id: ProductId) -> bool {
        self.gift_cards.iter().any(|line| line.product_id == product_id)
    }

    fn is_refunded(&self, sale: &Sale) -> bool {
        let refunded: Decimal = self.all_refunds(sale).iter().map(|(_, amount)| amount).sum();
        !refunded.is_zero() && refunded == self.total(sale)
    }

    /// Returns the time and amount of each refund, oldest first.
    fn all_refunds(&self, sale: &Sale) -> Vec<(DateTime<Utc>, Decimal)> {
        let all = self.further_refunds.values().chain([&self.refunds]).flat_map(BTreeMap::values);
        let all = all.filter(|refund| refund.amount.currency() == sale.total.currency());
        let mut refunds: Vec<_> = all.map(|refund| (refund.at, refund.amount.decimal())).collect();
        if !self.further_refunds.is_empty() {
            refunds.sort_unstable();
        }
        // Cap refunds at the order total: events from older releases repeat earlier refunds.
        let mut left = self.total(sale);
        for (_, amount) in &mut refunds {
            *amount = left.min(*amount);
            left -= *amount;
        }
        refunds
    }

    /// Returns the refunds without their gift card lines. Orders reports the lines just after the money has moved.
    fn refunds_of_revenue(&self, sale: &Sale) -> Vec<(DateTime<Utc>, Decimal)> {
        let mut refunds = self.all_refunds(sale);
        for by_line in self.item_refunds.values().filter(|refund| !refund.reversed) {
            let cards = by_line.units.iter().zip(&by_line.amounts).filter(|((id, _), _)| self.is_gift_card(*id));
            take_nearest(&mut refunds, by_line.at, cards.map(|(_, amount)| amount.decimal()).sum());
        }
        refunds
    }

    fn sales(&self, sale: &Sale, zone: Tz, tally: &mut Tally) {
        let currency = sale.total.currency().code();
        let mut add = |at: DateTime<Utc>, dimension: &str, count: i64, amount: Decimal| {
            let figures = Figures { count, amount, ..Figures::default() };
            tally.add(ReportName::SalesPerDay, day_of(at, zone), dimension, currency, figures);
        };
        let cards: Decimal =
            self.gift_cards.iter().map(|line| line.value.decimal() * Decimal::from(line.quantity)).sum();
        add(sale.at, GROSS, 1, sale.total.decimal() - cards);
        self.edits.values().for_each(|edit| add(edit.at, GROSS, 0, edit.total.decimal()));
        if let Some(at) = self.cancelled_at {
            add(at, CANCELLED, 1, Decimal::ZERO);
        }
        let (mut revenue, mut refunds) = (self.total(sale) - cards, self.refunds_of_revenue(sale));
        // An exchange counts by its difference.
        for (edit, refund) in &self.exchanges {
            let Some((added, credited)) = self.edits.get(edit).zip(self.requested.get(refund)) else { continue };
            for (at, share) in take_nearest(&mut refunds, added.at, added.total.decimal().min(credited.decimal())) {
                add(at, GROSS, 0, -share);
                revenue -= share;
            }
        }
        // A plain amount refunds gift cards last.
        let mut refunded = Decimal::ZERO;
        for (at, amount) in refunds {
            let counted = revenue.min(refunded + amount) - revenue.min(refunded);
            refunded += amount;
            if !counted.is_zero() {
                add(at, REFUNDED, if counted.is_sign_negative() { -1 } else { 1 }, counted);
            }
        }
    }

    /// Dimension: the product. Count: orders, quantity: units, amount: line totals after discounts. Excludes refunded
    /// units.
    fn products(&self, sale: &Sale, zone: Tz, tally: &mut Tally) {
        let mut by_line: BTreeMap<(ProductId, u32), u32> = BTreeMap::new();
        for refund in self.item_refunds.values().filter(|it| !it.reversed) {
            for (at, (product_id, units)) in refund.units.iter().enumerate() {
                let sum = by_line.entry((*product_id, refund.nths.get(at).copied().unwrap_or(0))).or_default();
                *sum = sum.saturating_add(*units);
            }
        }
        let (mut counted, mut seen) = (BTreeSet::new(), BTreeMap::<ProductId, (u32, u32)>::new());
        let lines = [sale].into_iter().chain(self.edits.values()).flat_map(|part| &part.lines);
        for line in lines.filter(|line| !self.is_gift_card(line.product_id)) {
            // Older releases name only a product's first line, so an excess moves on to its next one.
            let (nth, refunded) = seen.entry(line.product_id).or_default();
            *refunded = refunded.saturating_add(by_line.get(&(line.product_id, *nth)).copied().unwrap_or(0));
            *nth += 1;
            let kept = line.quantity.saturating_sub(*refunded);
            *refunded -= line.quantity - kept;
            if kept == 0 {
                continue;
            }
            let ordered = Decimal::from(line.quantity);
            let total = line.unit_price.decimal() * ordered - line.discount.map_or(Decimal::ZERO, Money::decimal);
            let figures = Figures {
                count: i64::from(counted.insert(line.product_id)),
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
#[derive(Debug, Clone, Copy, PartialEq, Eq, domain::Named)]
pub(crate) enum Stage {
    CartsFilled,
    Checkouts,
    StockReserved,
    Paid,
    Confirmed,
    Shipped,
    Delivered,
}

/// Encodes the dimension as JSON, so that any failure code can be decoded again.
fn outcome_dimension(outcome: Outcome, code: Option<String>) -> String {
    serde_json::to_string(&(outcome, code)).expect("a pair of strings serialises to JSON")
}

/// Decodes a dimension of [`ReportName::SagaOutcomes`].
pub(crate) fn outcome_of(dimension: &str) -> Result<(Outcome, Option<String>), serde_json::Error> {
    json::from_str(dimension)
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
    let before: F = known.map(json::from_str).transpose()?.unwrap_or_default();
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
