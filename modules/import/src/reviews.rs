//! Applies a batch of reviews.

use database::Transaction;
use products::importing::Change;
use service::Error;
use service::imports::Outcome;

use super::batch::Context;
use super::model::reviews::{Incoming, plan};
use super::repository::reviews;
use super::repository::snapshot::Pass;

/// Returns an outcome for each review. A preview writes nothing.
pub async fn apply(tx: &Transaction, incoming: &[Incoming], context: &Context) -> Result<Vec<Outcome>, Error> {
    let (import, mut outcomes, mut changes) = (context.lease.import_id.0, Vec::new(), Vec::new());
    for (new, (product, known)) in incoming.iter().zip(reviews::find(tx, incoming).await?) {
        let (outcome, stored) = plan(new, product, known, import, &context.options);
        outcomes.push(outcome);
        changes.extend(stored.map(|stored| (new, stored)));
    }
    if context.pass == Pass::Import && !changes.is_empty() {
        context.products.invalidate(tx, &[Change::Lists]).await;
        reviews::save(tx, &changes, import).await?;
    }
    Ok(outcomes)
}
