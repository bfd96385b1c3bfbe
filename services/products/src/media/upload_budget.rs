//! Slows uploads to the speed of continuous backup. See ADR 76.
//!
//! The WAL is backed up in order, so an order is safe only after all bytes that were stored before it.

use std::time::Duration;

use tokio::sync::watch;

/// The longest wait of one image or part. It is shorter than the timeouts of their requests.
const MAX_WAIT: Duration = Duration::from_secs(15);

/// The bytes that uploads may add to PostgreSQL before they wait. Unlimited by default. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct UploadBudget(watch::Sender<Option<usize>>);

impl UploadBudget {
    /// Replaces the remaining bytes. `None` lifts the limit.
    pub fn set(&self, bytes: Option<usize>) {
        self.0.send_replace(bytes);
    }

    /// Whether the next upload must wait.
    pub fn is_spent(&self) -> bool {
        *self.0.borrow() == Some(0)
    }

    /// Waits until some of the budget is left, or for [`MAX_WAIT`], and then deducts `bytes`.
    pub(crate) async fn spend(&self, bytes: usize) {
        let deduct = |left: &mut Option<usize>| {
            let before = *left;
            *left = before.map(|before| before.saturating_sub(bytes));
            before != Some(0)
        };
        let mut changes = self.0.subscribe();
        let wait = async { while !self.0.send_if_modified(deduct) && changes.changed().await.is_ok() {} };
        if tokio::time::timeout(MAX_WAIT, wait).await.is_err() {
            tracing::debug!("an upload continues before continuous backup has caught up");
        }
    }
}

impl PartialEq for UploadBudget {
    fn eq(&self, other: &UploadBudget) -> bool {
        *self.0.borrow() == *other.0.borrow()
    }
}

impl Eq for UploadBudget {}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    #[tokio::test]
    async fn uploads_wait_for_a_spent_budget_and_share_the_next() {
        let budget = UploadBudget::default();
        assert!(budget.spend(usize::MAX).now_or_never().is_some() && !budget.is_spent(), "no limit by default");
        budget.set(Some(10));
        assert!(budget.spend(25).now_or_never().is_some() && budget.is_spent(), "an image can exceed the budget");

        let mut waiting = [Box::pin(budget.spend(10)), Box::pin(budget.spend(10))];
        assert!(waiting.iter_mut().all(|upload| upload.now_or_never().is_none()));
        budget.set(Some(10));
        assert_eq!(waiting.each_mut().map(FutureExt::now_or_never), [Some(()), None]);
        budget.set(None);
        assert!(waiting[1].as_mut().now_or_never().is_some());
    }
}
