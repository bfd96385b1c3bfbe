//! Two-factor authentication with time-based one-time passwords (TOTP) and recovery codes.

use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{ChangePassword, LoginAnswer, Secret, UsersClient};

/// Returns the error for a login that lacks the account's second factor.
pub fn code_required() -> Error {
    Error::unprocessable("totp_required", "enter the code from your authenticator app, or a recovery code")
}

/// The state of an account's two-factor authentication.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct TwoFactorStatus {
    /// Whether logging in needs a TOTP or recovery code.
    pub enabled: bool,
    /// The number of unused recovery codes.
    pub recovery_codes_left: i32,
}

/// `POST /totp/setup`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct BeginTotpSetup {
    /// The account's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
}

/// The secret to enter in an authenticator app.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TotpSetup {
    /// The secret in base 32.
    pub secret: Secret,
    /// The `otpauth://` URL, for a QR code.
    pub otpauth_url: Secret,
}

/// `POST /totp/confirm`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ConfirmTotpSetup {
    /// The authenticator app's current code.
    #[schema(value_type = String, format = Password, max_length = 64)]
    pub code: Secret,
}

/// Response to [`ConfirmTotpSetup`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TotpEnabled {
    /// Ten single-use recovery codes.
    pub recovery_codes: Vec<Secret>,
    /// The session that replaces all others.
    pub session: LoginAnswer,
}

/// `POST /totp/recovery-codes` and `POST /totp/disable`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct BothFactors {
    /// The account's password.
    #[schema(value_type = String, format = Password, max_length = 72)]
    pub password: Secret,
    /// A TOTP or recovery code.
    #[schema(value_type = String, format = Password, max_length = 64)]
    pub code: Secret,
}

/// Two-factor authentication of the caller's own account.
///
/// Errors of operations that take a code: 422 `invalid_totp_code` or `totp_secret_unreadable`; 429 after 10 wrong codes
/// in an hour.
#[service::api(client = UsersClient, tag = "two-factor")]
pub trait TotpApi: Send + Sync {
    /// Whether the caller has two-factor authentication, and how many recovery codes are left.
    #[get("/totp", signed_in, errors(404))]
    async fn two_factor_status(&self, caller: &Caller) -> Result<TwoFactorStatus, Error>;

    /// Creates a TOTP secret, which has no effect until it is confirmed (staff and admins).
    // Errors: 409 `totp_already_enabled`.
    #[post("/totp/setup", any_staff, errors(404, 429))]
    async fn begin_totp_setup(&self, caller: &Caller, input: BeginTotpSetup) -> Result<TotpSetup, Error>;

    /// Turns two-factor authentication on, and replaces all sessions with a new one (staff and admins).
    // Errors: 409 `totp_already_enabled`, `totp_setup_not_begun`.
    #[post("/totp/confirm", any_staff, errors(404, 429))]
    async fn confirm_totp_setup(&self, caller: &Caller, input: ConfirmTotpSetup) -> Result<TotpEnabled, Error>;

    /// Replaces the caller's recovery codes, and returns the new ones.
    // Errors: 409 `totp_not_enabled`.
    #[post("/totp/recovery-codes", signed_in, errors(404, 429))]
    async fn regenerate_recovery_codes(&self, caller: &Caller, input: BothFactors) -> Result<Vec<Secret>, Error>;

    /// Turns the caller's two-factor authentication off.
    // Errors: 409 `totp_not_enabled`.
    #[post("/totp/disable", signed_in, errors(404, 429))]
    async fn disable_totp(&self, caller: &Caller, input: BothFactors) -> Result<(), Error>;

    /// Encrypts the TOTP secrets of all accounts from now on; 0.2.0 then cannot read them ({access}).
    #[post("/totp/encrypt-secrets", admin)]
    async fn encrypt_totp_secrets(&self, caller: &Caller) -> Result<(), Error>;

    /// Changes the password and replaces all sessions with a new one, for which no second factor is needed.
    // Logging in again would need a code.
    #[post("/password/change", signed_in, tag = "users", errors(404, 429))]
    async fn change_password_and_log_in(&self, caller: &Caller, input: ChangePassword) -> Result<LoginAnswer, Error>;
}
