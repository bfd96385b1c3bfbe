//! The setup link, live mode and the removal of the demo logins.

use std::sync::Arc;
use std::time::Duration;

use service::Permission;
use service::jobs::Jobs;
use shop_settings::{CurrentShop, Shop};
use testkit::eventually;
use tokio_util::sync::CancellationToken;
use users::lifecycle::live::follow_mode;
use users::setup::Setup;
use users::{DEMO_LOGINS, DemoAdmin, UsersConfig};
use users_client::api_keys::ApiKeysApi;
use users_client::setup::{FirstAdmin, SetupApi};
use users_client::{Login, Refresh, Secret, UsersApi};

use crate::users::api_keys::{api_keys, create};
use crate::users::staff::token_of;
use crate::users::support::{PASSWORD, World, anonymous, code, config, is, keyed};

fn first(name: &str, token: Option<&Secret>) -> FirstAdmin {
    let (email, password) = (format!("{name}@example.com"), Secret::new(PASSWORD));
    FirstAdmin { token: token.cloned(), email, username: name.to_owned(), password }
}

fn demo_logins() -> [Login; 2] {
    DEMO_LOGINS.map(|login| Login {
        email: login.email.to_owned(),
        password: Secret::new(login.password),
        totp_code: None,
    })
}

fn setup_of(world: &World) -> Arc<Setup> {
    Setup::new(
        world.users.clone(),
        mail::Mailer::unconnected(false.into(), shop_settings::Shop::default().into()),
        Vec::new(),
    )
}

#[tokio::test]
async fn a_setup_link_creates_one_admin() {
    let world = World::new().await;
    let (setup, anyone) = (setup_of(&world), anonymous());
    let replaced = world.users.new_setup_token().await.unwrap();
    let token = world.users.new_setup_token().await.unwrap();
    for wrong in [None, replaced.as_ref()] {
        assert_eq!(code(setup.create_first_admin(&anyone, first("eve", wrong)).await), is(422, "invalid_setup_token"));
    }
    world.register("taken").await;
    let once = keyed(&anyone, "0b9f7a52-3c1d-4e8a-9f60-7d2b5c4e1a83");
    let taken = setup.create_first_admin(&once, first("taken", token.as_ref())).await;
    assert_eq!(code(taken), is(409, "email_already_exists"));

    let (ada, bob) = tokio::join!(
        setup.create_first_admin(&anyone, first("ada", token.as_ref())),
        setup.create_first_admin(&anyone, first("bob", token.as_ref()))
    );
    assert_ne!(ada.is_ok(), bob.is_ok(), "a refusal keeps the link, and only one request uses it");
    let admin = ada.or(bob).unwrap();
    assert!(world.caller(&admin.token).is_admin() && world.accepts(&admin.token).await);
    world.users.refresh(&anyone, Refresh { refresh_token: admin.refresh_token }).await.unwrap();
    assert_eq!(world.users.new_setup_token().await.unwrap(), None);
}

#[tokio::test]
async fn a_setup_link_expires_and_is_void_once_an_admin_exists() {
    let world = World::new().await;
    let (setup, anyone) = (setup_of(&world), anonymous());
    let token = world.users.new_setup_token().await.unwrap();
    world.db.owner().await.execute("UPDATE users.setup SET link_expires_at = now()", &[]).await.unwrap();
    let late = setup.create_first_admin(&anyone, first("ada", token.as_ref())).await;
    assert_eq!(code(late), is(422, "invalid_setup_token"));

    let token = world.users.new_setup_token().await.unwrap();
    world.register("bob").await;
    users::promote(&world.db.database(users::SERVICE, users::SCHEMA), "bob@example.com").await.unwrap();
    let second = setup.create_first_admin(&anyone, first("ada", token.as_ref())).await;
    assert_eq!(code(second), is(422, "invalid_setup_token"));
}

#[tokio::test]
async fn a_locked_demo_admin_is_no_owner_until_it_gets_a_password() {
    let world = World::new().await;
    world.users.seed().await.unwrap();
    world.users.lock_demo_logins().await.unwrap();
    for login in demo_logins() {
        assert_eq!(code(world.users.login(&anonymous(), login).await), is(401, "invalid_credentials"));
    }
    assert!(world.users.new_setup_token().await.unwrap().is_some());
    world.users.renew_password("admin@prost.example").await.unwrap();
    assert_eq!(world.users.new_setup_token().await.unwrap(), None);
}

