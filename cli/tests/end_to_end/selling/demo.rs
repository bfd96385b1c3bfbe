//! Demo mode (demo logins and poison messages) and browser sessions.

use std::time::Duration;

use reqwest::header::{COOKIE, SET_COOKIE};
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use crate::support::{Shop, Transport, client, oracle};

const SOON: Duration = Duration::from_secs(30);
const DEMO: &str = "{ demo { logins { email password role } } }";

#[tokio::test]
async fn a_poison_message_is_dead_lettered_in_the_reported_queues() {
    let shop = Shop::with_settings(&[("DEMO", "true")], None).await;
    let admin = shop.client().signed_in(Role::Admin);
    let logins = shop.client().graphql(DEMO, json!({})).await;
    assert_eq!(logins["demo"]["logins"][1]["role"], "ADMIN", "{logins}");
    let send = "mutation { sendPoisonMessage(input: {}) { queues eventId userErrors { code } } }";
    let sent = admin.graphql(send, json!({})).await["sendPoisonMessage"].clone();
    let mut queues: Vec<&str> = sent["queues"].as_array().expect("queues").iter().filter_map(Value::as_str).collect();
    queues.sort_unstable();
    assert_eq!(queues, ["analytics.orders.events.queue", "products.orders.events.queue"], "{sent}");
    eventually(SOON, || async {
        let mut dead: Vec<String> = oracle::dead_letters(&shop).await?.into_keys().collect();
        dead.sort_unstable();
        if dead == queues { Ok(()) } else { Err(format!("{dead:?}")) }
    })
    .await;
    let find = "query($about: String) { deadLetters(about: $about) { total items { queue } } }";
    let found = admin.graphql(find, json!({"about": sent["eventId"]})).await;
    assert_eq!(found["deadLetters"]["items"].as_array().map(Vec::len), Some(2), "{found}");
    oracle::holds(&shop, 2, SOON).await;
}

/// Posts as a browser with this cookie. Returns the response's data and the cookie that it sets.
async fn browse(shop: &Shop, cookie: Option<&str>, query: &str) -> (Value, Option<String>) {
    let url = shop.url("gateway");
    let mut request =
        client::http().post(format!("{url}/graphql")).header("origin", &url).json(&json!({"query": query}));
    if let Some(cookie) = cookie {
        request = request.header(COOKIE, cookie);
    }
    let response = request.send().await.expect("a response");
    let set = response.headers().get(SET_COOKIE).map(|cookie| cookie.to_str().expect("ASCII").to_owned());
    let body: Value = response.json().await.expect("JSON");
    assert_eq!(body.get("errors"), None, "{body}");
    (body["data"].clone(), set.and_then(|cookie| cookie.split_once(';').map(|(pair, _)| pair.to_owned())))
}

#[tokio::test]
async fn a_browser_stays_logged_in_over_reloads_and_tabs_until_it_logs_out() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    assert_eq!(shop.client().graphql(DEMO, json!({})).await["demo"], Value::Null, "this is no demo shop");
    let register = "mutation { registerUser(input: {email: \"ada@example.com\", username: \"ada\",
        password: \"correct horse\"}) { user { id } token userErrors { code } } }";
    let refresh = "mutation { refreshSession { user { email } token } }";
    let (_, first) = browse(&shop, None, register).await;
    let first = first.expect("a registration begins a session");
    let (one, other) = tokio::join!(browse(&shop, Some(&first), refresh), browse(&shop, Some(&first), refresh));
    assert_eq!(one.0["refreshSession"]["user"]["email"], "ada@example.com");
    assert_eq!(other.0["refreshSession"]["user"]["email"], "ada@example.com", "two tabs at once");
    assert_eq!(one.1, other.1, "and one session");
    let second = one.1.expect("the next token");
    let token = one.0["refreshSession"]["token"].as_str().expect("a bearer token").to_owned();
    let me = shop.client().with_token(&token).graphql("{ me { username } }", json!({})).await;
    assert_eq!(me["me"]["username"], "ada");

    let (_, ended) = browse(&shop, Some(&second), "mutation { logout { done } }").await;
    assert_eq!(ended.as_deref(), Some("prost_refresh="));
    for cookie in [&first, &second] {
        assert_eq!(browse(&shop, Some(cookie), refresh).await.0["refreshSession"]["token"], Value::Null);
    }
}

