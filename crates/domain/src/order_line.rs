//! The line items of an order.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{LineInput, Money, ProductId};

/// A line item of an order: one product with its quantity and price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderLine {
    /// Id of the product.
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_key: Option<ProductId>,
    /// Product name at the time of the order.
    #[schema(examples("Earl Grey, 100 g"))]
    pub name: String,
    /// Product SKU at the time of the order; absent if the cart did not have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("TEA-100"))]
    pub sku: Option<String>,
    /// Number of units ordered.
    pub quantity: u32,
    /// Price of one unit, as shown to the shopper, before discounts.
    pub unit_price: Money,
    /// The struck-out price of one unit at checkout; absent if there was none, or the shop had no price lists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compare_at_price: Option<Money>,
    /// The line's share of all discounts; absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub discount: Option<Money>,
    /// True if the variant had files when it was ordered; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download: bool,
    /// True if the variant was excluded from returns when it was ordered; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub final_sale: bool,
    /// Set on each line of an order that staff entered. Its price holds whatever the catalogue says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_staff: Option<StaffLine>,
    /// The inputs that the metadata fills in. `unit_price` includes their surcharges. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub inputs: Vec<LineInput>,
}

impl OrderLine {
    /// Returns the key that identifies the line in its order.
    pub fn line_key(&self) -> ProductId {
        self.line_key.unwrap_or(self.product_id)
    }
}

/// The kind of a line that staff entered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StaffLine {
    /// A product of the catalogue.
    Product,
    /// An item that is not in the catalogue. Its product id is its own, and it has no stock.
    Custom,
}
