//! Tests of guests and their permissions.

use std::collections::BTreeSet;
use std::time::Duration;

use domain::UserId;
use futures_util::future::{join, join_all};
use service::{Caller, Quota, Role};
use users::UsersConfig;
use users_client::changes::UserChangesApi;
use users_client::erasure::{ErasureQuery, IdleGuestQuery, UserErasureApi, UserIds};
use users_client::guests::{GuestLimitApi, RecordBuyers};
use users_client::{CloseAccount, KeepAccount, Refresh, Secret, SetRole, UsersApi};

use crate::users::support::{
    PASSWORD, World, anonymous, change, code, config, from, guest, is, keyed, login, registration,
};

fn keep(username: &str) -> KeepAccount {
    KeepAccount { username: Some(username.into()), password: Secret::new(PASSWORD), language: None }
}

fn visitor(world: &World, address: &str) -> Caller {
    Caller { address_signer: Some(world.keys.address_signer().clone()), ..from(address) }
}

#[tokio::test]
async fn guests_may_share_an_email_address_with_each_other_and_with_an_account() {
    let world = World::new().await;
    let nobody = anonymous();
    let guests = join_all((0..6).map(|_| world.users.continue_as_guest(&nobody, guest("ada"))));
    let accounts = join_all((0..4).map(|n| {
        let input = users_client::Register { username: format!("ada{n}"), ..registration("ada") };
        world.users.register(&nobody, input)
    }));
    let (guests, accounts) = join(guests, accounts).await;
    assert!(guests.into_iter().all(|guest| guest.unwrap().user.is_guest));
    let (won, lost): (Vec<_>, Vec<_>) = accounts.into_iter().partition(Result::is_ok);
    assert_eq!(won.len(), 1);
    assert!(lost.into_iter().all(|refused| code(refused) == is(409, "email_already_exists")));
    let id = won.into_iter().next().unwrap().unwrap().user.id;
    assert_eq!(world.login("ada", PASSWORD).await.unwrap().user.id, id, "login by email address finds the account");
}

#[tokio::test]
async fn a_guest_authenticates_only_by_token() {
    let world = World::new().await;
    let ada = world.guest("ada").await;
    let as_ada = world.caller(&ada.token);
    assert_eq!(world.users.profile(&as_ada, ada.user.id).await.unwrap(), ada.user);
    assert_eq!(world.users.export(&as_ada, ada.user.id).await.unwrap().sessions.len(), 1);
    for password in ["", PASSWORD] {
        assert_eq!(code(world.login("ada", password).await), is(401, "invalid_credentials"));
    }
    let refresh = Refresh { refresh_token: ada.refresh_token };
    assert!(world.users.refresh(&anonymous(), refresh).await.unwrap().user.is_guest, "the session continues");
}

#[tokio::test]
async fn guests_cannot_use_operations_that_need_a_password_or_a_unique_email_address() {
    let world = World::new().await;
    let (admin, ada) = (world.admin().await, world.guest("ada").await);
    let as_ada = world.caller(&ada.token);
    assert_eq!(code(world.users.change_password(&as_ada, change("", "a new password")).await), is(409, "guest"));
    let promoted = world.users.set_role(&admin, ada.user.id, SetRole { role: Role::Admin }).await;
    assert_eq!(code(promoted), is(409, "guest"));
    let database = world.db.database(users::SERVICE, users::SCHEMA);
    assert_eq!(code(users::promote(&database, "ada@example.com").await), is(404, "user_not_found"));
    assert_eq!(code(world.users.renew_password("ada@example.com").await), is(404, "user_not_found"));

    let without = || CloseAccount { password: None, language: None };
    let bob = world.register("bob").await;
    let refused = world.users.close_account(&world.caller(&bob.token), without()).await;
    assert_eq!(code(refused), is(422, "validation_failed"), "an account needs its password");
    world.users.close_account(&as_ada, without()).await.unwrap();
    assert_eq!(world.users.closed_on_request(&admin, &[ada.user.id, bob.user.id]).await.unwrap(), [ada.user.id]);
    assert_eq!(code(world.users.profile(&as_ada, ada.user.id).await), is(404, "user_not_found"));
}

