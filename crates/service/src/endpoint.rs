//! An operation's method, path and access, and the one access check of REST requests and calls within a process.

use axum::http::{Method, StatusCode};

use crate::caller::Caller;
use crate::error::Error;
use crate::permission::Permission;

/// The declaration of an operation. [`macro@crate::api`] makes one for each, as a constant of the service's client.
#[derive(Clone, Debug)]
pub struct Endpoint {
    /// The service that has the operation.
    pub service: &'static str,
    /// HTTP method.
    pub method: Method,
    /// Path template, e.g. `/orders/{id}`.
    pub path: &'static str,
    /// Method and path, e.g. `POST /orders`. Stored idempotency records depend on it.
    pub action: &'static str,
    /// The access that a caller needs.
    pub access: Access,
    /// Status of a successful response.
    pub success: StatusCode,
    /// Whether a request with a repeated idempotency key runs again.
    pub ignores_key: bool,
    /// Whether the operation declares the `If-Match` header, and so checks it itself.
    pub checks_if_match: bool,
}

/// The access that an operation requires. The service itself checks whether the caller owns an object.
#[derive(Clone, Copy, Debug)]
pub enum Access {
    /// Anybody. A bearer token is ignored, because it may have expired.
    Anonymous,
    /// Anybody. The route reads the `Authorization` header itself.
    OwnCredentials,
    /// Anybody. A token is optional, but an invalid one is rejected.
    Public,
    /// A user or an API key.
    SignedIn,
    /// A caller with at least one of these permissions.
    Staff(&'static [Permission]),
    /// An admin. No permission allows the operation.
    Admin,
}

impl Endpoint {
    /// Fails with 401 or 403 unless the caller has access. Routes and clients do this before they call a service.
    pub fn authorise(&self, caller: &Caller) -> Result<(), Error> {
        match self.access {
            Access::Anonymous | Access::OwnCredentials | Access::Public => Ok(()),
            Access::SignedIn => caller.authenticated().map(drop),
            Access::Staff(permissions) => caller.require_any(permissions).map(drop),
            Access::Admin => caller.admin().map(drop),
        }
    }
}
