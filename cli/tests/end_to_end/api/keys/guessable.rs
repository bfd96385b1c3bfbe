//! Guessable idempotency keys: REST and GraphQL reject them where only the key identifies the caller.

use reqwest::Method;
use serde_json::{Value, json};
use service::Role;
use uuid::Uuid;

use super::request::{Body, Request, difference};
use crate::surface::World;
use crate::surface::fixtures::{Fixtures, PASSWORD};
use crate::surface::state::State;

const GUESSABLE: [&str; 3] = ["1", "0000000000000001", "create-cart-for-a-shopper"];

fn anonymous(service: &'static str, uri: &str, body: Value, key: &str) -> Request {
    let (method, uri, key) = (Method::POST, uri.to_owned(), key.to_owned());
    Request { service, method, uri, body: Body::Json(body), headers: &[], token: None, key }
}

/// Returns the anonymous requests that name no cart, each with its status on success.
async fn posts(world: &World, key: &str) -> Vec<(Request, u16)> {
    let owner = world.person(Role::User).await;
    let mut fixtures = Fixtures::of(world, "users", &owner);
    let name = Uuid::now_v7().simple().to_string();
    let register = json!({"email": format!("{name}@example.com"), "username": name, "password": PASSWORD});
    let logout = json!({"refresh_token": fixtures.fill("$refresh").await});
    let add = json!({"product_id": fixtures.fill("$product").await, "quantity": 1});
    vec![
        (anonymous("users", "/register", register, key), 201),
        (anonymous("users", "/guests", json!({"email": format!("{name}@example.com")}), key), 201),
        (anonymous("users", "/logout", logout, key), 204),
        (anonymous("cart", "/cart", json!({}), key), 201),
        (anonymous("cart", "/cart/items", add, key), 201),
    ]
}

#[tokio::test]
async fn guessable_keys_are_rejected() {
    let world = World::open().await;
    anonymous_callers_need_a_random_key(&world).await;
    a_guessable_key_is_a_user_error_in_graphql(&world).await;
}

async fn anonymous_callers_need_a_random_key(world: &World) {
    for key in GUESSABLE {
        for (request, _) in posts(world, key).await {
            let before = State::when_idle(world).await;
            let refused = request.send(world).await.expect("a response");
            assert_eq!(refused.violation(), None, "{}", request.name());
            let actual = (refused.status, refused.json["error"].as_str(), refused.json["fields"][0]["field"].as_str());
            let expected = (400, Some("invalid_idempotency_key"), Some("idempotency_key"));
            assert_eq!(actual, expected, "{} {}", request.name(), refused.text);
            assert!(refused.text.contains("random UUID"), "the message has advice: {}", refused.text);
            assert_eq!(State::now(world).await.changed(&before), Vec::<&str>::new(), "{}", request.name());
        }
    }
    for (request, status) in posts(world, &Uuid::new_v4().to_string()).await {
        let first = request.send(world).await.expect("a response");
        assert_eq!(first.status, status, "{} {}", request.name(), first.text);
        let before = State::when_idle(world).await;
        let again = request.send(world).await.expect("a response");
        assert_eq!(difference(&first, &again), None, "{}", request.name());
        assert_eq!(State::now(world).await.changed(&before), Vec::<&str>::new(), "{}", request.name());
    }
    // A cart's id scopes the key, so any key is accepted.
    let cart = world.succeed(world.request("cart", Method::POST, "/cart")).await.json;
    let owner = world.person(Role::User).await;
    let product = Fixtures::of(world, "cart", &owner).fill("$product").await;
    let add = anonymous("cart", "/cart/items", json!({"cart_id": cart["id"], "product_id": product}), "1");
    let first = add.send(world).await.expect("a response");
    assert_eq!((first.status, first.json["item_count"].as_u64()), (201, Some(1)), "{}", first.text);
    assert_eq!(difference(&first, &add.send(world).await.expect("a response")), None);
}

async fn a_guessable_key_is_a_user_error_in_graphql(world: &World) {
    let owner = world.person(Role::User).await;
    let mut fixtures = Fixtures::of(world, "users", &owner);
    let (product, refresh) = (fixtures.fill("$product").await, fixtures.fill("$refresh").await);
    let before = State::when_idle(world).await;
    for (field, input) in [
        ("createCart", json!({})),
        ("addToCart", json!({"productId": product})),
        ("registerUser", json!({"email": "guess@example.com", "username": "guess", "password": PASSWORD})),
        ("continueAsGuest", json!({"email": "guess@example.com"})),
        ("requestPasswordReset", json!({"email": "guess@example.com"})),
        ("resetPassword", json!({"token": "guess", "newPassword": PASSWORD})),
        ("logout", json!({})),
    ] {
        let capital = field[..1].to_uppercase() + &field[1..];
        let document =
            format!("mutation($input: {capital}Input!) {{ {field}(input: $input) {{ userErrors {{ code field }} }} }}");
        for key in GUESSABLE {
            let mut input = input.clone();
            input["idempotencyKey"] = json!(key);
            let request = world.query(&document, &json!({"input": input}), None);
            let response = world.send(request.header("cookie", format!("prost_refresh={refresh}"))).await;
            let response = response.expect("a response").json;
            let expected = json!([{"code": "INVALID_IDEMPOTENCY_KEY", "field": ["idempotencyKey"]}]);
            assert_eq!(response["data"][field]["userErrors"], expected, "{field} {key}: {response}");
        }
    }
    assert_eq!(State::now(world).await.changed(&before), Vec::<&str>::new());
}
