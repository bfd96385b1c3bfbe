//! Shared parts of the gateway: clients, errors, scalars, pagination, sessions, the meter and live orders.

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
