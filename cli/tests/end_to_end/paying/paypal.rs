//! A shop that offers PayPal, without Stripe.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::{PayPalPeer, eventually};

use crate::support::{Shop, client::http};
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

    assert!(shop.run(&["doctor"]).contains("PayPal is reachable, in sandbox mode"));
    let refused = shop.command(&["doctor"]).env("PAYPAL_CLIENT_SECRET", "another").output().expect("run prost");
    assert!(!refused.status.success() && String::from_utf8_lossy(&refused.stdout).contains("PAYPAL_CLIENT_SECRET"));
    assert!(!log.read().contains(shop.setting("PAYPAL_CLIENT_SECRET")), "the log contains PayPal's secret");
}
