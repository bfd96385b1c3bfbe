//! Event consumers of the cart service. They update product names and prices, mirror stock reservations, and apply the
//! outcome of checkouts.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::{DateTime, Utc};
use database::{Command, Transaction, outbox};
use domain::{CartId, EventId, OrderId, ProductId, ReservationId, StockLine};
use events::topology::{Exchange, QUEUES};
use events::{
    CartReopened, DecodeError, DiscountReleaseRequested, Draft, Envelope, Event, OrderConfirmed, ProductCreated,
    ProductUpdated, ReopenRequested, StockReleased, StockReserved,
};
use messaging::{Consumer, Handler, HandlerError};
use service::async_methods;

use super::Carts;
use super::model::CartState;
use super::repository::checkouts::{self, ReservationLine};
use crate::SERVICE;
use crate::catalogue::{CatalogueProduct, ProductDetails, repository as products};
use crate::pricing::discounts::repository::redemptions;

/// Creates the consumers of this service, one per queue.
pub fn consumers(service: &Arc<Carts>) -> Vec<Consumer> {
    let handler = |exchange: Exchange| -> Option<Arc<dyn Handler>> {
        match exchange {
            Exchange::Products => Some(Arc::new(ProductEventHandler { carts: Arc::clone(service) })),
            Exchange::Orders => Some(Arc::new(OrderEventHandler)),
            Exchange::Cart | Exchange::Payments => None,
        }
    };
    let queues = QUEUES.iter().filter(|queue| queue.service == SERVICE);
    queues
        .filter_map(|queue| {
            Some(Consumer { queue, database: service.database.clone(), handler: handler(queue.exchange)? })
        })
        .collect()
}

fn unknown(envelope: &Envelope) -> HandlerError {
    DecodeError::UnknownType(envelope.event_type.clone()).into()
}

/// Handles `products.events`: updates the catalogue read model and the mirror of stock reservations.
struct ProductEventHandler {
    carts: Arc<Carts>,
}

#[async_methods]
impl Handler for ProductEventHandler {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        let mut copies = ProductUpdates::new();
        let mut held = ReservationLines::new();
        let mut released = ReservationLines::new();
        for envelope in batch {
            match envelope.event_type.as_str() {
                ProductCreated::TYPE => {
                    newest(&mut copies, created(envelope.decode()?, envelope.aggregate_version), envelope.timestamp);
                }
                ProductUpdated::TYPE => {
                    newest(&mut copies, updated(envelope.decode()?, envelope.aggregate_version), envelope.timestamp);
                }
                StockReserved::TYPE => {
                    let event: StockReserved = envelope.decode()?;
                    collect_lines(
                        &mut held,
                        event.order_id,
                        event.reservation_id,
                        &event.lines,
                        Some(event.expires_at),
                    );
                }
                StockReleased::TYPE => {
                    let event: StockReleased = envelope.decode()?;
                    if let Some(reservation_id) = event.reservation_id {
                        collect_lines(&mut released, event.order_id, reservation_id, &event.lines, None);
                    }
                }
                _ => return Err(unknown(envelope)),
            }
        }
        // Lock order, everywhere: checkouts, then prices, then carts.
        let (held, released): (Vec<ReservationLine>, Vec<ReservationLine>) =
            (held.into_values().collect(), released.into_values().collect());
        let orders: BTreeSet<OrderId> = held.iter().chain(&released).map(|hold| hold.order_id).collect();
        if !orders.is_empty() {
            checkouts::lock(tx, &Vec::from_iter(orders)).await?;
        }
        let mirror: Vec<Command<'_>> =
            checkouts::hold(&held).into_iter().chain(checkouts::release(&released)).collect();
        if copies.is_empty() {
            tx.last(&mirror).await?;
            return Ok(());
        }
        tx.all(&mirror).await?;
        let (carts, changed) = (Arc::clone(&self.carts), Vec::from_iter(copies.keys().copied()));
        tx.after_commit(move || carts.catalogue.forget(changed));
        Ok(apply_product_updates(tx, copies).await?)
    }
}

