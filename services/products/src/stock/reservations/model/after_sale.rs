//! Stock rules for units that an order gives up: they are restocked, written off or released.
//!
//! Requests carry totals, so one that is repeated or late changes nothing.

use std::collections::BTreeMap;

use domain::{OrderId, ProductId, StockLine};
use events::{RestockRequested, StockRestocked};
use products_client::StockPolicy;

use super::bundles::goods_of_lines;
use super::{Illegal, Ledger, Reservation, ReservationState, units_of};

/// For an order and a product, the units that newer orders outside the batch hold or have bought, and that have not shipped.
pub type LaterUnits = BTreeMap<(OrderId, ProductId), i64>;

/// A change to the received stock that an order causes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Correction {
    /// The order.
    pub order_id: OrderId,
    /// The product.
    pub product_id: ProductId,
    /// Why the stock changes.
    pub kind: CorrectionKind,
    /// Units added, or removed if negative.
    pub change: i32,
    /// The available stock afterwards.
    pub available: i32,
}

/// The cause of a [`Correction`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CorrectionKind {
    /// Units that were sold untracked came back to a product that is now tracked.
    Restocked,
    /// Written-off units had never arrived, so they are not missing from the stock.
    BackorderCancelled,
    /// A released order had written-off units.
    WrittenOff,
}

impl Correction {
    /// Returns the text for the stock history.
    pub fn reason(&self) -> String {
        let cause = match self.kind {
            CorrectionKind::Restocked => "restocked after an untracked sale",
            CorrectionKind::BackorderCancelled => "backorder cancelled",
            CorrectionKind::WrittenOff => "refunded without restocking",
        };
        format!("{cause}, order {}", self.order_id)
    }
}

/// Returns the restocked totals of a request. Its `lines` omit the confirmed ones, without which the total of a component
/// that several lines share would be too low.
pub fn restocked_totals(request: &RestockRequested) -> Vec<StockLine> {
    let Some(units) = &request.units else { return request.lines.clone() };
    let restocked = units.lines.iter().filter(|line| line.restocked > 0);
    restocked.map(|line| StockLine { product_id: line.product_id, quantity: line.restocked }).collect()
}

impl Ledger {
    /// Adds what a write-off needs to know of a product whose stock is negative.
    #[must_use]
    pub fn with_later_units(self, later_units: LaterUnits) -> Ledger {
        Ledger { later_units, ..self }
    }

    /// Applies a request, and returns its reply if it has one. A request can overtake the order's confirmation, so a
    /// reservation that is still held counts too. A release has already settled every line of the reservation.
    pub(super) fn restock(
        &mut self,
        standing: Option<ReservationState>,
        request: RestockRequested,
    ) -> Result<Option<StockRestocked>, Illegal> {
        let totals = restocked_totals(&request);
        let RestockRequested { order_id, mut lines, written_off, .. } = request;
        let mut standing = standing.ok_or(Illegal::NeverHeld(order_id))?;
        let bundles = standing.hold().map_or(&[][..], |hold| &hold.bundles);
        let [totals, written_off, requested] = [&totals, &written_off, &lines].map(|it| goods_of_lines(bundles, it));
        let mut changed = Vec::from_iter(requested.iter().map(|line| line.product_id));
        match &mut standing {
            ReservationState::Held(hold) | ReservationState::Committed(hold) => {
                self.restock_untracked(order_id, hold, &totals);
                self.restock_reserved(hold, &totals);
                changed.extend(self.write_off(order_id, hold, &written_off));
            }
            ReservationState::Released(Some(hold)) => self.restock_untracked(order_id, hold, &totals),
            ReservationState::Released(None) => {}
            ReservationState::Refused(_) => return Err(Illegal::NeverHeld(order_id)),
        }
        for product_id in changed {
            if lines.iter().all(|line| line.product_id != product_id) {
                lines.push(StockLine { product_id, quantity: 0 });
            }
        }
        self.set(order_id, standing);
        Ok((!lines.is_empty()).then_some(StockRestocked { order_id, lines }))
    }

