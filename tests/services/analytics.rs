//! Integration tests of the analytics service on a real PostgreSQL: publish events, check reports.

mod figures;
mod rest;
mod support;
