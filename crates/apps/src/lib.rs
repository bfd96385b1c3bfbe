//! Apps: HTTP services that add checkout rules, shipping rates, tax rates or a payment method. See ADR 77.
//!
//! Payments owns the registry, and cart has a [`Replica`] of it. Both have this crate's tables, and call apps through
//! [`Apps`].

pub mod api;
mod app;
pub mod call_log;
mod calls;
mod capability;
mod gate;
pub mod lifecycle;
pub mod protocol;
mod replica;
pub mod repository;
mod sender;

pub use app::{App, OLDER_SECRETS, PREVIOUS_SECRET, SECRET};
pub use calls::{Apps, AppsConfig};
pub use capability::Capability;
pub use replica::Replica;
pub use sender::{CallError, Message, Sender};
