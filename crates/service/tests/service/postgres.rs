//! What only a real PostgreSQL can show.

mod errors;
mod idempotency;
