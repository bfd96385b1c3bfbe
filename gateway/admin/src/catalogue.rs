//! Products, variants, categories and stock.

pub mod details;
pub mod group_mutations;
pub mod import_mutations;
pub mod import_types;
pub mod imports;
pub mod inputs;
pub mod mutations;
pub mod redirects;
pub mod woocommerce;
