//! Caller identity: the token claims, client address and correlation id of a request, and their extractors.

use std::net::IpAddr;
use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::header::AUTHORIZATION;
use axum::http::request::Parts;
use events::{CorrelationId, UserId};

use crate::auth::{Claims, Role, Token, TokenKeys};
use crate::error::Error;
use crate::idempotency::{self, IdempotencyKey};
use crate::layers::Origin;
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
}

impl Caller {
    /// Creates an anonymous caller.
    pub fn anonymous(correlation_id: CorrelationId) -> Self {
        Self { claims: None, token: None, correlation_id, idempotency_key: None, address: None, address_signer: None }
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

    /// Returns the actor for the audit log: `user:<id>`, `shell:<login>` or `service:<name>`. 401 for anonymous
    /// callers.
    pub fn actor(&self) -> Result<String, Error> {
        let claims = self.user()?;
        // No account has the nil id, so a user cannot impersonate a shell login.
        Ok(if claims.user_id.uuid().is_nil() { claims.username.clone() } else { format!("user:{}", claims.user_id) })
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

    /// Returns the claims of a logged-in user; 401 for anonymous callers.
    pub fn user(&self) -> Result<&Claims, Error> {
        self.claims.as_deref().ok_or_else(|| {
            Error::unauthenticated("unauthenticated", "authentication required: log in and send a bearer token")
        })
    }

    /// Returns the claims of an admin; 401 for anonymous callers, 403 for customers.
    pub fn admin(&self) -> Result<&Claims, Error> {
        let claims = self.user()?;
        match claims.role {
            Role::Admin => Ok(claims),
            Role::User => Err(Error::forbidden("the admin role is required")),
        }
    }

    /// Returns the user's id, or `None` for anonymous callers.
    pub fn user_id(&self) -> Option<UserId> {
        self.claims.as_deref().map(|claims| claims.user_id)
    }

    /// Whether the caller is an admin.
    pub fn is_admin(&self) -> bool {
        self.claims.as_deref().is_some_and(|claims| claims.role == Role::Admin)
    }
}

impl<S: Sync> FromRequestParts<S> for Caller {
    type Rejection = Error;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, Error> {
        let origin = parts
            .extensions
            .get::<Origin>()
            .ok_or_else(|| Error::internal("the router was not passed through service::server::app"))?;
        let address_signer = Some(origin.keys.address_signer().clone());
        let anonymous = Caller { address: origin.address, address_signer, ..Caller::anonymous(origin.correlation_id) };
        let mut authorizations = parts.headers.get_all(AUTHORIZATION).iter();
        let caller = match (authorizations.next(), authorizations.next()) {
            (None, _) => anonymous,
            (Some(value), None) => anonymous.with_token(&origin.keys, bearer(value.as_bytes())?)?,
            // Ambiguous: a proxy in front may have checked a different header than we would.
            (Some(_), Some(_)) => {
                return Err(Error::unauthenticated("invalid_token", "send only one Authorization header"));
            }
        };
        // Shoppers go on with an outdated list of revocations, and so do services, whose tokens have the nil id.
        if let Some(admin) = caller.claims.as_deref().filter(|claims| claims.role == Role::Admin)
            && !admin.user_id.uuid().is_nil()
        {
            origin.keys.revocations().current().await?;
            // The list may have been updated meanwhile.
            origin.keys.revocations().check(admin)?;
        }
        let idempotency_key = idempotency::key_from_headers(&parts.headers)?;
        Ok(Caller { idempotency_key, ..caller })
    }
}

fn bearer(header: &[u8]) -> Result<&str, Error> {
    std::str::from_utf8(header)
        .ok()
        .and_then(|text| text.split_once(' '))
        .filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))
        .map(|(_, token)| token.trim())
        .ok_or_else(|| Error::unauthenticated("invalid_token", "Authorization must be `Bearer <token>`"))
}

/// Extractor for a logged-in caller; 401 otherwise. Put it before the body in a handler's arguments, so that anonymous
/// callers get no validation errors about the body.
#[derive(Clone, Debug)]
pub struct SignedIn(pub Caller);

impl<S: Sync> FromRequestParts<S> for SignedIn {
    type Rejection = Error;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Error> {
        let caller = Caller::from_request_parts(parts, state).await?;
        caller.user()?;
        Ok(Self(caller))
    }
}

/// Extractor for an admin; 401 or 403 otherwise. Put it before the body, like [`SignedIn`].
#[derive(Clone, Debug)]
pub struct Admin(pub Caller);

impl<S: Sync> FromRequestParts<S> for Admin {
    type Rejection = Error;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Error> {
        let caller = Caller::from_request_parts(parts, state).await?;
        caller.admin()?;
        Ok(Self(caller))
    }
}
