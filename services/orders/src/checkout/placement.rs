//! Order placement: stores orders right after checkout, batching concurrent ones into one statement.

pub mod model;
pub mod repository;

use std::collections::HashSet;
use std::time::Duration;

use database::{BatchResults, Database, Transaction};
use domain::{CartId, OrderId};
use events::CartCheckoutInitiated;
use orders_client::Order;
use service::Error;
use service::idempotency::{self, Requests};
use tokio::sync::watch;

use crate::record;
use crate::record::model::not_found;

/// How long a checkout's event waits for the request that stores its order.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(1);

/// The carts that requests of this process are checking out. Cheap to clone.
///
/// Both the request and the checkout's event store the order, whichever comes first. They arrive together, so without
/// this both would run the costly insert.
#[derive(Clone, Default)]
pub struct InFlight(watch::Sender<HashSet<CartId>>);

impl InFlight {
    /// Lists a cart until the result is dropped.
    pub fn add(&self, cart_id: CartId) -> impl Drop + '_ {
        struct Listed<'a>(&'a InFlight, CartId);
        impl Drop for Listed<'_> {
            fn drop(&mut self) {
                self.0.0.send_if_modified(|carts| carts.remove(&self.1));
            }
        }
        self.0.send_if_modified(|carts| carts.insert(cart_id));
        Listed(self, cart_id)
    }

    /// Waits briefly until the requests of these checkouts have ended.
    pub async fn wait_for(&self, checkouts: &[CartCheckoutInitiated]) {
        let mut carts = self.0.subscribe();
        let ended = carts.wait_for(|carts| !checkouts.iter().any(|checkout| carts.contains(&checkout.cart_id)));
        if tokio::time::timeout(REQUEST_TIMEOUT, ended).await.is_err() {
            tracing::debug!("a request is slow to store its order; the checkout's event stores it");
        }
    }
}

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
