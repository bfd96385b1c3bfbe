//! Tests of login with an OpenID Connect provider.

mod provider;

use std::collections::HashMap;
use std::sync::Arc;

use chrono::Utc;
use serde_json::{Value, json};
use service::guarded_client::Hosts;
use service::{Caller, Error, Role};
use url::Url;
use users::UsersConfig;
use users::connections::{Connections, Console, Follower};
use users::openid::ProviderLogins;
use users_client::connections::{Confirmation, ConnectionStatus, ConsoleConnections, Variables};
use users_client::openid::{
    BeginProviderLogin, CompleteProviderLogin, ConnectLogin, ProviderLoginApi, ProviderLoginResult,
};
use users_client::{CloseAccount, LoginAnswer, Refresh, Secret, UpdateProfile, UsersApi};

use self::provider::{CLIENT_ID, CLIENT_SECRET, Provider};
use crate::users::imports::import_person;
use crate::users::support::{PASSWORD, World, anonymous, change, code, config, from, is};

struct Shop {
    world: World,
    provider: Provider,
    logins: Arc<ProviderLogins>,
    owner: Caller,
}

fn logins(users: Arc<users::Users>) -> Arc<ProviderLogins> {
    let mut environment = Variables::default();
    environment.set("BACKEND_URL", Some("https://api.shop.example"));
    let console =
        Console { allowed: ConsoleConnections::Local, keyring: config().keyring, environment, templates: Vec::new() };
    let follower =
        Follower::new(console, mail::Mailer::unconnected(false.into(), shop_settings::Shop::default().into()));
    ProviderLogins::new(users.clone(), Connections::new(users, follower))
}

/// The claims of the provider's user with this name.
fn claims(name: &str) -> Value {
    json!({"sub": name, "email": format!("{name}@example.com"), "email_verified": true})
}

fn with(mut claims: Value, name: &str, value: Value) -> Value {
    claims[name] = value;
    claims
}

impl Shop {
    async fn new() -> Shop {
        let world = World::with(UsersConfig { provider_hosts: Hosts::Any, sends_email: true.into(), ..config() }).await;
        world.register("owner").await;
        users::promote(&world.db.database(users::SERVICE, users::SCHEMA), "owner@example.com").await.unwrap();
        let owner = world.caller(&world.login("owner", PASSWORD).await.unwrap().token);
        let shop = Shop { logins: logins(world.users.clone()), provider: Provider::start().await, world, owner };
        shop.connect(shop.form()).await.unwrap();
        shop
    }

    fn form(&self) -> ConnectLogin {
        ConnectLogin {
            password: Secret::new(PASSWORD),
            name: "Acme".to_owned(),
            issuer: format!("{}/", self.provider.issuer),
            client_id: CLIENT_ID.to_owned(),
            client_secret: Some(Secret::new(CLIENT_SECRET)),
            shop_url: Some("https://shop.example".to_owned()),
        }
    }

    async fn connect(&self, form: ConnectLogin) -> Result<ConnectionStatus, Error> {
        self.logins.connect_login(&self.owner, form).await
    }

    /// Begins a login, and returns the request with which the browser comes back.
    async fn visit(&self, claims: Value) -> CompleteProviderLogin {
        let begun = self.logins.begin_provider_login(&anonymous(), BeginProviderLogin { redirect_uri: None }).await;
        let begun = begun.unwrap();
        let query: HashMap<_, _> = Url::parse(&begun.url).unwrap().query_pairs().into_owned().collect();
        let (state, code) = (Secret::new(&query["state"]), Secret::new(self.provider.authorize(query, claims)));
        CompleteProviderLogin { attempt: begun.attempt, state, code, totp_code: None, password: None }
    }

    async fn complete(&self, input: CompleteProviderLogin) -> Result<ProviderLoginResult, Error> {
        self.logins.complete_provider_login(&anonymous(), input).await
    }

    async fn log_in(&self, claims: Value) -> Result<LoginAnswer, Error> {
        Ok(self.complete(self.visit(claims).await).await?.session.unwrap())
    }

