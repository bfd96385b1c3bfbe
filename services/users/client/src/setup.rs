//! Shop setup: the first admin, the demo logins and the test email.

use std::time::Duration;

use domain::UserId;
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use shop_settings::Shop;

use crate::{LoginAnswer, Secret, UsersClient};

/// Longer than the service waits for the mail server.
const TEST_EMAIL_TIMEOUT: Duration = Duration::from_secs(25);

/// `POST /setup/admin`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct FirstAdmin {
    /// The token of the setup link. The demo admin omits it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Password, max_length = 64)]
    pub token: Option<Secret>,
    /// Email address. Must be unique, ignoring case.
    #[schema(example = "ada@example.com", max_length = 254)]
    pub email: String,
    /// Username of 1 to 64 characters. Must be unique.
    #[schema(example = "ada", min_length = 1, max_length = 64)]
    pub username: String,
    /// Password of at least 8 characters and at most 72 bytes.
    #[schema(value_type = String, format = Password, min_length = 8, max_length = 72)]
    pub password: Secret,
}

/// The part of the shop's setup that the users service knows. A demo login is an account with a demo email address
/// and its public password.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SetupStatus {
    /// Whether a mail server is connected.
    pub sends_email: bool,
    /// Whether a demo login exists.
    pub has_demo_logins: bool,
    /// Whether an admin exists who is not a demo login.
    pub has_own_admin: bool,
    /// Whether the caller is a demo login.
    pub caller_is_demo: bool,
    /// Whether the shop has or had demo accounts, so that anybody may have been its admin.
    #[serde(default)]
    pub was_demo: bool,
    /// The demo admin's account, while its password is public or locked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub demo_admin_id: Option<UserId>,
    /// Whether backups are scheduled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub has_backups: Option<bool>,
}

/// The result of sending a test email.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TestEmail {
    /// The caller's email address.
    pub recipient: String,
    /// Why the email was not sent, with the mail server's reply; `None` if the server accepted it.
    pub failure: Option<String>,
}

/// Request to render a customer email with example data.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct PreviewEmail {
    /// The email and its wording, which is not saved.
    pub wording: shop_settings::EmailText,
    /// Whether to also send it to the caller's own address. A shop can send 20 test emails an hour.
    #[serde(default)]
    #[graphql(default = false)]
    pub send: bool,
}

/// A customer email with example data.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct EmailPreview {
    /// The subject line.
    pub subject: String,
    /// The plain-text part.
    pub text: String,
    /// The HTML part.
    pub html: String,
}

/// Shop setup.
#[service::api(client = UsersClient, tag = "setup")]
pub trait SetupApi: Send + Sync {
    /// Creates the first admin who is not a demo login. Needs the token of a setup link, or the demo admin as caller.
    // Errors: 422 `invalid_setup_token`; 409 `admin_exists` for an admin without a token; those of a registration.
    #[post("/setup/admin", public, status = 201, errors(409))]
    async fn create_first_admin(&self, caller: &Caller, input: FirstAdmin) -> Result<LoginAnswer, Error>;

    /// Whether email is configured, and whether demo logins and other admins exist ({access}).
    #[get("/setup", staff(SettingsRead))]
    async fn setup_status(&self, caller: &Caller) -> Result<SetupStatus, Error>;

    /// Returns the last known shop settings, without the storefront's password ({access}). A gateway that starts while the
    /// cart service is down serves staff with them.
    #[get("/setup/shop", staff(SettingsRead))]
    async fn last_known_shop(&self, caller: &Caller) -> Result<Shop, Error>;

    /// Closes the demo accounts that have their public password, and keeps them from being created again (ADMIN role).
    // Can be repeated. Errors: 409 `own_admin_required` if the caller is one of them, or no other admin exists.
    #[delete("/setup/demo-logins", admin, ignores_key,
        responses((status = 204, description = "No demo login is left")), errors(409))]
    async fn remove_demo_logins(&self, caller: &Caller) -> Result<(), Error>;

    /// Sends an email to the caller at once, and returns the mail server's error, if any ({access}).
    // Errors: 409 `no_mail`; 429 after 20 emails in an hour.
    #[post("/setup/test-email", staff(SettingsWrite), ignores_key, timeout = TEST_EMAIL_TIMEOUT, errors(404, 409, 429))]
    async fn send_test_email(&self, caller: &Caller) -> Result<TestEmail, Error>;

    /// Renders a customer email with example data, and can send it to the caller as a test email ({access}).
    #[post("/setup/email-previews", staff(SettingsWrite), ignores_key, timeout = TEST_EMAIL_TIMEOUT, errors(404, 409, 429))]
    async fn preview_email(&self, caller: &Caller, input: PreviewEmail) -> Result<EmailPreview, Error>;
}
