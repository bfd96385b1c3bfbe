//! Products, variants and categories.

pub mod bundles;
pub mod files;
pub mod group_mutations;
pub mod import_mutations;
pub mod import_types;
pub mod imports;
pub mod missed_searches;
pub mod mutations;
pub mod product_inputs;
pub mod redirects;
pub mod reviews;
pub mod woocommerce;
