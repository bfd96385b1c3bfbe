//! Integration tests of private servers, using the real binaries (installed if missing).

mod postgres;
mod rabbit;
mod redis;
mod support;
