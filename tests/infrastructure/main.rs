//! Integration tests that kill servers, wait for timeouts or need further programs. Only the extended tier builds them.

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]
#![expect(clippy::unwrap_used, reason = "helpers of tests may panic")]

mod admin_api;
mod database;
mod invoice;
mod messaging;
mod servers;
mod testkit;
