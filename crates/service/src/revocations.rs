//! Revoked access tokens: the in-memory list that a process checks every token against. See ADR 34 in `docs/adr`.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use chrono::Utc;
use domain::UserId;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use utoipa::ToSchema;

use crate::auth::{Claims, TOKEN_LIFETIME};
use crate::error::Error;

/// Maximum number of accounts in a process's list.
pub const MAX_REVOCATIONS: usize = 100_000;

/// How long a revocation is kept: until its tokens have expired, plus an hour for clock skew.
pub const REVOCATION_LIFETIME: Duration = Duration::from_secs(TOKEN_LIFETIME.as_secs() + 60 * 60);

/// Age at which the list is too old to accept the token of an admin, a staff member or an API key.
const MAX_AGE: Duration = Duration::from_secs(60);

/// How long an admin's request waits for an outdated list to be updated.
const UPDATE_WAIT: Duration = Duration::from_secs(2);

/// The revocation of an account's tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Revocation {
    /// The account, or the API key.
    pub user_id: UserId,
    /// Time of the revocation, in Unix microseconds. A token is refused if its `ver` claim is lower or, without that
    /// claim, if its `iat` is earlier.
    pub revoked_at_us: i64,
}

/// A process's list of revocations. Clones share the list. The default is empty and never outdated until its first
/// update.
#[derive(Clone, Default)]
pub struct Revocations(Arc<watch::Sender<List>>);

#[derive(Default)]
struct List {
    revoked_at_us: HashMap<UserId, i64>,
    /// Time of the newest revocation that was dropped for lack of room. All tokens issued until then are refused.
    floor_us: Option<i64>,
    /// Time of the last restore of a backup. The restored accounts know nothing of the tokens issued until then.
    restored_at_us: Option<i64>,
    outdated_at: Option<Instant>,
}

impl List {
    fn refuses(&self, claims: &Claims) -> bool {
        let issued_at_us = claims.iat.saturating_mul(1_000_000);
        let version = claims.ver.unwrap_or(issued_at_us);
        // A service's token names no account, and a service with a slow clock must still be able to poll.
        let restored_at_us = self.restored_at_us.filter(|_| !claims.user_id.uuid().is_nil());
        self.floor_us.max(restored_at_us).is_some_and(|floor_us| issued_at_us <= floor_us)
            || self.revoked_at_us.get(&claims.user_id).is_some_and(|revoked_at_us| version < *revoked_at_us)
    }

    fn is_current(&self) -> bool {
        self.outdated_at.is_none_or(|outdated_at| Instant::now() < outdated_at)
    }

    /// Returns whether the revocation is new.
    fn add(&mut self, Revocation { user_id, revoked_at_us }: Revocation) -> bool {
        let is_new = Some(revoked_at_us) > self.revoked_at_us.get(&user_id).copied().max(self.floor_us);
        if is_new {
            self.revoked_at_us.insert(user_id, revoked_at_us);
        }
        is_new
    }

    /// Drops expired revocations and, if there are still too many, replaces the oldest with the floor.
    fn trim(&mut self) {
        let expired_us = (Utc::now() - REVOCATION_LIFETIME).timestamp_micros();
        self.revoked_at_us.retain(|_, at_us| *at_us > expired_us);
        if self.revoked_at_us.len() > MAX_REVOCATIONS {
            let mut times: Vec<i64> = self.revoked_at_us.values().copied().collect();
            // Make room for many, so that the floor rarely moves.
            let last_dropped = times.len() - MAX_REVOCATIONS * 9 / 10;
            let floor_us = *times.select_nth_unstable(last_dropped).1;
            self.revoked_at_us.retain(|_, at_us| *at_us > floor_us);
            self.floor_us = Some(floor_us);
            tracing::warn!(floor_us, "too many token revocations; refusing all tokens older than the dropped ones");
        }
    }
}

impl Revocations {
    /// Marks the list as outdated until the next update.
    pub fn expect_update(&self) {
        self.0.send_modify(|list| list.outdated_at = Some(Instant::now()));
    }

    /// Refuses the tokens of accounts and API keys that were issued until a backup was restored, in Unix microseconds.
    pub fn note_restore(&self, restored_at_us: Option<i64>) {
        self.0.send_if_modified(|list| std::mem::replace(&mut list.restored_at_us, restored_at_us) != restored_at_us);
    }

    /// Adds revocations, in any order and with any repeats, and marks the list as current.
    pub fn update(&self, revocations: &[Revocation]) {
        self.0.send_if_modified(|list| {
            let added = revocations.iter().filter(|revocation| list.add(**revocation)).count();
            if added > 0 {
                list.trim();
            }
            let was_current = list.is_current();
            list.outdated_at = Some(Instant::now() + MAX_AGE);
            added > 0 || !was_current
        });
        metrics::gauge!("token_revocations_updated_seconds").set(Utc::now().timestamp() as f64);
    }

