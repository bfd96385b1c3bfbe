//! Forged and expired tokens, tried at every entry point.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use chrono::Utc;
use domain::UserId;
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use service::{Claims, Role};
use testkit::{HmacAlgorithm as Algorithm, signed_token as signed, token_with_header};
use uuid::Uuid;

use crate::support::shop::{JWT_SECRET, SERVICES};
use crate::surface::access::Outcome;
use crate::surface::graphql::GraphqlResult;
use crate::surface::introspection::Schema;
use crate::surface::openapi::{self, Operation};
use crate::surface::operations::{Rule, rules};
use crate::surface::state::State;
use crate::surface::{Response, World, fields};

const PREVIOUS: &str = "the secret before the present one, long enough";
const FOREIGN: &str = "the secret of somebody else entirely, long enough";

fn claims() -> Claims {
    let id = UserId::new();
    Claims::new(id, format!("{id}@example.com"), id.to_string(), Role::Admin)
}

/// Returns a token with this header and valid claims, signed with HS256 if there is a secret.
fn with_header(header: &Value, secret: Option<&str>) -> String {
    if let Some(secret) = secret {
        return token_with_header(header, Algorithm::HS256, secret, &claims());
    }
    let part = |value: &Value| URL_SAFE_NO_PAD.encode(value.to_string());
    format!("{}.{}.", part(header), part(&json!(claims())))
}

/// Returns admin tokens that are each invalid in one way.
fn bad_tokens() -> Vec<(String, String)> {
    let good = json!(claims());
    let with = |name: &str, value: Value| {
        let mut changed = good.clone();
        changed[name] = value;
        signed(Algorithm::HS256, JWT_SECRET, &changed)
    };
    let forged = {
        let token = signed(Algorithm::HS256, JWT_SECRET, &json!(Claims { role: Role::User, ..claims() }));
        let parts: Vec<&str> = token.split('.').collect();
        format!("{}.{}.{}", parts[0], URL_SAFE_NO_PAD.encode(good.to_string()), parts[2])
    };
    let mut bad = vec![
        ("expired", with("exp", json!(Utc::now().timestamp() - 1))),
        ("never expires", with("exp", json!("never"))),
        ("of another issuer", with("iss", json!("another-shop"))),
        ("with an unknown role", with("role", json!("root"))),
        ("with an invalid user id", with("user_id", json!("x"))),
        ("of another secret", signed(Algorithm::HS256, FOREIGN, &good)),
        ("in HS384", signed(Algorithm::HS384, JWT_SECRET, &good)),
        ("in HS512", signed(Algorithm::HS512, JWT_SECRET, &good)),
        ("forged", forged),
        ("unsigned", with_header(&json!({"alg": "none", "typ": "JWT"}), None)),
        ("unsigned, in capitals", with_header(&json!({"alg": "NONE"}), None)),
        ("none, but signed", with_header(&json!({"alg": "none"}), Some(JWT_SECRET))),
        ("RS256, signed as HS256", with_header(&json!({"alg": "RS256", "typ": "JWT"}), Some(JWT_SECRET))),
        ("ES256, signed as HS256", with_header(&json!({"alg": "ES256", "typ": "JWT"}), Some(JWT_SECRET))),
        ("with its own key id", with_header(&json!({"alg": "HS256", "kid": "../../dev/null"}), Some(""))),
        ("empty", String::new()),
        ("malformed", "a.b.c".to_owned()),
        ("huge", format!("{}.x.y", "x".repeat(50_000))),
    ]
    .into_iter()
    .map(|(what, token)| (what.to_owned(), token))
    .collect::<Vec<_>>();
    for name in ["user_id", "email", "username", "role", "iat", "exp", "iss"] {
        let mut changed = good.clone();
        changed.as_object_mut().expect("claims").remove(name);
        bad.push((format!("without {name}"), signed(Algorithm::HS256, JWT_SECRET, &changed)));
    }
    bad
}

