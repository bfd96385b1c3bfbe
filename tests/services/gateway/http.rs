//! Tests of GraphQL over HTTP (media types, statuses, methods, limits), images, GraphiQL and the shop's pages.

use axum::body::Body;
use axum::http::header::{ACCEPT, ALLOW, CACHE_CONTROL, CONTENT_TYPE, ETAG, IF_NONE_MATCH, LOCATION, WWW_AUTHENTICATE};
use axum::http::{HeaderMap, Request, StatusCode};
use serde_json::{Value, json};
use service::Role;

use crate::gateway::support::{Running, post};

const GRAPHQL_JSON: &str = "application/graphql-response+json";
const LEGACY: &str = "application/json";
const BROWSER: &str = "text/html,application/xhtml+xml,*/*;q=0.8";

async fn send(running: &Running, request: Request<Body>) -> (u16, String, Value) {
    let (status, headers, body) = running.send(request).await;
    let content_type = headers[CONTENT_TYPE].to_str().unwrap().to_owned();
    (status.as_u16(), content_type, serde_json::from_str(&body).unwrap())
}

#[tokio::test]
async fn validation_errors_return_400_or_200_depending_on_the_accept_header() {
    let running = Running::new();
    let bad = [
        ("{", "GRAPHQL_PARSE_FAILED"),
        ("{ nothing }", "GRAPHQL_VALIDATION_FAILED"),
        ("query A { __typename } query B { __typename }", "GRAPHQL_VALIDATION_FAILED"),
        ("query($first: Int!) { products(first: $second) { edges { cursor } } }", "GRAPHQL_VALIDATION_FAILED"),
        ("subscription { orderStatus(orderId: \"\") { id } }", "OPERATION_NOT_ALLOWED"),
    ];
    for (query, code) in bad {
        for (accept, status) in [(GRAPHQL_JSON, 400), (LEGACY, 200)] {
            let (got, content_type, response) = send(&running, post(json!({"query": query}), accept, None)).await;
            assert_eq!((got, content_type), (status, format!("{accept}; charset=utf-8")), "{query}");
            assert_eq!(response["errors"][0]["extensions"]["code"], code, "{response}");
            assert_eq!(response.get("data"), None, "{query}");
        }
    }
}

#[tokio::test]
async fn executed_requests_return_200_even_with_errors() {
    let running = Running::new();
    for accept in [GRAPHQL_JSON, LEGACY] {
        let failed = post(json!({"query": "{ orders { edges { cursor } } }"}), accept, None);
        let (status, _, response) = send(&running, failed).await;
        assert_eq!((status, response.get("data")), (200, Some(&Value::Null)));
        assert_eq!(response["errors"][0]["path"], json!(["orders"]));
        let fine = post(json!({"query": "{ __typename }", "variables": null, "extensions": {}}), accept, None);
        assert_eq!(send(&running, fine).await.2, json!({"data": {"__typename": "Query"}}));
    }
}

#[tokio::test]
async fn an_omitted_variable_uses_its_default_everywhere() {
    let running = Running::new();
    let query = "query($with: Boolean! = true, $without: Boolean! = false, $name: String! = \"Query\") {
        __type(name: $name) { kind a: name @include(if: $with) b: name @skip(if: $without) } }";
    let all = json!({"__type": {"kind": "OBJECT", "a": "Query", "b": "Query"}});
    let none = json!({"__type": {"kind": "OBJECT"}});
    let given = json!({"with": false, "without": true, "name": "Cart"});
    for (variables, expected) in [(json!({}), all), (given, none)] {
        let request = post(json!({"query": query, "variables": variables}), GRAPHQL_JSON, None);
        assert_eq!(send(&running, request).await.2, json!({"data": expected}));
    }
}