    /// Returns the units of a reservation to stock, except those that are back already or written off.
    pub(super) fn release(
        &mut self,
        order_id: OrderId,
        mut hold: Reservation,
        written_off: &[StockLine],
    ) -> Reservation {
        let written_off = goods_of_lines(&hold.bundles, written_off);
        self.write_off(order_id, &mut hold, &written_off);
        for &StockLine { product_id, quantity } in &hold.lines {
            let open = quantity - units_of(&hold.restocked, product_id);
            self.shift(product_id, open.cast_signed());
            let lost = units_of(&hold.written_off, product_id).min(open);
            self.correct(order_id, product_id, CorrectionKind::WrittenOff, -lost.cast_signed());
        }
        hold
    }

    fn restock_reserved(&mut self, hold: &mut Reservation, totals: &[StockLine]) {
        for &StockLine { product_id, quantity } in totals {
            let before = units_of(&hold.restocked, product_id);
            let after = quantity.min(hold.reserved(product_id).unwrap_or(0));
            if after > before {
                self.shift(product_id, (after - before).cast_signed());
                hold.restocked.insert(product_id, after);
            }
        }
    }

    /// These units were never taken from the stock, so they count as received. Their total is kept even while the
    /// product is untracked, so that a later request does not add them.
    fn restock_untracked(&mut self, order_id: OrderId, hold: &mut Reservation, totals: &[StockLine]) {
        for &StockLine { product_id, quantity } in totals {
            let new = quantity.saturating_sub(units_of(&hold.restocked, product_id));
            if new == 0 || hold.reserved(product_id).is_some() {
                continue;
            }
            hold.restocked.insert(product_id, quantity);
            if self.shelf.products.get(&product_id).is_some_and(|product| product.policy != StockPolicy::Untracked) {
                self.correct(order_id, product_id, CorrectionKind::Restocked, new.cast_signed());
            }
        }
    }

    /// Written-off units stay sold, unless the order was still waiting for them: a unit that never arrived cannot be
    /// lost. Returns the products whose stock changed.
    fn write_off(&mut self, order_id: OrderId, hold: &mut Reservation, totals: &[StockLine]) -> Vec<ProductId> {
        let mut changed = Vec::new();
        for &StockLine { product_id, quantity } in totals {
            let before = units_of(&hold.written_off, product_id);
            let after = quantity.min(hold.reserved(product_id).unwrap_or(0));
            if after <= before {
                continue;
            }
            hold.written_off.insert(product_id, after);
            let missing = (after - before).min(self.awaited(order_id, product_id));
            if missing > 0 {
                self.correct(order_id, product_id, CorrectionKind::BackorderCancelled, missing.cast_signed());
                changed.push(product_id);
            }
        }
        changed
    }

    /// Returns the most units that an order can still be waiting for. Deliveries serve the oldest order first, so a
    /// negative stock is that of the newest ones.
    fn awaited(&self, order_id: OrderId, product_id: ProductId) -> u32 {
        let open = |standing: &ReservationState| match standing {
            ReservationState::Held(hold) | ReservationState::Committed(hold) => {
                let given_up = units_of(&hold.restocked, product_id) + units_of(&hold.written_off, product_id);
                hold.reserved(product_id).unwrap_or(0).saturating_sub(given_up)
            }
            ReservationState::Refused(_) | ReservationState::Released(_) => 0,
        };
        let later = self.orders.iter().filter(|(id, _)| **id > order_id);
        let in_batch: i64 = later.map(|(_, order)| i64::from(open(&order.standing))).sum();
        let outside = self.later_units.get(&(order_id, product_id)).copied().unwrap_or(0);
        let available = self.shelf.products.get(&product_id).map_or(0, |product| product.available);
        u32::try_from(-i64::from(available) - in_batch - outside).unwrap_or(0)
    }

    fn correct(&mut self, order_id: OrderId, product_id: ProductId, kind: CorrectionKind, change: i32) {
        if change != 0 {
            self.shift(product_id, change);
            let available = self.shelf.products.get(&product_id).map_or(0, |product| product.available);
            self.corrections.push(Correction { order_id, product_id, kind, change, available });
        }
    }
}