    async fn sql(&self, statement: &str) -> u64 {
        self.world.db.owner().await.execute(statement, &[]).await.unwrap()
    }

    async fn is_open(&self, refresh_token: &Secret) -> bool {
        self.world.users.refresh(&anonymous(), Refresh { refresh_token: refresh_token.clone() }).await.is_ok()
    }
}

#[tokio::test]
async fn a_wrong_response_of_the_provider_lets_nobody_in_and_says_why() {
    let shop = Shop::new().await;
    let cases = [
        ("iss", json!("https://other.example"), "invalid_id_token", "wrong issuer"),
        ("aud", json!("another client"), "invalid_id_token", "wrong audience"),
        ("aud", json!([CLIENT_ID, "another client"]), "invalid_id_token", "wrong audience"),
        ("azp", json!("another client"), "invalid_id_token", "wrong audience"),
        ("nonce", json!("another"), "invalid_id_token", "wrong nonce"),
        ("nonce", Value::Null, "invalid_id_token", "wrong nonce"),
        ("exp", json!(Utc::now().timestamp() - 120), "invalid_id_token", "has expired"),
        ("nbf", json!(Utc::now().timestamp() + 600), "invalid_id_token", "not valid yet"),
        ("sub", json!(""), "invalid_id_token", "no valid subject"),
        ("other_key", json!(true), "invalid_id_token", "wrong signature"),
        ("email_verified", json!(false), "provider_email_unverified", "not verified"),
        ("email_verified", json!("false"), "provider_email_unverified", "not verified"),
        ("email", json!("ada"), "provider_email_unverified", "no valid email address"),
    ];
    for (claim, value, expected, reason) in cases {
        let input = shop.visit(with(claims("ada"), claim, value)).await;
        let error = shop.logins.complete_provider_login(&from("198.51.100.1"), input).await.unwrap_err();
        assert!(error.code == expected && error.message.contains(reason), "{claim}: {error:?}");
    }
    let of_another = json!({"sub": "ada", "userinfo": claims("bob")});
    assert!(shop.log_in(of_another).await.unwrap_err().message.contains("another user"));

    let (own, other) = (shop.visit(claims("ada")).await, shop.visit(claims("ada")).await);
    let in_another_browser = CompleteProviderLogin { attempt: own.attempt.clone(), ..other.clone() };
    assert_eq!(code(shop.complete(in_another_browser).await), is(422, "login_state_mismatch"));
    let error = shop.complete(CompleteProviderLogin { code: other.code, ..own.clone() }).await.unwrap_err();
    assert!(error.message.ends_with("invalid_grant"), "PKCE ties the code to its attempt: {error:?}");
    assert_eq!(shop.sql("SELECT FROM users.users WHERE username <> 'owner'").await, 0);

    assert!(shop.complete(own.clone()).await.unwrap().session.is_some());
    // Only rejected codes count, so the failures above have left this network its whole limit.
    for _ in 0..200 {
        let repeated = shop.logins.complete_provider_login(&from("198.51.100.1"), own.clone()).await;
        assert_eq!(code(repeated), is(409, "provider_login_failed"));
    }
    assert_eq!(code(shop.logins.complete_provider_login(&from("198.51.100.1"), own).await).0, 429);
}