#[tokio::test]
async fn malformed_requests_return_400_for_both_media_types() {
    let running = Running::new();
    let bad = [
        json!({}),
        json!({"query": ""}),
        json!({"query": 1}),
        json!({"query": "{ __typename }", "variables": [1]}),
        json!({"query": "{ __typename }", "operationName": 1}),
        json!({"query": "{ __typename }", "extensions": "x"}),
        json!({"query": "{ __typename }", "extensions": [null]}),
        json!([{"query": "{ __typename }"}]),
        json!(["{ __typename }"]),
        json!("{ __typename }"),
    ];
    for body in bad {
        for accept in [GRAPHQL_JSON, LEGACY] {
            let (status, _, response) = send(&running, post(body.clone(), accept, None)).await;
            assert_eq!((status, &response["errors"][0]["extensions"]["code"]), (400, &json!("BAD_REQUEST")), "{body}");
        }
    }
}

#[tokio::test]
async fn transport_errors_use_the_standard_error_format() {
    let running = Running::new();
    let request = |content_type: &str, accept: &str, body: String| {
        let request = Request::post("/graphql").header(CONTENT_TYPE, content_type).header(ACCEPT, accept);
        request.body(Body::from(body)).unwrap()
    };
    let fine = r#"{"query": "{ __typename }"}"#.to_owned();
    let large = format!(r#"{{"query": "{{ __typename }}", "x": "{}"}}"#, "x".repeat(1024 * 1024));
    let faults = [
        (request("text/plain", LEGACY, fine.clone()), 415, "unsupported_media_type"),
        (request("application/x-www-form-urlencoded", LEGACY, fine.clone()), 415, "unsupported_media_type"),
        (request("multipart/form-data", LEGACY, fine.clone()), 415, "unsupported_media_type"),
        (request(LEGACY, "text/html", fine), 406, "not_acceptable"),
        (request(LEGACY, LEGACY, "{".to_owned()), 400, "malformed_json"),
        (request(LEGACY, LEGACY, large), 413, "payload_too_large"),
        (Request::put("/graphql").body(Body::empty()).unwrap(), 405, "method_not_allowed"),
    ];
    for (request, status, error) in faults {
        let (got, _, response) = send(&running, request).await;
        assert_eq!((got, &response["error"], &response["code"]), (status, &json!(error), &json!(status)));
        let names_the_limit = response.to_string().contains("limit of 1048576 bytes; send less");
        assert_eq!(names_the_limit, status == 413, "{response}");
    }
}

fn get(query: &str) -> Request<Body> {
    Request::get(format!("/graphql?{query}")).header(ACCEPT, GRAPHQL_JSON).body(Body::empty()).unwrap()
}

#[tokio::test]
async fn get_requests_allow_only_queries() {
    let running = Running::new();
    let query = "query=query($n:Int){products(first:$n){edges{node{sku}}}}&variables=%7B%22n%22:1%7D";
    let (status, _, response) = send(&running, get(query)).await;
    assert_eq!((status, &response["data"]["products"]["edges"][0]["node"]["sku"]), (200, &json!("SKU-0")));

    let (status, headers, body) = running.send(get("query=mutation%7BcreateCart%7BuserErrors%7Bcode%7D%7D%7D")).await;
    assert_eq!((status, headers[ALLOW].as_bytes()), (StatusCode::METHOD_NOT_ALLOWED, &b"POST"[..]), "{body}");
    assert_eq!(running.shop.take_calls(), ["products"]);
    // Only the selected operation must be a query.
    let both = "query%20A%7B__typename%7D%20mutation%20B%7BcreateCart%7BuserErrors%7Bcode%7D%7D%7D";
    assert_eq!(send(&running, get(&format!("query={both}&operationName=A"))).await.0, 200);
    assert_eq!(send(&running, get(&format!("query={both}&operationName=B"))).await.0, 405);
    for bad in ["query=", "x=1", "query=%7B__typename%7D&variables=%7B", "query=%7B__typename%7D&variables=1"] {
        assert_eq!(send(&running, get(bad)).await.0, 400, "{bad}");
    }
}

#[tokio::test]
async fn an_invalid_token_fails_the_whole_request() {
    let running = Running::new();
    let expired = running.shop.token_until(Role::Admin, 1);
    for token in ["x.y.z", expired.as_str()] {
        for accept in [GRAPHQL_JSON, LEGACY] {
            let request = post(json!({"query": "{ __typename }"}), accept, Some(token));
            let (status, headers, body) = running.send(request).await;
            assert_eq!(status, StatusCode::UNAUTHORIZED);
            assert!(headers.contains_key(WWW_AUTHENTICATE));
            let response: Value = serde_json::from_str(&body).unwrap();
            assert_eq!(response["errors"][0]["extensions"]["code"], "UNAUTHENTICATED");
        }
    }
}

async fn refusal(running: &Running, query: &str) -> Option<Value> {
    let (status, _, response) = send(running, post(json!({"query": query}), GRAPHQL_JSON, None)).await;
    let (error, details) = (&response["errors"][0], &response["errors"][0]["extensions"]);
    (status == 400).then(|| {
        let figures = format!("cost is {}; the limit is 20000 (GRAPHQL_MAX_COMPLEXITY). Ask for", details["cost"]);
        assert!(error["message"].as_str().unwrap().contains(&figures), "{error}");
        details["code"].clone()
    })
}

#[tokio::test]
async fn the_complexity_limit_admits_page_queries_and_rejects_larger_ones() {
    let running = Running::new();
    let money = "{ amount currencyCode }";
    let product = format!(
        "id name description sku price {money} stockQuantity inStock imageUrl createdAt updatedAt
        category {{ id name description }}"
    );
    let order = format!(
        "id status subtotal {money} shippingTotal {money} taxTotal {money} total {money} correlationId failureCode
        failureReason createdAt updatedAt shippingAddress {{ fullName line1 line2 city postalCode countryCode phone }}
        items {{ quantity unitPrice {money} lineTotal {money} product {{ {product} }} }}
        timeline {{ event at service detail }}"
    );
    let connection = |field: &str, node: &str| {
        format!("{field}(first: 100) {{ edges {{ cursor node {{ {node} }} }} pageInfo {{ hasNextPage endCursor }} }}")
    };
    let admitted = [
        format!("{{ {} }}", connection("products", &product)),
        format!("{{ {} }}", connection("orders", &order)),
        format!("{{ me {{ {} }} }}", connection("orders", &order)),
        format!("{{ categories {{ {} }} }}", connection("products", &product)),
    ];
    for query in admitted {
        assert_eq!(refusal(&running, &query).await, None, "{query}");
    }
    let too_complex = Some(json!("COMPLEXITY_LIMIT_EXCEEDED"));
    let squared = connection("products", &format!("category {{ {} }}", connection("products", "id name")));
    assert_eq!(refusal(&running, &format!("{{ {squared} }}")).await, too_complex);
    // Lists without `first` multiply as well: the facets of a category's products are all categories again.
    let node = |node: &str| format!("products(first: 1) {{ facets {{ categories {{ category {{ {node} }} }} }} }}");
    let cubed = format!("{{ categories {{ {} }} }}", node(&node(&connection("products", "id name description"))));
    assert_eq!(refusal(&running, &cubed).await, too_complex);
    // An order has several items, and a request has room for one export.
    let orders = connection("orders", &order);
    for twice in [format!("{{ {orders} more: {orders} }}"), "{ exportMyData more: exportMyData }".to_owned()] {
        assert_eq!(refusal(&running, &twice).await, too_complex, "{twice}");
    }
    let negative = squared.replace("first: 100", "first: -2147483648");
    assert_eq!(refusal(&running, &format!("{{ {negative} }}")).await, None);
}

/// The codes of all errors.
async fn codes(running: &Running, body: Value) -> Vec<Value> {
    let (status, _, response) = send(running, post(body, GRAPHQL_JSON, None)).await;
    assert_eq!(status, 400);
    response["errors"].as_array().unwrap().iter().map(|error| error["extensions"]["code"].clone()).collect()
}

#[tokio::test]
async fn the_number_of_validation_errors_is_bounded() {
    let running = Running::new();
    let arguments: String = (0..30).map(|n| format!("b{n}: 1 ")).collect();
    let repeated = format!("a({arguments}) {}", "a ".repeat(100));
    let nested = format!("{}{repeated}{}", "... {".repeat(10), "}".repeat(10));
    for query in [
        format!("{{ products {{ {nested} }} }}"),
        format!("{{ me {{ id }} }} fragment Unused on Query {{ {nested} }}"),
        format!("{{ me {{ a({arguments}) }} {} }}", "me { a } ".repeat(100)),
    ] {
        assert_eq!(codes(&running, json!({"query": query})).await, ["GRAPHQL_VALIDATION_FAILED"], "{query}");
    }
    let undefined: String = (0..60).map(|n| format!("b{n}: $v{n} ")).collect();
    let operations: String = (0..60).map(|n| format!("query q{n} {{ ...f }} ")).collect();
    let shared = format!("{operations} fragment f on Query {{ products({undefined}) {{ totalCount }} }}");
    assert_eq!(codes(&running, json!({"query": shared})).await.len(), 1_000);
}

#[tokio::test]
async fn a_large_variable_is_rejected_when_used_more_than_once() {
    let running = Running::new();
    let numbers = vec![1; 100_000];
    for query in [
        "query($v: Int) { products(first: [$v, $v]) { totalCount } }",
        "query($v: Boolean!) { me @include(if: [$v, $v]) { id } }",
    ] {
        let body = json!({"query": query, "variables": {"v": numbers}});
        assert_eq!(codes(&running, body).await, ["COMPLEXITY_LIMIT_EXCEEDED"], "{query}");
    }
    let upload = "mutation($input: UploadPictureInput!) { uploadPicture(input: $input) { userErrors { code } } }";
    let largest = "A".repeat(700_000_usize.div_ceil(3) * 4);
    let variables = json!({"input": {"contentBase64": largest, "contentType": "image/png"}});
    let request =
        post(json!({"query": upload, "variables": variables}), GRAPHQL_JSON, Some(&running.shop.token(Role::Admin)));
    let (_, _, response) = send(&running, request).await;
    assert_eq!(response, json!({"data": {"uploadPicture": {"userErrors": []}}}));
}

#[tokio::test]
async fn the_standard_introspection_is_within_the_limits() {
    let mut of_type = "kind name".to_owned();
    for _ in 0..9 {
        of_type = format!("kind name ofType {{ {of_type} }}");
    }
    let query = format!(
        "query IntrospectionQuery {{ __schema {{ description queryType {{ name kind }} mutationType {{ name kind }}
        subscriptionType {{ name kind }} types {{ ...FullType }} directives {{ name description isRepeatable locations
        args(includeDeprecated: true) {{ ...InputValue }} }} }} }}
        fragment FullType on __Type {{ kind name description specifiedByURL isOneOf
        fields(includeDeprecated: true) {{ name description args(includeDeprecated: true) {{ ...InputValue }}
        type {{ ...TypeRef }} isDeprecated deprecationReason }}
        inputFields(includeDeprecated: true) {{ ...InputValue }} interfaces {{ ...TypeRef }}
        enumValues(includeDeprecated: true) {{ name description isDeprecated deprecationReason }}
        possibleTypes {{ ...TypeRef }} }}
        fragment InputValue on __InputValue {{ name description type {{ ...TypeRef }} defaultValue isDeprecated
        deprecationReason }}
        fragment TypeRef on __Type {{ {of_type} }}"
    );
    let response = Running::new().post(&query, None).await;
    assert_eq!(response["data"]["__schema"]["queryType"]["name"], "Query", "{}", response["errors"]);
}

