//! Abuse limits: request floods, password guessing and cross-origin requests, and their effect on other clients.

use std::time::{Duration, Instant};

use futures_util::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use service::Role;
use uuid::Uuid;

use crate::surface::fixtures::{Fixtures, PASSWORD};
use crate::surface::graphql::Socket;
use crate::surface::{Response, World};

const ALLOWED_ORIGIN: &str = "https://friend.example";
const OTHER_ORIGIN: &str = "https://evil.example";
/// Requests per minute and address. Only the rate limit test reaches it.
const PER_MINUTE: &str = "200";

/// Starts a shop that trusts a local proxy, limits requests per address and allows one other origin.
async fn behind_a_proxy() -> World {
    let settings = [
        ("TRUSTED_PROXIES", "127.0.0.1,::1"),
        ("RATE_LIMIT_PER_ADDRESS", PER_MINUTE),
        ("CORS_ALLOWED_ORIGINS", ALLOWED_ORIGIN),
    ];
    World::with(&settings, None).await
}

async fn log_in(world: &World, email: &str, password: &str, from: &str) -> Response {
    let document = "mutation($email: String!, $password: String!) {
        loginUser(input: {email: $email, password: $password}) { token userErrors { code } } }";
    let request = world.query(document, &json!({"email": email, "password": password}), None);
    world.send(request.header("x-forwarded-for", from)).await.expect("a response")
}

/// Returns `OK` or the error code.
fn outcome(response: &Response) -> &str {
    let payload = &response.json["data"]["loginUser"];
    let refusal =
        payload["userErrors"][0]["code"].as_str().or(response.json["errors"][0]["extensions"]["code"].as_str());
    refusal.unwrap_or(if payload["token"].is_string() { "OK" } else { "(nothing)" })
}

#[tokio::test]
async fn limits_apply_behind_a_trusted_proxy() {
    let world = behind_a_proxy().await;
    failed_logins_lock_only_that_account_at_that_address(&world).await;
    the_rate_limit_applies_per_address(&world).await;
    only_listed_origins_may_make_cross_origin_requests(&world).await;
}

async fn failed_logins_lock_only_that_account_at_that_address(world: &World) {
    let (ann, bob) = (world.person(Role::User).await, world.person(Role::User).await);
    for _ in 0..10 {
        assert_eq!(outcome(&log_in(world, &ann.email, "a wrong guess", "198.51.100.1").await), "INVALID_CREDENTIALS");
    }
    let locked = log_in(world, &ann.email, PASSWORD, "198.51.100.1").await;
    assert_eq!(outcome(&locked), "RATE_LIMITED", "the right password, too: {}", locked.text);
    assert!(
        locked.json["errors"][0]["extensions"]["retryAfter"].as_u64().is_some_and(|after| after > 60),
        "{}",
        locked.text
    );
    // Hops that the client adds before the proxy's are ignored.
    let spoofed = log_in(world, &ann.email, PASSWORD, "203.0.113.77, 198.51.100.1").await;
    assert_eq!(outcome(&spoofed), "RATE_LIMITED", "{}", spoofed.text);
    assert_eq!(outcome(&log_in(world, &ann.email, PASSWORD, "198.51.100.2").await), "OK", "from another address");
    assert_eq!(outcome(&log_in(world, &bob.email, PASSWORD, "198.51.100.1").await), "OK", "another account");
}

#[tokio::test]
async fn limits_apply_by_default() {
    let world = World::open().await;
    forwarded_addresses_are_ignored_without_a_trusted_proxy(&world).await;
    graphql_document_limits_are_enforced(&world).await;
}

async fn forwarded_addresses_are_ignored_without_a_trusted_proxy(world: &World) {
    let ann = world.person(Role::User).await;
    let mut outcomes = Vec::new();
    for guess in 0..11 {
        outcomes
            .push(outcome(&log_in(world, &ann.email, "a wrong guess", &format!("203.0.113.{guess}")).await).to_owned());
    }
    assert_eq!(outcomes.pop().as_deref(), Some("RATE_LIMITED"), "{outcomes:?}");
}

