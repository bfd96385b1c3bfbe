//! GraphQL types, queries and mutations for the catalogue: products, product groups, categories and stock.

mod details;
mod groups;
mod inputs;
mod list;
mod mutations;
mod queries;
mod stock;
mod types;

pub use details::converted;
pub use groups::{GroupMutations, GroupQueries, ProductGroup};
pub use mutations::ProductMutations;
pub use queries::ProductQueries;
pub use stock::StockChange;
pub use types::{Category, Product};
