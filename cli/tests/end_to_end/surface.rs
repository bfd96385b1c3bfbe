//! API inventory: every REST operation and GraphQL field, read from the running shop. Each needs one rule that says who
//! may call it and how; a missing rule fails a test.

pub mod access;
pub mod fields;
pub mod fixtures;
pub mod graphql;
pub mod introspection;
pub mod log;
pub mod openapi;
pub mod operations;
pub mod response;
pub mod state;
pub mod world;

pub use log::Log;
pub use response::Response;
pub use world::{Person, World};
