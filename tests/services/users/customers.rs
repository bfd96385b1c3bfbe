//! Tests of account administration: search and roles.

use futures_util::future::join_all;
use service::{Caller, Claims, PageQuery, Permission, Role};
use users_client::{CloseAccount, Secret, SetRole, UpdateProfile, UserFilter, UsersApi};

use crate::users::support::{PASSWORD, World, anonymous, code, is, keyed};

const ADMIN: SetRole = SetRole { role: Role::Admin };
const USER: SetRole = SetRole { role: Role::User };

async fn names(world: &World, admin: &Caller, q: &str, role: Option<Role>) -> Vec<String> {
    let filter = UserFilter { q: Some(q.into()), role };
    let page = world.users.users(admin, filter, PageQuery::default()).await.unwrap();
    page.items.into_iter().map(|user| user.username).collect()
}

#[tokio::test]
async fn accounts_are_searched_by_prefix() {
    let world = World::new().await;
    let admin = world.admin().await;
    for name in ["ada", "bob", "ad_am", "Adele"] {
        world.register(name).await;
    }
    assert_eq!(names(&world, &admin, "AD", Some(Role::User)).await, ["Adele", "ad_am", "ada"], "newest first");
    assert_eq!(names(&world, &admin, "adele@EXAMPLE", None).await, ["Adele"]);
    assert_eq!(names(&world, &admin, "ad_", None).await, ["ad_am"], "no wildcard");
    assert_eq!(names(&world, &admin, "%", None).await, Vec::<String>::new());
    assert_eq!(names(&world, &admin, " ", Some(Role::Admin)).await, ["admin"]);

    let first = world.users.users(&admin, UserFilter::default(), PageQuery::first(4)).await.unwrap();
    let next = PageQuery { cursor: first.next_cursor, ..PageQuery::first(4) };
    let second = world.users.users(&admin, UserFilter::default(), next).await.unwrap();
    assert_eq!((first.items.len(), second.items.len(), second.next_cursor), (4, 2, None));

    let long = UserFilter { q: Some("x".repeat(255)), role: None };
    assert_eq!(code(world.users.users(&admin, long, PageQuery::default()).await), is(422, "validation_failed"));
}

#[tokio::test]
async fn a_role_change_applies_to_the_next_token_and_is_audited() {
    let world = World::new().await;
    let (admin, ada) = (world.admin().await, world.register("ada").await);
    let once = keyed(&admin, "promote ada");
    for _ in 0..2 {
        assert_eq!(world.users.set_role(&once, ada.user.id, ADMIN).await.unwrap().role, Role::Admin);
    }
    world.users.set_role(&admin, ada.user.id, ADMIN).await.unwrap();
    let refresh = users_client::Refresh { refresh_token: ada.refresh_token };
    let fresh = world.users.refresh(&anonymous(), refresh).await.unwrap();
    assert_eq!(world.keys.verify(&fresh.token).unwrap().role, Role::Admin);

    let database = world.db.database(users::SERVICE, users::SCHEMA);
    let entries =
        database::audit::list(&database.read().await.unwrap(), Some(ada.user.id.uuid()), None, 10).await.unwrap();
    assert_eq!(entries.len(), 1, "a change without effect is not audited");
    let entry = &entries[0];
    assert_eq!((entry.action.as_str(), entry.actor.as_str()), ("user.set_role", admin.actor().unwrap().as_str()));
    assert_eq!(entry.reason.as_deref(), Some("from user to admin"));
    let nobody = world.users.set_role(&admin, domain::UserId::new(), ADMIN).await;
    assert_eq!(code(nobody), is(404, "user_not_found"));
}