#[tokio::test]
async fn a_live_shop_refuses_demo_logins_also_without_its_settings() {
    let (shop, anyone) = (config().shop, anonymous());
    let open =
        || UsersConfig { demo_admin: DemoAdmin::Anybody, shop: CurrentShop::cached(Shop::default()), ..config() };
    let world = World::with(UsersConfig { shop: shop.clone(), ..open() }).await;
    world.users.seed().await.unwrap();
    let stop = CancellationToken::new();
    tokio::spawn(follow_mode(world.users.clone(), Jobs::new("users", stop.clone())));
    let _stops = stop.drop_guard();

    for (revision, login) in [1, 3].into_iter().zip(demo_logins()) {
        let session = world.users.login(&anyone, login.clone()).await.unwrap();
        shop.set(Shop { revision, live: true, ..Shop::default() });
        assert_eq!(code(world.users.login(&anyone, login.clone()).await), is(401, "invalid_credentials"));
        eventually(Duration::from_secs(20), || async {
            if world.accepts(&session.token).await { Err("the token still works".to_owned()) } else { Ok(()) }
        })
        .await;
        let refresh = Refresh { refresh_token: session.refresh_token };
        assert_eq!(code(world.users.refresh(&anyone, refresh).await), is(401, "invalid_refresh_token"));
        let restarted = world.another(open());
        assert_eq!(code(restarted.login(&anyone, login.clone()).await), is(401, "invalid_credentials"));

        shop.set(Shop { revision: revision + 1, ..Shop::default() });
        eventually(Duration::from_secs(20), || async {
            match code(restarted.login(&anyone, login.clone()).await) {
                (503, _) => Ok(()),
                other => Err(format!("without its settings, it cannot know that the shop is still a demo: {other:?}")),
            }
        })
        .await;
    }

    // The cart service stops responding.
    let [_, admin] = demo_logins();
    let session = world.users.login(&anyone, admin.clone()).await.unwrap();
    shop.mark_outdated();
    assert_eq!(code(world.users.login(&anyone, admin).await).0, 503);
    eventually(Duration::from_secs(20), || async {
        if world.accepts(&session.token).await { Err("the token still works".to_owned()) } else { Ok(()) }
    })
    .await;
}

#[tokio::test]
async fn the_demo_admin_needs_an_own_account_to_remove_the_demo_logins() {
    let world = World::new().await;
    let (setup, demo) = (setup_of(&world), world.admin().await);
    let status = setup.setup_status(&demo).await.unwrap();
    assert!(status.caller_is_demo && status.has_demo_logins && !status.has_own_admin);
    assert_eq!(code(setup.remove_demo_logins(&demo).await), is(409, "own_admin_required"));

    let own = world.caller(&setup.create_first_admin(&demo, first("ada", None)).await.unwrap().token);
    assert_eq!(code(setup.create_first_admin(&demo, first("bob", None)).await), is(409, "admin_exists"));
    for _ in 0..2 {
        setup.remove_demo_logins(&own).await.unwrap();
    }
    assert!(!setup.setup_status(&own).await.unwrap().has_demo_logins);
    world.users.seed().await.unwrap();
    for login in demo_logins() {
        assert_eq!(code(world.users.login(&anonymous(), login).await), is(401, "invalid_credentials"));
    }
}

#[tokio::test]
async fn the_keys_and_invitations_of_the_demo_admin_end_with_the_demo() {
    for end in ["live", "removed", "locked"] {
        let shop = config().shop;
        let world = World::with(UsersConfig { shop: shop.clone(), ..config() }).await;
        let (setup, api, demo) = (setup_of(&world), api_keys(&world), world.admin().await);
        let own = world.caller(&setup.create_first_admin(&demo, first("ada", None)).await.unwrap().token);
        let role = world.staff_role(&own, "Reader", &[Permission::OrdersRead]).await.unwrap();
        let mut granted = Vec::new();
        for (admin, invitee, is_kept) in [(&demo, "eve", false), (&own, "bob", true)] {
            let (_, key) = create(&api, admin, Permission::OrdersRead).await;
            let token = api.exchange_api_key(&anonymous(), key.clone()).await.unwrap().token;
            granted.push((key, token, token_of(&world.invite(admin, invitee, &role).await.unwrap()), is_kept));
        }

        match end {
            "live" => {
                shop.set(Shop { revision: 1, live: true, ..Shop::default() });
                let stopped = CancellationToken::new();
                stopped.cancel();
                follow_mode(world.users.clone(), Jobs::new("users", stopped)).await;
            }
            "removed" => setup.remove_demo_logins(&own).await.unwrap(),
            _ => assert_eq!(world.users.lock_demo_logins().await.unwrap().len(), 2),
        }
        for (key, token, link, is_kept) in granted {
            let is_exchanged = api.exchange_api_key(&anonymous(), key).await.is_ok();
            let works = [is_exchanged, world.accepts(token.reveal()).await, world.is_open(&link).await];
            assert_eq!(works, [is_kept; 3], "{end}");
        }
    }
}