/// Returns requests that need a login, without a token: one per service, and two for the gateway.
fn entry_points(world: &World) -> Vec<(&'static str, RequestBuilder)> {
    let rules = rules();
    let mut entry_points = Vec::new();
    for service in SERVICES.into_iter().filter(|service| *service != "gateway") {
        let needs_login = |uri: &str| !uri.contains('$') || uri == "/profile/$user";
        let rule = rules.iter().find(|rule| {
            rule.service == service
                && rule.method == Method::GET
                && rule.access.anonymous == Outcome::Unknown
                && needs_login(rule.uri)
        });
        let uri = rule
            .map_or_else(|| "/admin/outbox".to_owned(), |rule| rule.uri.replace("$user", &UserId::new().to_string()));
        entry_points.push((service, world.request(service, Method::GET, &uri)));
    }
    let query = json!({"query": "{ users { pageInfo { hasNextPage } } }"});
    entry_points.push(("gateway", world.request("gateway", Method::POST, "/graphql").json(&query)));
    let in_query = "/graphql?query=%7Busers%7BpageInfo%7BhasNextPage%7D%7D%7D";
    entry_points.push(("gateway by GET", world.request("gateway", Method::GET, in_query)));
    entry_points
}

#[tokio::test]
async fn every_service_rejects_invalid_tokens() {
    let world = World::with(&[("JWT_SECRET_PREVIOUS", PREVIOUS)], None).await;
    let mut failures = Vec::new();
    for (what, token) in bad_tokens() {
        for (entry_point, request) in entry_points(&world) {
            match world.send(request.header("authorization", format!("Bearer {token}"))).await {
                Ok(response)
                    if response.status != 401 || !response.header("www-authenticate").starts_with("Bearer") =>
                {
                    failures.push(format!("{entry_point}, a token {what}: {} {}", response.status, response.start()));
                }
                Ok(response) => failures
                    .extend(response.common_violation().map(|violation| format!("{entry_point}, {what}: {violation}"))),
                Err(error) => failures.push(format!("{entry_point}, a token {what}: {error}")),
            }
        }
        let live = world.subscribe("subscription { nothing }", "{}", Some(&token)).await;
        failures.extend(unless_closed(&live).map(|found| format!("WebSocket, a token {what}: {found}")));
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));

    let admin = json!(claims());
    for (secret, whose) in [(JWT_SECRET, "present"), (PREVIOUS, "previous")] {
        for (entry_point, request) in entry_points(&world) {
            let response =
                world.send(request.bearer_auth(signed(Algorithm::HS256, secret, &admin))).await.expect("a response");
            let is_open = [200, 404].contains(&response.status) && response.json["errors"].is_null();
            assert!(is_open, "{entry_point} with the {whose} secret: {} {}", response.status, response.start());
        }
    }
}

#[tokio::test]
async fn misplaced_expired_and_forged_tokens_are_rejected() {
    let world = World::open().await;
    a_token_is_accepted_only_in_the_authorization_header(&world).await;
    every_operation_and_field_rejects_expired_and_forged_tokens(&world).await;
}

async fn a_token_is_accepted_only_in_the_authorization_header(world: &World) {
    let token = signed(Algorithm::HS256, JWT_SECRET, &json!(claims()));
    for (entry_point, request) in
        entry_points(world).into_iter().filter(|(entry_point, _)| !entry_point.starts_with("gateway"))
    {
        let elsewhere = request
            .query(&[("access_token", &token), ("token", &token), ("authorization", &format!("Bearer {token}"))])
            .header("cookie", format!("token={token}; access_token={token}; authorization=Bearer {token}"))
            .header("x-authorization", format!("Bearer {token}"));
        let response = world.send(elsewhere).await.expect("a response");
        assert_eq!((response.status, response.json["error"].as_str()), (401, Some("unauthenticated")), "{entry_point}");
    }
}

/// The bad tokens that every operation and field is tried with. Each service gets the others once.
const EVERYWHERE: [&str; 2] = ["expired", "forged"];

