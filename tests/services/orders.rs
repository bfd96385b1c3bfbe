//! Integration tests of the orders service, with a real PostgreSQL, real messaging, a cart service over HTTP and
//! simulated events from other services.

mod addresses;
mod batches;
mod books;
mod breakdown;
mod changes;
mod charges;
mod client;
mod commands;
mod declines;
mod digital;
mod disconnects;
mod edits;
mod emails;
mod ended_days;
mod fulfillments;
mod http;
mod imported;
mod invitations;
mod invoices;
mod labels;
mod metadata;
mod model_check;
mod paging;
mod parallel;
mod payments;
mod placing;
mod prices;
mod privacy;
mod pruning;
mod races;
mod refunds;
mod returns;
mod saga;
mod search;
mod stockroom;
mod support;
mod test_orders;
mod tracking;
mod unexpected_events;
mod waiting;
mod watchdog;
mod withdrawals;

use support::Shop;

#[tokio::test]
async fn every_statement_fits_the_schema() {
    let shop = Shop::open().await;
    testkit::prepare_all(&shop.database, &orders::statements()).await;
}

#[tokio::test]
async fn a_migrated_schema_passes_the_startup_check() {
    let shop = Shop::open().await;
    database::startup::check(&shop.database, &orders::migrations().unwrap(), orders::lifecycle::TABLES).await.unwrap();
}
