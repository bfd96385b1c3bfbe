//! Encryption of stored secrets, with keys that are kept outside the database (ADR 68).
//!
//! A [`Keyring`] encrypts and decrypts one value. A [`Vault`] knows a service's columns of secrets: it moves them to the
//! current key, and lists those that no key decrypts.

mod column;
mod keyring;
mod lifecycle;
mod replaced;
mod vault;

pub use column::{Column, Format};
pub use keyring::{Keyring, Unreadable};
pub use lifecycle::keep_connections;
pub use replaced::Replaced;
pub use vault::{Survey, Vault};

/// The table that records that a shop encrypts its secrets. Only schemas with secrets from 0.2.0 have it.
pub const TABLE: &str = "secret_encryption";
