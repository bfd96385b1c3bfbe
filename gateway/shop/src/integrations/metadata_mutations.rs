//! GraphQL mutations for the metadata of carts, orders and customers.

use cart_client::metadata::{CartMetadataApi, UpdateCartMetadata};
use domain::{CartId, CustomerId, Metadata, MetadataChange, OrderId, UpdateMetadata, UserId};
use gateway_macros::mutations;
use orders_client::OrdersClient;
use orders_client::customers::{Customer, CustomersApi};
use orders_client::metadata::{OrderMetadataApi, UpdateOrderMetadata};
use service::{Caller, Error, Found, Permission};
use users_client::UsersApi;
use users_client::metadata::CustomerMetadataApi;

use crate::accounts::user::User;
use crate::checkout::cart::Cart;
use crate::orders::order::Order;
use crate::scope::Scope;

/// Metadata mutations.
#[derive(Default)]
pub struct MetadataMutations;

#[mutations]
impl MetadataMutations {
    /// Changes the metadata of a cart or of one line, until checkout copies it to the order. The private list, and
    /// another user's cart, need ORDERS_WRITE.
    #[mutation(returns(cart = "The updated cart"))]
    async fn update_cart_metadata(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The cart's id.")] cart_id: CartId,
        input: UpdateCartMetadata,
    ) -> Result<Cart, Error> {
        scope.clients.cart.update_metadata(caller, cart_id, input).await.map(Cart)
    }

    /// Changes the metadata of an order or of one line item (ORDERS_WRITE).
    #[mutation(OrdersClient::UPDATE_METADATA, returns(order = "The updated order"))]
    async fn update_order_metadata(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: UpdateOrderMetadata,
    ) -> Result<Order, Error> {
        let order = scope.clients.orders.update_metadata(caller, order_id, input).await?;
        Ok(Order::new(order, scope.caller.clone()))
    }

    /// Changes the metadata of a user or a customer. The private list, and any id but the caller's, need CUSTOMERS_WRITE.
    #[mutation(
        require = authenticated(),
        returns(user = "The updated account; null for a customer without one, or if there are userErrors.")
    )]
    async fn update_customer_metadata(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of a user, or of a customer record.")] mut id: UserId,
        input: UpdateMetadata,
    ) -> Result<Option<User>, Error> {
        let mut superseded = None;
        if let Some(record) = customer_record(scope, id).await? {
            let Some(account) = record.account_id else {
                return scope.clients.orders.update_record_metadata(caller, record.id, input).await.map(|()| None);
            };
            id = account;
            let removals = UpdateMetadata {
                metadata: removals(&record.metadata, &input.metadata),
                private_metadata: removals(&record.private_metadata, &input.private_metadata),
            };
            superseded = (removals != UpdateMetadata::default()).then_some((record.id, removals));
        }
        scope.clients.users.update_metadata(caller, id, input).await?;
        if let Some((record, removals)) = superseded {
            scope.clients.orders.update_record_metadata(caller, record, removals).await?;
        }
        Ok(Some(User::new(scope.clients.users.profile(&scope.caller, id).await?, scope.caller.clone())))
    }
}

/// Returns the customer record, if staff gave its id in place of a user's.
pub async fn customer_record(scope: &Scope, id: UserId) -> Result<Option<Customer>, Error> {
    let (clients, caller) = (&scope.clients, &scope.caller);
    if !caller.can(Permission::CustomersWrite) || !clients.users.users_by_ids(caller, &[id]).await?.is_empty() {
        return Ok(None);
    }
    let id = CustomerId(id.uuid());
    Ok(clients.orders.customer(caller, id).await.found()?.filter(|record| record.id == id))
}

/// Returns the changes that remove from `stored` the keys that `changes` names.
fn removals(stored: &Metadata, changes: &[MetadataChange]) -> Vec<MetadataChange> {
    changes.iter().filter(|it| stored.get(&it.key).is_some()).map(|it| MetadataChange::remove(&it.key)).collect()
}
