//! Tests of the response cache: it serves only catalogue queries, and only while the catalogue is unchanged.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::time::Duration;

use axum::body::Body;
use axum::http::header::{ACCEPT, CONTENT_TYPE, COOKIE};
use axum::http::{HeaderMap, Request, StatusCode};
use futures_util::stream;
use products_client::CatalogueVersion;
use serde_json::{Value, json};
use service::{Error, Role};

use crate::gateway::support::{Running, post};

const JSON: &str = "application/json";
const LIST: &str = "{ products(first: 2) { edges { node { id sku stockQuantity } } } }";
/// Fields of `Product` that change without the catalogue's version. They are errors for anonymous callers.
const STAFF_FIELDS: [&str; 3] = ["stock", "stockHistory", "stockMovements"];

/// Starts a gateway whose catalogue has this version.
fn at(version: u128) -> Running {
    let running = Running::with(|config| config.response_cache_max_age = Duration::from_secs(3600));
    set(&running, Some(version));
    running
}

fn set(running: &Running, version: Option<u128>) {
    *running.shop.version.lock().unwrap() = version.map(CatalogueVersion);
}

async fn execute(running: &Running, body: &Value) -> String {
    running.send(post(body.clone(), JSON, None)).await.2
}

/// Returns the service calls made when a body is posted twice.
async fn calls_of_two_posts(running: &Running, body: Value, token: Option<&str>) -> Vec<&'static str> {
    running.shop.take_calls();
    let mut responses = Vec::new();
    for _ in 0..2 {
        let (status, _, response) = running.send(post(body.clone(), JSON, token)).await;
        assert_eq!(status, StatusCode::OK, "{response}");
        responses.push(response);
    }
    assert_eq!(responses[0], responses[1]);
    running.shop.take_calls()
}

fn without_ids(mut headers: HeaderMap) -> HeaderMap {
    headers.remove("x-correlation-id").expect("every response has one");
    headers
}

#[tokio::test]
async fn a_cached_response_is_identical_until_the_catalogue_changes() {
    let running = at(1);
    let list = json!({"query": LIST});
    let first = running.send(post(list.clone(), JSON, None)).await;
    let second = running.send(post(list.clone(), JSON, None)).await;
    assert_eq!((&first.0, &first.2), (&second.0, &second.2));
    assert_ne!(first.1["x-correlation-id"], second.1["x-correlation-id"]);
    assert_eq!(without_ids(first.1), without_ids(second.1));
    assert_eq!(running.shop.take_calls(), ["products"]);

    set(&running, Some(2));
    assert_eq!(execute(&running, &list).await, first.2);
    assert_eq!(execute(&running, &list).await, first.2);
    assert_eq!(running.shop.take_calls(), ["products"]);
}

#[tokio::test]
async fn the_cache_is_bypassed_while_the_catalogue_has_no_version() {
    let running = at(1);
    let list = json!({"query": LIST});
    execute(&running, &list).await;
    set(&running, None);
    assert_eq!(calls_of_two_posts(&running, list.clone(), None).await, ["products", "products"]);
    // Responses without a version were not cached. The earlier entry is still valid, because nothing changed.
    set(&running, Some(1));
    assert_eq!(calls_of_two_posts(&running, list, None).await, Vec::<&str>::new());
}

#[tokio::test]
async fn a_change_while_the_request_body_arrives_invalidates_the_cache() {
    let running = at(1);
    let list = json!({"query": LIST});
    execute(&running, &list).await;
    let shop = running.shop.clone();
    let text = list.to_string();
    let slow = stream::once(async move {
        *shop.version.lock().unwrap() = Some(CatalogueVersion(2));
        Ok::<_, Infallible>(text)
    });
    let request = post(list, JSON, None).map(|_| Body::from_stream(slow));
    assert_eq!(running.send(request).await.0, StatusCode::OK);
    assert_eq!(running.shop.take_calls(), ["products", "products"]);
}

#[tokio::test]
async fn a_response_is_not_reused_if_the_catalogue_changed_during_execution() {
    let running = at(1);
    let list = json!({"query": LIST});
    *running.shop.next_version.lock().unwrap() = Some(CatalogueVersion(2));
    execute(&running, &list).await;
    assert_eq!(
        calls_of_two_posts(&running, list, None).await,
        ["products"],
        "the first response may predate the change"
    );
}

#[tokio::test]
async fn every_catalogue_field_is_cached() {
    let running = at(1);
    let (product, category) = (running.shop.products[0].id, running.shop.categories[0].id);
    for (query, call) in [
        (format!("{{ product(id: \"{product}\") {{ name }} }}"), "product"),
        (format!("{{ category(id: \"{category}\") {{ name }} }}"), "category"),
        ("{ categories { name } }".to_owned(), "categories"),
        ("{ suggestions(q: \"t\") { name } }".to_owned(), "suggestions"),
        ("query Q { all: products(first: 1) { edges { cursor } } }".to_owned(), "products"),
    ] {
        assert_eq!(calls_of_two_posts(&running, json!({"query": query}), None).await, [call], "{query}");
    }
}

