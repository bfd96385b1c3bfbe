//! `stock-page` and `stock-filter` scenarios: the same list with one location, and then with five.

use std::time::Duration;

use serde_json::{Value, json};

use super::loops::{self, ClosedLoopClient};
use super::outcome::{Outcome, setup_failed};
use super::price_lists::add_variants;
use crate::bench::connection::{Connection, Failure};
use crate::bench::fixture::admin_token;
use crate::bench::shop::Shop;
use crate::error::Result;

/// The console's stock page, which shows one location at a time.
pub const PAGE: &str = "query S($after: String, $at: ID) { products(first: 50, after: $after, filter: {includeDrafts: true}) {
    edges { node { id name sku inStock stock { onHand committed available incoming levels(locationId: $at) { locationId onHand incoming } } } }
    pageInfo { endCursor hasNextPage } } }";
/// A list of the variants that can be bought.
pub const FILTERED: &str = "query S($after: String) { products(first: 50, after: $after, filter: {inStock: true}) {
    edges { node { id name inStock price { amount } } } pageInfo { endCursor hasNextPage } } }";

/// The default location keeps the rest of each variant's units.
const SPREAD: &str = "
    WITH added AS (
        INSERT INTO catalog.locations (id, name, sells_online)
        SELECT gen_random_uuid(), 'Bench ' || n, true FROM generate_series(2, 5) AS n RETURNING id)
    INSERT INTO catalog.stock_levels (product_id, location_id, on_hand)
    SELECT p.id, added.id, least(p.stock_quantity / 5, 10) FROM catalog.products p, added";
const REMOVE_LOCATIONS: &str = "TRUNCATE catalog.stock_levels; DELETE FROM catalog.locations WHERE NOT is_default";

/// Lets one admin page through a list, with one location and then with five.
pub async fn run(shop: &Shop, query: &'static str, variants: u32, length: Duration) -> Result<Outcome> {
    add_variants(shop, variants).await?;
    let reference = read(shop, query, length).await?;
    shop.execute(SPREAD).await?;
    let outcome = read(shop, query, length).await?;
    shop.execute(REMOVE_LOCATIONS).await?;
    Ok(outcome.compared_with(reference))
}

async fn read(shop: &Shop, query: &'static str, length: Duration) -> Result<Outcome> {
    shop.execute("VACUUM ANALYZE catalog.products, catalog.locations, catalog.stock_levels").await?;
    let mut connection = Connection::open(&shop.gateway, Some(&admin_token(shop)?)).await.map_err(setup_failed)?;
    let at =
        connection.ask("{ locations { id } }", &json!({})).await.map_err(setup_failed)?["locations"][0]["id"].take();
    Ok(loops::closed(shop, vec![Reader { connection, query, at, after: Value::Null }], length).await)
}

/// Reads one page after another. At the default size there are more pages than any cache keeps.
struct Reader {
    connection: Connection,
    query: &'static str,
    /// The id of the default location.
    at: Value,
    after: Value,
}

impl ClosedLoopClient for Reader {
    async fn turn(&mut self) -> Result<(), Failure> {
        let mut page =
            self.connection.ask(self.query, &json!({"after": self.after, "at": self.at})).await?["products"].take();
        let is_last = page["pageInfo"]["hasNextPage"] != true;
        self.after = if is_last { Value::Null } else { page["pageInfo"]["endCursor"].take() };
        let is_right = |edge: &Value| {
            let node = &edge["node"];
            node["inStock"] == node.get("stock").is_none_or(|stock| stock["available"].as_i64() > Some(0))
        };
        match page["edges"].as_array() {
            Some(edges) if (is_last || edges.len() == 50) && edges.iter().all(is_right) => Ok(()),
            _ => Err(format!("wrong page: {page}")),
        }
    }
}