#[tokio::test]
async fn a_guest_converts_to_an_account_only_once() {
    let world = World::new().await;
    let ada = world.guest("ada").await;
    let as_ada = world.caller(&ada.token);
    let names = ["ada", "countess", "lovelace"];
    let tried = join_all(names.iter().map(|name| world.users.keep_account(&as_ada, keep(name)))).await;
    let (won, lost): (Vec<_>, Vec<_>) = tried.into_iter().partition(Result::is_ok);
    assert_eq!(won.len(), 1);
    assert!(lost.into_iter().all(|refused| code(refused) == is(409, "no_guest")));
    let kept = won.into_iter().next().unwrap().unwrap();
    assert_eq!((kept.user.id, kept.user.is_guest), (ada.user.id, false), "the id is kept, so orders stay linked");
    assert_eq!(world.keys.verify(&kept.token).unwrap().username, kept.user.username);
    assert_eq!(world.login("ada", PASSWORD).await.unwrap().user, kept.user);
    let before = world.users.refresh(&anonymous(), Refresh { refresh_token: ada.refresh_token }).await;
    assert_eq!(code(before), is(401, "invalid_refresh_token"));
    assert!(world.users.refresh(&anonymous(), Refresh { refresh_token: kept.refresh_token }).await.is_ok());
}

#[tokio::test]
async fn a_guest_cannot_convert_if_the_email_address_has_an_account() {
    let world = World::new().await;
    world.register("ada").await;
    let guest = world.guest("ada").await;
    let (other, as_guest) = (world.guest("bob").await, world.caller(&guest.token));
    assert_eq!(code(world.users.keep_account(&as_guest, keep("guest")).await), is(409, "email_already_exists"));
    assert!(world.users.profile(&as_guest, guest.user.id).await.unwrap().is_guest);

    let once = keyed(&world.caller(&other.token), "keep it once");
    let first = world.users.keep_account(&once, keep("bob")).await.unwrap();
    assert_eq!(world.users.keep_account(&once, keep("bob")).await.unwrap(), first, "the token, too");
}

#[tokio::test]
async fn a_guest_converts_with_a_password_alone() {
    let world = World::new().await;
    let mut names = Vec::new();
    for email in ["ada@example.com", "ada@example.org", "deleted-1@example.com"] {
        let guest = world.users.continue_as_guest(&anonymous(), users_client::Guest { email: email.into() }).await;
        let (caller, input) = (world.caller(&guest.unwrap().token), KeepAccount { username: None, ..keep("") });
        names.push(world.users.keep_account(&caller, input).await.unwrap().user.username);
    }
    assert_eq!([&names[0], &names[1][..4], &names[2]], ["ada", "ada-", "customer"]);
    assert!(world.login("ada", PASSWORD).await.is_ok());
}

#[tokio::test]
async fn a_thousand_guests_from_one_address_are_batched_and_need_no_hashing() {
    let world = World::with(UsersConfig { hashing_wait: Duration::ZERO, bcrypt_cost: 12, ..config() }).await;
    let here = visitor(&world, "192.0.2.1");
    assert_eq!(code(world.users.register(&here, registration("bob")).await), is(503, "unavailable"));
    let guests = join_all((0..1000).map(|n| world.users.continue_as_guest(&here, guest(&format!("g{n}"))))).await;
    for (n, created) in guests.into_iter().enumerate() {
        assert_eq!(created.unwrap().user.email, format!("g{n}@example.com"));
    }
    let count = "SELECT count(DISTINCT created_at) FROM users.users";
    let transactions: i64 = world.db.owner().await.query_one(count, &[]).await.unwrap().get(0);
    assert!(transactions < 100, "{transactions} transactions");
}

