//! The rules that fill a category, and the order of its products.

use graphql::{Enum, SimpleObject};

/// The default order of a category's products.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "products_client::CategorySort")]
pub enum CategorySort {
    /// The products in Category.productOrder, then the others, newest first.
    Manual,
    /// Newest first.
    Newest,
    /// Alphabetically by name.
    Name,
    /// Price: low to high.
    PriceAsc,
    /// Price: high to low.
    PriceDesc,
}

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
