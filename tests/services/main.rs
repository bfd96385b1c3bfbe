//! Integration tests of the services, the gateway and their libraries. A service runs in the test's process, on a real
//! database. They share a binary, so that the code they have in common is compiled and linked once.

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]
#![allow(clippy::disallowed_types, reason = "tests read JSON independently of the shop")]
#![allow(clippy::disallowed_macros, reason = "`gateway::derives` compares our macros with async-graphql's")]

mod analytics;
mod asyncapi;
mod cache;
mod cart;
mod gateway;
mod import_files;
mod mail;
mod orders;
mod payments;
mod products;
mod service;
mod users;
mod webhooks;