#[tokio::test]
async fn a_live_shop_stays_without_demo_logins_until_an_own_admin_removes_the_demo() {
    let mut shop = Shop::with_settings(&[("DEMO", "true")], None).await;
    shop.run(&["seed"]);
    let login = "mutation { loginUser(input: {email: \"admin@prost.example\", password: \"admin-password\"}) {
        token userErrors { code } } }";
    let session = shop.client().graphql(login, json!({})).await;
    let demo = shop.client().with_token(session["loginUser"]["token"].as_str().expect("a token"));
    let remove = "mutation { removeDemoData { deletedVariants userErrors { code } } }";
    assert_eq!(demo.graphql(remove, json!({})).await["removeDemoData"]["userErrors"][0]["code"], "OWN_ADMIN_REQUIRED");
    let discount = |code: &str, name: &str, target: &str, percent: &str| json!({"code": code, "name": name, "target": target, "percent": percent});
    demo.mutate("CreateDiscount", "discount { id }", discount("WELCOME10", "Welcome discount", "ORDER", "10")).await;
    demo.mutate("CreateDiscount", "discount { id }", discount("FIRST3", "Early bird", "ORDER", "3")).await;
    let tasting = json!({"sku": "DEMOSAMPLETASTING", "name": "Tasting", "stockQuantity": 1,
        "price": {"amount": "25.00", "currencyCode": "EUR"}});
    let tasting = demo.mutate("CreateProduct", "product { id }", tasting).await;
    let buyer = shop.client().as_guest("ben@example.com").await;
    let cart = buyer.cart_with(tasting["product"]["id"].as_str().expect("an id"), 1).await;
    let sample = buyer.checkout(&cart, "pm_card_visa").await;
    buyer.order_in(&sample, &["CONFIRMED"], SOON).await;
    demo.mutate("TagOrders", "__typename", json!({"orderIds": [sample], "add": ["demo-sample"]})).await;
    let hook = format!("{}/hook", shop.url("gateway"));
    demo.mutate("CreateWebhook", "__typename", json!({"url": hook, "events": ["product.deleted"], "enabled": false}))
        .await;
    let owner = shop.client().signed_in(Role::Admin);
    owner.mutate("UpdateShop", "__typename", json!({"notificationEmails": ["ada@example.com"]})).await;
    let warnings = owner.graphql("{ setup { warnings { items } } }", json!({})).await.to_string();
    assert!(warnings.contains(&hook) && !warnings.contains('@'), "{warnings}");
    let live = demo.graphql("mutation { updateShop(input: {live: true}) { shop { live } warnings } }", json!({})).await;
    assert_eq!(live["updateShop"]["shop"]["live"], true);
    assert!(live["updateShop"]["warnings"].to_string().contains("prost users setup-link"), "{live}");
    assert!(live["updateShop"]["warnings"].to_string().contains(&hook), "{live}");
    eventually(SOON, || async {
        match demo.try_graphql("{ setup { hasDemoData } }", json!({})).await {
            Ok(data) => Err(format!("the demo admin still reads {data}")),
            Err(_) => Ok(()),
        }
    })
    .await;

    shop.end("all", nix::sys::signal::Signal::SIGKILL);
    assert!(shop.run(&["seed"]).contains("Nothing was loaded"));
    shop.start("all");
    shop.ready().await;
    assert_eq!(shop.client().graphql(DEMO, json!({})).await["demo"], Value::Null);
    assert_eq!(shop.client().graphql(login, json!({})).await["loginUser"]["token"], Value::Null);

    let printed = shop.run(&["users", "setup-link"]);
    let token = printed.split_once("#token=").expect("a link").1.trim();
    let create = "mutation($token: String) { createFirstAdmin(input: {token: $token, email: \"ada@example.com\",
        username: \"ada\", password: \"correct horse\"}) { token } }";
    let created = shop.client().graphql(create, json!({"token": token})).await;
    let own = shop.client().with_token(created["createFirstAdmin"]["token"].as_str().expect("a token"));
    own.mutate("CreateDiscount", "discount { id }", discount("SHIPFREE", "Free shipping", "SHIPPING", "100")).await;
    assert!(own.graphql(remove, json!({})).await["removeDemoData"]["deletedVariants"].as_u64() > Some(100));
    let left = "{ setup { hasDemoData } products { totalCount } }";
    let expected = json!({"setup": {"hasDemoData": false}, "products": {"totalCount": 0}});
    assert_eq!(own.graphql(left, json!({})).await, expected);
    let orders = "{ all: orders(view: ALL) { edges { cursor } }
        cancelled: orders(view: CANCELLED, tag: \"demo-sample\") { edges { node { id } } } }";
    let expected = json!({"all": {"edges": []}, "cancelled": {"edges": [{"node": {"id": sample}}]}});
    assert_eq!(own.graphql(orders, json!({})).await, expected, "the sample orders go with the demo");
    let status = |code: &str, status: &str| json!({"node": {"code": code, "status": status}});
    assert_eq!(
        own.graphql("{ discounts { edges { node { code status } } } }", json!({})).await["discounts"]["edges"],
        json!([status("SHIPFREE", "ACTIVE"), status("FIRST3", "ACTIVE"), status("WELCOME10", "DISABLED")])
    );
}
