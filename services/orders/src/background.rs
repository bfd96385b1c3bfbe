//! The service's periodic work.

use std::sync::Arc;

use database::BoxFuture;
use messaging::Transport;
use service::jobs::{HOUR, Jobs};

use crate::checkout::guards::declines;
use crate::checkout::watchdog;
use crate::{Orders, drafts, forms};

/// Runs the watchdog and the cleanup of short-lived rows until shutdown. Several instances can run at once, because each
/// skips locked rows. `transport` must be the one that the service's consumers use.
pub fn background(service: Arc<Orders>, transport: Transport, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let old_submissions = forms::repository::old();
        tokio::join!(
            jobs.scan_daily("delete old form submissions", &old_submissions, &service.database),
            jobs.every(HOUR, "prune draft order events").interruptible().run(|| drafts::feed::prune(&service.database)),
            drafts::release_abandoned(&service.database, &jobs),
            watchdog::watch(&service, &transport, &jobs),
            declines::prune_hourly(&service, &jobs)
        );
    })
}
