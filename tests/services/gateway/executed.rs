//! Tests of document rewriting: each response key is executed once, and omitted variables do not become null.

use serde_json::{Value, json};
use service::{Error, Role};

use crate::gateway::support::{Running, post};

/// Posts a request that accepts the GraphQL media type, and returns the response body.
async fn execute(running: &Running, body: Value, token: Option<&str>) -> Value {
    let (_, _, response) = running.send(post(body, "application/graphql-response+json", token)).await;
    serde_json::from_str(&response).unwrap()
}

#[tokio::test]
async fn a_mutation_selected_twice_runs_once() {
    let running = Running::new();
    let input = json!({"productId": running.shop.products[0].id});
    let selections = [
        "addToCart(input: $i) { cart { id } } addToCart(input: $i) { userErrors { code } }",
        "addToCart(input: $i) { cart { id } } ... on Mutation { addToCart(input: $i) { userErrors { code } } }",
        "...Both ...Both ... @include(if: $yes) { addToCart(input: $i) { cart { id } } }",
        "addToCart(input: $i) { cart { id } } addToCart(input: $i) @include(if: $yes) { userErrors { code } }",
        "...Both @skip(if: $yes) addToCart(input: $i) { cart { id } userErrors { code } }",
    ];
    for selection in selections {
        let condition = if selection.contains("$yes") { ", $yes: Boolean!" } else { "" };
        let both = "fragment Both on Mutation { addToCart(input: $i) { cart { id } userErrors { code } } }";
        let both = if selection.contains("...Both") { both } else { "" };
        let query = format!("mutation($i: AddToCartInput!{condition}) {{ {selection} }} {both}");
        let response = execute(&running, json!({"query": query, "variables": {"i": input, "yes": true}}), None).await;
        let added = json!({"cart": {"id": running.shop.cart_id}, "userErrors": []});
        assert_eq!(response, json!({"data": {"addToCart": added}}), "{query}");
        assert_eq!(running.shop.take_calls(), ["add_item"], "{query}");
    }
    let twice = "mutation($i: AddToCartInput!) { a: addToCart(input: $i) { cart { id } }
        b: addToCart(input: $i) { cart { id } } }";
    execute(&running, json!({"query": twice, "variables": {"i": input}}), None).await;
    assert_eq!(running.shop.take_calls(), ["add_item", "add_item"], "two keys are two fields");
}

#[tokio::test]
async fn nested_fragment_spreads_cause_no_duplicate_reads() {
    let running = Running::new();
    let mut query = "{ ...f0 ...f0 }".to_owned();
    for n in 0..10 {
        query += &format!(" fragment f{n} on Query {{ ...f{0} ...f{0} }}", n + 1);
    }
    query += &format!(" fragment f10 on Query {{ cart(id: \"{}\") {{ id }} }}", running.shop.cart_id);
    let response = running.post(&query, None).await;
    assert_eq!(response, json!({"data": {"cart": {"id": running.shop.cart_id}}}));
    assert_eq!(running.shop.take_calls(), ["cart"]);
}

#[tokio::test]
async fn invalid_documents_still_fail_validation_after_rewriting() {
    let running = Running::new();
    let bad = [
        "{ cart(id: \"a\") { id } ... on Query { cart(id: \"b\") { id } } }",
        "{ me { id } me { nothing } }",
        "{ me { id } ... on Mutation { createCart { cart { id } } } }",
        "{ me { id } ...Missing }",
        "{ me { id } me { id } } fragment Unused on Query { me { id } }",
        "query($unused: String) { me { id } }",
    ];
    for query in bad {
        let response = execute(&running, json!({"query": query}), None).await;
        assert_eq!(response["errors"][0]["extensions"]["code"], "GRAPHQL_VALIDATION_FAILED", "{query}: {response}");
    }
    assert_eq!(running.shop.take_calls(), Vec::<&str>::new());
}

#[tokio::test]
async fn an_omitted_variable_is_not_treated_as_null() {
    let running = Running::new();
    let admin = running.shop.token(Role::Admin);
    let id = running.shop.products[0].id;
    // The other operation shares the fragment and requires the variables that this one omits.
    let query = "mutation Update($id: ID!, $description: String, $categoryId: ID) { ...Change }
        mutation Describe($id: ID!, $description: String!, $categoryId: ID!) { ...Change }
        fragment Change on Mutation { updateProduct(input: {id: $id, description: $description,
        categoryId: $categoryId}) { userErrors { code } } }";
    for (variables, call) in [
        (json!({"id": id}), "product"),
        (json!({"id": id, "description": null}), "update_product"),
        (json!({"id": id, "description": "Green."}), "update_product"),
    ] {
        let body = json!({"query": query, "operationName": "Update", "variables": variables});
        let response = execute(&running, body, Some(&admin)).await;
        assert_eq!(response, json!({"data": {"updateProduct": {"userErrors": []}}}), "{variables}");
        assert_eq!(running.shop.take_calls(), [call], "{variables}");
    }
    // An omitted argument uses its default.
    let add = "mutation($id: ID!, $quantity: Int) { addToCart(input: {productId: $id, quantity: $quantity}) {
        userErrors { code } } }";
    let response = execute(&running, json!({"query": add, "variables": {"id": id}}), None).await;
    assert_eq!(response, json!({"data": {"addToCart": {"userErrors": []}}}));
}

#[tokio::test]
async fn an_unavailable_service_makes_only_its_own_field_null() {
    let running = Running::new();
    running.shop.refuse("cart", Error::unavailable("cart is away"));
    let query = format!("{{ cart(id: \"{}\") {{ id }} me {{ id }} }}", running.shop.cart_id);
    let response = running.post(&query, None).await;
    assert_eq!(response["data"], json!({"cart": null, "me": null}));
    let error = &response["errors"][0];
    assert_eq!((&error["path"], &error["extensions"]["code"]), (&json!(["cart"]), &json!("UNAVAILABLE")));
}
