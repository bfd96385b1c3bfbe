//! Tests of execution as the specification defines it (nulls, skipped fields, variables), and of persisted queries.

use serde_json::{Value, json};
use service::{Error, Role};
use sha2::{Digest, Sha256};

use crate::gateway::support::{Running, post};

async fn execute(running: &Running, body: Value, token: Option<&str>) -> (u16, Value) {
    let (status, _, response) = running.send(post(body, "application/graphql-response+json", token)).await;
    (status.as_u16(), serde_json::from_str(&response).unwrap())
}

#[tokio::test]
async fn a_failed_field_makes_its_nearest_nullable_ancestor_null() {
    let running = Running::new();
    let token = running.shop.token(Role::User);
    let cart = format!("cart(id: \"{}\")", running.shop.cart_id);
    let failing = "orders(first: 1000) { edges { cursor } }";
    let line = json!({"quantity": 2, "product": null});
    for (query, data) in [
        (format!("{{ me {{ id {failing} }} }}"), json!({"me": null})),
        (
            format!("{{ __typename a: me {{ id }} a: me {{ b: {failing} }} }}"),
            json!({"__typename": "Query", "a": null}),
        ),
        (format!("{{ me {{ id ...f }} }} fragment f on User {{ ... {{ {failing} }} }}"), json!({"me": null})),
        (format!("{{ me {{ id }} {failing} }}"), Value::Null),
        ("{ products { edges { cursor node { id related(first: 25) { id } } } } }".to_owned(), Value::Null),
        (
            format!("{{ {cart} {{ items {{ quantity product {{ id related(first: 25) {{ id }} }} }} }} }}"),
            json!({"cart": {"items": vec![line; 6]}}),
        ),
        // A nullable field is null itself, even if it is the only one.
        ("{ product(id: \"a\") { id } }".to_owned(), json!({"product": null})),
    ] {
        let (status, response) = execute(&running, json!({"query": query}), Some(&token)).await;
        assert_eq!((status, response.get("data")), (200, Some(&data)), "{query}: {response}");
    }
}

#[tokio::test]
async fn an_object_whose_fields_are_all_skipped_is_empty() {
    let running = Running::new();
    let product = format!("product(id: \"{}\")", running.shop.products[0].id);
    for (query, data) in [
        (format!("{{ {product} {{ id @skip(if: true) }} }}"), json!({"product": {}})),
        (
            format!("{{ {product} {{ ...f }} }} fragment f on Product {{ id @include(if: false) }}"),
            json!({"product": {}}),
        ),
        (
            format!("{{ {product} {{ price {{ amount @skip(if: true) }} price {{ currencyCode }} }} }}"),
            json!({"product": {"price": {"currencyCode": "EUR"}}}),
        ),
        ("{ categories { ... @skip(if: true) { id } } }".to_owned(), json!({"categories": [{}, {}, {}]})),
        ("{ me { id @skip(if: true) } }".to_owned(), json!({"me": null})),
        ("{ me @skip(if: true) { id } }".to_owned(), json!({})),
        ("mutation { createCart @skip(if: true) { cart { id } } }".to_owned(), json!({})),
    ] {
        assert_eq!(running.post(&query, None).await, json!({"data": data}), "{query}");
    }
}

#[tokio::test]
async fn a_default_value_of_an_unknown_type_is_a_validation_error() {
    let running = Running::new();
    for query in [
        "query A($v: [Nope] = [1]) { __typename }",
        "query A($v: [[Nope!]!]! = 1) { __typename }",
        "query A($v: Nope = 1) { __typename }",
        "query A { __typename } query B($v: [Nope] = [1]) { __typename }",
    ] {
        let (status, response) = execute(&running, json!({"query": query, "operationName": "A"}), None).await;
        let code = &response["errors"][0]["extensions"]["code"];
        assert_eq!((status, code), (400, &json!("GRAPHQL_VALIDATION_FAILED")), "{query}: {response}");
    }
}

