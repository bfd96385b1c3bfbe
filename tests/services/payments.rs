//! Integration tests of the payments service on a real PostgreSQL, acting as the order saga and as an admin.

mod accounts;
mod app_panels;
mod app_payments;
mod app_registry;
mod charges;
mod faults;
mod gift_cards;
mod hosted;
mod http;
mod item_refunds;
mod modes;
mod paypal;
mod refunds;
mod schema;
mod stripe;
mod support;
mod transfers;
