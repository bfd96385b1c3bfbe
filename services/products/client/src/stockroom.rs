//! The stock on hand: counts, adjustments, transfers, incoming stock and the history. See ADR 84.

use chrono::{DateTime, NaiveDate, Utc};
use domain::rules::{filled, lines};
use domain::{IncomingStockId, LocationId, OrderId, ProductId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, ErrorBody, Page, PageQuery};
use uuid::Uuid;

use crate::{MAX_IDS, ProductsClient};

/// Maximum quantity of one variant in a request.
pub const MAX_UNITS: i32 = 1_000_000_000;

/// The stock of a variant. Over the locations that sell online, on hand = available + committed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Stock {
    /// The variant's id.
    #[graphql(skip)]
    pub product_id: ProductId,
    /// Units on the shelves of the locations that sell online, including those that are sold and not yet shipped.
    pub on_hand: i32,
    /// Units that orders have reserved or bought, and that have not shipped. They count for a bundle's components.
    pub committed: i32,
    /// Units that can be sold. Negative if orders are waiting for units.
    pub available: i32,
    /// Units that are expected at any location. They are not on hand.
    pub incoming: i32,
    /// The stock at each location, the default one first. Empty for a bundle.
    #[graphql(skip)]
    pub levels: Vec<StockLevel>,
    /// The orders that lack units while the available stock is negative. Older orders are served first. At most 20.
    #[graphql(skip)]
    pub short_orders: Vec<ShortOrder>,
    /// False for a short time after an upgrade, while the units of earlier orders are missing from on hand and committed.
    pub complete: bool,
}

/// The stock of a variant at one location.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct StockLevel {
    /// The location's id.
    pub location_id: LocationId,
    /// Units on its shelves. Negative if more has left than was recorded there.
    pub on_hand: i32,
    /// Units that are expected there.
    pub incoming: i32,
}

/// An order that lacks units of a variant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ShortOrder {
    /// The order's id.
    pub order_id: OrderId,
    /// The number of missing units.
    pub quantity: i32,
}

/// Unshipped units of an order that the stock on hand does not cover.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "StockShortage")]
pub struct Shortage {
    /// The order's id.
    #[graphql(skip)]
    pub order_id: OrderId,
    /// The id of the variant, which may be a component of a bundle.
    pub product_id: ProductId,
    /// The variant's name.
    pub name: String,
    /// The number of missing units.
    pub quantity: i32,
}

/// Units of one variant that an order's parcels took from one location.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ShippedStock {
    /// The order's id.
    #[graphql(skip)]
    pub order_id: OrderId,
    /// The id of the variant, which may be a component of a bundle.
    pub product_id: ProductId,
    /// The location's id.
    pub location_id: LocationId,
    /// The number of units.
    pub quantity: i32,
}

/// A stock count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CountStock {
    /// 1 to 1,000 items. One that fails is reported in its result and skipped. In GraphQL, pass a long list as a
    /// variable.
    #[garde(length(min = 1, max = MAX_IDS), dive)]
    pub items: Vec<CountedUnits>,
    /// The reason, for the history; 1 to 500 characters. Defaults to "counted".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(filled), custom(lines(500))))]
    #[schema(min_length = 1)]
    pub reason: Option<String>,
}

/// The counted units of a variant at one location.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
#[graphql(input_name = "CountedUnitsInput")]
pub struct CountedUnits {
    /// The variant's id.
    pub product_id: ProductId,
    /// Default: the default location.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// The units on the shelf, including those that are sold and not yet shipped.
    #[garde(range(min = 0, max = MAX_UNITS))]
    pub on_hand: i32,
    /// The location's units on hand that the client last read. If they have changed since, the item fails with
    /// `stock_changed`. A sale does not change them; a parcel does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_on_hand: Option<i32>,
}

/// The result of one item of a count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CountResult {
    /// The variant's id.
    pub product_id: ProductId,
    /// The units that the count added; negative if units were missing.
    pub change: i32,
    /// The variant's stock after the whole count; null if the variant is unknown.
    pub stock: Option<Stock>,
    /// Why the item was skipped: `stock_changed`, `product_is_bundle`, `product_not_found` or `location_not_found`.
    pub error: Option<ErrorBody>,
}