#[tokio::test]
async fn authenticated_requests_neither_read_nor_fill_the_cache() {
    let running = at(1);
    let list = json!({"query": LIST});
    for role in [Role::User, Role::Admin] {
        let token = running.shop.token(role);
        assert_eq!(calls_of_two_posts(&running, list.clone(), Some(&token)).await, ["products", "products"]);
    }
    assert_eq!(calls_of_two_posts(&running, list.clone(), None).await, ["products"]);
    let admin = running.shop.token(Role::Admin);
    assert_eq!(calls_of_two_posts(&running, list.clone(), Some(&admin)).await, ["products", "products"]);
    let (status, ..) = running.send(post(list, JSON, Some("x.y.z"))).await;
    assert_eq!(status, StatusCode::UNAUTHORIZED, "an invalid token is not treated as anonymous");
}

#[tokio::test]
async fn errors_are_never_cached() {
    let running = at(1);
    let list = json!({"query": LIST});
    running.shop.refuse("products", Error::internal("away"));
    assert!(execute(&running, &list).await.contains("errors"));
    running.shop.refusal.lock().unwrap().clear();
    assert!(!execute(&running, &list).await.contains("errors"));
    assert_eq!(running.shop.take_calls(), ["products", "products"]);

    // A partial error is not cached either.
    for field in STAFF_FIELDS {
        let query = format!("{{ products(first: 1) {{ edges {{ node {{ {field} {{ __typename }} }} }} }} }}");
        assert_eq!(calls_of_two_posts(&running, json!({"query": query}), None).await, ["products", "products"]);
    }
    for bad in ["{", "{ nothing }", "{ products { nothing } }"] {
        assert_eq!(calls_of_two_posts(&running, json!({"query": bad}), None).await, Vec::<&str>::new());
    }
}

#[tokio::test]
async fn queries_with_non_catalogue_fields_are_not_cached() {
    let running = at(1);
    let cart = running.shop.cart_id;
    let add = "mutation { addToCart(input: {productId: \"01951e7a-0000-7000-8000-000000000001\"}) { cart { id } } }";
    for (query, calls) in [
        (format!("{{ cart(id: \"{cart}\") {{ id }} categories {{ name }} }}"), vec!["cart", "categories"]),
        ("{ ...q } fragment q on Query { categories { name } }".to_owned(), vec!["categories"]),
        ("{ ... on Query { categories { name } } }".to_owned(), vec!["categories"]),
        ("{ __typename categories { name } }".to_owned(), vec!["categories"]),
        (add.to_owned(), vec!["add_item"]),
    ] {
        let mut expected = [calls.clone(), calls].concat();
        let mut calls = calls_of_two_posts(&running, json!({"query": query}), None).await;
        expected.sort_unstable();
        calls.sort_unstable(); // siblings, in any order
        assert_eq!(calls, expected, "{query}");
    }
    // GET requests bypass the cache.
    let get = || Request::get("/graphql?query=%7Bcategories%7Bname%7D%7D").header(ACCEPT, JSON);
    running.shop.take_calls();
    for _ in 0..2 {
        assert_eq!(running.send(get().body(Body::empty()).unwrap()).await.0, StatusCode::OK);
    }
    assert_eq!(running.shop.take_calls(), ["categories", "categories"]);
}

#[tokio::test]
async fn the_cache_key_includes_query_operation_name_and_variables() {
    let running = at(1);
    let query = "
        query A($n: Int, $c: Boolean!) { products(first: $n) { edges { node { sku } cursor @include(if: $c) } } }
        query B { categories { name } }";
    let of = |name: &str, variables: Value| json!({"query": query, "operationName": name, "variables": variables});
    let edges = |response: &str| {
        let response: Value = serde_json::from_str(response).unwrap();
        response["data"]["products"]["edges"].as_array().map(|edges| (edges.len(), edges[0].get("cursor").is_some()))
    };
    for _ in 0..2 {
        assert_eq!(edges(&execute(&running, &of("A", json!({"n": 1, "c": true}))).await), Some((1, true)));
        assert_eq!(edges(&execute(&running, &of("A", json!({"n": 2, "c": true}))).await), Some((2, true)));
        assert_eq!(edges(&execute(&running, &of("A", json!({"n": 2, "c": false}))).await), Some((2, false)));
        assert!(execute(&running, &of("B", json!({"n": 2}))).await.contains("Category 0"));
        assert!(execute(&running, &of("C", json!({"n": 2}))).await.contains("errors"));
    }
    assert_eq!(running.shop.take_calls(), ["products", "products", "products", "categories"]);
    // Reordered variables give a different cache key and the same response.
    let turned = r#"{"variables": {"c": false, "n": 2}, "query": QUERY, "operationName": "A"}"#;
    let turned = turned.replace("QUERY", &json!(query).to_string());
    let request = Request::post("/graphql").header(CONTENT_TYPE, JSON).body(turned.into()).unwrap();
    assert_eq!(edges(&running.send(request).await.2), Some((2, false)));
}