/// Operations that begin, renew or end a session ignore an invalid token.
const DISREGARDED: [&str; 11] = [
    "/register",
    "/login",
    "/provider-login",
    "/provider-login/begin",
    "/provider-login/complete",
    "/refresh",
    "/guests",
    "/password/forgotten",
    "/password/reset",
    "/invitation/preview",
    "/invitation/accept",
];
const DISREGARDED_FIELDS: [&str; 11] = [
    "Mutation.createFirstAdmin",
    "Mutation.registerUser",
    "Mutation.continueAsGuest",
    "Mutation.requestPasswordReset",
    "Mutation.resetPassword",
    "Mutation.loginUser",
    "Mutation.beginProviderLogin",
    "Mutation.completeProviderLogin",
    "Mutation.refreshSession",
    "Mutation.logout",
    "Mutation.acceptStaffInvitation",
];

/// Returns a request with nil ids. The token is rejected before they are looked up.
fn with_dummy_ids(world: &World, operation: &Operation, rule: &Rule) -> RequestBuilder {
    let uri =
        rule.uri.split('/').map(|part| if part.starts_with('$') { Uuid::nil().to_string() } else { part.to_owned() });
    world.request(operation.service, operation.method.clone(), &uri.collect::<Vec<_>>().join("/")).json(&json!({}))
}

/// Returns a failure message unless the response is a proper 401.
fn unless_refused(response: &Response) -> Option<String> {
    let is_refused = response.status == 401 && response.header("www-authenticate").starts_with("Bearer");
    response.common_violation().or((!is_refused).then(|| format!("{} {}", response.status, response.start())))
}

/// Returns a failure message unless the WebSocket was closed with 4403.
fn unless_closed(live: &Result<GraphqlResult, String>) -> Option<String> {
    let is_closed = live.as_ref().is_err_and(|ending| ending == "closed: 4403");
    (!is_closed).then(|| format!("{live:?}"))
}

async fn every_operation_and_field_rejects_expired_and_forged_tokens(world: &World) {
    let (operations, rules, schema) = (openapi::operations(world).await, rules(), Schema::of(world).await);
    let field_rules = fields::rules();
    let described = |operation: &&Operation| rules.iter().any(|rule| rule.describes(operation));
    let mut failures = Vec::new();
    let before = State::when_idle(world).await;
    for (what, token) in bad_tokens().into_iter().filter(|(what, _)| EVERYWHERE.contains(&what.as_str())) {
        for operation in operations.iter().filter(described) {
            let rule = rules.iter().find(|rule| rule.describes(operation)).expect("a rule");
            let request = with_dummy_ids(world, operation, rule);
            let without = request.try_clone().expect("a body in memory");
            let response = world.send(request.bearer_auth(&token)).await.expect("a response");
            let violation = if DISREGARDED.contains(&rule.path) {
                let without = world.send(without).await.expect("a response");
                (response.json["error"] != without.json["error"])
                    .then(|| format!("the token is not ignored: {}", response.start()))
            } else {
                unless_refused(&response)
            };
            let Operation { service, method, path, .. } = operation;
            failures.extend(violation.map(|found| format!("{service} {method} {path}, a token {what}: {found}")));
        }
        for root in &schema.roots() {
            let Some(rule) = field_rules.iter().find(|rule| rule.name == root.name()) else { continue };
            let document = schema.document(root, &rule.arguments);
            if root.kind == "subscription" {
                let live = world.subscribe(&document, &rule.arguments.to_string(), Some(&token)).await;
                failures.extend(unless_closed(&live).map(|found| format!("{}, a token {what}: {found}", rule.name)));
            }
            let violation = if DISREGARDED_FIELDS.contains(&rule.name) {
                let ask = async |token| world.send(world.query(&document, &json!({"input": {}}), token)).await;
                let (with, without) = (ask(Some(&token)).await, ask(None).await);
                let (with, without) = (with.expect("a response"), without.expect("a response"));
                (with.json != without.json).then(|| format!("the token is not ignored: {}", with.start()))
            } else {
                let request = world.query(&document, &rule.arguments, Some(&token));
                unless_refused(&world.send(request).await.expect("a response"))
            };
            failures.extend(violation.map(|found| format!("{}, a token {what}: {found}", rule.name)));
        }
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
    assert_eq!(State::now(world).await.changed(&before), Vec::<&str>::new());
}
