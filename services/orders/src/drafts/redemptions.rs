//! The discount uses of a draft's order. Cart takes them before the order is stored, so a committed row says that they
//! may exist. Either the order's transaction deletes that row, or a job does and releases them. See ADR 57.

use std::time::Duration;

use cart_client::staff_orders::{DiscountUse, PriceDraft, RedeemDiscounts};
use database::{Database, Transaction, outbox};
use domain::{CorrelationId, OrderId};
use events::{CartCheckoutInitiated, DiscountReleaseRequested, Draft};
use orders_client::drafts::DraftOrder;
use service::Error;
use service::jobs::Jobs;

use super::{Drafts, model, not_found, repository};
use crate::SERVICE;

const POLL_EVERY: Duration = Duration::from_secs(5);

impl Drafts {
    /// Takes the uses of an order's discounts, and returns the id that the order must have.
    pub(super) async fn redeem(&self, seen: &DraftOrder, checkout: &CartCheckoutInitiated) -> Result<OrderId, Error> {
        let discounts = DiscountUse::of(checkout);
        if discounts.is_empty() {
            return Ok(checkout.order_id);
        }
        if discounts.iter().any(|it| it.app_key.is_some()) {
            Box::pin(self.check_keys(seen, &discounts)).await?;
        }
        let (id, saved_at) = (seen.id, seen.updated_at);
        let begin = self.database().write(move |tx| {
            Box::pin(async move {
                let draft = repository::lock(tx, id).await?.ok_or_else(not_found)?;
                if draft.order_id.is_some() || draft.updated_at != saved_at {
                    return Err(model::changed());
                }
                Ok(repository::begin_completion(tx, &draft).await?)
            })
        });
        let (order_id, email) = (Box::pin(begin).await?, seen.content.email.clone());
        let request = RedeemDiscounts { order_id, user_id: checkout.user_id, email, total: checkout.total, discounts };
        self.pricing.redeem_discounts(&self.customers.as_service()?, request).await?;
        Ok(order_id)
    }

    /// Checks that apps still offer a draft's redemption keys. A key can be free although its points are spent, because
    /// the app has moved on to the next one.
    async fn check_keys(&self, seen: &DraftOrder, saved: &[DiscountUse]) -> Result<(), Error> {
        // An earlier attempt has passed this check, and may hold the keys itself.
        if repository::has_completion(&self.database().read().await?, seen).await? {
            return Ok(());
        }
        let mut content = seen.content.clone();
        let user_id = self.customers.buyer(seen.id, &mut content).await?.user();
        let metadata = self.metadata_for_apps(&content).await?;
        let request = PriceDraft { user_id, email: content.email, terms: content.terms, metadata, saved: None };
        let current =
            DiscountUse::of(&self.pricing.price_draft(&self.customers.as_service()?, request).await?.snapshot);
        let is_offered = |saved: &DiscountUse| {
            current.iter().any(|now| now.app_key == saved.app_key && now.amount.minor() >= saved.amount.minor())
        };
        if saved.iter().filter(|it| it.app_key.is_some()).all(is_offered) {
            return Ok(());
        }
        let message = "an app no longer offers a discount of the draft, or did not reply; review and save it again";
        Err(Error::conflict("draft_order_changed", message))
    }
}

/// Leaves the uses to the order that this transaction stores. Errors: 503 if they have been released.
pub async fn keep(tx: &Transaction, checkout: &CartCheckoutInitiated) -> Result<(), Error> {
    if DiscountUse::of(checkout).is_empty() || repository::end_completion(tx, checkout.order_id).await? {
        return Ok(());
    }
    Err(Error::unavailable("completing the draft took too long"))
}

/// Releases the uses of completions that stored no order, until shutdown.
pub async fn release_abandoned(database: &Database, jobs: &Jobs) {
    let job = jobs.every(POLL_EVERY, "release the discounts of drafts").slower_when_idle().delayed();
    job.run(|| release_overdue(database)).await;
}

async fn release_overdue(database: &Database) -> Result<(), Error> {
    let overdue = repository::overdue_completions(&database.read().await?).await?;
    if overdue.is_empty() {
        return Ok(());
    }
    database.write(move |tx| Box::pin(release(tx, overdue))).await
}

async fn release(tx: &Transaction, overdue: Vec<OrderId>) -> Result<(), Error> {
    let request = |order_id| Draft::new(&DiscountReleaseRequested { order_id }, 1, CorrelationId::new(), SERVICE);
    let requests: Vec<Draft> = repository::abandon_completions(tx, &overdue).await?.into_iter().map(request).collect();
    Ok(outbox::record(tx, &requests).await?)
}
