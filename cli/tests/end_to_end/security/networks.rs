//! The limits per network on guests and declined payments, with each service in its own process.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use crate::support::{Shop, Transport, client};

const SOON: Duration = Duration::from_secs(30);
const NEW_GUEST: &str = r#"mutation { continueAsGuest(input: {email: "ada@example.com"}) { token } }"#;

fn assert_refused(result: Result<Value, String>, code: &str) {
    let errors: Value = serde_json::from_str(&result.expect_err("a refusal")).expect("GraphQL errors");
    assert_eq!(errors[0]["extensions"]["code"], code);
    assert!(errors[0]["extensions"]["retryAfter"].as_u64() > Some(3000), "{errors}");
    assert!(errors[0]["message"].as_str().is_some_and(|text| text.ends_with(" minutes")), "{errors}");
}

#[tokio::test]
async fn guests_count_until_they_pay_and_declines_stop_further_payments() {
    let limits =
        [("GUESTS_PER_NETWORK", "2"), ("ORDERS_DECLINES_PER_NETWORK", "1"), ("ORDERS_DECLINES_WINDOW_S", "3600")];
    let shop = Shop::in_processes_with(Transport::Postgres, &limits).await;
    let visitor = shop.client();
    let product = visitor.signed_in(Role::Admin).create_product("Assam", "6.10", 5).await;
    let unpaid = visitor.as_guest("grace@example.com").await;
    let failed = unpaid.checkout(&unpaid.cart_with(&product, 6).await, "pm_card_visa").await;
    unpaid.order_in(&failed, &["COMPENSATED"], SOON).await;
    let guest = visitor.as_guest("ada@example.com").await;
    assert_refused(visitor.try_graphql(NEW_GUEST, json!({})).await, "TOO_MANY_GUESTS");
    let direct = client::http().post(format!("{}/guests", shop.url("users")));
    let refused = direct.json(&json!({"email": "ada@example.com"})).send().await.expect("a response");
    assert!(refused.status() == 429 && refused.headers().contains_key("retry-after"), "{refused:?}");

    let paid = guest.checkout(&guest.cart_with(&product, 1).await, "pm_card_visa").await;
    guest.order_in(&paid, &["CONFIRMED"], SOON).await;
    eventually(SOON, || visitor.try_graphql(NEW_GUEST, json!({}))).await;
    assert_refused(visitor.try_graphql(NEW_GUEST, json!({})).await, "TOO_MANY_GUESTS");

    let cart = guest.cart_with(&product, 1).await;
    let decline = || guest.try_checkout(&cart, "pm_card_chargeDeclined", Some("first attempt"));
    let accepted = decline().await.expect("an order");
    guest.order_in(accepted["order"]["id"].as_str().expect("an id"), &["COMPENSATED"], SOON).await;
    assert_refused(guest.try_checkout(&cart, "pm_card_visa", None).await, "TOO_MANY_DECLINED_PAYMENTS");
    assert_eq!(decline().await, Ok(accepted), "a retry gets its stored response");
}
