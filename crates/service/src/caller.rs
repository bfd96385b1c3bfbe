//! Caller identity: the token claims, client address and correlation id of a request.

use std::net::IpAddr;
use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::HeaderMap;
use axum::http::header::AUTHORIZATION;
use axum::http::request::Parts;
use database::audit::Operator;
use domain::{CorrelationId, Language, Market, NetworkId, UserId};

use crate::auth::{API_KEY_PREFIX, Claims, Role, Token, TokenKeys};
use crate::error::Error;
use crate::idempotency::{self, IdempotencyKey};
use crate::layers::Origin;
use crate::market;
use crate::permission::{Permission, Permissions};
use crate::rate_limit::network_of;
use crate::signed_address::AddressSigner;

/// The caller of an operation: verified token claims, if any, and the request context. It is the first argument of
/// every operation and is cheap to clone.
///
/// As an extractor it rejects an invalid token with 401. A request without a token has an anonymous caller.
#[derive(Clone, Debug)]
pub struct Caller {
    /// Claims of the verified token; `None` for anonymous callers.
    pub claims: Option<Arc<Claims>>,
    /// The raw token, for forwarding to other services.
    pub token: Option<Token>,
    /// Identifies the request in every log line.
    pub correlation_id: CorrelationId,
    /// The request's idempotency key, if any: a retry with the same key takes effect only once.
    pub idempotency_key: Option<IdempotencyKey>,
    /// The client's IP address: the peer's, or the one forwarded by another Prost process or a trusted proxy.
    pub address: Option<IpAddr>,
    /// Signs `address` in calls to other Prost processes. Set only on callers extracted from an HTTP request.
    pub address_signer: Option<AddressSigner>,
    /// The country and currency of the prices to show.
    pub market: Market,
    /// The language of the content to show; `None` for the stored texts.
    pub language: Option<Language>,
}

impl Caller {
    /// Creates an anonymous caller.
    pub fn anonymous(correlation_id: CorrelationId) -> Self {
        Self {
            claims: None,
            token: None,
            correlation_id,
            idempotency_key: None,
            address: None,
            address_signer: None,
            market: Market::default(),
            language: None,
        }
    }

    /// Creates the caller for a CLI command: an admin without an account, since anyone who can run the CLI already has
    /// the database credentials. It has no token, so it is valid only within this process.
    pub fn at_the_shell(login: &str) -> Self {
        let claims = Claims::new(UserId(uuid::Uuid::nil()), "", format!("shell:{login}"), Role::Admin);
        Self { claims: Some(Arc::new(claims)), ..Self::anonymous(CorrelationId::new()) }
    }

    /// Creates an admin caller for a service's own calls to another service, which verifies its token like any other.
    ///
    /// Errors: the token cannot be signed.
    pub fn of_service(service: &str, keys: &TokenKeys) -> Result<Self, Error> {
        let claims = Claims::new(UserId(uuid::Uuid::nil()), "", format!("service:{service}"), Role::Admin);
        let token = keys.sign(&claims)?;
        let caller = Self::anonymous(CorrelationId::new());
        Ok(Self { claims: Some(Arc::new(claims)), token: Some(token), ..caller })
    }

    /// Returns the actor for the audit log: `user:<id>`, `key:<id>`, `shell:<login>` or `service:<name>`. 401 for
    /// anonymous callers.
    pub fn actor(&self) -> Result<String, Error> {
        let claims = self.authenticated()?;
        // No account has the nil id, so a user cannot impersonate a shell login.
        if claims.user_id.uuid().is_nil() {
            return Ok(claims.username.clone());
        }
        Ok(format!("{}:{}", if claims.api_key { "key" } else { "user" }, claims.user_id))
    }

    /// Returns the caller as the author of audit entries. 401 for anonymous callers.
    pub fn operator(&self) -> Result<Operator, Error> {
        Ok(Operator { actor: self.actor()?, reason: None })
    }

    /// Authenticates the caller with this token; 401 if it is invalid.
    pub fn with_token(self, keys: &TokenKeys, token: &str) -> Result<Self, Error> {
        let claims = keys.verify(token)?;
        Ok(Self { claims: Some(Arc::new(claims)), token: Some(Token::new(token)), ..self })
    }

