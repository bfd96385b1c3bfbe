//! Imported customers: their passwords, their address books, and importing them again.

use std::sync::Arc;

use domain::Address;
use futures_util::future::join_all;
use serde_json::json;
use service::imports::Effect::{self, Created, Refused, Skipped, Unchanged};
use service::imports::{Batch, Source};
use service::{Caller, Role};
use users::UserImports;
use users_client::address_book::AddressBookApi;
use users_client::imports::{
    ImportPasswords, ImportPeople, ImportedPassword, ImportedPerson, PersonOutcome, UserImportsApi,
};
use users_client::{Secret, UpdateProfile, UsersApi};
use uuid::Uuid;

use crate::users::resets::with_mail;
use crate::users::support::{PASSWORD, World, anonymous, code, is};

const OLD: &str = "example-password";
const HASH: &str = "$P$5fpXQtZXdMEfkGLDIPbCOJfhEO5r3P/";

fn batch() -> Batch {
    Batch { import_id: Uuid::now_v7(), source: Source::WooCommerce, dry_run: false }
}

fn address(street: &str) -> Address {
    let fields =
        json!({"full_name": "Ada", "line1": street, "city": "Berlin", "postal_code": "10115", "country_code": "DE"});
    serde_json::from_value(fields).unwrap()
}

fn imports(world: &World) -> Arc<UserImports> {
    UserImports::new(world.db.database(users::SERVICE, users::SCHEMA))
}

pub async fn import_person(world: &World, name: &str, streets: &[&str]) -> PersonOutcome {
    let addresses = Some(streets.iter().copied().map(address).collect());
    let people = vec![ImportedPerson { email: format!("{name}@example.com"), previous_email: None, addresses }; 2];
    let imported = imports(world).import_people(&anonymous(), ImportPeople { dry_run: false, people }).await;
    imported.unwrap().people.remove(1)
}

async fn import_passwords(world: &World, batch: Batch, names: &[&str]) -> Vec<Effect> {
    let record = |name: &&str| ImportedPassword { email: format!("{name}@example.com"), hash: Secret::new(HASH) };
    let input = ImportPasswords { batch, records: names.iter().map(record).collect() };
    imports(world).import_passwords(&anonymous(), input).await.unwrap().items.iter().map(|one| one.effect).collect()
}

async fn streets(world: &World, caller: &Caller) -> Vec<String> {
    world.users.addresses(caller).await.unwrap().items.into_iter().map(|entry| entry.address.line1).collect()
}

#[tokio::test]
async fn an_imported_password_logs_in_is_rehashed_and_replaces_no_other() {
    let world = with_mail().await;
    let bob = world.register("bob").await;
    let (first, names) = (batch(), ["Ada", "BOB", "not valid"]);
    assert_eq!(import_passwords(&world, Batch { dry_run: true, ..first }, &names).await, [Created, Skipped, Refused]);
    assert!(!world.users.reset_offer(&anonymous()).await.unwrap().has_imported_customers);
    for (batch, effect) in [(first, Created), (first, Created), (batch(), Unchanged)] {
        assert_eq!(import_passwords(&world, batch, &names).await, [effect, Skipped, Refused]);
    }
    for login in join_all([world.login("ada", OLD), world.login("ada", OLD), world.login("ada", OLD)]).await {
        let login = login.unwrap();
        assert_eq!((login.user.role, login.user.email_verified), (Role::User, false));
        assert!(world.accepts(&login.token).await);
    }
    let stored = "SELECT left(password_hash, 4), phpass_rounds FROM users.users, users.setup WHERE username = 'Ada'";
    let stored = world.db.owner().await.query_one(stored, &[]).await.unwrap();
    assert_eq!((stored.get::<_, &str>(0), stored.get::<_, i32>(1)), ("$2b$", 128));
    assert!(world.login("bob", PASSWORD).await.is_ok() && world.emails().await.is_empty());

    world.users.delete_profile(&world.caller(&bob.token), bob.user.id).await.unwrap();
    assert_eq!(import_passwords(&world, batch(), &["bob"]).await, [Skipped]);
    assert_eq!(code(world.login("bob", OLD).await), is(401, "invalid_credentials"));
}

