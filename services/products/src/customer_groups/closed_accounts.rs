//! Takes closed and erased accounts out of their customer groups.
//!
//! It checks the members instead of following the users' change feed, because a shop has far fewer members than users.

use std::time::Duration;

use database::Database;
use service::{Caller, Error, TokenKeys};
use tokio_util::sync::CancellationToken;
use users_client::{MAX_IDS, UsersApi};
use uuid::Uuid;

use super::repository;

/// The pause before each page of members.
const PAUSE: Duration = Duration::from_secs(5);

/// Checks all members in turn, until `shutdown`.
pub async fn remove_closed_accounts(
    database: &Database,
    users: &dyn UsersApi,
    keys: &TokenKeys,
    shutdown: &CancellationToken,
) {
    let check = async {
        let mut after = Uuid::nil();
        loop {
            tokio::time::sleep(PAUSE).await;
            match check_page(database, users, keys, after).await {
                Ok(next) => after = next,
                Err(error) => tracing::warn!(%error, "cannot check customer groups for closed accounts; retrying"),
            }
        }
    };
    shutdown.run_until_cancelled(Box::pin(check)).await;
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
        database.write_statement(move |tx| Box::pin(repository::remove_members(tx, members))).await?;
    }
    Ok(next)
}
