//! Placing an order, and the saga that confirms or compensates it.

pub(crate) mod emails;
pub(crate) mod guards;
pub(crate) mod metadata;
pub(crate) mod model;
pub mod monitoring;
pub(crate) mod placement;
pub(crate) mod repository;
pub(crate) mod runner;
pub mod saga;
pub(crate) mod watchdog;
