//! Stock reservation rules: first come first served, all lines of an order or none, and no overselling.
//!
//! Invariant, per product: available + reserved + sold = received. [`Ledger::apply`] moves units between the three, and
//! changes what was received only with a [`Correction`]. The requests of a batch are applied in sequence to the running stock, so a batch has the same
//! effect as its requests one by one.
//!
//! The invariant holds under every [`StockPolicy`]. A backorder takes `available` below zero. An untracked product gets
//! no line in the reservation, so a release after a change of policy cannot return units that were never taken.

mod after_sale;
pub mod bundles;

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, TimeDelta, Utc};
use domain::{
    CartId, Money, OrderId, OrderLine, ProductId, ProductPrice, RefusedLine, ReservationId, SoldBundle, StaffLine,
    StockLine, StockRefusal, Surcharge,
};
use events::{RestockRequested, StockReleased, StockReservationFailed, StockReserved, StockRestocked};
use products_client::StockPolicy;

pub use self::after_sale::{Correction, CorrectionKind, LaterUnits, restocked_totals};
use self::bundles::{goods, parts};
use crate::catalogue::model::entry::MAX_UNITS;

/// A stock request from an order.
#[derive(Debug, Clone, PartialEq)]
pub enum Request {
    /// Reserve all lines.
    Place(Placement),
    /// The order is paid: turn the reservation into a sale.
    Commit(OrderId),
    /// Release the order's stock and reject any later reservation for it. The lines are written off instead.
    Release(OrderId, CartId, Vec<StockLine>),
    /// Restock and write off units, until the request's totals are reached.
    Restock(RestockRequested),
}

/// An order's request to reserve stock.
#[derive(Debug, Clone, PartialEq)]
pub struct Placement {
    /// The order.
    pub order_id: OrderId,
    /// The cart it came from.
    pub cart_id: CartId,
    /// The lines to reserve, with the highest prices that the shopper accepts. Lines of the same product add up.
    pub lines: Vec<OrderLine>,
    /// The id that the reservation gets if it succeeds.
    pub reservation_id: ReservationId,
    /// How much longer than usual the reservation lasts, because the order waits for the shopper to pay.
    pub payment_wait: TimeDelta,
}

impl Request {
    /// Returns the id of the requesting order.
    pub fn order_id(&self) -> OrderId {
        match self {
            Request::Place(placement) => placement.order_id,
            Request::Commit(order_id) | Request::Release(order_id, ..) => *order_id,
            Request::Restock(request) => request.order_id,
        }
    }
}

/// The reply event to a request.
#[derive(Debug, Clone, PartialEq)]
pub enum StockReply {
    /// All lines are reserved.
    Reserved(StockReserved),
    /// Nothing was reserved.
    Failed(StockReservationFailed),
    /// The reservation is released.
    Released(StockReleased),
    /// The units are back in stock.
    Restocked(StockRestocked),
}

/// The product data needed to decide a reservation.
#[derive(Debug, Clone, PartialEq)]
pub struct OnShelf {
    /// Product name.
    pub name: String,
    /// Base price of one unit.
    pub price: Money,
    /// Units in stock; negative if some are backordered.
    pub available: i32,
    /// Whether stock limits sales.
    pub policy: StockPolicy,
    /// Deleted or a draft. Released units still return to it.
    pub is_deleted: bool,
}

impl OnShelf {
    /// The most that an order can buy now.
    pub(crate) fn sellable(&self) -> i64 {
        match self.policy {
            StockPolicy::Tracked => self.available.into(),
            StockPolicy::Backorder => (i64::from(self.available) + i64::from(MAX_UNITS)).min(i32::MAX.into()),
            StockPolicy::Untracked => i64::MAX,
        }
    }
}

/// The unit price of each product in the orders to which a price list applies.
pub type ListPrices = BTreeMap<(OrderId, ProductId), Money>;

/// The surcharges of each product in the orders that fill in its inputs.
pub type Surcharges = BTreeMap<(OrderId, ProductId), Vec<Surcharge>>;

/// The locked products of a batch. The default is empty, so nothing can be reserved from it.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Shelf {
    /// Products by id.
    pub products: BTreeMap<ProductId, OnShelf>,
    /// The current contents of the bundles among them. Their components are in `products`.
    pub bundles: Vec<SoldBundle>,
    /// Expiry time for reservations made now, by the database's clock.
    pub hold_until: DateTime<Utc>,
}

