//! SQL that spans discounts, taxes and shipping.

pub(crate) mod names;
pub(crate) mod revision;
