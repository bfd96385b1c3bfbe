//! Implementation of [`ProviderLoginApi`].

use std::sync::Arc;

use chrono::Utc;
use service::{Caller, Error, async_methods};
use users_client::Secret;
use users_client::connections::{Confirmation, ConnectionSource, ConnectionStatus, checked};
use users_client::openid::{
    BeginProviderLogin, CompleteProviderLogin, ConnectLogin, LoginConnection, PasswordStatus, ProviderLogin,
    ProviderLoginApi, ProviderLoginResult, ProviderOffer,
};

use super::attempt::LoginAttempt;
use super::id_token::{self, Expected};
use super::provider::{Provider, accept, send};
use super::settings::{Settings, redirect_uris};
use super::{Person, changed, failed};
use crate::connections::handlers::{REMOVE, SAVE, record};
use crate::connections::{Connections, Console, SEALED, Saved, repository as saved};
use crate::handlers::not_found;
use crate::model::Attempt;
use crate::repository::Limit;
use crate::sessions::too_many_failures;
use crate::{Users, repository, totp};

/// The key of the provider's row in `connections`.
const NAME: &str = "login";
const MAX_INPUT_CHARS: usize = 8000;
/// Far above the limit for passwords, because all accounts of a network share it.
const MAX_REJECTED_CODES: u32 = 200;

/// Implements login with a provider, and the connection to it.
pub struct ProviderLogins {
    users: Arc<Users>,
    connections: Arc<Connections>,
    provider: Provider,
}

impl ProviderLogins {
    /// Creates the feature. It reads the saved provider at each use, so a change applies to all replicas at once.
    pub fn new(users: Arc<Users>, connections: Arc<Connections>) -> Arc<ProviderLogins> {
        let provider = Provider::new(users.config.provider_hosts, connections.console().allowed);
        Arc::new(ProviderLogins { users, connections, provider })
    }

    fn console(&self) -> &Console {
        self.connections.console()
    }

    async fn saved(&self) -> Result<Option<Saved>, Error> {
        if self.console().allowed.check_editable().is_err() {
            return Ok(None);
        }
        Ok(saved::find(&self.users.database.read().await?, NAME).await?)
    }

    /// `None` if the settings are unreadable, which the console and the check of secrets report.
    fn decrypt(&self, saved: &Saved) -> Option<Settings> {
        json::from_slice(&self.console().keyring.open(&SEALED, NAME, saved.sealed.as_bytes()).ok()?).ok()
    }

    async fn settings(&self) -> Result<Option<Settings>, Error> {
        Ok(self.saved().await?.and_then(|saved| self.decrypt(&saved)))
    }

    async fn connected(&self) -> Result<Settings, Error> {
        let missing = || Error::conflict("no_login_provider", "this shop has no login provider");
        self.settings().await?.ok_or_else(missing)
    }