/// A stock reservation: the units that an order has reserved or bought.
#[derive(Debug, Clone, PartialEq)]
pub struct Reservation {
    /// Reservation id.
    pub reservation_id: ReservationId,
    /// One line per product whose stock is counted, in the order of their ids.
    pub lines: Vec<StockLine>,
    /// Expiry time, well after the saga's deadline.
    pub expires_at: DateTime<Utc>,
    /// Units that are back in stock, also of products that were sold untracked. Products without any may be omitted,
    /// here and in `written_off`.
    pub restocked: BTreeMap<ProductId, u32>,
    /// Units of `lines` that were cancelled without restocking.
    pub written_off: BTreeMap<ProductId, u32>,
    /// The order's bundles. The other fields have their components in their place.
    pub bundles: Vec<SoldBundle>,
}

impl Reservation {
    /// Returns the quantity of a product's line; `None` if it was sold untracked.
    pub fn reserved(&self, product_id: ProductId) -> Option<u32> {
        self.lines.iter().find(|line| line.product_id == product_id).map(|line| line.quantity)
    }
}

/// Returns a product's entry in one of the maps of a [`Reservation`].
pub fn units_of(counts: &BTreeMap<ProductId, u32>, product_id: ProductId) -> u32 {
    counts.get(&product_id).copied().unwrap_or(0)
}

/// The state of an order's stock reservation.
#[derive(Debug, Clone, PartialEq)]
pub enum ReservationState {
    /// The lines are reserved.
    Held(Reservation),
    /// The lines are sold.
    Committed(Reservation),
    /// The reservation was rejected because of these lines.
    Refused(Vec<RefusedLine>),
    /// The stock was released, which is final. `None` if the release came before any reservation.
    Released(Option<Reservation>),
}

impl ReservationState {
    /// Returns the current or former reservation, if there was one.
    pub fn hold(&self) -> Option<&Reservation> {
        match self {
            ReservationState::Held(hold) | ReservationState::Committed(hold) => Some(hold),
            ReservationState::Released(hold) => hold.as_ref(),
            ReservationState::Refused(_) => None,
        }
    }
}

/// An order's reservation state and its cart.
#[derive(Debug, Clone, PartialEq)]
pub struct OrderStock {
    /// The cart.
    pub cart_id: CartId,
    /// The reservation state.
    pub standing: ReservationState,
}

/// A request that a correct orders service never sends.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Illegal {
    /// The order was confirmed without a reservation.
    #[error("order {0} is confirmed, but no stock was ever reserved for it")]
    NeverHeld(OrderId),
    /// The order has no lines, or a line with quantity zero.
    #[error("order {0} has no lines, or a line with quantity zero")]
    AsksForNothing(OrderId),
}

/// In-memory state of one batch: the locked products and orders, and the changes made to them.
#[derive(Debug, Clone)]
pub struct Ledger {
    shelf: Shelf,
    orders: BTreeMap<OrderId, OrderStock>,
    known_before: BTreeSet<OrderId>,
    moves: BTreeMap<ProductId, i32>,
    corrections: Vec<Correction>,
    untracked_sales: Vec<(OrderId, StockLine)>,
    later_units: LaterUnits,
    list_prices: ListPrices,
    surcharges: Surcharges,
    touched_orders: BTreeSet<OrderId>,
}

impl Ledger {
    /// Creates a ledger from the locked rows. `shelf` must contain every product that the batch can touch.
    pub fn new(shelf: Shelf, orders: BTreeMap<OrderId, OrderStock>) -> Ledger {
        let known_before = orders.keys().copied().collect();
        Ledger {
            shelf,
            orders,
            known_before,
            moves: BTreeMap::new(),
            corrections: Vec::new(),
            untracked_sales: Vec::new(),
            later_units: LaterUnits::new(),
            list_prices: ListPrices::new(),
            surcharges: Surcharges::new(),
            touched_orders: BTreeSet::new(),
        }
    }

    /// Sets the prices that replace the base prices, and the surcharges.
    pub fn with_prices(self, list_prices: ListPrices, surcharges: Surcharges) -> Ledger {
        Ledger { list_prices, surcharges, ..self }
    }

    fn price(&self, placement: &Placement, line: &OrderLine, product: &OnShelf) -> ProductPrice {
        let key = (placement.order_id, line.product_id);
        ProductPrice {
            product_id: line.product_id,
            unit_price: self.list_prices.get(&key).copied().unwrap_or(product.price),
            surcharges: self.surcharges.get(&key).cloned().unwrap_or_default(),
        }
    }

