//! Tests of middleware, extractors and errors, from a client's point of view.

mod client;
mod declarations;
mod errors;
mod forwarding;
mod observability;
mod serving;
mod support;
mod things;
mod tokens;