    /// Exchanges a code for the provider's user. Rejected codes count against the caller's network, since anybody can
    /// make them up, and each costs the provider a request.
    async fn identify(
        &self,
        caller: &Caller,
        settings: &Settings,
        attempt: &LoginAttempt,
        code: &Secret,
    ) -> Result<Person, Error> {
        let (database, counter) = (&self.users.database, Attempt::new("provider logins", caller.address));
        let limit = Limit { failures: MAX_REJECTED_CODES, ..self.users.limit() };
        let blocked = repository::is_blocked(&database.read().await?, &counter, limit).await?;
        if let Some(after) = blocked {
            return Err(too_many_failures(after));
        }
        let (provider, keys, Settings { issuer, client_id, .. }) = (&self.provider, &self.users.keys, settings);
        let endpoints = provider.endpoints(issuer).await.map_err(failed)?;
        let request =
            provider.token_request(&endpoints, settings, code.reveal(), &attempt.redirect_uri, &attempt.verifier(keys));
        let (status, body) = send("token endpoint", request.map_err(failed)?).await.map_err(failed)?;
        // Providers reject a code with 400, 401, 403 or even 200.
        if !body["id_token"].is_string() && !status.is_server_error() && body["error"] != "invalid_client" {
            database
                .write_statement(move |db| Box::pin(async move { repository::fail(db, &counter, limit).await }))
                .await?;
        }
        let tokens = accept("token endpoint", (status, body)).map_err(failed)?;
        let token = tokens["id_token"].as_str().ok_or_else(|| failed("the provider has sent no ID token"))?;
        let jwks = provider.keys(&endpoints).await.map_err(failed)?;
        let expected = Expected { issuer, client_id, nonce: &attempt.nonce(keys), now_s: Utc::now().timestamp() };
        let claims = id_token::verify(token, &jwks, &expected)?;
        match endpoints.userinfo.zip(tokens["access_token"].as_str()).filter(|_| id_token::lacks_email(&claims)) {
            Some((url, access_token)) => {
                id_token::person(issuer, &claims, &provider.userinfo(&url, access_token).await.map_err(failed)?)
            }
            None => id_token::person(issuer, &claims, &claims),
        }
    }
}

#[async_methods]
impl ProviderLoginApi for ProviderLogins {
    async fn provider_offer(&self, _caller: &Caller) -> Result<ProviderOffer, Error> {
        Ok(ProviderOffer { name: self.settings().await?.map(|settings| settings.name) })
    }

    async fn begin_provider_login(&self, _caller: &Caller, input: BeginProviderLogin) -> Result<ProviderLogin, Error> {
        let wanted = input.redirect_uri.as_deref().map(|uri| checked("redirect_uri", uri)).transpose()?;
        let (settings, keys) = (self.connected().await?, &self.users.keys);
        let allowed = redirect_uris(Some(&settings), &self.console().environment);
        let Some(redirect_uri) = allowed.iter().find(|uri| wanted.is_none_or(|wanted| wanted == uri.as_str())) else {
            return Err(Error::invalid("redirect_uri", "invalid", format!("must be {}", allowed.join(" or "))));
        };
        let attempt = LoginAttempt::new(redirect_uri.clone(), Utc::now());
        let mut url = self.provider.endpoints(&settings.issuer).await.map_err(failed)?.authorization;
        url.query_pairs_mut()
            .append_pair("response_type", "code")
            .append_pair("scope", "openid email")
            .append_pair("client_id", &settings.client_id)
            .append_pair("redirect_uri", redirect_uri)
            .append_pair("state", &attempt.state(keys))
            .append_pair("nonce", &attempt.nonce(keys))
            .append_pair("code_challenge", &attempt.challenge(keys))
            .append_pair("code_challenge_method", "S256");
        Ok(ProviderLogin { url: url.into(), attempt: attempt.sign(keys, &settings)? })
    }