#[tokio::test]
async fn a_provider_creates_a_customer_who_can_set_a_password_or_close_the_account() {
    let shop = Shop::new().await;
    let users = &shop.world.users;
    let ada = shop.log_in(json!({"sub": "ada", "role": "admin", "userinfo": claims("ada")})).await.unwrap();
    assert!(ada.user.email_verified && ada.user.role == Role::User && ada.user.permissions.is_empty());
    assert!(shop.is_open(&ada.refresh_token).await);
    let moved = shop.log_in(with(claims("ada"), "email", json!("owner@example.com"))).await.unwrap();
    assert_eq!((moved.user.id, &*moved.user.email), (ada.user.id, "ada@example.com"), "the subject decides");

    let caller = shop.world.caller(&ada.token);
    let identities = users.export(&caller, ada.user.id).await.unwrap().identities;
    assert_eq!((&identities[0].issuer, &*identities[0].subject), (&shop.provider.issuer, "ada"));
    assert!(!shop.logins.password_status(&caller).await.unwrap().has_password);
    assert_eq!(code(shop.world.login("ada", "").await), is(401, "invalid_credentials"));
    assert_eq!(code(users.change_password(&caller, change("a guess", PASSWORD)).await), is(409, "no_password"));
    users.change_password(&caller, change("", PASSWORD)).await.unwrap();
    let caller = shop.world.caller(&shop.world.login("ada", PASSWORD).await.unwrap().token);
    assert_eq!(code(users.change_password(&caller, change("", "another one")).await).0, 422);
    assert_eq!(code(users.close_account(&caller, CloseAccount { password: None, language: None }).await).0, 422);

    let bob = shop.log_in(claims("bob")).await.unwrap();
    users.close_account(&shop.world.caller(&bob.token), CloseAccount { password: None, language: None }).await.unwrap();
    assert_eq!(shop.sql("SELECT FROM users.identities WHERE subject = 'bob'").await, 0);
    assert_ne!(shop.log_in(claims("bob")).await.unwrap().user.id, bob.user.id);

    import_person(&shop.world, "ines", &[]).await;
    assert!(!shop.log_in(claims("ines")).await.unwrap().user.is_guest);
    assert_eq!(shop.sql("SELECT FROM users.users WHERE email = 'ines@example.com'").await, 1);
}

#[tokio::test]
async fn a_provider_login_ends_all_other_access_to_an_unverified_account() {
    let shop = Shop::new().await;
    let (world, ada, bob) = (&shop.world, shop.world.register("ada").await, shop.world.register("bob").await);
    shop.sql("UPDATE users.users SET email_verified = true WHERE username = 'bob'").await;
    assert_eq!(shop.log_in(claims("bob")).await.unwrap().user.id, bob.user.id);
    assert!(world.login("bob", PASSWORD).await.is_ok() && shop.is_open(&bob.refresh_token).await);

    shop.log_in(with(claims("ada"), "email_verified", json!(false))).await.unwrap_err();
    assert!(world.login("ada", PASSWORD).await.is_ok());
    let session = shop.log_in(with(claims("ada"), "email", json!("ADA@example.com"))).await.unwrap();
    assert!(session.user.id == ada.user.id && world.accepts(&session.token).await);
    assert!(!world.accepts(&ada.token).await && !shop.is_open(&ada.refresh_token).await);
    assert_eq!(code(world.login("ada", PASSWORD).await), is(401, "invalid_credentials"));
    let in_flight = world.users.change_password(&world.caller(&ada.token), change("", PASSWORD)).await;
    assert_eq!(code(in_flight).0, 403, "a process may not know of the revocation yet");

    // Two accounts with an identity take addresses of other people.
    let mut ids = Vec::new();
    for (name, taken) in [("eve", "cy"), ("mal", "di")] {
        let session = shop.log_in(claims(name)).await.unwrap();
        let change = UpdateProfile { email: Some(format!("{taken}@example.com")), ..UpdateProfile::default() };
        ids.push(world.users.update_profile(&world.caller(&session.token), session.user.id, change).await.unwrap().id);
    }
    assert_eq!(code(shop.log_in(claims("cy")).await), is(409, "email_recently_changed"));
    shop.sql("UPDATE users.users SET email_changed_at = now() - interval '8 days'").await;
    assert_eq!(shop.log_in(claims("cy")).await.unwrap().user.id, ids[0]);
    world.request_reset(&anonymous(), "di").await.unwrap();
    world.reset(&anonymous(), &world.link().await.unwrap(), PASSWORD).await.unwrap();
    for name in ["eve", "mal"] {
        assert!(!ids.contains(&shop.log_in(claims(name)).await.unwrap().user.id), "{name}");
    }
}

