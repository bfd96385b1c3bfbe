//! Integration tests of the HTTP layers and of idempotency keys on PostgreSQL.

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]
#![expect(clippy::unwrap_used, reason = "helpers of tests may panic")]

mod guarded_client;
mod http;
mod macros;
mod postgres;
