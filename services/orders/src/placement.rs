//! Orders are stored as soon as their carts check out: under load many of them in one statement.

use std::time::Duration;

use database::{Answers, Connection, Database};
use events::{CartCheckoutInitiated, OrderId};
use orders_client::Order;
use service::Error;
use service::idempotency::{self, Requests};

use crate::handlers::not_found;
use crate::{model, repository};

/// Orders of many callers, as their carts checked them out.
pub type Placements = Requests<CartCheckoutInitiated, Order>;

/// Gathers orders for this database. `patience`: until the watchdog looks after them.
pub fn gathering(database: Database, patience: Duration) -> Placements {
    // Nobody holds what is not there yet, so nobody has to be left out.
    idempotency::gathering(database, move |db, checkouts, _| Box::pin(place(db, checkouts, patience)))
}

/// An order that its event has stored before, or a copy of this request, is answered as it is by now.
async fn place(db: &Connection, checkouts: Vec<CartCheckoutInitiated>, patience: Duration) -> Answers<Order, Error> {
    let stored = repository::insert(db, &checkouts, patience).await?;
    let others: Vec<OrderId> = checkouts.iter().map(|it| it.order_id).filter(|id| !stored.contains_key(id)).collect();
    let others = repository::by_id(db, &others).await?;
    let mut answers = Vec::with_capacity(checkouts.len());
    for checkout in checkouts {
        answers.push(Some(match stored.get(&checkout.order_id) {
            Some(at) => Ok(model::placed(checkout, *at)),
            None => Ok(others.get(&checkout.order_id).cloned().ok_or_else(not_found)?),
        }));
    }
    Ok(answers)
}