/// A number of units of a variant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
#[graphql(input_name = "ProductQuantityInput")]
pub struct ProductQuantity {
    /// The variant's id.
    pub product_id: ProductId,
    /// The number of units, at least 1.
    #[garde(range(min = 1, max = MAX_UNITS))]
    pub quantity: i32,
}

/// Units that arrive at a location or leave it, other than with an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct AdjustOnHand {
    /// The variant's id.
    pub product_id: ProductId,
    /// Default: the default location.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// The number of units to add; negative to remove units.
    #[garde(range(min = -1_000_000_000, max = MAX_UNITS))]
    pub change: i32,
    /// The reason, for the history; 1 to 500 characters.
    #[garde(custom(filled), custom(lines(500)))]
    #[schema(min_length = 1)]
    pub reason: String,
}

/// A transfer between two locations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct TransferStock {
    /// The location that the units leave.
    pub from_location_id: LocationId,
    /// The location that receives them.
    pub to_location_id: LocationId,
    /// 1 to 1,000 variants.
    #[garde(length(min = 1, max = MAX_IDS), dive)]
    pub items: Vec<ProductQuantity>,
}

/// Units of a variant that are expected at a location.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct IncomingStock {
    /// The id.
    pub id: IncomingStockId,
    /// The variant's id.
    pub product_id: ProductId,
    /// The location's id.
    pub location_id: LocationId,
    /// The units that have not arrived yet.
    pub quantity: i32,
    /// The expected date of arrival.
    pub expected_on: NaiveDate,
}

/// An expected delivery.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct CreateIncomingStock {
    /// The id of the receiving location. Defaults to the default location.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// The expected date of arrival, in the years 2000 to 2100.
    pub expected_on: NaiveDate,
    /// 1 to 1,000 variants.
    #[garde(length(min = 1, max = MAX_IDS), dive)]
    pub items: Vec<ProductQuantity>,
}

/// A change to incoming stock. An absent field keeps its value.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject,
)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct UpdateIncomingStock {
    /// The units that are still expected. 0 cancels them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 0, max = MAX_UNITS))]
    pub quantity: Option<i32>,
    /// The expected date of arrival, in the years 2000 to 2100.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_on: Option<NaiveDate>,
}

/// Incoming stock that has arrived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ReceiveStock {
    /// 1 to 1,000 items, each named once.
    #[garde(length(min = 1, max = MAX_IDS), dive)]
    pub items: Vec<ReceivedUnits>,
}

/// The units of one entry of incoming stock that have arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
#[graphql(input_name = "ReceivedUnitsInput")]
pub struct ReceivedUnits {
    /// The id of the incoming stock.
    pub id: IncomingStockId,
    /// Defaults to all expected units. With fewer, the rest stays incoming.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 1, max = MAX_UNITS))]
    pub quantity: Option<i32>,
}

/// Selects the entries of one variant.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct OfProduct {
    /// Default: all variants.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub product_id: Option<ProductId>,
}

/// A change of the stock on hand.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct StockMovement {
    /// The id. Ids sort chronologically.
    pub id: Uuid,
    /// The location's name, which outlives a deleted location.
    pub location_name: String,
    /// The number of units added; negative if units left.
    pub change: i32,
    /// The cause.
    pub kind: StockMovementKind,
    /// The reason that was given, or the other location of a transfer.
    pub reason: Option<String>,
    /// A user's id, `key:` followed by the id of an API key, `seed`, or `orders`.
    pub actor: String,
    /// The id of the order that caused it, if one did.
    pub order_id: Option<OrderId>,
    /// When it was recorded.
    pub at: DateTime<Utc>,
}

/// The cause of a change of the stock on hand.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum StockMovementKind {
    /// A count found a difference.
    Counted,
    /// Units were added, removed or set, for the stated reason.
    Adjusted,
    /// Incoming stock arrived.
    Received,
    /// Units moved to or from another location.
    Transferred,
    /// A parcel left, or was cancelled.
    Shipped,
    /// Shipped units came back.
    Restocked,
    /// Unshipped units were cancelled without restocking.
    WrittenOff,
}

/// A part of the stock export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct StockExport {
    /// Complete CSV rows. The first part has the headings.
    pub csv: String,
    /// The cursor of the next part; null after the last.
    pub next_cursor: Option<String>,
}

