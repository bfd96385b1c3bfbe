//! The events that revoke access tokens, and those that do not.

use std::time::Duration;

use service::{Claims, Role};
use users::UsersConfig;
use users_client::{Guest, Logout, Refresh, SetRole, UpdateProfile, UsersApi};

use crate::users::support::{PASSWORD, World, anonymous, change, config, login};

fn email(address: &str) -> UpdateProfile {
    UpdateProfile { email: Some(address.to_owned()), ..UpdateProfile::default() }
}

#[tokio::test]
async fn losing_authority_revokes_a_token_and_the_next_one_works_immediately() {
    let world = World::with(UsersConfig { refresh_grace: Duration::ZERO, ..config() }).await;
    let (users, admin) = (&world.users, world.admin().await);
    let (id, bystander) = (world.register("ada").await.user.id, world.register("bob").await.token);
    let database = world.db.database(users::SERVICE, users::SCHEMA);
    let (mut name, mut password) = ("ada", PASSWORD.to_owned());
    let events =
        ["password", "promotion", "demotion", "logout", "reuse", "promote", "new-password", "email", "closing"];
    for event in events {
        let session = world.login(name, &password).await.unwrap();
        assert!(world.accepts(&session.token).await, "the login before {event}");
        let unversioned = world.keys.sign(&Claims::new(id, "ada@example.com", "ada", Role::User)).unwrap();
        let own = world.caller(&session.token);
        match event {
            "password" => {
                password = "battery staple".to_owned();
                users.change_password(&own, change(PASSWORD, &password)).await.unwrap();
            }
            "promotion" => drop(users.set_role(&admin, id, SetRole { role: Role::Admin }).await.unwrap()),
            "demotion" => drop(users.set_role(&admin, id, SetRole { role: Role::User }).await.unwrap()),
            "logout" => users.logout(&own, Logout { refresh_token: None }).await.unwrap(),
            "reuse" => {
                let refresh = || Refresh { refresh_token: session.refresh_token.clone() };
                users.refresh(&anonymous(), refresh()).await.unwrap();
                users.refresh(&anonymous(), refresh()).await.unwrap_err();
            }
            "promote" => drop(users::promote(&database, "ada@example.com").await.unwrap()),
            "new-password" => password = users.renew_password("ada@example.com").await.unwrap().reveal().to_owned(),
            "email" => {
                name = "countess";
                users.update_profile(&admin, id, email("countess@example.com")).await.unwrap();
            }
            _ => users.delete_profile(&admin, id).await.unwrap(),
        }
        assert!(!world.accepts(&session.token).await, "{event}");
        assert!(!world.accepts(unversioned.reveal()).await, "{event}, for a token without a version");
    }
    assert!(world.accepts(&bystander).await);
}

#[tokio::test]
async fn changes_that_take_no_authority_revoke_nothing() {
    let world = World::new().await;
    let (admin, ada) = (world.admin().await, world.register("ada").await);
    let (own, id) = (world.caller(&ada.token), ada.user.id);
    let rehashing = world.another(UsersConfig { bcrypt_cost: 5, ..config() });
    let other = rehashing.login(&anonymous(), login("ada", PASSWORD)).await.unwrap();
    world.users.logout(&own, Logout { refresh_token: Some(other.refresh_token) }).await.unwrap();
    world.users.change_password(&own, change("wrong horse", "battery staple")).await.unwrap_err();
    world.users.set_role(&admin, id, SetRole { role: Role::User }).await.unwrap();
    world.users.update_profile(&admin, id, email("ADA@example.com")).await.unwrap();
    world.users.update_profile(&own, id, email("countess@example.com")).await.unwrap();
    assert!(world.accepts(&ada.token).await);

    let mistyped = Guest { email: "mria@example.com".to_owned() };
    let guest = world.users.continue_as_guest(&anonymous(), mistyped).await.unwrap();
    world.users.update_profile(&admin, guest.user.id, email("mira@example.com")).await.unwrap();
    assert!(world.accepts(&guest.token).await, "a guest cannot log in again");
}

#[tokio::test]
async fn changes_by_an_older_release_revoke_too() {
    let world = World::new().await;
    let changes =
        [("ada", "role = 'admin'"), ("bob", "password_hash = password_hash || 'x'"), ("eve", "deleted_at = now()")];
    for (name, change) in changes {
        let token = world.register(name).await.token;
        let sql = format!("UPDATE users.users SET {change}, updated_at = now() WHERE username = '{name}'");
        world.db.owner().await.batch_execute(&sql).await.unwrap();
        assert!(!world.accepts(&token).await, "{change}");
    }
}
