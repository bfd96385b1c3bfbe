//! SQL for price lists.

pub mod facts;
pub mod lists;
pub mod prices;
