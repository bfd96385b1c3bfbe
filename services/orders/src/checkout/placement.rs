//! Order placement: stores orders right after checkout, batching concurrent ones into one statement.

pub mod model;
pub mod repository;

use std::time::Duration;

use database::{BatchResults, Database, Transaction};
use events::{CartCheckoutInitiated, OrderId};
use orders_client::Order;
use service::Error;
use service::idempotency::{self, Requests};

use crate::record;
use crate::record::model::not_found;

/// Batcher that turns checkouts from concurrent requests into orders.
pub type Placements = Requests<CartCheckoutInitiated, Order>;

/// Creates the placement batcher. `patience` is the timeout of a new saga.
pub fn batcher(database: Database, patience: Duration) -> Placements {
    // New rows cannot be locked by others, so no request has to be skipped.
    idempotency::batcher(database, move |db, checkouts, _| Box::pin(place(db, checkouts, patience)))
}

/// Stores the orders. If the checkout event or a duplicate request already stored one, returns its current state.
async fn place(
    tx: &Transaction,
    checkouts: Vec<CartCheckoutInitiated>,
    patience: Duration,
) -> BatchResults<Order, Error> {
    let stored = repository::insert(tx, &checkouts, patience).await?;
    let others: Vec<OrderId> = checkouts.iter().map(|it| it.order_id).filter(|id| !stored.contains_key(id)).collect();
    let others = record::repository::by_id(tx, &others).await?;
    let mut responses = Vec::with_capacity(checkouts.len());
    for checkout in checkouts {
        responses.push(Some(match stored.get(&checkout.order_id) {
            Some(new) => Ok(model::placed(checkout, new.number.clone(), new.at)),
            None => Ok(others.get(&checkout.order_id).cloned().ok_or_else(not_found)?),
        }));
    }
    Ok(responses)
}
