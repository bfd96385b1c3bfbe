//! Mutations of staff notes on orders.

use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::notes::{AddOrderNote, OrderNote, OrderNotesApi};

/// Input for `addOrderNote`.
#[derive(Debug, InputObject)]
pub struct AddOrderNoteInput {
    /// The order's id.
    order_id: ID,
    /// The note: 1 to 2,000 characters of plain text.
    text: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteOrderNote`.
#[derive(Debug, InputObject)]
pub struct DeleteOrderNoteInput {
    /// The note's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `addOrderNote`.
    AddOrderNotePayload {
        /// The new note; null if there are userErrors.
        note: OrderNote
    }
}

/// The result of `deleteOrderNote`.
#[derive(Debug, SimpleObject)]
pub struct DeleteOrderNotePayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Order note mutations.
#[derive(Default)]
pub struct OrderNoteMutations;

#[Object]
impl OrderNoteMutations {
    /// Adds a staff note to an order (ORDERS_WRITE). An order can have at most 200. They are erased with its address.
    async fn add_order_note(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the note.")] input: AddOrderNoteInput,
    ) -> Result<AddOrderNotePayload> {
        let scope = Scope::of_mutation(ctx);
        let add = async {
            let caller = scope.caller_for(OrdersClient::ADD_NOTE, input.idempotency_key.as_deref())?;
            let order = id_of(&input.order_id, "order_id")?;
            scope.clients.orders.add_note(&caller, order, AddOrderNote { text: input.text }).await
        };
        AddOrderNotePayload::new(add.await)
    }

    /// Deletes a staff note (ORDERS_WRITE).
    async fn delete_order_note(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The note.")] input: DeleteOrderNoteInput,
    ) -> Result<DeleteOrderNotePayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(OrdersClient::DELETE_NOTE, input.idempotency_key.as_deref())?;
            scope.clients.orders.delete_note(&caller, id_of(&input.id, "id")?).await
        };
        let (_, user_errors) = settle(delete.await)?;
        Ok(DeleteOrderNotePayload { user_errors })
    }
}