async fn the_rate_limit_applies_per_address(world: &World) {
    let get = |from: &'static str, path: &'static str| {
        let request = world.request("gateway", Method::GET, path).header("x-forwarded-for", from);
        async { world.send(request).await.expect("a response") }
    };
    let path = "/graphql?query=%7B__typename%7D";
    let responses = join_all((0..260).map(|_| get("198.51.100.9", path))).await;
    let refused: Vec<&Response> = responses.iter().filter(|response| response.status == 429).collect();
    assert_eq!(refused.len(), 60);
    for response in &responses {
        assert!(response.common_violation().is_none(), "{:?}", response.common_violation());
        assert!(response.header("ratelimit-policy").contains("q=200;w=60"), "{}", response.header("ratelimit-policy"));
        assert!(response.header("ratelimit").starts_with("\"address\";r="), "{}", response.header("ratelimit"));
    }
    assert!(
        refused.iter().all(|response| response.violation().is_none() && !response.header("retry-after").is_empty())
    );
    assert_eq!(get("203.0.113.50, 198.51.100.9", path).await.status, 429, "a made-up hop does not help");
    assert_eq!(get("198.51.100.10", path).await.status, 200, "another address is not limited");
    assert_eq!(get("198.51.100.9", "/health").await.status, 200, "health checks are not limited");

    let mut socket = Socket::open_with(world, &[("x-forwarded-for", "198.51.100.11")]).await.expect("opened");
    socket.send(r#"{"type": "connection_init"}"#).await.expect("send");
    socket.receive().await.expect("acknowledged");
    let mut admitted = 0;
    let refusal = loop {
        let query = json!({"id": "1", "type": "subscribe", "payload": {"query": "{ __typename }"}});
        socket.send(&query.to_string()).await.expect("send");
        let response = socket.receive().await.expect("a response");
        if response["type"] != "next" {
            break response;
        }
        admitted += 1;
        assert_eq!(socket.receive().await.expect("a response")["type"], "complete");
    };
    assert_eq!(refusal["payload"][0]["extensions"]["code"], "RATE_LIMITED", "{refusal}");
    assert_eq!(admitted, 199, "the handshake counts, and each operation after it");
}

async fn only_listed_origins_may_make_cross_origin_requests(world: &World) {
    for (service, path) in [("gateway", "/graphql"), ("orders", "/orders"), ("users", "/login")] {
        for (origin, is_allowed) in [(ALLOWED_ORIGIN, true), (OTHER_ORIGIN, false), ("null", false)] {
            let preflight = world.request(service, Method::OPTIONS, path).header("origin", origin);
            let preflight = preflight.header("access-control-request-method", "POST");
            let posted =
                world.send(world.request(service, Method::POST, path).header("origin", origin).json(&json!({}))).await;
            for response in [world.send(preflight).await.expect("a response"), posted.expect("a response")] {
                let allowed = response.header("access-control-allow-origin");
                assert_eq!(allowed, if is_allowed { origin } else { "" }, "{service} {path} from {origin}");
                assert_eq!(response.header("access-control-allow-credentials"), "", "{service} {path} from {origin}");
            }
        }
    }
    assert!(Socket::open_with(world, &[("origin", ALLOWED_ORIGIN)]).await.is_ok());
    for origin in [OTHER_ORIGIN, "null", "http://127.0.0.1:1"] {
        let refused = Socket::open_with(world, &[("origin", origin)]).await;
        assert!(refused.is_err_and(|error| error.contains("403")), "{origin}");
    }
    // A form on another origin can send these without a preflight.
    for content_type in ["text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=x"] {
        let body = json!({"query": "mutation { createCart { cart { id } } }"}).to_string();
        let request =
            world.request("gateway", Method::POST, "/graphql").header("content-type", content_type).body(body);
        let response = world.send(request).await.expect("a response");
        assert_eq!(response.status, 415, "{content_type}: {}", response.text);
    }
}

async fn graphql_document_limits_are_enforced(world: &World) {
    let nested =
        |depth: usize| format!("{}id{}", "{category(id: 1){products{edges{node".repeat(depth), "}}}}}".repeat(depth));
    let aliases = (0..31).map(|n| format!("a{n}: __typename ")).collect::<String>();
    let costly =
        "{products(first: 100){edges{node{category{products(first: 100){edges{node{category{products(first: 100)
                  {edges{node{id}}}}}}}}}}}}";
    for (what, document) in [
        ("deep", nested(6)),
        ("aliases", format!("{{{aliases}}}")),
        ("tokens", format!("{{{}}}", "__typename ".repeat(2_000))),
        ("costly", costly.to_owned()),
        ("deep values", format!("{{product(id: {}{})}}", "[".repeat(5_000), "]".repeat(5_000))),
    ] {
        let response = world.send(world.query(&document, &json!({}), None)).await.expect("a response");
        assert!(
            response.common_violation().is_none() && response.json["data"].is_null(),
            "{what}: {}",
            response.start()
        );
        assert!(response.json["errors"][0]["extensions"]["code"].is_string(), "{what}: {}", response.start());
    }
    let batch = json!([{"query": "{__typename}"}, {"query": "{__typename}"}]);
    let response =
        world.send(world.request("gateway", Method::POST, "/graphql").json(&batch)).await.expect("a response");
    assert_eq!(response.status, 400, "{}", response.text);
    let by_get = "/graphql?query=mutation%7BcreateCart%7Bcart%7Bid%7D%7D%7D";
    let response = world.send(world.request("gateway", Method::GET, by_get)).await.expect("a response");
    assert_eq!((response.status, response.header("allow")), (405, "POST"), "{}", response.text);
    let huge =
        format!("{{\"query\": \"{{__typename}}\", \"variables\": {{\"a\": \"{}\"}}}}", "x".repeat(2 * 1024 * 1024));
    let request =
        world.request("gateway", Method::POST, "/graphql").header("content-type", "application/json").body(huge);
    assert_eq!(world.send(request).await.expect("a response").status, 413);
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort_unstable();
    times[times.len() / 2]
}