#[tokio::test]
async fn request_headers_affect_only_the_headers_of_a_cached_response() {
    let running = at(1);
    let list = json!({"query": LIST});
    let body = execute(&running, &list).await;
    let graphql_json = "application/graphql-response+json";
    let (_, headers, again) = running.send(post(list.clone(), graphql_json, None)).await;
    assert_eq!(
        (headers[CONTENT_TYPE].to_str().unwrap(), &again),
        ("application/graphql-response+json; charset=utf-8", &body)
    );

    let mut from_a_browser = post(list.clone(), JSON, None);
    let headers = from_a_browser.headers_mut();
    headers.insert(COOKIE, "prost_refresh=0123456789abcdef".parse().unwrap());
    headers.insert("accept-language", "de".parse().unwrap());
    let (_, headers, again) = running.send(from_a_browser).await;
    assert_eq!((headers.get("set-cookie"), again), (None, body));
    assert_eq!(running.shop.take_calls(), ["products"]);

    for (name, value, status) in [(CONTENT_TYPE, "text/plain", 415), (ACCEPT, "text/html", 406)] {
        let mut refused = post(list.clone(), JSON, None);
        refused.headers_mut().insert(name, value.parse().unwrap());
        assert_eq!(running.send(refused).await.0.as_u16(), status);
    }
}

#[tokio::test]
async fn each_market_and_language_has_its_own_entry() {
    let running = at(1);
    let list = json!({"query": LIST});
    let headers =
        [("prost-country", "CH"), ("prost-country", "DE"), ("prost-currency", "CHF"), ("prost-language", "de")];
    for calls in [1, 0] {
        for (name, value) in headers {
            let mut request = post(list.clone(), JSON, None);
            request.headers_mut().insert(name, value.parse().unwrap());
            running.send(request).await;
            assert_eq!(running.shop.take_calls().len(), calls, "{name}: {value}");
        }
    }
    assert_eq!(calls_of_two_posts(&running, list, None).await, ["products"]);
}

/// Lists all types that are reachable from the cached fields. Before adding one, make sure that its content cannot
/// change without the catalogue's version changing, and that it is the same for all anonymous callers.
const TYPES: [&str; 27] = [
    "BundleComponent",
    "Category",
    "CategoryFacet",
    "CategoryRules",
    "FieldFacet",
    "GroupOption",
    "ImageAlt",
    "MetadataItem",
    "Money",
    "NetContent",
    "OptionFacet",
    "PageInfo",
    "PastPrice",
    "PriceTier",
    "Product",
    "ProductConnection",
    "ProductEdge",
    "ProductFacets",
    "ProductField",
    "ProductGroup",
    "ProductOption",
    "ProductRating",
    "QuantityRule",
    "ShopperInput",
    "Swatch",
    "UnitPrice",
    "ValueCount",
];

#[tokio::test]
async fn cached_fields_reach_only_catalogue_types() {
    let deep = "kind name ofType { kind name ofType { kind name ofType { kind name } } }";
    let query = format!("{{ __schema {{ types {{ name fields {{ name type {{ {deep} }} }} }} }} }}");
    let response = Running::new().post(&query, None).await;
    let types = response["data"]["__schema"]["types"].as_array().unwrap();
    let fields = |of: &str| types.iter().find(|known| known["name"] == of).unwrap()["fields"].as_array();
    let kept = ["products", "product", "productGroup", "suggestions", "categories", "category"];
    let mut to_visit: Vec<&Value> =
        fields("Query").unwrap().iter().filter(|field| kept.contains(&field["name"].as_str().unwrap())).collect();
    assert_eq!(to_visit.len(), kept.len());
    let mut seen = BTreeSet::new();
    while let Some(field) = to_visit.pop() {
        let mut of = &field["type"];
        while !of["ofType"].is_null() {
            of = &of["ofType"];
        }
        let name = of["name"].as_str().unwrap();
        if of["kind"] == "OBJECT" && seen.insert(name) {
            to_visit
                .extend(fields(name).unwrap().iter().filter(|it| STAFF_FIELDS.iter().all(|name| it["name"] != *name)));
        }
    }
    assert_eq!(seen, BTreeSet::from(TYPES));
}
