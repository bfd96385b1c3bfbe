//! Unit counts of one line item, and the rules for changing them. No I/O.

use std::collections::BTreeMap;

use domain::OrderStatus;
use orders_client::fulfillments::ItemUnits;
use orders_client::{Order, OrderItem};
use products_client::stockroom::ProductQuantity;

/// The units of one line item. Each is unshipped, cancelled or shipped. A shipped unit is with the customer, on its way
/// back, returned or credited. Only cancelled, returned and credited units can be refunded or restocked.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Units {
    /// Units bought.
    pub ordered: u32,
    /// Units in fulfilments that are not cancelled.
    pub shipped: u32,
    /// Units that will not be shipped.
    pub cancelled: u32,
    /// Shipped units in a return that has not arrived yet. The column is `in_return`.
    pub returning: u32,
    /// Shipped units that came back in a return.
    pub returned: u32,
    /// Shipped units that were refunded without a return.
    pub credited: u32,
    /// Units in pending and succeeded refunds.
    pub refunded: u32,
    /// Units whose refund failed, and can be made again.
    pub refund_failed: u32,
    /// Units put back into stock.
    pub restocked: u32,
}

/// Error for a change of more units than are available.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shortage {
    /// Number of units that the change could have taken.
    pub available: u32,
}

/// The units that a refund by line may take, after those whose refund failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefundSource {
    /// Unshipped units, which it cancels, and then shipped ones.
    UnshippedFirst,
    /// Only shipped units.
    Shipped,
}

fn require(quantity: u32, available: u32) -> Result<(), Shortage> {
    if quantity <= available { Ok(()) } else { Err(Shortage { available }) }
}

impl Units {
    /// Returns the number of units that are left to ship.
    pub fn unshipped(&self) -> u32 {
        self.ordered - self.shipped - self.cancelled
    }

    /// Returns the number of shipped units that are neither in a return nor refunded.
    pub fn returnable(&self) -> u32 {
        self.shipped - self.returning - self.returned - self.credited
    }

    /// Returns the number of units that [`Units::refund`] can take.
    pub fn refundable(&self) -> u32 {
        self.refund_failed + self.unshipped() + self.returnable()
    }

    /// Returns the number of units that the customer no longer has to pay for.
    fn given_up(&self) -> u32 {
        self.cancelled + self.returned + self.credited
    }

    /// Returns the counts of a shipped or delivered order. The previous release ships an order without counting units.
    pub(crate) fn all_shipped(self) -> Units {
        Units { shipped: self.ordered - self.cancelled, ..self }
    }

    /// Ships unshipped units.
    pub fn ship(&mut self, quantity: u32) -> Result<(), Shortage> {
        require(quantity, self.unshipped()).map(|()| self.shipped += quantity)
    }

    /// Makes the units of a cancelled parcel unshipped again.
    pub fn unship(&mut self, quantity: u32) -> Result<(), Shortage> {
        require(quantity, self.returnable()).map(|()| self.shipped -= quantity)
    }

    /// Cancels and refunds unshipped units.
    pub fn cancel(&mut self, quantity: u32) -> Result<(), Shortage> {
        require(quantity, self.unshipped())?;
        self.cancelled += quantity;
        self.refunded += quantity;
        Ok(())
    }

    /// Refunds units that are in no return. Returns how many of them were not in a failed refund before.
    pub fn refund(&mut self, quantity: u32, source: RefundSource) -> Result<u32, Shortage> {
        let unshipped = match source {
            RefundSource::UnshippedFirst => self.unshipped(),
            RefundSource::Shipped => 0,
        };
        require(quantity, self.refund_failed + unshipped + self.returnable())?;
        let new = quantity.saturating_sub(self.refund_failed);
        self.refund_failed -= quantity - new;
        self.cancelled += new.min(unshipped);
        self.credited += new.saturating_sub(unshipped);
        self.refunded += quantity;
        Ok(new)
    }

    /// Records that the refund of these units has failed.
    pub fn fail_refund(&mut self, quantity: u32) {
        self.refunded -= quantity;
        self.refund_failed += quantity;
    }

    /// Puts shipped units into a return.
    pub fn request_return(&mut self, quantity: u32) -> Result<(), Shortage> {
        require(quantity, self.returnable()).map(|()| self.returning += quantity)
    }

    /// Takes units that will not arrive out of their return.
    pub fn release_return(&mut self, quantity: u32) -> Result<(), Shortage> {
        require(quantity, self.returning).map(|()| self.returning -= quantity)
    }

    /// Records that units of a return have arrived.
    pub fn receive_return(&mut self, quantity: u32) -> Result<(), Shortage> {
        self.release_return(quantity).map(|()| self.returned += quantity)
    }

    /// Refunds returned units.
    pub fn refund_returned(&mut self, quantity: u32) -> Result<(), Shortage> {
        require(quantity, self.given_up() - self.refunded - self.refund_failed).map(|()| self.refunded += quantity)
    }

    /// Puts cancelled, returned or credited units back into stock.
    pub fn restock(&mut self, quantity: u32) -> Result<(), Shortage> {
        require(quantity, self.given_up() - self.restocked).map(|()| self.restocked += quantity)
    }
}

/// Adds up some units of each line by product, without totals of 0. No line counts more units than it has.
pub fn per_product(order: &Order, count: impl Fn(&OrderItem) -> u32) -> Vec<ProductQuantity> {
    let mut totals: BTreeMap<_, i32> = BTreeMap::new();
    for item in order.items.iter().filter(|item| count(item) > 0) {
        *totals.entry(item.product_id).or_default() += count(item).min(item.quantity).cast_signed();
    }
    totals.into_iter().map(|(product_id, quantity)| ProductQuantity { product_id, quantity }).collect()
}

/// Returns the counts that the API shows for a line item of an order with this status.
pub fn item_units(status: OrderStatus, stored: Units) -> ItemUnits {
    let is_shipped = matches!(status, OrderStatus::Shipped | OrderStatus::Delivered);
    let units = if is_shipped { stored.all_shipped() } else { stored };
    let if_sold = |count: u32| if is_shipped || status == OrderStatus::Confirmed { count } else { 0 };
    ItemUnits {
        shipped: units.shipped,
        unshipped: if_sold(units.unshipped()),
        cancelled: units.cancelled,
        returned: units.returned,
        refunded: units.refunded,
        refundable: if_sold(units.refundable()),
        returnable: if_sold(units.returnable()),
        refund_failed: units.refund_failed,
    }
}
