//! Tests that need a real PostgreSQL server.

mod errors;
mod failover;
mod idempotency;
