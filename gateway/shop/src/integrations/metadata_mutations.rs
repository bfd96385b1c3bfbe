//! GraphQL mutations for the metadata of carts, orders and customers.

use cart_client::metadata::{CartMetadataApi, UpdateCartMetadata};
use domain::{CustomerId, Metadata, MetadataChange, UpdateMetadata, UserId};
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::customers::{Customer, CustomersApi};
use orders_client::metadata::{OrderMetadataApi, UpdateOrderMetadata};
use service::{Error, Found, Permission};
use users_client::UsersApi;
use users_client::metadata::CustomerMetadataApi;

use crate::accounts::user::User;
use crate::checkout::cart::Cart;
use crate::integrations::metadata::{MetadataInput, changes, update};
use crate::orders::order::Order;
use crate::scope::Scope;

/// Input for `updateCartMetadata`.
#[derive(Debug, InputObject)]
pub struct UpdateCartMetadataInput {
    /// The cart's id.
    cart_id: ID,
    /// The line item to change. It absorbs another line of its product that then has the same metadata. Without itemId
    /// and productId, the cart's own lists are changed.
    item_id: Option<ID>,
    /// The product whose line to change. If it has several lines, itemId is required.
    product_id: Option<ID>,
    /// Changes to the public list. Keys that are not named keep their values.
    metadata: Option<Vec<MetadataInput>>,
    /// Changes to the private list (ORDERS_WRITE). Keys that are not named keep their values.
    private_metadata: Option<Vec<MetadataInput>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateOrderMetadata`.
#[derive(Debug, InputObject)]
pub struct UpdateOrderMetadataInput {
    /// The order's id.
    order_id: ID,
    /// The line item to change. If omitted, the order's own lists are changed.
    item_id: Option<ID>,
    /// Changes to the public list. Keys that are not named keep their values.
    metadata: Option<Vec<MetadataInput>>,
    /// Changes to the private list (ORDERS_WRITE). Keys that are not named keep their values.
    private_metadata: Option<Vec<MetadataInput>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateCustomerMetadata`.
#[derive(Debug, InputObject)]
pub struct UpdateCustomerMetadataInput {
    /// The id of a user, or of a customer record.
    id: ID,
    /// Changes to the public list. Keys that are not named keep their values.
    metadata: Option<Vec<MetadataInput>>,
    /// Changes to the private list (CUSTOMERS_WRITE). Keys that are not named keep their values.
    private_metadata: Option<Vec<MetadataInput>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `updateCartMetadata`.
    UpdateCartMetadataPayload {
        /// The updated cart; null if there are userErrors.
        cart: Cart
    }
}

payload! {
    /// The result of `updateOrderMetadata`.
    UpdateOrderMetadataPayload {
        /// The updated order; null if there are userErrors.
        order: Order
    }
}

/// The result of `updateCustomerMetadata`.
#[derive(SimpleObject)]
pub struct UpdateCustomerMetadataPayload {
    /// The updated account; null for a customer without one, or if there are userErrors.
    user: Option<User>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Metadata mutations.
#[derive(Default)]
pub struct MetadataMutations;

#[Object]
impl MetadataMutations {
    /// Changes the metadata of a cart or of one line, until checkout copies it to the order. The private list, and
    /// another user's cart, need ORDERS_WRITE.
    async fn update_cart_metadata(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart and the changes.")] input: UpdateCartMetadataInput,
    ) -> Result<UpdateCartMetadataPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let id = id_of(&input.cart_id, "cart_id")?;
            let wanted = UpdateCartMetadata {
                item_id: input.item_id.map(|id| id_of(&id, "item_id")).transpose()?,
                product_id: input.product_id.map(|id| id_of(&id, "product_id")).transpose()?,
                metadata: changes(input.metadata),
                private_metadata: changes(input.private_metadata),
            };
            scope.clients.cart.update_metadata(&caller, id, wanted).await
        };
        UpdateCartMetadataPayload::new(change.await.map(Cart))
    }

    /// Changes the metadata of an order or of one line item (ORDERS_WRITE).
    async fn update_order_metadata(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the changes.")] input: UpdateOrderMetadataInput,
    ) -> Result<UpdateOrderMetadataPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(OrdersClient::UPDATE_METADATA, input.idempotency_key.as_deref())?;
            let id = id_of(&input.order_id, "order_id")?;
            let wanted = UpdateOrderMetadata {
                item_id: input.item_id.map(|id| id_of(&id, "item_id")).transpose()?,
                metadata: changes(input.metadata),
                private_metadata: changes(input.private_metadata),
            };
            scope.clients.orders.update_metadata(&caller, id, wanted).await
        };
        UpdateOrderMetadataPayload::new(change.await.map(|order| Order::new(order, scope.caller.clone())))
    }

    /// Changes the metadata of a user or a customer. The private list, and any id but the caller's, need CUSTOMERS_WRITE.
    async fn update_customer_metadata(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The account and the changes.")] input: UpdateCustomerMetadataInput,
    ) -> Result<UpdateCustomerMetadataPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            scope.caller.authenticated()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let mut id: UserId = id_of(&input.id, "id")?;
            let wanted = update(input.metadata, input.private_metadata);
            let mut superseded = None;
            if let Some(record) = customer_record(scope, id).await? {
                let Some(account) = record.account_id else {
                    return scope
                        .clients
                        .orders
                        .update_record_metadata(&caller, record.id, wanted)
                        .await
                        .map(|()| None);
                };
                id = account;
                let removals = UpdateMetadata {
                    metadata: removals(&record.metadata, &wanted.metadata),
                    private_metadata: removals(&record.private_metadata, &wanted.private_metadata),
                };
                superseded = (removals != UpdateMetadata::default()).then_some((record.id, removals));
            }
            scope.clients.users.update_metadata(&caller, id, wanted).await?;
            if let Some((record, removals)) = superseded {
                scope.clients.orders.update_record_metadata(&caller, record, removals).await?;
            }
            scope.clients.users.profile(&scope.caller, id).await.map(Some)
        };
        let (user, user_errors) = settle(Box::pin(change).await)?;
        let user = user.flatten().map(|user| User::new(user, scope.caller.clone()));
        Ok(UpdateCustomerMetadataPayload { user, user_errors })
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
