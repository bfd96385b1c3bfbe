//! A shop that offers PayPal, without Stripe.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::{PayPalPeer, eventually};

use crate::support::{Client, Shop, client::http, oracle};
use crate::surface::Log;

const SOON: Duration = Duration::from_secs(60);

/// Calls a control route of the fake PayPal or Stripe at `url`.
pub async fn control(url: &str, name: &str, form: &[(&str, &str)]) -> Value {
    let response = http().post(format!("{url}/_config/{name}")).form(form).send().await;
    response.and_then(reqwest::Response::error_for_status).expect("ask the provider").json().await.expect("JSON")
}

#[tokio::test]
async fn an_order_is_paid_and_refunded_through_paypal() {
    let (paypal, (log, file)) = (PayPalPeer::start().await, Log::new());
    let shop = Shop::with_settings(&[&paypal.settings()[..], &[("RUST_LOG", "trace")]].concat(), Some(file)).await;
    control(paypal.url(), "settings", &[("webhook", &format!("{}/webhooks/paypal", shop.url("gateway")))]).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Ethiopia Guji", "12.50", 10).await;
    let shopper = shop.client().signed_in(Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 2).await, "paypal").await;
    let text_at = async |pointer: &str| {
        let data = shopper
            .graphql("query($id: ID!) { order(id: $id) { paymentUrl payments { flags } } }", json!({"id": order}))
            .await;
        data.pointer(pointer).and_then(Value::as_str).map(str::to_owned).ok_or_else(|| data.to_string())
    };
    let url = eventually(SOON, || text_at("/order/paymentUrl")).await;
    let id = ("id", url.rsplit('=').next().expect("an id"));
    control(paypal.url(), "approve", &[id, ("outcome", "pay")]).await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;

    assert_eq!(control(paypal.url(), "refund", &[id, ("amount", "5.00")]).await["net"], 2000);
    assert_eq!(eventually(SOON, || text_at("/order/payments/0/flags/0")).await, "REFUNDED_AT_PROVIDER");
    shopper
        .graphql("mutation($id: ID!) { cancelOrder(input: {id: $id}) { order { id } } }", json!({"id": order}))
        .await;
    shopper.order_in(&order, &["CANCELLED"], SOON).await;
    let books = control(paypal.url(), "books", &[]).await;
    assert!(books["net"] == 0 && books["delivered"][0].is_string(), "{books}");

    paypal_follows_the_delivery(&shop, &paypal, &product).await;
    an_erasure_removes_the_addresses_for_paypal(&shop).await;
    paypal_is_not_offered_in_lei(&shop, &product).await;

    assert!(shop.run(&["doctor"]).contains("PayPal is reachable, in sandbox mode"));
    let refused = shop.command(&["doctor"]).env("PAYPAL_CLIENT_SECRET", "another").output().expect("run prost");
    assert!(!refused.status.success() && String::from_utf8_lossy(&refused.stdout).contains("PAYPAL_CLIENT_SECRET"));
    assert!(!log.read().contains(shop.setting("PAYPAL_CLIENT_SECRET")), "the log contains PayPal's secret");
}

/// Runs a mutation that must succeed, and returns its payload.
async fn mutate(client: &Client, name: &str, input: &str, fields: &str) -> Value {
    let query = format!("mutation {{ it: {name}(input: {{{input}}}) {{ {fields} userErrors {{ message }} }} }}");
    let payload = client.graphql(&query, json!({})).await["it"].take();
    assert_eq!(payload["userErrors"], json!([]), "{name}");
    payload
}

