//! Request and response types of the users service, shared by server and client.

use std::fmt;

use chrono::{DateTime, Utc};
use domain::{Language, UserId};
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Permissions, Role};
use uuid::Uuid;

use crate::joins::Ties;

/// Maximum number of ids in one [`crate::UsersApi::users_by_ids`] call.
pub const MAX_IDS: usize = 200;

/// A password or refresh token. Sent in request and response bodies and never logged.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(transparent)]
#[schema(value_type = String, format = Password)]
pub struct Secret(String);

graphql::input_as!(Secret => String, |text| Ok(Secret(text)));

impl Secret {
    /// Wraps a secret string.
    pub fn new(text: impl Into<String>) -> Secret {
        Secret(text.into())
    }

    /// Returns the secret in plain text.
    pub fn reveal(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(…)")
    }
}

/// `POST /register`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct Register {
    /// Email address. Must be unique, ignoring case.
    #[schema(example = "ada@example.com", max_length = 254)]
    pub email: String,
    /// Username of 1 to 64 characters. Must be unique.
    #[schema(example = "ada", min_length = 1, max_length = 64)]
    pub username: String,
    /// Password of at least 8 characters and at most 72 bytes.
    #[schema(value_type = String, format = Password, min_length = 8, max_length = 72)]
    pub password: Secret,
    /// Language of the verification email, e.g. de or de-AT. In GraphQL the default is the best supported match for
    /// Accept-Language, and otherwise the shop's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

/// `POST /guests`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct Guest {
    /// The email address for messages about the guest's orders. It need not be unique.
    #[schema(example = "ada@example.com", max_length = 254)]
    pub email: String,
}

/// `POST /keep-account`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct KeepAccount {
    /// Username of 1 to 64 characters. Must be unique. By default it is derived from the email address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "ada", min_length = 1, max_length = 64)]
    pub username: Option<String>,
    /// Password of at least 8 characters and at most 72 bytes.
    #[schema(value_type = String, format = Password, min_length = 8, max_length = 72)]
    pub password: Secret,
    /// Language of the verification email, e.g. de or de-AT. In GraphQL the default is the best supported match for
    /// Accept-Language, and otherwise the shop's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

/// `POST /login`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct Login {
    /// The account's email address; case-insensitive.
    #[schema(max_length = 254)]
    pub email: String,
    /// The account's password.
    pub password: Secret,
    /// A TOTP or recovery code. Without it, the login of an account with two-factor authentication fails with
    /// `totp_required`. A wrong one fails with `invalid_totp_code`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 64)]
    pub totp_code: Option<Secret>,
}

/// `POST /refresh`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Refresh {
    /// The session's latest refresh token. This request uses it up.
    pub refresh_token: Secret,
}

/// `POST /logout`
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Logout {
    /// Refresh token of the session to end; no other authentication is needed. If absent, all of the caller's sessions
    /// end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refresh_token: Option<Secret>,
}

/// `POST /password`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct ChangePassword {
    /// The current password. Empty if the account has none.
    pub current_password: Secret,
    /// New password of at least 8 characters and at most 72 bytes.
    #[schema(value_type = String, format = Password, min_length = 8, max_length = 72)]
    pub new_password: Secret,
    /// Language of the notification email.
    #[serde(default)]
    #[graphql(skip)]
    pub language: Language,
}

/// `GET /password/forgotten`
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ResetOffer {
    /// Whether the shop sends password reset emails. If false, the customer has to contact the shop.
    pub by_mail: bool,
    /// Whether customers were imported from another shop. They set their first password by the same email. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_imported_customers: bool,
}

/// `POST /password/forgotten`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct ForgottenPassword {
    /// The account's email address; case-insensitive.
    #[schema(max_length = 254)]
    pub email: String,
    /// Language of the password reset email.
    #[serde(default)]
    #[graphql(skip)]
    pub language: Language,
}

/// `POST /password/reset`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct ResetPassword {
    /// Token from the link in the password reset email.
    pub token: Secret,
    /// New password of at least 8 characters and at most 72 bytes.
    #[schema(value_type = String, format = Password, min_length = 8, max_length = 72)]
    pub new_password: Secret,
    /// Language of the notification email.
    #[serde(default)]
    #[graphql(skip)]
    pub language: Language,
    /// A TOTP or recovery code, if the account has two-factor authentication.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 64)]
    pub totp_code: Option<Secret>,
}

/// `POST /close-account`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct CloseAccount {
    /// The current password, as confirmation. Omit it if the account has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password: Option<Secret>,
    /// Language of the confirmation email, e.g. de or de-AT. In GraphQL the default is the best supported match for
    /// Accept-Language, and otherwise the shop's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

/// `POST /profile/{id}/role`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct SetRole {
    /// The new role. It takes effect with the user's next token.
    pub role: Role,
}