    /// Returns a copy with the idempotency key replaced (in GraphQL, the input's `idempotencyKey`).
    pub fn with_idempotency_key(&self, key: Option<IdempotencyKey>) -> Self {
        Self { idempotency_key: key, ..self.clone() }
    }

    /// Returns a copy with the market and language replaced.
    pub fn in_market(&self, market: Market, language: Option<Language>) -> Self {
        Self { market, language, ..self.clone() }
    }

    /// Returns the claims of a user or an API key; 401 for anonymous callers.
    pub fn authenticated(&self) -> Result<&Claims, Error> {
        self.claims.as_deref().ok_or_else(|| {
            Error::unauthenticated("unauthenticated", "authentication required: log in and send a bearer token")
        })
    }

    /// Returns the claims of a logged-in user; 401 for anonymous callers, 403 for API keys, which have no account.
    pub fn user(&self) -> Result<&Claims, Error> {
        let claims = self.authenticated()?;
        if claims.api_key { Err(Error::forbidden("this needs a user's login, not an API key")) } else { Ok(claims) }
    }

    /// Returns the claims of an admin; 401 for anonymous callers, 403 for all others.
    pub fn admin(&self) -> Result<&Claims, Error> {
        let claims = self.authenticated()?;
        match claims.role {
            Role::Admin => Ok(claims),
            Role::User => Err(Error::forbidden("the admin role is required")),
        }
    }

    /// Returns the claims of a caller with this permission; 401 for anonymous callers, 403 for all others.
    pub fn require(&self, permission: Permission) -> Result<&Claims, Error> {
        self.require_any(&[permission])
    }

    /// Like [`Caller::require`], for an operation that any one of several permissions allows.
    pub fn require_any(&self, permissions: &[Permission]) -> Result<&Claims, Error> {
        let claims = self.authenticated()?;
        if permissions.iter().any(|permission| self.can(*permission)) {
            return Ok(claims);
        }
        Err(Error::forbidden(format!("the permission {} is required", either(permissions))))
    }

    /// Whether the caller has this permission.
    pub fn can(&self, permission: Permission) -> bool {
        self.permissions().allows(permission)
    }

    /// Returns every permission that the caller has, including implied ones.
    pub fn permissions(&self) -> Permissions {
        self.claims.as_deref().map_or(Permissions::NONE, Claims::permissions)
    }

    /// Whether the caller has any permission: an admin, a staff member or an API key.
    pub fn is_staff(&self) -> bool {
        !self.permissions().is_empty()
    }

    /// 403 unless the caller has each of these permissions, because nobody can grant more than they have.
    pub fn check_can_grant(&self, permissions: Permissions) -> Result<(), Error> {
        permissions.iter().try_for_each(|permission| self.require(permission).map(|_| ()))
    }

    /// Returns the user whose objects the caller may access, or `None` if the permission opens everybody's. 401 for
    /// anonymous callers, 403 for an API key without the permission.
    pub fn owner_filter(&self, permission: Permission) -> Result<Option<UserId>, Error> {
        match self.user_id() {
            Some(user) if !self.can(permission) => Ok(Some(user)),
            _ => self.require(permission).map(|_| None),
        }
    }

    /// Like [`Caller::owner_filter`], for orders: returns the user with the guests whose orders they own.
    pub fn buyer_filter(&self, permission: Permission) -> Result<Option<Vec<UserId>>, Error> {
        let guests = &self.authenticated()?.own_guests;
        Ok(self.owner_filter(permission)?.map(|user| [&[user], guests.as_slice()].concat()))
    }

    /// Whether the caller owns the orders and carts of `buyer`.
    pub fn owns(&self, buyer: UserId) -> bool {
        self.user_id() == Some(buyer) || self.claims.as_deref().is_some_and(|claims| claims.own_guests.contains(&buyer))
    }

    /// Whether the caller is a service or a command, and so acts for no account.
    pub fn is_internal(&self) -> bool {
        self.is_admin() && self.user_id().is_some_and(|id| id.uuid().is_nil())
    }

