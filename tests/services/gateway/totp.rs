//! Tests of the two-factor mutations, against a fake. Codes are checked in the tests of the users service.

use serde_json::{Value, json};
use service::{Caller, Error, Role, async_methods};
use users_client::totp::{
    BeginTotpSetup, BothFactors, ConfirmTotpSetup, TotpApi, TotpEnabled, TotpSetup, TwoFactorStatus,
};
use users_client::{ChangePassword, LoginAnswer, Secret};

use crate::gateway::sessions::{OWN, from, send};
use crate::gateway::shop::{REFRESH_TOKEN, Shop, outside};
use crate::gateway::support::Running;

/// The only code that the fake accepts.
const CODE: &str = "123456";

fn check(code: &Secret) -> Result<(), Error> {
    if code.reveal() == CODE { Ok(()) } else { Err(Error::unprocessable("invalid_totp_code", "incorrect code")) }
}

#[async_methods]
impl TotpApi for Shop {
    async fn encrypt_totp_secrets(&self, _caller: &Caller) -> Result<(), Error> {
        Ok(())
    }

    async fn two_factor_status(&self, _: &Caller) -> Result<TwoFactorStatus, Error> {
        outside()
    }

    async fn begin_totp_setup(&self, _: &Caller, _: BeginTotpSetup) -> Result<TotpSetup, Error> {
        outside()
    }

    async fn confirm_totp_setup(&self, caller: &Caller, input: ConfirmTotpSetup) -> Result<TotpEnabled, Error> {
        self.called(caller, "confirm_totp_setup")?;
        check(&input.code)?;
        Ok(TotpEnabled { recovery_codes: vec![Secret::new("first")], session: self.logged_in() })
    }

    async fn regenerate_recovery_codes(&self, _: &Caller, _: BothFactors) -> Result<Vec<Secret>, Error> {
        outside()
    }

    async fn disable_totp(&self, _: &Caller, _: BothFactors) -> Result<(), Error> {
        outside()
    }

    async fn change_password_and_log_in(&self, caller: &Caller, _: ChangePassword) -> Result<LoginAnswer, Error> {
        self.called(caller, "change_password_and_log_in")?;
        Ok(self.logged_in())
    }
}

/// Sends a mutation with an idempotency key from an admin's browser. Returns its payload, and whether it set the cookie
/// of a new session.
async fn mutate(running: &Running, field: &str, input: &str, selection: &str) -> (Value, bool) {
    let input = format!(r#"{{ {input}, idempotencyKey: "once" }}"#);
    let query = format!("mutation {{ {field}(input: {input}) {{ {selection} userErrors {{ code }} }} }}");
    let token = running.shop.token(Role::Admin);
    let (data, cookie) = send(running, from(OWN, Some("old"), Some(&token), &query)).await;
    (data[field].clone(), cookie.is_some_and(|cookie| cookie.contains(REFRESH_TOKEN)))
}

#[tokio::test]
async fn confirming_the_setup_returns_the_recovery_codes_and_a_new_session() {
    let running = Running::new();
    let (field, selection) = ("confirmTotpSetup", "recoveryCodes token");
    let (confirmed, has_session) = mutate(&running, field, &format!(r#"code: "{CODE}""#), selection).await;
    assert_eq!(confirmed["recoveryCodes"], json!(["first"]));
    assert!(confirmed["token"].is_string() && has_session, "{confirmed}");
    assert_eq!(running.shop.take_keys(), [("confirm_totp_setup", "once".to_owned())]);

    let refused = json!({"recoveryCodes": null, "token": null, "userErrors": [{"code": "INVALID_TOTP_CODE"}]});
    assert_eq!(mutate(&running, field, r#"code: "000000""#, selection).await, (refused, false));
}

#[tokio::test]
async fn a_password_change_begins_a_new_session_without_a_login_that_would_need_a_code() {
    let running = Running::new();
    *running.shop.has_totp.lock().unwrap() = true;
    let input = r#"currentPassword: "old", newPassword: "new""#;
    let (changed, has_session) = mutate(&running, "changePassword", input, "token").await;
    assert!(changed["token"].is_string() && has_session, "{changed}");
    assert_eq!(running.shop.take_calls(), ["profile", "change_password_and_log_in"]);
    assert_eq!(running.shop.take_keys(), [("change_password_and_log_in", "once".to_owned())]);
}
