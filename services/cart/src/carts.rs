//! Shopping carts: their lines, their quotes and their checkout.

pub(crate) mod checkout;
pub(crate) mod consumers;
pub(crate) mod editing;
mod handlers;
pub(crate) mod jobs;
mod list_prices;
pub mod model;
pub(crate) mod quotes;
pub(crate) mod repository;