#[tokio::test]
async fn a_network_at_its_limit_is_refused_until_a_guest_orders_or_expires() {
    let limited = UsersConfig { new_guests: Quota { limit: 2, window: Duration::from_secs(600) }, ..config() };
    let world = World::with(limited.clone()).await;
    let (here, neighbour) = (visitor(&world, "2001:db8::1"), visitor(&world, "2001:db8::2"));
    let once = keyed(&here, "6f1c2a94-5d3e-4b87-9a0f-c81e7d26b354");
    let first = world.users.continue_as_guest(&once, guest("ada")).await.unwrap();
    world.users.continue_as_guest(&neighbour, guest("bob")).await.unwrap();
    assert_eq!(code(world.users.continue_as_guest(&here, guest("eve")).await), is(429, "too_many_guests"));
    assert_eq!(world.users.continue_as_guest(&once, guest("ada")).await.unwrap(), first);
    world.users.continue_as_guest(&visitor(&world, "2001:db8:1::1"), guest("eve")).await.unwrap();

    let on_replica = async || world.another(limited.clone()).continue_as_guest(&here, guest("eve")).await;
    let buyers = RecordBuyers { user_ids: vec![first.user.id] };
    world.users.record_buyers(&Caller::at_the_shell("test"), buyers).await.unwrap();
    on_replica().await.unwrap();
    assert_eq!(code(on_replica().await), is(429, "too_many_guests"));
    world.db.owner().await.execute("UPDATE users.new_guests SET expires_at = now()", &[]).await.unwrap();
    on_replica().await.unwrap();
}

#[tokio::test]
async fn expired_guests_without_a_session_are_removed() {
    let world = World::new().await;
    let (gone, still_here, new) = (world.guest("gone").await, world.guest("here").await, world.guest("new").await);
    let ada = world.register("ada").await;
    let imported = crate::users::imports::import_person(&world, "imported", &[]).await.user_id.unwrap();
    let owner = world.db.owner().await;
    let of_long_ago = "UPDATE users.users SET created_at = now() - interval '181 days' WHERE email !~ '^new'";
    let without_sessions = "UPDATE users.refresh_tokens SET expires_at = now() WHERE user_id <> $1";
    owner.execute(of_long_ago, &[]).await.unwrap();
    owner.execute(without_sessions, &[&still_here.user.id]).await.unwrap();

    let admin = world.admin().await;
    let idle = world.users.idle_guests(&admin, IdleGuestQuery { after: None, days: 180 }).await.unwrap();
    let idle = BTreeSet::from_iter(idle.items.iter().map(|guest| (guest.id, guest.is_imported)));
    assert_eq!(idle, BTreeSet::from([(gone.user.id, false), (imported, true)]));
    let as_release_0_6 = "UPDATE users.users SET deleted_at = now() WHERE id = $1";
    owner.execute(as_release_0_6, &[&new.user.id]).await.expect_err("only the orders service lets a guest expire");
    let user_ids = vec![gone.user.id, still_here.user.id, ada.user.id];
    assert_eq!(world.users.expire_guests(&admin, UserIds { user_ids }).await.unwrap().user_ids, [gone.user.id]);
    let exists = async |id: UserId| world.users.profile(&admin, id).await.is_ok();
    for id in [still_here.user.id, new.user.id, ada.user.id, imported] {
        assert!(exists(id).await);
    }
    let left = "SELECT count(*) FROM users.users WHERE email LIKE 'gone%' OR username = $1";
    let left: i64 = owner.query_one(left, &[&gone.user.username]).await.unwrap().get(0);
    assert_eq!((left, code(world.users.login(&anonymous(), login("gone", "")).await).0), (0, 401));
}

#[tokio::test]
async fn a_verified_guest_takes_the_others_along_and_an_unverified_one_cannot_flood_a_mailbox() {
    let world = World::new().await;
    let (owner, orders) = (world.db.owner().await, Caller::at_the_shell("test"));
    let (other, verified) = (world.guest("ada").await, world.guest("ada").await);
    owner.execute("UPDATE users.users SET email_verified = true WHERE id = $1", &[&verified.user.id]).await.unwrap();
    let mut leaving = Vec::new();
    for _ in 0..4 {
        leaving.push(world.guest("ada").await);
    }
    for guest in leaving.iter().chain([&verified]) {
        let close = CloseAccount { password: None, language: None };
        world.users.close_account(&world.caller(&guest.token), close).await.unwrap();
    }
    let requests = world.users.erasure_requests(&orders, ErasureQuery::default()).await.unwrap();
    let found = |id| requests.iter().find(|request| request.user_id == id).unwrap();
    assert_eq!(
        Vec::from_iter(leaving.iter().map(|it| found(it.user.id).language.is_some())),
        [true, true, true, false]
    );
    assert!(leaving.iter().all(|guest| found(guest.user.id).guest_ids.is_empty()));
    assert!(found(verified.user.id).language.is_some());
    assert_eq!(found(verified.user.id).guest_ids, [other.user.id]);
}
