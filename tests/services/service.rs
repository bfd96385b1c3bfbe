//! Integration tests of the HTTP layers and of idempotency keys on PostgreSQL.

mod guarded_client;
mod http;
mod macros;
mod postgres;
