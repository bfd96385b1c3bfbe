//! Integration tests of the database crate, against a real PostgreSQL server.

mod batcher;
mod blocking;
mod cancellation;
mod connecting;
mod failover;
mod handover;
mod idempotency;
mod lookup;
mod migrations;
mod online;
mod outbox;
mod partitions;
mod pipeline;
mod pool;
mod roles;
mod startup;
