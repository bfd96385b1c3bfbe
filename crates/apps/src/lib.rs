//! Apps: HTTP services that add checkout rules, shipping rates, tax rates, a payment method or labels. See ADR 77.
//!
//! Payments owns the registry, and cart has a [`Replica`] of it. Both have this crate's tables, and call apps through
//! [`Apps`]. Orders has neither, and calls through the registry's [`relay`].

pub mod api;
mod app;
pub mod call_log;
mod calls;
mod capability;
mod gate;
pub mod lifecycle;
pub mod panels;
pub mod protocol;
pub mod relay;
mod replica;
pub mod repository;
mod sender;

pub use app::{App, OLDER_SECRETS, PREVIOUS_SECRET, SECRET};
pub use calls::{Apps, AppsConfig};
pub use capability::Capability;
pub use replica::Replica;
pub use sender::{CallError, Message, Sender};
