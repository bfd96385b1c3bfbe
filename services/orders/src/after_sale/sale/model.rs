//! An order with its units and refunds, and the changes that parcels and returns make to it. No I/O.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use domain::{
    EventId, Language, LocationId, Money, OrderEditId, ProductId, RefundId, ShippingPart, StockLine, Tracking,
};
use events::{Draft, Event, OrderUpdated, RestockRequested};
use orders_client::{ItemQuantity, Order};
use service::Error;
use uuid::Uuid;

use super::Refund;
use crate::SERVICE;
use crate::checkout::model::{Cause, Step};
use crate::checkout::saga::{self, Input, State};
use crate::record::model::divide_balance;
use crate::record::units::{Shortage, Units};

/// The counts of one line item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Line {
    /// The unit counts.
    pub units: Units,
    /// The highest total of `units.restocked`, over the lines of this product, that the products service has confirmed.
    pub restock_confirmed: u32,
    /// Cancelled units that were not restocked.
    pub written_off: u32,
}

impl Line {
    /// Returns the counts of a line that was just sold.
    pub fn new(ordered: u32) -> Line {
        Line { units: Units { ordered, ..Units::default() }, restock_confirmed: 0, written_off: 0 }
    }
}

/// An order with everything that happened to it after the sale.
#[derive(Debug, Clone)]
pub struct Sale {
    /// The order as it was loaded. Only its balance, and the lines and totals of an edit, follow the changes.
    pub order: Order,
    /// The saga's state as it was loaded.
    pub state: State,
    /// The language that the shopper chose at checkout.
    pub language: Option<Language>,
    /// One entry per item of `order`, in the same order.
    pub lines: Vec<Line>,
    /// The shipping cost, split by tax rate: that of the checkout, and then that of each edit.
    pub shipping: Vec<ShippingPart>,
    /// For each of the last entries of `shipping`, the edit that added it.
    pub shipping_edits: Vec<OrderEditId>,
    /// All refunds, oldest first.
    pub refunds: Vec<Refund>,
    /// Whether the order was confirmed, even if it was cancelled later.
    pub was_confirmed: bool,
    /// Whether the previous release shipped the order, so that it has no stored fulfilment. Clear it after storing one.
    pub has_implicit_parcel: bool,
    /// The time of the transaction, by the database's clock.
    pub now: DateTime<Utc>,
    pub(super) refunds_revision: i64,
    /// The most of the balance that an open card hold pays.
    pub(super) hold: Option<Money>,
    /// When the sale was entered in the books, if an older release made it.
    pub(super) copied_at: Option<DateTime<Utc>>,
    /// The balance of the gift cards that the order sold, if [`Sale::sync`] was given it.
    pub(super) unspent_gift_cards: Option<Money>,
    pub(super) changes: Changes,
}

/// Everything that [`Sale::save`] has to write, besides the unit counts.
#[derive(Debug, Clone, Default)]
pub(super) struct Changes {
    pub has_new_units: bool,
    pub has_new_lines: bool,
    pub has_new_balance: bool,
    /// Whether the card hold was captured, is lost, or is no longer needed.
    pub has_ended_hold: bool,
    /// Whether a refund has changed the amounts of the current order.
    pub has_new_amounts: bool,
    /// Whether [`Sale::sync`] found that payments lacks the lines of an edit.
    pub has_unknown_edit: bool,
    pub has_first_parcel: bool,
    pub has_restock: bool,
    pub has_write_off: bool,
    /// The shipped units that were restocked at a named location.
    pub restock_locations: Vec<(LocationId, ProductId, u32)>,
    pub has_settled_refunds: bool,
    /// Whether a request was made that payments or products has to answer.
    pub needs_check: bool,
    /// The token of the check that [`Sale::sync`] has completed.
    pub finished_check: Option<Uuid>,
    /// Whether [`Sale::sync`] found nothing left to wait for but refunds of a bank transfer that staff must send.
    pub waits_for_staff: bool,
    /// Pending refunds by line that [`Sale::sync`] did not find in payments.
    pub unknown_refunds: Vec<RefundId>,
    pub refunds: BTreeSet<RefundId>,
    /// Refunds of plain amounts that have just succeeded, and of which the customer has not heard.
    pub plain_refunds: Vec<RefundId>,
    /// Refunds whose credit notes are not emailed.
    pub silent_refunds: Vec<RefundId>,
    pub tracking: Option<Tracking>,
    pub cancels_order: bool,
    pub drafts: Vec<Draft>,
    pub timeline: Vec<(Cause, Option<String>)>,
}

