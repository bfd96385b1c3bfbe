//! The service's periodic work.

use std::sync::Arc;

use database::BoxFuture;
use messaging::Transport;
use tokio_util::sync::CancellationToken;

use crate::Orders;
use crate::after_sale::{returns, withdrawals};
use crate::checkout::guards::declines;
use crate::checkout::watchdog;
use crate::customers::imported::retention;
use crate::customers::{drafts, forms};

/// Runs the watchdog and the daily erasure of personal data until `shutdown`. Several instances can run at once, because each
/// skips locked rows. `transport` must be the one that the service's consumers use.
pub fn background(service: Arc<Orders>, transport: Transport, shutdown: CancellationToken) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let forget = service.addresses.scan_daily(&service.database, "forget addresses", &shutdown);
        let old_withdrawals = withdrawals::repository::old(service.config.addresses_kept_days);
        let delete = old_withdrawals.scan_daily(&service.database, "delete old withdrawals", &shutdown);
        let old_texts = returns::repository::old_texts(service.config.addresses_kept_days);
        let erase = old_texts.scan_daily(&service.database, "forget the texts of returns", &shutdown);
        let old_drafts = drafts::repository::old(service.config.addresses_kept_days);
        let old_submissions = forms::repository::old();
        tokio::join!(
            old_submissions.scan_daily(&service.database, "delete old form submissions", &shutdown),
            old_drafts.scan_daily(&service.database, "delete old draft orders", &shutdown),
            watchdog::watch(&service, &transport, &shutdown),
            retention::run_daily(&service, &shutdown),
            erase,
            forget,
            delete,
            declines::prune_hourly(&service, &shutdown)
        );
    })
}
