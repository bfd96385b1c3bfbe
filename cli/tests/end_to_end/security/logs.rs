//! Log redaction: a busy shop logs no secrets, even at the most verbose level.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;
use uuid::Uuid;

use crate::support::shop::JWT_SECRET;
use crate::support::{Shop, Transport};
use crate::surface::fixtures::{PASSWORD, address};
use crate::surface::log::SECRETS;
use crate::surface::state::State;
use crate::surface::{Log, World};

const SOON: Duration = Duration::from_secs(60);

/// A valid card number.
const CARD: &str = "4242424242424242";
const SPACED_CARD: &str = "4000 0566 5566 5556";

/// The secrets that the test has sent or received.
#[derive(Default)]
struct Secrets(Vec<(&'static str, String)>);

impl Secrets {
    fn keep(&mut self, what: &'static str, secret: impl Into<String>) {
        let secret = secret.into();
        assert!(secret.len() >= 6, "{what} is too short to be looked for: {secret:?}");
        self.0.push((what, secret));
    }

    fn keep_tokens(&mut self, response: &Value) {
        for name in ["token", "refresh_token"] {
            if let Some(token) = response[name].as_str() {
                self.keep("a token", token);
            }
        }
    }
}

#[tokio::test]
async fn the_log_contains_no_secrets() {
    assert_no_secrets_logged(Transport::Postgres, &[]).await;
}

#[tokio::test]
async fn the_json_log_has_correlation_ids_and_no_secrets() {
    let redis = testkit::redis_url().await;
    let log = assert_no_secrets_logged(Transport::Rabbit, &[("REDIS_URL", &redis), ("LOG_FORMAT", "json")]).await;
    let mut requests = 0;
    for line in log.lines() {
        let entry: Value = serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"));
        for name in ["timestamp", "level", "target"] {
            assert!(entry[name].is_string(), "no {name}: {line}");
        }
        if entry["target"] == "http" {
            let mut ids =
                entry["spans"].as_array().into_iter().flatten().filter_map(|span| span["correlation_id"].as_str());
            assert!(ids.any(|id| Uuid::parse_str(id).is_ok()), "no correlation id: {line}");
            requests += 1;
        }
    }
    assert!(requests > 20, "only {requests} lines about requests");
}

/// Uses a shop that logs at `trace` level, and returns its log.
async fn assert_no_secrets_logged(transport: Transport, settings: &[(&str, &str)]) -> String {
    let (log, file) = Log::new();
    let own = [("RUST_LOG", "trace"), ("JWT_SECRET_PREVIOUS", "an older secret, of 32 bytes or more")];
    let world = World::of(Shop::over(transport, &[settings, &own].concat(), Some(file)).await).await;
    let mut secrets = Secrets::default();
    sign_in_and_out(&world, &mut secrets).await;
    shop(&world, &mut secrets).await;
    send_malformed_requests(&world, &mut secrets).await;
    State::when_idle(&world).await;

    secrets.keep("JWT_SECRET", JWT_SECRET);
    secrets.keep("JWT_SECRET_PREVIOUS", "an older secret, of 32 bytes or more");
    for beginning in SECRETS {
        secrets.keep("a token or a hash of a password", beginning);
    }
    secrets.keep("the password of the database", password_of(world.shop.setting("DATABASE_URL")));

    let log = log.read();
    assert!(log.contains("DEBUG") && log.contains("request rejected"), "the log lacks the expected lines");
    let leaks: Vec<String> = secrets
        .0
        .iter()
        .filter_map(|(what, secret)| {
            log.lines().find(|line| line.contains(secret.as_str())).map(|line| format!("{what}: {line}"))
        })
        .chain(log.lines().filter(|line| holds_card_number(line)).map(|line| format!("a card: {line}")))
        .collect();
    assert!(leaks.is_empty(), "{}", leaks.join("\n"));
    log
}

/// The password in a server's URL.
fn password_of(url: &str) -> &str {
    let login = url.split_once("://").and_then(|(_, rest)| rest.split_once('@')).expect("a login").0;
    login.split_once(':').expect("a password").1
}

async fn sign_in_and_out(world: &World, secrets: &mut Secrets) {
    let email = "logged@example.com";
    let new = json!({"email": email, "username": "logged", "password": "a password to register"});
    let login = |password: &str| json!({"email": email, "password": password});
    let post = |path: &str, body: &Value| world.request("users", Method::POST, path).json(body);
    secrets.keep("a password", "a password to register");
    secrets.keep_tokens(&world.succeed(post("/register", &new)).await.json);
    secrets.keep("a wrong password", "a password that is wrong");
    assert_eq!(world.send(post("/login", &login("a password that is wrong"))).await.expect("a response").status, 401);

    let first = world.succeed(post("/login", &login("a password to register"))).await.json;
    secrets.keep_tokens(&first);
    let refresh = json!({"refresh_token": first["refresh_token"]});
    let second = world.succeed(post("/refresh", &refresh)).await.json;
    secrets.keep_tokens(&second);
    // Used twice: another tab, or a thief.
    secrets.keep_tokens(&world.send(post("/refresh", &refresh)).await.expect("a response").json);

    let token = second["token"].as_str().expect("a token");
    secrets.keep("a new password", "a password to change to");
    let change = json!({"current_password": "a password to register", "new_password": "a password to change to"});
    world
        .succeed(post("/password", &change).bearer_auth(token).header("idempotency-key", Uuid::now_v7().to_string()))
        .await;
    let in_graphql = "mutation($email: String!, $password: String!) {
        loginUser(input: {email: $email, password: $password}) { token userErrors { code } } }";
    let variables = json!({"email": email, "password": "a password to change to"});
    let response = world.succeed(world.query(in_graphql, &variables, None)).await;
    secrets.keep_tokens(&response.json["data"]["loginUser"]);
    let cookie = response.header("set-cookie").split(';').next().and_then(|cookie| cookie.split_once('='));
    secrets.0.extend(cookie.map(|(_, token)| ("the token of a cookie", token.to_owned())));
    let token = response.json["data"]["loginUser"]["token"].as_str().expect("a token");
    world.succeed(world.request("users", Method::POST, "/logout").bearer_auth(token)).await;
}

/// Sends card numbers as an address, a payment method and a cancellation reason.
async fn shop(world: &World, secrets: &mut Secrets) {
    let owner = world.person(Role::User).await;
    secrets.keep("a token", owner.token.as_str());
    let admin = world.person(Role::Admin).await;
    let product = json!({"name": "Oolong", "sku": Uuid::now_v7().simple().to_string(), "stock_quantity": 9,
                         "price": {"amount": "4.20", "currency": "EUR"}});
    let made = world
        .succeed(world.request("products", Method::POST, "/products").bearer_auth(&admin.token).json(&product))
        .await;
    let add = json!({"product_id": made.json["id"]});
    let cart = world
        .succeed(world.request("cart", Method::POST, "/cart/items").bearer_auth(&owner.token).json(&add))
        .await
        .json;
    let mut to = address();
    to["line2"] = json!(format!("card {CARD}"));
    to["phone"] = json!(SPACED_CARD);
    secrets.keep("a line of an address", to["line1"].as_str().expect("a line"));
    let place = |method: &str| json!({"cart_id": cart["id"], "payment_method": method, "shipping_address": to});
    let order =
        |method: &str| world.request("orders", Method::POST, "/orders").bearer_auth(&owner.token).json(&place(method));
    for method in [CARD, SPACED_CARD, "4242-4242-4242-4242", "pm_4242424242424242"] {
        let response = world.send(order(method)).await.expect("a response");
        assert_eq!(
            (response.status, response.json["error"].as_str()),
            (422, Some("validation_failed")),
            "{method}: {}",
            response.text
        );
        assert!(!response.text.contains(method), "{}", response.text);
    }
    let placed = world.succeed(order("pm_card_chargeDeclined")).await.json;
    let uri = format!("/orders/{}", placed["id"].as_str().expect("an id"));
    eventually(SOON, || async {
        let order = world.send(world.request("orders", Method::GET, &uri).bearer_auth(&owner.token)).await?;
        if order.json["status"] == "COMPENSATED" { Ok(()) } else { Err(order.text) }
    })
    .await;
    let cancel = world.request("orders", Method::POST, &format!("{uri}/cancel")).bearer_auth(&owner.token);
    let refused =
        world.send(cancel.json(&json!({"reason": format!("charge {CARD} instead")}))).await.expect("a response");
    assert_eq!(refused.status, 409, "{}", refused.text);
}

/// Sends malformed requests that contain secrets.
async fn send_malformed_requests(world: &World, secrets: &mut Secrets) {
    secrets.keep("a password in pieces", "hunter2-in-pieces");
    for (path, body) in [
        ("/login", r#"{"email": 7, "password": "hunter2-in-pieces"}"#),
        ("/login", r#"{"email": "x@example.com", "password": {"a": "hunter2-in-pieces"}}"#),
        ("/login", r#"{"password": "hunter2-in-pieces""#),
        ("/register", r#"{"email": "x", "username": "", "password": "hunter2-in-pieces"}"#),
        ("/refresh?refresh_token=hunter2-in-pieces", r#"{"refresh_token": "hunter2-in-pieces"}"#),
        ("/nowhere/hunter2-in-pieces", "{}"),
    ] {
        let request = world.request("users", Method::POST, path).header("content-type", "application/json").body(body);
        let response =
            world.send(request.header("authorization", "Bearer hunter2-in-pieces")).await.expect("a response");
        assert!(response.violation().is_none() && (400..500).contains(&response.status), "{path}: {}", response.text);
    }
    let document = "mutation { loginUser(input: {email: 7, password: \"hunter2-in-pieces\"}) { token } }";
    let response = world.send(world.query(document, &json!({}), Some("hunter2-in-pieces"))).await.expect("a response");
    assert!(response.text.contains("GRAPHQL_VALIDATION_FAILED"), "{}", response.text);
    let wrong_password = json!({"email": "first@example.com", "password": format!("{PASSWORD} not")});
    world.send(world.request("users", Method::POST, "/login").json(&wrong_password)).await.expect("a response");
    secrets.keep("a password", PASSWORD);
}

/// Sixteen digits in a row, grouped or not, whose check digit is right.
fn holds_card_number(line: &str) -> bool {
    let is_grouped = |c: char| c.is_ascii_digit() || c == ' ' || c == '-';
    line.split(|c| !is_grouped(c)).any(|run| {
        let digits: Vec<u32> = run.chars().filter_map(|c| c.to_digit(10)).collect();
        run.split([' ', '-']).all(|group| group.is_empty() || [4, 16].contains(&group.len()))
            && digits.len() == 16
            && luhn(&digits)
    })
}

fn luhn(digits: &[u32]) -> bool {
    let doubled = |digit: u32| if digit > 4 { digit * 2 - 9 } else { digit * 2 };
    let weighted =
        digits.iter().rev().enumerate().map(|(at, digit)| if at % 2 == 1 { doubled(*digit) } else { *digit });
    weighted.sum::<u32>() % 10 == 0
}
