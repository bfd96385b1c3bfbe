//! Products, variants, categories and stock.

pub mod bundles;
pub mod details;
pub mod fields;
pub mod groups;
pub mod list;
pub mod offers;
pub mod product_inputs;
pub mod queries;
pub mod reviews;
pub mod stock;
pub mod types;
