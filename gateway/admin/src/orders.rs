//! Orders and their payments.

pub mod bulk;
pub mod history;
pub mod hosted_payments;
pub mod imported;
pub mod mutations;
pub mod notes;
pub mod stalled_refunds;
