//! Event versions: which one is published, and which ones are consumed.

use std::time::Duration;

use serde_json::{Value, json};
use service::{Claims, Role, TokenKeys};
use uuid::Uuid;

use crate::support::client::http;
use crate::support::shop::JWT_SECRET;
use crate::support::{Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(60);

/// Creates a product with a supplier over REST, and returns its event.
async fn create_supplied(shop: &Shop, supplier_id: Uuid) -> Value {
    let claims = Claims::new(domain::UserId::new(), "ada@example.com", "ada", Role::Admin);
    let token = TokenKeys::new(JWT_SECRET, None).expect("a valid secret").sign(&claims).expect("signed");
    let product = json!({"name": "Sencha", "sku": "SUPPLIED", "price": {"amount": "7.90", "currency": "EUR"},
        "supplier_id": supplier_id});
    let request = http().post(shop.url("products") + "/products").bearer_auth(token.reveal()).json(&product);
    assert_eq!(request.send().await.expect("a response").status(), 201);
    let sql = "SELECT envelope FROM catalog.events WHERE envelope #>> '{payload,sku}' = 'SUPPLIED'";
    shop.database.owner().await.query_one(sql, &[]).await.expect("one event").get(0)
}

#[tokio::test]
async fn version_1_is_published_both_are_applied_and_a_future_one_is_parked() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let recorded = create_supplied(&shop, Uuid::now_v7()).await;
    assert_eq!((&recorded["version"], recorded["payload"].get("supplier_id")), (&json!("1"), None));

    let in_version = |version: &str| {
        let (mut event, product_id) = (recorded.clone(), json!(Uuid::now_v7()));
        event["event_id"] = json!(Uuid::now_v7());
        event["version"] = json!(version);
        event["aggregate_id"] = product_id.clone();
        event["payload"]["product_id"] = product_id;
        event["payload"]["supplier_id"] = json!(Uuid::now_v7());
        event.to_string()
    };
    let (second, future) = (in_version("2"), in_version("3"));
    shop.publish("products.events", &[("product.created", &second), ("product.created", &future)]).await;
    let parked =
        ["cart", "analytics"].map(|service| oracle::dead_letter(&format!("{service}.products.events.queue"), &future));
    oracle::holds_with_dead_letters(&shop, &parked, SOON).await;
    assert_eq!(oracle::count(&shop.database.owner().await, "SELECT count(*) FROM cart.products").await, 2);
    let archived = "SELECT count(*) FROM events_archive WHERE event_type = 'ProductCreated'";
    assert_eq!(oracle::count(&testkit::connect(shop.analytics_url()).await, archived).await, 2);
    let listed = shop.run(&["dlq", "list", "--json"]);
    assert!(listed.contains("unknown version `3` of event `ProductCreated`: this release reads 1 and 2"), "{listed}");
}

#[tokio::test]
async fn version_2_is_published_on_request_however_a_product_is_created() {
    let shop = Shop::with_settings(&[("PRODUCTS_EVENT_VERSION", "2")], None).await;
    let supplier_id = Uuid::now_v7();
    let recorded = create_supplied(&shop, supplier_id).await;
    assert_eq!((&recorded["version"], &recorded["payload"]["supplier_id"]), (&json!("2"), &json!(supplier_id)));

    shop.client().signed_in(Role::Admin).create_product("Bancha", "4.00", 1).await;
    let path = std::env::temp_dir().join(format!("prost-versions-{supplier_id}.csv"));
    std::fs::write(&path, format!("sku,name,price,supplier_id\nIMPORTED,Cup,5.00,{supplier_id}\n")).expect("written");
    shop.run(&["import", path.to_str().expect("UTF-8"), "--yes"]);
    std::fs::remove_file(path).expect("deleted");
    shop.run(&["seed"]);

    let owner = shop.database.owner().await;
    let created =
        "SELECT count(*) FROM catalog.events WHERE event_type = 'ProductCreated' AND envelope ->> 'version' = '2'";
    let supplied = format!("{created} AND envelope #>> '{{payload,supplier_id}}' = '{supplier_id}'");
    assert_eq!(
        oracle::count(&owner, created).await,
        oracle::count(&owner, "SELECT count(*) FROM catalog.products").await
    );
    assert_eq!(oracle::count(&owner, &supplied).await, 2);
    oracle::holds(&shop, 0, SOON).await;
}
