//! Parcels, edits, refunds, returns and withdrawals.

pub mod fulfillments;
pub mod quantities;
pub mod refunds;
pub mod return_mutations;
pub mod withdrawals;
