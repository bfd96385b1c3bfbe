//! Integration tests of the analytics service on a real PostgreSQL: publish events, check reports.

#![expect(clippy::unwrap_used, reason = "in a test, a fault of the surroundings is a failed test")]

mod figures;
mod rest;
mod support;