impl Changes {
    /// Returns whether the order reads differently afterwards.
    pub fn is_update(&self) -> bool {
        self.has_new_units || self.has_new_balance || self.has_new_amounts
    }

    /// Returns whether earlier views of the payments are outdated.
    pub fn is_revision(&self) -> bool {
        !self.refunds.is_empty() || self.has_new_balance
    }
}

impl Sale {
    /// Returns the units that are left to ship.
    pub fn unshipped(&self) -> Vec<ItemQuantity> {
        self.items(Units::unshipped)
    }

    /// Returns the units that can be returned.
    pub fn returnable(&self) -> Vec<ItemQuantity> {
        self.items(Units::returnable)
    }

    /// Returns one count for each line item, without those that are 0. Empty unless the order is sold.
    pub fn items(&self, count: impl Fn(&Units) -> u32) -> Vec<ItemQuantity> {
        let lines = self.order.items.iter().zip(&self.lines).filter(|_| self.state.is_sold());
        let items =
            lines.filter_map(|(item, line)| Some(ItemQuantity { item_id: item.id?, quantity: count(&line.units) }));
        items.filter(|item| item.quantity > 0).collect()
    }

    /// Returns the position in the order and the quantity of each of `items`.
    ///
    /// Errors: 422 for an item of another order, an item that is named twice, or a quantity of 0.
    pub fn positions(&self, items: &[ItemQuantity]) -> Result<Vec<(usize, u32)>, Error> {
        let mut seen = BTreeSet::new();
        let locate = |&ItemQuantity { item_id, quantity }: &ItemQuantity| {
            let position = self.order.items.iter().position(|item| item.id == Some(item_id));
            let problem = match position {
                Some(_) if !seen.insert(item_id) => "is listed twice",
                Some(_) if quantity == 0 => "needs a quantity of at least 1",
                Some(position) => return Ok((position, quantity)),
                None => "is not part of this order",
            };
            Err(Error::invalid("items", "invalid", format!("item {item_id} {problem}")))
        };
        items.iter().map(locate).collect()
    }

    /// Ships units. If they are the last ones, `OrderShipped` carries `tracking`.
    ///
    /// Errors: `order_not_shippable`, `quantity_unavailable`; 422 for invalid or no `items`.
    pub fn ship(&mut self, items: &[ItemQuantity], tracking: Option<Tracking>) -> Result<(), Error> {
        if saga::next(&self.state, Input::ShipPart).is_err() {
            return Err(Error::conflict("order_not_shippable", "only a confirmed order can be shipped"));
        }
        if self.unshipped().is_empty() {
            return Err(Error::conflict("order_not_shippable", "all units of this order were cancelled"));
        }
        require_items(items)?;
        self.changes.has_first_parcel = self.state == State::Confirmed;
        // The check captures a hold that is still open.
        self.changes.needs_check |= self.hold.is_some();
        self.changes.tracking = tracking;
        self.change(items, "shipped", Units::ship)
    }

    /// Makes the units of a cancelled parcel unshipped again.
    ///
    /// Errors: `fulfillment_not_cancellable`.
    pub fn unship(&mut self, items: &[ItemQuantity]) -> Result<(), Error> {
        let refusal = |message: &'static str| Error::conflict("fulfillment_not_cancellable", message);
        if saga::next(&self.state, Input::CancelParcel).is_err() {
            return Err(refusal("a parcel cannot be cancelled once its order is delivered"));
        }
        self.has_implicit_parcel = false;
        self.change(items, "unshipped", Units::unship)
            .map_err(|_| refusal("units of this parcel are in a return or were refunded, so it cannot be cancelled"))
    }

    /// Returns whether cancelling `items` leaves an order with no parcel and nothing to ship.
    pub fn is_emptied_by(&self, items: &[ItemQuantity]) -> bool {
        let unshipped = self.unshipped();
        self.state == State::Confirmed
            && items.len() == unshipped.len()
            && unshipped.iter().all(|it| items.contains(it))
    }

