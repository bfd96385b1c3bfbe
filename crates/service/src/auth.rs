//! Access tokens (JWT): the users service signs them, and every service verifies them locally.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use domain::UserId;
use hmac::Hmac;
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header, Validation, decode, encode};
use serde::{Deserialize, Serialize};
use sha2::Sha256;
use utoipa::ToSchema;

use crate::config::{ConfigError, Env};
use crate::error::Error;
use crate::permission::Permissions;
use crate::revocations::Revocations;
use crate::signed_address::{AddressSigner, keyed, sign};

mod hs256;
mod scopes;

/// The `iss` claim of every token.
pub const ISSUER: &str = "prost-users-service";

/// The start of every API key's secret.
pub const API_KEY_PREFIX: &str = "prost_sk_";

/// How long a token is valid.
pub const TOKEN_LIFETIME: Duration = Duration::from_secs(24 * 60 * 60);

/// Minimum length of `JWT_SECRET`.
const MIN_SECRET_BYTES: usize = 32;

/// Maximum token length; no token that Prost issues is this long.
const MAX_TOKEN_BYTES: usize = 4096;

/// A user's role. Staff have the role of a user, and get their permissions from a staff role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// A customer, with access to their own carts, orders and profile.
    User,
    /// An administrator, who manages the shop.
    Admin,
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl std::str::FromStr for Role {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        match text {
            "user" => Ok(Role::User),
            "admin" => Ok(Role::Admin),
            other => {
                Err(Error::invalid("role", "unknown_role", format!("{other:?} is not a valid role; use user or admin")))
            }
        }
    }
}

/// The claims of an access token.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claims {
    /// The user's id.
    pub user_id: UserId,
    /// The user's email address when the token was signed.
    pub email: String,
    /// The user's name when the token was signed.
    pub username: String,
    /// The user's role when the token was signed.
    pub role: Role,
    /// Issue time, in Unix seconds.
    pub iat: i64,
    /// Expiry time, in Unix seconds.
    pub exp: i64,
    /// The issuer: always [`ISSUER`].
    pub iss: String,
    /// Version of the account that the token describes: its `updated_at`, in Unix microseconds. Orders the token
    /// against revocations. Without it, `iat` does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ver: Option<i64>,
    /// Permissions of a staff member or an API key. Their role is `user`, so a process that does not know this claim
    /// treats them as customers.
    #[serde(default, skip_serializing_if = "Permissions::is_empty", with = "scopes")]
    pub scopes: Permissions,
    /// Whether the token stands for an API key. `user_id` and `username` are then the key's id and name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub api_key: bool,
    /// Whether the user was a guest when the token was signed. Release 0.5.0 omits it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
    /// The latest guests who logged in to this account from their session. The account owns their orders and carts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub own_guests: Vec<UserId>,
}

impl Claims {
    /// Creates claims issued now and valid for [`TOKEN_LIFETIME`].
    pub fn new(user_id: UserId, email: impl Into<String>, username: impl Into<String>, role: Role) -> Self {
        let iat = chrono::Utc::now().timestamp();
        let exp = iat + TOKEN_LIFETIME.as_secs().cast_signed();
        Self {
            user_id,
            email: email.into(),
            username: username.into(),
            role,
            iat,
            exp,
            iss: ISSUER.to_owned(),
            ver: None,
            scopes: Permissions::NONE,
            api_key: false,
            guest: false,
            own_guests: Vec::new(),
        }
    }

    /// Returns every permission that the token has, including implied ones.
    pub fn permissions(&self) -> Permissions {
        match self.role {
            Role::Admin => Permissions::ALL,
            Role::User => self.scopes.effective(),
        }
    }
}

/// A raw bearer token, kept for forwarding to other services. `Debug` does not print it.
#[derive(Clone, PartialEq, Eq)]
pub struct Token(Arc<str>);

impl Token {
    /// Wraps the text of a token.
    pub fn new(text: impl Into<Arc<str>>) -> Self {
        Self(text.into())
    }

    /// Returns the token text, for an `Authorization` header or a response to its owner.
    pub fn reveal(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Token(…)")
    }
}

/// Keys for signing and verifying tokens. HS256 only; cheap to clone.
#[derive(Clone)]
pub struct TokenKeys(Arc<Keys>, Revocations);

