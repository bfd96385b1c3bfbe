//! Tests of registration, profiles, and accounts created without registration.

use futures_util::future::join_all;
use service::Role;
use testkit::prepare_all;
use users_client::{Login, Refresh, Secret, UpdateProfile, UsersApi};

use crate::users::support::{PASSWORD, World, anonymous, change, code, is, keyed, login, registration};

#[tokio::test]
async fn every_statement_fits_the_schema() {
    let world = World::new().await;
    let database = world.db.database(users::SERVICE, users::SCHEMA);
    prepare_all(&database, &users::statements()).await;
    database::startup::check(&database, &users::migrations().unwrap(), users::lifecycle::TABLES).await.unwrap();
}

#[tokio::test]
async fn registration_returns_a_valid_token() {
    let world = World::new().await;
    let response = world.register("ada").await;
    let claims = world.keys.verify(&response.token).unwrap();
    assert_eq!((claims.user_id, claims.email.as_str()), (response.user.id, "ada@example.com"));
    assert_eq!((claims.username.as_str(), claims.role), ("ada", Role::User));
    assert_eq!(claims.exp - claims.iat, 24 * 60 * 60);
    let own = world.users.profile(&world.caller(&response.token), response.user.id).await.unwrap();
    assert_eq!(own, response.user);
}

#[tokio::test]
async fn concurrent_registrations_cannot_share_an_email_address_or_username() {
    let world = World::new().await;
    let register = async |email: String, username: String| {
        let input = users_client::Register { email, username, ..registration("x") };
        world.users.register(&anonymous(), input).await
    };
    let cases = ["ada@example.com", "Ada@Example.com", "ADA@EXAMPLE.COM", " ada@example.com "];
    let same_email = join_all(cases.iter().enumerate().map(|(n, email)| register((*email).into(), format!("u{n}"))));
    let (won, lost): (Vec<_>, Vec<_>) = same_email.await.into_iter().partition(Result::is_ok);
    assert_eq!(won.len(), 1);
    assert!(lost.into_iter().all(|result| code(result) == is(409, "email_already_exists")));

    let same_name = join_all((0..4).map(|n| register(format!("b{n}@example.com"), "bob".into()))).await;
    let (won, lost): (Vec<_>, Vec<_>) = same_name.into_iter().partition(Result::is_ok);
    assert_eq!(won.len(), 1);
    assert!(lost.into_iter().all(|result| code(result) == is(409, "username_already_exists")));

    let again = world.users.register(&anonymous(), registration("u0")).await;
    assert!(again.is_ok() || code(again) == is(409, "username_already_exists"));
    let both = async || world.users.register(&anonymous(), registration("carol")).await;
    assert!(both().await.is_ok());
    assert_eq!(code(both().await), is(409, "email_already_exists"), "the email conflict is reported first");
}

#[tokio::test]
async fn registration_is_idempotent() {
    let world = World::new().await;
    let caller = keyed(&anonymous(), "7c9e6679-7425-40de-944b-e07fc1f90ae7");
    let results = join_all((0..5).map(|_| world.users.register(&caller, registration("ada")))).await;
    let results: Vec<String> =
        results.into_iter().map(|response| serde_json::to_string(&response.unwrap()).unwrap()).collect();
    assert!(results.iter().all(|response| *response == results[0]), "the replay is identical, including the token");
    let other = world.users.register(&caller, registration("bob")).await;
    assert_eq!(code(other), is(422, "idempotency_key_reused"));
    let refused = keyed(&anonymous(), "01951e7a-3f0d-7b52-9d8e-2a47c39e10f4");
    for _ in 0..2 {
        let error = world.users.register(&refused, registration("ada")).await;
        assert_eq!(code(error), is(409, "email_already_exists"), "an error is replayed too");
    }
}

#[tokio::test]
async fn registration_rejects_a_guessable_idempotency_key() {
    let world = World::new().await;
    let refused = world.users.register(&keyed(&anonymous(), "1"), registration("ada")).await;
    assert_eq!(code(refused), is(400, "invalid_idempotency_key"));
    assert!(
        world.users.register(&anonymous(), registration("ada")).await.is_ok(),
        "the rejected request created no account"
    );
}

#[tokio::test]
async fn updating_a_profile_is_idempotent() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let (as_ada, id) = (world.caller(&ada.token), ada.user.id);
    let rename = |name: &str| UpdateProfile { email: None, username: Some(name.into()), ..UpdateProfile::default() };
    let keyed = keyed(&as_ada, "rename-1");
    let first = world.users.update_profile(&keyed, id, rename("countess")).await.unwrap();
    let second = world.users.update_profile(&as_ada, id, rename("enchantress")).await.unwrap();
    assert_eq!(world.users.update_profile(&keyed, id, rename("countess")).await.unwrap(), first);
    assert_eq!(world.users.profile(&as_ada, id).await.unwrap(), second, "the repetition changed nothing");
    let reused = world.users.update_profile(&keyed, id, rename("ada")).await;
    assert_eq!(code(reused), is(422, "idempotency_key_reused"));
}

