//! Order notes: the implementation of [`OrderNotesApi`].

pub(crate) mod repository;

use std::sync::Arc;

use database::Transaction;
use database::audit::Action;
use events::OrderId;
use orders_client::notes::{AddOrderNote, MAX_NOTES, OrderNote, OrderNotesApi};
use orders_client::{Order, OrdersClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};
use uuid::Uuid;

use crate::Orders;
use crate::after_sale::fulfillments::model::{check_address_kept, check_batch};
use crate::api::handlers::{not_found, record_audit_entry};

const ADD_NOTE: Action = Action::named("order.add_note");
const DELETE_NOTE: Action = Action::named("order.delete_note");

/// Keeps staff notes on orders.
pub struct Notes {
    orders: Arc<Orders>,
}

impl Notes {
    /// Creates the feature.
    pub fn new(orders: Arc<Orders>) -> Arc<Notes> {
        Arc::new(Notes { orders })
    }
}

#[async_methods]
impl OrderNotesApi for Notes {
    async fn notes(&self, _caller: &Caller, orders: &[OrderId]) -> Result<Vec<OrderNote>, Error> {
        check_batch(orders)?;
        let db = self.orders.database.read().await?;
        Ok(repository::of_orders(&db, orders).await?)
    }

    async fn add_note(&self, caller: &Caller, order: OrderId, input: AddOrderNote) -> Result<OrderNote, Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::ADD_NOTE, caller, None, &(order, &input))?;
        let caller = caller.clone();
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { add(tx, &caller, order, input.text.trim()).await })
        })
        .await
    }

    async fn delete_note(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::DELETE_NOTE, caller, None, &id)?;
        let caller = caller.clone();
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { delete(tx, &caller, id).await })
        })
        .await
    }
}

async fn add(tx: &Transaction, caller: &Caller, id: OrderId, text: &str) -> Result<OrderNote, Error> {
    // The lock keeps concurrent notes within the limit.
    crate::record::repository::lock(tx, &[id]).await?;
    let order = order(tx, id).await?;
    check_address_kept(&order)?;
    if repository::count(tx, id).await? >= MAX_NOTES {
        return Err(Error::conflict("too_many_notes", "an order can have at most 200 notes; delete one first"));
    }
    let note = repository::insert(tx, id, text, &caller.authenticated()?.username).await?;
    record_audit_entry(tx, caller, ADD_NOTE, &order, None).await?;
    Ok(note)
}

async fn delete(tx: &Transaction, caller: &Caller, id: Uuid) -> Result<(), Error> {
    let Some(order_id) = repository::delete(tx, id).await? else {
        return Err(Error::not_found("note_not_found", "note not found"));
    };
    let order = order(tx, order_id).await?;
    record_audit_entry(tx, caller, DELETE_NOTE, &order, None).await
}

async fn order(tx: &Transaction, id: OrderId) -> Result<Order, Error> {
    crate::record::repository::order(tx, id).await?.ok_or_else(not_found)
}
