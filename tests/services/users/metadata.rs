//! Metadata of customers: who reads and changes each list, the export, and erasure.

use domain::{Metadata, MetadataChange, UpdateMetadata, UserId};
use service::{Claims, Permission, Role};
use users_client::UsersApi;
use users_client::metadata::CustomerMetadataApi;

use crate::users::support::{World, code, is};

fn public(value: &str) -> UpdateMetadata {
    UpdateMetadata { metadata: vec![MetadataChange::set("size", value)], private_metadata: Vec::new() }
}

fn private(value: &str) -> UpdateMetadata {
    UpdateMetadata { metadata: Vec::new(), private_metadata: vec![MetadataChange::set("crm", value)] }
}

#[tokio::test]
async fn a_customer_has_only_their_own_public_metadata_until_the_account_is_closed() {
    let world = World::new().await;
    let (users, admin, registered) = (&world.users, world.admin().await, world.register("ada").await);
    let (id, ada) = (registered.user.id, world.caller(&registered.token));
    let eve = world.caller(&world.register("eve").await.token);

    users.update_metadata(&ada, id, public("M")).await.unwrap();
    users.update_metadata(&admin, id, private("secret")).await.unwrap();
    assert_eq!(code(users.update_metadata(&ada, id, private("mine")).await), is(403, "forbidden"));
    assert_eq!(code(users.update_metadata(&eve, id, public("XL")).await), is(404, "user_not_found"));
    assert!(users.metadata(&eve, &[id]).await.unwrap().is_empty());

    let own = users.metadata(&ada, &[id]).await.unwrap().remove(0);
    assert_eq!((own.metadata.get("size"), own.private_metadata), (Some("M"), None));
    let seen = users.metadata(&admin, &[id]).await.unwrap().remove(0);
    assert_eq!(seen.private_metadata, Some(Metadata::from_iter([("crm", "secret")])));
    assert_eq!(users.export(&ada, id).await.unwrap().metadata, own.metadata);

    users.delete_profile(&ada, id).await.unwrap();
    let kept = "SELECT count(*) FROM users.users WHERE metadata IS NOT NULL OR private_metadata IS NOT NULL";
    assert_eq!(world.db.owner().await.query_one(kept, &[]).await.unwrap().get::<_, i64>(0), 0);
}

#[tokio::test]
async fn staff_change_the_metadata_of_customers_but_not_of_admins() {
    let world = World::new().await;
    let mut claims = Claims::new(UserId::new(), "sam@example.com", "sam", Role::User);
    claims.scopes = [Permission::CustomersWrite].into_iter().collect();
    let sam = world.caller(world.keys.sign(&claims).unwrap().reveal());
    let (customer, admin) = (world.register("ada").await.user.id, world.admin().await.user_id().unwrap());
    world.users.update_metadata(&sam, customer, private("17")).await.unwrap();
    assert_eq!(code(world.users.update_metadata(&sam, admin, private("18")).await), is(403, "forbidden"));
}
