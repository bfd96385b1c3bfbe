//! SQL of carts and checkouts, as functions that take a connection.

pub mod carts;
pub mod checkouts;
