//! Rules of API keys: valid input, the form of a secret, and the claims of a key's token.

use std::time::Duration;

use chrono::{DateTime, Utc};
use domain::UserId;
use service::{API_KEY_PREFIX, Claims, Error, FieldError, Permission, Permissions, Role, TokenKeys};
use users_client::Secret;
use users_client::api_keys::{ApiKey, CreateApiKey, token_expiry};

/// Maximum number of keys that are neither revoked nor expired.
pub(super) const MAX_LIVE_KEYS: i64 = 100;
const NAME_MAX_CHARS: usize = 100;
/// Hexadecimal digits of a secret, and how many of them are shown in lists.
const SECRET_DIGITS: usize = 64;
const SHOWN_DIGITS: usize = 8;
const TOKEN_LIFETIME: Duration = Duration::from_secs(60);

/// A validated request for a key.
pub(super) struct NewKey {
    pub name: String,
    pub permissions: Permissions,
    pub expires_at: Option<DateTime<Utc>>,
}

/// Validates a request, and names every invalid field.
pub(super) fn new_key(input: &CreateApiKey, now: DateTime<Utc>) -> Result<NewKey, Error> {
    let name = input.name.trim();
    let mut errors = Vec::new();
    if name.is_empty() {
        errors.push(FieldError::new("name", "too_short", "name must not be empty"));
    } else if name.chars().count() > NAME_MAX_CHARS {
        errors.push(FieldError::new("name", "too_long", "name must be at most 100 characters"));
    } else if name.chars().any(char::is_control) {
        errors.push(FieldError::new("name", "invalid", "name must not contain control characters"));
    }
    if input.permissions.is_empty() {
        errors.push(FieldError::new("permissions", "too_short", "a key needs at least one permission"));
    } else if input.permissions.len() > Permission::ALL.len() {
        errors.push(FieldError::new("permissions", "too_long", "list each permission only once"));
    }
    if input.expires_at.is_some_and(|at| at <= now) {
        errors.push(FieldError::new("expires_at", "out_of_range", "the expiry must be in the future"));
    }
    if !errors.is_empty() {
        return Err(Error::validation(errors));
    }
    let permissions = input.permissions.iter().copied().collect();
    Ok(NewKey { name: name.to_owned(), permissions, expires_at: input.expires_at })
}

/// Derives a secret from a random seed and `JWT_SECRET`. An idempotency record keeps the seed for a day, so a retry gets
/// the same secret, and neither the database nor `JWT_SECRET` alone reveals it.
pub(super) fn secret(keys: &TokenKeys, seed: &str) -> Secret {
    Secret::new(format!("{API_KEY_PREFIX}{}", hex::encode(keys.derive(&format!("API key from {seed}")))))
}

/// Returns the start of a secret that [`secret`] made.
pub(super) fn prefix(secret: &Secret) -> &str {
    &secret.reveal()[..API_KEY_PREFIX.len() + SHOWN_DIGITS]
}

pub(super) fn is_well_formed(secret: &Secret) -> bool {
    let digits = secret.reveal().strip_prefix(API_KEY_PREFIX);
    digits.is_some_and(|digits| digits.len() == SECRET_DIGITS && digits.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// Returns the claims of a key's token; 401 if the key is revoked or has expired.
pub(super) fn claims(key: &ApiKey, now: DateTime<Utc>) -> Result<Claims, Error> {
    if key.revoked_at.is_some() {
        return Err(Error::unauthenticated("invalid_api_key", "the API key was revoked"));
    }
    let iat = now.timestamp();
    let exp = token_expiry(iat, TOKEN_LIFETIME, key.expires_at);
    if exp < iat {
        return Err(Error::unauthenticated("invalid_api_key", "the API key has expired"));
    }
    Ok(Claims {
        iat,
        exp,
        // Older than any revocation, also one that commits while this token is signed.
        ver: Some(0),
        scopes: key.scopes(),
        api_key: true,
        ..Claims::new(UserId(key.id.uuid()), "", key.name.as_str(), Role::User)
    })
}

#[cfg(test)]
mod tests {
    use chrono::TimeDelta;
    use domain::ApiKeyId;

    use super::*;

    #[test]
    fn every_invalid_field_is_named() {
        let now = Utc::now();
        let errors = |name: &str, permissions: usize, expires_at: Option<DateTime<Utc>>| -> Vec<String> {
            let permissions = vec![Permission::OrdersRead; permissions];
            let error = new_key(&CreateApiKey { name: name.to_owned(), permissions, expires_at }, now).err();
            let fields = error.map(|error| error.fields.into_vec()).unwrap_or_default();
            fields.iter().map(|field| format!("{} {}", field.field, field.code)).collect()
        };
        assert!(errors(&"ü".repeat(100), 2, Some(now + TimeDelta::seconds(1))).is_empty());
        assert_eq!(errors(" ", 0, Some(now)), ["name too_short", "permissions too_short", "expires_at out_of_range"]);
        assert_eq!(
            errors(&"ü".repeat(101), Permission::ALL.len() + 1, None),
            ["name too_long", "permissions too_long"]
        );
        assert_eq!(errors("a\0b", 1, None), ["name invalid"]);
    }

    #[test]
    fn a_token_lasts_a_minute_and_never_outlives_its_key() {
        let now = DateTime::from_timestamp(1_800_000_000, 500_000_000).unwrap();
        let lifetime_s = |expires_in_ms: Option<i64>| {
            let key = ApiKey {
                id: ApiKeyId::new(),
                name: "Warehouse".to_owned(),
                prefix: String::new(),
                permissions: Permissions::ALL,
                added_permissions: Permissions::NONE,
                expires_at: expires_in_ms.map(|ms| now + TimeDelta::milliseconds(ms)),
                created_at: now,
                created_by: None,
                last_used_at: None,
                revoked_at: None,
            };
            claims(&key, now).ok().map(|claims| claims.exp - claims.iat)
        };
        assert_eq!([None, Some(3_600_000), Some(10_000)].map(lifetime_s), [Some(60), Some(60), Some(9)]);
        assert_eq!([Some(500), Some(499), Some(-1_000)].map(lifetime_s), [Some(0), None, None]);
    }
}
