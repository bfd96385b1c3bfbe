//! Orders that staff enter.

mod inputs;
pub mod mutations;
pub mod queries;
