//! End-to-end tests of the `prost` binary: in one process and in seven, on PostgreSQL and RabbitMQ, with and without
//! faults.

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]

mod api;
mod data;
mod event_flow;
mod faults;
mod operating;
mod paying;
mod release;
mod security;
mod selling;
mod sources;
mod support;
mod surface;