#[tokio::test]
async fn images_have_cache_headers() {
    let running = Running::new();
    let picture = |known: Option<&str>| {
        let request = Request::get("/images/a.svg");
        known
            .into_iter()
            .fold(request, |request, etag| request.header(IF_NONE_MATCH, etag))
            .body(Body::empty())
            .unwrap()
    };
    let (status, headers, body) = running.send(picture(None)).await;
    assert_eq!((status, body.as_str()), (StatusCode::OK, "<svg/>"));
    assert_eq!(
        (&headers[ETAG], &headers[CONTENT_TYPE]),
        (&"W/\"one\"".parse().unwrap(), &"image/svg+xml".parse().unwrap())
    );
    assert!(headers[CACHE_CONTROL].to_str().unwrap().contains("max-age"));
    assert_eq!(running.send(picture(Some("W/\"one\""))).await.0, StatusCode::NOT_MODIFIED);
    assert_eq!(running.send(picture(Some("\"two\""))).await.0, StatusCode::OK);
    let missing = Request::get("/images/b.svg").body(Body::empty()).unwrap();
    let (status, _, response) = send(&running, missing).await;
    assert_eq!((status, &response["error"]), (404, &json!("picture_not_found")));
}

#[tokio::test]
async fn browsers_are_redirected_to_graphiql() {
    let running = Running::new();
    let request = Request::get("/graphql").header(ACCEPT, BROWSER).body(Body::empty()).unwrap();
    let (status, headers, _) = running.send(request).await;
    assert_eq!((status, headers.get(LOCATION)), (StatusCode::SEE_OTHER, Some(&"/graphiql".parse().unwrap())));
    let page = |path: &str| Request::get(path).body(Body::empty()).unwrap();
    let (_, headers, body) = running.send(page("/graphiql")).await;
    assert!(body.contains("GraphiQL"));
    let policy: &HeaderMap = &headers;
    let policy = policy["content-security-policy"].to_str().unwrap();
    assert!(policy.contains("script-src 'self';") && !body.contains("<script>"), "{policy}");
    assert!(!body.contains("https://"), "the page loads no external resources");
    assert_eq!(running.send(page("/graphiql/assets/../../Cargo.toml")).await.0, StatusCode::NOT_FOUND);
    assert_eq!(running.send(page("/graphiql/nothing.js")).await.0, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn only_browser_navigation_gets_the_storefront_page() {
    let running = Running::new();
    let request_for = |method: &str, path: &str, accept: &str| {
        Request::builder().method(method).uri(path).header(ACCEPT, accept).body(Body::empty()).unwrap()
    };
    // Without Node.js the storefront is not built, and a notice is served instead.
    let is_built = crate::gateway::support::Dist::get("shop/index.html").is_some();
    for path in ["/cart", "/products?q=1", "/console/orders/1", "/checkout/address"] {
        let (status, headers, body) = running.send(request_for("GET", path, BROWSER)).await;
        assert_eq!(status, if is_built { StatusCode::OK } else { StatusCode::NOT_FOUND }, "{path}");
        assert_eq!(headers[CONTENT_TYPE], "text/html; charset=utf-8", "{path}");
        let policy = headers["content-security-policy"].to_str().unwrap();
        assert!(policy.contains("default-src 'none'; script-src 'self';"), "{policy}");
        assert!(!policy.contains("unsafe-inline'; img") && !policy.contains("unsafe-eval"), "{policy}");
        assert!(!body.contains("<script>") && !body.contains("https://"), "{body}");
    }
    let (status, headers, _) = running.send(request_for("GET", "/collections/helmet", BROWSER)).await;
    assert_eq!((status.as_u16(), headers[CONTENT_TYPE].to_str().unwrap()), (404, "text/html; charset=utf-8"));
    let missing = [
        request_for("GET", "/api/products", "*/*"),
        request_for("GET", "/products/chair", "application/json"),
        request_for("POST", "/products", BROWSER),
        request_for("GET", "/assets/gone-1a2b.js", BROWSER),
        request_for("GET", "/../Cargo.toml", "*/*"),
        request_for("GET", "/%2e%2e/%2e%2e/Cargo.toml", "*/*"),
    ];
    for request in missing {
        let what = format!("{} {}", request.method(), request.uri());
        let (status, _, response) = send(&running, request).await;
        assert_eq!((status, &response["error"], &response["code"]), (404, &json!("not_found"), &json!(404)), "{what}");
    }
}