    /// Applies one request and returns its reply event, if it has one.
    ///
    /// A duplicate request gets the same reply and changes nothing. An illegal request returns an error and leaves the
    /// ledger unchanged.
    pub fn apply(&mut self, request: Request) -> Result<Option<StockReply>, Illegal> {
        let order_id = request.order_id();
        let standing = self.orders.get(&order_id).map(|order| order.standing.clone());
        let lowered_prices = self.lowered_prices(&request);
        let (cart_id, next) = match (standing, request) {
            (None, Request::Place(placement)) => (placement.cart_id, self.place(&placement)?),
            // A duplicate: repeat the reply.
            (
                Some(ReservationState::Held(_) | ReservationState::Committed(_) | ReservationState::Refused(_)),
                Request::Place(_),
            ) => {
                return Ok(self.first_reply(order_id, lowered_prices));
            }
            // The release arrived before the order.
            (Some(ReservationState::Released(_)), Request::Place(_)) => return Ok(None),

            (Some(ReservationState::Held(hold)), Request::Commit(_)) => {
                self.set(order_id, ReservationState::Committed(hold));
                return Ok(None);
            }
            (Some(ReservationState::Committed(_) | ReservationState::Released(_)), Request::Commit(_)) => {
                return Ok(None);
            }
            (None | Some(ReservationState::Refused(_)), Request::Commit(_)) => {
                return Err(Illegal::NeverHeld(order_id));
            }

            (standing, Request::Restock(request)) => {
                return Ok(self.restock(standing, request)?.map(StockReply::Restocked));
            }

            (None | Some(ReservationState::Refused(_)), Request::Release(_, cart_id, _)) => {
                (cart_id, ReservationState::Released(None))
            }
            (
                Some(ReservationState::Held(hold) | ReservationState::Committed(hold)),
                Request::Release(_, cart_id, lost),
            ) => (cart_id, ReservationState::Released(Some(self.release(order_id, hold, &lost)))),
            (Some(ReservationState::Released(hold)), Request::Release(..)) => {
                return Ok(Some(released(order_id, hold.as_ref())));
            }
        };
        self.orders.entry(order_id).or_insert_with(|| OrderStock { cart_id, standing: next.clone() });
        self.set(order_id, next);
        Ok(match &self.orders[&order_id].standing {
            ReservationState::Released(hold) => Some(released(order_id, hold.as_ref())),
            ReservationState::Held(_) | ReservationState::Committed(_) | ReservationState::Refused(_) => {
                self.first_reply(order_id, lowered_prices)
            }
        })
    }

    fn set(&mut self, order_id: OrderId, standing: ReservationState) {
        if let Some(order) = self.orders.get_mut(&order_id) {
            order.standing = standing;
            self.touched_orders.insert(order_id);
        }
    }

    /// Reserves all lines or none.
    fn place(&mut self, placement: &Placement) -> Result<ReservationState, Illegal> {
        if placement.lines.is_empty() || placement.lines.iter().any(|line| line.quantity == 0) {
            return Err(Illegal::AsksForNothing(placement.order_id));
        }
        let ordered = Vec::from_iter(placement.lines.iter().filter(|line| line.by_staff != Some(StaffLine::Custom)));
        let is_ordered = |bundle: &&SoldBundle| ordered.iter().any(|line| line.product_id == bundle.product_id);
        let bundles = Vec::from_iter(self.shelf.bundles.iter().filter(is_ordered).cloned());
        let wanted = goods(&bundles, ordered.iter().map(|line| (line.product_id, line.quantity)));
        let refused = self.refusals(placement, &ordered, &wanted);
        if !refused.is_empty() {
            return Ok(ReservationState::Refused(refused));
        }
        let mut lines = Vec::with_capacity(wanted.len());
        for line in wanted {
            if self.shelf.products.get(&line.product_id).is_some_and(|it| it.policy == StockPolicy::Untracked) {
                self.untracked_sales.push((placement.order_id, line));
                continue;
            }
            // It fits: what is sellable is no larger, and more would have been refused.
            self.shift(line.product_id, -line.quantity.cast_signed());
            lines.push(line);
        }
        Ok(ReservationState::Held(Reservation {
            reservation_id: placement.reservation_id,
            lines,
            expires_at: self.shelf.hold_until + placement.payment_wait,
            restocked: BTreeMap::new(),
            written_off: BTreeMap::new(),
            bundles,
        }))
    }

    /// Returns the lines that cannot be reserved, one per product.
    fn refusals(&self, placement: &Placement, ordered: &[&OrderLine], wanted: &[StockLine]) -> Vec<RefusedLine> {
        let sellable = |id| self.shelf.products.get(&id).map_or(0, OnShelf::sellable);
        let is_short = |id| wanted.iter().any(|it| it.product_id == id && sellable(id) < it.quantity.into());
        let mut refused: Vec<RefusedLine> = Vec::new();
        for line in ordered {
            let product = self.shelf.products.get(&line.product_id).filter(|product| !product.is_deleted);
            let price =
                |product: &OnShelf| self.price(placement, line, product).of_line(line).map(|(price, _)| price.minor());
            let refusal = match product {
                None => StockRefusal::ProductUnavailable,
                // A cart cannot mix currencies, so it cannot show the new price. The line has to be removed.
                Some(product) if price(product).is_none() => StockRefusal::ProductUnavailable,
                Some(product) if line.by_staff.is_none() && price(product) > Some(line.unit_price.minor()) => {
                    StockRefusal::PriceChanged
                }
                Some(_) if parts(&self.shelf.bundles, line.product_id).into_iter().any(|(id, _)| is_short(id)) => {
                    StockRefusal::OutOfStock
                }
                Some(_) => continue,
            };
            if refused.iter().all(|other| other.product_id != line.product_id) {
                let name = product.map_or(&line.name, |product| &product.name).clone();
                refused.push(RefusedLine { product_id: line.product_id, name, refusal });
            }
        }
        refused
    }

