//! The stock of orders after their sale: edits, parcels and restocks. The orders service calls these operations.

use domain::{LocationId, OrderEditId, OrderId, OrderUnits, ProductId, SoldBundle};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::ProductsClient;
use crate::stockroom::ProductQuantity;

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
    /// The unshipped units that the edit removes and restocks. They pay for added units of the same goods.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 1000), dive)]
    pub removed: Vec<ProductQuantity>,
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

/// The current units of several orders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct UnitsReport {
    /// Up to 100 orders. Those without a reservation are skipped.
    #[garde(length(max = 100))]
    pub orders: Vec<OrderUnits>,
    /// True once every order with unshipped units has been reported since a response asked for that.
    #[serde(default)]
    pub is_last_of_all: bool,
}

/// The response to a report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UnitsReceipt {
    /// True after an upgrade, until every order with unshipped units has been reported.
    pub needs_all: bool,
    /// Whether the orders' `moves` were read. Release 0.5.0 ignores them, and omits this field.
    #[serde(default)]
    pub has_read_moves: bool,
}

/// Parcels that are about to leave a location.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct ParcelCheck {
    /// Id of the location.
    pub location_id: LocationId,
    /// Up to 100 parcels, which are served in this order. Without any, only the location is checked.
    #[garde(length(max = 100), dive)]
    pub parcels: Vec<PlannedParcel>,
}

/// The contents of a parcel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct PlannedParcel {
    /// Id of the order.
    pub order_id: OrderId,
    /// The units, by the products of the order's lines.
    #[garde(length(max = 1000), dive)]
    pub lines: Vec<ProductQuantity>,
}

/// A parcel whose goods a location does not have.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShortParcel {
    /// Id of the order.
    pub order_id: OrderId,
    /// A text for staff that names the goods.
    pub message: String,
}

/// Keeps the stock in step with orders. Each operation is safe to repeat.
#[service::api(client = ProductsClient, tag = "products")]
pub trait OrderStockApi: Send + Sync {
    /// Adds all units of an edit to its order's reservation, or none (ADMIN role). For the orders service only.
    #[post("/order-stock/take", admin, ignores_key, errors(409 = "`out_of_stock` or `order_not_editable`"))]
    async fn take_stock(&self, caller: &Caller, input: TakeStock) -> Result<(), Error>;

    /// Gives back the stock of an edit, which can then take none (ADMIN role). For the orders service only.
    #[post("/order-stock/give-back", admin, ignores_key)]
    async fn give_back_stock(&self, caller: &Caller, input: GiveBackStock) -> Result<(), Error>;

    /// Returns the bundles of an order as they were sold (ADMIN role). For the orders service only.
    #[get("/order-stock/{id}/bundles", admin)]
    async fn sold_bundles(&self, caller: &Caller, id: OrderId) -> Result<Vec<SoldBundle>, Error>;

    /// Records what orders have shipped, cancelled and restocked (ADMIN role). For the orders service only.
    #[post("/order-stock/units", admin, ignores_key, idempotent)]
    async fn report_units(&self, caller: &Caller, input: UnitsReport) -> Result<UnitsReceipt, Error>;

    /// Returns the parcels whose goods a location lacks (ADMIN role). A shop's only location lacks none. For the orders
    /// service only.
    #[post("/order-stock/parcel-checks", admin, ignores_key, idempotent, errors(404 = "`location_not_found`"))]
    async fn check_parcels(&self, caller: &Caller, input: ParcelCheck) -> Result<Vec<ShortParcel>, Error>;
}
