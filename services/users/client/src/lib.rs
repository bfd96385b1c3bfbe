//! Interface of the users service: its operations, their types, and [`UsersClient`].

pub mod address_book;
mod api;
pub mod api_keys;
pub mod backups;
pub mod changes;
pub mod connections;
pub mod erasure;
pub mod guests;
pub mod imports;
pub mod joins;
pub mod metadata;
pub mod openid;
pub mod revocations;
pub mod setup;
pub mod staff;
pub mod totp;
mod types;
pub mod verification;

pub use api::UsersApi;
pub use types::*;

service::client! {
    /// Calls the users service, in this process or over HTTP.
    UsersClient, "users"
}
