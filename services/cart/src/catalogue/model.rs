//! Products in the cart's read model of the catalogue.

use domain::{CategoryId, GIFT_CARD_TAX_CLASS, Money, ProductGroupId, ProductId, PurchaseRules, tax_class_key};
use serde::{Deserialize, Serialize};

/// A product in the cart's read model of the catalogue.
#[derive(Debug, Clone, PartialEq)]
pub struct CatalogueProduct {
    /// Product id.
    pub id: ProductId,
    /// Display name.
    pub name: String,
    /// Stock keeping unit.
    pub sku: String,
    /// Unit price.
    pub price: Money,
    /// Path of the product's image.
    pub image_url: Option<String>,
    /// Product version that this entry reflects.
    pub version: i64,
    /// Whether the product is deleted or a draft.
    pub deleted: bool,
    /// The part of the details that adding to a cart needs.
    pub rules: PurchaseRules,
}

/// The facts about a product that discounts, tax rates and shipping methods depend on.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ProductDetails {
    /// The group that the product shares with its other variants.
    pub group_id: Option<ProductGroupId>,
    /// The categories that the product is assigned to. Pricing replaces them with all that list it.
    pub category_ids: Vec<CategoryId>,
    /// The tax class as entered; `None` is the standard class.
    pub tax_class: Option<String>,
    /// The shipping class as entered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shipping_class: Option<String>,
    /// Shipping weight of one unit.
    pub weight_grams: Option<u32>,
    /// Whether the product is not shipped.
    pub needs_no_shipping: bool,
    /// Whether the shopper sees a struck-out price. Pricing sets it.
    #[serde(skip)]
    pub on_sale: bool,
    /// Inputs, quantity rule and downloads.
    #[serde(skip_serializing_if = "PurchaseRules::is_empty")]
    pub rules: PurchaseRules,
}

impl ProductDetails {
    /// Whether the product is a gift card, which is neither taxed nor shipped.
    pub fn is_gift_card(&self) -> bool {
        self.tax_class.as_deref().is_some_and(|class| tax_class_key(class) == GIFT_CARD_TAX_CLASS)
    }

    /// Whether the product is shipped.
    pub fn is_shipped(&self) -> bool {
        !self.needs_no_shipping && !self.is_gift_card()
    }

    /// Whether the source sent all details. Every product has a group, but events of older releases do not name it.
    pub fn is_complete(&self) -> bool {
        self.group_id.is_some()
    }
}
