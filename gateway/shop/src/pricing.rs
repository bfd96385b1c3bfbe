//! Prices, discounts, shipping and tax.

pub mod destinations;
pub mod discount_mutations;
pub(crate) mod estimate;
pub mod prices;
pub mod quote_address;
pub mod quotes;
pub mod rates;
pub mod shipping;
pub mod vat_ids;
