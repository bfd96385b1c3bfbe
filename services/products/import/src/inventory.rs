//! Applies a batch of an inventory file.

use catalogue_files::{Format, StockLevel};
use database::Transaction;
use events::CorrelationId;
use service::Error;
use service::imports::Outcome;

use super::batch::Context;
use super::catalogue;
use super::model::inventory;
use super::model::stock::StockMode;
use super::repository::history;
use super::repository::snapshot::{self, Pass};

/// Returns an outcome for each row. A preview writes nothing.
pub async fn apply(tx: &Transaction, levels: &[StockLevel], context: &Context) -> Result<Vec<Outcome>, Error> {
    let named: Vec<_> = levels.iter().map(inventory::as_product).collect();
    let mut snapshot = snapshot::load(tx, &named, context.pass).await?;
    history::load_never_stocked(tx, &mut snapshot).await?;
    let (plan, outcomes) = inventory::plan(levels, &snapshot, StockMode::of(Format::Shopify, &context.options));
    if context.pass == Pass::Import {
        catalogue::apply(tx, &plan, context, Vec::new(), CorrelationId::new()).await?;
    }
    Ok(outcomes)
}
