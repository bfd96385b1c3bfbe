//! Prices, discounts, shipping and tax.

pub mod destinations;
pub mod discount_mutations;
pub mod discounts;
pub mod shipping;
pub mod taxes;
mod zone_warnings;
