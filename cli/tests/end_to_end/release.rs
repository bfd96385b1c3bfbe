//! Backward compatibility: the interfaces of every release keep working, and its data can be upgraded.
//! `cli/tests/release/README.md` describes the snapshots that these tests compare with.

mod commands;
mod data;
mod events;
mod graphql;
pub mod json_schema;
mod openapi;
mod settings;
mod snapshot;
mod startup;
mod time_shift;
