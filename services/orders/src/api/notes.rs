//! Order notes: the implementation of [`OrderNotesApi`].

pub(crate) mod repository;

use database::Transaction;
use database::audit::Action;
use domain::OrderId;
use orders_client::OrdersClient;
use orders_client::notes::{AddOrderNote, MAX_NOTES, OrderNote, OrderNotesApi};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};
use uuid::Uuid;

use crate::record::model::{check_address_kept, check_batch};
use crate::record::updates::record_audit_entry;
use crate::{Orders, checkout, record};

const ADD_NOTE: Action = Action::named("order.add_note");
const DELETE_NOTE: Action = Action::named("order.delete_note");

#[async_methods]
impl OrderNotesApi for Orders {
    async fn notes(&self, _caller: &Caller, orders: &[OrderId]) -> Result<Vec<OrderNote>, Error> {
        check_batch(orders)?;
        let db = self.database.read().await?;
        Ok(repository::of_orders(&db, orders).await?)
    }

    async fn add_note(&self, caller: &Caller, order: OrderId, input: AddOrderNote) -> Result<OrderNote, Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::ADD_NOTE, caller, None, &(order, &input))?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { add(tx, &caller, order, input.text.trim()).await })
        })
        .await
    }

    async fn delete_note(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::DELETE_NOTE, caller, None, &id)?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| Box::pin(async move { delete(tx, &caller, id).await }))
            .await
    }
}

async fn add(tx: &Transaction, caller: &Caller, id: OrderId, text: &str) -> Result<OrderNote, Error> {
    // The lock keeps concurrent notes within the limit.
    checkout::repository::lock(tx, &[id]).await?;
    let order = record::repository::order(tx, id).await?;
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
    let order = record::repository::order(tx, order_id).await?;
    record_audit_entry(tx, caller, DELETE_NOTE, &order, None).await
}
