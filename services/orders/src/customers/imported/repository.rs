//! SQL for imported orders and customers.

pub(crate) mod reads;
pub(crate) mod writes;