#[tokio::test]
async fn changing_or_closing_another_users_account_is_audited() {
    let world = World::new().await;
    let (admin, ada) = (world.admin().await, world.register("ada").await);
    let change = users_client::UpdateProfile { username: Some("countess".to_owned()), ..Default::default() };
    world.users.update_profile(&world.caller(&ada.token), ada.user.id, change.clone()).await.unwrap();
    world.users.update_profile(&admin, ada.user.id, change.clone()).await.unwrap();
    world.users.delete_profile(&admin, ada.user.id).await.unwrap();
    let database = world.db.database(users::SERVICE, users::SCHEMA);
    let db = database.read().await.unwrap();
    let entries = database::audit::list(&db, Some(ada.user.id.uuid()), None, 10).await.unwrap();
    let actions: Vec<&str> = entries.iter().map(|entry| entry.action.as_str()).collect();
    assert_eq!(actions, ["user.close", "user.update"], "changes to one's own account are not audited");

    let (former, bob) = (world.register("former").await, world.register("bob").await);
    world.users.set_role(&admin, former.user.id, ADMIN).await.unwrap();
    let refresh = users_client::Refresh { refresh_token: former.refresh_token };
    let still_says_admin = world.caller(&world.users.refresh(&anonymous(), refresh).await.unwrap().token);
    world.users.set_role(&admin, former.user.id, USER).await.unwrap();
    assert_eq!(code(world.users.update_profile(&still_says_admin, bob.user.id, change).await), is(403, "forbidden"));
    assert_eq!(code(world.users.delete_profile(&still_says_admin, bob.user.id).await), is(403, "forbidden"));
}

#[tokio::test]
async fn concurrent_assignments_of_the_same_role_create_one_audit_entry() {
    let world = World::new().await;
    let (admin, ada) = (world.admin().await, world.register("ada").await);
    let given = join_all((0..8).map(|_| world.users.set_role(&admin, ada.user.id, ADMIN))).await;
    assert!(given.into_iter().all(|user| user.unwrap().role == Role::Admin));
    let database = world.db.database(users::SERVICE, users::SCHEMA);
    let db = database.read().await.unwrap();
    let entries = database::audit::list(&db, Some(ada.user.id.uuid()), None, 10).await.unwrap();
    assert_eq!(entries.len(), 1, "each request sees the previous change: {entries:?}");
}

#[tokio::test]
async fn the_last_admin_cannot_be_removed() {
    let world = World::new().await;
    let (admin, ada) = (world.admin().await, world.register("ada").await);
    let own = admin.user_id().unwrap();
    let close = CloseAccount { password: Some(Secret::new("admin-password")), language: None };
    assert_eq!(code(world.users.set_role(&admin, own, USER).await), is(409, "last_admin"));
    assert_eq!(code(world.users.delete_profile(&admin, own).await), is(409, "last_admin"));
    assert_eq!(code(world.users.close_account(&admin, close).await), is(409, "last_admin"));

    world.users.set_role(&admin, ada.user.id, ADMIN).await.unwrap();
    // Both admins are demoted concurrently; one request must fail.
    let both = [own, ada.user.id].map(|id| world.users.set_role(&admin, id, USER));
    let (done, refused): (Vec<_>, Vec<_>) = join_all(both).await.into_iter().partition(Result::is_ok);
    assert_eq!((done.len(), refused.len()), (1, 1));
    assert!(refused.into_iter().all(|refusal| code(refusal) == is(409, "last_admin")));
    assert_eq!(names(&world, &admin, "", Some(Role::Admin)).await.len(), 1);
}

#[tokio::test]
async fn closing_a_customer_account_is_not_blocked_by_admin_locks() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    world.admin().await;
    let busy = world.db.owner().await;
    busy.batch_execute("BEGIN; SELECT FROM users.users WHERE role = 'admin' FOR UPDATE").await.unwrap();
    let closing = world.users.delete_profile(&world.caller(&ada.token), ada.user.id).await;
    busy.batch_execute("COMMIT").await.unwrap();
    closing.unwrap();
}

