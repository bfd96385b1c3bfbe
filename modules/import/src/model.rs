//! Import decisions, without I/O.

pub mod baseline;
pub mod categories;
pub mod changes;
pub mod counts;
pub mod edits;
pub mod export;
pub mod failure;
pub mod fields;
pub mod images;
pub mod inventory;
pub mod job;
pub mod links;
pub mod locations;
pub mod matching;
pub mod merge;
pub mod plan;
pub mod records;
pub mod redirects;
pub mod related;
pub mod report;
pub mod reviews;
pub mod sales;
pub mod snapshot;
pub mod source_categories;
pub mod stock;
pub mod withdrawal;
