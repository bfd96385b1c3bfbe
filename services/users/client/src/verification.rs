//! Email verification: a user proves their address by a link that is sent to it.

use domain::Language;
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Secret, User, UsersClient};

/// Request for a verification email.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct RequestVerification {
    /// Language of the email, e.g. de or de-AT. In GraphQL the default is the best supported match for Accept-Language,
    /// and otherwise the shop's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

/// Request to verify the caller's email address.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct VerifyEmail {
    /// The `token` in the fragment of the link.
    #[schema(value_type = String, max_length = 200)]
    #[graphql(secret)]
    pub token: Secret,
}

/// Verifies email addresses.
#[service::api(client = UsersClient, tag = "users")]
pub trait VerificationApi: Send + Sync {
    /// Emails the caller a link that verifies their address. An address gets at most three an hour.
    #[post("/email/verification", signed_in, errors(404 = "The account was just closed", 409 = "`no_mail`", 429))]
    async fn request_email_verification(&self, caller: &Caller, input: RequestVerification) -> Result<(), Error>;

    /// Verifies the caller's address. Only the user who requested the link can use it.
    #[post("/email/verify", signed_in, errors(404 = "The account was just closed"))]
    async fn verify_email(&self, caller: &Caller, input: VerifyEmail) -> Result<User, Error>;
}
