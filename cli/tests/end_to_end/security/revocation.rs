//! Token revocation in a shop of seven processes. The tests of users cover each event that revokes.

use std::time::Duration;

use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;

use crate::support::client::http;
use crate::support::shop::{SERVICES, is_ready};
use crate::support::{Shop, Transport};

const SOON: Duration = Duration::from_secs(30);
const PASSWORD: &str = "correct horse";

/// Posts to the users service, and returns the `token` of the response.
async fn token_from(shop: &Shop, path: &str, name: &str) -> String {
    let mut body = json!({"email": format!("{name}@example.com"), "password": PASSWORD});
    if path == "/register" {
        body["username"] = name.into();
    }
    let response = http().post(format!("{}{path}", shop.url("users"))).json(&body).send().await.expect("a response");
    let body: Value = response.json().await.expect("JSON");
    body["token"].as_str().unwrap_or_else(|| panic!("{body}")).to_owned()
}

/// Returns the status of a request with this token: 200 or 403 if the process accepts the token.
async fn status(shop: &Shop, service: &str, token: &str) -> u16 {
    let path = if service == "gateway" { "/graphql?query=%7B__typename%7D" } else { "/admin/audit" };
    let request = http().get(format!("{}{path}", shop.url(service))).bearer_auth(token);
    request.send().await.expect("a response").status().as_u16()
}

async fn is_refused_by(shop: &Shop, services: &[&str], token: &str) {
    for service in services {
        eventually(SOON, || async {
            match status(shop, service, token).await {
                401 => Ok(()),
                other => Err(format!("{service} returns {other}")),
            }
        })
        .await;
    }
}

async fn restart(shop: &mut Shop, service: &str, settings: &[(&str, &str)]) {
    shop.crash(service);
    shop.start_with(service, settings);
    is_ready(service, &shop.url(service)).await;
}

#[tokio::test]
async fn every_process_refuses_a_revoked_token_also_after_a_restart() {
    let mut shop = Shop::in_processes(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);

    // A password change, while another device has a WebSocket open.
    let stolen = token_from(&shop, "/register", "ada").await;
    let url = format!("{}/graphql", shop.url("gateway").replacen("http", "ws", 1));
    let mut request = url.into_client_request().expect("a WebSocket URL");
    request.headers_mut().insert("sec-websocket-protocol", "graphql-transport-ws".parse().expect("a header"));
    let (mut socket, _) = tokio_tungstenite::connect_async(request).await.expect("connect");
    let init = json!({"type": "connection_init", "payload": {"authorization": format!("Bearer {stolen}")}});
    socket.send(Message::text(init.to_string())).await.expect("send");
    assert!(matches!(socket.next().await, Some(Ok(Message::Text(text))) if text.contains("connection_ack")));
    let change = "mutation($old: String!) {
        changePassword(input: {currentPassword: $old, newPassword: \"battery staple\"}) { token } }";
    let changed = shop.client().with_token(&stolen).graphql(change, json!({"old": PASSWORD})).await;
    let ada = changed["changePassword"]["token"].as_str().expect("a new token");
    is_refused_by(&shop, &SERVICES, &stolen).await;
    let closed = tokio::time::timeout(SOON, socket.next()).await.expect("the socket closes");
    assert!(matches!(&closed, Some(Ok(Message::Close(Some(frame)))) if u16::from(frame.code) == 4403), "{closed:?}");
    for service in SERVICES {
        assert!(matches!(status(&shop, service, ada).await, 200 | 403), "{service} accepts the new token");
    }

    // A demotion.
    for name in ["bob", "eve"] {
        token_from(&shop, "/register", name).await;
        shop.run(&["users", "promote", &format!("{name}@example.com")]);
    }
    let (bob, eve) = (token_from(&shop, "/login", "bob").await, token_from(&shop, "/login", "eve").await);
    assert_eq!(status(&shop, "payments", &eve).await, 200);
    let id = shop.client().with_token(&eve).graphql("{ me { id } }", json!({})).await["me"]["id"].clone();
    let demote = "mutation($id: ID!) { setUserRole(input: {userId: $id, role: USER}) { user { role } } }";
    assert_eq!(admin.graphql(demote, json!({"id": id})).await["setUserRole"]["user"]["role"], "USER");
    is_refused_by(&shop, &SERVICES, &eve).await;

    // With users down, a process that starts reads the database of users, and checkout goes on.
    let product = admin.create_product("Oolong", "4.20", 5).await;
    shop.crash("users");
    restart(&mut shop, "payments", &[]).await;
    assert_eq!((status(&shop, "payments", &eve).await, status(&shop, "payments", &bob).await), (401, 200));

    // One that has no login for that database serves shoppers, but no admin, until users is back.
    let (users, elsewhere) = (shop.url("users"), shop.analytics_url().to_owned());
    restart(&mut shop, "orders", &[("USERS_URL", &users), ("USERS_DATABASE_URL", &elsewhere)]).await;
    assert_eq!(status(&shop, "orders", &eve).await, 503);
    let shopper = shop.client().with_token(ada);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    shop.start("users");
    is_ready("users", &users).await;
    assert_eq!(status(&shop, "users", &stolen).await, 401);
    is_refused_by(&shop, &["orders"], &eve).await;
    assert_eq!(status(&shop, "orders", &bob).await, 200);
}
