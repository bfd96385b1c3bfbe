//! HTTP framework shared by all services: server and middleware, errors, caller identity ([`Caller`]), idempotency
//! keys, pagination, health checks, logs, metrics, configuration and graceful shutdown.
//!
//! A service's client crate declares its operations as traits with [`macro@api`]. The service implements them, and
//! adds them to an [`Api`]. Its routes are merged with [`health::standard_routes`], wrapped with [`server::app`] and
//! run with [`server::serve`]. This crate contains no commerce logic.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

pub mod api;
mod auth;
mod caller;
pub mod changes;
pub mod client;
mod compression;
mod concurrency_limiter;
pub mod config;
pub mod email_address;
mod endpoint;
mod error;
pub mod extract;
mod failover;
pub mod guarded_client;
pub mod health;
pub mod idempotency;
pub mod ids;
mod ignored;
pub mod imports;
pub mod jobs;
pub mod layers;
pub mod market;
mod network_limit;
pub mod pagination;
mod permission;
mod preconditions;
mod proxies;
mod rate_limit;
mod revocations;
pub mod server;
mod shutdown;
pub mod signature;
mod signed_address;
mod spans;
pub mod telemetry;

pub use api::Api;
pub use auth::{API_KEY_PREFIX, Claims, ISSUER, Role, TOKEN_LIFETIME, Token, TokenKeys};
pub use axum::http::Method;
pub use caller::{Caller, bearer_api_key, either};
pub use client::{Client, HttpClient};
pub use compression::HoldsToken;
pub use concurrency_limiter::{ConcurrencyLimiter, Permit};
pub use config::{ConfigError, Env};
pub use endpoint::{Access, Endpoint};
pub use error::{Error, ErrorBody, FieldError, Found, OnConstraint, validate};
pub use extract::{Binary, Json, Path, Query};
pub use failover::Repeats;
pub use idempotency::IdempotencyKey;
pub use ids::IdsQuery;
pub use network_limit::{NetworkLimit, Quota};
pub use pagination::{Page, PageQuery};
pub use permission::{Permission, Permissions};
pub use proxies::{FORWARDED_HOST, TrustedProxies, UnlistedProxy};
pub use rate_limit::{AddressLimit, network_of};
pub use revocations::{MAX_REVOCATIONS, REVOCATION_LIFETIME, Revocation, Revocations};
pub use service_macros::{api, async_methods};
pub use shutdown::Shutdown;
pub use signed_address::AddressSigner;
