//! A short wait for a mutation's effect in another service.

use std::time::Duration;

use service::Error;

const INTERVAL: Duration = Duration::from_millis(50);

/// Repeats a read until it finds something. Returns `None` after an error or the timeout: the mutation itself is done.
pub async fn poll<T, F>(timeout: Duration, read: impl Fn() -> F) -> Option<T>
where
    F: Future<Output = Result<Option<T>, Error>>,
{
    let repeat = async {
        loop {
            let found =
                read().await.inspect_err(|error| tracing::debug!(?error, "cannot read a mutation's effect")).ok()?;
            if found.is_some() {
                return found;
            }
            tokio::time::sleep(INTERVAL).await;
        }
    };
    tokio::time::timeout(timeout, repeat).await.ok().flatten()
}
