//! Tests of logins, their rate limit and the session lifecycle.

use std::time::Duration;

use futures_util::future::join_all;
use testkit::eventually;
use users::UsersConfig;
use users_client::{Login, Logout, Refresh, Secret, UpdateProfile, UsersApi};

use crate::users::support::{
    PASSWORD, World, anonymous, change, code, config, default_config, from, is, keyed, login, registration,
};

#[tokio::test]
async fn login_ignores_the_case_of_the_email_address() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    for email in ["ada@example.com", "ADA@Example.COM", " ada@example.com "] {
        let input = users_client::Login { email: email.into(), password: Secret::new(PASSWORD), totp_code: None };
        assert_eq!(world.users.login(&anonymous(), input).await.unwrap().user, ada.user);
    }
    assert_eq!(code(world.login("ada", "wrong horse").await), is(401, "invalid_credentials"));
    assert_eq!(code(world.login("nobody", PASSWORD).await), is(401, "invalid_credentials"));
}

#[tokio::test]
async fn ten_failed_logins_block_that_account_and_network_on_every_replica() {
    let world = World::new().await;
    world.register("ada").await;
    world.register("bob").await;
    let replica = world.another(config());
    let here = from("192.0.2.1");
    for number in 0..10 {
        let users = if number % 2 == 0 { &world.users } else { &replica };
        assert_eq!(code(users.login(&here, login("ada", "wrong horse")).await), is(401, "invalid_credentials"));
    }
    for users in [&world.users, &replica] {
        let error = users.login(&here, login("ADA", PASSWORD)).await.unwrap_err();
        assert_eq!(error.status.as_u16(), 429, "the correct password is blocked too");
        let after = error.retry_after.unwrap();
        assert!(after > Duration::from_secs(14 * 60) && after <= Duration::from_secs(15 * 60), "{after:?}");
    }
    assert!(world.users.login(&from("192.0.2.2"), login("ada", PASSWORD)).await.is_ok(), "another address");
    assert!(world.users.login(&here, login("bob", PASSWORD)).await.is_ok(), "another account");
    let owner = world.db.owner().await;
    owner.execute("UPDATE users.login_failures SET failed_at = ARRAY(SELECT at - interval '15 min' FROM unnest(failed_at) AS at)", &[]).await.unwrap();
    assert!(world.users.login(&here, login("ada", PASSWORD)).await.is_ok(), "15 minutes later");
}

#[tokio::test]
async fn parallel_guesses_do_not_bypass_the_login_limit() {
    let world = World::new().await;
    world.register("ada").await;
    let mut guesses: Vec<String> = (0..39).map(|number| format!("wrong horse {number}")).collect();
    guesses.push(PASSWORD.to_owned());
    let results = join_all(guesses.iter().map(|guess| world.login("ada", guess))).await;
    let checked = results.iter().filter(|a| a.is_ok() || a.as_ref().is_err_and(|e| e.status.as_u16() == 401)).count();
    // Ten wrong guesses, and the correct one if it finished in time.
    assert!((10..=11).contains(&checked), "{checked} guesses were checked");
}

#[tokio::test]
async fn changing_the_email_address_does_not_reset_the_login_limit() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    for _ in 0..10 {
        assert_eq!(code(world.login("ada", "wrong horse").await), is(401, "invalid_credentials"));
    }
    let moved = UpdateProfile { email: Some("elsewhere@example.com".to_owned()), ..Default::default() };
    world.users.update_profile(&world.caller(&ada.token), ada.user.id, moved).await.unwrap();
    let login =
        Login { email: "elsewhere@example.com".to_owned(), password: Secret::new("wrong horse"), totp_code: None };
    assert_eq!(world.users.login(&anonymous(), login).await.unwrap_err().status.as_u16(), 429);
}

#[tokio::test]
async fn parallel_guesses_of_the_current_password_do_not_bypass_the_limit() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let caller = world.caller(&ada.token);
    let mut guesses: Vec<String> = (0..39).map(|number| format!("wrong horse {number}")).collect();
    guesses.push(PASSWORD.to_owned());
    let try_with = |guess: &String| world.users.change_password(&caller, change(guess, "another horse"));
    let mut results = join_all(guesses.iter().map(try_with)).await;
    let right = results.pop().expect("a result");
    assert_eq!(right.unwrap_err().status.as_u16(), 429, "the other guesses were counted before it was checked");
    let checked = results.iter().filter(|a| a.as_ref().is_err_and(|e| e.status.as_u16() == 422)).count();
    assert_eq!(checked, 10);
}

#[tokio::test]
async fn a_successful_login_resets_the_failure_count() {
    let world = World::new().await;
    world.register("ada").await;
    for _ in 0..3 {
        for _ in 0..9 {
            assert_eq!(code(world.login("ada", "wrong horse").await), is(401, "invalid_credentials"));
        }
        assert!(world.login("ada", PASSWORD).await.is_ok());
    }
}

