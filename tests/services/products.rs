//! Integration tests of the products service on a real database: stored data, events and responses.

#![allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop")]
#![expect(clippy::unwrap_used, reason = "helpers of tests may panic")]

mod caching;
mod catalogue;
mod category_pages;
mod category_tree;
mod demo;
mod duplicate;
mod fields;
mod files;
mod http;
mod imports;
mod lists;
mod markets;
mod object_storage;
mod order_stock;
mod paging;
mod plans;
mod price_lists;
mod redirects;
mod reservations;
mod reviews;
mod schema;
mod search;
mod stock_policies;
mod stockroom;
mod support;
mod sync;
mod translations;
mod upgrade;
mod uploads;
mod variants;
