//! async-graphql, with derived resolvers that compile faster. Use it with
//! `extern crate gateway_graphql as async_graphql`.

pub mod resolver_utils;

pub use async_graphql::*;

/// The derive macros put this module's attribute on each impl that they generate.
pub mod async_trait {
    pub use service_macros::async_trait_impl as async_trait;
}
