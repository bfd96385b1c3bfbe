//! Tests of password reset emails and their links.

use std::time::{Duration, Instant};

use domain::Language;
use futures_util::future::join_all;
use mail::{Due, MailConfig, Recipients};
use service::{Caller, Env, Error};
use users::UsersConfig;
use users_client::{ForgottenPassword, LoginAnswer, Refresh, ResetPassword, Secret, UpdateProfile, UsersApi};

use crate::users::support::{PASSWORD, World, anonymous, change, code, config, from, is, keyed, login};

const NEW: &str = "battery staple";

pub async fn with_mail() -> World {
    World::with(UsersConfig { sends_email: true.into(), ..config() }).await
}

impl World {
    pub async fn request_reset(&self, caller: &Caller, name: &str) -> Result<(), Error> {
        let input = ForgottenPassword { email: format!("{name}@Example.com"), language: Language::German };
        self.users.request_password_reset(caller, input).await
    }

    /// Returns the pending emails, newest first, without verification links.
    pub async fn emails(&self) -> Vec<Due> {
        let sql = "SELECT id, user_id, template, language, data FROM users.mails
            WHERE template <> 'email_verification' ORDER BY recorded_at DESC";
        let rows = self.db.owner().await.query(sql, &[]).await.unwrap();
        let emails = rows.iter().map(|row| Due {
            id: row.get("id"),
            user_id: row.get("user_id"),
            template: row.get("template"),
            language: Language::spoken(row.get("language")).unwrap(),
            data: row.get("data"),
        });
        emails.collect()
    }

    /// Returns the token that the latest reset email would contain if it were sent now.
    pub async fn link(&self) -> Option<Secret> {
        let latest = self.emails().await.into_iter().find(|email| email.template == "password_reset").unwrap();
        let data = self.users.data(&latest).await.unwrap()?;
        Some(Secret::new(data["token"].as_str().unwrap()))
    }

    pub async fn reset(&self, caller: &Caller, token: &Secret, new: &str) -> Result<LoginAnswer, Error> {
        let (token, new_password) = (token.clone(), Secret::new(new));
        self.users
            .reset_password(caller, ResetPassword { token, new_password, language: Language::German, totp_code: None })
            .await
    }
}

#[tokio::test]
async fn a_reset_link_works_once() {
    let world = with_mail().await;
    let ada = world.register("ada").await;
    for _ in 0..11 {
        world.login("ada", "wrong horse").await.unwrap_err();
    }
    assert_eq!(world.login("ada", PASSWORD).await.unwrap_err().status.as_u16(), 429);
    world.request_reset(&anonymous(), "ada").await.unwrap();
    let recipient = world.users.recipient(ada.user.id).await.unwrap().unwrap();
    assert_eq!((recipient.email.as_str(), world.emails().await[0].language), ("ada@example.com", Language::German));
    let link = world.link().await.unwrap();
    let stored = "SELECT string_agg(mails::text, ' ') FROM users.mails";
    let stored: String = world.db.owner().await.query_one(stored, &[]).await.unwrap().get(0);
    assert!(!stored.contains(link.reveal()));

    let once = keyed(&anonymous(), "7c9e6679-7425-40de-944b-e07fc1f90ae7");
    let opened = world.reset(&once, &link, NEW).await.unwrap();
    assert_eq!(
        (opened.user.id, opened.user.email_verified),
        (ada.user.id, true),
        "using the link verifies the email address"
    );
    assert_eq!(world.reset(&once, &link, NEW).await.unwrap(), opened, "a replay returns the same response");
    assert_eq!(world.emails().await[0].template, "password_changed");
    assert_eq!(code(world.login("ada", PASSWORD).await), is(401, "invalid_credentials"));
    assert!(world.login("ada", NEW).await.is_ok(), "the failure count is reset");
    let before = world.users.refresh(&anonymous(), Refresh { refresh_token: ada.refresh_token }).await;
    assert_eq!(code(before), is(401, "invalid_refresh_token"));
    assert!(world.users.refresh(&anonymous(), Refresh { refresh_token: opened.refresh_token }).await.is_ok());
    assert_eq!(code(world.reset(&anonymous(), &link, "another horse").await), is(422, "invalid_reset_token"));
}