#[tokio::test]
async fn unknown_accounts_are_limited_like_known_ones() {
    let world = World::new().await;
    for _ in 0..10 {
        assert_eq!(code(world.login("nobody", "wrong horse").await), is(401, "invalid_credentials"));
    }
    assert_eq!(world.login("nobody", "wrong horse").await.unwrap_err().status.as_u16(), 429);
}

#[tokio::test]
async fn a_login_flood_does_not_block_other_clients() {
    let world = World::with(UsersConfig { hashing_queue: 2, ..default_config() }).await;
    world.register("ada").await;
    let (here, elsewhere) = (from("192.0.2.1"), from("192.0.2.2"));
    let flood = join_all((0..40).map(|number| world.users.login(&here, login(&format!("nobody{number}"), PASSWORD))));
    let (flood, ada) = tokio::join!(flood, world.users.login(&elsewhere, login("ada", PASSWORD)));
    assert!(flood.into_iter().any(|response| response.unwrap_err().status.as_u16() == 503), "the queue was never full");
    assert!(ada.is_ok(), "{ada:?}");
}

#[tokio::test]
async fn probing_for_taken_email_addresses_is_limited_to_ten_attempts() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    world.register("bob").await;
    let caller = world.caller(&ada.token);
    let change = async |email: Option<&str>, username: Option<&str>| {
        let change = UpdateProfile {
            email: email.map(str::to_owned),
            username: username.map(str::to_owned),
            ..UpdateProfile::default()
        };
        world.users.update_profile(&caller, ada.user.id, change).await
    };
    for _ in 0..10 {
        assert_eq!(code(change(Some("bob@example.com"), None).await), is(409, "email_already_exists"));
    }
    assert!(world.login("ada", PASSWORD).await.is_ok(), "login has its own limit and does not reset this one");
    for email in ["bob@example.com", "nobody@example.com"] {
        assert_eq!(change(Some(email), None).await.unwrap_err().status.as_u16(), 429, "{email}");
    }
    assert!(change(None, Some("countess")).await.is_ok(), "a username change reveals no email address");
}

#[tokio::test]
async fn a_low_cost_hash_is_upgraded_at_the_next_login() {
    let world = World::new().await;
    world.register("ada").await;
    let higher_cost = world.another(UsersConfig { bcrypt_cost: 5, ..config() });
    for _ in 0..2 {
        assert!(higher_cost.login(&anonymous(), login("ada", PASSWORD)).await.is_ok());
        let owner = world.db.owner().await;
        let row = owner.query_one("SELECT password_hash FROM users.users", &[]).await.unwrap();
        assert!(row.get::<_, &str>(0).starts_with("$2b$05$"));
    }
}

#[tokio::test]
async fn a_refresh_token_works_once() {
    let world = World::with(UsersConfig { refresh_grace: Duration::ZERO, ..config() }).await;
    let ada = world.register("ada").await;
    let first = world.login("ada", PASSWORD).await.unwrap();
    let refresh =
        async |token: &Secret| world.users.refresh(&anonymous(), Refresh { refresh_token: token.clone() }).await;
    let second = refresh(&first.refresh_token).await.unwrap();
    assert_eq!(second.user, ada.user);
    assert!(world.keys.verify(&second.token).is_ok());
    assert_ne!(second.refresh_token, first.refresh_token);
    let third = refresh(&second.refresh_token).await.unwrap();

    assert_eq!(code(refresh(&first.refresh_token).await), is(401, "invalid_refresh_token"));
    let ended = refresh(&third.refresh_token).await;
    assert_eq!(code(ended), is(401, "invalid_refresh_token"), "the session ended with the second use");
    assert!(world.login("ada", PASSWORD).await.is_ok(), "other sessions continue");
}

#[tokio::test]
async fn concurrent_refreshes_get_the_same_token() {
    let world = World::new().await;
    world.register("ada").await;
    let token = world.login("ada", PASSWORD).await.unwrap().refresh_token;
    let refresh =
        async |token: &Secret| world.users.refresh(&anonymous(), Refresh { refresh_token: token.clone() }).await;
    let won: Vec<_> = join_all((0..8).map(|_| refresh(&token))).await.into_iter().map(Result::unwrap).collect();
    assert!(won.iter().all(|response| response.refresh_token == won[0].refresh_token), "the session does not fork");
    assert!(won.iter().all(|response| world.keys.verify(&response.token).is_ok()));

    let second = refresh(&won[0].refresh_token).await.unwrap().refresh_token;
    let third = refresh(&second).await.unwrap().refresh_token;
    let slow = refresh(&token).await.expect("a tab that missed those refreshes");
    assert_eq!(slow.refresh_token, third);
    assert!(refresh(&third).await.is_ok(), "the session continues");
}