#[tokio::test]
async fn only_the_owner_and_admins_access_a_profile() {
    let world = World::new().await;
    let (ada, bob) = (world.register("ada").await, world.register("bob").await);
    let (as_ada, admin) = (world.caller(&ada.token), world.admin().await);
    let change = UpdateProfile { email: Some("Ada@New.example".into()), username: None, ..UpdateProfile::default() };

    assert_eq!(code(world.users.profile(&anonymous(), ada.user.id).await), is(401, "unauthenticated"));
    let foreign = bob.user.id;
    assert_eq!(code(world.users.profile(&as_ada, foreign).await), is(404, "user_not_found"));
    assert_eq!(code(world.users.update_profile(&as_ada, foreign, change.clone()).await), is(404, "user_not_found"));
    assert_eq!(code(world.users.delete_profile(&as_ada, foreign).await), is(404, "user_not_found"));
    assert_eq!(code(world.users.export(&as_ada, foreign).await), is(404, "user_not_found"));
    assert_eq!(world.users.profile(&admin, foreign).await.unwrap(), bob.user);

    let changed = world.users.update_profile(&as_ada, ada.user.id, change).await.unwrap();
    assert_eq!((changed.email.as_str(), changed.username.as_str()), ("Ada@New.example", "ada"));
    assert!(changed.updated_at > ada.user.updated_at);
    let taken = UpdateProfile { email: Some("BOB@example.com".into()), username: None, ..UpdateProfile::default() };
    let refused = world.users.update_profile(&as_ada, ada.user.id, taken).await;
    assert_eq!(code(refused), is(409, "email_already_exists"));

    let ids = [ada.user.id, bob.user.id, domain::UserId::new()];
    assert_eq!(world.users.users_by_ids(&as_ada, &ids).await.unwrap(), [changed]);
    assert_eq!(world.users.users_by_ids(&admin, &ids).await.unwrap().len(), 2);
}

#[tokio::test]
async fn a_changed_email_address_is_unverified() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let caller = world.caller(&ada.token);
    let owner = world.db.owner().await;
    owner.execute("UPDATE users.users SET email_verified = true", &[]).await.unwrap();
    let update = async |email: &str| {
        let change = UpdateProfile { email: Some(email.into()), username: None, ..UpdateProfile::default() };
        world.users.update_profile(&caller, ada.user.id, change).await.unwrap().email_verified
    };
    assert!(update("ADA@example.com").await, "the same address in another case");
    assert!(!update("ada@elsewhere.example").await);
}

#[tokio::test]
async fn a_closed_account_keeps_nothing_personal_and_frees_its_names() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let session = world.login("ada", PASSWORD).await.unwrap();
    let caller = world.caller(&ada.token);
    let export = world.users.export(&caller, ada.user.id).await.unwrap();
    assert_eq!((export.user, export.sessions.len()), (ada.user.clone(), 2), "one from registration and one from login");

    world.users.delete_profile(&caller, ada.user.id).await.unwrap();

    assert_eq!(code(world.users.profile(&caller, ada.user.id).await), is(404, "user_not_found"));
    assert_eq!(code(world.users.delete_profile(&caller, ada.user.id).await), is(404, "user_not_found"));
    assert_eq!(code(world.login("ada", PASSWORD).await), is(401, "invalid_credentials"));
    let refresh = users_client::Refresh { refresh_token: session.refresh_token };
    assert_eq!(code(world.users.refresh(&anonymous(), refresh).await), is(401, "invalid_refresh_token"));
    let last =
        world.users.users_by_ids(&service::Caller::at_the_shell("test"), &[ada.user.id]).await.unwrap().remove(0);
    assert!(last.is_closed() && last.email == ada.user.email, "services can finish her orders");
    world.finish_erasures().await;
    let owner = world.db.owner().await;
    let row = owner.query_one("SELECT users::text AS row, deleted_at FROM users.users", &[]).await.unwrap();
    // Whole words only: the hexadecimal id can contain these letters.
    let text: String = row.get("row");
    assert!(text.split(|c: char| !c.is_alphanumeric()).all(|word| word != "ada"), "{text}");
    let masked = format!("deleted-{}@deleted.invalid", ada.user.id);
    let login = users_client::Login { email: masked, password: Secret::new(""), totp_code: None };
    assert_eq!(code(world.users.login(&anonymous(), login).await), is(401, "invalid_credentials"));
    assert_ne!(world.register("ada").await.user.id, ada.user.id);
}

#[tokio::test]
async fn a_password_change_invalidates_the_old_password_and_every_session() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let session = world.login("ada", PASSWORD).await.unwrap();
    let caller = world.caller(&ada.token);
    let short = world.users.change_password(&caller, change(PASSWORD, "short")).await.unwrap_err();
    assert_eq!((short.fields[0].field.as_str(), short.fields[0].code.as_ref()), ("new_password", "too_short"));
    let wrong = world.users.change_password(&caller, change("wrong horse", "a new password")).await.unwrap_err();
    assert_eq!((wrong.fields[0].field.as_str(), wrong.fields[0].code.as_ref()), ("current_password", "wrong"));

    let once = keyed(&caller, "change it once");
    for _ in 0..2 {
        world.users.change_password(&once, change(PASSWORD, "a new password")).await.unwrap();
    }
    assert_eq!(code(world.login("ada", PASSWORD).await), is(401, "invalid_credentials"));
    assert!(world.login("ada", "a new password").await.is_ok());
    let refresh = users_client::Refresh { refresh_token: session.refresh_token };
    assert_eq!(code(world.users.refresh(&anonymous(), refresh).await), is(401, "invalid_refresh_token"));
}

