//! Login with an OpenID Connect provider. See ADR 89 in `docs/adr`.

use chrono::{DateTime, Utc};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::connections::{CONNECT_TIMEOUT, Confirmation, ConnectionStatus};
use crate::{LoginAnswer, Secret, UsersClient};

/// Login with the shop's OpenID Connect provider, and the connection to it.
#[service::api(client = UsersClient, tag = "provider-login")]
pub trait ProviderLoginApi: Send + Sync {
    /// Reports whether the shop offers login with a provider.
    #[get("/provider-login", anonymous)]
    async fn provider_offer(&self, caller: &Caller) -> Result<ProviderOffer, Error>;

    /// Begins a login, and returns the provider's URL. Stores nothing.
    #[post("/provider-login/begin", anonymous, ignores_key, timeout = CONNECT_TIMEOUT, errors(409))]
    async fn begin_provider_login(&self, caller: &Caller, input: BeginProviderLogin) -> Result<ProviderLogin, Error>;

    /// Completes a login with the provider's response. A verified address without an account gets a customer account.
    #[post("/provider-login/complete", anonymous, ignores_key, timeout = CONNECT_TIMEOUT, errors(409, 429))]
    async fn complete_provider_login(
        &self,
        caller: &Caller,
        input: CompleteProviderLogin,
    ) -> Result<ProviderLoginResult, Error>;

    /// Reports whether the caller's account has a password.
    #[get("/password/status", signed_in, tag = "users", errors(404))]
    async fn password_status(&self, caller: &Caller) -> Result<PasswordStatus, Error>;

    /// The connection to the login provider, without its secret (ADMIN role).
    #[get("/connections/login", admin, tag = "connections")]
    async fn login_connection(&self, caller: &Caller) -> Result<LoginConnection, Error>;

    /// Tests a login provider, and saves it unless it rejects the client (ADMIN role).
    #[put("/connections/login", admin, ignores_key, tag = "connections", timeout = CONNECT_TIMEOUT, errors(404, 409, 429))]
    async fn connect_login(&self, caller: &Caller, input: ConnectLogin) -> Result<ConnectionStatus, Error>;

    /// Deletes the saved login provider (ADMIN role). Accounts, their identities and their sessions stay.
    #[post("/connections/login/disconnect", admin, ignores_key, tag = "connections", errors(404, 409, 429))]
    async fn disconnect_login(&self, caller: &Caller, input: Confirmation) -> Result<ConnectionStatus, Error>;
}

/// `GET /provider-login`
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct ProviderOffer {
    /// The provider's name, for the login button; null if none is connected.
    pub name: Option<String>,
}

/// `POST /provider-login/begin`
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct BeginProviderLogin {
    /// The redirect URI: `/login` at the shop's URL (the default) or at the server's BACKEND_URL. Any other URL is
    /// rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub redirect_uri: Option<String>,
}

/// A login that has begun.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct ProviderLogin {
    /// The provider's page, to which the browser goes next.
    pub url: String,
    /// A secret that only this browser may keep. It completes the login within 15 minutes.
    pub attempt: Secret,
}

/// `POST /provider-login/complete`
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CompleteProviderLogin {
    /// The latest `attempt` of this login: from its start, or from the response that asked for a password or a TOTP code.
    #[schema(value_type = String, format = Password, max_length = 8000)]
    #[graphql(secret)]
    pub attempt: Secret,
    /// The parameter `state` of the URL to which the provider sent the browser.
    #[schema(value_type = String, format = Password, max_length = 8000)]
    pub state: Secret,
    /// The parameter `code` of that URL.
    #[schema(value_type = String, format = Password, max_length = 8000)]
    #[graphql(secret)]
    pub code: Secret,
    /// A TOTP or recovery code, after a response without a session.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 64)]
    pub totp_code: Option<Secret>,
    /// The account's password, after a response that asked for it. Repeat it with a TOTP code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 8000)]
    #[graphql(secret)]
    pub password: Option<Secret>,
}

/// Response to [`CompleteProviderLogin`]. It has a session or an attempt.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct ProviderLoginResult {
    /// The new session.
    pub session: Option<LoginAnswer>,
    /// Repeat the request with this `attempt`, and with a `password` or else a `totp_code`.
    pub attempt: Option<Secret>,
    /// True if the provider's word is not enough to link the account, so that its password is needed once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_password: bool,
}

impl ProviderLoginResult {
    /// Returns the error that names what a result without a session lacks.
    pub fn missing(&self) -> Error {
        match self.needs_password {
            true => Error::unprocessable("password_required", "enter this account's password once, to link it"),
            false => crate::totp::code_required(),
        }
    }
}

/// `GET /password/status`
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
pub struct PasswordStatus {
    /// False for a guest, and for an account that logs in only with a provider.
    pub has_password: bool,
}

/// A provider's user who can log in to an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Identity {
    /// The provider's issuer URL.
    pub issuer: String,
    /// The user's id at the provider.
    pub subject: String,
    /// The time of the first login.
    pub linked_at: DateTime<Utc>,
    /// The time of the latest login.
    pub last_login_at: DateTime<Utc>,
}

/// The connection to the OpenID Connect provider.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct LoginConnection {
    /// The connection's state.
    pub status: ConnectionStatus,
    /// The provider's name on the login button; null if none is connected.
    pub name: Option<String>,
    /// The provider's issuer URL; null if none is connected.
    pub issuer: Option<String>,
    /// The shop's client id at the provider; null if none is connected.
    pub client_id: Option<String>,
    /// The redirect URIs that the provider must allow. The first is the storefront's, if its URL is known.
    pub redirect_uris: Vec<String>,
}

/// `PUT /connections/login`
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ConnectLogin {
    /// The caller's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// The provider's name on the login button, at most 40 characters.
    #[schema(example = "Google", min_length = 1, max_length = 40)]
    pub name: String,
    /// The provider's issuer URL, such as `https://accounts.google.com`. It must use HTTPS, unless it is on the shop's
    /// machine.
    #[schema(example = "https://accounts.google.com", max_length = 500)]
    pub issuer: String,
    /// The shop's client id at the provider.
    #[schema(max_length = 500)]
    pub client_id: String,
    /// The client's secret. Omit it to keep the saved one, if the issuer and the client id stay the same.
    #[schema(value_type = Option<String>, format = Password, max_length = 500)]
    pub client_secret: Option<Secret>,
    /// The storefront's public URL. Required unless it is already saved, or `SHOP_URL` is set.
    #[schema(max_length = 500)]
    pub shop_url: Option<String>,
}
