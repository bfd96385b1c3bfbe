//! Which payments are tests, and what becomes of them once the shop has a live key.

use std::sync::Arc;

use payments::{Providers, Stripe, StripeConfig, StripeMode};
use payments_client::PaymentStatus;
use testkit::StripePeer;

use super::{StripeShop, config};
use crate::payments::support::{Order, Shop, fast_polling};

const AS_AN_OLDER_RELEASE: &str = "UPDATE payments.payments SET test = NULL";

#[tokio::test]
async fn the_test_provider_makes_test_payments() {
    let shop = Shop::open_with(fast_polling(), |provider| provider).await;
    let (paid, declined) = (Order::new("pm_card_visa", "5.00"), Order::new("pm_card_chargeDeclined", "5.00"));
    for (order, event) in [(&paid, "PaymentProcessed"), (&declined, "PaymentFailed")] {
        shop.request(order).await;
        assert_eq!(shop.wait_for_event(order, event, 1).await["test"], true);
    }
    shop.owner.batch_execute(AS_AN_OLDER_RELEASE).await.unwrap();
    assert!(shop.shown(&paid).await.test);
    shop.close().await;
}

#[tokio::test]
async fn a_payment_of_a_test_key_stays_a_test_and_can_be_refunded_under_a_live_key() {
    let stripe = StripeShop::open().await;
    let (earlier, order) = (stripe.paid("8.00").await, Order::new("pm_card_visa", "9.00"));
    stripe.shop.owner.batch_execute(AS_AN_OLDER_RELEASE).await.unwrap();
    stripe.shop.request(&order).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentProcessed", 1).await["test"], true);

    // Live mode has none of the objects of test mode.
    let peer = StripePeer::start().await;
    let live = StripeConfig { mode: StripeMode::Live, ..config(&peer) };
    let shop = Shop::open_on(stripe.shop.close().await, fast_polling(), |database| {
        Providers::new(Arc::new(Stripe::new(&live, database.clone()).unwrap()))
    })
    .await;
    for order in [&earlier, &order] {
        shop.request_refund(order).await;
        shop.wait_for_event(order, "PaymentRefunded", 1).await;
        let payment = shop.shown(order).await;
        assert_eq!((payment.test, payment.status), (true, PaymentStatus::Refunded));
    }
    let stripe = StripeShop { shop, peer };
    let real = stripe.paid("7.00").await;
    assert!(!stripe.shop.shown(&real).await.test);
    stripe.shop.request_refund(&real).await;
    stripe.shop.wait_for_event(&real, "PaymentRefunded", 1).await;
    assert_eq!(stripe.net(&real).await, 0);
    stripe.shop.close().await;
}
