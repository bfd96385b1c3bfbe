//! Tests of the address book.

use futures_util::future::join_all;
use serde_json::json;
use users_client::address_book::{AddressBook, AddressBookApi, SaveAddress};

use crate::users::support::{World, code, is};

fn at(street: &str) -> SaveAddress {
    let address =
        json!({"full_name": "Ada", "line1": street, "city": "Bremen", "postal_code": "28195", "country_code": "DE"});
    SaveAddress { id: None, address: serde_json::from_value(address).unwrap(), is_default: None }
}

/// Lists the streets, with a star after the default.
fn streets(book: &AddressBook) -> String {
    book.items
        .iter()
        .flat_map(|entry| [entry.address.line1.as_str(), if entry.is_default { "*" } else { "" }])
        .collect()
}

#[tokio::test]
async fn an_address_book_has_one_default_and_no_duplicates() {
    let world = World::new().await;
    let token = world.register("ada").await.token;
    let ada = world.caller(&token);
    let mut book = world.users.addresses(&ada).await.unwrap();
    for (replaced, street, is_default, expected) in [
        (None, "a", Some(false), "a*"),
        (None, "b", None, "a*b"),
        (None, " a ", Some(false), "a*b"),
        (None, "c", Some(true), "c*ab"),
        (Some(0), "d", None, "d*ab"),
        (Some(0), "d", Some(false), "a*bd"),
        (Some(2), "a", None, "a*b"),
    ] {
        let id = replaced.map(|position: usize| book.items[position].id);
        book = world.users.save_address(&ada, SaveAddress { id, is_default, ..at(street) }).await.unwrap();
        assert_eq!(streets(&book), expected);
    }
    world.users.remove_address(&ada, book.items[0].id).await.unwrap();
    assert_eq!(streets(&world.users.addresses(&ada).await.unwrap()), "b*");
    assert_eq!(code(world.users.remove_address(&ada, book.items[0].id).await), is(404, "address_not_found"));
    assert_eq!(world.users.save_address(&ada, at(" ")).await.unwrap_err().fields[0].field, "address.line1");
    assert!(world.accepts(&token).await);

    let guest = world.caller(&world.guest("ada").await.token);
    assert_eq!(code(world.users.save_address(&guest, at("a")).await), is(409, "guest"));
    assert_eq!(world.users.addresses(&guest).await.unwrap().items, []);
}

#[tokio::test]
async fn concurrent_additions_stop_at_twenty_addresses() {
    let world = World::new().await;
    let ada = world.caller(&world.register("ada").await.token);
    let results = join_all((0..23).map(|n| world.users.save_address(&ada, at(&format!("Am Wall {n}"))))).await;
    let refused: Vec<_> = results.into_iter().filter(Result::is_err).map(code).collect();
    assert_eq!(refused, vec![is(409, "too_many_addresses"); 3]);
    let full = world.users.addresses(&ada).await.unwrap();
    assert_eq!(full.items.len(), 20);
    assert_eq!(world.users.save_address(&ada, at(&full.items[5].address.line1)).await.unwrap(), full);
}
