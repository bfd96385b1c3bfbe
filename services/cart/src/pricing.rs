//! The inputs of a price: discounts, tax rates, shipping, markets and VAT IDs. Nothing here depends on carts. The
//! arithmetic is in the `pricing` crate.

pub mod discounts;
mod handlers;
pub(crate) mod markets;
pub(crate) mod rules;
pub(crate) mod shipping;
pub(crate) mod taxes;
pub(crate) mod vat_ids;