#[tokio::test]
async fn only_one_concurrent_use_of_a_reset_link_succeeds() {
    let world = with_mail().await;
    world.register("ada").await;
    world.request_reset(&anonymous(), "ada").await.unwrap();
    let (link, nobody) = (world.link().await.unwrap(), anonymous());
    let passwords: Vec<String> = (0..8).map(|number| format!("new horse {number}")).collect();
    let tried = join_all(passwords.iter().map(|new| world.reset(&nobody, &link, new))).await;
    let winner = tried.iter().position(Result::is_ok).unwrap();
    for (number, response) in tried.into_iter().enumerate() {
        assert!(number == winner || code(response) == is(422, "invalid_reset_token"));
    }
    assert!(world.login("ada", &passwords[winner]).await.is_ok());
}

#[tokio::test]
async fn changing_the_password_or_email_address_invalidates_a_reset_link() {
    let world = with_mail().await;
    let ada = world.register("ada").await;
    let caller = world.caller(&ada.token);
    world.request_reset(&anonymous(), "ada").await.unwrap();
    let link = world.link().await.unwrap();
    world.users.change_password(&caller, change(PASSWORD, NEW)).await.unwrap();
    assert_eq!(code(world.reset(&anonymous(), &link, "another horse").await), is(422, "invalid_reset_token"));

    world.request_reset(&anonymous(), "ada").await.unwrap();
    let link = world.link().await.unwrap();
    let moved =
        UpdateProfile { email: Some("elsewhere@example.com".into()), username: None, ..UpdateProfile::default() };
    world.users.update_profile(&caller, ada.user.id, moved).await.unwrap();
    assert_eq!(code(world.reset(&anonymous(), &link, "another horse").await), is(422, "invalid_reset_token"));
    assert!(world.link().await.is_none(), "a pending email is no longer sent");

    let emails = world.emails().await.len();
    let to_new = ForgottenPassword { email: "elsewhere@example.com".into(), language: Language::English };
    world.users.request_password_reset(&anonymous(), to_new).await.unwrap();
    assert_eq!(world.emails().await.len(), emails, "otherwise a stolen token could take over the account");

    let forged = link.reveal().replace(&ada.user.id.to_string(), &world.register("bob").await.user.id.to_string());
    for nonsense in [forged.as_str(), "", "..", "a.b.c"] {
        let refused = world.reset(&anonymous(), &Secret::new(nonsense), "another horse").await;
        assert_eq!(code(refused), is(422, "invalid_reset_token"), "{nonsense}");
    }
}

#[tokio::test]
async fn a_new_email_address_is_announced_to_the_previous_one_and_a_given_password_is_checked() {
    let world = with_mail().await;
    let (ada, guest, admin) = (world.register("ada").await, world.guest("mira").await, world.admin().await);
    let (own, id) = (world.caller(&ada.token), ada.user.id);
    let to = |name: &str, password: Option<&str>| UpdateProfile {
        email: Some(format!("{name}@example.com")),
        current_password: password.map(Secret::new),
        ..UpdateProfile::default()
    };
    let refused = world.users.update_profile(&own, id, to("eve", Some("wrong horse"))).await.unwrap_err();
    assert_eq!(refused.fields[0].field, "current_password");
    world.users.update_profile(&own, id, to("ADA", None)).await.unwrap();
    world.users.update_profile(&world.caller(&guest.token), guest.user.id, to("myra", None)).await.unwrap();
    assert!(world.emails().await.is_empty());

    world.users.update_profile(&own, id, to("countess", Some(PASSWORD))).await.unwrap();
    world.users.update_profile(&admin, id, to("lovelace", Some("admin-password"))).await.unwrap();
    for id in [guest.user.id, world.guest("myra").await.user.id] {
        world.users.update_profile(&admin, id, to("eve", None)).await.unwrap();
    }
    let mut addressees = Vec::new();
    for email in world.emails().await {
        assert_eq!(email.template, "email_changed");
        addressees.push(world.users.addressee(&email).await.unwrap().unwrap().email);
    }
    assert_eq!(addressees, ["myra@example.com", "countess@example.com", "ADA@example.com"]);
    let links =
        "SELECT array_agg(data ->> 'to' ORDER BY recorded_at) FROM users.mails WHERE template = 'email_verification'";
    let links: Vec<String> = world.db.owner().await.query_one(links, &[]).await.unwrap().get(0);
    assert_eq!(
        links,
        ["ada@example.com", "countess@example.com", "lovelace@example.com"],
        "each new address of an account"
    );
}

