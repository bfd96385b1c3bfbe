//! Token revocation in a shop of seven processes. The tests of users cover each event that revokes.

use std::time::Duration;

use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream};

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

/// Opens a WebSocket, and initialises it with this token or API key.
async fn socket_of(shop: &Shop, token: &str) -> WebSocketStream<MaybeTlsStream<TcpStream>> {
    let url = format!("{}/graphql", shop.url("gateway").replacen("http", "ws", 1));
    let mut request = url.into_client_request().expect("a WebSocket URL");
    request.headers_mut().insert("sec-websocket-protocol", "graphql-transport-ws".parse().expect("a header"));
    let (mut socket, _) = tokio_tungstenite::connect_async(request).await.expect("connect");
    let init = json!({"type": "connection_init", "payload": {"authorization": format!("Bearer {token}")}});
    socket.send(Message::text(init.to_string())).await.expect("send");
    assert!(matches!(socket.next().await, Some(Ok(Message::Text(text))) if text.contains("connection_ack")));
    socket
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
    let mut socket = socket_of(&shop, &stolen).await;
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

    // One that has no login for that database serves shoppers, but no admin, until users is back. It has no USERS_URL.
    let (users, elsewhere) = (shop.url("users"), shop.analytics_url().to_owned());
    restart(&mut shop, "orders", &[("USERS_DATABASE_URL", &elsewhere)]).await;
    assert_eq!(status(&shop, "orders", &eve).await, 503);
    let doctor = shop.command(&["doctor"]).output().expect("run prost");
    let findings = String::from_utf8_lossy(&doctor.stdout);
    assert!(findings.contains("bad   USERS_URL: not set") && findings.contains("good  CART_URL"), "{findings}");
    let shopper = shop.client().with_token(ada);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    shop.start("users");
    is_ready("users", &users).await;
    assert_eq!(status(&shop, "users", &stolen).await, 401);
    is_refused_by(&shop, &["orders"], &eve).await;
    assert_eq!(status(&shop, "orders", &bob).await, 200);
}

#[tokio::test]
async fn a_revoked_api_key_and_its_token_stop_working_everywhere_within_five_seconds() {
    let shop = Shop::in_processes(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);
    let create = "mutation { createApiKey(input: {name: \"Warehouse\", permissions: [ORDERS_WRITE, REPORTS_READ, SYSTEM_READ]}) {
        apiKey { id } secret } }";
    let created = admin.graphql(create, json!({})).await["createApiKey"].clone();
    let (id, key) = (created["apiKey"]["id"].as_str().expect("an id"), created["secret"].as_str().expect("a secret"));

    // The gateway takes the key itself, and the audit log names it.
    let product = admin.create_product("Oolong", "4.20", 5).await;
    let shopper = shop.client().signed_in(Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    let warehouse = shop.client().with_token(key);
    let ship = "mutation($id: ID!) { shipOrder(input: {id: $id}) { order { status } } }";
    assert_eq!(warehouse.graphql(ship, json!({"id": order})).await["shipOrder"]["order"]["status"], "SHIPPED");
    let entries = "query($id: ID!) { operatorActs(about: $id) { actor apiKey { name } } }";
    let entries = admin.graphql(entries, json!({"id": order})).await;
    assert_eq!(entries["operatorActs"][0], json!({"actor": format!("key:{id}"), "apiKey": {"name": "Warehouse"}}));
    assert_eq!(warehouse.book_file("orders.csv?from=2026-01-01&to=2026-01-31").await.status(), 200);

    // The services take only its token.
    let raw = http().get(format!("{}/admin/audit", shop.url("orders"))).bearer_auth(key).send().await;
    assert!(raw.expect("a response").text().await.expect("a body").contains("POST /api-keys/token"));
    let exchanged = http().post(format!("{}/api-keys/token", shop.url("users"))).bearer_auth(key).send().await;
    let exchanged: Value = exchanged.expect("a response").json().await.expect("JSON");
    let token = exchanged["token"].as_str().unwrap_or_else(|| panic!("{exchanged}"));
    for service in SERVICES {
        assert_eq!(status(&shop, service, token).await, 200, "{service}");
    }

    let mut socket = socket_of(&shop, key).await;
    let revoke = "mutation($id: ID!) { revokeApiKey(input: {id: $id}) { userErrors { code } } }";
    assert_eq!(admin.graphql(revoke, json!({"id": id})).await["revokeApiKey"]["userErrors"], json!([]));
    let refusals = async {
        is_refused_by(&shop, &["gateway"], key).await;
        is_refused_by(&shop, &SERVICES, token).await;
        socket.next().await
    };
    let closed = tokio::time::timeout(Duration::from_secs(5), Box::pin(refusals)).await.expect("refusals in time");
    assert!(matches!(&closed, Some(Ok(Message::Close(Some(frame)))) if u16::from(frame.code) == 4403), "{closed:?}");
}
