//! Adapter for the products service's stock logic: `Ledger`.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use domain::{CartId, Money, OrderId, OrderLine, ProductId, ReservationId, StockLine};
use products::stock::reservations::model::{
    Ledger, OnShelf, OrderStock, Placement, Request, Reservation, ReservationState, Shelf, StockReply,
};
use products_client::StockPolicy;

use super::{EUR, Refusal, id};
use crate::message::{Kind, Message};
use crate::setup::{Mistake, Setup};
use crate::world::{ReservationRow, World};

/// Handles an event from the orders service, and returns the events to publish.
pub(crate) fn handle(world: &mut World, setup: &Setup, message: Message) -> Result<Vec<Kind>, Refusal> {
    // The model has no clock, so its reservations do not expire.
    if message.kind == Kind::ExtensionRequested {
        return Ok(Vec::new());
    }
    let units = world.shelf.clone();
    decide(world, setup, message, &units)
}

/// Handles a message as a replica that read the stock levels as `units`, which may be stale.
pub(crate) fn decide(world: &mut World, setup: &Setup, message: Message, units: &[i16]) -> Result<Vec<Kind>, Refusal> {
    let order = usize::from(message.order);
    let known = world.holds[order].map(|row| (OrderId(id(message.order)), order_stock(setup, message.order, row)));
    let mut ledger = Ledger::new(shelf(setup, units), known.into_iter().collect());
    let request = request(setup, message).ok_or(Refusal::Reject)?;
    let reply = ledger.apply(request).map_err(|_| Refusal::Reject)?;
    let changes = ledger.changes();
    for (product, moved) in changes.moves {
        let product = product_number(product);
        let moved = i16::try_from(moved).unwrap_or(i16::MAX);
        world.shelf[product] =
            if setup.has(Mistake::NoRowLock) { units[product] + moved } else { world.shelf[product] + moved };
    }
    if let Some((_, stock)) = changes.new_orders.into_iter().chain(changes.changed_orders).next() {
        let forgotten = setup.has(Mistake::NoStockTombstone) && stock.standing == ReservationState::Released(None);
        world.holds[order] = if forgotten { world.holds[order] } else { Some(row(&stock.standing)) };
    }
    Ok(reply.iter().filter_map(kind).collect())
}

fn kind(reply: &StockReply) -> Option<Kind> {
    match reply {
        StockReply::Reserved(_) => Some(Kind::StockReserved),
        StockReply::Failed(_) => Some(Kind::StockRefused),
        StockReply::Released(_) => Some(Kind::StockReleased),
        // The orders service has the model check of restocking.
        StockReply::Restocked(_) => None,
    }
}

fn request(setup: &Setup, message: Message) -> Option<Request> {
    let order_id = OrderId(id(message.order));
    let cart_id = CartId(id(setup.orders[usize::from(message.order)].cart));
    match message.kind {
        Kind::OrderPlaced => Some(Request::Place(Placement {
            order_id,
            cart_id,
            lines: order_lines(setup, message.order),
            reservation_id: ReservationId(id(message.order)),
            payment_wait: Default::default(),
        })),
        Kind::OrderConfirmed => Some(Request::Commit(order_id)),
        Kind::ReleaseRequested => Some(Request::Release(order_id, cart_id, Vec::new())),
        _ => None,
    }
}

fn order_lines(setup: &Setup, order: u8) -> Vec<OrderLine> {
    let line = |(product, quantity): &(u8, u8)| OrderLine {
        product_id: ProductId(id(*product)),
        line_key: None,
        name: String::new(),
        sku: None,
        compare_at_price: None,
        quantity: u32::from(*quantity),
        // Odd orders were placed before the price fell, which must not change what happens to their stock.
        unit_price: Money::from_minor(i64::from(order % 2), EUR).expect("in range"),
        discount: None,
        download: false,
        final_sale: false,
        by_staff: None,
        inputs: Vec::new(),
    };
    setup.orders[usize::from(order)].lines.iter().map(line).collect()
}

fn shelf(setup: &Setup, units: &[i16]) -> Shelf {
    let lends_freely = setup.has(Mistake::NoStockCondition);
    let on_shelf = |(number, available): (u8, &i16)| {
        let available = if lends_freely { 1_000 } else { i32::from(*available) };
        let policy = setup.policies[usize::from(number)];
        let product = OnShelf { name: String::new(), price: Money::zero(EUR), available, policy, is_deleted: false };
        (ProductId(id(number)), product)
    };
    Shelf { products: (0..).zip(units).map(on_shelf).collect(), ..Shelf::default() }
}

fn order_stock(setup: &Setup, order: u8, row: ReservationRow) -> OrderStock {
    let hold = || Reservation {
        reservation_id: ReservationId(id(order)),
        lines: stock_lines(setup, order),
        expires_at: DateTime::<Utc>::UNIX_EPOCH,
        restocked: BTreeMap::new(),
        written_off: BTreeMap::new(),
        bundles: Vec::new(),
    };
    let standing = match row {
        ReservationRow::Held => ReservationState::Held(hold()),
        ReservationRow::Committed => ReservationState::Committed(hold()),
        ReservationRow::Refused => ReservationState::Refused(Vec::new()),
        ReservationRow::Released { was_held } => ReservationState::Released(was_held.then(hold)),
    };
    OrderStock { cart_id: CartId(id(setup.orders[usize::from(order)].cart)), standing }
}

/// Returns an order's stock reservation: one line per product whose stock is counted.
pub(crate) fn stock_lines(setup: &Setup, order: u8) -> Vec<StockLine> {
    let mut wanted: BTreeMap<u8, u32> = BTreeMap::new();
    for (product, quantity) in &setup.orders[usize::from(order)].lines {
        *wanted.entry(*product).or_default() += u32::from(*quantity);
    }
    wanted.retain(|product, _| setup.policies[usize::from(*product)] != StockPolicy::Untracked);
    wanted.into_iter().map(|(product, quantity)| StockLine { product_id: ProductId(id(product)), quantity }).collect()
}

fn row(standing: &ReservationState) -> ReservationRow {
    match standing {
        ReservationState::Held(_) => ReservationRow::Held,
        ReservationState::Committed(_) => ReservationRow::Committed,
        ReservationState::Refused(_) => ReservationRow::Refused,
        ReservationState::Released(hold) => ReservationRow::Released { was_held: hold.is_some() },
    }
}

/// Returns the product number that an id encodes.
pub(crate) fn product_number(product: ProductId) -> usize {
    usize::try_from(product.0.as_u128()).unwrap_or(usize::MAX) - 1
}