    /// 401 if the token with these claims is revoked.
    pub(crate) fn check(&self, claims: &Claims) -> Result<(), Error> {
        if self.0.borrow().refuses(claims) {
            if claims.api_key {
                return Err(Error::unauthenticated("invalid_api_key", "the API key was revoked"));
            }
            return Err(Error::unauthenticated("invalid_token", "the token was revoked; log in again"));
        }
        Ok(())
    }

    /// Waits until the token with these claims is revoked, or forever if there are no claims.
    pub async fn revoked(&self, claims: Option<&Claims>) {
        let Some(claims) = claims else { return std::future::pending().await };
        self.until(|list| list.refuses(claims)).await;
    }

    /// Waits briefly for the list to be current; 503 if it stays outdated.
    pub(crate) async fn current(&self) -> Result<(), Error> {
        tokio::time::timeout(UPDATE_WAIT, self.until(List::is_current)).await.map_err(|_| {
            let mut error = Error::unavailable("the token revocations are outdated; check USERS_URL");
            error.message =
                "staff tokens cannot be checked while the users service is unreachable; check USERS_URL".into();
            error
        })
    }

    async fn until(&self, holds: impl Fn(&List) -> bool) {
        let mut changes = self.0.subscribe();
        while !holds(&changes.borrow_and_update()) {
            changes.changed().await.expect("self holds the sender");
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;
    use crate::Role;

    fn claims(user_id: UserId, iat: i64, ver: Option<i64>) -> Claims {
        Claims { iat, ver, ..Claims::new(user_id, "ada@example.com", "ada", Role::User) }
    }

    #[test]
    fn a_token_is_judged_by_its_version_or_else_by_its_issue_time() {
        let (revocations, user_id, now) = (Revocations::default(), UserId::new(), Utc::now().timestamp());
        let revoked_at_us = now * 1_000_000 + 500;
        revocations.update(&[Revocation { user_id, revoked_at_us }]);
        revocations.update(&[Revocation { user_id, revoked_at_us: revoked_at_us - 400 }]);
        assert!(
            revocations.0.borrow().refuses(&claims(user_id, now + 9, Some(revoked_at_us - 1))),
            "signed late, from old data"
        );
        assert!(
            !revocations.0.borrow().refuses(&claims(user_id, now - 9, Some(revoked_at_us))),
            "signed by a slow clock"
        );
        assert!(revocations.0.borrow().refuses(&claims(user_id, now, None)));
        assert!(!revocations.0.borrow().refuses(&claims(user_id, now + 1, None)));
        assert!(!revocations.0.borrow().refuses(&claims(UserId::new(), now - 9, None)));
    }

    #[test]
    fn a_full_list_refuses_more_tokens_and_never_fewer() {
        let (revocations, start) = (Revocations::default(), Utc::now().timestamp() - 1_000);
        let revocation = |number: usize| Revocation {
            user_id: UserId(uuid::Uuid::from_u128(number as u128 + 1)),
            revoked_at_us: start * 1_000_000 + number as i64 + 1,
        };
        let all: Vec<Revocation> = (0..=MAX_REVOCATIONS).map(revocation).collect();
        revocations.update(&all);
        assert!(revocations.0.borrow().revoked_at_us.len() <= MAX_REVOCATIONS);
        assert!(all.iter().all(|revoked| revocations.0.borrow().refuses(&claims(revoked.user_id, start, Some(0)))));
        assert!(!revocations.0.borrow().refuses(&claims(UserId::new(), start + 1, Some(0))));
    }

    #[test]
    fn a_restore_refuses_earlier_tokens_except_those_of_services() {
        let (revocations, now) = (Revocations::default(), Utc::now().timestamp());
        revocations.note_restore(Some(now * 1_000_000 + 500));
        let is_refused = |user_id, iat| revocations.check(&claims(user_id, iat, Some(i64::MAX))).is_err();
        assert!(is_refused(UserId::new(), now));
        assert!(!is_refused(UserId::new(), now + 1));
        assert!(!is_refused(UserId(uuid::Uuid::nil()), now));
    }

    #[test]
    fn expired_revocations_are_dropped() {
        let revocations = Revocations::default();
        let revoked_at_us = (Utc::now() - REVOCATION_LIFETIME).timestamp_micros();
        revocations.update(&[Revocation { user_id: UserId::new(), revoked_at_us }]);
        assert!(revocations.0.borrow().revoked_at_us.is_empty());
    }

    #[tokio::test]
    async fn an_update_wakes_its_waiters() {
        let revocations = Revocations::default();
        revocations.expect_update();
        let mut waiting = Box::pin(revocations.current());
        assert!((&mut waiting).now_or_never().is_none());
        revocations.update(&[]);
        waiting.await.unwrap();
    }
}
