//! Reports to the users service whose order was confirmed, so that those guests no longer count against their network's
//! limit. An unpaid order costs a script nothing, so it does not count.
//!
//! The ids wait in memory. A guest whose id is lost in a crash only counts until the limit's window ends.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use database::BoxFuture;
use domain::UserId;
use service::jobs::Jobs;
use service::{Caller, Error, Found, TokenKeys};
use users_client::guests::{GuestLimitApi, MAX_BUYERS, RecordBuyers};

use crate::{Orders, SERVICE};

const INTERVAL: Duration = Duration::from_millis(500);
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// Bounds memory while the users service is down.
const MAX_UNREPORTED: usize = 50_000;

/// The users who have ordered since the last report.
#[derive(Clone, Default)]
pub(crate) struct Buyers(Arc<Mutex<BTreeSet<UserId>>>);

impl Buyers {
    pub(crate) fn add(&self, user: UserId) {
        let mut unreported = self.unreported();
        if unreported.len() < MAX_UNREPORTED {
            unreported.insert(user);
        }
    }

    fn unreported(&self) -> MutexGuard<'_, BTreeSet<UserId>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn report(&self, users: &dyn GuestLimitApi, keys: &TokenKeys) -> Result<(), Error> {
        let all: Vec<UserId> = self.unreported().iter().copied().collect();
        for ids in all.chunks(MAX_BUYERS) {
            let caller = Caller::of_service(SERVICE, keys)?;
            // A users service of the previous release lacks the route, and counts no guests.
            users.record_buyers(&caller, RecordBuyers { user_ids: ids.to_vec() }).await.found()?;
            self.unreported().retain(|id| ids.binary_search(id).is_err());
        }
        Ok(())
    }
}

/// Reports new buyers twice a second until shutdown.
pub fn report_buyers(
    service: Arc<Orders>,
    users: Arc<dyn GuestLimitApi>,
    keys: TokenKeys,
    jobs: Jobs,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job = jobs.every(INTERVAL, "report buyers").delayed().retry_after(INTERVAL + RETRY_DELAY);
        job.interruptible().run(|| service.buyers.report(&*users, &keys)).await;
    })
}
