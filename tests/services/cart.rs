//! Integration tests of the cart service, with a real database and real messages.

mod app_prices;
mod checkout;
mod client;
mod consumers;
mod destinations;
mod discounts;
mod items;
mod metadata;
mod net_prices;
mod pages;
mod payment;
mod posts;
mod price_lists;
mod product_details;
mod pruning;
mod rest;
mod settings;
mod shipping;
mod support;
mod taxes;
mod translations;
mod vat_ids;
mod zones;

use support::Shop;

#[tokio::test]
async fn every_statement_fits_the_schema() {
    let shop = Shop::open().await;
    testkit::prepare_all(&shop.database, &[cart::statements(), content::statements()].concat()).await;
}

#[tokio::test]
async fn a_migrated_schema_passes_the_startup_check() {
    let shop = Shop::open().await;
    let migrations = cart::migrations().expect("well-formed");
    database::startup::check(
        &shop.database,
        &migrations,
        &[cart::lifecycle::TABLES, content::lifecycle::TABLES, apps::lifecycle::TABLES].concat(),
    )
    .await
    .expect("complete");
}
