//! Tests of the limits that apply while a response is built.

use serde_json::{Value, json};
use service::Role;

use crate::gateway::support::Running;

/// Gives the fake shop's three orders this many lines each.
fn set_lines(running: &Running, lines: usize) {
    let mut order = running.shop.order.lock().unwrap();
    order.items = order.items.iter().cycle().take(lines).cloned().collect();
}

fn assert_refused(response: &Value, limit: u64) {
    let error = &response["errors"][0];
    assert_eq!(error["extensions"]["code"], "COMPLEXITY_LIMIT_EXCEEDED", "{response}");
    let cost = error["extensions"]["cost"].as_u64().unwrap();
    assert!(cost > limit && error["extensions"]["limit"] == limit && response["data"].is_null(), "{response}");
    let message = error["message"].as_str().unwrap();
    assert!(message.contains(&cost.to_string()) && message.contains(&limit.to_string()), "{message}");
}

#[tokio::test]
async fn the_cost_follows_the_real_length_of_lists() {
    let running = Running::with(|config| config.response.max_cost = 2_000);
    let token = running.shop.token(Role::User);
    let query = "{ orders { edges { node { ...f } } } } fragment f on Order { items { a: quantity b: __typename } }";
    set_lines(&running, 100);
    assert_eq!(running.post(query, Some(&token)).await["errors"], Value::Null);
    set_lines(&running, 300);
    assert_refused(&running.post(query, Some(&token)).await, 2_000);
    assert_refused(&running.post("{ __schema { types { fields { name type { name } } } } }", None).await, 2_000);
}

#[tokio::test]
async fn nested_lists_are_rejected_by_their_requested_size() {
    // The estimate alone would refuse this query, because it assumes five lines per order.
    let running = Running::with(|config| config.max_complexity = 100_000);
    let id = running.shop.order.lock().unwrap().id;
    let query = format!(
        "{{ order(id: \"{id}\") {{ items {{ product {{ related(first: 10) {{ related(first: 10) {{ related(first: 10) {{
        related(first: 6) {{ id name description }} }} }} }} }} }} }} }}"
    );
    let token = running.shop.token(Role::User);
    // The fake shop has few related products, so the response itself would stay far below the limit.
    set_lines(&running, 79);
    assert_refused(&running.post(&query, Some(&token)).await, 500_000);
    set_lines(&running, 1);
    assert_eq!(running.post(&query, Some(&token)).await["errors"], Value::Null);
}

#[tokio::test]
async fn long_texts_and_keys_count_towards_the_size() {
    let running = Running::with(|config| config.response.max_bytes = 10_000);
    let token = running.shop.token(Role::User);
    let query = |selection: &str| format!("{{ orders {{ edges {{ node {{ items {{ {selection} }} }} }} }} }}");
    set_lines(&running, 20);
    assert_eq!(running.post(&query("name"), Some(&token)).await["errors"], Value::Null);
    assert_refused(&running.post(&query(&format!("{}: __typename", "a".repeat(200))), Some(&token)).await, 10_000);
    running.shop.order.lock().unwrap().items[0].name = "a".repeat(5_000);
    assert_refused(&running.post(&query("name"), Some(&token)).await, 10_000);
}

#[tokio::test]
async fn a_mutation_whose_result_is_refused_says_that_it_ran() {
    let running = Running::with(|config| config.response.max_cost = 500);
    let add = format!("addToCart(input: {{productId: \"{}\"}})", running.shop.products[0].id);
    let large = "cart { items { product { related { related { related { id } } } } } }";
    let response =
        running.post(&format!("mutation {{ a: {add} {{ {large} }} b: {add} {{ __typename }} }}"), None).await;
    assert_refused(&response, 500);
    assert_eq!(response["errors"][0]["path"], json!(["a"]));
    assert!(response["errors"][0]["message"].as_str().unwrap().contains("including a were executed"), "{response}");
    assert_eq!(running.shop.take_calls().iter().filter(|call| **call == "add_item").count(), 1);
}

#[tokio::test]
async fn a_hundred_full_orders_with_their_products_fit_the_limits() {
    let running = Running::new();
    set_lines(&running, 3_334);
    let query = "{ orders(first: 100) { edges { node { id items { quantity unitPrice { amount currencyCode }
        product { id name sku price { amount currencyCode } category { name } } } } } } }";
    let response = running.post(query, Some(&running.shop.token(Role::User))).await;
    assert_eq!(response["errors"], Value::Null);
    assert_eq!(response["data"]["orders"]["edges"][2]["node"]["items"][3_333]["product"]["name"], "Product 3");
}

#[tokio::test]
async fn the_deepest_query_names_each_type_while_it_is_metered() {
    let running = Running::with(|config| config.response.max_cost = 2_000);
    let nested = (0..11).fold("__typename".to_owned(), |inner, _| format!("related(first: 1) {{ {inner} }}"));
    let query = format!(
        "{{ products(first: 1) {{ edges {{ node {{ {nested} price {{ __typename }} }} __typename }} __typename }} }}"
    );
    let response = running.post(&query, None).await;
    let connection = &response["data"]["products"];
    let edge = &connection["edges"][0];
    let deepest = (0..11).fold(&edge["node"], |product, _| &product["related"][0]);
    let names = [connection, edge, &edge["node"]["price"], deepest].map(|object| &object["__typename"]);
    assert_eq!(names, ["ProductConnection", "ProductEdge", "Money", "Product"], "{response}");
}

#[tokio::test]
async fn product_grids_with_their_variants_pass_the_estimate() {
    let running = Running::new();
    let card = "fragment card on Product { id imageUrl group { name slug minPrice { amount currencyCode } variants {
        id sku name inStock imageUrl options { name value } price { amount currencyCode } compareAtPrice { amount currencyCode } } } }";
    for grid in [
        "products(first: 100, filter: {grouped: true}) { edges { node { ...card } } }",
        "products { edges { node { ...card related { ...card } } } }",
        "categories { products { edges { node { ...card } } } }",
        "sections { products { ...card } }",
    ] {
        let response = running.post(&format!("{{ {grid} }} {card}"), None).await;
        assert!(response.get("data").is_some() && !response.to_string().contains("COMPLEXITY"), "{grid}: {response}");
    }
}
