//! The rules that fill a category, and the order of its products.

use graphql::SimpleObject;

/// Conditions that fill a category. A product must meet each one that is set. Case and accents are ignored.
#[derive(SimpleObject)]
pub struct CategoryRules {
    /// If not empty, the product must have one of these tags.
    pub tags: Vec<String>,
    /// If not empty, the product must be of one of these brands.
    pub brands: Vec<String>,
    /// If true, the product must have a compare-at price.
    pub on_sale: bool,
}
