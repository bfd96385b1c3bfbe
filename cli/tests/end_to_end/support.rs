//! A real shop for end-to-end tests: the binary `prost`, in one process or one per service, on real servers.

pub mod after_sale;
pub mod app;
pub mod client;
pub mod discounts;
pub mod drafts;
pub mod hosted;
pub mod imported;
pub mod labels;
pub mod oracle;
pub mod promises;
pub mod shop;
pub mod stock;

pub use client::Client;
pub use shop::{Shop, Transport};