/// Filter for the account list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct UserFilter {
    /// Prefix of the email address or username, case-insensitive.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 254)]
    pub q: Option<String>,
    /// Only accounts with this role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
}

/// `PATCH /profile/{id}`. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct UpdateProfile {
    /// New email address. Changing it resets `email_verified`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// A new username.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 64)]
    pub username: Option<String>,
    /// The caller's own password. If it is given and incorrect, nothing changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 72)]
    pub current_password: Option<Secret>,
    /// Language of the emails to the previous and the new address, e.g. de or de-AT. Defaults to the shop's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

/// `GET /users/by-ids?ids=`
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ByIds {
    /// Comma-separated user ids, at most 200.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo200, inline)]
    pub ids: Vec<UserId>,
}

/// An account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct User {
    /// The user's id.
    pub id: UserId,
    /// Email address, in the case in which it was entered. Empty for a guest whom staff detached without one.
    pub email: String,
    /// The user's display name.
    pub username: String,
    /// The user's role. Staff who are not admins have the role of a user.
    pub role: Role,
    /// Whether the user has proved the email address, by a verification or password reset link, or at a login provider.
    pub email_verified: bool,
    /// Whether the user is a guest. A guest has no password, and may have the same email address as other users.
    // Older releases do not send this field.
    #[serde(default)]
    pub is_guest: bool,
    /// The permissions of the account's staff role. Absent for customers, and for admins, who have them all.
    #[serde(default, skip_serializing_if = "Permissions::is_empty")]
    #[schema(value_type = Vec<service::Permission>)]
    #[graphql(skip)]
    pub permissions: Permissions,
    /// Whether logging in needs a second factor. Absent if it does not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub two_factor_enabled: bool,
    /// The addresses that staff without REFUNDS_WRITE have replaced, oldest first. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub previous_emails: Vec<PreviousEmail>,
    /// The links to the same customer's other users. Absent if there are none.
    #[serde(default, skip_serializing_if = "Ties::is_empty")]
    #[graphql(skip)]
    pub ties: Ties,
    /// When the account was created.
    pub created_at: DateTime<Utc>,
    /// When the account last changed.
    #[graphql(skip)]
    pub updated_at: DateTime<Utc>,
}

/// A replaced email address. It keeps the gift card codes of earlier orders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PreviousEmail {
    /// The address.
    pub email: String,
    /// When it was replaced.
    pub replaced_at: DateTime<Utc>,
}

impl User {
    /// Returns the previous address that keeps the gift card codes of an order from this time, if one does.
    pub fn previous_email_at(&self, time: DateTime<Utc>) -> Option<&str> {
        self.previous_emails.iter().find(|previous| time < previous.replaced_at).map(|previous| previous.email.as_str())
    }

    /// Returns whether the user is closed, and kept only to finish their orders.
    pub fn is_closed(&self) -> bool {
        self.ties.erasure_requested_at.is_some()
    }

    /// Returns the name to use in emails: the username, or the email address for a guest, whose username is generated.
    pub fn called(&self) -> &str {
        if self.is_guest { &self.email } else { &self.username }
    }
}

/// Response to [`Register`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Registered {
    /// The new account.
    #[serde(flatten)]
    pub user: User,
    /// Access token, the same kind as [`Login`] returns. Valid for 24 hours from `created_at`.
    pub token: String,
    /// Refresh token, valid for one [`Refresh`].
    pub refresh_token: Secret,
    /// When the refresh token expires.
    pub refresh_expires_at: DateTime<Utc>,
}

/// Response to [`Login`] and [`Refresh`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LoginAnswer {
    /// The bearer token.
    pub token: String,
    /// The authenticated user.
    pub user: User,
    /// Refresh token, valid for one [`Refresh`].
    pub refresh_token: Secret,
    /// When the bearer token expires.
    pub expires_at: DateTime<Utc>,
    /// When the refresh token expires.
    pub refresh_expires_at: DateTime<Utc>,
}

/// Response to `GET /profile/{id}/export`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Export {
    /// When the export was created.
    pub exported_at: DateTime<Utc>,
    /// The account.
    pub user: User,
    /// Its sessions, newest first.
    pub sessions: Vec<Session>,
    /// The address book; absent if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub addresses: Vec<crate::address_book::SavedAddress>,
    /// Its users at login providers; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub identities: Vec<crate::openid::Identity>,
    /// Public metadata; absent if empty.
    #[serde(default, skip_serializing_if = "domain::Metadata::is_empty")]
    pub metadata: domain::Metadata,
}

/// A login session, including all of its token refreshes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Session {
    /// Session id.
    pub id: Uuid,
    /// When the session started.
    pub started_at: DateTime<Utc>,
    /// When the session was last refreshed.
    pub refreshed_at: DateTime<Utc>,
    /// When the session expires unless it is refreshed.
    pub expires_at: DateTime<Utc>,
    /// When the session was revoked, if it was.
    pub revoked_at: Option<DateTime<Utc>>,
}
