//! The terms on which an order was priced, kept so that an edit can price further units. See ADR 45.

use garde::Validate;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    AppliedDiscount, CategoryId, CustomerGroupId, DiscountId, DiscountTarget, Market, Percent, ProductGroupId,
    ProductId, UserId,
};

/// The market, customer group and percentage discounts of an order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate)]
#[garde(allow_unvalidated)]
pub struct PricingContext {
    /// The country and currency of the prices.
    #[serde(default)]
    pub market: Market,
    /// The buyer's customer group at the time of the order; absent if there was none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customer_group_id: Option<CustomerGroupId>,
    /// The user whose current group applies. Only set if the order did not record the group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_of: Option<UserId>,
    /// The percentage discounts on the goods, in the order in which they applied.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 1000)]
    #[garde(length(max = 1000), dive)]
    pub discounts: Vec<PercentDiscount>,
    /// True if the order has the seller's home VAT rates in another EU state. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub home_vat: bool,
    /// True if the seller's VAT in the catalogue prices was replaced with the buyer's. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub same_net_prices: bool,
}

/// The terms of a percentage discount that an order got. Without any ids, all products are eligible.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate)]
#[garde(allow_unvalidated)]
pub struct PercentDiscount {
    /// Id of the discount; nil for one that staff gave.
    pub id: DiscountId,
    /// Name shown to the shopper; absent if the shop gave none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("Summer sale"), max_length = 500)]
    #[garde(inner(length(chars, max = 500)))]
    pub name: Option<String>,
    /// The code that the shopper entered; absent for an automatic discount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("SUMMER10"), max_length = 500)]
    #[garde(inner(length(chars, max = 500)))]
    pub code: Option<String>,
    /// The amount that it reduces.
    pub target: DiscountTarget,
    /// The percentage off.
    pub percent: Percent,
    /// The eligible variants.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10_000)]
    #[garde(length(max = 10_000))]
    pub product_ids: Vec<ProductId>,
    /// The eligible products, with all their variants.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10_000)]
    #[garde(length(max = 10_000))]
    pub group_ids: Vec<ProductGroupId>,
    /// The eligible categories, including subcategories.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10_000)]
    #[garde(length(max = 10_000))]
    pub category_ids: Vec<CategoryId>,
    /// Whether items on sale are excluded.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub exclude_sale_items: bool,
}

impl PercentDiscount {
    /// Returns an applied discount with all products eligible; `None` unless it takes a percentage off goods.
    pub fn on_everything(applied: &AppliedDiscount) -> Option<PercentDiscount> {
        Some(PercentDiscount {
            id: applied.id,
            name: applied.name.clone(),
            code: applied.code.clone(),
            target: applied.target,
            percent: applied.percent.filter(|_| applied.target != DiscountTarget::Shipping)?,
            product_ids: Vec::new(),
            group_ids: Vec::new(),
            category_ids: Vec::new(),
            exclude_sale_items: false,
        })
    }
}
