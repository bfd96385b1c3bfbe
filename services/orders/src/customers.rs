//! Customer records, and the task that keeps them in step with users and orders. See ADR 56.

pub(crate) mod erasure;
pub mod imported;
pub(crate) mod repository;
pub(crate) mod summaries;
pub mod tags;

use std::sync::Arc;
use std::time::{Duration, Instant};

use cart_client::customer_tags::CustomerTagsApi;
use database::{BoxFuture, Connection, Database};
use domain::UserId;
use payments_client::erasure::PaymentErasureApi;
use products_client::reviews::ReviewsApi;
use service::changes::ChangeQuery;
use service::jobs::{HOUR, Jobs, Next};
use service::{Caller, Error, Found, TokenKeys};
use tokio::sync::{Mutex, Notify};
use users_client::changes::UserChangesApi;
use users_client::erasure::UserErasureApi;
use users_client::{MAX_IDS, User, UsersApi, UsersClient};

use self::repository::{feed, projection};
use self::tags::TagSender;
use crate::lifecycle::erasure::payments;
use crate::record::repository::reminder_queue;
use crate::{Orders, SERVICE};

/// The task pauses this many times as long as it has worked, within these bounds. Readers do not wait for it.
const PAUSE_FACTOR: u32 = 30;
const MIN_PAUSE: Duration = Duration::from_secs(1);
const MAX_PAUSE: Duration = Duration::from_secs(10);
/// How long a read waits for the newest changes.
const READ_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a request waits that must know all of a customer's users.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(8);
/// How often erased orders are passed on to payments, and changed tags to cart.
const FORWARD_INTERVAL: Duration = Duration::from_secs(2);

/// Keeps the customer records.
pub struct Customers {
    pub(crate) orders: Arc<Orders>,
    pub(crate) keys: TokenKeys,
    pub(crate) accounts: Arc<dyn UsersApi>,
    feed: Arc<dyn UserChangesApi>,
    pub(crate) closures: Arc<dyn UserErasureApi>,
    /// Wakes the job that erases closed users.
    erasure_due: Notify,
    payments: Arc<dyn PaymentErasureApi>,
    pub(crate) reviews: Arc<dyn ReviewsApi>,
    pub(crate) tags: TagSender,
    /// Keeps concurrent readers from applying the same batch.
    applying: Mutex<()>,
}

impl Customers {
    /// Creates the feature. A task must run [`follow_changes`].
    pub fn new(
        orders: Arc<Orders>,
        keys: TokenKeys,
        users: Arc<UsersClient>,
        payments: Arc<dyn PaymentErasureApi>,
        reviews: Arc<dyn ReviewsApi>,
        cart: Arc<dyn CustomerTagsApi>,
    ) -> Arc<Customers> {
        let tags = TagSender::new(orders.database.clone(), cart, keys.clone());
        Arc::new(Customers {
            orders,
            keys,
            accounts: users.clone(),
            feed: users.clone(),
            closures: users,
            erasure_due: Notify::new(),
            payments,
            reviews,
            tags,
            applying: Mutex::new(()),
        })
    }

    pub(crate) fn database(&self) -> &Database {
        &self.orders.database
    }

    pub(crate) fn as_service(&self) -> Result<Caller, Error> {
        Caller::of_service(SERVICE, &self.keys)
    }

    /// Applies a batch of changes, and returns a connection. While the users service is down, the records lag.
    pub(crate) async fn read_fresh(&self) -> Result<Connection, Error> {
        let applied = tokio::time::timeout(READ_TIMEOUT, self.apply_batch()).await;
        if !matches!(applied, Ok(Ok(_))) {
            tracing::debug!(?applied, "reading customer records without their newest changes");
        }
        Ok(self.database().read().await?)
    }

    /// Applies all changes. Errors: 503 if that takes too long, as it can just after an upgrade.
    pub(crate) async fn catch_up(&self) -> Result<(), Error> {
        let all = async {
            while self.apply_batch().await? {}
            Ok(())
        };
        tokio::time::timeout(CATCH_UP_TIMEOUT, all).await.map_err(Error::unavailable)?
    }

