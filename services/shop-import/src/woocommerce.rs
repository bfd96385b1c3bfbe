//! Imports from WooCommerce's REST API, `wc/v3` (ADR 64).
//!
//! The API key exists only in the request that brings it, so the client drives the fetch in short steps. Each step
//! appends pages to the job's file, together with its progress. The worker then reads that file like an uploaded one.

mod categories;
mod connection;
mod coupons;
mod customers;
mod file;
mod handlers;
mod json;
mod lists;
mod orders;
mod products;
mod progress;
mod read;
pub mod repository;
#[cfg(test)]
mod tests;

pub use coupons::Targets;
pub use file::is_fetched;
pub use read::open;