#[tokio::test]
async fn importing_again_undoes_no_edit_change_of_email_or_erasure() {
    let world = World::new().await;
    let person = import_person(&world, "ada", &["Old Road 1", ""]).await;
    assert_eq!(person.notes, ["An address is not offered at checkout. Missing or invalid: line1."]);
    import_passwords(&world, batch(), &["ada"]).await;
    let (id, ada) = (person.user_id.unwrap(), world.caller(&world.login("ada", OLD).await.unwrap().token));
    import_person(&world, "ADA", &["New Road 2", "Old Road 1", "Old Road 1"]).await;
    assert_eq!(streets(&world, &ada).await, ["New Road 2", "Old Road 1"]);

    let old = world.users.addresses(&ada).await.unwrap().items[1].id;
    world.users.remove_address(&ada, old).await.unwrap();
    let moved = UpdateProfile { email: Some("new@example.com".to_owned()), ..UpdateProfile::default() };
    world.users.update_profile(&ada, id, moved).await.unwrap();
    let again = import_person(&world, "ada", &["Old Road 1"]).await;
    assert_eq!((again.user_id, again.email.as_str()), (Some(id), "new@example.com"));
    assert_eq!(streets(&world, &ada).await, ["New Road 2"]);

    world.users.delete_profile(&ada, id).await.unwrap();
    assert!(import_person(&world, "ada", &["Old Road 1"]).await.is_erased);
    assert_eq!(import_passwords(&world, batch(), &["ada"]).await, [Skipped]);
    assert!(streets(&world, &ada).await.is_empty());
}

#[tokio::test]
async fn a_customer_without_a_password_claims_their_account_by_a_reset_link() {
    let world = with_mail().await;
    let person = import_person(&world, "ada", &["Old Road 1"]).await;
    assert!(world.users.reset_offer(&anonymous()).await.unwrap().has_imported_customers);
    assert_eq!(code(world.login("ada", "").await), is(401, "invalid_credentials"));
    world.request_reset(&anonymous(), "ada").await.unwrap();
    let link = world.link().await.unwrap();
    let ada = world.reset(&anonymous(), &link, PASSWORD).await.unwrap();
    assert_eq!((Some(ada.user.id), ada.user.is_guest, ada.user.email_verified), (person.user_id, false, true));
    assert_eq!(streets(&world, &world.caller(&ada.token)).await, ["Old Road 1"]);
    assert_eq!(code(world.reset(&anonymous(), &link, OLD).await), is(422, "invalid_reset_token"));
    assert_eq!(import_passwords(&world, batch(), &["ada"]).await, [Skipped]);
    assert!(world.login("ada", PASSWORD).await.is_ok());
}

#[tokio::test]
async fn registering_an_imported_address_gives_nothing_until_it_is_proven() {
    let world = with_mail().await;
    import_person(&world, "ada", &["Old Road 1"]).await;
    world.request_reset(&anonymous(), "ada").await.unwrap();
    let earlier = world.link().await.unwrap();
    let registered = world.register("ada").await;
    assert!(streets(&world, &world.caller(&registered.token)).await.is_empty());
    assert_eq!(code(world.reset(&anonymous(), &earlier, OLD).await), is(422, "invalid_reset_token"));

    world.request_reset(&anonymous(), "ada").await.unwrap();
    let proven = world.reset(&anonymous(), &world.link().await.unwrap(), OLD).await.unwrap();
    let ada = world.caller(&proven.token);
    assert_eq!(streets(&world, &ada).await, ["Old Road 1"]);
    world.users.delete_profile(&ada, registered.user.id).await.unwrap();
    assert!(import_person(&world, "ada", &[]).await.is_erased);
}

#[tokio::test]
async fn a_changed_address_moves_the_account_unless_it_was_edited_or_belongs_to_another() {
    let world = World::new().await;
    let change = async |old: &str, new: &str, dry_run| {
        let (email, previous_email) = (format!("{new}@example.com"), Some(format!("{old}@example.com")));
        let input = ImportPeople { dry_run, people: vec![ImportedPerson { email, previous_email, addresses: None }] };
        imports(&world).import_people(&anonymous(), input).await.unwrap().people.remove(0)
    };
    import_passwords(&world, batch(), &["ada", "bob"]).await;
    let id = import_person(&world, "ada", &[]).await.user_id;
    // An order has brought the new address first.
    import_person(&world, "new", &[]).await;
    for dry_run in [true, false, false] {
        assert_eq!(change("ada", "new", dry_run).await.user_id, id);
        assert_eq!(world.login("new", OLD).await.is_err(), dry_run);
    }
    let kept = world.login("new", OLD).await.unwrap().user.previous_emails;
    assert_eq!(Vec::from_iter(kept.iter().map(|it| &*it.email)), ["ada@example.com"], "it keeps its gift card codes");
    assert_eq!(import_passwords(&world, batch(), &["new"]).await, [Unchanged]);
    assert_ne!(change("new", "bob", false).await.user_id, id);

    let edit = "UPDATE users.users SET email = 'own@example.com' WHERE email = 'new@example.com' AND NOT is_guest";
    world.db.owner().await.batch_execute(edit).await.unwrap();
    let kept = change("new", "newer", false).await;
    assert_eq!((kept.user_id, kept.email.as_str(), kept.notes.len()), (id, "own@example.com", 1));
    assert_eq!(import_person(&world, "newer", &[]).await.user_id, id);
}
