//! Background jobs.

pub(crate) mod pruning;