/// Reservation lines, deduplicated and sorted so that concurrent batches cannot deadlock.
type ReservationLines = BTreeMap<(ReservationId, ProductId), ReservationLine>;

fn collect_lines(
    holds: &mut ReservationLines,
    order_id: OrderId,
    reservation_id: ReservationId,
    lines: &[StockLine],
    expires_at: Option<DateTime<Utc>>,
) {
    for line in lines.iter().filter(|line| line.quantity > 0) {
        let StockLine { product_id, quantity } = *line;
        holds.insert(
            (reservation_id, product_id),
            ReservationLine { order_id, reservation_id, product_id, quantity, expires_at },
        );
    }
}

/// The newest version of each product in a batch, with the time of its earliest event in that batch.
type ProductUpdates = BTreeMap<ProductId, (ProductCopy, DateTime<Utc>)>;
type ProductCopy = (CatalogueProduct, ProductDetails);

fn newest(copies: &mut ProductUpdates, copy: ProductCopy, at: DateTime<Utc>) {
    match copies.entry(copy.0.id) {
        Entry::Vacant(entry) => {
            entry.insert((copy, at));
        }
        Entry::Occupied(mut entry) => {
            let (known, first_at) = entry.get_mut();
            *first_at = at.min(*first_at);
            if known.0.version < copy.0.version {
                *known = copy;
            }
        }
    }
}

fn created(event: ProductCreated, version: i64) -> ProductCopy {
    let ProductCreated { product_id: id, sku, name, price, image_url, draft, .. } = event;
    let details = ProductDetails {
        group_id: event.group_id,
        category_ids: event.category_id.into_iter().chain(event.other_category_ids).collect(),
        tax_class: event.tax_class,
        shipping_class: event.shipping_class,
        weight_grams: event.weight_grams,
        needs_no_shipping: event.needs_no_shipping,
        on_sale: false,
        rules: event.rules.clone(),
    };
    (CatalogueProduct { id, name, sku, price, image_url, version, deleted: draft, rules: event.rules }, details)
}

fn updated(event: ProductUpdated, version: i64) -> ProductCopy {
    let ProductUpdated { product_id: id, sku, name, price, image_url, deleted, draft, .. } = event;
    let details = ProductDetails {
        group_id: event.group_id,
        category_ids: event.category_id.into_iter().chain(event.other_category_ids).collect(),
        tax_class: event.tax_class,
        shipping_class: event.shipping_class,
        weight_grams: event.weight_grams,
        needs_no_shipping: event.needs_no_shipping,
        on_sale: false,
        rules: event.rules.clone(),
    };
    (
        CatalogueProduct { id, name, sku, price, image_url, version, deleted: deleted || draft, rules: event.rules },
        details,
    )
}

async fn apply_product_updates(tx: &Transaction, copies: ProductUpdates) -> Result<(), database::Error> {
    let changes: Vec<(ProductId, DateTime<Utc>)> = copies.iter().map(|(id, (_, at))| (*id, *at)).collect();
    products::put(tx, &copies.into_values().map(|(copy, _)| copy).collect::<Vec<_>>()).await?;
    checkouts::reprice_reopened(tx, &changes).await
}

/// Handles `orders.events`: applies the outcome of a checkout to its cart and to its discounts.
struct OrderEventHandler;

/// What one batch changes.
#[derive(Default)]
struct Outcome {
    confirmed: Vec<OrderId>,
    ordered: Vec<CartId>,
    given_back: Vec<(OrderId, EventId)>,
    reopened: Vec<CartId>,
    drafts: Vec<Draft>,
}

enum OrderEvent<'a> {
    Confirmed(OrderConfirmed),
    Reopen(ReopenRequested, &'a Envelope),
    ReleaseDiscounts(DiscountReleaseRequested),
}

