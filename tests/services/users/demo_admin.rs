//! Who may use a demo login that has the admin role.

use users::{DemoAdmin, UsersConfig};
use users_client::{Login, Refresh, Secret, UsersApi};

use crate::users::support::{World, code, config, from, is};

fn login(email: &str, password: &str) -> Login {
    Login { email: email.to_owned(), password: Secret::new(password), totp_code: None }
}

#[tokio::test]
async fn a_public_password_makes_no_remote_client_an_admin() {
    let world = World::new().await;
    world.users.seed().await.unwrap();
    let (local, remote) = (from("127.0.0.1"), from("203.0.113.9"));
    let admin = || login("admin@prost.example", "admin-password");
    let customer = || login("demo@prost.example", "demo-password");

    assert_eq!(code(world.users.login(&remote, admin()).await), is(401, "invalid_credentials"));
    let refresh = Refresh { refresh_token: world.users.login(&local, admin()).await.unwrap().refresh_token };
    assert_eq!(code(world.users.refresh(&remote, refresh).await), is(401, "invalid_refresh_token"));
    world.users.login(&remote, customer()).await.unwrap();
    users::promote(&world.db.database(users::SERVICE, users::SCHEMA), "demo@prost.example").await.unwrap();
    assert_eq!(code(world.users.login(&remote, customer()).await), is(401, "invalid_credentials"));

    let exposed = world.another(UsersConfig { demo_admin: DemoAdmin::Nobody, ..config() });
    let password = exposed.renew_password("admin@prost.example").await.unwrap();
    let session = exposed.login(&remote, login("admin@prost.example", password.reveal())).await.unwrap();
    exposed.log_out_demo_admins().await.unwrap();
    assert!(world.accepts(&session.token).await, "with a password of its own, it is an admin like any other");
}
