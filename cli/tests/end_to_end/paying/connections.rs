//! Connections that an admin saves in the console.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::{MailServer, StripePeer, eventually};

use crate::support::shop::Transport;
use crate::support::{Client, Shop};
use crate::surface::Log;

const SOON: Duration = Duration::from_secs(60);
const PASSWORD: &str = "a long enough password";
const KEY: &str = "sk_test_typed_in_the_console";

async fn admin(shop: &Shop, name: &str, password: &str) -> Client {
    let input = json!({"email": format!("{name}@example.com"), "username": name, "password": password});
    let register = "mutation($input: RegisterUserInput!) { registerUser(input: $input) { token } }";
    shop.client().graphql(register, json!({"input": input})).await;
    let promote = "UPDATE users.users SET role = 'admin' WHERE username = $1";
    shop.database.owner().await.execute(promote, &[&name]).await.expect("promote the account");
    let login = "mutation($input: LoginUserInput!) { loginUser(input: $input) { token } }";
    let session = shop.client().graphql(login, json!({"input": {"email": input["email"], "password": password}})).await;
    shop.client().with_token(session["loginUser"]["token"].as_str().expect("a token"))
}

/// Sends a mutation, and returns the code of its error, or else the connection's source.
async fn change(client: &Client, name: &str, password: &str, mut input: Value) -> Value {
    input["password"] = json!(password);
    input["idempotencyKey"] = json!(uuid::Uuid::new_v4());
    let kind = name[..1].to_uppercase() + &name[1..];
    let query = format!(
        "mutation($in: {kind}Input!) {{ {name}(input: $in) {{ connection {{ source }} userErrors {{ code }} }} }}"
    );
    let data = client.graphql(&query, json!({"in": input})).await;
    data[name].pointer("/userErrors/0/code").unwrap_or(&data[name]["connection"]["source"]).clone()
}

fn stripe_form() -> Value {
    json!({"secretKey": KEY, "shopUrl": "https://shop.example.com"})
}

fn mail_form(server: &MailServer) -> Value {
    let port: u16 = server.url().rsplit(':').next().and_then(|port| port.parse().ok()).expect("a port");
    json!({"host": "127.0.0.1", "port": port, "security": "NONE", "sender": "orders@example.com",
        "shopUrl": "https://shop.example.com"})
}

#[tokio::test]
async fn separate_services_use_saved_connections_without_a_restart() {
    let (stripe, mut mail) = tokio::join!(StripePeer::start(), MailServer::start());
    let settings = [("CONSOLE_CONNECTIONS", "local"), ("STRIPE_API_BASE", stripe.url())];
    let shop = Shop::in_processes_with(Transport::Postgres, &settings).await;
    let ada = admin(&shop, "ada", PASSWORD).await;
    assert_eq!(change(&ada, "connectEmail", PASSWORD, mail_form(&mail)).await, "CONSOLE");
    assert_eq!(change(&ada, "connectStripe", PASSWORD, stripe_form()).await, "CONSOLE");

    assert_eq!(change(&ada, "connectBackups", PASSWORD, json!({})).await, "BACKUPS_UNSUPPORTED");

    let (product, owner) = (ada.create_product("Sencha", "12.50", 1000).await, shop.database.owner().await);
    // Orders learns of the mail server with its next poll.
    eventually(SOON, || async {
        let order = ada.checkout(&ada.cart_with(&product, 1).await, "pm_card_visa").await;
        ada.order_in(&order, &["CONFIRMED"], SOON).await;
        owner.query_one("SELECT FROM orders.mails LIMIT 1", &[]).await.map_err(|error| error.to_string())
    })
    .await;
    assert!(mail.next_email().await.text.contains("https://shop.example.com/orders/"));
    let provider = owner.query_one("SELECT DISTINCT provider FROM payments.payments", &[]).await.expect("one provider");
    assert_eq!(provider.get::<_, &str>(0), "stripe");
    let doctor = shop.run(&["doctor"]);
    assert!(doctor.contains("Stripe is reachable") && doctor.contains("the mail server is reachable"), "{doctor}");
    assert_eq!(change(&ada, "disconnect", PASSWORD, json!({"kind": "EMAIL"})).await, "NONE");
}

#[tokio::test]
async fn a_change_needs_a_private_password_and_leaves_no_value_behind() {
    let ((stripe, mail), (log, file)) = (tokio::join!(StripePeer::start(), MailServer::start()), Log::new());
    let settings = [
        ("CONSOLE_CONNECTIONS", "local"),
        ("STRIPE_API_BASE", stripe.url()),
        ("LOGIN_FAILURES", "2"),
        ("RUST_LOG", "trace"),
    ];
    let shop = Shop::with_settings(&settings, Some(file)).await;
    let (ada, demo) = (admin(&shop, "ada", PASSWORD).await, admin(&shop, "eve", "admin-password").await);
    assert_eq!(change(&demo, "connectStripe", "admin-password", stripe_form()).await, "OWN_ADMIN_REQUIRED");
    assert_eq!(change(&ada, "connectStripe", PASSWORD, stripe_form()).await, "CONSOLE");
    assert_eq!(change(&demo, "connectBackups", "admin-password", json!({})).await, "OWN_ADMIN_REQUIRED");
    let mut login = mail_form(&mail);
    (login["username"], login["smtpPassword"]) = (json!("shop"), json!(KEY));
    assert_eq!(change(&ada, "connectEmail", PASSWORD, login).await, "MAIL_CONNECTION_FAILED");

    assert_eq!(change(&ada, "connectEmail", "a guess", mail_form(&mail)).await, "VALIDATION_FAILED");
    assert_eq!(change(&ada, "disconnect", "a guess", json!({"kind": "STRIPE"})).await, "VALIDATION_FAILED");
    let blocked = "mutation($it: String!) { disconnect(input: {password: $it, kind: STRIPE}) { userErrors { code } } }";
    let blocked = format!("{:?}", ada.try_graphql(blocked, json!({"it": PASSWORD})).await);
    assert!(blocked.contains("too many"), "{blocked}");
    let state = ada.graphql("{ connections { stripe { disconnecting } email { source } } }", json!({})).await;
    assert_eq!(state["connections"], json!({"stripe": {"disconnecting": false}, "email": {"source": "NONE"}}));

    let dump = "SELECT schema_to_xml('payments', false, false, '')::text || schema_to_xml('users', false, false, '')";
    let stored: String = shop.database.owner().await.query_one(dump, &[]).await.expect("read all tables").get(0);
    assert!(stored.contains("connection.save") && !stored.contains(KEY) && !log.read().contains(KEY));
}
