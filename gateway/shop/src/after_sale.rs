//! Parcels, edits, refunds, returns and withdrawals.

pub mod fulfillments;
pub mod refunds;
pub mod return_mutations;
pub mod withdrawals;
