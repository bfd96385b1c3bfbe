//! The stored order, which every other group reads. It depends on none of them.

pub mod prices;
pub mod repository;
pub mod units;