    /// Returns the user's id, or `None` for anonymous callers and API keys.
    pub fn user_id(&self) -> Option<UserId> {
        self.claims.as_deref().filter(|claims| !claims.api_key).map(|claims| claims.user_id)
    }

    /// Returns the id of the client's network, which is the same in every process. `None` outside an HTTP request.
    pub fn network(&self) -> Option<NetworkId> {
        self.address_signer.as_ref()?.hash_network(network_of(self.address?))
    }

    /// Whether the caller is an admin.
    pub fn is_admin(&self) -> bool {
        self.claims.as_deref().is_some_and(|claims| claims.role == Role::Admin)
    }
}

impl<S: Sync> FromRequestParts<S> for Caller {
    type Rejection = Error;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, Error> {
        Caller::of_request(parts).await
    }
}

impl Caller {
    /// Returns a request's caller as anonymous, whatever token it sent.
    pub(crate) fn ignoring_token(parts: &Parts) -> Result<Self, Error> {
        let idempotency_key = idempotency::key_from_headers(&parts.headers)?;
        let (market, language) = market::from_headers(&parts.headers)?;
        Ok(Caller { idempotency_key, market, language, ..Caller::coming_from(origin(parts)?) })
    }

    fn coming_from(origin: &Origin) -> Self {
        let address_signer = Some(origin.keys.address_signer().clone());
        Caller { address: origin.address, address_signer, ..Caller::anonymous(origin.correlation_id) }
    }

    /// Returns a request's caller; 401 if its token is invalid or revoked.
    pub(crate) async fn of_request(parts: &Parts) -> Result<Self, Error> {
        let origin = origin(parts)?;
        let anonymous = Caller::coming_from(origin);
        let mut authorizations = parts.headers.get_all(AUTHORIZATION).iter();
        let caller = match (authorizations.next(), authorizations.next()) {
            (None, _) => anonymous,
            (Some(value), None) => anonymous.with_token(&origin.keys, bearer(value.as_bytes())?)?,
            // Ambiguous: a proxy in front may have checked a different header than we would.
            (Some(_), Some(_)) => {
                return Err(Error::unauthenticated("invalid_token", "send only one Authorization header"));
            }
        };
        caller.confirm_staff(&origin.keys).await?;
        let idempotency_key = idempotency::key_from_headers(&parts.headers)?;
        let (market, language) = market::from_headers(&parts.headers)?;
        Ok(Caller { idempotency_key, market, language, ..caller })
    }

    /// Checks the token of an admin, a staff member or an API key against a current list of revocations; 503 if this
    /// process has none. Shoppers go on with an outdated list, and so do services, whose tokens have the nil id.
    pub async fn confirm_staff(&self, keys: &TokenKeys) -> Result<(), Error> {
        if let Some(staff) = self.claims.as_deref().filter(|_| self.is_staff())
            && !staff.user_id.uuid().is_nil()
        {
            keys.revocations().current().await?;
            // The list may have been updated meanwhile.
            keys.revocations().check(staff)?;
        }
        Ok(())
    }
}

fn origin(parts: &Parts) -> Result<&Origin, Error> {
    parts.extensions.get().ok_or_else(|| Error::internal("the router was not passed through service::server::app"))
}

/// Joins the names of alternative permissions with "or".
pub fn either(permissions: &[Permission]) -> String {
    permissions.iter().map(|permission| permission.as_str()).collect::<Vec<_>>().join(" or ")
}

/// Returns the API key in a request's only `Authorization` header, if that holds a key and not a token.
pub fn bearer_api_key(headers: &HeaderMap) -> Option<&str> {
    let mut authorizations = headers.get_all(AUTHORIZATION).iter();
    let (Some(value), None) = (authorizations.next(), authorizations.next()) else { return None };
    bearer(value.as_bytes()).ok().filter(|credential| credential.starts_with(API_KEY_PREFIX))
}

pub(crate) fn bearer(header: &[u8]) -> Result<&str, Error> {
    std::str::from_utf8(header)
        .ok()
        .and_then(|text| text.split_once(' '))
        .filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))
        .map(|(_, token)| token.trim())
        .ok_or_else(|| Error::unauthenticated("invalid_token", "Authorization must be `Bearer <token>`"))
}
