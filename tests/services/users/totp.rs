//! Tests of two-factor authentication.

use domain::Language;
use futures_util::future::join_all;
use hmac::{Hmac, KeyInit, Mac};
use mail::{Due, Recipients};
use service::{Caller, Error, Permission, TokenKeys};
use users::{Users, UsersConfig};
use users_client::staff::{AcceptInvitation, SetStaffRole, StaffApi};
use users_client::totp::{BeginTotpSetup, BothFactors, ConfirmTotpSetup, TotpApi, TotpEnabled};
use users_client::{ForgottenPassword, Login, LoginAnswer, Refresh, ResetPassword, Secret, UsersApi};

use crate::users::staff::{acceptance, token_of};
use crate::users::support::{PASSWORD, World, anonymous, change, code, config, from, is, keyed, login};

/// Returns the code that an authenticator app shows `steps` time steps from now.
fn app_code(secret: &Secret, steps: i64) -> Secret {
    let key = data_encoding::BASE32_NOPAD.decode(secret.reveal().as_bytes()).unwrap();
    let step = chrono::Utc::now().timestamp() / 30 + steps;
    let mac = <Hmac<sha1::Sha1> as KeyInit>::new_from_slice(&key).unwrap();
    let hash = mac.chain_update(step.to_be_bytes()).finalize().into_bytes().to_vec();
    let number = u32::from_be_bytes(hash[usize::from(hash[19] % 16)..][..4].try_into().unwrap());
    Secret::new(format!("{:06}", (number & 0x7fff_ffff) % 1_000_000))
}

fn with_code(code: &Secret) -> Login {
    Login { totp_code: Some(code.clone()), ..login("ada", PASSWORD) }
}

/// The staff member Ada, who has turned two-factor authentication on.
pub struct Ada {
    before: LoginAnswer,
    caller: Caller,
    secret: Secret,
    first_code: Secret,
    pub enabled: TotpEnabled,
}

impl World {
    pub async fn ada_with_totp(&self) -> Ada {
        let (admin, id) = (self.admin().await, self.register("ada").await.user.id);
        let role = self.staff_role(&admin, "Manager", &[Permission::SystemWrite]).await.unwrap();
        self.users.set_staff_role(&admin, id, SetStaffRole { role_id: role.id }).await.unwrap();
        let before = self.login("ada", PASSWORD).await.unwrap();
        let (caller, input) = (self.caller(&before.token), BeginTotpSetup { password: Secret::new(PASSWORD) });
        let secret = self.users.begin_totp_setup(&keyed(&caller, "begin"), input).await.unwrap().secret;
        assert!(self.login("ada", PASSWORD).await.is_ok(), "an unconfirmed secret has no effect");
        let first_code = app_code(&secret, 0);
        let input = ConfirmTotpSetup { code: first_code.clone() };
        let enabled = self.users.confirm_totp_setup(&keyed(&caller, "confirm"), input).await.unwrap();
        Ada { before, caller: self.caller(&enabled.session.token), secret, first_code, enabled }
    }

    async fn login_with(&self, code: &Secret) -> Result<LoginAnswer, Error> {
        self.users.login(&anonymous(), with_code(code)).await
    }
}

#[tokio::test]
async fn a_login_needs_a_code_and_each_code_works_once() {
    let world = World::new().await;
    let Ada { before, caller, secret, first_code, enabled } = world.ada_with_totp().await;
    let recovery = &enabled.recovery_codes;
    assert!(!world.accepts(&before.token).await && world.accepts(&enabled.session.token).await);
    world.users.refresh(&anonymous(), Refresh { refresh_token: before.refresh_token }).await.unwrap_err();
    assert!(!world.stores(secret.reveal()).await && !world.stores(recovery[0].reveal()).await);

    assert_eq!(code(world.login("ada", "wrong horse").await), is(401, "invalid_credentials"));
    assert_eq!(code(world.login("ada", PASSWORD).await), is(422, "totp_required"));
    assert_eq!(code(world.login_with(&first_code).await), is(422, "invalid_totp_code"));
    for next in [app_code(&secret, 1), Secret::new(recovery[0].reveal().to_uppercase())] {
        let logins = join_all([world.login_with(&next), world.login_with(&next)]).await;
        assert_eq!(logins.iter().filter(|login| login.is_ok()).count(), 1);
    }
    assert_eq!(world.users.two_factor_status(&caller).await.unwrap().recovery_codes_left, 9);

    let rotated = TokenKeys::new("another secret of at least thirty-two bytes", None).unwrap();
    let rotated = Users::new(world.db.database(users::SERVICE, users::SCHEMA), rotated, config());
    rotated.login(&anonymous(), with_code(&recovery[1])).await.unwrap();
}