#[tokio::test]
async fn recovering_an_account_unlinks_its_identities() {
    let shop = Shop::new().await;
    let (world, linked) = (&shop.world, async || shop.sql("SELECT FROM users.identities").await);
    let readdress = async |caller: &Caller, id, email: &str, password: Option<&str>| {
        let (email, current_password) = (Some(email.to_owned()), password.map(Secret::new));
        let change = UpdateProfile { email, current_password, ..UpdateProfile::default() };
        world.users.update_profile(caller, id, change).await.unwrap();
    };
    let ada = shop.log_in(claims("ada")).await.unwrap();
    world.request_reset(&anonymous(), "ada").await.unwrap();
    world.reset(&anonymous(), &world.link().await.unwrap(), PASSWORD).await.unwrap();
    assert_eq!(linked().await, 0, "also if the address was verified");

    let caller = world.caller(&shop.log_in(claims("ada")).await.unwrap().token);
    readdress(&caller, ada.user.id, "ADA@example.com", Some(PASSWORD)).await;
    assert_eq!(linked().await, 1, "the address is the same");
    readdress(&caller, ada.user.id, "ada@other.example", Some(PASSWORD)).await;
    assert_eq!(linked().await, 0);

    let bob = shop.log_in(claims("bob")).await.unwrap();
    readdress(&world.caller(&bob.token), bob.user.id, "bob@other.example", None).await;
    assert_eq!(linked().await, 1, "he has no other way in");
    readdress(&shop.owner, bob.user.id, "bob@third.example", None).await;
    assert_eq!(linked().await, 0);
}

#[tokio::test]
async fn an_address_that_the_provider_does_not_vouch_for_needs_the_password_once() {
    let shop = Shop::new().await;
    shop.world.register("bob").await;
    let unflagged = |name| json!({"sub": name, "userinfo": {"sub": name, "email": format!("{name}@example.com")}});
    let with_password = async |claims: Value| {
        let first = shop.visit(claims).await;
        let result = shop.complete(first.clone()).await.unwrap();
        assert!(result.needs_password && result.session.is_none());
        let second = CompleteProviderLogin { attempt: result.attempt.unwrap(), ..first };
        let with = |password| CompleteProviderLogin { password: Some(Secret::new(password)), ..second.clone() };
        assert_eq!(shop.complete(with("not the password")).await.unwrap_err().fields[0].field, "password");
        assert!(shop.complete(second.clone()).await.unwrap().needs_password);
        shop.complete(with(PASSWORD)).await.unwrap().session.unwrap();
        assert_eq!(code(shop.complete(second).await), is(409, "provider_login_failed"), "the attempt alone");
    };
    // Staff need it even if the address was verified.
    for (name, claims) in [("owner", claims("owner")), ("bob", unflagged("bob"))] {
        with_password(claims.clone()).await;
        shop.log_in(claims).await.unwrap();
        shop.world.login(name, PASSWORD).await.unwrap();
    }
    assert!(!shop.log_in(unflagged("eve")).await.unwrap().user.email_verified);
    let another = with(with(unflagged("mallory"), "email", json!("eve@example.com")), "xms_edov", json!(false));
    assert_eq!(code(shop.log_in(another.clone()).await), is(409, "provider_link_needs_password"));
    assert!(shop.log_in(with(another, "xms_edov", json!(true))).await.unwrap().user.email_verified);

    // Entra also sends that claim for the guests of its tenant.
    let of_entra =
        |acct: u8| json!({"sub": acct.to_string(), "email": "owner@example.com", "xms_edov": true, "acct": acct});
    shop.log_in(of_entra(0)).await.unwrap();
    with_password(of_entra(1)).await;

    // As Prost 0.5.0 linked them. An account without a password has no other way in.
    shop.log_in(unflagged("zoe")).await.unwrap();
    shop.sql("UPDATE users.identities SET is_proven = false").await;
    with_password(with(with(claims("owner"), "email", json!("moved@other.example")), "hd", json!("other.example")))
        .await;
    shop.log_in(unflagged("zoe")).await.unwrap();
}

