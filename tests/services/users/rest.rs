//! Tests of the REST API and its HTTP client.

use axum::Router;
use axum::body::Body;
use axum::http::{Request, StatusCode, header};
use http_body_util::BodyExt;
use serde_json::{Value, json};
use service::server::{AppConfig, DRAIN_TIMEOUT, app, serve};
use service::{PageQuery, Role};
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;
use users_client::{
    CloseAccount, ForgottenPassword, KeepAccount, Logout, Refresh, ResetPassword, Secret, SetRole, UpdateProfile,
    UserFilter, UsersApi, UsersClient,
};

use crate::users::support::{PASSWORD, World, anonymous, change, code, guest, is, login, registration};

fn router(world: &World) -> Router {
    let router = users::api(world.users.clone()).into_router();
    app(router, AppConfig::new(users::SERVICE, world.keys.clone()))
}

async fn call(
    router: &Router,
    method: &str,
    path: &str,
    token: Option<&str>,
    body: Option<Value>,
) -> (StatusCode, Value) {
    let mut request = Request::builder().method(method).uri(path);
    if let Some(token) = token {
        request = request.header(header::AUTHORIZATION, format!("Bearer {token}"));
    }
    let body = match body {
        Some(json) => {
            request = request.header(header::CONTENT_TYPE, "application/json");
            Body::from(json.to_string())
        }
        None => Body::empty(),
    };
    let response = router.clone().oneshot(request.body(body).unwrap()).await.unwrap();
    let status = response.status();
    let bytes = response.into_body().collect().await.unwrap().to_bytes();
    (status, serde_json::from_slice(&bytes).unwrap_or(Value::Null))
}

#[tokio::test]
async fn registration_and_login_responses_match_the_specification() {
    let world = World::new().await;
    let router = router(&world);
    let ada = json!({"email": "ada@example.com", "username": "ada", "password": PASSWORD});
    let (status, user) = call(&router, "POST", "/register", None, Some(ada.clone())).await;
    assert_eq!(status, StatusCode::CREATED);
    assert_eq!((&user["email"], &user["username"], &user["role"]), (&ada["email"], &ada["username"], &json!("user")));
    assert!(user["id"].is_string() && user["created_at"].as_str().unwrap().ends_with('Z'));
    assert!(user.get("password").is_none() && user.get("password_hash").is_none());

    let (status, error) = call(&router, "POST", "/register", None, Some(ada)).await;
    assert_eq!(
        (status, &error["error"], &error["code"]),
        (StatusCode::CONFLICT, &json!("email_already_exists"), &json!(409))
    );

    let login = json!({"email": "Ada@example.com", "password": PASSWORD});
    let expired = "eyJhbGciOiJIUzI1NiJ9.e30.x";
    let (status, response) = call(&router, "POST", "/login", Some(expired), Some(login)).await;
    assert_eq!((status, &response["user"]["id"]), (StatusCode::OK, &user["id"]), "an old token does not matter here");
    let token = response["token"].as_str().unwrap();
    let path = format!("/profile/{}", user["id"].as_str().unwrap());
    let (status, profile) = call(&router, "GET", &path, Some(token), None).await;
    assert_eq!((status, &profile), (StatusCode::OK, &response["user"]));
}

#[tokio::test]
async fn a_logout_with_a_refresh_token_needs_no_valid_bearer_token() {
    let world = World::new().await;
    let router = router(&world);
    world.register("ada").await;
    let session = world.login("ada", PASSWORD).await.unwrap().refresh_token;
    let expired = Some("eyJhbGciOiJIUzI1NiJ9.e30.x");
    assert_eq!(
        call(&router, "POST", "/logout", expired, None).await.0,
        StatusCode::UNAUTHORIZED,
        "ending all sessions needs a valid token"
    );
    let named = json!({"refresh_token": session.reveal()});
    assert_eq!(call(&router, "POST", "/logout", expired, Some(named)).await.0, StatusCode::NO_CONTENT);
    let over = world.users.refresh(&anonymous(), Refresh { refresh_token: session }).await;
    assert_eq!(code(over), is(401, "invalid_refresh_token"));
}