#[tokio::test]
async fn without_the_key_only_recovery_codes_work_and_nothing_is_lost() {
    let world = World::new().await;
    let Ada { secret, enabled, .. } = world.ada_with_totp().await;
    let bytes = data_encoding::BASE32_NOPAD.decode(secret.reveal().as_bytes()).unwrap();
    assert!(!world.stores(&hex::encode(bytes)).await);
    let seeds = "SELECT FROM users.idempotency_records WHERE result::text LIKE '%encrypted:%'";
    assert_eq!(world.db.owner().await.query(seeds, &[]).await.unwrap().len(), 2);

    let keyring = secrets::Keyring::of_jwt_secret("another key");
    let (vault, keyless) = (world.vault(keyring.clone()), world.another(UsersConfig { keyring, ..config() }));
    assert_eq!(vault.reseal().await.unwrap(), 0);
    assert_eq!(vault.survey().await.unwrap().lost[0].0, "Two-factor authentication of ada@example.com");
    let next = app_code(&secret, 1);
    assert_eq!(code(keyless.login(&anonymous(), login("ada", PASSWORD)).await), is(422, "totp_required"));
    assert_eq!(code(keyless.login(&anonymous(), with_code(&next)).await), is(422, "totp_secret_unreadable"));
    keyless.login(&anonymous(), with_code(&enabled.recovery_codes[0])).await.unwrap();
    world.login_with(&next).await.unwrap();
}

#[tokio::test]
async fn an_upgraded_shop_encrypts_when_an_admin_asks_and_sessions_continue() {
    let world = World::new().await;
    world.db.owner().await.batch_execute("DELETE FROM users.secret_encryption").await.unwrap();
    let (ada, vault) = (world.ada_with_totp().await, world.vault(config().keyring));
    assert_eq!((vault.reseal().await.unwrap(), vault.survey().await.unwrap().plain), (0, 1));

    world.users.encrypt_totp_secrets(&world.admin().await).await.unwrap();
    assert_eq!(vault.survey().await.unwrap().current, 1);
    assert!(world.accepts(&ada.enabled.session.token).await);
    world.login_with(&app_code(&ada.secret, 1)).await.unwrap();
}

#[tokio::test]
async fn wrong_codes_are_limited_per_account_from_all_networks() {
    let world = World::new().await;
    let recovery = world.ada_with_totp().await.enabled.recovery_codes;
    let (wrong, networks) = (Secret::new("wrong"), (0..15).map(|n| from(&format!("192.0.2.{n}"))).collect::<Vec<_>>());
    let guesses = join_all(networks.iter().map(|network| world.users.login(network, with_code(&wrong)))).await;
    assert_eq!(guesses.into_iter().map(code).filter(|refusal| *refusal == is(422, "invalid_totp_code")).count(), 10);
    assert_eq!(code(world.login_with(&recovery[0]).await), is(429, "too_many_requests"));

    let database = world.db.database(users::SERVICE, users::SCHEMA);
    users::reset_totp(&database, &Caller::at_the_shell("root"), "Ada@example.com").await.unwrap();
    assert!(!world.login("ada", PASSWORD).await.unwrap().user.two_factor_enabled);
}

