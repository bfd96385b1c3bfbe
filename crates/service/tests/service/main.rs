//! Integration tests of the HTTP layers and of idempotency keys on PostgreSQL.

#![expect(clippy::unwrap_used, reason = "helpers of tests may panic")]

mod guarded_client;
mod http;
mod postgres;