#[tokio::test]
async fn closing_an_account_requires_its_password_and_is_idempotent() {
    let world = World::new().await;
    let ada = world.register("ada").await;
    let caller = world.caller(&ada.token);
    let with = |password: &str| CloseAccount { password: Some(Secret::new(password)), language: None };
    assert_eq!(code(world.users.close_account(&anonymous(), with(PASSWORD)).await), is(401, "unauthenticated"));
    let wrong = world.users.close_account(&caller, with("wrong horse")).await.unwrap_err();
    assert_eq!((wrong.fields[0].field.as_str(), wrong.fields[0].code.as_ref()), ("password", "wrong"));
    let once = keyed(&caller, "close it once");
    for _ in 0..2 {
        world.users.close_account(&once, with(PASSWORD)).await.unwrap();
    }
    assert_eq!(code(world.users.close_account(&caller, with(PASSWORD)).await), is(404, "user_not_found"));
    assert_eq!(code(world.login("ada", PASSWORD).await), is(401, "invalid_credentials"));
}

#[tokio::test]
async fn password_guesses_with_a_stolen_token_are_rate_limited() {
    let world = World::new().await;
    let thief = world.caller(&world.register("ada").await.token);
    let guess = async |caller: &Caller| {
        world
            .users
            .close_account(caller, CloseAccount { password: Some(Secret::new("wrong horse")), language: None })
            .await
    };
    for number in 0..10 {
        // With and without idempotency keys, as different clients send them.
        let caller = if number % 2 == 0 { keyed(&thief, &format!("guess {number}")) } else { thief.clone() };
        assert_eq!(code(guess(&caller).await), is(422, "validation_failed"));
    }
    assert_eq!(guess(&thief).await.unwrap_err().status.as_u16(), 429);
    let moved = UpdateProfile { email: Some("other@example.com".into()), ..UpdateProfile::default() };
    world.users.update_profile(&thief, thief.user_id().unwrap(), moved).await.unwrap();
    assert_eq!(guess(&thief).await.unwrap_err().status.as_u16(), 429, "another address changes nothing");
}

#[tokio::test]
async fn a_demoted_admin_cannot_assign_roles_with_an_old_token() {
    let world = World::new().await;
    let (admin, ada) = (world.admin().await, world.register("ada").await);
    world.users.set_role(&admin, ada.user.id, ADMIN).await.unwrap();
    let refresh = users_client::Refresh { refresh_token: ada.refresh_token };
    let as_ada = world.caller(&world.users.refresh(&anonymous(), refresh).await.unwrap().token);
    world.users.set_role(&admin, ada.user.id, USER).await.unwrap();
    let own = admin.user_id().unwrap();
    for (id, role) in [(ada.user.id, ADMIN), (own, ADMIN)] {
        assert_eq!(code(world.users.set_role(&as_ada, id, role).await), is(403, "forbidden"));
    }
}

#[tokio::test]
async fn the_customer_permission_does_not_change_the_accounts_of_admins_and_staff() {
    let world = World::new().await;
    let admin = world.admin().await;
    let (ada, bob) = (world.register("ada").await.user.id, world.register("bob").await.user.id);
    let hire = "UPDATE users.users SET staff_role_id = (SELECT id FROM users.staff_roles LIMIT 1) WHERE id = $1";
    world.db.owner().await.execute(hire, &[&bob.uuid()]).await.unwrap();
    let scopes = [Permission::CustomersWrite].into_iter().collect();
    let claims = Claims { scopes, api_key: true, ..Claims::new(domain::UserId::new(), "", "CRM", Role::User) };
    let key = world.caller(world.keys.sign(&claims).unwrap().reveal());
    let email = |name: &str| UpdateProfile {
        email: Some(format!("{name}@example.org")),
        username: None,
        ..UpdateProfile::default()
    };

    for id in [admin.user_id().unwrap(), bob] {
        assert_eq!(code(world.users.update_profile(&key, id, email("other")).await), is(403, "forbidden"));
        assert_eq!(code(world.users.delete_profile(&key, id).await), is(403, "forbidden"));
    }
    world.users.update_profile(&admin, bob, email("bob")).await.unwrap();
    assert_eq!(world.users.update_profile(&key, ada, email("ada")).await.unwrap().email, "ada@example.org");
    world.users.delete_profile(&key, ada).await.unwrap();
}
