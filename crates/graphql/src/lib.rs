//! async-graphql, with derive macros that compile faster.
//!
//! The library still parses, validates and executes. Its own derive macros generate about a dozen functions for each
//! field, and instantiate the executor for each type. The macros here generate a constant description and one `match`
//! for each type, and this crate connects those to the library once (ADR 83).
//!
//! A service's client derives GraphQL on its requests and responses, so that each field is declared once (ADR 54).

#![expect(clippy::disallowed_macros, reason = "implements async-graphql's traits")]

pub mod description;
mod execution;
pub mod input;
pub mod output;
mod registration;
pub mod scalars;

pub use async_graphql::*;
pub use execution::Adapter;
pub use graphql_macros::{ComplexObject, Enum, InputObject, MergedObject, Object, SimpleObject};
pub use output::Output;
pub use scalars::{Date, DateTime, Decimal};