#[tokio::test]
async fn reusing_a_refresh_token_after_the_grace_period_ends_its_session() {
    let world = World::with(UsersConfig { refresh_grace: Duration::ZERO, ..config() }).await;
    let first = world.register("ada").await.refresh_token;
    let refresh =
        async |token: &Secret| world.users.refresh(&anonymous(), Refresh { refresh_token: token.clone() }).await;
    let second = refresh(&first).await.unwrap().refresh_token;
    for token in [&first, &second] {
        assert_eq!(code(refresh(token).await), is(401, "invalid_refresh_token"));
    }
}

#[tokio::test]
async fn registration_starts_a_session_and_its_replay_returns_the_same_one() {
    let world = World::new().await;
    let caller = keyed(&anonymous(), "0f4b9d8e-2a47-4c39-8e10-f47b525c1b7a");
    let ada = world.users.register(&caller, registration("ada")).await.unwrap();
    let again = world.users.register(&caller, registration("ada")).await.unwrap();
    assert_eq!((&again.refresh_token, again.refresh_expires_at), (&ada.refresh_token, ada.refresh_expires_at));
    let refreshed = world.users.refresh(&anonymous(), Refresh { refresh_token: ada.refresh_token }).await.unwrap();
    assert_eq!(refreshed.user, ada.user);
    let (bob, eve) = (world.register("bob").await, world.register("eve").await);
    assert_ne!(bob.refresh_token, eve.refresh_token);
}

#[tokio::test]
async fn tokens_are_stored_as_hashes_and_expire() {
    let world = World::new().await;
    world.register("ada").await;
    let token = world.login("ada", PASSWORD).await.unwrap().refresh_token;
    let owner = world.db.owner().await;
    let stored: String = owner
        .query_one("SELECT string_agg(refresh_tokens::text, ' ') FROM users.refresh_tokens", &[])
        .await
        .unwrap()
        .get(0);
    assert!(!stored.contains(token.reveal()));
    owner.execute("UPDATE users.refresh_tokens SET expires_at = now()", &[]).await.unwrap();
    let late = world.users.refresh(&anonymous(), Refresh { refresh_token: token }).await;
    assert_eq!(code(late), is(401, "invalid_refresh_token"));
}

#[tokio::test]
async fn logout_ends_the_session_of_a_token_or_all_of_the_caller() {
    let world = World::new().await;
    let (ada, bob) = (world.register("ada").await, world.register("bob").await);
    let (as_ada, as_bob) = (world.caller(&ada.token), world.caller(&bob.token));
    let mut tokens = Vec::new();
    for _ in 0..3 {
        tokens.push(world.login("ada", PASSWORD).await.unwrap().refresh_token);
    }
    let one = |token: &Secret| Logout { refresh_token: Some(token.clone()) };
    let refresh = async |token: Secret| {
        world.users.refresh(&anonymous(), Refresh { refresh_token: token }).await.map(|response| response.refresh_token)
    };
    assert_eq!(code(world.users.logout(&anonymous(), Logout::default()).await), is(401, "unauthenticated"));
    world.users.logout(&as_bob, Logout::default()).await.unwrap();
    let next = refresh(tokens.remove(0)).await.unwrap();
    world.users.logout(&anonymous(), one(&next)).await.unwrap();
    assert_eq!(code(refresh(next).await), is(401, "invalid_refresh_token"), "the token alone ends its session");
    tokens[0] = refresh(tokens[0].clone()).await.unwrap();
    world.users.logout(&as_ada, Logout::default()).await.unwrap();
    for token in tokens {
        assert_eq!(code(refresh(token).await), is(401, "invalid_refresh_token"));
    }
}

#[tokio::test]
async fn a_session_refreshed_during_logout_still_ends() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let (owner, observer) = (world.db.owner().await, world.db.owner().await);
    let waiting = async |wanted: i64| {
        let sql =
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        eventually(Duration::from_secs(10), || async {
            let count: i64 = observer.query_one(sql, &[]).await.unwrap().get(0);
            if count == wanted { Ok(()) } else { Err(format!("{count} wait, not {wanted}")) }
        })
        .await;
    };
    for ends_all in [false, true] {
        let token = world.login("ada", PASSWORD).await.unwrap().refresh_token;
        // Blocks the refresh after it has used the token and stored the next one.
        owner.batch_execute("BEGIN; SELECT FROM users.users FOR UPDATE").await.unwrap();
        let nobody = anonymous();
        let refresh = world.users.refresh(&nobody, Refresh { refresh_token: token.clone() });
        let logout = async {
            waiting(1).await;
            let caller = if ends_all { world.caller(&ada.token) } else { nobody.clone() };
            let which = Logout { refresh_token: (!ends_all).then_some(token.clone()) };
            let release = async {
                waiting(2).await;
                owner.batch_execute("COMMIT").await.unwrap();
            };
            tokio::join!(world.users.logout(&caller, which), release).0
        };
        let (next, ended) = tokio::join!(refresh, logout);
        ended.unwrap();
        let refresh_token = next.unwrap().refresh_token;
        let late = world.users.refresh(&anonymous(), Refresh { refresh_token }).await;
        assert_eq!(code(late), is(401, "invalid_refresh_token"), "all sessions: {ends_all}");
    }
}
