//! Closing users, and the implementation of [`UserErasureApi`]. See ADR 93.

pub(crate) mod repository;

use database::Transaction;
use database::audit::Action;
use domain::{Language, UserId};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};
use users_client::UsersClient;
use users_client::erasure::{
    ErasureQuery, ErasureRequest, IdleGuestQuery, IdleGuests, MAX_USERS, UserErasureApi, UserIds,
};
use uuid::Uuid;

use crate::handlers::{audit_admin_change, check_may_change, lock_unless_last_admin, not_found};
use crate::verification::count_email;
use crate::{Users, joins, repository as accounts};

const CLOSE: Action = Action::named("user.close");
const BEFORE_ALL: UserId = UserId(Uuid::nil());

/// Anonymises a user with their guests, and ends their sessions. Only their email addresses stay, until the orders
/// service has erased the rest. Writes an audit entry if it is not the caller's own account.
pub(crate) async fn close(tx: &Transaction, caller: &Caller, id: UserId, language: Language) -> Result<(), Error> {
    check_may_change(tx, caller, id).await?;
    // Lock first: if two admins close each other's accounts, the second is no longer an admin.
    lock_unless_last_admin(tx, id).await?;
    audit_admin_change(tx, caller, id, CLOSE).await?;
    joins::repository::join_address(tx, id).await?;
    let user = accounts::find(tx, id).await?.ok_or_else(not_found)?;
    let is_confirmed = caller.user_id() == Some(id)
        && (user.email_verified || count_email(tx, "deletions", &user, caller.address).await?.is_none());
    let ids = repository::request(tx, id, is_confirmed.then_some(language)).await?;
    accounts::close(tx, &ids).await
}

fn check_count(input: &UserIds) -> Result<(), Error> {
    if input.user_ids.len() > MAX_USERS.into() {
        return Err(Error::invalid("user_ids", "too_many", format!("at most {MAX_USERS} ids at a time")));
    }
    Ok(())
}

#[async_methods]
impl UserErasureApi for Users {
    async fn erasure_requests(&self, _: &Caller, query: ErasureQuery) -> Result<Vec<ErasureRequest>, Error> {
        repository::requests(&self.database.read().await?, query.after.unwrap_or(BEFORE_ALL)).await
    }

    async fn finish_erasures(&self, caller: &Caller, input: UserIds) -> Result<(), Error> {
        check_count(&input)?;
        let operation = Operation::new(UsersClient::FINISH_ERASURES, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { repository::finish(tx, &input.user_ids).await })
        })
        .await
    }

    async fn idle_guests(&self, _: &Caller, query: IdleGuestQuery) -> Result<IdleGuests, Error> {
        let kept_days = self.config.guests_kept_days;
        let days = kept_days.unwrap_or(i32::MAX).min(query.days.into());
        let db = self.database.read().await?;
        Ok(IdleGuests {
            items: repository::idle_guests(&db, query.after.unwrap_or(BEFORE_ALL), days).await?,
            kept_days,
        })
    }

    async fn expire_guests(&self, caller: &Caller, input: UserIds) -> Result<UserIds, Error> {
        check_count(&input)?;
        let operation = Operation::new(UsersClient::EXPIRE_GUESTS, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let user_ids = repository::lock_idle(tx, &input.user_ids).await?;
                accounts::close(tx, &user_ids).await?;
                Ok(UserIds { user_ids })
            })
        })
        .await
    }
}