#[tokio::test]
async fn a_password_reset_needs_the_code_and_a_password_change_does_not() {
    let world = World::with(UsersConfig { sends_email: true.into(), ..config() }).await;
    let ada = world.ada_with_totp().await;
    let forgotten = ForgottenPassword { email: "ada@example.com".into(), language: Language::English };
    world.users.request_password_reset(&anonymous(), forgotten).await.unwrap();
    let sql = "SELECT id, user_id, template, data FROM users.mails WHERE template = 'password_reset'";
    let row = world.db.owner().await.query_one(sql, &[]).await.unwrap();
    let email = Due {
        id: row.get(0),
        user_id: row.get(1),
        template: row.get(2),
        language: Language::English,
        data: row.get(3),
    };
    let token = Secret::new(world.users.data(&email).await.unwrap().unwrap()["token"].as_str().unwrap());
    let reset = |totp_code: Option<Secret>| ResetPassword {
        token: token.clone(),
        new_password: Secret::new("battery staple"),
        language: Language::English,
        totp_code,
    };
    assert_eq!(code(world.users.reset_password(&anonymous(), reset(None)).await), is(422, "totp_required"));
    let wrong = world.users.reset_password(&anonymous(), reset(Some(ada.first_code))).await;
    assert_eq!(code(wrong), is(422, "invalid_totp_code"));
    let opened = world.users.reset_password(&anonymous(), reset(Some(app_code(&ada.secret, 1)))).await.unwrap();

    let stale = world.users.change_password_and_log_in(&ada.caller, change("battery staple", PASSWORD)).await;
    assert_eq!(code(stale), is(403, "forbidden"));
    let caller = world.caller(&opened.token);
    let changed = world.users.change_password_and_log_in(&caller, change("battery staple", PASSWORD)).await.unwrap();
    assert!(world.accepts(&changed.token).await && !world.accepts(&opened.token).await);
    world.users.refresh(&anonymous(), Refresh { refresh_token: changed.refresh_token }).await.unwrap();
}

#[tokio::test]
async fn an_invitation_needs_the_code_and_only_others_reset_without_one() {
    let world = World::new().await;
    let (ada, admin) = (world.ada_with_totp().await, world.admin().await);
    let id = ada.before.user.id;
    assert_eq!(code(world.users.reset_staff_totp(&ada.caller, id).await), is(409, "own_totp_reset"));
    world.users.remove_staff_member(&admin, id).await.unwrap();
    let role = world.staff_role(&admin, "Reader", &[Permission::OrdersRead]).await.unwrap();
    let accept = acceptance(&token_of(&world.invite(&admin, "ada", &role).await.unwrap()), "ada");
    assert_eq!(code(world.users.accept_invitation(&anonymous(), accept.clone()).await), is(422, "totp_required"));
    let accept = AcceptInvitation { totp_code: Some(app_code(&ada.secret, 1)), ..accept };
    let session = world.users.accept_invitation(&anonymous(), accept).await.unwrap();

    world.users.reset_staff_totp(&admin, id).await.unwrap();
    assert!(!world.accepts(&session.token).await && world.login("ada", PASSWORD).await.is_ok());
}

#[tokio::test]
async fn new_recovery_codes_and_turning_off_need_both_factors() {
    let world = World::new().await;
    let Ada { caller, enabled, .. } = world.ada_with_totp().await;
    let old = enabled.recovery_codes;
    let factors = |password: &str, code: &Secret| BothFactors { password: Secret::new(password), code: code.clone() };
    let begun = world.users.begin_totp_setup(&caller, BeginTotpSetup { password: Secret::new(PASSWORD) }).await;
    assert_eq!(code(begun), is(409, "totp_already_enabled"));
    let guessed = world.users.regenerate_recovery_codes(&caller, factors("wrong horse", &old[0])).await;
    assert_eq!(code(guessed), is(422, "validation_failed"));
    let once = keyed(&caller, "regenerate");
    let new = world.users.regenerate_recovery_codes(&once, factors(PASSWORD, &old[0])).await.unwrap();
    assert_eq!(world.users.regenerate_recovery_codes(&once, factors(PASSWORD, &old[0])).await.unwrap(), new);

    assert_eq!(code(world.users.disable_totp(&caller, factors(PASSWORD, &old[1])).await), is(422, "invalid_totp_code"));
    world.users.disable_totp(&caller, factors(PASSWORD, &new[0])).await.unwrap();
    assert!(world.login("ada", PASSWORD).await.is_ok());
}
