//! The retention period: erases guests, addresses and notes that the shop no longer needs. See ADR 93.

pub(crate) mod repository;

use std::sync::{Arc, PoisonError};
use std::time::Duration;

use database::{BoxFuture, OldRows};
use domain::UserId;
use service::jobs::{HOUR, Jobs, Next};
use service::{Error, Found};
use shop_settings::Shop;
use users_client::erasure::{IdleGuestQuery, UserIds};
use uuid::Uuid;

use self::repository::{GuestPeriods, Period};
use crate::after_sale::{returns, withdrawals};
use crate::customers::Customers;
use crate::customers::repository::projection;
use crate::lifecycle::erasure;
use crate::{Orders, drafts};

/// Days for which a guest who has never bought is kept, unless the shop's period is shorter.
const UNUSED_GUEST_DAYS: u16 = 180;
/// The pause after a failure, and while the shop settings are not confirmed.
const RETRY_DELAY: Duration = Duration::from_secs(10);

/// The scans for one period. They remember how far they have come, so they are kept until it changes.
pub(crate) struct Scans {
    period: Period,
    addresses: OldRows,
    others: Vec<OldRows>,
}

impl Scans {
    fn new(period: Period, orders_kept_days: Option<i32>) -> Scans {
        let days = period.days();
        let mut others = vec![
            period.imported_addresses(),
            withdrawals::repository::old(days),
            returns::repository::old_texts(days),
            erasure::payments::late_reasons(days),
            drafts::repository::old(days),
        ];
        others.extend(orders_kept_days.map(repository::old_imported_orders));
        Scans { period, addresses: period.addresses(), others }
    }
}

impl Orders {
    fn scans(&self) -> Arc<Scans> {
        let of_shop = Period::OfCustomer(self.config.shop.get().retention_days().cast_signed());
        let period = self.config.addresses_kept_days.map_or(of_shop, Period::OfOrder);
        let mut scans = self.scans.lock().unwrap_or_else(PoisonError::into_inner);
        scans.take_if(|scans| scans.period != period);
        scans.get_or_insert_with(|| Arc::new(Scans::new(period, self.config.kept_days))).clone()
    }

    /// Erases the addresses of finished orders whose period has ended. Returns the number of orders changed.
    pub async fn forget_addresses(&self) -> Result<i64, Error> {
        self.scans().addresses.scan(&self.database).await
    }
}

/// Applies the retention period daily, until shutdown. Several instances can run at once.
pub fn run_daily(customers: Arc<Customers>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job = jobs.every(24 * HOUR, "apply the retention period").retry_after(RETRY_DELAY).interruptible();
        job.run(|| apply(&customers)).await;
    })
}

async fn apply(customers: &Customers) -> Result<Next, Error> {
    let orders = &customers.orders;
    // Nothing can be taken back, so the period and each customer's orders must be current.
    let Some(shop) = orders.config.shop.confirmed() else { return Ok(Next::After(RETRY_DELAY)) };
    customers.catch_up().await?;
    let (mut rows, scans) = (orders.forget_addresses().await?, orders.scans());
    for scan in &scans.others {
        rows += scan.scan::<Error>(&orders.database).await?;
    }
    let guests = expire_guests(customers, &shop).await? + expire_buyers_without_user(customers, &shop).await?;
    if rows > 0 || guests > 0 {
        tracing::info!(rows, guests, "erased personal data whose retention period has ended");
    }
    Ok(Next::Interval)
}

/// Returns the number of guests closed.
async fn expire_guests(customers: &Customers, shop: &Shop) -> Result<usize, Error> {
    let of_buyers = shop.retention_days().cast_signed();
    let days = u16::try_from(of_buyers).unwrap_or(u16::MAX).min(UNUSED_GUEST_DAYS);
    let (database, mut after, mut closed) = (customers.database(), None, 0);
    loop {
        let caller = customers.as_service()?;
        // Users 0.6.0 lacks the route.
        let Some(page) = customers.closures.idle_guests(&caller, IdleGuestQuery { after, days }).await.found()? else {
            return Ok(closed);
        };
        let Some(last) = page.items.last() else { return Ok(closed) };
        after = Some(last.id);
        let periods = GuestPeriods { of_buyers, of_others: days.into(), fixed: page.kept_days };
        let user_ids = repository::expired(&database.read().await?, &page.items, periods).await?;
        if user_ids.is_empty() {
            continue;
        }
        let UserIds { user_ids } = customers.closures.expire_guests(&caller, UserIds { user_ids }).await?;
        closed += user_ids.len();
        if customers.orders.config.addresses_kept_days.is_none() {
            database
                .write_statement(move |tx| {
                    Box::pin(async move { repository::forget_failed_orders(tx, &user_ids).await })
                })
                .await?;
        }
    }
}

/// Returns the number of buyers removed from their records.
async fn expire_buyers_without_user(customers: &Customers, shop: &Shop) -> Result<usize, Error> {
    let days = shop.retention_days().cast_signed();
    let periods = GuestPeriods { of_buyers: days, of_others: days, fixed: None };
    let (database, mut after, mut removed) = (customers.database(), UserId(Uuid::nil()), 0);
    loop {
        let page = repository::buyers_without_user(&database.read().await?, after).await?;
        let Some(last) = page.last() else { return Ok(removed) };
        after = last.id;
        let expired = repository::expired(&database.read().await?, &page, periods).await?;
        removed += expired.len();
        let unlink = database.write(move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                projection::unlink(tx, &expired).await
            })
        });
        unlink.await?;
    }
}

/// Returns advice if an upgraded shop has not confirmed its period, which its privacy policy may contradict.
pub(crate) async fn unconfirmed(orders: Arc<Orders>) -> Result<Option<String>, Error> {
    let shop = orders.config.shop.get();
    let is_due = shop.retention_days.is_none() && repository::is_upgraded(&orders.database.read().await?).await?;
    Ok(is_due.then(|| format!("`retentionDays` has not been saved, so it is {}", shop.retention_days())))
}
