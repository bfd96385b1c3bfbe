//! Login with an OpenID Connect provider: the authorisation code flow with PKCE. See ADR 89.
//!
//! It replaces the `openidconnect` crate, which brings its own RSA and elliptic curve code beside `ring`.

mod accounts;
mod attempt;
mod handlers;
mod id_token;
mod provider;
pub(crate) mod repository;
mod settings;

use serde::{Deserialize, Serialize};
use service::Error;

pub use handlers::ProviderLogins;

/// A provider's user, with an email address that the provider has verified.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Person {
    issuer: String,
    subject: String,
    email: String,
    #[serde(default)]
    assurance: Assurance,
}

/// How sure the provider is that its user owns the email address today.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
enum Assurance {
    /// It does not say, or it says that its check may be out of date.
    None,
    /// It has verified the address at some time.
    #[default]
    Verified,
    /// It hosts the mailbox, or manages the accounts of its domain.
    Authoritative,
}

/// The error for a login that fails at the provider, or whose account cannot be used.
fn failed(reason: impl Into<String>) -> Error {
    Error::conflict("provider_login_failed", reason.into())
}

fn changed() -> Error {
    failed("the account changed during the login; begin again")
}
