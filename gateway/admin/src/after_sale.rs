//! Parcels, labels, edits, refunds, returns and withdrawals.

pub mod edits;
pub mod fulfillments;
pub mod labels;
pub mod refunds;
pub mod return_mutations;
pub mod returns;
pub mod withdrawals;