#[tokio::test]
async fn a_provider_login_of_staff_needs_their_second_factor() {
    let shop = Shop::new().await;
    let codes = shop.world.ada_with_totp().await.enabled.recovery_codes;
    let first = shop.visit(with(claims("ada"), "hd", json!("example.com"))).await;
    let result = shop.complete(first.clone()).await.unwrap();
    assert!(result.session.is_none());
    let second = CompleteProviderLogin { attempt: result.attempt.unwrap(), ..first };
    let with_code = |code: &Secret| CompleteProviderLogin { totp_code: Some(code.clone()), ..second.clone() };
    assert_eq!(code(shop.complete(with_code(&Secret::new("wrong"))).await), is(422, "invalid_totp_code"));
    assert!(shop.complete(second.clone()).await.unwrap().session.is_none());
    assert_eq!(shop.sql("SELECT FROM users.identities").await, 0);
    assert_eq!(code(shop.world.login("ada", PASSWORD).await), is(422, "totp_required"), "her password still works");

    let session = shop.complete(with_code(&codes[0])).await.unwrap().session.unwrap();
    assert!(!session.user.permissions.is_empty());
    assert_eq!(code(shop.complete(with_code(&codes[0])).await), is(422, "invalid_totp_code"));
    assert!(shop.complete(shop.visit(claims("ada")).await).await.unwrap().session.is_none(), "also once linked");

    let caller = shop.world.caller(&session.token);
    shop.sql("UPDATE users.identities SET last_login_at = now() - interval '16 minutes'").await;
    let set_password = || shop.world.users.change_password(&caller, change("", PASSWORD));
    assert_eq!(code(set_password().await), is(409, "recent_login_required"));
    shop.complete(with_code(&codes[1])).await.unwrap();
    set_password().await.unwrap();

    shop.sql("UPDATE users.users SET totp_enabled = false").await;
    assert_eq!(code(shop.complete(second.clone()).await), is(409, "provider_login_failed"));
}

#[tokio::test]
async fn a_login_provider_is_tested_before_it_is_saved_and_returns_only_to_the_shop() {
    let shop = Shop::new().await;
    let refusal = async |form| shop.connect(form).await.unwrap_err();
    let wrong_secret = ConnectLogin { client_secret: Some(Secret::new("wrong")), ..shop.form() };
    assert!(refusal(wrong_secret).await.message.contains("rejects the client"));
    let moved = ConnectLogin { issuer: format!("{}/moved", shop.provider.issuer), ..shop.form() };
    assert!(refusal(moved.clone()).await.message.contains("names another issuer"));
    assert_eq!(refusal(ConnectLogin { client_secret: None, ..moved }).await.fields[0].field, "client_secret");
    assert_eq!(
        refusal(ConnectLogin { password: Secret::new("wrong"), ..shop.form() }).await.fields[0].field,
        "password"
    );
    let posting = ConnectLogin { issuer: format!("{}/posting", shop.provider.issuer), ..shop.form() };
    assert!(shop.connect(posting).await.unwrap_err().message.contains("form_post"));
    let guarded = logins(shop.world.another(config())).connect_login(&shop.owner, shop.form()).await.unwrap_err();
    assert!(guarded.message.contains("LOGIN_ALLOW_PRIVATE"), "{guarded:?}");

    shop.connect(ConnectLogin { name: "Acme ID".into(), client_secret: None, shop_url: None, ..shop.form() })
        .await
        .unwrap();
    assert_eq!(shop.logins.provider_offer(&anonymous()).await.unwrap().name.unwrap(), "Acme ID");
    assert_eq!(shop.sql("SELECT FROM users.connections WHERE sealed NOT LIKE '%s3cret%'").await, 1);

    let begin = async |uri: &str| {
        shop.logins.begin_provider_login(&anonymous(), BeginProviderLogin { redirect_uri: Some(uri.to_owned()) }).await
    };
    assert!(begin("https://shop.example/login").await.is_ok() && begin("https://api.shop.example/login").await.is_ok());
    for uri in
        ["https://other.example/login", "https://shop.example.other.example/login", "https://shop.example/login/.."]
    {
        assert_eq!(begin(uri).await.unwrap_err().fields[0].field, "redirect_uri");
    }

    let begun = shop.visit(claims("ada")).await;
    shop.logins.disconnect_login(&shop.owner, Confirmation { password: Secret::new(PASSWORD) }).await.unwrap();
    assert_eq!(code(shop.complete(begun).await), is(409, "no_login_provider"));
}
