//! Stock for the units that an edit adds to an order. The orders service calls these operations.

use events::{OrderEditId, OrderId, ProductId};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::ProductsClient;

/// Units of one product that an edit adds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct AddedUnits {
    /// Id of the product.
    #[garde(skip)]
    pub product_id: ProductId,
    /// Number of added units.
    #[garde(range(min = 1, max = 999))]
    #[schema(example = 1)]
    pub quantity: u32,
    /// Units of this product on the order's earlier lines.
    #[garde(range(max = 1_000_000))]
    #[schema(example = 0)]
    pub ordered_before: u32,
}

/// Request to take the stock for an edit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct TakeStock {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the edit.
    pub edit_id: OrderEditId,
    /// The units, naming each product once.
    #[garde(length(min = 1, max = 50), dive)]
    pub lines: Vec<AddedUnits>,
}

/// Request to give back the stock of an edit that was not made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GiveBackStock {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the edit.
    pub edit_id: OrderEditId,
}

/// Changes an order's stock reservation for an edit. Each operation takes effect once per edit.
#[service::api(client = ProductsClient, tag = "products")]
pub trait OrderStockApi: Send + Sync {
    /// Adds all units of an edit to its order's reservation, or none (ADMIN role). For the orders service only.
    #[post("/order-stock/take", admin, ignores_key, errors(409 = "`out_of_stock` or `order_not_editable`"))]
    async fn take_stock(&self, caller: &Caller, input: TakeStock) -> Result<(), Error>;

    /// Gives back the stock of an edit, which can then take none (ADMIN role). For the orders service only.
    #[post("/order-stock/give-back", admin, ignores_key)]
    async fn give_back_stock(&self, caller: &Caller, input: GiveBackStock) -> Result<(), Error>;
}
