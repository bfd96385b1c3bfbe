//! Wires the list of problems: each service's sources, the gateway's monitor and the alerts. See ADR 67 in `docs/adr`.

mod channels;
mod config;
mod disk;

use std::sync::Arc;

pub use config::ProblemsConfig;
use database::Database;
use mail::Mailer;
use operations::OperationsClient;
use operations::problems::{Alerts, Channel, Kind, Monitor, ShopHealth, Source};
use orders::accounting::distance_sales::DistanceSales;
use secrets::Vault;
use service::Shutdown;
use service::jobs::Jobs;
use webhooks::Webhooks;

use super::{Error, Settings};
use crate::service_name::ServiceName;

/// Returns the sources of a service's own problems, apart from [`of_webhooks`] and [`of_jobs`].
pub fn sources(
    settings: &Settings,
    service: ServiceName,
    database: &Database,
    mailer: &Arc<Mailer>,
    vault: Option<Vault>,
) -> Result<Vec<Source>, Error> {
    let db = || database.clone();
    let emails = Source::new(Kind::EmailsFailing, (mailer.clone(), db()), |(mailer, db)| async move {
        Ok(mailer.problem(&db).await?)
    });
    let failing_apps = Source::new(Kind::AppsFailing, db(), apps::call_log::problem);
    let mut sources = Vec::new();
    match service {
        ServiceName::Users => {
            // First, because a full disk can make the other checks time out.
            sources.extend(disk::source(&settings.tunables.problems)?);
            sources.extend([
                emails,
                Source::new(Kind::BackupFailed, db(), |db| async move { Ok(users::backups::failed(&db).await?) }),
                Source::new(Kind::BackupFailed, settings.recovery.clone(), |recovery| async move {
                    Ok(recovery.get().and_then(|status| status.problem(chrono::Utc::now())))
                }),
                Source::new(Kind::BackupFailed, settings.saved_bucket.clone(), |saved| async move {
                    Ok(saved.borrow().clone().and_then(Result::err))
                }),
                Source::new(Kind::BackupOverdue, db(), |db| async move { Ok(users::backups::overdue(&db).await?) }),
                Source::new(Kind::BackupsOff, db(), |db| async move { Ok(users::backups::off(&db).await?) }),
            ]);
        }
        ServiceName::Orders => sources.extend([
            emails,
            Source::new(Kind::OrdersStuck, db(), orders::checkout::monitoring::problems::stuck),
            Source::new(Kind::CheckoutsFailing, db(), orders::checkout::monitoring::problems::stalled),
        ]),
        ServiceName::Payments => sources.extend([
            failing_apps,
            Source::new(Kind::PaymentActionNeeded, db(), |db| async move { Ok(payments::action_needed(&db).await?) }),
            Source::new(Kind::PaymentKeyRefused, db(), |db| async move { Ok(payments::refused_key(&db).await?) }),
            Source::new(Kind::CheckoutsFailing, db(), |db| async move { Ok(payments::stalled_charges(&db).await?) }),
        ]),
        ServiceName::Products => sources.push(Source::new(Kind::ImagesUnavailable, db(), |db| async move {
            products::image_store::problem(&db).await
        })),
        ServiceName::Cart => sources.push(failing_apps),
        ServiceName::Analytics | ServiceName::Gateway => {}
    }
    if let Some(vault) = vault {
        sources.extend([
            Source::new(Kind::SecretsUnreadable, vault.clone(), |vault| async move {
                super::secrets::unreadable(&vault).await
            }),
            Source::new(
                Kind::SecretsUnencrypted,
                vault,
                |vault| async move { super::secrets::unencrypted(&vault).await },
            ),
        ]);
    }
    Ok(sources)
}

/// Returns the source of failing webhooks.
pub fn of_webhooks(webhooks: Arc<Webhooks>) -> Source {
    Source::new(Kind::WebhooksFailing, webhooks, |webhooks| async move { webhooks.failing().await })
}

/// Returns the source of a live shop without a payment method.
pub fn of_payment_methods(payments: Arc<payments::Payments>) -> Source {
    Source::new(Kind::NoPaymentMethod, payments, |payments| async move { Ok(payments::missing_method(&payments)) })
}

/// Returns the source of changes to apps that the cart service has missed.
pub fn of_app_registry(registry: Arc<payments::AppRegistry>) -> Source {
    Source::new(Kind::AppsFailing, registry, payments::AppRegistry::problem)
}

/// Returns the source of refused VAT ID checks.
pub fn of_vies(carts: Arc<cart::Carts>) -> Source {
    Source::new(Kind::VatChecksRefused, carts, |carts| async move { Ok(carts.pricing.vies_refusal()) })
}

/// Returns the sources that watch the threshold for home VAT rates.
pub fn of_distance_sales(orders: Arc<orders::Orders>) -> [Source; 2] {
    let sales = DistanceSales::new(orders);
    [
        Source::new(Kind::VatThresholdPassed, sales.clone(), DistanceSales::passed),
        Source::new(Kind::VatThresholdNear, sales, DistanceSales::near),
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
    tasks: &Shutdown,
) -> Result<Arc<Alerts>, Error> {
    let email = channels::Email { mailer, shop: settings.tunables.shop.clone() };
    start_alerts(settings, Some(database), vec![Arc::new(email)], tasks)
}

/// Starts a gateway's monitor, and returns the list that it keeps.
pub fn monitor(
    settings: &Settings,
    client: impl Fn(ServiceName) -> OperationsClient,
    jobs: Jobs,
    tasks: &Shutdown,
) -> Result<ShopHealth, Error> {
    let health = ShopHealth::default();
    let monitor = Monitor {
        services: Settings::with_database().map(|service| (service.as_str(), client(service))).collect(),
        users: client(ServiceName::Users),
        fallback: start_alerts(settings, None, Vec::new(), tasks)?,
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
    database: Option<Database>,
    mut channels: Vec<Arc<dyn Channel>>,
    tasks: &Shutdown,
) -> Result<Arc<Alerts>, Error> {
    let config = &settings.tunables.problems;
    if let Some(url) = config.url()? {
        channels.push(Arc::new(channels::Post::new(url, settings.tunables.shop.clone())?));
    }
    let (alerts, task) = Alerts::start(database, channels, config.interval, tasks.token());
    tasks.spawn("alerts", task);
    Ok(alerts)
}
