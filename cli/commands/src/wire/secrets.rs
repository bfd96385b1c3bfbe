//! The stored secrets of the services.

use database::Database;
use secrets::{Keyring, Vault};
use users_client::connections::ConsoleConnections;

use super::error::Error;
use super::open::few;
use super::settings::Settings;
use super::webhook_owners::shop_of_process;
use super::{names, schemas};
use crate::service_name::ServiceName;

/// Most secrets that a problem names.
const MAX_NAMED: usize = 5;

/// Returns the secrets of a service, if it stores any.
pub(super) async fn vault(
    settings: &Settings,
    service: ServiceName,
    database: Database,
    keyring: Keyring,
) -> Result<Option<Vault>, Error> {
    // A saved connection that the environment overrides is not missed.
    Ok(match service {
        ServiceName::Users => {
            let applied = [
                ("email", settings.mail_console()?.applies()),
                (users::connections::bucket::NAME, settings.bucket_console()?.applies()),
            ];
            let unused = applied.into_iter().filter_map(|(name, applies)| (!applies).then_some(name));
            Some(Vault::new(database, keyring, users::SECRETS).with_unused(unused.collect()))
        }
        ServiceName::Payments => {
            let is_off = settings.payments_console()?.allowed == ConsoleConnections::Off;
            let overridden = [("stripe", settings.stripe()?.is_some()), ("paypal", settings.paypal()?.is_some())];
            let unused = overridden.into_iter().filter_map(|(name, is_set)| (is_off || is_set).then_some(name));
            Some(Vault::new(database, keyring, payments::SECRETS).with_unused(unused.collect()))
        }
        ServiceName::Analytics => Some(webhooks::vault(database, keyring, shop_of_process(settings).await?)),
        ServiceName::Cart => {
            Some(Vault::new(database, keyring, &[apps::SECRET, apps::PREVIOUS_SECRET, apps::OLDER_SECRETS]))
        }
        ServiceName::Products | ServiceName::Orders | ServiceName::Gateway => None,
    })
}

/// Opens the secrets of every service that stores any, each with its database.
pub async fn vaults(settings: &Settings, keyring: &Keyring) -> Result<Vec<(Vault, Database)>, Error> {
    let mut vaults = Vec::new();
    for service in [ServiceName::Users, ServiceName::Cart, ServiceName::Payments, ServiceName::Analytics] {
        let database = Database::connect(&names::login(settings, service).await?, &few())?;
        schemas::check(&database, service).await?;
        vaults.extend(vault(settings, service, database.clone(), keyring.clone()).await?.zip(Some(database)));
    }
    Ok(vaults)
}

/// Names the secrets that no key decrypts, for the list of problems.
pub(super) async fn unreadable(vault: &Vault) -> Result<Option<String>, service::Error> {
    let lost = vault.survey().await?.lost;
    let labels: Vec<&str> = lost.iter().take(MAX_NAMED).map(|(label, _)| label.as_str()).collect();
    let rest = if lost.len() > MAX_NAMED { "; `prost secrets status` lists the others" } else { "" };
    Ok((!lost.is_empty()).then(|| labels.join("; ") + rest))
}

/// Counts the secrets that are not encrypted, for the list of problems.
pub(super) async fn unencrypted(vault: &Vault) -> Result<Option<String>, service::Error> {
    let count = vault.survey().await?.plain;
    Ok((count > 0).then(|| format!("Unencrypted secrets: {count}")))
}
