//! Loads this process's shop settings, and keeps them up to date. See ADR 39 in `docs/adr`.

pub(super) mod cache;

use std::time::Duration;

use database::Database;
use service::jobs::Jobs;
use service::{Caller, Found, Shutdown, TokenKeys};
use shop_settings::{CurrentShop, OptionalShop, SettingsApi, SettingsClient, Shop};
use users_client::UsersClient;
use users_client::setup::SetupApi;

use self::cache::Cache;
use super::error::Error;
use super::names;
use super::open::few;
use super::settings::Settings;
use crate::service_name::ServiceName;

const POLL_TIMEOUT: Duration = Duration::from_secs(3);
/// Number of failed polls in a row that makes the settings outdated. Fewer are normal while the cart service starts.
const FAILURES_TO_WARN: u32 = 30;

/// Loads the settings for a command that opens a service's `database`: from cart's database, `CART_URL` or the cache.
pub async fn for_command(settings: &Settings, database: &Database) -> Result<CurrentShop, Error> {
    let latest = match settings.url(ServiceName::Cart) {
        _ if settings.database_url(ServiceName::Cart).is_ok() => Box::pin(from_database(settings)).await,
        Some(_) => Box::pin(over_http(settings)).await,
        None => Err(Error::NoShopSettings),
    };
    or_cached(latest, settings, database).await
}

/// Reads the settings from the cart service's database.
pub async fn from_database(settings: &Settings) -> Result<Shop, Error> {
    let database = Database::connect(&names::login(settings, ServiceName::Cart).await?, &few())?;
    super::schemas::check(&database, ServiceName::Cart).await?;
    let stored = content::stored_settings(&database).await;
    database.close();
    Ok(stored?.shop(&settings.tunables.shop_defaults)?)
}

/// Reads the settings from a cart service in another process.
pub async fn over_http(settings: &Settings) -> Result<Shop, Error> {
    let cart = SettingsClient::http(&settings.url_or_default(ServiceName::Cart)?)?;
    Ok(read(&cart, &settings.keys()?, &settings.tunables.shop_defaults).await?)
}

/// Returns the `latest` settings, or else those in the cache of a service's `database`.
pub async fn or_cached(
    latest: Result<Shop, Error>,
    settings: &Settings,
    database: &Database,
) -> Result<CurrentShop, Error> {
    match latest {
        Ok(shop) => Ok(shop.into()),
        Err(error) => {
            tracing::debug!(%error, "cannot read the shop settings from cart; using the last known ones");
            let cached = cache::read(database, &settings.tunables.shop_defaults).await?;
            cached.map(CurrentShop::cached).ok_or(Error::NoShopSettings)
        }
    }
}

async fn read(cart: &SettingsClient, keys: &TokenKeys, defaults: &Shop) -> Result<Shop, service::Error> {
    let caller = Caller::of_service("settings", keys)?;
    let response = tokio::time::timeout(POLL_TIMEOUT, cart.shop(&caller)).await;
    // The cart service of 0.1.0 has no settings.
    Ok(response.map_err(service::Error::unavailable)?.found()?.unwrap_or_else(|| defaults.clone()))
}

/// Polls the cart service for changes of the settings.
pub struct Follower {
    pub cart: SettingsClient,
    /// Has the last known settings for a process without a database.
    pub users: UsersClient,
    pub keys: TokenKeys,
    pub defaults: Shop,
    pub shop: OptionalShop,
    /// The caches of the services in this process.
    pub caches: Vec<Cache>,
}

impl Follower {
    /// Polls until `tasks` stop. A process without settings makes its first attempt before this returns.
    pub async fn start(mut self, tasks: &Shutdown, jobs: &Jobs) {
        let mut job = jobs.every(SettingsClient::POLL_INTERVAL, "read shop settings").interruptible();
        if self.shop.current().is_none() {
            job.attempt(self.poll()).await;
        }
        tasks.spawn("shop settings", async move {
            while job.is_due().await {
                job.attempt(self.poll()).await;
                if job.failures() == FAILURES_TO_WARN {
                    self.shop.current().inspect(|shop| shop.mark_outdated());
                    tracing::warn!(
                        "cannot read the shop settings; check that CART_URL is set and that the cart service is running"
                    );
                }
            }
        });
    }

    async fn poll(&mut self) -> Result<(), service::Error> {
        let latest = read(&self.cart, &self.keys, &self.defaults).await.map(|shop| self.shop.set(shop));
        match self.shop.current().map(CurrentShop::confirmed) {
            Some(Some(shop)) => {
                for cache in &mut self.caches {
                    // The next poll tries again, and the service's own checks report its database.
                    if let Err(error) = cache.store(&shop).await {
                        tracing::debug!(?error, "cannot cache the shop settings");
                    }
                }
            }
            Some(None) => {}
            None => {
                let caller = Caller::of_service("settings", &self.keys)?;
                let known = tokio::time::timeout(POLL_TIMEOUT, self.users.last_known_shop(&caller)).await;
                self.shop.or_insert(CurrentShop::cached(known.map_err(service::Error::unavailable)??));
            }
        }
        latest
    }
}
