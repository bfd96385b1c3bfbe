//! Accounts, sessions and access.

mod export;
pub mod mutations;
pub mod permissions;
pub mod session;
pub mod totp;
pub mod user;
