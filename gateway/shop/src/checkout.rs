//! Carts, their markets, and addresses.

pub mod address;
pub mod cart;
pub mod net_prices;
