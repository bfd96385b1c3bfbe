//! Properties of every operation of the REST and GraphQL APIs.

mod bad_input;
mod keys;
mod openapi;
mod paging;
mod response_cache;
mod tutorial;
