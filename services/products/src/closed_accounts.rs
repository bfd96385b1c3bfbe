//! Takes closed and erased accounts out of their customer groups and reviews.
//!
//! It checks members and authors instead of following the users' change feed, because they are few among the users.

use std::time::Duration;

use database::Database;
use service::jobs::Jobs;
use service::{Caller, Error, TokenKeys};
use users_client::{MAX_IDS, UsersApi};
use uuid::Uuid;

use crate::customer_groups::repository;

/// The pause before each page of members.
const PAUSE: Duration = Duration::from_secs(5);

/// Checks all members in turn, until shutdown.
pub async fn remove_closed_accounts(database: &Database, users: &dyn UsersApi, keys: &TokenKeys, jobs: &Jobs) {
    let mut after = Uuid::nil();
    let mut job = jobs.every(PAUSE, "remove closed accounts from groups").delayed().interruptible();
    while job.is_due().await {
        job.attempt(async { check_page(database, users, keys, after).await.map(|next| after = next) }).await;
    }
}

/// Returns the id after which the next page starts.
async fn check_page(database: &Database, users: &dyn UsersApi, keys: &TokenKeys, after: Uuid) -> Result<Uuid, Error> {
    let mut members = repository::next_members(&database.read().await?, after, MAX_IDS as i64).await?;
    let next = members.get(MAX_IDS - 1).map_or(Uuid::nil(), |last| last.0);
    if members.is_empty() {
        return Ok(next);
    }
    let open = users.users_by_ids(&Caller::of_service(crate::SERVICE, keys)?, &members).await?;
    members.retain(|member| open.iter().all(|user| user.id != *member));
    if !members.is_empty() {
        let authors = members.clone();
        database.write(move |tx| Box::pin(crate::reviews::forget_authors(tx, authors))).await?;
        database.write_statement(move |tx| Box::pin(repository::remove_members(tx, members))).await?;
    }
    Ok(next)
}
