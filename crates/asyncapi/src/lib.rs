//! AsyncAPI 3 description of the shop's events, for integrators. It has a channel for each exchange and queue, the
//! publishing and consuming services, and a message with a JSON Schema for each event version.
//!
//! This crate's tests generate the document from the `events` crate and check that the committed file is up to date.

/// The AsyncAPI document as JSON.
pub const DOCUMENT: &str = include_str!("../../../docs/asyncapi.json");
