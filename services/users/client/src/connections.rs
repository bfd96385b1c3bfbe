//! Connections that an admin saves in the console: the mail server, and the rules that Stripe and PayPal share with
//! it. See ADR 69 in `docs/adr`.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use chrono::{DateTime, Utc};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, ConfigError, Env, Error};
use url::Url;

use crate::{Secret, UsersClient};

/// Longer than a service waits for the provider or mail server that it tests.
pub const CONNECT_TIMEOUT: Duration = Duration::from_secs(28);
/// The variable with the storefront's URL.
pub const SHOP_URL: &str = "SHOP_URL";
/// The variable with the gateway's public URL, if that is not the storefront's.
pub const BACKEND_URL: &str = "BACKEND_URL";

const MAX_CHARS: usize = 500;

/// The password check before a connection changes.
#[service::api(client = UsersClient, tag = "connections")]
pub trait ConfirmationApi: Send + Sync {
    /// Checks that the caller may change connections: an admin with the right password, which is not the demo's.
    #[post("/connections/confirm", admin, ignores_key, errors(404, 409, 429))]
    async fn confirm_admin(&self, caller: &Caller, input: Confirmation) -> Result<(), Error>;
}

/// The connection to the mail server.
#[service::api(client = UsersClient, tag = "connections")]
pub trait EmailConnectionApi: Send + Sync {
    /// The mail server's connection status (ADMIN role). The orders service polls this.
    #[get("/connections/email", admin)]
    async fn email_connection(&self, caller: &Caller) -> Result<EmailConnection, Error>;

    /// Tests a mail server, and saves it if it accepts the login and the sender (ADMIN role).
    #[put("/connections/email", admin, ignores_key, timeout = CONNECT_TIMEOUT, errors(404, 409, 429))]
    async fn connect_email(&self, caller: &Caller, input: ConnectEmail) -> Result<ConnectionStatus, Error>;

    /// Deletes the saved mail server (ADMIN role).
    #[post("/connections/email/disconnect", admin, ignores_key, errors(404, 409, 429))]
    async fn disconnect_email(&self, caller: &Caller, input: Confirmation) -> Result<ConnectionStatus, Error>;
}

/// An admin's confirmation of a change.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct Confirmation {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
}

/// The source of a connection's settings.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ConnectionSource {
    /// Nowhere.
    #[default]
    None,
    /// In the console.
    Console,
    /// In the server's environment, which takes precedence and cannot be changed through the API.
    Environment,
}

/// The state of a connection, without its values.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ConnectionStatus {
    /// The source of the connection's settings.
    pub source: ConnectionSource,
    /// Whether the saved values cannot be decrypted or used, and must be entered again.
    pub unreadable: bool,
    /// Whether the provider takes no new payments. Its key is deleted once its open payments and refunds have ended.
    pub disconnecting: bool,
    /// When the connection was saved; null unless that was in the console.
    pub saved_at: Option<DateTime<Utc>>,
}

/// `GET /connections/email`
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct EmailConnection {
    /// The connection's state.
    pub status: ConnectionStatus,
    /// False if `CONSOLE_CONNECTIONS` is `off`.
    pub editable: bool,
    /// `SHOP_URL`, if it is set.
    pub shop_url: Option<String>,
    /// `BACKEND_URL`, if it is set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backend_url: Option<String>,
    /// The encrypted settings. Only the shop's own services get them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sealed: Option<String>,
}

/// The encryption of the connection to a mail server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum MailSecurity {
    /// TLS from the start, by default on port 465.
    Tls,
    /// STARTTLS, by default on port 587.
    Starttls,
    /// STARTTLS only if the server offers it, by default on port 25. A login is then allowed only for a server on the same machine.
    None,
}

/// `PUT /connections/email`
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ConnectEmail {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// The mail server's name or IP address.
    #[schema(max_length = 500)]
    pub host: String,
    /// The mail server's port. The default depends on `security`.
    #[schema(minimum = 1, maximum = 65535)]
    pub port: Option<i32>,
    /// The encryption. If it is optional, a login is allowed only for a server on the same machine.
    pub security: MailSecurity,
    /// The user name at the mail server.
    #[schema(max_length = 500)]
    pub username: Option<String>,
    /// The password at the mail server.
    #[schema(value_type = Option<String>, format = Password, max_length = 500)]
    pub smtp_password: Option<Secret>,
    /// The sender's address, optionally after a name: `Teahouse <orders@example.com>`.
    #[schema(example = "Teahouse <orders@example.com>", max_length = 500)]
    pub sender: String,
    /// The storefront's public URL. Required unless the shop already knows it, as from `SHOP_URL`.
    #[schema(max_length = 500)]
    pub shop_url: Option<String>,
}

