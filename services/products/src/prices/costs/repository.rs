//! SQL for the costs of variants. A change adds a row, so that a sale keeps the cost of its time.

use std::collections::HashMap;

use database::{Command, Connection, Row, Transaction};
use domain::{Money, ProductId};
use products_client::costs::{CostKey, ProductCost};
use service::Error;

database::statements! {
    COSTS_AT = "SELECT id, cost AS price, currency
        FROM unnest($1::uuid[], $2::timestamptz[]) WITH ORDINALITY AS wanted (id, at, nth)
        LEFT JOIN LATERAL (
            SELECT cost, currency FROM product_costs
            WHERE product_id = wanted.id AND since <= coalesce(at, 'infinity') ORDER BY since DESC LIMIT 1) found ON true
        ORDER BY nth";
    ADD_COSTS = "INSERT INTO product_costs (product_id, cost, currency)
        SELECT * FROM unnest($1::uuid[], $2::numeric[], $3::text[])";
}

/// Reads one cost for each key.
pub async fn at(db: &Connection, keys: &[CostKey]) -> Result<Vec<ProductCost>, Error> {
    let (ids, times): (Vec<_>, Vec<_>) = keys.iter().map(|key| (key.product_id, key.at)).unzip();
    let cost = |row: &Row| {
        let cost =
            row.get::<_, Option<&str>>("currency").map(|_| crate::catalogue::repository::price(row)).transpose()?;
        Ok(ProductCost { product_id: row.get("id"), cost })
    };
    db.query(COSTS_AT, &[&ids, &times]).await?.iter().map(cost).collect()
}

/// Reads the present costs of those variants that have one.
pub async fn current(db: &Connection, ids: &[ProductId]) -> Result<HashMap<ProductId, Money>, Error> {
    let keys = Vec::from_iter(ids.iter().map(|id| CostKey { product_id: *id, at: None }));
    Ok(at(db, &keys).await?.into_iter().filter_map(|found| Some((found.product_id, found.cost?))).collect())
}

/// Sets or removes the costs of locked variants. Returns whether any changed.
pub async fn set(tx: &Transaction, costs: &[(ProductId, Option<Money>)]) -> Result<bool, Error> {
    if costs.is_empty() {
        return Ok(false);
    }
    let ids = Vec::from_iter(costs.iter().map(|(id, _)| *id));
    let stored = current(tx, &ids).await?;
    let changed = Vec::from_iter(costs.iter().copied().filter(|(id, cost)| stored.get(id) != cost.as_ref()));
    let command = Command::new(ADD_COSTS)
        .column(&changed, |(id, _)| *id)
        .column(&changed, |(_, cost)| cost.map(Money::decimal))
        .column(&changed, |(_, cost)| cost.map(|cost| cost.currency().code()));
    tx.run(&command).await?;
    Ok(!changed.is_empty())
}
