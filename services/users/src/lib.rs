//! The users service: registration, login, sessions and profiles. It is the only service that signs tokens.
//!
//! It publishes and consumes no events, because registration and login succeed or fail synchronously.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod accounts;
mod address_book;
pub mod api_keys;
pub mod backups;
mod changes;
mod config;
pub mod connections;
mod demo_admin;
mod email_changes;
mod erasure;
mod guests;
mod handlers;
mod hasher;
mod imports;
mod joins;
pub mod lifecycle;
pub mod metadata;
mod model;
pub mod openid;
mod password_hash;
mod passwords;
mod repository;
mod resets;
mod revocations;
mod sessions;
pub mod setup;
mod staff;
mod start;
mod totp;
mod verification;

use std::sync::Arc;

pub use accounts::{Account, DEMO_LOGINS, DemoLogin, promote};
pub use config::UsersConfig;
use database::migrate::{MigrateError, Migrations};
use database::{BoxFuture, Database};
pub use demo_admin::DemoAdmin;
use guests::Guests;
use hasher::Hasher;
pub use imports::UserImports;
use include_dir::{Dir, include_dir};
pub use revocations::RevocationFeed;
use secrets::{Column, Vault};
use service::idempotency::StoredResponses;
use service::jobs::{HOUR, Jobs};
use service::{Api, TokenKeys};
pub use start::{Managed, start};
pub use totp::reset_totp;
use users_client::UsersApi;
use users_client::address_book::AddressBookApi;
use users_client::changes::UserChangesApi;
use users_client::erasure::UserErasureApi;
use users_client::guests::GuestLimitApi;
use users_client::imports::UserImportsApi;
use users_client::joins::GuestJoinsApi;
use users_client::metadata::CustomerMetadataApi;
use users_client::revocations::RevocationsApi;
use users_client::staff::StaffApi;
use users_client::totp::TotpApi;
use users_client::verification::VerificationApi;

/// Name of the service, used for its database role and in queue names.
pub const SERVICE: &str = "users";
/// Database schema that the service owns.
pub const SCHEMA: &str = "users";
/// The service's columns of secrets.
pub const SECRETS: &[Column] = &[totp::repository::SECRET, connections::SEALED];

static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// The service's email templates.
pub static EMAIL_TEMPLATES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/templates");

/// Returns the schema's migrations.
pub fn migrations() -> Result<Migrations, MigrateError> {
    Migrations::of_service(SERVICE, SCHEMA, &MIGRATIONS)
}

/// Returns the service's operations, except those of [`api_keys`], [`backups`], [`connections`], [`openid`] and [`setup`].
pub fn api(users: Arc<Users>) -> Api {
    Api::default()
        .with::<dyn RevocationsApi>(Arc::new(RevocationFeed(users.database.clone())))
        .with::<dyn UserImportsApi>(UserImports::new(users.database.clone()))
        .with::<dyn UsersApi>(users.clone())
        .with::<dyn AddressBookApi>(users.clone())
        .with::<dyn GuestLimitApi>(users.clone())
        .with::<dyn GuestJoinsApi>(users.clone())
        .with::<dyn UserErasureApi>(users.clone())
        .with::<dyn UserChangesApi>(users.clone())
        .with::<dyn VerificationApi>(users.clone())
        .with::<dyn StaffApi>(users.clone())
        .with::<dyn TotpApi>(users.clone())
        .with::<dyn CustomerMetadataApi>(users)
}

/// Returns every SQL statement of the service with its name.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        address_book::repository::ALL,
        api_keys::repository::ALL,
        backups::ALL,
        changes::ALL,
        connections::repository::ALL,
        erasure::repository::ALL,
        imports::repository::ALL,
        joins::repository::ALL,
        openid::repository::ALL,
        repository::ALL,
        repository::guests::ALL,
        metadata::repository::ALL,
        repository::resets::ALL,
        repository::revocations::ALL,
        repository::roles::ALL,
        setup::repository::ALL,
        staff::repository::ALL,
        totp::repository::ALL,
    ]
    .concat()
}

/// Returns no consumers, because the service consumes no events.
pub fn consumers(_service: &Arc<Users>) -> Vec<messaging::Consumer> {
    Vec::new()
}

/// The users service.
pub struct Users {
    database: Database,
    stored_responses: StoredResponses,
    keys: TokenKeys,
    vault: Vault,
    hasher: Hasher,
    guests: Guests,
    config: UsersConfig,
}

impl Users {
    /// Builds the service and starts its hashing threads, which stop when it is dropped.
    pub fn new(database: Database, keys: TokenKeys, config: UsersConfig) -> Arc<Users> {
        let hasher = Hasher::start(&config);
        let stored_responses = StoredResponses::new(database.clone());
        let guests = Guests::new(&database, config.new_guests);
        let vault = Vault::new(database.clone(), config.keyring.clone(), SECRETS);
        Arc::new(Users { database, stored_responses, keys, vault, hasher, guests, config })
    }
}

/// Runs the hourly cleanup of expired refresh tokens and login failures, until shutdown.
pub fn background(service: Arc<Users>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move { jobs.every(HOUR, "prune sessions").run(|| service.prune()).await })
}
