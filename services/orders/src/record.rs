//! The stored order, which every other group reads. It depends on none of them.

pub mod current;
pub mod invoice_queue;
pub mod model;
pub mod occasions;
pub mod prices;
pub mod reminder_queue;
pub mod repository;
pub mod timelines;
pub mod units;
pub mod updates;
