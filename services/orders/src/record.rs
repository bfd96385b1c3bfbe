//! The stored order, which every other group reads. It depends on none of them.

pub mod current;
pub mod invoicing;
pub mod model;
pub mod occasions;
pub mod prices;
pub mod repository;
pub mod typed_text;
pub mod units;
pub mod updates;