/// The setting `CONSOLE_CONNECTIONS`: the hosts that a saved connection may reach. Unless it is read from the
/// environment, it allows none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ConsoleConnections {
    /// Any host.
    On,
    /// Only this machine.
    Local,
    /// None. Saved connections are neither used nor changed.
    #[default]
    Off,
}

impl ConsoleConnections {
    /// Reads the setting, which is `on` if it is unset.
    pub fn from_env(env: &Env) -> Result<Self, ConfigError> {
        let choices = [("on", Self::On), ("local", Self::Local), ("off", Self::Off)];
        Ok(env.choice("CONSOLE_CONNECTIONS", &choices)?.unwrap_or(Self::On))
    }

    /// Fails with 409 if connections cannot be changed.
    pub fn check_editable(self) -> Result<(), Error> {
        if self == Self::Off {
            return Err(Error::conflict("connections_restricted", "CONSOLE_CONNECTIONS is off on this server"));
        }
        Ok(())
    }

    /// Fails with 409 unless a connection may reach `host`. It resolves no name.
    pub fn check_host(self, host: &str) -> Result<(), Error> {
        if self == Self::Local && !is_loopback(host) {
            return Err(Error::conflict("connections_restricted", "CONSOLE_CONNECTIONS allows only this machine"));
        }
        self.check_editable()
    }
}

/// Returns whether `host` is `localhost` or a loopback address.
pub fn is_loopback(host: &str) -> bool {
    host == "localhost" || host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

/// Returns the error for a change to a connection that the environment configures.
pub fn set_in_environment() -> Error {
    Error::conflict("set_in_environment", "this connection is set in the server's environment; change it there")
}

/// Checks the text of a request's field: 1 to 500 characters on one line. The error does not quote it.
pub fn checked<'a>(field: &str, text: &'a str) -> Result<&'a str, Error> {
    if text.chars().count() > MAX_CHARS {
        return Err(Error::invalid(field, "too_long", "must be at most 500 characters"));
    }
    if text.is_empty() || text.contains(char::is_control) {
        return Err(Error::invalid(field, "invalid", "must be one line of text"));
    }
    Ok(text)
}

/// The values of a connection, under the names of its environment variables, so that one parser reads both.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Variables(BTreeMap<String, Secret>);

impl Variables {
    /// Returns a value.
    pub fn get(&self, variable: &str) -> Option<&str> {
        self.0.get(variable).map(Secret::reveal)
    }

    /// Sets a value, or with `None` removes it.
    pub fn set(&mut self, variable: &str, value: Option<&str>) {
        match value {
            Some(value) => self.0.insert(variable.to_owned(), Secret::new(value)),
            None => self.0.remove(variable),
        };
    }

    /// Sets the storefront's URL from the environment or a request, or else keeps it.
    ///
    /// Errors: 422 if the URL is invalid or missing, or if the two differ.
    pub fn set_shop_url(&mut self, environment: &Variables, requested: Option<&str>) -> Result<(), Error> {
        let requested = requested.map(|url| checked("shop_url", url.trim().trim_end_matches('/'))).transpose()?;
        let invalid = |message: &'static str| Error::invalid("shop_url", "invalid", message);
        match (environment.get(SHOP_URL), requested) {
            (Some(fixed), Some(url)) if fixed != url => {
                return Err(invalid("must be omitted, because SHOP_URL is set"));
            }
            (Some(fixed), _) => self.set(SHOP_URL, Some(fixed)),
            (None, Some(url)) => {
                let url = Url::parse(url).ok().filter(|url| {
                    let is_bare = !url.authority().contains('@') && url.query().or(url.fragment()).is_none();
                    is_bare && matches!(url.scheme(), "http" | "https")
                });
                let url = url.ok_or_else(|| invalid("must be a URL such as https://shop.example.com"))?;
                self.set(SHOP_URL, Some(url.as_str().trim_end_matches('/')));
            }
            (None, None) if self.get(SHOP_URL).is_some() => {}
            (None, None) => return Err(Error::invalid("shop_url", "required", "is required unless SHOP_URL is set")),
        }
        Ok(())
    }

    /// Returns these values as an environment, in which those of `environment` take precedence.
    pub fn under(&self, environment: &Variables) -> Env {
        Env::map(self.0.iter().chain(&environment.0).map(|(name, value)| (name.as_str(), value.reveal())))
    }
}

/// Converts a parser's error to one about a request's field. `fields` pairs each variable with its field.
pub fn field_error(error: &ConfigError, fields: &[(&str, &str)]) -> Option<Error> {
    let field = |variable: &str| fields.iter().find(|(name, _)| *name == variable).map(|(_, field)| *field);
    Some(match error {
        ConfigError::Missing { variable, .. } => Error::invalid(field(variable)?, "required", "is required"),
        ConfigError::Invalid { variable, expected, .. } | ConfigError::InvalidSecret { variable, expected } => {
            Error::invalid(field(variable)?, "invalid", format!("must be {expected}"))
        }
    })
}