#[tokio::test]
async fn no_mutation_runs_if_a_variable_is_missing_or_invalid() {
    let running = Running::new();
    let id = running.shop.products[0].id;
    let price = json!({"amount": 1.5, "currencyCode": "EUR"});
    for (declared, second, variables) in [
        ("ID!", "addToCart(input: {productId: $v})", json!({})),
        ("ID!", "addToCart(input: {productId: $v})", json!({"v": null})),
        ("ID", "addToCart(input: {productId: $v})", json!({})),
        ("ID!", "addToCart(input: {productId: $v})", json!({"v": true})),
        ("Int", "addToCart(input: {productId: \"a\", quantity: $v})", json!({"v": 3_000_000_000_u32})),
        ("AddToCartInput!", "addToCart(input: $v)", json!({"v": "text"})),
        ("AddToCartInput!", "addToCart(input: $v)", json!({"v": [{"productId": id}]})),
        ("AddToCartInput!", "addToCart(input: $v)", json!({"v": {}})),
        ("UpdateProductInput!", "updateProduct(input: $v)", json!({"v": {"id": id, "price": price}})),
        ("Boolean!", "createCart @include(if: $v)", json!({})),
    ] {
        let query = format!(
            "mutation($v: {declared}) {{ first: addToCart(input: {{productId: \"{id}\"}}) {{ __typename }}
            {second} {{ __typename }} }}"
        );
        let (status, response) = execute(&running, json!({"query": query, "variables": variables}), None).await;
        assert_eq!((status, running.shop.take_calls()), (400, vec![]), "{second} with {variables}: {response}");
    }
    // Null is judged by the argument that receives it, and `cartId` is optional.
    let query =
        format!("mutation($v: ID!) {{ addToCart(input: {{cartId: $v, productId: \"{id}\"}}) {{ __typename }} }}");
    let (status, response) = execute(&running, json!({"query": query, "variables": {"v": null}}), None).await;
    assert_eq!((status, running.shop.take_calls()), (200, vec!["add_item"]), "{response}");
}

#[tokio::test]
async fn no_mutation_runs_after_one_that_made_the_data_null() {
    let running = Running::new();
    running.shop.refuse("add_item", Error::unavailable("cart is away"));
    let add = format!("addToCart(input: {{productId: \"{}\"}}) {{ cart {{ id }} }}", running.shop.products[0].id);
    let response = running.post(&format!("mutation {{ a: {add} b: {add} }}"), None).await;
    assert_eq!((&response["data"], &response["errors"][0]["path"]), (&Value::Null, &json!(["a"])));
    assert_eq!(running.shop.take_calls(), ["add_item"]);
}

#[tokio::test]
async fn unusual_syntax_and_loose_types_are_accepted() {
    let running = Running::new();
    let query = "query($id: String !, $first: [ # why not\n ID! ], $name: String = \"\\uD83C\\uDF75\") {
        product(id: $id) { ... on # a comment\n Product { sku related(first: $first) { sku } } }
        __type(name: $name) { name } }";
    let variables = json!({"id": running.shop.products[0].id, "first": 1});
    let (_, response) = execute(&running, json!({"query": query, "variables": variables}), None).await;
    assert_eq!(response, json!({"data": {"product": {"sku": "SKU-0", "related": [{"sku": "SKU-1"}]}, "__type": null}}));
}

#[tokio::test]
async fn a_persisted_query_is_found_only_under_its_own_hash() {
    let running = Running::new();
    let query = "{ __typename }";
    let extensions = json!({"persistedQuery": {"version": 1, "sha256Hash": hex::encode(Sha256::digest(query))}});
    let (status, _) = execute(&running, json!({"query": "{ me { id } }", "extensions": extensions}), None).await;
    assert_eq!(status, 400);
    let (status, response) = execute(&running, json!({"extensions": extensions}), None).await;
    assert_eq!((status, &response["errors"][0]["message"]), (200, &json!("PersistedQueryNotFound")));
    for body in [json!({"query": query, "extensions": extensions}), json!({"extensions": extensions})] {
        assert_eq!(execute(&running, body, None).await, (200, json!({"data": {"__typename": "Query"}})));
    }
}

#[tokio::test]
async fn a_known_document_is_validated_again_for_other_variables() {
    let running = Running::with(|config| config.max_complexity = 100);
    let query = "query($n: Int, $sort: ProductSort, $filter: ProductFilter) {
        products(first: $n, sort: $sort, filter: $filter) { edges { node { id name } } } }";
    for (name, value, is_valid) in [
        ("filter", json!({"q": "mug"}), true),
        ("filter", json!({"q": "cup"}), true),
        ("filter", json!({"q": 1}), false),
        ("filter", json!({"q": ["mug"]}), false),
        ("filter", json!({"text": "mug"}), false),
        ("sort", json!("PRICE_ASC"), true),
        ("sort", json!("PRICE"), false),
        ("sort", json!("name"), false),
        ("n", json!(100), false),
    ] {
        let mut variables = json!({"n": 2, "sort": "NAME", "filter": {"q": "mug"}});
        variables[name] = value;
        for _ in 0..2 {
            let (status, response) = execute(&running, json!({"query": query, "variables": variables}), None).await;
            assert_eq!(status, if is_valid { 200 } else { 400 }, "{variables}: {response}");
        }
    }
}
