//! Imported customers whose phone number or email address is all that connects their records.

use std::sync::Arc;

use domain::UserId;
use orders::customers::imported::Importer;
use orders_client::imported::{ImportedAccounts, OrderImportApi};
use serde_json::{Value, from_value, json};
use service::imports::{Outcomes, Source};
use service::{Caller, Error, async_methods};
use users_client::imports::{
    ImportPasswords, ImportPeople, ImportedPerson, PeopleImported, PersonOutcome, UserImportsApi,
};
use uuid::Uuid;

use crate::orders::support::Shop;

/// Derives a user's id from their previous address, if they have one.
struct Users;

#[async_methods]
impl UserImportsApi for Users {
    async fn import_people(&self, _: &Caller, input: ImportPeople) -> Result<PeopleImported, Error> {
        let person = |ImportedPerson { email, previous_email, .. }| {
            let id = Uuid::new_v5(&Uuid::nil(), previous_email.as_ref().unwrap_or(&email).as_bytes());
            PersonOutcome { user_id: Some(UserId(id)), email, is_erased: false, notes: Vec::new() }
        };
        Ok(PeopleImported { people: input.people.into_iter().map(person).collect() })
    }

    async fn import_passwords(&self, _: &Caller, _: ImportPasswords) -> Result<Outcomes, Error> {
        Err(Error::internal("not used"))
    }
}

/// Imports a customer or an order, and returns each customer's address, phone number and number of orders.
async fn import(shop: &Shop, source: &str, record: Value) -> Vec<String> {
    let (importer, is_order) = (Importer::new(shop.database.clone(), Arc::new(Users)), record["key"].is_string());
    let input =
        json!({"batch": {"import_id": Uuid::now_v7(), "source": source, "dry_run": false}, "records": [record]});
    if is_order {
        importer.import_orders(&shop.admin, from_value(input).unwrap()).await.unwrap();
    } else {
        importer.import_customers(&shop.admin, from_value(input).unwrap()).await.unwrap();
    }
    let sql = "SELECT concat_ws(' ', substring(email FROM '.*@'), phone, order_count) FROM orders.customers ORDER BY 1";
    shop.owner.query(sql, &[]).await.unwrap().iter().map(|row| row.get(0)).collect()
}

fn order(key: &str, phone: &str) -> Value {
    let zero = json!({"amount": "0.00", "currency": "EUR"});
    json!({"key": key, "number": key, "placed_at": "2024-05-01T12:00:00Z", "phone": phone, "payment": "PAID",
        "fulfillment": "FULFILLED", "is_cancelled": false, "items": [], "discount": zero, "shipping": zero, "tax": zero,
        "tax_included": true, "total": zero, "refunded": zero})
}

#[tokio::test]
async fn an_order_with_only_a_phone_number_joins_its_customer_in_either_order() {
    let (shop, phone) = (Shop::open().await, "+12025550100");
    assert_eq!(import(&shop, "shopify", order("1", phone)).await, ["+12025550100 1"]);
    let ada = json!({"email": "ada@example.com", "phone": phone});
    assert_eq!(import(&shop, "shopify", ada).await, ["ada@ +12025550100 1"]);
    assert_eq!(import(&shop, "shopify", order("2", "1 202 555 0100")).await, ["ada@ +12025550100 2"]);
}

#[tokio::test]
async fn a_customer_stays_one_when_their_phone_number_changes_and_they_get_an_address() {
    let shop = Shop::open().await;
    import(&shop, "shopify", json!({"source_id": "7", "phone": "+12025550100"})).await;
    import(&shop, "shopify", json!({"source_id": "7", "phone": "+12025550101"})).await;
    assert_eq!(import(&shop, "shopify", order("1", "+12025550101")).await, ["+12025550101 1"]);
    let ada = json!({"source_id": "7", "phone": "+12025550101", "email": "ada@example.com"});
    assert_eq!(import(&shop, "shopify", ada).await, ["ada@ +12025550101 1"]);
}

#[tokio::test]
async fn a_new_address_is_followed_only_for_the_same_person() {
    let shop = Shop::open().await;
    let customer = |id: &str, name: &str, year: u16| json!({"source_id": id, "email": format!("{name}@example.com"), "created_at": format!("{year}-05-01T12:00:00Z")});
    for (record, count) in [
        (customer("6", "ada", 2020), 1),
        (customer("6", "ada.new", 2020), 1),
        (customer("7", "bob", 2020), 2),
        // Another shop's customer with the same id.
        (customer("7", "eve", 2024), 3),
    ] {
        assert_eq!(import(&shop, "woocommerce", record).await.len(), count);
    }
    let accounts = ImportedAccounts { source: Source::WooCommerce, ids: vec![7, 6, 8] };
    let emails =
        Importer::new(shop.database.clone(), Arc::new(Users)).imported_emails(&shop.admin, accounts).await.unwrap();
    assert_eq!(Vec::from_iter(emails.iter().map(|email| email.starts_with("ada"))), [false, true, false]);
}

#[tokio::test]
async fn an_erased_buyers_order_keeps_only_the_country_of_its_address() {
    let (shop, phone) = (Shop::open().await, "+12025550100");
    import(&shop, "shopify", order("1", phone)).await;
    shop.owner.batch_execute("UPDATE orders.imported_buyers SET is_erased = true, record = NULL").await.unwrap();
    let mut later = order("2", phone);
    later["shipping_address"] =
        json!({"full_name": "Ada", "line1": "Rue 1", "city": "Lyon", "postal_code": "69001", "country_code": "FR"});
    import(&shop, "shopify", later).await;
    let sql = "SELECT kept_country, record::text LIKE '%Lyon%' FROM orders.imported_orders WHERE erased = 'buyer'";
    let row = shop.owner.query_one(sql, &[]).await.unwrap();
    assert_eq!((row.get(0), row.get(1)), (Some("FR"), false));
}
