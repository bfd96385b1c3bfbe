//! The providers of this process: those of the environment, those that admins connect in the console (ADR 69), and
//! payment apps.

mod console;
mod handlers;
mod repository;
mod unreadable;

use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use database::{Connection, Database, Error};
use payments_client::connections::ProviderKind;
use service::jobs::Jobs;
use tokio::sync::Mutex;
use users_client::connections::{ConnectionSource, ConnectionStatus, ConsoleConnections, SHOP_URL, is_loopback};

pub use console::{Console, SECRETS};
pub(crate) use repository::ALL;

use crate::app_payments::PaymentApps;
use crate::worker::Worker;
use crate::{PaymentProvider, Providers, paypal, stripe};
use repository::Saved;
use unreadable::Unreadable;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const KINDS: [ProviderKind; 2] = [ProviderKind::Stripe, ProviderKind::PayPal];

fn name_of(kind: ProviderKind) -> &'static str {
    match kind {
        ProviderKind::Stripe => stripe::NAME,
        ProviderKind::PayPal => paypal::NAME,
    }
}

/// A saved connection in this process.
#[derive(Clone)]
struct Loaded {
    saved: Saved,
    /// The provider and its storefront URL; `None` if the settings are unreadable, or the environment has its own.
    usable: Option<(Arc<dyn PaymentProvider>, String)>,
}

/// The result of the last read.
#[derive(Default)]
struct Known {
    connections: Vec<Loaded>,
    apps_version: i64,
}

pub(crate) struct Connections {
    database: Database,
    console: Console,
    /// The built-in providers and those of the environment.
    fixed: Providers,
    apps: PaymentApps,
    /// Locked during a read, so that an older result cannot replace a newer one.
    loaded: Mutex<Known>,
    providers: RwLock<Arc<Providers>>,
}

impl Connections {
    pub fn new(database: Database, fixed: Providers, console: Console, apps: PaymentApps) -> Connections {
        let providers = RwLock::new(Arc::new(fixed.clone()));
        Connections { database, console, fixed, apps, loaded: Mutex::default(), providers }
    }

    pub fn providers(&self) -> Arc<Providers> {
        Arc::clone(&self.providers.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns whether the provider with this name is left to the console.
    pub fn can_change(&self, name: &str) -> bool {
        self.fixed.named(name).is_none()
    }

    /// Returns whether there are external providers, and each was saved with a storefront URL that shoppers can reach.
    pub fn all_have_shop_url(&self) -> bool {
        let providers = self.providers();
        let mut urls = providers.shop_urls.values().filter_map(|url| reqwest::Url::parse(url).ok());
        !providers.shop_urls.is_empty()
            && !urls.any(|url| url.host_str().is_some_and(is_loopback))
            && KINDS.into_iter().all(|kind| self.can_change(name_of(kind)))
    }

    /// Reads the saved connections and the apps, and replaces the providers if they have changed.
    pub async fn refresh(&self, db: &Connection) -> Result<(), Error> {
        let mut known = self.loaded.lock().await;
        let (mut saved, apps_version) = repository::all(db).await?;
        if self.console.allowed == ConsoleConnections::Off {
            saved.clear();
        }
        if apps_version != known.apps_version || !saved.iter().eq(known.connections.iter().map(|it| &it.saved)) {
            let connections: Vec<_> = saved.into_iter().map(|saved| self.load(saved, &known.connections)).collect();
            let providers = self.apps.add_to(self.assemble(&connections), db).await?;
            *known = Known { connections, apps_version };
            *self.providers.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(providers);
        }
        Ok(())
    }

    fn load(&self, saved: Saved, known: &[Loaded]) -> Loaded {
        let name = name_of(saved.kind);
        // After a key rotation, this process may be unable to decrypt the settings that it already uses.
        let same = known.iter().find(|it| (it.saved.kind, it.saved.saved_at) == (saved.kind, saved.saved_at));
        let mut usable = same.and_then(|it| it.usable.clone());
        if usable.is_none() && self.can_change(name) {
            let opened = self.console.open(&saved).and_then(|variables| {
                let provider = self.console.provider(saved.kind, &variables, &self.database)?;
                Ok((provider, variables.get(SHOP_URL).unwrap_or_default().to_owned()))
            });
            match &opened {
                Ok(_) => tracing::info!(provider = name, live = saved.live, "using a connection from the console"),
                Err(error) => {
                    tracing::error!(provider = name, ?error, "cannot use a saved connection; connect it again")
                }
            }
            usable = opened.ok();
        }
        Loaded { saved, usable }
    }

    fn assemble(&self, loaded: &[Loaded]) -> Providers {
        let mut providers = self.fixed.clone();
        for Loaded { saved, usable } in loaded {
            let name = name_of(saved.kind);
            let provider: Arc<dyn PaymentProvider> = match usable {
                Some((provider, shop_url)) => {
                    providers.shop_urls.insert(name, shop_url.clone());
                    Arc::clone(provider)
                }
                None if saved.live && self.can_change(name) => Arc::new(Unreadable(name)),
                None => continue,
            };
            match saved.kind {
                _ if saved.is_retired => providers.retired.push(provider),
                ProviderKind::Stripe => providers.replace_current(provider),
                ProviderKind::PayPal => providers = providers.and(provider),
            }
        }
        // Saving refuses this combination, but a changed environment can still produce it.
        if providers.current().moves_real_money() && offers_sandbox(&providers) {
            tracing::warn!("PayPal's sandbox is not offered beside a live Stripe key");
            providers.retire(paypal::NAME);
        }
        providers
    }

    /// Reads the current state of a saved connection.
    async fn find(&self, kind: ProviderKind) -> Result<Option<Loaded>, Error> {
        self.refresh(&self.database.read().await?).await?;
        Ok(self.loaded.lock().await.connections.iter().find(|it| it.saved.kind == kind).cloned())
    }

    async fn status(&self, kind: ProviderKind) -> Result<ConnectionStatus, Error> {
        if !self.can_change(name_of(kind)) {
            return Ok(ConnectionStatus { source: ConnectionSource::Environment, ..ConnectionStatus::default() });
        }
        Ok(self.find(kind).await?.map_or_else(ConnectionStatus::default, |Loaded { saved, usable }| ConnectionStatus {
            source: ConnectionSource::Console,
            unreadable: usable.is_none(),
            disconnecting: saved.is_retired,
            saved_at: Some(saved.saved_at),
        }))
    }

    async fn poll(&self) -> Result<(), Error> {
        let db = self.database.write_autocommit().await?;
        let has_retired = self.loaded.lock().await.connections.iter().any(|it| it.saved.is_retired);
        if has_retired {
            repository::delete_finished(&db).await?;
        }
        self.refresh(&db).await
    }
}

fn offers_sandbox(providers: &Providers) -> bool {
    providers.for_method(paypal::NAME).is_some_and(|paypal| !paypal.moves_real_money())
}

/// Follows the changes of other replicas, and deletes disconnected keys, until shutdown.
pub(crate) async fn run(worker: &Worker, jobs: &Jobs) {
    jobs.every(POLL_INTERVAL, "read connections").delayed().interruptible().run(|| worker.connections.poll()).await;
}
