//! Reminders: emails about an abandoned checkout or new stock, and the sending of review invitations. See ADR 80.

mod emails;
mod handlers;
mod model;
pub(crate) mod repository;

use std::sync::Arc;
use std::time::Duration;

use database::{BoxFuture, Database};
use domain::{CorrelationId, Language, Market, ProductId};
use products_client::{MAX_IDS, Product, ProductsApi};
use service::jobs::{HOUR, Jobs, Next};
use service::{Caller, Error, TokenKeys};

use self::model::Kind;
use crate::Orders;
use crate::customers::Customers;

/// Interval between polls for due reminders, while any kind is turned on.
const POLL_INTERVAL: Duration = Duration::from_secs(3);

/// Takes requests for reminders, queues the due ones, and checks each before it is sent.
pub struct Reminders {
    pub(crate) customers: Arc<Customers>,
    products: Arc<dyn ProductsApi>,
}

impl Reminders {
    /// Creates the feature. A task must run [`queue_due`].
    pub fn new(customers: Arc<Customers>, products: Arc<dyn ProductsApi>) -> Arc<Reminders> {
        Arc::new(Reminders { customers, products })
    }

    /// Returns whether any kind is turned on.
    pub(crate) fn is_on(&self) -> bool {
        Kind::ALL.into_iter().any(|kind| self.offers(kind))
    }

    fn offers(&self, kind: Kind) -> bool {
        let config = &self.orders().config;
        config.sends_email.get() && kind.is_on(&config.shop.get())
    }

    fn orders(&self) -> &Orders {
        &self.customers.orders
    }

    fn database(&self) -> &Database {
        &self.orders().database
    }

    fn keys(&self) -> &TokenKeys {
        &self.customers.keys
    }

    /// Returns those of these variants that a visitor can see.
    async fn variants(&self, ids: &[ProductId], language: Option<Language>) -> Result<Vec<Product>, Error> {
        let visitor = Caller::anonymous(CorrelationId::new()).in_market(Market::default(), language);
        let mut found = Vec::new();
        for some in ids.chunks(MAX_IDS) {
            found.extend(self.products.products_by_ids(&visitor, some).await?);
        }
        Ok(found)
    }

    async fn queue(&self) -> Result<Next, Error> {
        for kind in Kind::ALL.into_iter().filter(|kind| self.offers(*kind)) {
            let (mut available, shop) = (None, self.orders().config.shop.get());
            if kind == Kind::BackInStock {
                let awaited = repository::awaited_variants(&self.database().read().await?).await?;
                let variants = self.variants(&awaited, None).await?;
                available = Some(variants.iter().filter(|it| it.in_stock).map(|it| it.id).collect());
            }
            self.database().write(move |tx| Box::pin(repository::queue(tx, kind, shop, available))).await?;
        }
        Ok(Next::Interval)
    }
}

/// Queues the emails of due reminders and deletes expired ones, until shutdown. Several instances can run at once.
pub fn queue_due(reminders: Arc<Reminders>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let prune = || async { repository::prune(&reminders.database().write_autocommit().await?).await };
        tokio::join!(
            jobs.every(POLL_INTERVAL, "queue reminders").interruptible().run(|| reminders.queue()),
            jobs.every(HOUR, "delete expired reminders").interruptible().run(prune)
        );
    })
}
