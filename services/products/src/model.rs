//! Business rules of the products service, without I/O: [`list`] and [`words`] parse searches, [`picture`] validates
//! uploads, and [`stock`] reserves and releases stock.

pub mod category;
pub mod entry;
pub mod fields;
pub mod list;
pub mod picture;
pub mod presentation;
pub mod stock;
pub mod variants;
pub mod words;
