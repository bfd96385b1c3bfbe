//! Product details in the cart's read model of the catalogue.

use events::{CategoryId, ProductGroupId};
use serde::{Deserialize, Serialize};

/// The facts about a product that discounts, tax rates and shipping methods depend on.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ProductDetails {
    /// The group that the product shares with its other variants.
    pub group_id: Option<ProductGroupId>,
    /// The categories that the product is assigned to, without their ancestors.
    pub category_ids: Vec<CategoryId>,
    /// The tax class as entered; `None` is the standard class.
    pub tax_class: Option<String>,
    /// Shipping weight of one unit.
    pub weight_grams: Option<u32>,
    /// Whether the product is not shipped.
    pub needs_no_shipping: bool,
}

impl ProductDetails {
    /// Whether the source sent all details. Every product has a group, but events of older releases do not name it.
    pub fn is_complete(&self) -> bool {
        self.group_id.is_some()
    }
}
