//! Carts and addresses.

pub mod address;
pub mod cart;