async fn paypal_follows_the_delivery(shop: &Shop, paypal: &PayPalPeer, product: &str) {
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let order = shopper.checkout(&shopper.cart_with(product, 1).await, "paypal").await;
    let text_at = async |pointer: &str| {
        let query = "query($id: ID!) { order(id: $id) { paymentUrl payments { notices } } }";
        let data = admin.graphql(query, json!({"id": order})).await;
        data["order"].pointer(pointer).and_then(Value::as_str).map(str::to_owned).ok_or_else(|| data.to_string())
    };
    let page = async || eventually(SOON, || text_at("/paymentUrl")).await.rsplit('=').next().expect("an id").to_owned();
    let expect = async |id: &str, pointer: &str, expected: Value| {
        eventually(SOON, || async {
            let delivery = control(paypal.url(), "delivery", &[("id", id)]).await;
            if delivery.pointer(pointer) == Some(&expected) { Ok(()) } else { Err(delivery.to_string()) }
        })
        .await;
    };
    let checkout = page().await;
    expect(&checkout, "/preference", json!("SET_PROVIDED_ADDRESS")).await;
    control(paypal.url(), "approve", &[("id", &checkout), ("outcome", "pay")]).await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;

    let address = r#"fullName: "Eve", line1: "2 Elm St", city: "London", postalCode: "SW1Y 4JH", countryCode: "GB""#;
    mutate(&shopper, "correctOrderAddress", &format!("id: {order:?}, shippingAddress: {{{address}}}"), "").await;
    assert_eq!(eventually(SOON, || text_at("/payments/0/notices/0")).await, "ADDRESS_CHANGED");
    mutate(&admin, "editOrder", &format!("orderId: {order:?}, add: [{{productId: {product:?}, quantity: 1}}]"), "")
        .await;
    let balance = page().await;
    expect(&balance, "/name/full_name", json!("Eve")).await;

    let parcel = format!(r#"orderId: {order:?}, tracking: {{carrier: "UPS", number: "1Z1"}}"#);
    let parcel = mutate(&admin, "createFulfillment", &parcel, "fulfillment { id }").await;
    expect(&checkout, "/parcels", json!(["UPS 1Z1"])).await;
    control(paypal.url(), "approve", &[("id", &balance), ("outcome", "pay")]).await;
    expect(&balance, "/parcels", json!(["UPS 1Z1"])).await;
    let correction = format!(r#"id: {}, tracking: {{carrier: "UPS", number: "1Z2"}}"#, parcel["fulfillment"]["id"]);
    mutate(&admin, "updateFulfillmentTracking", &correction, "").await;
    expect(&checkout, "/parcels", json!(["UPS 1Z2"])).await;
}

async fn an_erasure_removes_the_addresses_for_paypal(shop: &Shop) {
    let owner = shop.database.owner().await;
    let until_none = async |rows: &str| {
        let count = format!("SELECT count(*) FROM {rows}");
        eventually(SOON, || async { (oracle::count(&owner, &count).await == 0).then_some(()).ok_or(count.clone()) })
            .await;
    };
    until_none("orders.delivery_reports").await;
    for buyer in owner.query("SELECT user_id::text FROM orders.orders", &[]).await.expect("list the buyers") {
        shop.run(&["erase", "orders", buyer.get(0), "--yes"]);
    }
    until_none("payments.payments WHERE ship_to IS NOT NULL").await;
    until_none("payments.paypal_orders WHERE address_stamp IS NOT NULL OR trackers <> '{}'").await;
    let archived = "SELECT count(*) FROM events_archive WHERE envelope::text LIKE '%Analytical Way%'";
    assert_eq!(oracle::count(&testkit::connect(shop.analytics_url()).await, archived).await, 0);
}

async fn paypal_is_not_offered_in_lei(shop: &Shop, product: &str) {
    let admin = shop.client().signed_in(Role::Admin);
    mutate(&admin, "createPriceList", r#"name: "Lei", currencyCode: "RON", exchangeRate: "5""#, "").await;
    let shopper = shop.client().signed_in(Role::User).with_header("Prost-Currency", "RON");
    let query = r#"{ lei: paymentOptions { paypal } forints: paymentOptions(currencyCode: "HUF") { paypal } }"#;
    assert_eq!(shopper.graphql(query, json!({})).await, json!({"lei": {"paypal": false}, "forints": {"paypal": true}}));
    let refused = shopper.try_checkout(&shopper.cart_with(product, 1).await, "paypal", None).await.expect("a response");
    assert_eq!(refused["userErrors"][0]["code"], "PAYMENT_METHOD_UNAVAILABLE", "{refused}");
}
