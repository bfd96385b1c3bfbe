//! Orders and their payments.

mod by_address;
pub mod current;
mod downloads;
pub mod hosted_payments;
pub mod imported;
pub mod links;
pub mod mutations;
pub mod order;
pub mod payments;
pub mod subscription;
