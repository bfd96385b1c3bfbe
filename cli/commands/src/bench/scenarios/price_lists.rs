//! `purchase-lists` and `price-sort` scenarios: the same work without price lists, and then with 20.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use super::loops::{self, ClosedLoopClient};
use super::outcome::{Outcome, setup_failed};
use super::purchase;
use crate::bench::connection::{Connection, Failure};
use crate::bench::fixture::Fixture;
use crate::bench::rules::Merchant;
use crate::bench::shop::Shop;
use crate::error::Result;

/// Adds `$1` variants in groups of four, at 1 to 900 euros, unless an earlier run has.
const VARIANTS: &str = "
    WITH variant AS (
        SELECT n, lpad(to_hex(n), 32, '0')::uuid AS id, lpad(to_hex(n - n % 4), 32, '0')::uuid AS group_id
        FROM generate_series(1000, 999 + $1::bigint) AS n),
    grouped AS (
        INSERT INTO catalog.product_groups (id, name, slug)
        SELECT id, 'Sorted ' || n, 'sorted-' || n FROM variant WHERE id = group_id ON CONFLICT DO NOTHING)
    INSERT INTO catalog.products (id, group_id, name, sku, price, currency, stock_quantity, options)
    SELECT id, group_id, 'Sorted ' || n, 'SORTED-' || n, 1 + n / 4 * 7919 % 89600 / 100.0 + n % 4, 'EUR', 50 * (1 - n % 2),
        jsonb_build_array(jsonb_build_object('name', 'Size', 'value', (n % 4)::text))
    FROM variant ON CONFLICT DO NOTHING";
const PAGE: &str =
    "query S($from: Decimal) { products(first: 20, sort: PRICE_ASC, filter: {grouped: true, minPrice: $from}) {
    edges { node { id name price { amount } compareAtPrice { amount } } } } }";

/// Runs `purchase` without and with price lists.
pub async fn purchases(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    compare(shop, market, || Box::pin(purchase::run(shop, market, clients, length))).await
}

/// Lets one client read pages sorted by price, without and with price lists.
pub async fn sorted(shop: &Shop, market: &Fixture, variants: u32, length: Duration) -> Result<Outcome> {
    add_variants(shop, variants).await?;
    shop.execute("VACUUM ANALYZE catalog.products").await?;
    compare(shop, market, || Box::pin(read_pages(shop, length))).await
}

/// Adds variants without stock.
pub async fn add_variants(shop: &Shop, variants: u32) -> Result<()> {
    shop.owner().await?.execute(VARIANTS, &[&i64::from(variants)]).await?;
    Ok(())
}

async fn compare<F: Future<Output = Result<Outcome>>>(
    shop: &Shop,
    market: &Fixture,
    run: impl Fn() -> F,
) -> Result<Outcome> {
    let reference = run().await?;
    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    let mut lists = merchant.create_price_lists(&market.wares).await.map_err(setup_failed)?;
    let outcome = run().await?;
    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    // Deleted lists stay as price history, which would slow the next baseline. Deleting the last one, which is for
    // another country, makes the shop notice that the others are gone.
    let last = lists.split_off(lists.len() - 1);
    merchant.delete_price_lists(lists).await.map_err(setup_failed)?;
    shop.execute("DELETE FROM catalog.price_lists WHERE deleted_at IS NOT NULL").await?;
    merchant.delete_price_lists(last).await.map_err(setup_failed)?;
    Ok(outcome.compared_with(reference))
}

async fn read_pages(shop: &Shop, length: Duration) -> Result<Outcome> {
    let mut reader =
        Reader { connection: Connection::open(&shop.gateway, None).await.map_err(setup_failed)?, cents: 0 };
    // The first page fills the price index, and is not measured.
    reader.turn().await.map_err(setup_failed)?;
    Ok(loops::closed(shop, vec![reader], length).await)
}

/// Starts each page at another price, so that no cache has it.
struct Reader {
    connection: Connection,
    cents: u32,
}

impl ClosedLoopClient for Reader {
    async fn turn(&mut self) -> Result<(), Failure> {
        self.cents = (self.cents + 7919) % 60_000;
        let from = format!("{}.{:02}", self.cents / 100, self.cents % 100);
        let page = self.connection.ask(PAGE, &json!({"from": from})).await?;
        let cents = |edge: &Value| edge["node"]["price"]["amount"].as_str()?.replace('.', "").parse::<u32>().ok();
        let prices: Vec<u32> = page["products"]["edges"].as_array().into_iter().flatten().filter_map(cents).collect();
        if prices.len() == 20 && prices[0] >= self.cents && prices.is_sorted() {
            Ok(())
        } else {
            Err(format!("wrong page from {from}: {page}"))
        }
    }
}
