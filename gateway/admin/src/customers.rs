//! Customer records.

pub mod mutations;
pub mod queries;
pub mod reminders;
