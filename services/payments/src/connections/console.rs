//! Turns saved settings into providers. Every use of them passes the check of `CONSOLE_CONNECTIONS` here.

use std::sync::Arc;

use database::Database;
use payments_client::connections::ProviderKind;
use secrets::{Column, Format, Keyring};
use service::{ConfigError, Error};
use users_client::connections::{ConsoleConnections, Variables, field_error};

use super::name_of;
use super::repository::{self, Saved};
use crate::paypal::settings::{CLIENT_ID, CLIENT_SECRET, WEBHOOK_ID};
use crate::stripe::settings::{SECRET_KEY, WEBHOOK_SECRET};
use crate::{PayPal, PayPalConfig, PaymentProvider, Stripe, StripeConfig};

const SEALED: Column = Column {
    table: "connections",
    name: "sealed",
    id: "name",
    format: Format::Text,
    may_be_plain: false,
    label: "CASE name WHEN 'stripe' THEN 'Stripe' ELSE 'PayPal' END",
    remedy: "Connect it again under Settings > Payments.",
};

/// The service's columns of secrets.
pub const SECRETS: &[Column] = &[SEALED, apps::SECRET, apps::PREVIOUS_SECRET, apps::OLDER_SECRETS];

/// The request field of each variable that an admin types.
pub(super) const FIELDS: [(&str, &str); 5] = [
    (SECRET_KEY, "secret_key"),
    (WEBHOOK_SECRET, "webhook_secret"),
    (CLIENT_ID, "client_id"),
    (CLIENT_SECRET, "client_secret"),
    (WEBHOOK_ID, "webhook_id"),
];

/// The settings of a process for connections that are saved in the console. The default allows none.
#[derive(Debug, Clone, Default)]
pub struct Console {
    /// The hosts that they may reach.
    pub allowed: ConsoleConnections,
    /// The keys of stored secrets.
    pub keyring: Keyring,
    /// `SHOP_URL` and the providers' base URLs, as far as they are set.
    pub environment: Variables,
}

impl Console {
    /// Reads the saved settings of Stripe, if there are any.
    pub async fn saved_stripe(&self, database: &Database) -> Result<Option<StripeConfig>, Error> {
        self.read(database, ProviderKind::Stripe).await?.map(|saved| self.stripe(&saved)).transpose()
    }

    /// Reads the saved settings of PayPal, if there are any.
    pub async fn saved_paypal(&self, database: &Database) -> Result<Option<PayPalConfig>, Error> {
        self.read(database, ProviderKind::PayPal).await?.map(|saved| self.paypal(&saved)).transpose()
    }

    async fn read(&self, database: &Database, kind: ProviderKind) -> Result<Option<Variables>, Error> {
        let (all, _) = repository::all(&database.read().await?).await?;
        all.iter().find(|saved| saved.kind == kind).map(|saved| self.open(saved)).transpose()
    }

    pub(super) fn seal(&self, kind: ProviderKind, variables: &Variables) -> Result<String, Error> {
        self.keyring.seal(&SEALED, name_of(kind), &serde_json::to_vec(variables).map_err(Error::internal)?)
    }

    pub(super) fn open(&self, saved: &Saved) -> Result<Variables, Error> {
        let opened = self.keyring.open(&SEALED, name_of(saved.kind), saved.sealed.as_bytes());
        let json = opened.map_err(|error| failed(saved.kind, &error))?;
        json::from_slice(&json).map_err(|_| failed(saved.kind, &secrets::Unreadable))
    }

    pub(super) fn provider(
        &self,
        kind: ProviderKind,
        variables: &Variables,
        database: &Database,
    ) -> Result<Arc<dyn PaymentProvider>, Error> {
        let database = database.clone();
        Ok(match kind {
            ProviderKind::Stripe => Arc::new(Stripe::new(&self.stripe(variables)?, database).map_err(Error::internal)?),
            ProviderKind::PayPal => Arc::new(PayPal::new(&self.paypal(variables)?, database).map_err(Error::internal)?),
        })
    }

    fn stripe(&self, variables: &Variables) -> Result<StripeConfig, Error> {
        let parsed = StripeConfig::from_env(&variables.under(&self.environment));
        let config = required(ProviderKind::Stripe, "secret_key", parsed)?;
        self.allowed.check_host(config.api_base.host_str().unwrap_or_default())?;
        Ok(config)
    }

    fn paypal(&self, variables: &Variables) -> Result<PayPalConfig, Error> {
        let parsed = PayPalConfig::from_env(&variables.under(&self.environment));
        let config = required(ProviderKind::PayPal, "client_id", parsed)?;
        self.allowed.check_host(config.api_base.host_str().unwrap_or_default())?;
        Ok(config)
    }
}

fn required<T>(kind: ProviderKind, field: &str, parsed: Result<Option<T>, ConfigError>) -> Result<T, Error> {
    let config = parsed.map_err(|error| field_error(&error, &FIELDS).unwrap_or_else(|| failed(kind, &error)))?;
    config.ok_or_else(|| Error::invalid(field, "required", "is required"))
}

/// Returns the error for settings that do not work.
pub(super) fn failed(kind: ProviderKind, cause: &dyn std::error::Error) -> Error {
    match kind {
        ProviderKind::Stripe => Error::conflict("stripe_connection_failed", cause.to_string()),
        ProviderKind::PayPal => Error::conflict("paypal_connection_failed", cause.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_setting_on_yields_settings_for_the_real_providers() {
        let mut saved = Variables::default();
        for variable in [SECRET_KEY, CLIENT_ID, CLIENT_SECRET] {
            saved.set(variable, Some("sk_test_example"));
        }
        for allowed in [ConsoleConnections::On, ConsoleConnections::Local, ConsoleConnections::default()] {
            let console = Console { allowed, ..Console::default() };
            let expected = (allowed != ConsoleConnections::On).then_some("connections_restricted");
            for error in [console.stripe(&saved).err(), console.paypal(&saved).err()] {
                assert_eq!(error.as_ref().map(|error| &*error.code), expected);
            }
        }
    }
}
