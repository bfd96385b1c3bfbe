//! The feed of token revocations. See ADR 34 in `docs/adr`.

use std::time::Duration;

use chrono::{DateTime, Utc};
use database::Database;
use service::{Caller, Error, REVOCATION_LIFETIME, async_methods};
use users_client::revocations::{RevocationList, RevocationsApi, RevocationsQuery};

use crate::repository::revocations;

/// Overlap of consecutive responses. A revocation gets its time before it commits, so it can appear after newer ones.
const OVERLAP: Duration = Duration::from_secs(60);

/// Reads revocations from the database of the users service. Needs nothing else of the service, so another process can
/// use it while the service is down.
pub struct RevocationFeed(pub Database);

#[async_methods]
impl RevocationsApi for RevocationFeed {
    async fn revocations(&self, _caller: &Caller, query: RevocationsQuery) -> Result<RevocationList, Error> {
        let now = Utc::now();
        let since = query.since_us.and_then(DateTime::from_timestamp_micros).unwrap_or_default();
        let db = self.0.read().await?;
        let recent = revocations::list(&db, since.clamp(now - REVOCATION_LIFETIME, now)).await?;
        Ok(RevocationList {
            items: recent.items,
            next_since_us: (recent.as_of - OVERLAP).timestamp_micros(),
            restored_at_us: recent.restored_at.map(|at| at.timestamp_micros()),
        })
    }
}
