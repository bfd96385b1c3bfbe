//! Price lists and customer groups.

pub mod customer_groups;
pub mod mutations;
pub mod queries;