#[tokio::test]
async fn demo_logins_are_created_once() {
    let world = World::new().await;
    assert_eq!(world.users.seed().await.unwrap(), 2);
    assert_eq!(world.users.seed().await.unwrap(), 0);
    for demo in users::DEMO_LOGINS {
        let input =
            users_client::Login { email: demo.email.into(), password: Secret::new(demo.password), totp_code: None };
        assert_eq!(world.users.login(&anonymous(), input).await.unwrap().user.role, demo.role);
    }
}

#[tokio::test]
async fn promotion_takes_effect_at_the_next_login() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let database = world.db.database(users::SERVICE, users::SCHEMA);
    assert_eq!(users::promote(&database, "ADA@example.com").await.unwrap().id, ada.user.id);
    assert_eq!(code(users::promote(&database, "nobody@example.com").await), is(404, "user_not_found"));
    let response = world.users.login(&anonymous(), login("ada", PASSWORD)).await.unwrap();
    assert_eq!(world.keys.verify(&response.token).unwrap().role, Role::Admin);
}

#[tokio::test]
async fn renewing_a_password_invalidates_the_old_one() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let refresh = Refresh { refresh_token: ada.refresh_token.clone() };
    for _ in 0..10 {
        assert!(world.users.login(&anonymous(), login("ada", "not this one")).await.is_err());
    }
    assert_eq!(world.users.login(&anonymous(), login("ada", PASSWORD)).await.unwrap_err().status.as_u16(), 429);
    let new = world.users.renew_password(" ADA@example.com").await.unwrap();
    assert_eq!(code(world.users.login(&anonymous(), login("ada", PASSWORD)).await), is(401, "invalid_credentials"));
    assert_eq!(world.users.login(&anonymous(), login("ada", new.reveal())).await.unwrap().user.id, ada.user.id);
    assert!(world.users.refresh(&anonymous(), refresh).await.is_err(), "its sessions have ended");
    assert_eq!(code(world.users.renew_password("nobody@example.com").await), is(404, "user_not_found"));
}

#[tokio::test]
async fn bulk_created_customers_share_one_hash() {
    let world = World::new().await;
    let accounts = world.users.register_many(1_500, Secret::new(PASSWORD)).await.unwrap();
    assert_eq!(accounts.len(), 1_500);
    let last = &accounts[1_499];
    assert_eq!(world.keys.verify(&last.token).unwrap().user_id, last.id);
    let input = users_client::Login { email: last.email.clone(), password: Secret::new(PASSWORD), totp_code: None };
    assert_eq!(world.users.login(&anonymous(), input).await.unwrap().user.id, last.id);
}

#[tokio::test]
async fn customers_for_a_benchmark_are_created_on_the_schema_of_0_2_0() {
    let released = users::migrations().unwrap().list().iter().filter(|step| step.version <= 15).cloned().collect();
    let released = database::migrate::Migrations::checked(users::SERVICE, users::SCHEMA, released).unwrap();
    let (db, world) = (testkit::TestDatabase::new(&[released]).await, World::new().await);
    let users =
        users::Users::new(db.database(users::SERVICE, users::SCHEMA), world.keys, crate::users::support::config());
    assert_eq!(users.register_many(3, Secret::new(PASSWORD)).await.unwrap().len(), 3);
}

#[tokio::test]
async fn a_shop_with_real_accounts_is_distinguished_from_a_new_or_demo_shop() {
    let world = World::new().await;
    assert!(!world.users.is_no_demo().await.unwrap(), "there are no accounts yet");
    world.register("ada").await;
    assert!(world.users.is_no_demo().await.unwrap());
    world.users.seed().await.unwrap();
    assert!(!world.users.is_no_demo().await.unwrap());
}

#[tokio::test]
async fn a_demo_that_becomes_a_shop_keeps_no_public_password() {
    let world = World::new().await;
    assert!(world.users.lock_demo_logins().await.unwrap().is_empty());
    world.users.seed().await.unwrap();
    let [demo, admin] = users::DEMO_LOGINS.map(|login| login.email);
    assert_eq!(world.users.lock_demo_logins().await.unwrap(), [demo, admin]);
    assert!(world.users.lock_demo_logins().await.unwrap().is_empty());
    for login in users::DEMO_LOGINS {
        let input = Login { email: login.email.to_owned(), password: Secret::new(login.password), totp_code: None };
        assert_eq!(code(world.users.login(&anonymous(), input).await), is(401, "invalid_credentials"));
    }
}