    /// Cancels the whole order: the saga refunds all that is left, and releases the units that were left to ship.
    ///
    /// Errors: `order_not_cancellable`, `gift_card_spent`.
    pub fn cancel_order(&mut self) -> Result<(), Error> {
        if self.state != State::Confirmed {
            return Err(Error::conflict("order_not_cancellable", "this order can no longer be cancelled"));
        }
        self.require_all_unspent()?;
        self.changes.cancels_order = true;
        Ok(())
    }

    /// Puts shipped units into a return.
    ///
    /// Errors: `quantity_unavailable`; 422 for invalid `items`.
    pub fn request_return(&mut self, items: &[ItemQuantity]) -> Result<(), Error> {
        self.change(items, "returned", Units::request_return)
    }

    /// Takes units that will not arrive out of their return.
    pub fn release_return(&mut self, items: &[ItemQuantity]) -> Result<(), Error> {
        self.change(items, "taken out of the return", Units::release_return)
    }

    /// Records that units of a return have arrived.
    pub fn receive_return(&mut self, items: &[ItemQuantity]) -> Result<(), Error> {
        self.change(items, "received", Units::receive_return)
    }

    /// Puts cancelled, returned or credited units back into stock.
    pub fn restock(&mut self, items: &[ItemQuantity]) -> Result<(), Error> {
        self.changes.has_restock |= !items.is_empty();
        self.changes.needs_check |= !items.is_empty();
        self.change(items, "restocked", Units::restock)
    }

    /// Records where restocked units that had shipped were put. `units` are positions with quantities.
    pub fn locate_restock(&mut self, location: Option<LocationId>, units: Vec<(usize, u32)>) {
        for (position, quantity) in units.into_iter().filter(|(_, quantity)| *quantity > 0) {
            let product_id = self.order.items[position].product_id;
            self.changes.restock_locations.extend(location.map(|location| (location, product_id, quantity)));
        }
    }

    /// Adds an entry to the timeline. The shopper can read it and it outlives the address, so `detail` must contain no
    /// personal data.
    pub fn note(&mut self, event: &str, detail: Option<String>) {
        let cause =
            Cause { event_id: EventId::new(), event: event.to_owned(), service: SERVICE.to_owned(), at: self.now };
        self.changes.timeline.push((cause, detail));
    }

    /// Returns whether this change ships the order's first parcel.
    pub fn has_first_parcel(&self) -> bool {
        self.changes.has_first_parcel
    }

    /// Returns whether this change records that a refund succeeded or was reversed.
    pub fn has_settled_refunds(&self) -> bool {
        self.changes.has_settled_refunds
    }

    /// Applies `step` to the units of each item. `verb` completes "can be …" in the error message.
    pub(super) fn change(
        &mut self,
        items: &[ItemQuantity],
        verb: &str,
        mut step: impl FnMut(&mut Units, u32) -> Result<(), Shortage>,
    ) -> Result<(), Error> {
        for (position, quantity) in self.positions(items)? {
            if let Err(Shortage { available }) = step(&mut self.lines[position].units, quantity) {
                let name = &self.order.items[position].name;
                let message = format!("{name}: {quantity} requested, but only {available} can be {verb}");
                return Err(Error::conflict("quantity_unavailable", message));
            }
            self.changes.has_new_units = true;
        }
        Ok(())
    }

    /// Sets the order's copy of its balance, of which a card hold pays what it can. A later check compares it with the
    /// payments service.
    pub(super) fn set_balance(&mut self, unpaid: Money) {
        if unpaid.is_zero() {
            (self.hold, self.order.hold_lost) = (None, false);
        }
        let (order, new) = (&mut self.order, divide_balance(unpaid, self.hold));
        self.changes.has_ended_hold |= order.amount_held.is_some() && self.hold.is_none();
        if (order.balance_due, order.amount_held) != new {
            (order.balance_due, order.amount_held) = new;
            (self.changes.has_new_balance, self.changes.needs_check) = (true, true);
        }
    }

