//! Tests of the access that roles, keys and identities of release 0.6.0 have after an upgrade or a restore.

use database::migrate::{self, DataLoss};
use serde_json::json;
use service::Permission::{OrdersRead, RefundsRead, ReportsRead, SettingsRead};
use service::{Caller, PageQuery};
use tokio_postgres::Client;
use users::lifecycle::ACCESS;
use users_client::api_keys::ApiKeysApi;
use users_client::staff::{StaffApi, StaffRole, UpdateStaffRole};

use crate::users::api_keys::{api_keys, create};
use crate::users::support::{PASSWORD, World, anonymous};

/// The last migration of 0.6.0.
const RELEASED: i32 = 30;

async fn roll_back(owner: &Client) {
    migrate::down(owner, &users::migrations().unwrap(), RELEASED, DataLoss::Allow).await.unwrap();
}

async fn upgrade(owner: &Client) {
    migrate::up(owner, &[users::migrations().unwrap()]).await.unwrap();
}

async fn texts(owner: &Client, sql: &str) -> Vec<String> {
    owner.query(sql, &[]).await.unwrap().iter().map(|row| row.get(0)).collect()
}

async fn role(world: &World, admin: &Caller, name: &str) -> StaffRole {
    world.users.staff_roles(admin).await.unwrap().into_iter().find(|role| role.name == name).unwrap()
}

/// Asserts that exactly these roles, and the members with these names, read reports.
async fn assert_readers(owner: &Client, expected: &[&str]) {
    let sql = "SELECT name FROM (SELECT name, permissions FROM users.staff_roles
            UNION ALL SELECT username, permissions FROM users.users) holders
        WHERE 'REPORTS_READ' = ANY (permissions) ORDER BY lower(name)";
    assert_eq!(texts(owner, sql).await, expected);
}

#[tokio::test]
async fn the_merchants_roles_and_earlier_keys_keep_the_reports() {
    let world = World::new().await;
    let (api, admin, owner) = (api_keys(&world), world.admin().await, world.db.owner().await);
    assert_readers(&owner, &[]).await;
    let renamed = UpdateStaffRole { name: Some("Support".to_owned()), permissions: None };
    world.users.update_staff_role(&admin, role(&world, &admin, "Customer service").await.id, renamed).await.unwrap();
    world.staff_role(&admin, "Designer", &[SettingsRead]).await.unwrap();
    world.hire(&admin, "ada", &world.staff_role(&admin, "Desk", &[RefundsRead]).await.unwrap()).await;
    world.hire(&admin, "bob", &role(&world, &admin, "Fulfilment").await).await;
    let (_, earlier) = create(&api, &admin, RefundsRead).await;
    let (_, unrelated) = create(&api, &admin, SettingsRead).await;
    let versions = "SELECT updated_at::text FROM users.users ORDER BY id";
    let before = texts(&owner, versions).await;

    roll_back(&owner).await;
    upgrade(&owner).await;
    assert_readers(&owner, &["ada", "Desk", "Support"]).await;
    assert_eq!(texts(&owner, versions).await, before);
    for (name, reads) in [("ada", true), ("bob", false)] {
        let caller = world.caller(&world.login(name, PASSWORD).await.unwrap().token);
        assert_eq!((caller.can(OrdersRead), caller.can(ReportsRead)), (true, reads), "{name}");
    }
    let (_, later) = create(&api, &admin, RefundsRead).await;
    for (secret, reads) in [(earlier, true), (unrelated, false), (later, false)] {
        let token = api.exchange_api_key(&anonymous(), secret).await.unwrap().token;
        assert_eq!(world.caller(token.reveal()).can(ReportsRead), reads);
    }
    // A gateway of 0.6.0 could not read the new name in `permissions`.
    let listed = json!(api.api_keys(&admin, PageQuery::first(3)).await.unwrap().items[2]);
    assert_eq!(listed["permissions"], json!(["REFUNDS_READ"]));
    assert_eq!(listed["added_permissions"], json!(["REPORTS_READ"]));
}

/// A restore migrates the backup, and then merges the later changes of the shop that it replaces.
#[tokio::test]
async fn a_role_that_was_edited_after_the_backup_keeps_the_reports_only_if_it_had_them() {
    for (is_upgraded, readers) in [(false, &["ada", "Fulfilment"][..]), (true, &[])] {
        let world = World::new().await;
        let (admin, owner) = (world.admin().await, world.db.owner().await);
        let fulfilment = role(&world, &admin, "Fulfilment").await;
        world.hire(&admin, "ada", &fulfilment).await;
        let edit = UpdateStaffRole { name: None, permissions: Some(vec![OrdersRead]) };
        world.users.update_staff_role(&admin, fulfilment.id, edit).await.unwrap();
        if !is_upgraded {
            roll_back(&owner).await;
        }
        let restore = world.db.owner().await;
        restore.batch_execute(&format!("SET search_path = users; {}", ACCESS.save)).await.unwrap();
        let backup = "UPDATE staff_roles SET permissions = '{CATALOGUE_READ,ORDERS_READ,ORDERS_WRITE}'
            WHERE name = 'Fulfilment'; DELETE FROM operator_acts";
        restore.batch_execute(backup).await.unwrap();
        roll_back(&owner).await;
        upgrade(&owner).await;
        restore.batch_execute(ACCESS.merge).await.unwrap();
        assert_readers(&owner, readers).await;
    }
}

#[tokio::test]
async fn staff_prove_their_links_to_entra_again() {
    let world = World::new().await;
    let (admin, owner) = (world.admin().await, world.db.owner().await);
    let fulfilment = role(&world, &admin, "Fulfilment").await;
    for name in ["ada", "bob", "eve"] {
        world.hire(&admin, name, &fulfilment).await;
    }
    world.register("zoe").await;
    world.login("zoe", PASSWORD).await.unwrap();
    roll_back(&owner).await;
    let linked = "UPDATE users.users SET password_hash = '' WHERE username = 'bob';
        INSERT INTO users.identities (issuer, subject, user_id, is_proven)
        SELECT CASE username WHEN 'eve' THEN 'https://id.example' ELSE 'https://login.microsoftonline.com/1/v2.0' END,
            username, id, true
        FROM users.users WHERE username IN ('ada', 'bob', 'eve', 'zoe')";
    owner.batch_execute(linked).await.unwrap();
    upgrade(&owner).await;

    let links = texts(&owner, "SELECT subject || ' ' || is_proven FROM users.identities ORDER BY 1").await;
    assert_eq!(links, ["ada false", "eve true", "zoe true"]);
    let logged_in = "SELECT username FROM users.users u WHERE role = 'user'
        AND EXISTS (SELECT FROM users.refresh_tokens WHERE user_id = u.id AND revoked_at IS NULL) ORDER BY 1";
    assert_eq!(texts(&owner, logged_in).await, ["eve", "zoe"]);
}
