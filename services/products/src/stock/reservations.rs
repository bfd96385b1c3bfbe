//! The stock that an order reserves, until it is sold or released.

pub(crate) mod consumers;
pub mod model;
pub(crate) mod repository;
