//! async-graphql, with derive macros that compile faster.
//!
//! The library still parses, validates and executes. Its own derive macros generate about a dozen functions for each
//! field, and instantiate the executor for each type. The macros here generate a constant description and one `match`
//! for each type, and this crate connects those to the library once (ADR 83).
//!
//! `tests/services/gateway/derives` compares the two on one schema. These differences are intended, and each has a test:
//!
//! - A resolver can be a plain `fn`. `nullable`, `default = []`, tuple structs and the names of generic types are
//!   additions. Any option that `graphql-macros` does not list is a compile error.
//! - A digit neither starts nor ends a word: `Last30Days` is `LAST30_DAYS`, and not `LAST_30_DAYS`.
//! - Flattened fields come before an object's own.
//! - An input follows `#[serde(default)]`, and has `with` and `required`. `Option<Option<T>>` replaces `MaybeUndefined`.
//! - A negative `u32`, and a text that is no id or amount, is [`input::Invalid`].
//! - An error does not name a flattened input, which is not in the schema.
//! - Two fields with one name are a panic. The library keeps one of them.
//! - An extension sees that a list's items are nullable. The library reports all items as non-null.
//! - A `DateTime` ends with `Z`, and not with `+00:00`.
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
