//! Creation of guests in batches, and the limit on those who have not ordered. See ADR 29.

use database::Database;
use service::idempotency::{self, Operation, Requests};
use service::{Caller, Error, NetworkLimit, Quota, async_methods};
use users_client::guests::{GuestLimitApi, MAX_BUYERS, RecordBuyers};
use users_client::{User, UsersClient};

use crate::Users;
use crate::repository::guests::{self, NewGuest};

/// The batcher and the limit of new guests.
pub(crate) struct Guests {
    batcher: Requests<NewGuest, User>,
    limit: NetworkLimit,
}

impl Guests {
    pub(crate) fn new(database: &Database, quota: Quota) -> Guests {
        let batcher = idempotency::batcher(database.clone(), move |tx, new: Vec<NewGuest>, _| {
            Box::pin(async move {
                let mut created = guests::insert(tx, &new, quota.window).await?;
                Ok(new.iter().map(|guest| created.remove(&guest.id).map(Ok)).collect())
            })
        });
        Guests { batcher, limit: guests::limit(database.clone(), quota.limit) }
    }
}

impl Users {
    /// Creates a guest. Errors: 429 `too_many_guests`, unless the request has a stored response.
    pub(crate) async fn create_guest(&self, operation: Operation, guest: NewGuest) -> Result<User, Error> {
        let Some(wait) = self.guests.limit.blocked_for(guest.network).await? else {
            return self.guests.batcher.submit((operation, guest)).await;
        };
        let reason = "too many guest checkouts from your network are unfinished";
        let stored = self.stored_responses.to(&operation).await?;
        stored.unwrap_or_else(|| Err(Error::limit_reached("too_many_guests", reason, wait)))
    }
}

#[async_methods]
impl GuestLimitApi for Users {
    async fn record_buyers(&self, caller: &Caller, input: RecordBuyers) -> Result<(), Error> {
        if input.user_ids.len() > MAX_BUYERS {
            return Err(Error::invalid("user_ids", "too_many", format!("at most {MAX_BUYERS} ids at a time")));
        }
        let operation = Operation::new(UsersClient::RECORD_BUYERS, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { guests::stop_counting(tx, &input.user_ids).await })
        })
        .await
    }
}
