//! The service's periodic work.

use std::sync::Arc;

use database::BoxFuture;
use messaging::Transport;
use service::jobs::{HOUR, Jobs};

use crate::after_sale::{returns, withdrawals};
use crate::checkout::guards::declines;
use crate::checkout::watchdog;
use crate::customers::imported::retention;
use crate::lifecycle::erasure;
use crate::{Orders, drafts, forms};

/// Runs the watchdog and the daily erasure of personal data until shutdown. Several instances can run at once, because each
/// skips locked rows. `transport` must be the one that the service's consumers use.
pub fn background(service: Arc<Orders>, transport: Transport, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let forget = jobs.scan_daily("forget addresses", &service.addresses, &service.database);
        let old_withdrawals = withdrawals::repository::old(service.config.addresses_kept_days);
        let delete = jobs.scan_daily("delete old withdrawals", &old_withdrawals, &service.database);
        let old_texts = returns::repository::old_texts(service.config.addresses_kept_days);
        let erase = jobs.scan_daily("forget the texts of returns", &old_texts, &service.database);
        let old_drafts = drafts::repository::old(service.config.addresses_kept_days);
        let old_submissions = forms::repository::old();
        let late_reasons = erasure::payments::late_reasons(service.config.addresses_kept_days);
        tokio::join!(
            jobs.scan_daily("forget the reasons of refunds", &late_reasons, &service.database),
            jobs.scan_daily("delete old form submissions", &old_submissions, &service.database),
            jobs.scan_daily("delete old draft orders", &old_drafts, &service.database),
            jobs.every(HOUR, "prune draft order events").interruptible().run(|| drafts::feed::prune(&service.database)),
            drafts::release_abandoned(&service.database, &jobs),
            watchdog::watch(&service, &transport, &jobs),
            retention::run_daily(&service, &jobs),
            erase,
            forget,
            delete,
            declines::prune_hourly(&service, &jobs)
        );
    })
}
