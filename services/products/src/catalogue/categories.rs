//! Categories: their transactions, and the reads that combine them with their products.

pub mod edits;
pub mod reads;
