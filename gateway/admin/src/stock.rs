//! The stock on hand, incoming stock and locations.

pub mod incoming;
pub mod locations;
pub mod on_hand;
