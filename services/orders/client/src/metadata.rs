//! Metadata of orders and their items.

use domain::{MetadataChange, MetadataWithLines, OrderId, OrderItemId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{ListTimelines, Order, OrdersClient};

/// Request to change the metadata of an order or of one item. Keys that it does not name keep their values.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateOrderMetadata {
    /// The line item to change. If omitted, the order's own lists are changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub item_id: Option<OrderItemId>,
    /// Changes to the public list. Keys that are not named keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// Changes to the private list (ORDERS_WRITE). Keys that are not named keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub private_metadata: Vec<MetadataChange>,
}

/// The private metadata of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PrivateOrderMetadata {
    /// Order id.
    pub order_id: OrderId,
    /// The lists of the order and its items.
    pub private_metadata: MetadataWithLines,
}

/// Reads and changes the metadata of orders. The public lists are part of [`Order`].
#[service::api(client = OrdersClient)]
pub trait OrderMetadataApi: Send + Sync {
    /// Change the metadata of an order or of one line item.
    // Errors: `order_not_found`, `validation_failed`; `order_address_erased` for a change to a public list.
    #[patch("/orders/{id}/metadata", staff(OrdersWrite), id = "update_order_metadata",
        errors(409 = "`order_address_erased`"))]
    async fn update_metadata(&self, caller: &Caller, id: OrderId, input: UpdateOrderMetadata) -> Result<Order, Error>;

    /// List the private metadata of several orders, omitting those that have none.
    // Errors: 422 for more than 100 ids.
    #[get("/order-private-metadata", staff(OrdersRead), id = "list_private_order_metadata")]
    async fn private_metadata(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] ids: &[OrderId],
    ) -> Result<Vec<PrivateOrderMetadata>, Error>;
}