/// The logins are interleaved, so that other load slows both kinds alike.
#[tokio::test]
async fn a_login_takes_as_long_for_an_unknown_account() {
    let world = behind_a_proxy().await;
    let ann = world.person(Role::User).await;
    let (mut known, mut unknown) = (Vec::new(), Vec::new());
    for round in 0..25 {
        for (email, times) in [(ann.email.as_str(), &mut known), ("nobody@example.com", &mut unknown)] {
            let began = Instant::now();
            let response = log_in(&world, email, "a wrong guess", &format!("198.51.100.{round}")).await;
            times.push(began.elapsed());
            assert_eq!(outcome(&response), "INVALID_CREDENTIALS", "{}", response.text);
        }
    }
    let (known, unknown) = (median(known), median(unknown));
    let ratio = known.as_secs_f64() / unknown.as_secs_f64();
    assert!((0.7..1.4).contains(&ratio), "{known:?} with an account, {unknown:?} without");
    assert!(unknown > Duration::from_millis(10), "no password was hashed: {unknown:?}");
}

/// A few low-priority threads hash passwords, so other requests proceed. Excess logins are refused.
#[tokio::test]
async fn a_flood_of_logins_does_not_slow_checkouts() {
    let world = World::open().await;
    let owner = world.person(Role::User).await;
    let mut carts = Vec::new();
    for _ in 0..20 {
        let mut fixtures = Fixtures::of(&world, "orders", &owner);
        carts.push(fixtures.fill("$cart").await);
    }
    let (calm, busy) = carts.split_at(10);
    let quiet = check_out_all(&world, &owner.token, calm).await;
    let flood = (0..400).map(|number| {
        let login = json!({"email": format!("nobody-{number}@example.com"), "password": "a guess of a flood"});
        world.request("users", Method::POST, "/login").json(&login).send()
    });
    let flooding = tokio::spawn(join_all(flood));
    let flooded = check_out_all(&world, &owner.token, busy).await;
    assert!(!flooding.is_finished(), "the flood ended before the checkouts");
    assert!(flooded < quiet * 5 + Duration::from_millis(300), "a checkout takes {quiet:?}, in a flood {flooded:?}");
    let responses = flooding.await.expect("a flood");
    let statuses: Vec<u16> =
        responses.into_iter().map(|response| response.expect("a response").status().as_u16()).collect();
    let refused = statuses.iter().filter(|status| **status == 503).count();
    assert!(refused > 0 && statuses.iter().all(|status| [401, 503].contains(status)), "{statuses:?}");
}

/// The median time of a checkout.
async fn check_out_all(world: &World, token: &str, carts: &[String]) -> Duration {
    let mut times = Vec::new();
    for cart in carts {
        let to: Value = crate::surface::fixtures::address();
        let place = json!({"cart_id": cart, "payment_method": "pm_card_visa", "shipping_address": to});
        let began = Instant::now();
        let request = world.request("orders", Method::POST, "/orders").bearer_auth(token).json(&place);
        world.succeed(request.header("idempotency-key", Uuid::now_v7().to_string())).await;
        times.push(began.elapsed());
    }
    median(times)
}
