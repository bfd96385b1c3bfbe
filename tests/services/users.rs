//! Integration tests of the users service on a real PostgreSQL, in process and through its REST API.

mod accounts;
mod address_book;
mod addresses;
mod api_keys;
mod customers;
mod demo_admin;
mod encryption;
mod guests;
mod imports;
mod metadata;
mod openid;
mod paging;
mod resets;
mod rest;
mod revocations;
mod sessions;
mod setup;
mod staff;
mod support;
mod totp;
mod upgrade;