    async fn complete_provider_login(
        &self,
        caller: &Caller,
        input: CompleteProviderLogin,
    ) -> Result<ProviderLoginResult, Error> {
        totp::check_code_length(input.totp_code.as_ref())?;
        let texts = [("attempt", &input.attempt), ("state", &input.state), ("code", &input.code)];
        for (field, text) in texts.into_iter().chain(input.password.as_ref().map(|it| ("password", it))) {
            if text.reveal().chars().count() > MAX_INPUT_CHARS {
                return Err(Error::invalid(field, "too_long", "must be at most 8,000 characters"));
            }
        }
        let (settings, users) = (self.connected().await?, &self.users);
        let mut attempt = LoginAttempt::resume(&users.keys, &settings, &input.attempt, &input.state, Utc::now())?;
        let is_second_step = attempt.person.is_some();
        let person = match attempt.person.take() {
            Some(person) => person,
            None => self.identify(caller, &settings, &attempt, &input.code).await.inspect_err(|error| {
                tracing::warn!(reason = %error.message, "a login with the provider failed");
            })?,
        };
        let found = users.account_of_person(&person).await?;
        let needs_code = found.as_ref().is_some_and(|user| user.two_factor_enabled);
        let to_prove = match &found {
            Some(user) => users.needs_password(&person, user).await?.then_some(user.id),
            None => None,
        };
        // An attempt can be presented repeatedly, so it must never be enough by itself.
        if is_second_step && !needs_code && to_prove.is_none() {
            return Err(changed());
        }
        let is_given = |secret: &Secret| !secret.reveal().is_empty();
        let (password, totp_code) = (input.password.filter(is_given), input.totp_code.filter(is_given));
        let needs_password = to_prove.is_some() && password.is_none();
        let proof = match to_prove.zip(password) {
            Some((id, password)) => Some(users.prove(caller, id, password).await?),
            None => None,
        };
        if needs_password || needs_code && totp_code.is_none() {
            attempt.person = Some(person);
            let attempt = Some(attempt.sign(&users.keys, &settings)?);
            return Ok(ProviderLoginResult { session: None, attempt, needs_password });
        }
        let session = users.log_in_person(caller, person, found, proof, totp_code).await?;
        Ok(ProviderLoginResult { session: Some(session), attempt: None, needs_password: false })
    }

    async fn password_status(&self, caller: &Caller) -> Result<PasswordStatus, Error> {
        let id = caller.user()?.user_id;
        let account = repository::credentials_of(&self.users.database.read().await?, id).await?;
        Ok(PasswordStatus { has_password: !account.ok_or_else(not_found)?.password_hash.is_empty() })
    }

    async fn login_connection(&self, _caller: &Caller) -> Result<LoginConnection, Error> {
        let saved = self.saved().await?;
        let settings = saved.as_ref().and_then(|saved| self.decrypt(saved));
        Ok(LoginConnection {
            status: ConnectionStatus {
                source: if saved.is_some() { ConnectionSource::Console } else { ConnectionSource::None },
                unreadable: saved.is_some() && settings.is_none(),
                disconnecting: false,
                saved_at: saved.map(|saved| saved.saved_at),
            },
            redirect_uris: redirect_uris(settings.as_ref(), &self.console().environment),
            name: settings.as_ref().map(|settings| settings.name.clone()),
            issuer: settings.as_ref().map(|settings| settings.issuer.clone()),
            client_id: settings.map(|settings| settings.client_id),
        })
    }

    async fn connect_login(&self, caller: &Caller, input: ConnectLogin) -> Result<ConnectionStatus, Error> {
        let console = self.console();
        let mut settings = Settings::new(&input, self.settings().await?, &console.environment)?;
        self.connections.confirm(caller, input.password).await?;
        let tested = self.provider.test(&settings, &format!("{}/login", settings.shop_url)).await;
        settings.issuer = tested.map_err(|reason| Error::conflict("login_connection_failed", reason))?;
        let sealed = console.keyring.seal(&SEALED, NAME, &serde_json::to_vec(&settings).map_err(Error::internal)?)?;
        let (actor, reason) = (caller.actor()?, format!("{NAME}, {}", settings.issuer));
        let written = self.users.database.write(move |tx| {
            Box::pin(async move {
                saved::save(tx, NAME, &sealed).await?;
                record(tx, actor, SAVE, &reason).await
            })
        });
        written.await?;
        Ok(self.login_connection(caller).await?.status)
    }

    async fn disconnect_login(&self, caller: &Caller, input: Confirmation) -> Result<ConnectionStatus, Error> {
        self.connections.confirm(caller, input.password).await?;
        let actor = caller.actor()?;
        let deleted = self.users.database.write(move |tx| {
            Box::pin(async move {
                if saved::delete(tx, NAME).await? { record(tx, actor, REMOVE, NAME).await } else { Ok(()) }
            })
        });
        deleted.await?;
        Ok(ConnectionStatus::default())
    }
}
