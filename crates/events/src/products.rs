//! Events published by the products service.

use chrono::{DateTime, Utc};
use domain::{
    CartId, CategoryId, Money, OrderId, ProductGroupId, ProductId, ProductPrice, PurchaseRules, RefusedLine,
    ReservationId, SoldBundle, StockLine, StockRefusal,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::envelope::event;

/// A product was added to the catalogue. Published instead of version 1 if `PRODUCTS_EVENT_VERSION` is 2.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ProductCreated {
    /// Id of the product.
    pub product_id: ProductId,
    /// Unique stock keeping unit (SKU) of the product.
    #[schema(examples("TEA-EARL-GREY"))]
    pub sku: String,
    /// Display name of the product.
    #[schema(examples("Earl Grey, 100 g"))]
    pub name: String,
    /// Price of one unit.
    pub price: Money,
    /// Id of the product's category, if it has one.
    pub category_id: Option<CategoryId>,
    /// Path of the product's image on the gateway.
    #[schema(examples("/images/tea-earl-grey.webp"))]
    pub image_url: Option<String>,
    /// True if the product is a draft, which cannot be bought. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub draft: bool,
    /// Id of the supplier in the shop's own records, if the product has one.
    #[schema(examples("0199a1f0-5c3e-7b42-8d17-3e9f6a2c4b10"))]
    pub supplier_id: Option<Uuid>,
    /// Id of the group that the product shares with its other variants. If absent, the publisher sent none of the
    /// categories, weight, tax class and shipping fields below.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_id: Option<ProductGroupId>,
    /// Ids of the product's categories besides `category_id`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_category_ids: Vec<CategoryId>,
    /// Tax class of the product. Absent for the standard class.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("reduced-rate"))]
    pub tax_class: Option<String>,
    /// Shipping class of the product. Absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("bulky"))]
    pub shipping_class: Option<String>,
    /// Shipping weight of one unit in grams. Absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight_grams: Option<u32>,
    /// True if the product is not shipped, such as a download. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_no_shipping: bool,
    /// Inputs, quantity rule and downloads. Absent if the product has none.
    #[serde(default, skip_serializing_if = "PurchaseRules::is_empty")]
    pub rules: PurchaseRules,
}
event!(ProductCreated as ProductCreated, "2", Products, "product.created", "product", product_id);

/// A product was changed or deleted. The event contains its full state after the change.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ProductUpdated {
    /// Id of the product.
    pub product_id: ProductId,
    /// Unique stock keeping unit (SKU) of the product.
    #[schema(examples("TEA-EARL-GREY"))]
    pub sku: String,
    /// Display name of the product.
    #[schema(examples("Earl Grey, 100 g"))]
    pub name: String,
    /// Price of one unit.
    pub price: Money,
    /// Id of the product's category, if it has one.
    pub category_id: Option<CategoryId>,
    /// Path of the product's image on the gateway.
    #[schema(examples("/images/tea-earl-grey.webp"))]
    pub image_url: Option<String>,
    /// True if the product was removed from the catalogue.
    pub deleted: bool,
    /// True if the product is a draft, which cannot be bought. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub draft: bool,
    /// Id of the group that the product shares with its other variants. If absent, the publisher sent none of the
    /// categories, weight, tax class and shipping fields below.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_id: Option<ProductGroupId>,
    /// Ids of the product's categories besides `category_id`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_category_ids: Vec<CategoryId>,
    /// Tax class of the product. Absent for the standard class.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("reduced-rate"))]
    pub tax_class: Option<String>,
    /// Shipping class of the product. Absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("bulky"))]
    pub shipping_class: Option<String>,
    /// Shipping weight of one unit in grams. Absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight_grams: Option<u32>,
    /// True if the product is not shipped, such as a download. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_no_shipping: bool,
    /// Present if the stock was set by hand, in bulk or by an import. Orders publish their own stock events.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stock_change: Option<StockChanged>,
    /// Inputs, quantity rule and downloads. Absent if the product has none.
    #[serde(default, skip_serializing_if = "PurchaseRules::is_empty")]
    pub rules: PurchaseRules,
}
event!(ProductUpdated, Products, "product.updated", "product", product_id);

/// Whether an edit changed only a product's stock, or other fields too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum StockChanged {
    /// Only the stock changed. The event repeats the product's current version.
    Only,
    /// The stock changed together with other fields.
    Also,
}

/// Stock was reserved for all line items of an order. The event's aggregate is the order, not the product.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct StockReserved {
    /// Id of the order that the stock is reserved for.
    pub order_id: OrderId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Id of the stock reservation.
    pub reservation_id: ReservationId,
    /// Products and quantities reserved.
    pub lines: Vec<StockLine>,
    /// Time after which the reservation may be released if its order is unknown or finished.
    pub expires_at: DateTime<Utc>,
    /// Products that now cost less than in `OrderPlaced`. The order is charged these prices. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lowered_prices: Vec<ProductPrice>,
    /// The order's bundles, whose components are in `lines` in their place. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub bundles: Vec<SoldBundle>,
}
event!(StockReserved, Products, "product.stock_reserved", "order", order_id);

/// No stock was reserved for an order, because at least one line item could not be reserved.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct StockReservationFailed {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the cart that the order was created from.
    pub cart_id: CartId,
    /// Reason for the order as a whole: that of the first failed line item.
    pub refusal: StockRefusal,
    /// Line items that could not be reserved.
    pub lines: Vec<RefusedLine>,
}
event!(StockReservationFailed, Products, "product.stock_reservation_failed", "order", order_id);

/// An order's stock was released. If none was reserved, none will be reserved for it later.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct StockReleased {
    /// Id of the order.
    pub order_id: OrderId,
    /// Id of the released stock reservation, if there was one.
    pub reservation_id: Option<ReservationId>,
    /// Products and quantities of the reservation, including any that were restocked before; empty if nothing was reserved.
    pub lines: Vec<StockLine>,
}
event!(StockReleased, Products, "product.stock_released", "order", order_id);

/// Reply to `RestockRequested`: the units are back in stock, or the order's stock was already released. A request that
/// only writes units off gets a reply only if it changes the stock.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct StockRestocked {
    /// Id of the order.
    pub order_id: OrderId,
    /// The totals of the request. A product whose stock changed only by a write-off or with a bundle has the quantity 0.
    pub lines: Vec<StockLine>,
}
event!(StockRestocked, Products, "product.stock_restocked", "order", order_id);
