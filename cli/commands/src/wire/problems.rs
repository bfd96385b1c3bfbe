//! Wires the list of problems: the process's own sources, the gateway's monitor and the alerts. See ADR 67 in `docs/adr`.

mod channels;
mod disk;

use std::sync::Arc;

use admin_api::AdminClient;
use admin_api::problems::{Alerts, Channel, Kind, Monitor, ShopHealth, Source};
use database::Database;
use mail::Mailer;
use secrets::Vault;
use service::Shutdown;
use service::jobs::Jobs;
use shop_settings::{CurrentShop, OptionalShop};

use super::error::Error;
use super::secrets::{unencrypted, unreadable};
use super::settings::Settings;
use crate::service_name::ServiceName;

/// Returns the sources that a service checks for its process: the disk and the mail server.
pub fn of_process(
    settings: &Settings,
    service: ServiceName,
    database: &Database,
    mailer: &Arc<Mailer>,
) -> Result<Vec<Source>, Error> {
    let mut sources = Vec::new();
    if service == ServiceName::Users {
        // First, because a full disk can make the other checks time out.
        sources.extend(disk::source(&settings.tunables.problems)?);
    }
    if matches!(service, ServiceName::Users | ServiceName::Orders) {
        sources.push(Source::new(Kind::EmailsFailing, (mailer.clone(), database.clone()), |(mailer, db)| async move {
            Ok(mailer.problem(&db).await?)
        }));
    }
    Ok(sources)
}

/// Returns the sources of unreadable and unencrypted secrets.
pub fn of_vault(vault: Vault) -> [Source; 2] {
    [
        Source::new(Kind::SecretsUnreadable, vault.clone(), |vault| async move { unreadable(&vault).await }),
        Source::new(Kind::SecretsUnencrypted, vault, |vault| async move { unencrypted(&vault).await }),
    ]
}

/// Returns the source of failing jobs.
pub fn of_jobs(jobs: &Jobs) -> Source {
    Source::new(Kind::JobsFailing, jobs.clone(), |jobs| async move { Ok(jobs.problem()) })
}

/// Starts the alerts of the users service.
pub fn alerts(
    settings: &Settings,
    database: Database,
    mailer: Arc<Mailer>,
    shop: &CurrentShop,
    tasks: &Shutdown,
) -> Result<Arc<Alerts>, Error> {
    let email = channels::Email { mailer, shop: shop.clone() };
    start_alerts(settings, shop.clone().into(), Some(database), vec![Arc::new(email)], tasks)
}

/// Starts a gateway's monitor, and returns the list that it keeps.
pub fn monitor(
    settings: &Settings,
    shop: OptionalShop,
    client: impl Fn(ServiceName) -> AdminClient,
    jobs: Jobs,
    tasks: &Shutdown,
) -> Result<ShopHealth, Error> {
    let health = ShopHealth::default();
    let monitor = Monitor {
        services: Settings::with_database().map(|service| (service.as_str(), client(service))).collect(),
        users: client(ServiceName::Users),
        fallback: start_alerts(settings, shop, None, Vec::new(), tasks)?,
        jobs,
        health: health.clone(),
        keys: settings.keys()?,
        interval: settings.tunables.problems.interval,
    };
    tasks.spawn("problems", monitor.run(tasks.token()));
    Ok(health)
}

/// Starts alerts to `channels` and to `ALERT_URL`.
fn start_alerts(
    settings: &Settings,
    shop: OptionalShop,
    database: Option<Database>,
    mut channels: Vec<Arc<dyn Channel>>,
    tasks: &Shutdown,
) -> Result<Arc<Alerts>, Error> {
    let config = &settings.tunables.problems;
    if let Some(url) = config.url()? {
        channels.push(Arc::new(channels::Post::new(url, shop)?));
    }
    let (alerts, task) = Alerts::start(database, channels, config.interval, tasks.token());
    tasks.spawn("alerts", task);
    Ok(alerts)
}
