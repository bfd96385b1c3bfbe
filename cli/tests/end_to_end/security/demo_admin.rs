//! The demo admin, whose password is public, on a shop that listens beyond loopback.

use serde_json::{Value, json};

use crate::support::Shop;
use crate::support::client::http;

async fn post(shop: &Shop, path: &str, body: Value) -> (u16, Value) {
    let response = http().post(format!("{}{path}", shop.url("users"))).json(&body).send().await.expect("a response");
    (response.status().as_u16(), response.json().await.expect("JSON"))
}

async fn restart(shop: &mut Shop, settings: &[(&str, &str)]) {
    shop.crash("all");
    shop.start_with("all", settings);
    shop.ready().await;
}

#[tokio::test]
async fn the_demo_admin_needs_an_explicit_demo_beyond_loopback() {
    let mut shop = Shop::with_settings(&[("DEMO", "true")], None).await;
    shop.run(&["seed"]);
    let admin = json!({"email": "Admin@prost.example", "password": "admin-password"});
    let (status, before) = post(&shop, "/login", admin.clone()).await;
    assert_eq!(status, 200, "{before}");

    restart(&mut shop, &[("HOST", "0.0.0.0"), ("DEMO", "false")]).await;
    assert_eq!(post(&shop, "/login", admin.clone()).await.0, 401);
    assert_eq!(post(&shop, "/refresh", json!({"refresh_token": before["refresh_token"]})).await.0, 401);
    let earlier = shop.client().with_token(before["token"].as_str().expect("a token"));
    let refusal = earlier.try_graphql("{ me { id } }", json!({})).await.expect_err("the token is revoked");
    assert!(refusal.contains("UNAUTHENTICATED"), "{refusal}");
    let customer = json!({"email": "demo@prost.example", "password": "demo-password"});
    assert_eq!(post(&shop, "/login", customer).await.0, 200);

    restart(&mut shop, &[("HOST", "0.0.0.0")]).await;
    assert_eq!(post(&shop, "/login", admin).await.0, 200);
}
