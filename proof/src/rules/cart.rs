//! Adapter for the cart service's logic: `StoredCart::checkout` and `CartState`.

use cart::carts::model::{CartState, Checkout, StoredCart};
use cart_client::{CartItem, CartStatus};
use domain::{CartId, CartItemId, Money, OrderId, ProductId, UserId};

use super::{EUR, discounts, id};
use crate::message::{Kind, Message};
use crate::setup::{Mistake, Setup};
use crate::world::{CartRow, World};

/// Checks out a cart, as order `next` if this starts a new checkout. Returns the order and the events to publish.
pub(crate) fn check_out(world: &mut World, setup: &Setup, cart: u8, next: Option<u8>) -> Option<(u8, Vec<Kind>)> {
    let row = world.carts[usize::from(cart)];
    if setup.has(Mistake::CartNotFrozen) && row.status == CartStatus::CheckingOut {
        return begin(world, setup, cart, next?);
    }
    match stored(cart, row).checkout(UserId(id(cart))) {
        Ok(Checkout::Begin) => begin(world, setup, cart, next?),
        Ok(Checkout::Begun(_)) => Some((row.order?, Vec::new())),
        Err(_) => None,
    }
}

fn begin(world: &mut World, setup: &Setup, cart: u8, order: u8) -> Option<(u8, Vec<Kind>)> {
    discounts::redeem(world, setup, order)?;
    world.carts[usize::from(cart)] = CartRow { status: CartStatus::CheckingOut, order: Some(order) };
    Some((order, vec![Kind::CheckoutInitiated]))
}

/// Handles an event from the orders service, and returns the events to publish.
pub(crate) fn handle(world: &mut World, message: Message) -> Vec<Kind> {
    if message.kind == Kind::DiscountReleaseRequested {
        return Vec::new();
    }
    let order_id = OrderId(id(message.order));
    let Some(cart) = world.carts.iter_mut().find(|cart| cart.order == Some(message.order)) else {
        // The cart already belongs to another order.
        return if message.kind == Kind::ReopenRequested { vec![Kind::CartReopened] } else { Vec::new() };
    };
    let mut standing = CartState {
        cart_id: CartId(id(0)),
        status: cart.status,
        order_id: cart.order.map(|order| OrderId(id(order))),
        version: 0,
    };
    let outcome = if message.kind == Kind::OrderConfirmed {
        standing.confirm(order_id);
        Vec::new()
    } else {
        standing.reopen(order_id);
        vec![Kind::CartReopened]
    };
    cart.status = standing.status;
    cart.order = standing.order_id.and(cart.order);
    outcome
}

fn stored(number: u8, row: CartRow) -> StoredCart {
    let mut stored = StoredCart::new(CartId(id(number)), Some(UserId(id(number))), EUR);
    stored.cart.status = row.status;
    stored.order_id = row.order.map(|order| OrderId(id(order)));
    // The model only needs the cart to be non-empty.
    stored.cart.items.push(CartItem {
        id: CartItemId(id(0)),
        product_id: ProductId(id(0)),
        line_key: None,
        name: String::new(),
        sku: None,
        quantity: 1,
        unit_price: Money::zero(EUR),
        line_total: Money::zero(EUR),
        metadata: domain::Metadata::default(),
        inputs: Vec::new(),
    });
    stored
}
