//! The units of an order, as the stockroom needs them. See ADR 84.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{LocationId, OrderId, ProductId};

/// The whole state of an order's units. A lower version never replaces a higher one, so order and repetition do not
/// matter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderUnits {
    /// Id of the order.
    pub order_id: OrderId,
    /// The order's version.
    #[schema(examples(5))]
    pub version: i64,
    /// One entry per product. A bundle counts as itself.
    #[schema(max_items = 1000)]
    pub lines: Vec<ProductUnits>,
    /// The changes among these totals that are reported late, oldest first. Absent if there are none, and in events.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10000)]
    pub moves: Vec<UnitsMove>,
}

/// Units of one product that one change of an order took from a shelf or put back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UnitsMove {
    /// The order's version with the change.
    #[schema(examples(5))]
    pub version: i64,
    /// Milliseconds from the change to the report. An age, because the two services may have different clocks.
    pub age_ms: u32,
    /// Id of the product.
    pub product_id: ProductId,
    /// The location that staff named, if any.
    pub location_id: Option<LocationId>,
    /// Units in a new parcel. Negative for a cancelled parcel.
    pub shipped: i32,
    /// Units that had left, and went back into stock.
    pub restocked: i32,
    /// Units that were cancelled without restocking.
    pub written_off: i32,
}

/// The totals of one product over an order's lines.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ProductUnits {
    /// Id of the product.
    pub product_id: ProductId,
    /// Units bought, including those that edits added.
    pub ordered: u32,
    /// Units in parcels that are not cancelled.
    pub shipped: u32,
    /// Units that will not be shipped.
    pub cancelled: u32,
    /// Cancelled or shipped units that went back into stock.
    pub restocked: u32,
    /// Cancelled units that did not.
    pub written_off: u32,
    /// The units for which staff named a location. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 1000)]
    pub locations: Vec<LocationUnits>,
}

/// The units of one product that left a location or came back to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LocationUnits {
    /// Id of the location.
    pub location_id: LocationId,
    /// Units in its parcels that are not cancelled.
    pub shipped: u32,
    /// Units that had shipped, and were restocked there.
    pub restocked: u32,
}

/// A bundle with the contents that it had when an order bought it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SoldBundle {
    /// Id of the bundle.
    pub product_id: ProductId,
    /// The contents of one unit.
    pub components: Vec<BundleComponent>,
}

/// A variant in a bundle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct BundleComponent {
    /// The variant's id.
    pub product_id: ProductId,
    /// The variant's name.
    #[schema(examples("Earl Grey, 100 g"))]
    pub name: String,
    /// The variant's SKU.
    #[schema(examples("TEA-100"))]
    pub sku: String,
    /// The number of units in one bundle.
    pub quantity: u32,
}
