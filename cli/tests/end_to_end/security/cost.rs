//! Expensive GraphQL operations against a real catalogue: they are refused, and the process stays within its memory.

use futures_util::future::join_all;
use serde_json::{Value, json};
use service::Role;

use crate::support::{Shop, Transport};

/// The memory that `deploy/compose.yaml` gives the gateway.
const MAX_MEMORY_BYTES: u64 = 512 * 1024 * 1024;

#[tokio::test]
async fn nested_lists_in_a_full_cart_are_refused_within_512_mb() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let (admin, anonymous) = (shop.client().signed_in(Role::Admin), shop.client());
    let category = "mutation { createCategory(input: {name: \"Tea\"}) { category { id } } }";
    let category = admin.graphql(category, json!({})).await["createCategory"]["category"]["id"].clone();
    let mut cart: Option<String> = None;
    for number in 0..100 {
        let input = json!({"name": format!("Tea {number}"), "sku": format!("TEA-{number}"), "stockQuantity": 5,
            "description": "Green. ".repeat(30), "categoryId": category,
            "price": {"amount": "4.50", "currencyCode": "EUR"}});
        let create = "mutation($input: CreateProductInput!) { createProduct(input: $input) { product { id } } }";
        let created = admin.graphql(create, json!({"input": input})).await;
        let product = created["createProduct"]["product"]["id"].as_str().expect("an id");
        cart = Some(anonymous.add(cart.as_deref(), product, 1).await);
    }
    let of_products = async |selection: &str| {
        let query = format!("query($id: ID!) {{ cart(id: $id) {{ items {{ product {{ {selection} }} }} }} }}");
        anonymous.try_graphql(&query, json!({"id": cart})).await
    };
    let deep = "related(first: 10) { related(first: 10) { related(first: 10) { related(first: 6) {
        id name description } } } }";
    let wide = "related(first: 24) { related(first: 24) { a: description b: description c: description } }";
    let ordinary = "related(first: 24) { id name description price { amount currencyCode } category { name } }";

    let mut results = join_all([deep, wide, wide, wide, ordinary].map(of_products)).await;
    let data = results.pop().expect("a result").expect("an ordinary query succeeds beside the others");
    assert_eq!(data["cart"]["items"][99]["product"]["related"].as_array().map(Vec::len), Some(24));
    for result in results {
        let Err(errors) = result else { panic!("an expensive query was answered") };
        let errors: Value = serde_json::from_str(&errors).expect("GraphQL errors");
        let details = &errors[0]["extensions"];
        assert_eq!(details["code"], "COMPLEXITY_LIMIT_EXCEEDED", "{errors}");
        assert!(details["cost"].as_u64().expect("a cost") > details["limit"].as_u64().expect("a limit"), "{errors}");
    }
    if cfg!(target_os = "linux") {
        let peak = shop.peak_memory("all");
        assert!(peak < MAX_MEMORY_BYTES, "the process used {peak} bytes");
    }
}
