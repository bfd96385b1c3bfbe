//! A shop's data: schema, query plans, import, backup, retention and erasure.

pub mod backup;
mod files;
mod images;
mod import;
pub mod lifecycles;
pub mod markers;
mod personal_data;
mod plans;
pub mod pruning;
mod tables;
