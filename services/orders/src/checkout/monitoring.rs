//! The views, metrics and problems that show operators how sagas are doing.

pub(crate) mod durations;
pub mod problems;
pub(crate) mod repository;
