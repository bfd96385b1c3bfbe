//! Deletes the files of deleted variants that are on no order. See ADR 79.
//!
//! Only this service knows: an untracked variant leaves no reservation in products. A cart, a draft or an edit cannot
//! order a deleted variant, so the decision is final.

use std::collections::BTreeSet;
use std::sync::Arc;

use database::Database;
use domain::ProductId;
use products_client::files::FilesApi;
use service::jobs::Jobs;
use service::{Caller, Error, Found, PageQuery, TokenKeys};

use super::repository;
use crate::{Orders, SERVICE};

/// The progress through the files.
#[derive(Default)]
struct Progress {
    page: PageQuery,
    /// Variants that were found on an order, and are not looked up again.
    ordered: BTreeSet<ProductId>,
}

/// Checks the files of all deleted variants in turn, a page per round of reconciliation, until shutdown.
pub async fn prune_unsold_files(orders: Arc<Orders>, files: Arc<dyn FilesApi>, keys: TokenKeys, jobs: Jobs) {
    let mut progress = Progress::default();
    let mut job = jobs.every(orders.config.reconcile_interval, "prune unsold files").interruptible();
    while job.is_due().await {
        job.attempt(prune_page(&orders.database, files.as_ref(), &keys, &mut progress)).await;
    }
}

async fn prune_page(
    database: &Database,
    files: &dyn FilesApi,
    keys: &TokenKeys,
    Progress { page, ordered }: &mut Progress,
) -> Result<(), Error> {
    let caller = Caller::of_service(SERVICE, keys)?;
    // A products service of the previous release lacks the route.
    let Some(listed) = files.files_of_deleted_products(&caller, page).await.found()? else { return Ok(()) };
    let unknown = Vec::from_iter(listed.items.iter().map(|file| file.product_id).filter(|id| !ordered.contains(id)));
    if !unknown.is_empty() {
        ordered.extend(repository::ordered(&database.read().await?, &unknown).await?);
    }
    for file in listed.items.iter().filter(|file| !ordered.contains(&file.product_id)) {
        // Another replica may have deleted it.
        if files.delete_product_file(&caller, file.id).await.found()?.is_some() {
            tracing::info!(file_id = %file.id, product_id = %file.product_id, "deleted a file that nobody has ordered");
        }
    }
    page.cursor = listed.next_cursor;
    Ok(())
}
