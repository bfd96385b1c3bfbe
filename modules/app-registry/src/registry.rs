//! Registers, changes and deletes apps, and sends each change to the cart service.

mod handlers;
mod model;
mod repository;

use std::sync::Arc;
use std::time::Duration;

use apps::api::{AppReplicaApi, SealedApp};
use apps::{Apps, AppsConfig};
use database::{BoxFuture, Database};
use domain::AppId;
pub use repository::ALL as STATEMENTS;
use secrets::Keyring;
use service::jobs::{HOUR, Jobs};
use service::{Caller, Error, TokenKeys};
use tokio::sync::Notify;

use crate::PaymentChecks;

/// The hosting service, in whose name the registry calls cart.
const SERVICE: &str = "payments";
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Manages apps. Implements [`apps::api::AppsApi`].
pub struct AppRegistry {
    database: Database,
    keyring: Keyring,
    payments: Arc<dyn PaymentChecks>,
    cart: Arc<dyn AppReplicaApi>,
    client: Arc<Apps>,
    keys: TokenKeys,
    has_pending: Arc<Notify>,
}

impl AppRegistry {
    /// Creates the registry. `keys` sign its calls of `cart`.
    pub fn new(
        database: Database,
        config: AppsConfig,
        payments: Arc<dyn PaymentChecks>,
        cart: Arc<dyn AppReplicaApi>,
        keys: TokenKeys,
    ) -> Arc<AppRegistry> {
        let (keyring, client) = (config.keyring.clone(), Apps::new(database.clone(), config));
        Arc::new(AppRegistry { database, keyring, payments, cart, client, keys, has_pending: Arc::default() })
    }

    /// Sends the changes that the cart service has missed, until shutdown.
    pub fn run(self: Arc<Self>, jobs: Jobs) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let job = jobs.every(24 * HOUR, "send apps to cart").retry_after(RETRY_DELAY).woken_by(&self.has_pending);
            job.interruptible().run(|| self.replicate_pending()).await;
        })
    }

    /// Names the apps whose changes are overdue, or a missing return URL, for the list of problems. Also takes those
    /// changes over from a crashed replica.
    pub async fn problem(self: Arc<Self>) -> Result<Option<String>, Error> {
        let pending = repository::pending(&self.database.read().await?).await?;
        if !pending.is_empty() {
            self.has_pending.notify_one();
        }
        let names: Vec<String> = pending.into_iter().filter(|it| it.is_overdue).take(3).map(|it| it.name).collect();
        let cause =
            "the last change has not reached the cart service, which is down, outdated or has another SECRETS_KEY";
        let overdue = (!names.is_empty()).then(|| format!("{}: {cause}", names.join(", ")));
        Ok(overdue.or_else(|| self.payments.missing_return_url()))
    }

    async fn replicate_pending(&self) -> Result<(), Error> {
        let pending = repository::pending(&self.database.read().await?).await?;
        for app in pending {
            self.replicate(app.id).await?;
        }
        Ok(())
    }

    /// Applies an app's present version in this process and in the cart service.
    async fn replicate(&self, id: AppId) -> Result<(), Error> {
        let db = self.database.read().await?;
        self.payments.refresh_providers(&db).await?;
        let Some(app) = apps::repository::find(&db, id).await? else { return Ok(()) };
        drop(db);
        let caller = Caller::of_service(SERVICE, &self.keys)?;
        self.cart.replicate_app(&caller, id, SealedApp::new(&app, &self.keyring)?).await?;
        Ok(repository::mark_replicated(&self.database.write_autocommit().await?, &app).await?)
    }
}
