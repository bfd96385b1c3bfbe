//! The fake Stripe and the built-in test provider refuse what Stripe refuses.

use domain::{OrderId, PaymentId, RefundId};
use payments::{Charge, Reversal, ReversalOutcome};
use serde_json::Value;
use testkit::{StripePeer, TestDatabase};

use super::{post, reqwest_client};
use crate::payments::support::{euro, migrations, test_provider};

/// Returns the code, or else the parameter or type, of the 400 that the request must get.
async fn refusal(peer: &StripePeer, path: &str, key: &str, form: &[(&str, &str)]) -> String {
    let request = reqwest_client().post(format!("{}{path}", peer.url())).bearer_auth("sk_test_of_the_tests");
    let response = request.header("Idempotency-Key", key).form(form).send().await.unwrap();
    assert_eq!(response.status().as_u16(), 400, "{form:?}");
    let body: Value = response.json().await.unwrap();
    ["code", "param", "type"].iter().find_map(|name| body["error"][name].as_str()).unwrap().to_owned()
}

#[tokio::test]
async fn the_fake_stripe_refuses_what_stripe_refuses() {
    let peer = StripePeer::start().await;
    for (amount, expected) in [("49", "amount_too_small"), ("100000000", "amount_too_large")] {
        let form = [("amount", amount), ("currency", "eur")];
        assert_eq!(refusal(&peer, "/v1/payment_intents", amount, &form).await, expected);
    }
    let intent = post(&peer, "/v1/payment_intents", &[("amount", "1000"), ("currency", "eur")]).await;
    let intent: Value = serde_json::from_slice(&intent).unwrap();
    let intent = ("payment_intent", intent["id"].as_str().unwrap());
    let refund =
        async |key: &str, amount: &str| refusal(&peer, "/v1/refunds", key, &[intent, ("amount", amount)]).await;

    assert_eq!(refund("unpaid", "100").await, "payment_intent");
    post(&peer, &format!("/v1/payment_intents/{}/confirm", intent.1), &[("payment_method", "pm_card_visa")]).await;
    assert_eq!(refund("too much", "10000").await, "amount");
    assert_eq!(refund("too much", "100").await, "idempotency_error");
    post(&peer, "/_config/disputes", &[intent, ("status", "needs_response")]).await;
    assert_eq!(refund("disputed", "100").await, "charge_disputed");
    post(&peer, "/_config/disputes", &[intent, ("status", "won")]).await;
    post(&peer, "/v1/refunds", &[intent, ("amount", "400")]).await;
    assert_eq!(refund("more than the rest", "601").await, "amount");
    post(&peer, "/v1/refunds", &[intent]).await;
    assert_eq!(refund("again", "1").await, "charge_already_refunded");
}

#[tokio::test]
async fn the_test_provider_refuses_excess_refunds_and_reused_keys() {
    let test = TestDatabase::new(&migrations()).await;
    let provider = test_provider(&test.database("payments", "payments"));
    let method = "pm_card_visa".to_owned();
    let charge = Charge { key: PaymentId::new(), order_id: OrderId::new(), amount: euro("10.00"), method };
    let key = RefundId::new();
    let is_refunded = async |amount: &str| {
        let outcome = provider.refund(&Reversal { key, charge: charge.key, amount: euro(amount), resends: 0 }).await;
        matches!(outcome.unwrap(), ReversalOutcome::Reversed { .. })
    };
    assert!(!is_refunded("1.00").await, "not charged yet");
    provider.charge(&charge).await.unwrap();
    assert!(provider.charge(&Charge { amount: euro("11.00"), ..charge.clone() }).await.is_err());
    for (amount, expected) in [("100.00", false), ("1.00", true), ("2.00", false), ("1.00", true)] {
        assert_eq!(is_refunded(amount).await, expected, "{amount}");
    }
}
