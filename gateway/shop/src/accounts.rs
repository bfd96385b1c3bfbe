//! Accounts, sessions and access.

pub mod address_book;
pub mod export;
mod guest_session;
pub mod mutations;
pub mod permissions;
pub mod provider_login;
pub mod session;
pub mod user;
pub mod verification;
