//! Tests of browser sessions: the refresh cookie and which origins can use it.

use axum::body::Body;
use axum::http::header::{AUTHORIZATION, CONTENT_TYPE, COOKIE, HOST, ORIGIN, SET_COOKIE};
use axum::http::{Request, StatusCode};
use serde_json::{Value, json};
use service::{Error, Role};

use crate::gateway::shop::REFRESH_TOKEN;
use crate::gateway::support::Running;

pub const OWN: &str = "https://shop.example";
const REFRESH: &str = "mutation { refreshSession { user { username } token userErrors { code } } }";
const LOGIN: &str = "mutation { loginUser(input: {email: \"a\", password: \"b\"}) { user { id } token } }";

/// Builds the request that a browser sends from a page of this origin.
pub fn from(origin: &str, cookie: Option<&str>, token: Option<&str>, query: &str) -> Request<Body> {
    let mut request = Request::post("/graphql").header(CONTENT_TYPE, "application/json").header(HOST, "shop.example");
    request = request.header(ORIGIN, origin);
    if let Some(cookie) = cookie {
        request = request.header(COOKIE, format!("theme=dark; prost_refresh={cookie}"));
    }
    if let Some(token) = token {
        request = request.header(AUTHORIZATION, format!("Bearer {token}"));
    }
    request.body(json!({"query": query}).to_string().into()).unwrap()
}

/// Returns the response's data and the cookie that it sets.
pub async fn send(running: &Running, request: Request<Body>) -> (Value, Option<String>) {
    let (status, headers, body) = running.send(request).await;
    assert_eq!(status, StatusCode::OK, "{body}");
    for token in [REFRESH_TOKEN, "0123456789abcdef"] {
        assert!(!body.contains(token), "the response must not contain the refresh token: {body}");
    }
    let cookie = headers.get(SET_COOKIE).map(|cookie| cookie.to_str().unwrap().to_owned());
    let response: Value = serde_json::from_str(&body).unwrap();
    assert_eq!(response["errors"], Value::Null, "{response}");
    (response["data"].clone(), cookie)
}

#[tokio::test]
async fn login_and_registration_set_an_http_only_session_cookie() {
    let running = Running::new();
    let register = "mutation { registerUser(input: {email: \"a\", username: \"a\", password: \"b\"}) { token } }";
    for query in [LOGIN, register] {
        let (_, cookie) = send(&running, from(OWN, None, None, query)).await;
        let cookie = cookie.unwrap();
        assert!(cookie.starts_with(&format!("prost_refresh={REFRESH_TOKEN}; ")), "{cookie}");
        for flag in ["; HttpOnly", "; SameSite=Strict", "; Path=/graphql", "; Max-Age=", "; Secure"] {
            assert!(cookie.contains(flag), "{flag}: {cookie}");
        }
    }
    running.shop.refuse("login", Error::unauthenticated("invalid_credentials", "wrong"));
    assert_eq!(send(&running, from(OWN, None, None, LOGIN)).await.1, None);
}

#[tokio::test]
async fn refreshing_a_session_returns_the_next_token() {
    let running = Running::new();
    let with_cart = REFRESH.replace("refreshSession", "refreshSession(input: {cartId: \"CART\"})");
    let with_cart = with_cart.replace("CART", &running.shop.cart_id.to_string());
    let (data, cookie) = send(&running, from(OWN, Some(REFRESH_TOKEN), None, &with_cart)).await;
    assert_eq!(
        (&data["refreshSession"]["user"]["username"], &data["refreshSession"]["userErrors"]),
        (&json!("ann"), &json!([]))
    );
    assert!(data["refreshSession"]["token"].is_string());
    assert!(cookie.unwrap().starts_with("prost_refresh=0123"));
    assert_eq!(running.shop.take_calls(), ["refresh", "login", "adopt"]);
}

#[tokio::test]
async fn login_and_refresh_ignore_an_expired_bearer_token() {
    let running = Running::new();
    let expired = running.shop.token_until(Role::User, 1);
    for (query, field) in [(LOGIN, "loginUser"), (REFRESH, "refreshSession")] {
        let (data, _) = send(&running, from(OWN, Some(REFRESH_TOKEN), Some(&expired), query)).await;
        assert!(data[field]["token"].is_string(), "{data}");
        let more = format!("{} createCart {{ cart {{ id }} }} }}", query.trim_end().trim_end_matches('}'));
        let (status, _, _) = running.send(from(OWN, None, Some(&expired), &more)).await;
        assert_eq!(status, StatusCode::UNAUTHORIZED, "{more}");
    }
}

