//! Keeps this process's copy of the shop settings up to date. See ADR 39 in `docs/adr`.

use std::sync::Arc;
use std::time::Duration;

use service::{Caller, Found, Shutdown, TokenKeys};
use shop_settings::{CurrentShop, SettingsApi, Shop};

use super::error::Error;
use super::settings::Settings;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const POLL_TIMEOUT: Duration = Duration::from_secs(3);
/// Number of failed polls in a row that is logged, and makes the settings outdated. Fewer are normal while the cart service starts.
const FAILURES_TO_WARN: u32 = 30;

struct Follower {
    source: Arc<dyn SettingsApi>,
    keys: TokenKeys,
    defaults: Shop,
    current: CurrentShop,
    failures: u32,
}

impl Follower {
    async fn read(&self) -> Result<Shop, service::Error> {
        let caller = Caller::of_service("settings", &self.keys)?;
        let response = tokio::time::timeout(POLL_TIMEOUT, self.source.shop(&caller)).await;
        // An older cart service has no settings.
        Ok(response.map_err(service::Error::unavailable)?.found()?.unwrap_or_else(|| self.defaults.clone()))
    }

    async fn poll(&mut self) {
        match self.read().await {
            Ok(shop) => {
                self.current.set(shop);
                if std::mem::take(&mut self.failures) >= FAILURES_TO_WARN {
                    tracing::info!("the shop settings are up to date again");
                }
            }
            Err(error) => {
                self.failures = self.failures.saturating_add(1);
                if self.failures == FAILURES_TO_WARN {
                    self.current.mark_outdated();
                    tracing::warn!(
                        ?error,
                        "cannot read the shop settings; check that CART_URL is set and that the cart service is running"
                    );
                }
            }
        }
    }
}

/// Loads the settings once, if it can, and then polls for changes until `tasks` stop.
pub async fn follow(settings: &Settings, source: Arc<dyn SettingsApi>, tasks: &Shutdown) -> Result<(), Error> {
    let (defaults, current) = (settings.tunables.shop_defaults.clone(), settings.tunables.shop.clone());
    let mut follower = Follower { source, keys: settings.keys()?, defaults, current, failures: 0 };
    follower.poll().await;
    let stop = tasks.token();
    tasks.spawn("shop settings", async move {
        let polls = async move {
            loop {
                tokio::time::sleep(POLL_INTERVAL).await;
                follower.poll().await;
            }
        };
        stop.run_until_cancelled(polls).await;
    });
    Ok(())
}
