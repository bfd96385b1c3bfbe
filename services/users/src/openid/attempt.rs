//! A login in progress. No I/O.
//!
//! The shop stores nothing. The browser keeps a signed attempt, from which `state`, `nonce` and the PKCE verifier are
//! derived, so the provider's response is useless in any other browser.

use chrono::{DateTime, TimeDelta, Utc};
use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};
use service::{Error, TokenKeys};
use sha2::{Digest, Sha256};
use users_client::Secret;

use super::Person;
use super::settings::Settings;

const LIFETIME: TimeDelta = TimeDelta::minutes(15);

/// The state of a login in progress, which the browser stores.
#[derive(Serialize, Deserialize)]
pub(super) struct LoginAttempt {
    seed: String,
    expires_at: DateTime<Utc>,
    pub redirect_uri: String,
    /// Set while the password or the second factor is missing, because the provider's code works only once.
    pub person: Option<Person>,
}

impl LoginAttempt {
    pub(super) fn new(redirect_uri: String, now: DateTime<Utc>) -> LoginAttempt {
        let seed = hex::encode(rand::random::<[u8; 32]>());
        LoginAttempt { seed, expires_at: now + LIFETIME, redirect_uri, person: None }
    }

    /// Returns the text for the browser. It is valid only with this issuer and client.
    pub(super) fn sign(&self, keys: &TokenKeys, settings: &Settings) -> Result<Secret, Error> {
        let body = BASE64URL_NOPAD.encode(&serde_json::to_vec(self).map_err(Error::internal)?);
        Ok(Secret::new(format!("{body}.{}", signature(keys, settings, &body))))
    }

    /// Reads a browser's attempt, and checks that the provider's response with this `state` belongs to it.
    pub(super) fn resume(
        keys: &TokenKeys,
        settings: &Settings,
        text: &Secret,
        state: &Secret,
        now: DateTime<Utc>,
    ) -> Result<LoginAttempt, Error> {
        // Compare hashes, so that the timing reveals nothing about the right text.
        let is_same = |one: &str, other: &str| Sha256::digest(one) == Sha256::digest(other);
        let attempt = (text.reveal().split_once('.'))
            .filter(|(body, signed)| is_same(signed, &signature(keys, settings, body)))
            .and_then(|(body, _)| json::from_slice::<Self>(&BASE64URL_NOPAD.decode(body.as_bytes()).ok()?).ok())
            .filter(|attempt| is_same(state.reveal(), &attempt.state(keys)))
            .ok_or_else(|| {
                Error::unprocessable("login_state_mismatch", "the state belongs to no login that this browser began")
            })?;
        if now >= attempt.expires_at {
            return Err(Error::unprocessable("login_expired", "the login took more than 15 minutes; begin again"));
        }
        Ok(attempt)
    }

    pub(super) fn state(&self, keys: &TokenKeys) -> String {
        self.derive(keys, "state")
    }

    pub(super) fn nonce(&self, keys: &TokenKeys) -> String {
        self.derive(keys, "nonce")
    }

    pub(super) fn verifier(&self, keys: &TokenKeys) -> String {
        self.derive(keys, "verifier")
    }

    pub(super) fn challenge(&self, keys: &TokenKeys) -> String {
        BASE64URL_NOPAD.encode(&Sha256::digest(self.verifier(keys)))
    }

    fn derive(&self, keys: &TokenKeys, purpose: &str) -> String {
        hex::encode(keys.derive(&format!("{purpose} of provider login {}", self.seed)))
    }
}

fn signature(keys: &TokenKeys, Settings { issuer, client_id, .. }: &Settings, body: &str) -> String {
    hex::encode(keys.derive(&format!("provider login\n{issuer}\n{client_id}\n{body}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_login_attempt_is_valid_unchanged_for_one_provider_until_it_expires() {
        let (keys, now) = (TokenKeys::new("a secret of at least thirty-two bytes", None).unwrap(), Utc::now());
        let settings = Settings {
            name: "Acme".to_owned(),
            issuer: "https://id.example".to_owned(),
            client_id: "shop".to_owned(),
            client_secret: Secret::new("secret"),
            shop_url: "https://shop.example".to_owned(),
        };
        let attempt = LoginAttempt::new("https://shop.example/login".to_owned(), now);
        let (text, state) = (attempt.sign(&keys, &settings).unwrap(), Secret::new(attempt.state(&keys)));
        let refusal = |settings: &Settings, text: &Secret, after_s: i64| {
            let resumed = LoginAttempt::resume(&keys, settings, text, &state, now + TimeDelta::seconds(after_s));
            resumed.err().map(|error| error.code.into_owned())
        };
        assert_eq!(refusal(&settings, &text, 899), None);
        assert_eq!(refusal(&settings, &text, 900).unwrap(), "login_expired");
        let other = Settings { issuer: "https://other.example".to_owned(), ..settings.clone() };
        assert_eq!(refusal(&other, &text, 0).unwrap(), "login_state_mismatch");

        let person = Person {
            issuer: settings.issuer.clone(),
            subject: "1".into(),
            email: "a@example.com".into(),
            assurance: Default::default(),
        };
        let body = serde_json::to_vec(&LoginAttempt { person: Some(person), ..attempt }).unwrap();
        let changed = format!("{}.{}", BASE64URL_NOPAD.encode(&body), text.reveal().split_once('.').unwrap().1);
        assert_eq!(refusal(&settings, &Secret::new(changed), 0).unwrap(), "login_state_mismatch");
    }
}