    /// Adds up a count over the lines of each product, without totals of 0.
    pub(super) fn per_product(&self, count: impl Fn(&Line) -> u32) -> Vec<StockLine> {
        let mut totals: Vec<StockLine> = Vec::new();
        for (item, line) in self.order.items.iter().zip(&self.lines).filter(|(_, line)| count(line) > 0) {
            match totals.iter_mut().find(|total| total.product_id == item.product_id) {
                Some(total) => total.quantity += count(line),
                None => totals.push(StockLine { product_id: item.product_id, quantity: count(line) }),
            }
        }
        totals
    }

    /// Returns the restocked totals that the products service has not confirmed.
    pub(super) fn unconfirmed_restocks(&self) -> Vec<StockLine> {
        let mut totals = self.per_product(|line| line.units.restocked);
        for (item, line) in self.order.items.iter().zip(&self.lines) {
            totals.retain(|total| total.product_id != item.product_id || total.quantity > line.restock_confirmed);
        }
        totals
    }

    /// Records that the units which were cancelled since `before` do not go back into stock.
    pub(super) fn write_off_since(&mut self, before: &[Line]) {
        for (line, before) in self.lines.iter_mut().zip(before) {
            line.written_off += line.units.cancelled - before.units.cancelled;
            self.changes.has_write_off |= line.written_off > before.written_off;
        }
    }

    /// Returns the request without its `units`, which [`Sale::save`] adds.
    pub(super) fn restock_request(&self) -> RestockRequested {
        RestockRequested {
            order_id: self.order.id,
            lines: self.unconfirmed_restocks(),
            written_off: self.per_product(|line| line.written_off),
            units: None,
        }
    }

    /// Publishes one request for all units that this change restocks or writes off.
    pub(super) fn request_restock(&mut self) {
        if self.changes.has_restock {
            self.publish_and_note(&self.restock_request());
        } else if self.changes.has_write_off {
            self.publish(&self.restock_request());
        }
    }

    /// Publishes `OrderUpdated` if units or amounts changed, unless the saga's step publishes an event for the change.
    pub(super) fn publish_update(&mut self) {
        let has_event = self.saga_step().is_some_and(|step| matches!(step.input, Input::Ship | Input::Cancel));
        if self.changes.is_update() && !has_event {
            self.publish(&OrderUpdated { order_id: self.order.id });
        }
    }

    /// Returns the step that the order's saga has to take for this change, if any.
    pub(super) fn saga_step(&self) -> Option<Step> {
        if self.changes.cancels_order {
            return Some(Step::of(self.order.id, Input::Cancel));
        }
        let units: Vec<Units> = self.lines.iter().map(|line| line.units).collect();
        let tracking = self.changes.tracking.clone().or_else(|| self.order.tracking.clone());
        saga_input(&self.state, &units).map(|input| Step { tracking, ..Step::of(self.order.id, input) })
    }

    pub(super) fn publish(&mut self, event: &impl Event) {
        self.changes.drafts.push(Draft::new(event, self.order.version + 1, self.order.correlation_id, SERVICE));
    }

    /// Like [`Sale::publish`], and also adds the event to the timeline.
    pub(super) fn publish_and_note(&mut self, event: &impl Event) {
        self.publish(event);
        self.note_published();
    }

    /// Adds the last published event to the timeline.
    pub(super) fn note_published(&mut self) {
        self.changes.timeline.extend(self.changes.drafts.last().map(|draft| (Cause::of(&draft.envelope), None)));
    }
}

pub(super) fn require_items(items: &[ItemQuantity]) -> Result<(), Error> {
    if items.is_empty() { Err(Error::invalid("items", "missing", "items must name at least one item")) } else { Ok(()) }
}

/// Returns the input that brings an order's saga in line with its units, if it needs one.
fn saga_input(state: &State, lines: &[Units]) -> Option<Input> {
    let has_shipped = lines.iter().any(|units| units.shipped > 0);
    let has_unshipped = lines.iter().any(|units| units.unshipped() > 0);
    match (state, has_shipped, has_unshipped) {
        (State::Confirmed, true, true) => Some(Input::ShipPart),
        (State::Confirmed | State::PartlyShipped, true, false) => Some(Input::Ship),
        (State::Shipped, true, true) => Some(Input::CancelParcel),
        (State::Delivered, true, true) => Some(Input::AddUnits),
        (State::PartlyShipped | State::Shipped, false, _) => Some(Input::CancelOnlyParcel),
        _ => None,
    }
}