struct Keys {
    sign: EncodingKey,
    /// The current key first, then the previous one.
    verify: Vec<DecodingKey>,
    validation: Validation,
    address_signer: AddressSigner,
    derive: Hmac<Sha256>,
}

impl TokenKeys {
    /// Creates keys that sign with `secret` and verify with `secret` or `previous`, so tokens survive a key rotation.
    pub fn new(secret: &str, previous: Option<&str>) -> Result<Self, ConfigError> {
        for (variable, text) in [("JWT_SECRET", Some(secret)), ("JWT_SECRET_PREVIOUS", previous)] {
            if text.is_some_and(|text| text.len() < MIN_SECRET_BYTES) {
                return Err(ConfigError::secret(variable, "at least 32 bytes, e.g. from `openssl rand -hex 32`"));
            }
        }
        hs256::install();
        let mut validation = Validation::new(Algorithm::HS256);
        validation.leeway = 0;
        validation.set_issuer(&[ISSUER]);
        validation.set_required_spec_claims(&["exp", "iss"]);
        let secrets = || std::iter::once(secret).chain(previous);
        let verify = secrets().map(|text| DecodingKey::from_secret(text.as_bytes()).expect("not empty")).collect();
        let address_signer = AddressSigner::new(secrets());
        let derive = keyed(&sign(keyed(secret.as_bytes()), "prost: derived secrets"));
        let sign = EncodingKey::from_secret(secret.as_bytes()).expect("not empty");
        Ok(Self(Arc::new(Keys { sign, verify, validation, address_signer, derive }), Revocations::default()))
    }

    /// Reads `JWT_SECRET` and `JWT_SECRET_PREVIOUS`.
    pub fn from_env(env: &Env) -> Result<Self, ConfigError> {
        Self::new(&env.required("JWT_SECRET", "at least 32 bytes")?, env.get("JWT_SECRET_PREVIOUS").as_deref())
    }

    /// Returns keys that refuse the tokens in this list.
    pub fn with_revocations(self, revocations: Revocations) -> Self {
        Self(self.0, revocations)
    }

    /// Returns the list of revocations that [`TokenKeys::verify`] checks.
    pub fn revocations(&self) -> &Revocations {
        &self.1
    }

    /// Returns the signer for client addresses, whose key is derived from the same secret.
    pub fn address_signer(&self) -> &AddressSigner {
        &self.0.address_signer
    }

    /// Derives a 32-byte secret from the current `JWT_SECRET` and `text`. The same text always gives the same secret,
    /// and one derived secret reveals nothing about another.
    pub fn derive(&self, text: &str) -> Vec<u8> {
        sign(self.0.derive.clone(), text)
    }

    /// Signs claims into a token. User tokens are issued only by the users service.
    pub fn sign(&self, claims: &Claims) -> Result<Token, Error> {
        encode(&Header::new(Algorithm::HS256), claims, &self.0.sign).map(Token::new).map_err(Error::internal)
    }

    /// Verifies a token and returns its claims; 401 unless it is an HS256 token issued by this shop, and neither
    /// expired nor revoked.
    pub fn verify(&self, token: &str) -> Result<Claims, Error> {
        let invalid = || Error::unauthenticated("invalid_token", "the token is not valid");
        if token.len() > MAX_TOKEN_BYTES {
            return Err(invalid());
        }
        if token.starts_with(API_KEY_PREFIX) {
            return Err(Error::unauthenticated(
                "invalid_token",
                "only the gateway accepts an API key; exchange it for a token with POST /api-keys/token of the users service",
            ));
        }
        for key in &self.0.verify {
            match decode::<Claims>(token, key, &self.0.validation) {
                Ok(data) => return self.1.check(&data.claims).map(|()| data.claims),
                Err(error) => match error.kind() {
                    ErrorKind::InvalidSignature => {}
                    ErrorKind::ExpiredSignature => {
                        return Err(Error::unauthenticated("token_expired", "the token has expired; log in again"));
                    }
                    _ => return Err(invalid()),
                },
            }
        }
        Err(invalid())
    }
}

impl fmt::Debug for TokenKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TokenKeys(…)")
    }
}
