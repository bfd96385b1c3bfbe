//! Gift cards.

pub mod mutations;
pub mod types;
