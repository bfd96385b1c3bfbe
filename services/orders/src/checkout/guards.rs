//! Limits on who can check out, and with which payment method.

pub mod buyers;
pub mod cards;
pub mod declines;
