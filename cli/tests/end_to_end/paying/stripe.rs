//! A shop whose payments go to Stripe.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, StripePeer};

use super::settling;
use crate::support::{Shop, client::http};
use crate::surface::Log;

const SOON: Duration = Duration::from_secs(60);
pub const KEY: &str = "sk_test_of_nobody";
const WEBHOOK_SECRET: &str = "whsec_of_the_tests";

/// Returns the amount at Stripe in cents: charges less refunds.
pub async fn held(stripe: &StripePeer) -> i64 {
    let mut sums = [0, 0];
    for (path, sum) in ["payment_intents", "refunds"].iter().zip(&mut sums) {
        let request = http().get(format!("{}/v1/{path}?limit=1000", stripe.url())).bearer_auth(KEY);
        let response: Value = request.send().await.expect("ask Stripe").json().await.expect("JSON");
        let done = response["data"].as_array().expect("a list").iter().filter(|object| object["status"] == "succeeded");
        *sum = done.map(|object| object["amount"].as_i64().expect("an amount")).sum();
    }
    sums[0] - sums[1]
}

#[tokio::test]
async fn an_order_is_paid_and_refunded_through_stripe() {
    let (stripe, (log, file)) = (StripePeer::start().await, Log::new());
    let mut mail = MailServer::start().await;
    let settings = [
        ("SMTP_URL", mail.url()),
        ("MAIL_FROM", "Teahouse <orders@shop.test>"),
        ("SHOP_URL", "https://shop.test"),
        ("STRIPE_SECRET_KEY", KEY),
        ("STRIPE_WEBHOOK_SECRET", WEBHOOK_SECRET),
        ("STRIPE_API_BASE", stripe.url()),
        ("RUST_LOG", "trace"),
    ];
    let shop = Shop::with_settings(&settings, Some(file)).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Ethiopia Guji", "12.50", 10).await;
    let register = "mutation { registerUser(input: {email: \"ada@reader.test\", username: \"ada\",
        password: \"a long enough password\"}) { token } }";
    let token = shop.client().graphql(register, json!({})).await["registerUser"]["token"].clone();
    let shopper = shop.client().with_token(token.as_str().expect("a token"));
    let cart = shopper.cart_with(&product, 2).await;

    // An error of the shop's account is logged for the operator, and the email does not blame the card.
    let fault = http()
        .post(format!("{}/_config/faults", stripe.url()))
        .bearer_auth(KEY)
        .header("Content-Type", "application/x-www-form-urlencoded")
        .body("path=/confirm&how=reject&code=testmode_charges_only");
    assert!(fault.send().await.expect("ask Stripe").status().is_success());
    let refused = shopper.checkout(&cart, "pm_card_visa").await;
    assert_eq!(shopper.order_in(&refused, &["COMPENSATED"], SOON).await["failureCode"], "PAYMENT_UNAVAILABLE");
    // The other email verifies the shopper's address.
    let text = mail.next_email().await.text + &mail.next_email().await.text;
    assert!(text.contains("The problem is on our side") && !text.contains("different card"), "{text}");

    let declined = shopper.checkout(&cart, "pm_card_chargeDeclined").await;
    assert_eq!(shopper.order_in(&declined, &["COMPENSATED"], SOON).await["failureCode"], "PAYMENT_DECLINED");

    // A discount lowers the total to 0.25, which is below Stripe's minimum.
    let admin = shop.client().signed_in(Role::Admin);
    let code = admin.create_code("98", 1).await;
    let small = shopper.checkout(&shopper.cart_with_code(&product, &code).await, "pm_card_visa").await;
    let small = shopper.order_in(&small, &["COMPENSATED"], SOON).await;
    assert_eq!(small["failureCode"], "AMOUNT_TOO_SMALL");
    assert!(small["failureReason"].as_str().is_some_and(|reason| reason.contains("minimum")), "{small}");
    admin.wait_for_uses(&code, 0).await;
    assert_eq!(held(&stripe).await, 0);

    let order = shopper.checkout(&cart, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    assert_eq!(held(&stripe).await, 2500);
    // A part is refunded in Stripe's dashboard, and no webhook reports it.
    let intents = http().get(format!("{}/v1/payment_intents", stripe.url())).bearer_auth(KEY);
    let intents: Value = intents.send().await.expect("ask Stripe").json().await.expect("JSON");
    let intent = intents["data"].as_array().expect("a list").iter().find(|intent| intent["status"] == "succeeded");
    let refund = json!({"payment_intent": intent.expect("a paid intent")["id"], "amount": 500});
    let refund = http().post(format!("{}/v1/refunds", stripe.url())).bearer_auth(KEY).json(&refund);
    assert!(refund.send().await.expect("ask Stripe").status().is_success());
    let cancel = "mutation($input: CancelOrderInput!) { cancelOrder(input: $input) { userErrors { code } } }";
    let response = shopper.graphql(cancel, json!({"input": {"id": order}})).await;
    assert_eq!(response["cancelOrder"]["userErrors"], json!([]));
    shopper.order_in(&order, &["CANCELLED"], SOON).await;
    assert_eq!(held(&stripe).await, 0);
    let query = "query($id: ID!) { order(id: $id) { payments { status flags } } }";
    let payments = json!([{"status": "REFUNDED", "flags": ["REFUNDED_AT_PROVIDER"]}]);
    assert_eq!(shopper.graphql(query, json!({"id": order})).await["order"]["payments"], payments);

    admin.turn_invoices_on().await;
    let sticker = admin.create_product("Sticker", "0.30", 10).await;
    let order = settling::a_gift_card_leaves_the_minimum_charge(&admin, &product).await;
    assert_eq!(held(&stripe).await, 50);
    settling::a_small_balance_is_waived(&admin, &order, &sticker).await;
    settling::a_trial_order_becomes_a_test(&admin, &product, &sticker).await;
    settling::a_real_gift_card_is_refused_with_a_test_key(&shop, &admin, &product).await;

    // Most shops expose only the gateway, so it forwards Stripe's webhooks.
    let forged =
        http().post(format!("{}/webhooks/stripe", shop.url("gateway"))).header("Stripe-Signature", "t=1,v1=00");
    let response: Value = forged.body("{}").send().await.expect("a response").json().await.expect("JSON");
    assert_eq!((&response["error"], &response["code"]), (&"invalid_signature".into(), &400.into()));

    let findings: Value = serde_json::from_str(&shop.run(&["doctor", "--json"])).expect("JSON");
    let payments = findings.as_array().expect("a list").iter().find(|finding| finding["what"] == "payments");
    assert!(payments.is_some_and(|finding| finding["verdict"] == "good"), "{findings}");
    let unreachable =
        shop.command(&["doctor"]).env("STRIPE_API_BASE", "http://127.0.0.1:1").output().expect("run prost");
    let printed = String::from_utf8_lossy(&unreachable.stdout);
    assert!(!unreachable.status.success() && printed.contains("STRIPE_SECRET_KEY"), "{printed}");

    let log = log.read();
    assert!(log.contains("payments go to Stripe in test mode"), "{log}");
    let is_alert = |line: &str| line.contains(" ERROR ") && line.contains("testmode_charges_only");
    assert!(log.lines().any(is_alert), "no ERROR names the cause of PAYMENT_UNAVAILABLE");
    assert!(!log.contains(&KEY[8..]) && !log.contains(WEBHOOK_SECRET), "the log contains a Stripe secret");
}
