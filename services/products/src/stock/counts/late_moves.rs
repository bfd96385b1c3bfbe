//! Parcels and restocks that happened before a count, and were applied after it. No I/O.
//!
//! The count already included their units, so a correction takes their effect back at each counted location.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use domain::{LocationId, OrderId, ProductId};
use products_client::StockPolicy;
use products_client::locations::Location;
use products_client::stockroom::StockMovementKind::{self, Counted, Restocked, WrittenOff};

use super::model::{Movement, Stockroom};

const REASON: &str = "the count already included these units";

/// The time of the latest count of each variant at each location.
pub type CountTimes = BTreeMap<(ProductId, LocationId), DateTime<Utc>>;

/// A change of one variant's stock on hand that an order has caused, and that the figures already have.
#[derive(Debug, Clone)]
pub struct LateMove {
    pub order_id: OrderId,
    pub product_id: ProductId,
    pub kind: StockMovementKind,
    pub named_location_id: Option<LocationId>,
    pub change: i32,
    /// False if the units were sold untracked.
    pub is_reserved: bool,
    pub made_at: DateTime<Utc>,
    pub applied_at: DateTime<Utc>,
}

/// When a location was last counted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Count {
    BeforeMove,
    BeforeReport,
    AfterReport,
}

impl LateMove {
    /// Returns whether the latest count at some location lies between the move and its report.
    pub fn was_overtaken(&self, counts: &CountTimes) -> bool {
        self.counts(counts).values().any(|count| *count == Count::BeforeReport)
    }

    fn counts(&self, counts: &CountTimes) -> BTreeMap<LocationId, Count> {
        let when = |at| match at {
            at if at <= self.made_at => Count::BeforeMove,
            at if at < self.applied_at => Count::BeforeReport,
            _ => Count::AfterReport,
        };
        let [first, last] = [uuid::Uuid::nil(), uuid::Uuid::max()].map(|id| (self.product_id, LocationId(id)));
        counts.range(first..=last).map(|((_, location), at)| (*location, when(*at))).collect()
    }
}

impl Stockroom {
    /// Corrects the counts that overtook these moves, which must be sorted by time. `history` has what changed the stock
    /// since the first move, except the parcels and restocks of other orders.
    pub fn correct_counts(&mut self, moves: Vec<LateMove>, counts: &CountTimes, history: &[(DateTime<Utc>, Movement)]) {
        // A report has totals, so a parcel and its cancellation may have left no movement.
        let key = |it: &LateMove| (it.order_id, it.product_id, it.kind, it.named_location_id);
        let mut sums: Vec<LateMove> = Vec::new();
        for next in moves {
            match sums.iter_mut().find(|sum| key(sum) == key(&next) && sum.counts(counts) == next.counts(counts)) {
                Some(sum) => sum.change = sum.change.saturating_add(next.change),
                None => sums.push(next),
            }
        }
        for late in sums {
            let since = history.iter().filter(|(at, it)| *at >= late.made_at && it.product_id == late.product_id);
            self.correct(&late, &late.counts(counts), &Vec::from_iter(since.map(|(_, it)| it)));
        }
    }

    fn correct(&mut self, late: &LateMove, counts: &BTreeMap<LocationId, Count>, since: &[&Movement]) {
        let LateMove { product_id, kind, named_location_id, .. } = *late;
        let order_id = Some(late.order_id);
        let [recorded, due] = self.effects(late, since);
        for (location_id, due) in due {
            // The report shared an automatic parcel out by the counted figures, and not by those of its time.
            let change = due - recorded[&location_id];
            let moved = Movement {
                product_id,
                location_id,
                change,
                kind,
                reason: None,
                order_id,
                named_location_id,
                is_hidden: false,
            };
            self.record(moved.clone());
            let included = match counts.get(&location_id) {
                None | Some(Count::BeforeMove) => 0,
                Some(Count::BeforeReport) => due,
                Some(Count::AfterReport) => change,
            };
            self.record(Movement { change: -included, kind: Counted, reason: Some(REASON.to_owned()), ..moved });
        }
    }

    /// Returns the change at each location that a move has made, and the one that it would have made at its time.
    fn effects(&self, late: &LateMove, since: &[&Movement]) -> [BTreeMap<LocationId, i32>; 2] {
        let Some(variant) = self.variants.get(&late.product_id).filter(|it| !it.is_bundle) else {
            return Default::default();
        };
        let own = since.iter().filter(|it| it.order_id == Some(late.order_id));
        let alike = own.filter(|it| (it.kind, it.named_location_id) == (late.kind, late.named_location_id));
        let is_restock = late.kind == Restocked;
        let change = match late.kind {
            // Backordered units were never on hand, so the history gives them back.
            WrittenOff => (late.change + alike.clone().map(|it| it.change.max(0)).sum::<i32>()).min(0),
            Restocked if !late.is_reserved && variant.policy == StockPolicy::Untracked => 0,
            _ => late.change,
        };
        if late.named_location_id.is_some() || is_restock || !late.is_reserved {
            let named = late.named_location_id.filter(|_| late.is_reserved || is_restock);
            let location = self.location(named).unwrap_or(&self.locations[0]);
            return [(); 2].map(|()| BTreeMap::from([(location.id, change)]));
        }
        let recorded = self.shares(change, |location| {
            let here = alike.clone().filter(|it| it.location_id == location.id);
            here.map(|it| (it.change * change.signum()).max(0)).sum()
        });
        if change > 0 {
            return [recorded.clone(), recorded];
        }
        let corrections = self.movements.iter().filter(|it| it.kind == Counted && it.product_id == late.product_id);
        let later = since.iter().copied().chain(corrections);
        let later = later.filter(|it| it.kind == Counted || it.order_id.is_none_or(|id| id == late.order_id));
        let level_then = |location: &Location| {
            let here = later.clone().filter(|it| it.location_id == location.id);
            here.fold(self.level(variant, location), |level, it| level.saturating_sub(it.change))
        };
        [recorded, self.shares(change, level_then)]
    }

    /// Splits a change among the online locations, up to their limits. The default one comes first, and takes the rest.
    fn shares(&self, change: i32, limit: impl Fn(&Location) -> i32) -> BTreeMap<LocationId, i32> {
        let (mut shares, mut rest) = (BTreeMap::new(), change);
        for location in self.locations.iter().filter(|it| it.sells_online) {
            let share = limit(location).clamp(0, rest.abs()) * change.signum();
            shares.insert(location.id, share);
            rest -= share;
        }
        *shares.entry(self.locations[0].id).or_default() += rest;
        shares
    }
}