#[tokio::test]
async fn an_address_that_an_admin_entered_gets_a_link_at_once() {
    let world = with_mail().await;
    let (ada, admin) = (world.register("ada").await, world.admin().await);
    let address = |name: &str| UpdateProfile {
        email: Some(format!("{name}@example.com")),
        username: None,
        ..UpdateProfile::default()
    };
    world.users.update_profile(&world.caller(&ada.token), ada.user.id, address("typo")).await.unwrap();
    let renamed = UpdateProfile { email: None, username: Some("lovelace".into()), ..UpdateProfile::default() };
    world.users.update_profile(&admin, ada.user.id, renamed).await.unwrap();
    world.request_reset(&anonymous(), "typo").await.unwrap();
    let emails = world.emails().await;
    assert!(emails.iter().all(|email| email.template != "password_reset"), "no admin has entered this address");

    world.users.update_profile(&admin, ada.user.id, address("right")).await.unwrap();
    world.request_reset(&anonymous(), "right").await.unwrap();
    let link = world.link().await.unwrap();
    assert_eq!(world.reset(&anonymous(), &link, NEW).await.unwrap().user.email, "right@example.com");
}

#[tokio::test]
async fn a_reset_request_does_not_reveal_whether_an_account_exists() {
    let world = with_mail().await;
    world.register("ada").await;
    world.guest("guest").await;
    for name in ["ada", "guest", "nobody"] {
        let begun = Instant::now();
        world.request_reset(&anonymous(), name).await.unwrap();
        assert!(begun.elapsed() >= Duration::from_millis(499), "{name}: {:?}", begun.elapsed());
    }
    assert_eq!(world.emails().await.len(), 1, "only an existing account gets an email");
}

#[tokio::test]
async fn reset_requests_are_limited_to_three_an_hour_per_account_and_twenty_per_network() {
    let world = with_mail().await;
    world.register("ada").await;
    let (here, elsewhere) = (from("192.0.2.1"), from("192.0.2.2"));
    let requested =
        join_all((0..25).map(|number| world.request_reset(&here, if number % 2 == 0 { "ada" } else { "nobody" })))
            .await;
    let refused: Vec<Error> = requested.into_iter().filter_map(Result::err).collect();
    assert!(refused.iter().all(|error| error.message.contains("password reset requests")), "{refused:?}");
    assert!(refused.len() == 5 && refused.iter().all(|error| error.status.as_u16() == 429), "{refused:?}");
    world.request_reset(&elsewhere, "ada").await.unwrap();
    assert_eq!(world.emails().await.len(), 3);
    assert!(world.users.login(&here, login("ada", PASSWORD)).await.is_ok(), "login has its own limit");
}

#[tokio::test]
async fn a_shop_without_mail_reports_that_resets_are_unavailable() {
    let world = World::new().await;
    world.register("ada").await;
    assert!(!world.users.reset_offer(&anonymous()).await.unwrap().by_mail);
    assert_eq!(code(world.request_reset(&anonymous(), "ada").await), is(409, "no_mail"));
    assert!(world.emails().await.is_empty());
}

#[tokio::test]
async fn every_email_template_renders() {
    let env = Env::map([
        ("SMTP_URL", "smtp://mail.example.org"),
        ("MAIL_FROM", "Shop <shop@example.org>"),
        ("SHOP_URL", "https://shop.example.org"),
    ]);
    assert!(MailConfig::from_env(&env, &[&users::EMAIL_TEMPLATES]).unwrap().is_some());
}

#[tokio::test]
async fn a_reset_revokes_earlier_tokens_and_its_replay_revives_none() {
    let world = with_mail().await;
    let ada = world.register("ada").await;
    world.request_reset(&anonymous(), "ada").await.unwrap();
    let link = world.link().await.unwrap();
    let once = crate::users::support::keyed(&anonymous(), &uuid::Uuid::now_v7().to_string());
    let reset = world.reset(&once, &link, NEW).await.unwrap();
    assert!(!world.accepts(&ada.token).await && world.accepts(&reset.token).await);
    world.users.renew_password("ada@example.com").await.unwrap();
    assert!(!world.accepts(&world.reset(&once, &link, NEW).await.unwrap().token).await);
}
