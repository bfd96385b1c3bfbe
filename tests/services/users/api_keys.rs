//! API keys: creation, exchange, revocation and their limits.

use std::sync::Arc;

use domain::{ApiKeyId, UserId};
use futures_util::future::join_all;
use service::{Caller, Claims, PageQuery, Permission, Role, TokenKeys};
use users::api_keys::ApiKeys;
use users_client::api_keys::{ApiKeysApi, CreateApiKey};
use users_client::{Logout, Secret, UsersApi};

use crate::users::support::{World, anonymous, code, from, is, keyed};

pub fn api_keys(world: &World) -> Arc<ApiKeys> {
    ApiKeys::new(world.db.database(users::SERVICE, users::SCHEMA), world.keys.clone())
}

fn request(permission: Permission) -> CreateApiKey {
    CreateApiKey { name: " Warehouse ".to_owned(), permissions: vec![permission], expires_at: None }
}

pub async fn create(api: &ApiKeys, caller: &Caller, permission: Permission) -> (ApiKeyId, Secret) {
    let created = api.create_api_key(caller, request(permission)).await.unwrap();
    (created.api_key.id, created.secret.unwrap())
}

async fn count(world: &World, from_where: &str) -> i64 {
    world.db.owner().await.query_one(&format!("SELECT count(*) FROM users.{from_where}"), &[]).await.unwrap().get(0)
}

#[tokio::test]
async fn a_key_gives_tokens_with_its_permissions_until_it_is_revoked() {
    let world = World::new().await;
    let (api, admin) = (api_keys(&world), world.admin().await);
    let (other, other_secret) = create(&api, &admin, Permission::CatalogueRead).await;
    let (id, secret) = create(&api, &admin, Permission::OrdersWrite).await;
    let exchanged = api.exchange_api_key(&anonymous(), secret.clone()).await.unwrap();
    let key = world.caller(exchanged.token.reveal());
    assert_eq!((exchanged.expires_in, key.actor().unwrap()), (60, format!("key:{id}")));
    assert_eq!(key.permissions().names(), ["ORDERS_READ", "ORDERS_WRITE"]);
    assert!(world.accepts(exchanged.token.reveal()).await);

    let first = api.api_keys(&admin, PageQuery::first(1)).await.unwrap();
    let listed = &first.items[0];
    assert_eq!((listed.id, listed.name.as_str()), (id, "Warehouse"));
    assert_eq!(listed.created_by.as_ref(), Some(&admin.user().unwrap().username));
    assert!(secret.reveal().starts_with(&listed.prefix) && listed.last_used_at.is_some());
    let rest = api.api_keys(&admin, PageQuery { cursor: first.next_cursor, ..PageQuery::first(1) }).await.unwrap();
    assert_eq!((rest.items[0].id, rest.items[0].last_used_at, &rest.next_cursor), (other, None, &None));

    let other_token = api.exchange_api_key(&anonymous(), other_secret).await.unwrap().token;
    let revoked = api.revoke_api_key(&admin, id).await.unwrap();
    assert!(revoked.revoked_at.is_some());
    assert_eq!(api.revoke_api_key(&admin, id).await.unwrap(), revoked);
    assert!(!world.accepts(exchanged.token.reveal()).await && world.accepts(other_token.reveal()).await);
    assert_eq!(code(api.exchange_api_key(&anonymous(), secret).await), is(401, "invalid_api_key"));
    assert_eq!(code(api.revoke_api_key(&admin, ApiKeyId::new()).await), is(404, "api_key_not_found"));
    let entries = format!("operator_acts WHERE subject_id = '{id}' AND reason = 'Warehouse'");
    assert_eq!(count(&world, &entries).await, 2, "one for the creation, one for the first revocation");
}