#[tokio::test]
async fn authentication_is_checked_before_the_body() {
    let world = World::new().await;
    let router = router(&world);
    let profile = format!("/profile/{}", domain::UserId::new());
    let role = format!("{profile}/role");
    let signed_in = [("PATCH", profile.as_str()), ("POST", "/password"), ("POST", "/close-account"), ("POST", &role)];
    for (method, path) in signed_in.into_iter().chain([("GET", "/users"), ("GET", "/users/by-ids")]) {
        let (status, error) = call(&router, method, path, None, Some(json!("nonsense"))).await;
        assert_eq!((status, &error["error"]), (StatusCode::UNAUTHORIZED, &json!("unauthenticated")), "{path}");
    }
    let (status, error) = call(&router, "POST", "/register", None, Some(json!({"email": 1}))).await;
    assert_eq!((status, &error["error"]), (StatusCode::UNPROCESSABLE_ENTITY, &json!("validation_failed")));
    let ada = world.register("ada").await;
    let (status, error) = call(&router, "GET", "/profile/not-an-id", Some(&ada.token), None).await;
    assert_eq!((status, &error["error"]), (StatusCode::BAD_REQUEST, &json!("invalid_path")));
}

#[tokio::test]
async fn the_http_client_behaves_like_the_service() {
    let world = World::new().await;
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let client = UsersClient::http(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
    let shutdown = CancellationToken::new();
    let server = tokio::spawn(serve(listener, router(&world), shutdown.clone(), DRAIN_TIMEOUT));

    let ada = client.register(&anonymous(), registration("ada")).await.unwrap();
    let caller = world.caller(&ada.token);
    assert_eq!(code(client.register(&anonymous(), registration("ada")).await), is(409, "email_already_exists"));
    let response = client.login(&anonymous(), login("ada", PASSWORD)).await.unwrap();
    let refreshed = client.refresh(&anonymous(), Refresh { refresh_token: response.refresh_token }).await.unwrap();
    assert_eq!(client.profile(&caller, ada.user.id).await.unwrap(), ada.user);
    assert_eq!(
        client.users_by_ids(&caller, &[ada.user.id, domain::UserId::new()]).await.unwrap(),
        std::slice::from_ref(&ada.user)
    );
    let rename = UpdateProfile { email: None, username: Some("Ada L.".into()), ..UpdateProfile::default() };
    assert_eq!(client.update_profile(&caller, ada.user.id, rename).await.unwrap().username, "Ada L.");
    assert_eq!(client.export(&caller, ada.user.id).await.unwrap().sessions.len(), 2);
    client.logout(&caller, Logout { refresh_token: Some(refreshed.refresh_token.clone()) }).await.unwrap();
    let over = client.refresh(&anonymous(), Refresh { refresh_token: refreshed.refresh_token }).await;
    assert_eq!(code(over), is(401, "invalid_refresh_token"));
    client.change_password(&caller, change(PASSWORD, "a new password")).await.unwrap();
    assert!(!client.reset_offer(&anonymous()).await.unwrap().by_mail);
    let forgotten = ForgottenPassword { email: "ada@example.com".into(), language: domain::Language::English };
    assert_eq!(code(client.request_password_reset(&anonymous(), forgotten).await), is(409, "no_mail"));
    let (token, new_password) = (Secret::new("no token"), Secret::new("a new password"));
    let reset = ResetPassword { token, new_password, language: domain::Language::English, totp_code: None };
    assert_eq!(code(client.reset_password(&anonymous(), reset).await), is(422, "invalid_reset_token"));
    let guest = client.continue_as_guest(&anonymous(), guest("ada")).await.unwrap();
    let keep = KeepAccount { username: Some("guest".into()), password: Secret::new(PASSWORD), language: None };
    let taken = client.keep_account(&world.caller(&guest.token), keep).await;
    assert_eq!(code(taken), is(409, "email_already_exists"));
    let admin = world.admin().await;
    let found = UserFilter { q: Some("ADA".into()), role: Some(Role::User) };
    assert_eq!(client.users(&admin, found, PageQuery::first(1)).await.unwrap().items[0].id, guest.user.id);
    let promoted = client.set_role(&admin, ada.user.id, SetRole { role: Role::Admin }).await.unwrap();
    assert_eq!(promoted.role, Role::Admin);
    client
        .close_account(&caller, CloseAccount { password: Some(Secret::new("a new password")), language: None })
        .await
        .unwrap();
    assert_eq!(code(client.delete_profile(&caller, ada.user.id).await), is(404, "user_not_found"));
    assert_eq!(code(client.profile(&caller, ada.user.id).await), is(404, "user_not_found"));

    shutdown.cancel();
    server.await.unwrap().unwrap();
}