#[tokio::test]
async fn refreshing_without_a_session_returns_no_user_and_no_error() {
    let running = Running::new();
    let nobody = json!({"refreshSession": {"user": null, "token": null, "userErrors": []}});
    for cookie in [None, Some("over"), Some("no token!")] {
        assert_eq!(send(&running, from(OWN, cookie, None, REFRESH)).await, (nobody.clone(), None), "{cookie:?}");
    }
    assert_eq!(running.shop.take_calls(), ["refresh"], "only a well-formed token reaches the users service");
    running.shop.refuse("refresh", Error::unavailable("users is away"));
    let (_, headers, body) = running.send(from(OWN, Some(REFRESH_TOKEN), None, REFRESH)).await;
    assert!(body.contains("UNAVAILABLE") && !headers.contains_key(SET_COOKIE), "the cookie is kept: {body}");
}

#[tokio::test]
async fn cross_origin_requests_cannot_use_the_session() {
    let running = Running::with(|config| config.allowed_origins = vec!["https://partner.example".parse().unwrap()]);
    for origin in ["https://evil.example", "null", "https://partner.example", "https://shop.example:8443"] {
        let (data, cookie) = send(&running, from(origin, Some(REFRESH_TOKEN), None, REFRESH)).await;
        assert_eq!((&data["refreshSession"]["token"], cookie), (&Value::Null, None), "{origin}");
        let (data, cookie) =
            send(&running, from(origin, Some(REFRESH_TOKEN), None, "mutation { logout { done } }")).await;
        assert_eq!((data, cookie), (json!({"logout": {"done": true}}), None), "{origin}");
        assert_eq!(running.shop.take_calls(), Vec::<&str>::new(), "{origin}");
        assert_eq!(send(&running, from(origin, None, None, LOGIN)).await.1, None, "no cross-origin login cookie");
        running.shop.take_calls();
    }
    let form = Request::post("/graphql").header(CONTENT_TYPE, "text/plain").header(COOKIE, "prost_refresh=x");
    let form = form.body(json!({"query": REFRESH}).to_string().into()).unwrap();
    assert_eq!(running.send(form).await.0, StatusCode::UNSUPPORTED_MEDIA_TYPE);
    let get = Request::get("/graphql?query=mutation%7Blogout%7Bdone%7D%7D").body(Body::empty()).unwrap();
    assert_eq!(running.send(get).await.0, StatusCode::METHOD_NOT_ALLOWED);
}

#[tokio::test]
async fn logout_ends_the_session_and_clears_the_cookie_even_without_a_bearer_token() {
    let running = Running::new();
    for token in [None, Some(running.shop.token(Role::User)), Some("an.expired.one".to_owned())] {
        let logout = "mutation { logout { done } }";
        let (data, cookie) = send(&running, from(OWN, Some(REFRESH_TOKEN), token.as_deref(), logout)).await;
        assert_eq!(data, json!({"logout": {"done": true}}));
        let cookie = cookie.unwrap();
        assert!(cookie.starts_with("prost_refresh=; ") && cookie.contains("Max-Age=0"), "{cookie}");
        assert_eq!(running.shop.take_calls(), ["logout"]);
    }
}

#[tokio::test]
async fn a_changed_password_begins_a_new_session() {
    let running = Running::new();
    let token = running.shop.token(Role::User);
    let change = "mutation { changePassword(input: {currentPassword: \"old\", newPassword: \"new\",
        idempotencyKey: \"once\"}) { user { username } token userErrors { code field } } }";
    let (data, cookie) = send(&running, from(OWN, Some("old"), Some(&token), change)).await;
    assert_eq!(data["changePassword"]["user"]["username"], "ann");
    assert!(data["changePassword"]["token"].is_string() && cookie.is_some());
    assert_eq!(running.shop.take_calls(), ["profile", "change_password", "login"]);

    running.shop.refuse("change_password", Error::invalid("current_password", "wrong", "not the present one"));
    let (data, cookie) = send(&running, from(OWN, Some("old"), Some(&token), change)).await;
    let refused = json!([{"code": "VALIDATION_FAILED", "field": ["currentPassword"]}]);
    assert_eq!((&data["changePassword"]["userErrors"], cookie), (&refused, None));
}

#[tokio::test]
async fn a_deleted_account_has_no_session() {
    let running = Running::new();
    let token = running.shop.token(Role::User);
    let delete = "mutation { deleteAccount(input: {password: \"secret\"}) { done userErrors { code field } } }";
    let (data, cookie) = send(&running, from(OWN, Some(REFRESH_TOKEN), Some(&token), delete)).await;
    assert_eq!(data["deleteAccount"], json!({"done": true, "userErrors": []}));
    assert!(cookie.unwrap().contains("Max-Age=0"));
    running.shop.refuse("close_account", Error::conflict("last_admin", "the only one"));
    let (data, cookie) = send(&running, from(OWN, Some(REFRESH_TOKEN), Some(&token), delete)).await;
    let refused = json!({"done": null, "userErrors": [{"code": "LAST_ADMIN", "field": null}]});
    assert_eq!((&data["deleteAccount"], cookie), (&refused, None));
}
