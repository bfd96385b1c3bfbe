//! Keeps this process's copy of the shop settings up to date. See ADR 39 in `docs/adr`.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::map_request_with_state;
use service::jobs::Jobs;
use service::{Caller, Found, Shutdown, TokenKeys};
use shop_settings::{CurrentShop, SettingsApi, SettingsClient, Shop};

use super::error::Error;
use super::settings::Settings;

const POLL_TIMEOUT: Duration = Duration::from_secs(3);
/// Number of failed polls in a row that makes the settings outdated. Fewer are normal while the cart service starts.
const FAILURES_TO_WARN: u32 = 30;

/// Reads the settings from the cart service.
pub struct Follower {
    source: Arc<dyn SettingsApi>,
    keys: TokenKeys,
    defaults: Shop,
    current: CurrentShop,
}

impl Follower {
    async fn poll(&self) -> Result<(), service::Error> {
        let caller = Caller::of_service("settings", &self.keys)?;
        let response = tokio::time::timeout(POLL_TIMEOUT, self.source.shop(&caller)).await;
        // An older cart service has no settings.
        let shop = response.map_err(service::Error::unavailable)?.found()?.unwrap_or_else(|| self.defaults.clone());
        self.current.set(shop);
        Ok(())
    }

    /// Keeps `router` from writing with the default settings: until they are loaded, a write loads them or gets 503.
    pub fn guard(self: Arc<Self>, router: Router) -> Router {
        let load = async |State(follower): State<Arc<Follower>>, request: Request| {
            if !request.method().is_safe() && follower.current.loaded().is_none() {
                follower.poll().await.map_err(service::Error::unavailable)?;
            }
            Ok::<_, service::Error>(request)
        };
        router.layer(map_request_with_state(self, load))
    }
}

/// Loads the settings once, if it can, and then polls for changes until `tasks` stop.
pub async fn follow(
    settings: &Settings,
    source: Arc<dyn SettingsApi>,
    tasks: &Shutdown,
    jobs: &Jobs,
) -> Result<Arc<Follower>, Error> {
    let (defaults, current) = (settings.tunables.shop_defaults.clone(), settings.tunables.shop.clone());
    let shared = Arc::new(Follower { source, keys: settings.keys()?, defaults, current });
    let follower = Arc::clone(&shared);
    let mut job = jobs.every(SettingsClient::POLL_INTERVAL, "read shop settings").interruptible();
    job.attempt(follower.poll()).await;
    tasks.spawn("shop settings", async move {
        while job.is_due().await {
            job.attempt(follower.poll()).await;
            if job.failures() == FAILURES_TO_WARN {
                follower.current.mark_outdated();
                tracing::warn!(
                    "cannot read the shop settings; check that CART_URL is set and that the cart service is running"
                );
            }
        }
    });
    Ok(shared)
}
