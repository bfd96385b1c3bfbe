//! Integration tests of the gateway against in-memory fake services: requests, responses and the number of service
//! calls. The end-to-end tests cover the gateway with the real services.

mod api_keys;
mod catalogue;
mod checklist;
mod cost;
mod demo;
mod derives;
mod destinations;
mod executed;
mod http;
mod icon;
mod mcp;
mod orders;
mod payment_options;
mod reports;
mod resolvers;
mod response_cache;
mod schema;
mod sessions;
mod shop;
mod shop_catalogue;
mod shop_operations;
mod shop_payments;
mod shop_reports;
mod specification;
mod stock;
mod storefront;
mod support;
mod sync;
mod totp;
mod websocket;
