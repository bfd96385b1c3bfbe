//! Accounts, sessions and access.

pub mod api_keys;
pub mod mutations;
pub mod staff;
pub mod totp;
