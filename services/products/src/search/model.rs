//! Rules for product lists and searches. No I/O.

pub(crate) mod list;
pub(crate) mod spelling;
pub(crate) mod terms;
pub(crate) mod words;
