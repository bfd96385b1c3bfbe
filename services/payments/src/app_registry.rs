//! The registry of apps. It is here so that one transaction can check an app's payments and delete it. Each change is
//! then sent to the cart service. See ADR 77.

mod handlers;
mod model;
mod repository;

use std::sync::Arc;
use std::time::Duration;

use apps::Apps;
use apps::api::{AppReplicaApi, SealedApp};
use database::BoxFuture;
use domain::AppId;
pub(crate) use repository::ALL;
use secrets::Keyring;
use service::jobs::{HOUR, Jobs};
use service::{Caller, Error, TokenKeys};
use tokio::sync::Notify;

use crate::{Payments, SERVICE, problems};

const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Manages apps. Implements [`apps::api::AppsApi`].
pub struct AppRegistry {
    payments: Arc<Payments>,
    cart: Arc<dyn AppReplicaApi>,
    client: Arc<Apps>,
    keys: TokenKeys,
    has_pending: Arc<Notify>,
}

impl AppRegistry {
    /// Creates the registry. `keys` sign its calls of `cart`.
    pub fn new(payments: Arc<Payments>, cart: Arc<dyn AppReplicaApi>, keys: TokenKeys) -> Arc<AppRegistry> {
        let client = Apps::new(payments.database.clone(), payments.worker.config.apps.clone());
        Arc::new(AppRegistry { payments, cart, client, keys, has_pending: Arc::default() })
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
        let pending = repository::pending(&self.payments.database.read().await?).await?;
        if !pending.is_empty() {
            self.has_pending.notify_one();
        }
        let names: Vec<String> = pending.into_iter().filter(|it| it.is_overdue).take(3).map(|it| it.name).collect();
        let cause =
            "the last change has not reached the cart service, which is down, outdated or has another SECRETS_KEY";
        let overdue = (!names.is_empty()).then(|| format!("{}: {cause}", names.join(", ")));
        Ok(overdue.or_else(|| problems::missing_return_url(&self.payments.worker)))
    }

    async fn replicate_pending(&self) -> Result<(), Error> {
        let pending = repository::pending(&self.payments.database.read().await?).await?;
        for app in pending {
            self.replicate(app.id).await?;
        }
        Ok(())
    }

    /// Applies an app's present version in this process and in the cart service.
    async fn replicate(&self, id: AppId) -> Result<(), Error> {
        let db = self.payments.database.read().await?;
        self.payments.worker.connections.refresh(&db).await?;
        let Some(app) = apps::repository::find(&db, id).await? else { return Ok(()) };
        drop(db);
        let caller = Caller::of_service(SERVICE, &self.keys)?;
        self.cart.replicate_app(&caller, id, SealedApp::new(&app, self.keyring())?).await?;
        Ok(repository::mark_replicated(&self.payments.database.write_autocommit().await?, &app).await?)
    }

    fn keyring(&self) -> &Keyring {
        &self.payments.worker.config.apps.keyring
    }
}