    /// Returns whether more changes may be waiting.
    fn apply_batch(&self) -> BoxFuture<'_, Result<bool, Error>> {
        Box::pin(async move {
            let _applying = self.applying.lock().await;
            let has_more = self.read_feed().await?;
            let batch = projection::next_batch(&self.database().read().await?).await?;
            if batch.users.is_empty() {
                return Ok(has_more);
            }
            if self.orders.config.shop.get().reminders.abandoned_checkout {
                reminder_queue::note_buyers(&self.database().write_autocommit().await?, &batch.users).await?;
            }
            let (is_full, users) = (batch.is_full(), self.users(&batch.users).await?);
            let has_closed = users.iter().any(User::is_closed);
            let has_queued =
                self.database().write_batch(move |tx| Box::pin(projection::apply(tx, batch, users))).await?;
            if has_closed {
                self.erasure_due.notify_one();
            }
            Ok(has_more || is_full || has_queued)
        })
    }

    /// Queues a page of changed users. Returns whether the feed has more.
    async fn read_feed(&self) -> Result<bool, Error> {
        let cursor = projection::cursor(&self.database().read().await?).await?;
        // A users service of the previous release lacks the route, but its changes are listed later.
        let page = self.feed.user_changes(&self.as_service()?, ChangeQuery { cursor, limit: None }).await.found()?;
        let Some(page) = page.filter(|page| !page.ids.is_empty()) else { return Ok(false) };
        let has_more = page.has_more;
        self.database().write_statement(move |tx| Box::pin(projection::queue(tx, page))).await?;
        Ok(has_more)
    }

    pub(crate) async fn forward_erasures(&self) -> Result<Next, Error> {
        payments::forward(self.database(), &*self.payments, &*self.reviews, &self.as_service()?).await
    }

    /// Returns a user; `None` if the account is closed.
    pub(crate) async fn user(&self, id: UserId) -> Result<Option<User>, Error> {
        Ok(self.users(&[id]).await?.pop().filter(|user| !user.is_closed()))
    }

    /// Returns those of these users who are open, or closed and not yet erased.
    pub(crate) async fn users(&self, ids: &[UserId]) -> Result<Vec<User>, Error> {
        let (caller, mut users) = (self.as_service()?, Vec::new());
        for some in ids.chunks(MAX_IDS) {
            users.extend(self.accounts.users_by_ids(&caller, some).await?);
        }
        Ok(users)
    }
}

/// Applies changes of users and orders to the customer records, erases closed users, and passes erasures and tags on, until shutdown.
pub fn follow_changes(customers: Arc<Customers>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let apply = || async {
            let started = Instant::now();
            let has_more = customers.apply_batch().await?;
            let pause = (started.elapsed() * PAUSE_FACTOR).clamp(MIN_PAUSE, MAX_PAUSE);
            Ok::<_, Error>(if has_more { Next::Now } else { Next::After(pause) })
        };
        tokio::join!(
            jobs.every(MIN_PAUSE, "update customers")
                .slower_when_idle()
                .delayed()
                .retry_after(MAX_PAUSE)
                .interruptible()
                .run(apply),
            jobs.every(customers.orders.config.reconcile_interval, "erase closed accounts")
                .woken_by(&customers.erasure_due)
                .interruptible()
                .run(|| customers.erase_closed_users()),
            jobs.every(HOUR, "prune customer events").interruptible().run(|| feed::prune(customers.database())),
            jobs.every(FORWARD_INTERVAL, "send customer tags")
                .slower_when_idle()
                .interruptible()
                .run(|| customers.tags.send()),
            jobs.every(FORWARD_INTERVAL, "erase the texts of payments")
                .slower_when_idle()
                .interruptible()
                .run(|| customers.forward_erasures())
        );
    })
}
