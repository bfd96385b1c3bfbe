//! SQL for the audit of prices.

use std::collections::HashMap;

use database::{Row, Transaction};
use domain::{Money, ProductId, PurchaseRules};
use rust_decimal::Decimal;
use service::Error;

use crate::catalogue::repository::price;

database::statements! {
    STORED_PRICES = "SELECT id, price, currency, compare_at_price, rules FROM products WHERE id = ANY($1)";
    PRUNE_PRICE_AUDIT = "DELETE FROM operator_acts WHERE array_position($1::text[], action) IS NOT NULL AND id <= (
        SELECT id FROM operator_acts WHERE array_position($1::text[], action) IS NOT NULL
        ORDER BY id DESC OFFSET $2 LIMIT 1)";
}

/// The stored prices of a variant.
pub(super) struct Prices {
    pub price: Money,
    pub compare_at_price: Option<Money>,
    pub rules: PurchaseRules,
}

pub(super) async fn prices(tx: &Transaction, ids: &[ProductId]) -> Result<HashMap<ProductId, Prices>, Error> {
    let prices = |row: &Row| -> Result<(ProductId, Prices), Error> {
        let price = price(row)?;
        let compare_at = row.get::<_, Option<Decimal>>("compare_at_price");
        let compare_at_price = compare_at.and_then(|amount| Money::from_decimal(amount, price.currency()).ok());
        Ok((row.get("id"), Prices { price, compare_at_price, rules: row.get("rules") }))
    };
    tx.query(STORED_PRICES, &[&ids]).await?.iter().map(prices).collect()
}

/// Deletes the entries of these actions, except the newest `kept`.
pub(super) async fn prune(tx: &Transaction, actions: &[&str], kept: i64) -> Result<(), Error> {
    tx.execute(PRUNE_PRICE_AUDIT, &[&actions, &kept]).await?;
    Ok(())
}
