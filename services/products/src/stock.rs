//! Stock: the reservations of orders, counts of the stock on hand, deliveries, locations and bundles. See ADR 84.

pub(crate) mod bundles;
pub(crate) mod counts;
pub(crate) mod incoming;
pub(crate) mod locations;
pub(crate) mod order_stock;
pub mod reservations;
