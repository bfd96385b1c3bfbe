//! Carts, their markets, and addresses.

pub mod address;
pub mod cart;
pub mod markets;
pub mod net_prices;
