//! Makes the calls that a price waits for, and caches the replies for quotes.

use std::future::Future;
use std::sync::Arc;
use std::time::{Duration, Instant};

use apps::Capability;
use cart_client::order_checks::is_from_app;
use database::BoxFuture;
use domain::{AppId, CartId};
use futures_util::future::join_all;
use moka::sync::Cache;
use service::Error;
use tokio::sync::Semaphore;
use uuid::Uuid;

use super::Directory;
use super::replies::{Call, Pending, Replies, Reply, Target};

/// How long a quote may reuse a reply.
const CACHED_FOR: Duration = Duration::from_secs(30);
/// The calls that quotes may have open per app and capability. The rest of the app's 32 stay free for checkouts.
const QUOTE_PERMITS: usize = 24;
/// How long a quote waits for a permit.
const PERMIT_TIMEOUT: Duration = Duration::from_secs(1);
/// A checkout needs up to seven rounds: facts, discounts, keys, rates, tax, facts and rules. Changed prices or a changed cart need more.
const MAX_ROUNDS: usize = 16;
/// A round that starts later could outlast the 12 seconds for which other services wait.
const LAST_ROUND_AFTER: Duration = Duration::from_secs(8);

/// The cart service's calls to apps. Never use it in a transaction or while holding a connection.
pub struct AppCalls {
    pub directory: Arc<Directory>,
    quoted: moka::future::Cache<Uuid, Reply>,
    quote_permits: Cache<(AppId, Capability), Arc<Semaphore>>,
    /// The carts whose checkout has seen newer replies than the cache may have.
    checked_out: Cache<CartId, ()>,
}

impl AppCalls {
    pub fn new(directory: Directory) -> AppCalls {
        AppCalls {
            directory: Arc::new(directory),
            quoted: moka::future::Cache::builder().max_capacity(2000).time_to_live(CACHED_FOR).build(),
            quote_permits: Cache::builder().time_to_idle(CACHED_FOR).build(),
            checked_out: Cache::builder().max_capacity(10_000).time_to_live(CACHED_FOR).build(),
        }
    }

    /// Repeats `attempt` until it has all its replies. They are fresh, unless this is the quote of the cart `quoted`.
    ///
    /// Errors: those of `attempt`; 409 `cart_changed` if its requests keep changing; 503 if they take too long.
    pub async fn resolve<T, F>(&self, quoted: Option<CartId>, attempt: impl Fn(Replies) -> F) -> Result<T, Error>
    where
        F: Future<Output = Result<T, Error>>,
    {
        let (mut replies, mut rounds, mut first_call) = (Replies::default(), 0, None);
        loop {
            let error = match attempt(replies.clone()).await {
                Err(error) => error,
                done => return done,
            };
            let Some(pending) = Pending::of(&error) else {
                let inner = std::error::Error::source(&error).and_then(|source| source.downcast_ref::<Unstored>());
                return Err(inner.map_or(&error, |refusal| &refusal.0).clone());
            };
            check_limits(rounds, first_call.get_or_insert_with(Instant::now).elapsed())?;
            rounds += 1;
            let calls = Vec::from_iter(pending.0.iter().map(|(key, call)| self.call(quoted, *key, call)));
            replies.0.extend(join_all(calls).await);
        }
    }

    /// Makes a cart's next quotes ask afresh, if its checkout got any replies.
    pub fn note_checkout(&self, cart: CartId, replies: &Replies) {
        if !replies.0.is_empty() {
            self.checked_out.insert(cart, ());
        }
    }

    fn call(&self, quoted: Option<CartId>, key: Uuid, call: &Call) -> BoxFuture<'_, (Uuid, Option<Reply>)> {
        let permits = match call.target {
            Target::App(id, capability) if quoted.is_some() => {
                Some(self.quote_permits.get_with((id, capability), || Arc::new(Semaphore::new(QUOTE_PERMITS))))
            }
            Target::App(..) | Target::Facts | Target::Claims => None,
        };
        let quoted = quoted.filter(|_| !matches!(call.target, Target::Claims));
        let reply = (call.start)(Arc::clone(&self.directory));
        let call = async move {
            let Some(permits) = permits else { return reply.await };
            let _permit = tokio::time::timeout(PERMIT_TIMEOUT, permits.acquire_owned()).await.ok()?;
            reply.await
        };
        Box::pin(async move {
            if quoted.is_some_and(|cart| self.checked_out.get(&cart).is_none()) {
                return (key, self.quoted.try_get_with(key, async { call.await.ok_or(()) }).await.ok());
            }
            self.quoted.invalidate(&key).await;
            (key, call.await)
        })
    }
}

/// Checks that another round of calls may start.
fn check_limits(rounds: usize, elapsed: Duration) -> Result<(), Error> {
    if rounds == MAX_ROUNDS {
        return Err(Error::conflict("cart_changed", "the cart changed while it was priced; review it and try again"));
    }
    if elapsed > LAST_ROUND_AFTER { Err(Error::unavailable("the apps or the database were too slow")) } else { Ok(()) }
}

/// The cause of a 503 error that stands for a refusal.
#[derive(Debug, thiserror::Error)]
#[error("a refusal that depends on an app")]
struct Unstored(Error);

/// Hides a refusal that depends on an app from the idempotency records. [`AppCalls::resolve`] restores it.
pub fn unstored(error: Error, replies: &Replies) -> Error {
    let follows_reply = !replies.0.is_empty() && matches!(&*error.code, "shipping_method_unavailable" | "cart_changed");
    if follows_reply || is_from_app(&error) { Error::unavailable(Unstored(error)) } else { error }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timeout_is_an_outage_and_not_a_changed_cart() {
        let code = |rounds, elapsed| check_limits(rounds, elapsed).err().map(|error| error.code);
        assert_eq!(code(MAX_ROUNDS - 1, LAST_ROUND_AFTER), None);
        assert_eq!(code(1, LAST_ROUND_AFTER * 2).as_deref(), Some("unavailable"));
        assert_eq!(code(MAX_ROUNDS, Duration::ZERO).as_deref(), Some("cart_changed"));
    }
}
