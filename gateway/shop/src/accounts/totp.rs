//! The status of an account's two-factor authentication.

use graphql::SimpleObject;

/// The state of an account's two-factor authentication.
#[derive(Debug, Default, SimpleObject)]
pub struct TwoFactorStatus {
    /// Whether logging in needs a TOTP or recovery code.
    pub enabled: bool,
    /// The number of unused recovery codes.
    pub recovery_codes_left: i32,
}
