//! Rules for products, their variants and categories. No I/O.

pub mod category;
pub mod entry;
pub mod fields;
pub mod presentation;
pub mod variants;
