//! Imports from WooCommerce's REST API, `wc/v3` (ADR 64).
//!
//! The API key exists only in the request that brings it, so the client drives the fetch in short steps. Each step
//! appends pages to the job's file, together with its progress. The worker then reads that file like an uploaded one.

mod categories;
mod connection;
mod content;
mod coupons;
mod customers;
mod file;
mod handlers;
pub mod json;
mod lists;
mod orders;
mod products;
mod progress;
mod read;
pub mod repository;
mod reviews;
mod sales;
mod settings;
mod taxes;
#[cfg(test)]
mod tests;
mod zones;

pub use connection::{Failure, Setback, in_time};
pub use coupons::Targets;
pub use file::is_fetched;
pub use read::{open, open_content};
pub use settings::read as read_settings;
