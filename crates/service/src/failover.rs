//! Repeats work that lost its database connection, if that is safe whether or not it had committed.
//!
//! The process that lost the connection repeats the work, and its pool waits for the new primary.

use std::time::Duration;

use axum::http::Method;
use database::BoxFuture;

use crate::caller::Caller;
use crate::endpoint::Endpoint;
use crate::error::Error;

/// More than one, because an operation can use several pools, and a stopping server closes its connections in turn.
const MAX_REPEATS: u8 = 3;
const DELAY: Duration = Duration::from_millis(100);

/// The repeats that remain for one call.
pub struct Repeats {
    /// `None` if the call is not safe to repeat.
    left: Option<u8>,
}

impl Repeats {
    /// For work that takes effect once, however often it runs.
    pub fn of_idempotent_work() -> Self {
        Self { left: Some(MAX_REPEATS) }
    }

    /// For a call, which is safe to repeat if it is a GET, or has an idempotency key that the operation honours.
    pub fn of(endpoint: &Endpoint, caller: &Caller) -> Self {
        let is_keyed = caller.idempotency_key.is_some() && !endpoint.ignores_key;
        Self { left: (endpoint.method == Method::GET || is_keyed).then_some(MAX_REPEATS) }
    }

    /// Returns `Ok` when the work should run again after this error, and otherwise the error.
    pub fn after(&mut self, error: Error) -> BoxFuture<'_, Result<(), Error>> {
        Box::pin(async move {
            let Some(left) = self.left.filter(|_| error.is_primary_lost()) else { return Err(error) };
            let cause = error.causes();
            if left == 0 {
                // With the cause as text, an enclosing call does not multiply the repeats.
                return Err(error.with_source(cause));
            }
            self.left = Some(left - 1);
            tracing::info!(cause, "a request lost its database connection; repeating it");
            tokio::time::sleep(DELAY).await;
            Ok(())
        })
    }
}
