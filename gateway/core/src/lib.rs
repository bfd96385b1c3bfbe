//! Shared parts of the gateway: clients, errors, scalars, pagination, sessions, the meter and live orders.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

pub mod clients;
pub mod connections;
pub mod errors;
pub mod gate;
pub mod live;
pub mod meter;
pub mod offers;
pub mod order_view;
pub mod paths;
pub mod poll;
pub mod scalars;
pub mod session;
pub mod visitors;
