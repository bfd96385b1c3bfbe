use std::time::Duration;

use domain::{Currency, Money, PaymentId};
use payments::{Charge, ChargeOutcome, PaymentProvider, Stripe};
use testkit::eventually;
use uuid::{NoContext, Timestamp, Uuid};

use super::{StripeShop, config, post};
use crate::payments::support::{Order, SOON, euro};

fn charge(order: &Order) -> Charge {
    Charge { key: PaymentId::new(), order_id: order.id, amount: order.amount, method: order.method.clone() }
}

/// Retries until the outcome is known, as the worker does.
async fn charge_until_known(stripe: &Stripe, charge: &Charge) -> ChargeOutcome {
    eventually(SOON, || async { stripe.charge(charge).await.map_err(|unanswered| unanswered.to_string()) }).await
}

#[tokio::test]
async fn a_valid_card_is_charged_once_at_stripe_and_the_result_is_published() {
    let stripe = StripeShop::open().await;
    let order = stripe.paid("12.99").await;
    stripe.shop.wait_until_idle().await;
    let intents = stripe.intents(&order).await;
    let shown = stripe.shop.shown(&order).await;
    assert_eq!(intents.len(), 1, "the duplicate changed nothing");
    assert_eq!((&intents[0]["amount"], &intents[0]["currency"]), (&1299.into(), &"eur".into()));
    assert_eq!(intents[0]["metadata"]["payment_id"], shown.id.to_string());
    assert_eq!((shown.provider.as_str(), shown.captured), ("stripe", euro("12.99")));
    assert_eq!(stripe.net(&order).await, 1299);
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_stripe_decline_fails_with_a_message_and_can_never_be_charged_later() {
    let stripe = StripeShop::open().await;
    for (method, code) in [
        ("pm_card_chargeDeclined", "PAYMENT_DECLINED"),
        ("pm_card_authenticationRequired", "AUTHENTICATION_REQUIRED"),
        ("pm_card_of_mars", "INVALID_PAYMENT_METHOD"),
    ] {
        let order = Order::new(method, "5.00");
        stripe.shop.request(&order).await;
        let published = stripe.shop.wait_for_event(&order, "PaymentFailed", 1).await;
        assert_eq!(published["code"], code);
        assert!(published["reason"].as_str().unwrap().ends_with('.'));
        let intents = stripe.intents(&order).await;
        assert_eq!(intents.iter().map(|intent| intent["status"].as_str()).collect::<Vec<_>>(), [Some("canceled")]);
    }
    let shillings: Currency = "UGX".parse().unwrap();
    let order = Order { amount: Money::parse("5000", shillings).unwrap(), ..Order::new("pm_card_visa", "1.00") };
    stripe.shop.request(&order).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentFailed", 1).await["code"], "AMOUNT_NOT_PAYABLE");
    assert!(stripe.intents(&order).await.is_empty());
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_configuration_error_fails_the_payment_without_blaming_the_card() {
    let stripe = StripeShop::open().await;
    for (path, code) in [("POST /v1/payment_intents", "testmode_charges_only"), ("/confirm", "livemode_mismatch")] {
        post(&stripe.peer, "/_config/faults", &[("path", path), ("how", "reject"), ("code", code)]).await;
        let order = Order::new("pm_card_visa", "5.00");
        stripe.shop.request(&order).await;
        let published = stripe.shop.wait_for_event(&order, "PaymentFailed", 1).await;
        assert_eq!(published["code"], "PAYMENT_UNAVAILABLE");
        assert!(!published["reason"].as_str().unwrap().contains("card"), "{published}");
        assert!(stripe.intents(&order).await.iter().all(|intent| intent["status"] == "canceled"));
    }
    stripe.shop.close().await;
}

#[tokio::test]
async fn any_lost_stripe_response_results_in_one_charge() {
    let stripe = StripeShop::open().await;
    for path in ["POST /v1/payment_intents", "/confirm"] {
        // Each fault may or may not execute the request and respond. Stripe stores a fault under its idempotency key.
        for (how, times) in [("lose", 1), ("fail", 1), ("refuse", 2), ("late", 1)] {
            stripe.inject_fault(path, how, times).await;
            let order = stripe.paid("7.50").await;
            post(&stripe.peer, "/_config/complete", &[]).await;
            let intents = stripe.intents(&order).await;
            let succeeded = intents.iter().filter(|intent| intent["status"] == "succeeded").count();
            assert_eq!((succeeded, stripe.net(&order).await), (1, 750), "{how} {path}: {intents:?}");
        }
    }
    stripe.inject_fault("/cancel", "lose", 1).await;
    let order = Order::new("pm_card_chargeDeclined", "7.50");
    stripe.shop.request(&order).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentFailed", 1).await["code"], "PAYMENT_DECLINED");
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_payment_lost_by_the_database_reuses_its_intent() {
    let stripe = StripeShop::open().await;
    let order = stripe.paid("12.99").await;
    let forget = "DELETE FROM payments.payments; DELETE FROM payments.stripe_intents";
    stripe.shop.owner.batch_execute(forget).await.unwrap();
    stripe.shop.request(&order).await;
    stripe.shop.wait_for_event(&order, "PaymentProcessed", 2).await;
    assert_eq!((stripe.intents(&order).await.len(), stripe.net(&order).await), (1, 1299));
    stripe.shop.close().await;
}

#[tokio::test]
async fn concurrent_charge_calls_capture_once() {
    let stripe = StripeShop::open().await;
    let provider = Stripe::new(&config(&stripe.peer), stripe.shop.database.clone()).unwrap();
    for keys in ["kept", "forgotten"] {
        if keys == "forgotten" {
            post(&stripe.peer, "/_config/forget", &[]).await;
        }
        let order = Order::new("pm_card_visa", "3.00");
        let charge = charge(&order);
        let results = futures_util::future::join_all((0..20).map(|_| charge_until_known(&provider, &charge))).await;
        assert!(results.iter().all(|response| *response == results[0]), "{keys}: {results:?}");
        assert!(matches!(results[0], ChargeOutcome::Captured { .. }));
        assert_eq!(stripe.net(&order).await, 300, "{keys}");
        assert_eq!(stripe.intents(&order).await.len() > 1, keys == "forgotten", "only one of them is ever paid");
    }
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_voided_payment_is_never_charged_by_a_late_call() {
    let stripe = StripeShop::open().await;
    let provider = Stripe::new(&config(&stripe.peer), stripe.shop.database.clone()).unwrap();
    let unbegun = Order::new("pm_card_visa", "3.00");
    let wanted = charge(&unbegun);
    assert_eq!(provider.void(&wanted).await, Ok(ChargeOutcome::Voided));
    assert_eq!(provider.charge(&wanted).await, Ok(ChargeOutcome::Voided));
    assert!(stripe.intents(&unbegun).await.is_empty());

    let begun = Order::new("pm_card_visa", "3.00");
    let wanted = charge(&begun);
    stripe.inject_fault("/confirm", "refuse", 1).await;
    assert!(provider.charge(&wanted).await.is_err());
    assert_eq!(provider.void(&wanted).await, Ok(ChargeOutcome::Voided));
    assert_eq!(provider.charge(&wanted).await, Ok(ChargeOutcome::Voided));
    assert_eq!(stripe.intents(&begun).await[0]["status"], "canceled");

    let charged = Order::new("pm_card_visa", "3.00");
    let wanted = charge(&charged);
    stripe.inject_fault("/confirm", "lose", 1).await;
    assert!(provider.charge(&wanted).await.is_err());
    let outcome = provider.void(&wanted).await;
    assert!(matches!(outcome, Ok(ChargeOutcome::Captured { .. })), "the payment was captured: {outcome:?}");
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_payment_older_than_stripes_idempotency_window_is_not_started() {
    let stripe = StripeShop::open().await;
    let provider = Stripe::new(&config(&stripe.peer), stripe.shop.database.clone()).unwrap();
    let order = Order::new("pm_card_visa", "3.00");
    let yesterday = std::time::UNIX_EPOCH.elapsed().unwrap() - Duration::from_secs(24 * 3600);
    let key = PaymentId(Uuid::new_v7(Timestamp::from_unix(NoContext, yesterday.as_secs(), 0)));
    let wanted = Charge { key, ..charge(&order) };
    assert_eq!(provider.charge(&wanted).await, Ok(ChargeOutcome::Voided), "Stripe no longer has its idempotency key");
    assert!(stripe.intents(&order).await.is_empty());
    stripe.shop.close().await;
}
