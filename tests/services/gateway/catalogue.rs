//! Tests of the catalogue API: list counts and facets, admin mutations, and the number of service calls.

use serde_json::{Value, json};
use service::{Error, Role};

use crate::gateway::support::Running;

fn code(response: &Value) -> &str {
    response["errors"][0]["extensions"]["code"].as_str().unwrap_or("none")
}

#[tokio::test]
async fn list_counts_and_facets_are_loaded_once_and_only_when_selected() {
    let running = Running::new();
    let bare = "{ products(first: 1) { edges { node { id } } } }";
    running.post(bare, None).await;
    assert_eq!(running.shop.take_calls(), ["products"]);

    let query = "{ products(first: 1, filter: {q: \"tea\"}, sort: NAME) { totalCount totalCountIsExact facets {
        categories { category { name } count } categoriesAreExact inStock soldOut stockIsExact currencyCode
        minPrice { amount } maxPrice { amount } } } }";
    let response = running.post(query, None).await;
    let products = &response["data"]["products"];
    assert_eq!((&products["totalCount"], &products["totalCountIsExact"]), (&json!(6), &json!(true)), "{response}");
    let facets = &products["facets"];
    assert_eq!(facets["categories"][1], json!({"category": {"name": "Category 1"}, "count": 2}));
    assert_eq!((&facets["inStock"], &facets["minPrice"]["amount"]), (&json!(6), &json!("12.50")));
    assert_eq!((&facets["categoriesAreExact"], &facets["stockIsExact"]), (&json!(false), &json!(true)));
    assert_eq!(facets["currencyCode"], "EUR");
    assert_eq!(running.shop.take_calls(), ["products", "facets", "categories_by_ids"]);
}

#[tokio::test]
async fn counts_of_all_categories_are_one_call() {
    let running = Running::new();
    let query = "{ categories { products(first: 1) { totalCount facets { inStock } edges { node { id } } } } }";
    let response = running.post(query, None).await;
    assert_eq!(response["data"]["categories"][2]["products"]["totalCount"], 2, "{response}");
    assert_eq!(running.shop.take_calls(), ["categories", "products_by_categories", "facets_by_categories"]);
}

#[tokio::test]
async fn filtering_by_an_invalid_category_id_returns_no_products() {
    let running = Running::new();
    let query = "{ products(filter: {categoryId: \"none\"}) { totalCount totalCountIsExact edges { cursor }
        facets { inStock categories { count } } } }";
    let response = running.post(query, None).await;
    let facets = json!({"inStock": 0, "categories": []});
    let nothing = json!({"totalCount": 0, "totalCountIsExact": true, "facets": facets, "edges": []});
    assert_eq!(response, json!({"data": {"products": nothing}}));
}

#[tokio::test]
async fn related_products_and_stock_histories_of_a_page_are_one_call_each() {
    let running = Running::new();
    let admin = running.shop.token(Role::Admin);
    let query = "{ products { edges { node { sku images version related(first: 2) { sku }
        stockHistory(first: 1) { edges { cursor node { change reason actor at stockQuantity id } }
        pageInfo { hasNextPage } } } } } }";
    let response = running.post(query, Some(&admin)).await;
    let node = &response["data"]["products"]["edges"][0]["node"];
    assert_eq!(node["related"], json!([{"sku": "SKU-1"}, {"sku": "SKU-2"}]), "{response}");
    assert_eq!((&node["version"], &node["images"][0]), (&json!(1), &json!("/images/a.svg")));
    assert_eq!(node["stockHistory"]["edges"][0]["node"]["change"], 3);
    assert_eq!(node["stockHistory"]["pageInfo"]["hasNextPage"], true);
    let mut calls = running.shop.take_calls();
    calls[1..].sort_unstable(); // siblings, in any order
    assert_eq!(calls, ["products", "related_products", "stock_histories"]);
}

#[tokio::test]
async fn stock_history_requires_an_admin_and_its_error_affects_no_other_field() {
    let running = Running::new();
    let customer = running.shop.token(Role::User);
    let query = "{ products(first: 1) { edges { node { sku stockHistory { edges { cursor } } } } } }";
    for (token, expected) in [(None, "UNAUTHENTICATED"), (Some(customer.as_str()), "FORBIDDEN")] {
        let response = running.post(query, token).await;
        let node = &response["data"]["products"]["edges"][0]["node"];
        assert_eq!((code(&response), node), (expected, &json!({"sku": "SKU-0", "stockHistory": null})));
    }
    assert_eq!(running.shop.take_calls(), ["products", "products"]);
}

#[tokio::test]
async fn suggestions_are_bounded() {
    let running = Running::new();
    let suggest = |arguments: &str| format!("{{ suggestions(q: \"t\"{arguments}) {{ sku }} }}");
    let response = running.post(&suggest(", first: 2"), None).await;
    assert_eq!(response["data"]["suggestions"], json!([{"sku": "SKU-0"}, {"sku": "SKU-1"}]));
    assert_eq!(running.post(&suggest(""), None).await["data"]["suggestions"].as_array().unwrap().len(), 6);
    for first in [0, -1, 21] {
        assert_eq!(code(&running.post(&suggest(&format!(", first: {first}")), None).await), "VALIDATION_FAILED");
    }
}

