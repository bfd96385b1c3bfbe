//! A stored app, and its secrets.

use chrono::{DateTime, SubsecRound, TimeDelta, Utc};
use domain::{AppId, payment_method};
use secrets::{Column, Format, Keyring, Replaced};
use serde::{Deserialize, Serialize};
use service::{Error, Token, signature};

use crate::capability::Capability;

/// The signing secrets.
pub const SECRET: Column = Column {
    table: "apps",
    name: "secret",
    id: "id",
    format: Format::Text,
    may_be_plain: false,
    label: "format('The secret of the app %s (%s service)', name, current_schema)",
    remedy: "Rotate it in the console, and give the app the new one. Its calls fail until then.",
};
/// The secrets that were replaced last.
pub const PREVIOUS_SECRET: Column = Column { name: "previous_secret", label: "NULL", ..SECRET };
/// The lists of the secrets before those.
pub const OLDER_SECRETS: Column = Column { name: "older_secrets", ..PREVIOUS_SECRET };

const ROTATION_OVERLAP: TimeDelta = TimeDelta::hours(24);

/// A row of `apps`. Its secrets are encrypted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct App {
    /// App id.
    pub id: AppId,
    /// The name, which shoppers see if it is a payment method.
    pub name: String,
    /// The URL that requests are posted to; empty once deleted.
    pub url: String,
    /// The requests that it handles.
    pub capabilities: Vec<Capability>,
    /// Whether new purchases use it; false once deleted.
    pub enabled: bool,
    /// Whether this is a tombstone, which only names earlier payments.
    pub deleted: bool,
    /// Whether its payments are tests.
    pub test_mode: bool,
    /// Whether a checkout continues if `checkout.validate` fails, and keeps the shop's methods if `shipping.rates` does.
    pub allow_on_failure: bool,
    /// Whether `shipping.rates` may hide the shop's methods.
    #[serde(default)]
    pub hides_methods: bool,
    /// Rises with each change.
    pub version: i32,
    /// When it was created.
    pub created_at: DateTime<Utc>,
    pub(crate) secret: Option<String>,
    pub(crate) previous_secret: Option<String>,
    pub(crate) previous_secret_expires_at: Option<DateTime<Utc>>,
    pub(crate) older_secrets: Option<String>,
}

impl App {
    /// Returns an enabled app in test mode, and its secret.
    pub fn new(name: &str, url: &str, capabilities: &[Capability], keyring: &Keyring) -> Result<(App, Token), Error> {
        let mut app = App {
            id: AppId::new(),
            name: name.to_owned(),
            url: url.to_owned(),
            capabilities: capabilities.to_vec(),
            enabled: true,
            deleted: false,
            test_mode: true,
            allow_on_failure: false,
            hides_methods: false,
            version: 1,
            created_at: Utc::now().trunc_subsecs(6),
            secret: None,
            previous_secret: None,
            previous_secret_expires_at: None,
            older_secrets: None,
        };
        let secret = app.rotate_secret(keyring)?;
        Ok((app, secret))
    }

    /// Returns whether the app is enabled and has this capability.
    pub fn offers(&self, capability: Capability) -> bool {
        self.enabled && self.capabilities.contains(&capability)
    }

    /// Returns the payment method that selects this app, which is also its name as a provider.
    pub fn payment_method(&self) -> String {
        payment_method::of_app(self.id)
    }

    /// Replaces the secret, and returns the new one. Each replaced one also signs for 24 hours.
    pub fn rotate_secret(&mut self, keyring: &Keyring) -> Result<Token, Error> {
        let (id, secret) = (self.id.to_string(), signature::new_secret());
        let sealed = keyring.seal(&SECRET, &id, secret.reveal().as_bytes())?;
        self.older_secrets = self.replaced(&id).next_older(keyring, Utc::now().timestamp())?;
        self.previous_secret = self.secret.replace(sealed);
        self.previous_secret_expires_at = self.previous_secret.is_some().then(|| Utc::now() + ROTATION_OVERLAP);
        Ok(secret)
    }

    /// Turns the app into its tombstone.
    pub fn delete(&mut self) {
        (self.enabled, self.deleted) = (false, true);
        (self.secret, self.previous_secret, self.previous_secret_expires_at) = (None, None, None);
        self.older_secrets = None;
        self.url.clear();
    }

    /// Returns the secrets that sign at this time, the newest first; none if that one cannot be decrypted.
    pub fn secrets(&self, keyring: &Keyring, now: DateTime<Utc>) -> Vec<Token> {
        let id = self.id.to_string();
        let current = self.secret.as_ref().and_then(|sealed| keyring.open_text(&SECRET, &id, sealed).ok());
        let Some(current) = current else { return Vec::new() };
        [Token::new(current)].into_iter().chain(self.replaced(&id).signing(keyring, now.timestamp())).collect()
    }

    fn replaced<'a>(&'a self, row: &'a str) -> Replaced<'a> {
        let previous = self.previous_secret.as_deref().zip(self.previous_secret_expires_at.map(|at| at.timestamp()));
        Replaced { column: &SECRET, row, previous, older: self.older_secrets.as_deref() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_replaced_secret_signs_for_its_own_day() {
        let keyring = Keyring::of_jwt_secret("key");
        let (mut app, first) = App::new("Rates", "https://app.test", &[], &keyring).unwrap();
        let second = app.rotate_secret(&keyring).unwrap();
        app.previous_secret_expires_at = Some(Utc::now() + TimeDelta::hours(1));
        let third = app.rotate_secret(&keyring).unwrap();
        let after = |app: &App, hours| app.secrets(&keyring, Utc::now() + TimeDelta::hours(hours));
        assert_eq!(after(&app, 0), [third.clone(), second.clone(), first.clone()]);
        assert_eq!(after(&app, 2), [third.clone(), second]);
        assert_eq!(after(&app, 25), [third]);
        assert!(app.secrets(&Keyring::of_jwt_secret("other"), Utc::now()).is_empty());

        for _ in 0..30 {
            app.rotate_secret(&keyring).unwrap();
        }
        assert_eq!(after(&app, 0)[19..], [first]);
    }
}