#[tokio::test]
async fn only_a_user_with_a_valid_token_creates_keys_and_grants_no_more_than_they_have() {
    let world = World::new().await;
    let (api, admin) = (api_keys(&world), world.admin().await);
    let scopes = [Permission::SystemWrite, Permission::OrdersWrite].into_iter().collect();
    let token = world.keys.sign(&Claims { scopes, ..Claims::new(UserId::new(), "", "ada", Role::User) }).unwrap();
    let staff = world.caller(token.reveal());
    create(&api, &staff, Permission::OrdersRead).await;
    assert_eq!(code(api.create_api_key(&staff, request(Permission::RefundsRead)).await), is(403, "forbidden"));

    let (id, secret) = create(&api, &admin, Permission::SystemWrite).await;
    let key = world.caller(api.exchange_api_key(&anonymous(), secret.clone()).await.unwrap().token.reveal());
    assert_eq!(code(api.create_api_key(&key, request(Permission::SystemRead)).await), is(403, "forbidden"));
    assert_eq!(code(api.revoke_api_key(&key, id).await), is(403, "forbidden"));

    // This process has not read the revocation of the admin's token.
    world.users.logout(&admin, Logout { refresh_token: None }).await.unwrap();
    assert_eq!(code(api.create_api_key(&admin, request(Permission::SystemRead)).await), is(401, "invalid_token"));
    api.exchange_api_key(&anonymous(), secret).await.expect("a key outlives its creator's login");
}

#[tokio::test]
async fn a_retry_gets_the_same_secret_although_it_is_stored_nowhere() {
    let world = World::new().await;
    let (api, admin) = (api_keys(&world), keyed(&world.admin().await, "once"));
    let (id, secret) = create(&api, &admin, Permission::OrdersRead).await;
    assert_eq!(create(&api, &admin, Permission::OrdersRead).await, (id, secret.clone()));
    let end = &secret.reveal()[40..];
    for table in ["api_keys", "idempotency_records", "operator_acts"] {
        assert_eq!(count(&world, &format!("{table} AS stored WHERE stored::text LIKE '%{end}%'")).await, 0, "{table}");
    }

    let keys = TokenKeys::new("another secret of at least thirty-two bytes", None).unwrap();
    let rotated = ApiKeys::new(world.db.database(users::SERVICE, users::SCHEMA), keys);
    rotated.exchange_api_key(&anonymous(), secret).await.expect("a key survives a new JWT_SECRET");
    let retried = rotated.create_api_key(&admin, request(Permission::OrdersRead)).await.unwrap();
    assert_eq!((retried.api_key.id, retried.secret), (id, None));
}

#[tokio::test]
async fn concurrent_requests_cannot_exceed_100_live_keys_and_expired_ones_do_not_count() {
    let world = World::new().await;
    let (api, admin) = (api_keys(&world), world.admin().await);
    let (id, secret) = create(&api, &admin, Permission::OrdersRead).await;
    let fill = "INSERT INTO users.api_keys (id, name, prefix, secret_hash, permissions, created_by)
        SELECT gen_random_uuid(), 'Filler', '', int4send(n), '{ORDERS_READ}', gen_random_uuid()
        FROM generate_series(1, 97) AS n";
    world.db.owner().await.batch_execute(fill).await.unwrap();
    let results = join_all((0..6).map(|_| api.create_api_key(&admin, request(Permission::OrdersRead)))).await;
    let refusals: Vec<_> = results.into_iter().filter(Result::is_err).map(code).collect();
    assert_eq!(refusals, vec![is(409, "too_many_api_keys"); 4]);

    let expire = format!("UPDATE users.api_keys SET expires_at = now() WHERE id = '{id}'");
    world.db.owner().await.batch_execute(&expire).await.unwrap();
    assert_eq!(code(api.exchange_api_key(&anonymous(), secret).await), is(401, "invalid_api_key"));
    create(&api, &admin, Permission::OrdersRead).await;
}

#[tokio::test]
async fn unknown_keys_are_limited_per_address_and_valid_ones_are_not() {
    let world = World::new().await;
    let api = api_keys(&world);
    let (_, secret) = create(&api, &world.admin().await, Permission::OrdersRead).await;
    let (here, elsewhere) = (from("203.0.113.1"), from("203.0.113.2"));
    let unknown = || Secret::new(format!("prost_sk_{}", "0".repeat(64)));
    for _ in 0..60 {
        assert_eq!(code(api.exchange_api_key(&here, unknown()).await), is(401, "invalid_api_key"));
    }
    assert_eq!(code(api.exchange_api_key(&here, unknown()).await), is(429, "too_many_requests"));
    assert_eq!(code(api.exchange_api_key(&elsewhere, unknown()).await), is(401, "invalid_api_key"));
    api.exchange_api_key(&here, secret).await.unwrap();
}
