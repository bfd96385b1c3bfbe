//! Mutations of staff notes on orders.

use domain::OrderId;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use orders_client::OrdersClient;
use orders_client::notes::{AddOrderNote, OrderNote, OrderNotesApi};
use service::{Caller, Error};
use uuid::Uuid;

/// Order note mutations.
#[derive(Default)]
pub struct OrderNoteMutations;

#[mutations]
impl OrderNoteMutations {
    /// Adds a staff note to an order (ORDERS_WRITE). An order can have at most 200. They are erased with its address.
    #[mutation(OrdersClient::ADD_NOTE, returns(note = "The new note"))]
    async fn add_order_note(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: AddOrderNote,
    ) -> Result<OrderNote, Error> {
        scope.clients.orders.add_note(caller, order_id, input).await
    }

    /// Deletes a staff note (ORDERS_WRITE).
    #[mutation(OrdersClient::DELETE_NOTE)]
    async fn delete_order_note(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The note's id.")] id: Uuid,
    ) -> Result<(), Error> {
        scope.clients.orders.delete_note(caller, id).await.map(drop)
    }
}
