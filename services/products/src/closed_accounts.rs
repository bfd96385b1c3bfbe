//! Takes closed and erased accounts out of their customer groups and reviews.
//!
//! It checks members and authors instead of following the users' change feed, because they are few among the users.

use std::time::Duration;

use service::jobs::Jobs;
use service::{Caller, Error, Found, TokenKeys};
use users_client::changes::UserChangesApi;
use users_client::{MAX_IDS, UsersApi, UsersClient};
use uuid::Uuid;

use crate::Products;
use crate::prices::customer_groups::repository;

/// The pause before each page of members.
const PAUSE: Duration = Duration::from_secs(5);

/// Checks all members in turn, until shutdown.
pub async fn remove_closed_accounts(products: &Products, users: &UsersClient, keys: &TokenKeys, jobs: &Jobs) {
    let mut after = Uuid::nil();
    let mut job = jobs.every(PAUSE, "remove closed accounts from groups").delayed().interruptible();
    while job.is_due().await {
        job.attempt(async { check_page(products, users, keys, after).await.map(|next| after = next) }).await;
    }
}

/// Returns the id after which the next page starts.
async fn check_page(products: &Products, users: &UsersClient, keys: &TokenKeys, after: Uuid) -> Result<Uuid, Error> {
    let database = &products.database;
    let mut members = repository::next_members(&database.read().await?, after, MAX_IDS as i64).await?;
    let next = members.get(MAX_IDS - 1).map_or(Uuid::nil(), |last| last.0);
    if members.is_empty() {
        return Ok(next);
    }
    let caller = Caller::of_service(crate::SERVICE, keys)?;
    let open = users.users_by_ids(&caller, &members).await?;
    members.retain(|member| open.iter().all(|user| user.id != *member || user.is_closed()));
    if !members.is_empty() {
        // A users service of the previous release lacks the route.
        let on_request = users.closed_on_request(&caller, &members).await.found()?.unwrap_or_default();
        products.forget_authors(&caller, members.clone(), &on_request).await?;
        database.write_statement(move |tx| Box::pin(repository::remove_members(tx, members))).await?;
    }
    Ok(next)
}