    /// Returns the products of a placement that now cost less than its lines say.
    fn lowered_prices(&self, request: &Request) -> Vec<ProductPrice> {
        let Request::Place(placement) = request else { return Vec::new() };
        let lowered = |line: &OrderLine| {
            let current = self.price(placement, line, self.shelf.products.get(&line.product_id)?);
            let (unit_price, _) = current.of_line(line)?;
            (unit_price.minor() < line.unit_price.minor()).then_some(current)
        };
        placement.lines.iter().filter(|line| line.by_staff.is_none()).filter_map(lowered).collect()
    }

    fn shift(&mut self, product_id: ProductId, units: i32) {
        if let Some(product) = self.shelf.products.get_mut(&product_id) {
            product.available += units;
        }
        *self.moves.entry(product_id).or_default() += units;
    }

    /// Builds the reply to an order's reservation request.
    fn first_reply(&self, order_id: OrderId, lowered_prices: Vec<ProductPrice>) -> Option<StockReply> {
        let OrderStock { cart_id, standing } = self.orders.get(&order_id)?;
        match standing {
            ReservationState::Held(hold) | ReservationState::Committed(hold) => {
                Some(StockReply::Reserved(StockReserved {
                    order_id,
                    cart_id: *cart_id,
                    reservation_id: hold.reservation_id,
                    lines: hold.lines.clone(),
                    expires_at: hold.expires_at,
                    lowered_prices,
                    bundles: hold.bundles.clone(),
                }))
            }
            ReservationState::Refused(lines) => Some(StockReply::Failed(StockReservationFailed {
                order_id,
                cart_id: *cart_id,
                refusal: lines.first().map_or(StockRefusal::OutOfStock, |line| line.refusal),
                lines: lines.clone(),
            })),
            ReservationState::Released(_) => None,
        }
    }

    /// Returns the changes to write for the batch.
    pub fn changes(self) -> Changes {
        let mut changes =
            Changes { corrections: self.corrections, untracked_sales: self.untracked_sales, ..Changes::default() };
        changes.moves.extend(self.moves.into_iter().filter(|(_, units)| *units != 0));
        changes.changes_availability = changes.moves.iter().any(|(id, units)| {
            self.shelf.products.get(id).is_none_or(|product| (product.available > 0) != (product.available > *units))
        });
        // An order that the batch places and releases commits nothing.
        changes.untracked_sales.retain(|(id, _)| !matches!(self.orders[id].standing, ReservationState::Released(_)));
        for (order_id, order) in self.orders {
            if !self.touched_orders.contains(&order_id) {
                continue;
            }
            let known = self.known_before.contains(&order_id);
            let list = if known { &mut changes.changed_orders } else { &mut changes.new_orders };
            list.push((order_id, order));
        }
        changes
    }
}

fn released(order_id: OrderId, hold: Option<&Reservation>) -> StockReply {
    StockReply::Released(StockReleased {
        order_id,
        reservation_id: hold.map(|hold| hold.reservation_id),
        lines: hold.map(|hold| hold.lines.clone()).unwrap_or_default(),
    })
}

/// The changes of a batch. Products and orders are sorted by id.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Changes {
    /// Change in available stock per product. Never zero.
    pub moves: Vec<(ProductId, i32)>,
    /// Whether a product sold out or came back into stock.
    pub changes_availability: bool,
    /// Entries for the stock history, oldest first. `moves` includes them.
    pub corrections: Vec<Correction>,
    /// The units of new orders that no reservation line holds.
    pub untracked_sales: Vec<(OrderId, StockLine)>,
    /// Orders seen for the first time.
    pub new_orders: Vec<(OrderId, OrderStock)>,
    /// Known orders whose state changed.
    pub changed_orders: Vec<(OrderId, OrderStock)>,
}

impl Changes {
    /// Whether there is nothing to write.
    pub fn is_empty(&self) -> bool {
        self.moves.is_empty() && self.new_orders.is_empty() && self.changed_orders.is_empty()
    }
}

#[cfg(test)]
mod tests;
