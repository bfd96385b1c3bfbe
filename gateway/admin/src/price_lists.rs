//! Price lists and customer groups.

pub mod customer_groups;
mod inputs;
pub mod mutations;
pub mod queries;