impl OrderEvent<'_> {
    fn read(envelope: &Envelope) -> Result<OrderEvent<'_>, HandlerError> {
        match envelope.event_type.as_str() {
            OrderConfirmed::TYPE => Ok(OrderEvent::Confirmed(envelope.decode()?)),
            ReopenRequested::TYPE => Ok(OrderEvent::Reopen(envelope.decode()?, envelope)),
            DiscountReleaseRequested::TYPE => Ok(OrderEvent::ReleaseDiscounts(envelope.decode()?)),
            _ => Err(unknown(envelope)),
        }
    }

    /// Returns the cart that this event reopens, if any.
    fn reopens(&self) -> Option<CartId> {
        match self {
            OrderEvent::Confirmed(_) | OrderEvent::ReleaseDiscounts(_) => None,
            OrderEvent::Reopen(event, _) => Some(event.cart_id),
        }
    }

    /// Returns the checkout that this event ends, if any.
    fn about(&self) -> Option<(OrderId, CartId)> {
        match self {
            OrderEvent::Confirmed(event) => Some((event.order_id, event.cart_id)),
            OrderEvent::Reopen(event, _) => Some((event.order_id, event.cart_id)),
            OrderEvent::ReleaseDiscounts(_) => None,
        }
    }
}

#[async_methods]
impl Handler for OrderEventHandler {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        let received: Vec<OrderEvent<'_>> = batch.iter().map(OrderEvent::read).collect::<Result<_, _>>()?;
        let (orders, carts): (Vec<OrderId>, Vec<CartId>) = received.iter().filter_map(OrderEvent::about).unzip();
        let reopening: Vec<CartId> = received.iter().filter_map(OrderEvent::reopens).collect();
        // Lock order, everywhere: checkouts, then prices, then carts.
        let standings = checkouts::lock_with_carts(tx, &orders, &reopening, &carts).await?;
        let outcome = decide(&received, standings.into_iter().map(|standing| (standing.cart_id, standing)).collect());
        let complete = checkouts::complete(&outcome.confirmed, &outcome.ordered);
        let reopen = checkouts::reopen(&outcome.given_back, &outcome.reopened);
        let (mut confirmed, mut released) = (Vec::new(), Vec::new());
        for event in &received {
            match event {
                OrderEvent::Confirmed(event) => confirmed.push(event),
                OrderEvent::Reopen(event, _) => released.push(event.order_id),
                OrderEvent::ReleaseDiscounts(event) => released.push(event.order_id),
            }
        }
        let mut commands: Vec<Command<'_>> = redemptions::settle(tx, &confirmed, &released).await?;
        commands.extend(complete.into_iter().chain(reopen));
        Ok(outbox::record_with(tx, commands, &outcome.drafts).await?)
    }
}

fn decide(received: &[OrderEvent<'_>], mut carts: BTreeMap<CartId, CartState>) -> Outcome {
    let mut outcome = Outcome::default();
    for one in received {
        let Some((order_id, cart_id)) = one.about() else { continue };
        let cart = carts.get_mut(&cart_id);
        match one {
            OrderEvent::Confirmed(_) => {
                if cart.is_some_and(|cart| cart.confirm(order_id)) {
                    outcome.ordered.push(cart_id);
                }
                outcome.confirmed.push(order_id);
            }
            OrderEvent::Reopen(_, cause) => {
                // Always reply: the orders service retries until it gets `CartReopened`. A deleted cart reports version
                // 0.
                let (changed, version) = cart.map_or((false, 0), |cart| (cart.reopen(order_id), cart.version));
                if changed {
                    outcome.reopened.push(cart_id);
                    outcome.given_back.push((order_id, cause.event_id));
                }
                let reopened = CartReopened { cart_id, order_id };
                let draft = Draft::new(&reopened, version, cause.correlation_id, SERVICE).caused_by(cause.event_id);
                outcome.drafts.push(draft);
            }
            OrderEvent::ReleaseDiscounts(_) => {}
        }
    }
    outcome
}
