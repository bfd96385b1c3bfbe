//! Integration tests that kill servers, wait for timeouts or need further programs. Only the extended tier builds them.

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]

mod admin_api;
mod database;
mod invoice;
mod messaging;
mod servers;
mod testkit;
