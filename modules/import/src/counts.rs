//! Applies a batch of a stock count.

use catalogue_files::StockCount;
use database::Transaction;
use products::importing::{self, stockroom};
use products_client::imports::ImportLine;
use service::Error;
use service::imports::{Effect, Outcome};

use super::batch::Context;
use super::model::{counts, stock};
use super::repository::shop;
use super::repository::snapshot::Pass;

/// Returns the result of each row. A preview writes nothing.
pub async fn apply(
    tx: &Transaction,
    rows: &[StockCount],
    listed: &counts::Listed,
    context: &Context,
) -> Result<Vec<(Outcome, ImportLine)>, Error> {
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let skus: Vec<&str> = rows.iter().filter_map(|row| row.sku.as_deref()).collect();
    let barcodes: Vec<&str> = rows.iter().filter_map(|row| row.barcode.as_deref()).collect();
    let by_sku = shop::ids_by_code(tx, &skus, &barcodes).await?;
    let ids = Vec::from_iter(by_sku.values().copied());
    let mut room = match context.pass {
        Pass::Preview => stockroom::read(tx, &ids).await?,
        Pass::Import => stockroom::lock(tx, &ids).await?,
    };
    let mut results =
        counts::plan(rows, listed, &importing::find_variants(tx, &ids).await?, &mut room, &context.author.reason);
    // After all rows, because another location may make up for the missing units.
    for (outcome, line) in results.iter_mut().filter(|(outcome, _)| outcome.effect == Effect::Changed) {
        let after = line.sku.as_ref().and_then(|sku| room.stock(*by_sku.get(sku)?));
        if let Some(after) = after.filter(|after| after.available < 0) {
            outcome.messages.push(stock::shortage(after.available));
            line.short_order_ids = shop::short_orders(tx, after.product_id, -after.available).await?;
        }
    }
    if context.pass == Pass::Import {
        context.products.save_stock(tx, room, &context.author.actor).await?;
    }
    Ok(results)
}