/// Selects a part of the stock export.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct StockExportQuery {
    /// `next_cursor` of the previous part.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 200)]
    pub cursor: Option<String>,
}

/// Reads and changes the stock on hand.
#[service::api(client = ProductsClient, tag = "stock")]
pub trait StockroomApi: Send + Sync {
    /// Returns the stock of several variants, omitting unknown ones ({access}).
    #[get("/stock", staff(CatalogueRead))]
    async fn stock_of_products(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated ids, at most 100")] ids: &[ProductId],
    ) -> Result<Vec<Stock>, Error>;

    /// Returns the units that several orders lack ({access}). Older orders are served first.
    #[get("/stock/shortages", staff(OrdersRead))]
    async fn shortages(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated order ids, at most 100")] ids: &[OrderId],
    ) -> Result<Vec<Shortage>, Error>;

    /// Returns the locations that gave the units of several orders' parcels, newest first ({access}). Parcels that
    /// name their location are left out, and so are untracked units.
    #[get("/stock/shipped", staff(OrdersRead))]
    async fn shipped_stock(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated order ids, at most 100")] ids: &[OrderId],
    ) -> Result<Vec<ShippedStock>, Error>;

    /// Records a count, and returns one result for each item ({access}). Sold units stay sold.
    #[post("/stock/counts", staff(CatalogueWrite), errors(409 = "`stock_not_ready`"))]
    async fn count_stock(&self, caller: &Caller, input: CountStock) -> Result<Vec<CountResult>, Error>;

    /// Adds units to a location, or removes them ({access}).
    #[post("/stock/adjustments", staff(CatalogueWrite),
        errors(404, 409 = "`insufficient_stock` or `product_is_bundle`"))]
    async fn adjust_on_hand(&self, caller: &Caller, input: AdjustOnHand) -> Result<Stock, Error>;

    /// Moves all the units to another location, or none ({access}).
    #[post("/stock/transfers", staff(CatalogueWrite),
        errors(404, 409 = "`insufficient_stock` or `product_is_bundle`"))]
    async fn transfer_stock(&self, caller: &Caller, input: TransferStock) -> Result<(), Error>;

    /// Lists incoming stock, the earliest first ({access}).
    #[get("/stock/incoming", staff(CatalogueRead))]
    async fn incoming_stock(
        &self,
        caller: &Caller,
        filter: &OfProduct,
        page: &PageQuery,
    ) -> Result<Page<IncomingStock>, Error>;

    /// Records an expected delivery, and returns one entry for each item ({access}).
    #[post("/stock/incoming", staff(CatalogueWrite), status = 201, errors(404, 409 = "`product_is_bundle`"))]
    async fn create_incoming_stock(
        &self,
        caller: &Caller,
        input: CreateIncomingStock,
    ) -> Result<Vec<IncomingStock>, Error>;

    /// Changes or cancels incoming stock ({access}).
    #[patch("/stock/incoming/{id}", staff(CatalogueWrite))]
    async fn update_incoming_stock(
        &self,
        caller: &Caller,
        id: IncomingStockId,
        input: UpdateIncomingStock,
    ) -> Result<IncomingStock, Error>;

    /// Puts incoming stock on hand, and returns the entries with the units that are still expected ({access}).
    #[post("/stock/receipts", staff(CatalogueWrite), errors(404))]
    async fn receive_stock(&self, caller: &Caller, input: ReceiveStock) -> Result<Vec<IncomingStock>, Error>;

    /// Lists the changes of a variant's stock on hand, newest first ({access}).
    #[get("/products/{id}/stock-movements", staff(CatalogueRead))]
    async fn stock_movements(
        &self,
        caller: &Caller,
        id: ProductId,
        page: &PageQuery,
    ) -> Result<Page<StockMovement>, Error>;

    /// Returns a part of a CSV file with the stock of each counted variant and location, and its value at cost
    /// ({access}). Importing the file records a count of the rows whose `on_hand` was changed.
    #[get("/stock/export", staff(CatalogueRead), errors(409 = "`stock_not_ready`"))]
    async fn export_stock(&self, caller: &Caller, query: &StockExportQuery) -> Result<StockExport, Error>;
}
