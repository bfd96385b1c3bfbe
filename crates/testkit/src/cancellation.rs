//! Cancellation helper: simulates a caller that disconnects in the middle of a request.

use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;

/// Polls the future at most `times` times, then drops it. Returns `Some` if it completed.
pub async fn polled<T>(times: usize, work: impl Future<Output = T>) -> Option<T> {
    let mut work = pin!(work);
    let mut left = times;
    poll_fn(move |context| {
        if left == 0 {
            return Poll::Ready(None);
        }
        left -= 1;
        work.as_mut().poll(context).map(Some)
    })
    .await
}
