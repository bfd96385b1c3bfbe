//! Import decisions, without I/O.

pub mod categories;
pub mod changes;
pub mod export;
pub mod images;
pub mod job;
pub mod matching;
pub mod merge;
pub mod plan;
pub mod report;
pub mod snapshot;
pub mod stock;