/// Each catalogue mutation: its field, input and selection.
fn changes(running: &Running) -> [(&'static str, String, &'static str); 8] {
    let (id, category) = (running.shop.products[0].id, running.shop.categories[0].id);
    [
        ("uploadPicture", "contentBase64: \"iVBORw0KGgo=\", contentType: \"image/png\"".into(), "url"),
        ("createProduct", "name: \"A\", sku: \"A\", price: {amount: \"1\", currencyCode: \"EUR\"}".into(), "product"),
        ("updateProduct", format!("id: \"{id}\", name: \"A\", expectedVersion: 1"), "product"),
        ("deleteProduct", format!("id: \"{id}\""), "product"),
        ("adjustStock", format!("productId: \"{id}\", change: 1, reason: \"count\""), "product"),
        ("createCategory", "name: \"Tea\"".into(), "category"),
        ("updateCategory", format!("id: \"{category}\", name: \"Tea\", description: null"), "category"),
        ("deleteCategory", format!("id: \"{category}\""), "category"),
    ]
}

fn mutation(field: &str, input: &str, object: &str) -> String {
    let selected = if object == "url" { object.to_owned() } else { format!("{object} {{ id }}") };
    format!("mutation {{ {field}(input: {{{input}}}) {{ {selected} userErrors {{ code field }} }} }}")
}

#[tokio::test]
async fn rejected_catalogue_mutations_return_user_errors() {
    let running = Running::new();
    let admin = running.shop.token(Role::Admin);
    let refused = async |name: &'static str, error: Error, field: &str| {
        running.shop.refuse(name, error);
        let all = changes(&running);
        let (_, input, object) = all.iter().find(|(known, ..)| *known == field).unwrap();
        running.post(&mutation(field, input, object), Some(&admin)).await["data"][field]["userErrors"].clone()
    };
    let changed = Error::new(axum::http::StatusCode::PRECONDITION_FAILED, "product_changed", "read it again");
    let errors = refused("update_product", changed, "updateProduct").await;
    assert_eq!(errors, json!([{"code": "PRODUCT_CHANGED", "field": null}]));
    let gone = Error::not_found("product_not_found", "there is no such product");
    let errors = refused("delete_product", gone, "deleteProduct").await;
    assert_eq!(errors, json!([{"code": "PRODUCT_NOT_FOUND", "field": null}]));
    let count =
        format!("productId: \"{}\", setTo: 7, expectedStock: 4, reason: \"count\"", running.shop.products[0].id);
    let errors = running.post(&mutation("adjustStock", &count, "product"), Some(&admin)).await;
    assert_eq!(errors["data"]["adjustStock"]["userErrors"], json!([{"code": "STOCK_CHANGED", "field": null}]));
    let range = Error::invalid("set", "out_of_range", "at most");
    let errors = refused("adjust_stock", range, "adjustStock").await;
    assert_eq!(errors, json!([{"code": "VALIDATION_FAILED", "field": ["setTo"]}]));
    let taken = Error::conflict("category_name_already_exists", "another category has this name");
    let errors = refused("create_category", taken, "createCategory").await;
    assert_eq!(errors, json!([{"code": "CATEGORY_NAME_ALREADY_EXISTS", "field": ["name"]}]));

    let used = Error::conflict("category_not_empty", "2 products are in this category");
    let errors = refused("delete_category", used, "deleteCategory").await;
    assert_eq!(errors, json!([{"code": "CATEGORY_NOT_EMPTY", "field": null}]));

    let mismatch = Error::invalid("content", "mismatch", "these bytes are no image/png");
    let errors = refused("upload_picture", mismatch, "uploadPicture").await;
    assert_eq!(errors, json!([{"code": "VALIDATION_FAILED", "field": ["contentBase64"]}]));
    let query = mutation("uploadPicture", "contentBase64: \"?\", contentType: \"image/png\"", "url");
    let errors = running.post(&query, Some(&admin)).await["data"]["uploadPicture"]["userErrors"].clone();
    assert_eq!(errors, json!([{"code": "VALIDATION_FAILED", "field": ["contentBase64"]}]));

    for (field, input) in [("deleteProduct", "id: \"7\""), ("adjustStock", "productId: \"7\", reason: \"\"")] {
        let response = running.post(&mutation(field, input, "product"), Some(&admin)).await;
        assert_eq!(response["data"][field]["userErrors"][0]["code"], "VALIDATION_FAILED", "{response}");
    }
}

#[tokio::test]
async fn uploaded_images_are_cached_forever_and_demo_images_for_an_hour() {
    let running = Running::new();
    let name = "a".repeat(64);
    let get = async |path: &str| {
        let request = axum::http::Request::get(path).body(axum::body::Body::empty()).unwrap();
        let (status, headers, _) = running.send(request).await;
        let header = |name: &str| headers.get(name).map(|value| value.to_str().unwrap().to_owned());
        (status.as_u16(), header("cache-control"), header("content-security-policy"))
    };
    let (status, cache, policy) = get(&format!("/pictures/{name}.png")).await;
    assert_eq!((status, cache.as_deref()), (200, Some("public, max-age=31536000, immutable")));
    assert!(policy.unwrap().contains("sandbox"));
    let (status, cache, _) = get("/images/a.svg").await;
    assert_eq!((status, cache.as_deref()), (200, Some("public, max-age=3600")));
    for path in ["/pictures/a.svg", &format!("/pictures/{name}.svg"), &format!("/pictures/{name}.png.html")] {
        assert_eq!(get(path).await.0, 404, "{path}");
    }
}
