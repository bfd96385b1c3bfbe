//! Integration tests of private servers, using the real binaries (installed if missing).

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]

mod postgres;
mod rabbit;
mod redis;
mod support;
