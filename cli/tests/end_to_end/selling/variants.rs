//! Variants through GraphQL, across separate processes: listing, buying, and what a draft or a stock policy changes.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use crate::support::{Client, Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(60);
const ADD: &str = "mutation($id: ID!) { addToCart(input: {productId: $id, quantity: 1}) { userErrors { code } } }";

async fn variant(admin: &Client, size: &str, mut input: Value) -> Value {
    input["name"] = json!("Cap");
    input["sku"] = json!(format!("Cap / {size}"));
    input["options"] = json!([{"name": "Size", "value": size}]);
    input["price"] = json!({"amount": "10.00", "currencyCode": "EUR"});
    let create = "mutation($input: CreateProductInput!) {
        createProduct(input: $input) { product { id groupId } userErrors { code field message } } }";
    let data = admin.graphql(create, json!({"input": input})).await;
    assert_eq!(data["createProduct"]["userErrors"], json!([]));
    data["createProduct"]["product"].clone()
}

#[tokio::test]
async fn an_order_moves_only_the_stock_of_its_variants() {
    let shop = Shop::in_processes(Transport::Postgres).await;
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let first = json!({"stockQuantity": 5, "tags": ["a,b"], "netContent": {"amount": "250", "unit": "G"}});
    let small = variant(&admin, "S", first).await;
    let group = &small["groupId"];
    variant(&admin, "M", json!({"groupId": group, "stockQuantity": 5})).await;
    let large = variant(&admin, "L", json!({"groupId": group, "stockPolicy": "BACKORDER"})).await;
    let custom = variant(&admin, "Custom", json!({"groupId": group, "stockPolicy": "UNTRACKED"})).await;
    let draft = variant(&admin, "XL", json!({"groupId": group, "stockQuantity": 5, "draft": true})).await;
    let id = |variant: &Value| variant["id"].as_str().expect("an id").to_owned();

    let cart = shopper.cart_with(&id(&small), 2).await;
    shopper.add(Some(&cart), &id(&large), 3).await;
    let untracked_only = shopper.cart_with(&id(&custom), 4).await;
    for cart in [cart, untracked_only] {
        shopper.order_in(&shopper.checkout(&cart, "pm_card_visa").await, &["CONFIRMED"], SOON).await;
    }
    let declined = shopper.checkout(&shopper.cart_with(&id(&custom), 1).await, "pm_card_chargeDeclined").await;
    shopper.order_in(&declined, &["COMPENSATED"], SOON).await;
    oracle::holds(&shop, 0, SOON).await;

    let query = r#"{ products(filter: {grouped: true, tags: ["a,b"], options: [{name: "Size", value: "S"}]}) {
            totalCount facets { options { values { value } } } edges { node { unitPrice { price { amount } unit } } } }
        productGroup(slug: "cap") { variants { name stockQuantity backorderedQuantity } } }"#;
    let data = shopper.graphql(query, json!({})).await;
    let stock = |size: &str, units: i32, backordered: i32| json!({"name": format!("Cap - {size}"), "stockQuantity": units, "backorderedQuantity": backordered});
    let expected = json!([stock("S", 3, 0), stock("M", 5, 0), stock("L", 0, 3), stock("Custom", 0, 0)]);
    assert_eq!(data["productGroup"]["variants"], expected);
    let list = &data["products"];
    assert_eq!(list["totalCount"], 1);
    assert_eq!(list["edges"][0]["node"]["unitPrice"], json!({"price": {"amount": "40.00"}, "unit": "KG"}));
    assert_eq!(list["facets"]["options"][0]["values"].as_array().map(Vec::len), Some(4));

    for caller in [&shopper, &admin] {
        let refused = caller.graphql(ADD, json!({"id": draft["id"]})).await;
        assert_eq!(refused["addToCart"]["userErrors"][0]["code"], "PRODUCT_NOT_FOUND");
    }
    let publish = "mutation($id: ID!) { updateProducts(input: {groupIds: [$id], draft: false}) { changedCount } }";
    assert_eq!(admin.graphql(publish, json!({"id": group})).await["updateProducts"]["changedCount"], 1);
    eventually(SOON, || async {
        let errors = shopper.try_graphql(ADD, json!({"id": draft["id"]})).await?["addToCart"]["userErrors"].clone();
        if errors == json!([]) { Ok(()) } else { Err(errors.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn a_repeated_key_repeats_the_response_and_not_the_effect() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);
    let twice = async |field: &str, input: String, selection: &str| {
        let document = format!(
            r#"mutation {{ {field}(input: {{{input}, idempotencyKey: "{field}"}}) {{ {selection} userErrors {{ code }} }} }}"#
        );
        let first = admin.graphql(&document, json!({})).await;
        assert_eq!(first[field]["userErrors"], json!([]), "{field}");
        assert_eq!(admin.graphql(&document, json!({})).await, first, "{field}");
        first[field].clone()
    };
    let group = variant(&admin, "S", json!({})).await["groupId"].clone();
    twice("updateProducts", format!(r#"groupIds: [{group}], priceChangePercent: "-10""#), "changedCount").await;
    let rename = format!(r#"id: {group}, options: [{{name: "Fit", previousName: "Size"}}]"#);
    let renamed = twice("updateProductGroup", rename, "group { minPrice { amount } }").await;
    assert_eq!(renamed["group"]["minPrice"]["amount"], "9.00");
    twice("deleteProductGroup", format!("id: {group}"), "deletedCount").await;

    let file = r#"fileName: "products.csv", sizeBytes: 10"#.to_owned();
    let import = twice("createProductImport", file, "productImport { id }").await;
    twice("cancelProductImport", format!("id: {}", import["productImport"]["id"]), "productImport { id }").await;
}
