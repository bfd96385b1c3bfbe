//! Provider switching: from the test provider to Stripe, and back.

use std::sync::Arc;

use database::Database;
use payments::{Providers, Stripe};
use payments_client::{CreateRefund, PaymentStatus, PaymentsApi, RefundStatus, TakeBackRefund};
use testkit::{StripePeer, eventually};

use super::{StripeShop, config};
use crate::payments::support::{Order, SOON, Shop, admin, euro, fast_polling, test_provider};

fn full_refund() -> CreateRefund {
    CreateRefund { reason: "goodwill".to_owned(), ..CreateRefund::default() }
}

#[tokio::test]
async fn after_a_switch_each_payment_stays_with_the_provider_that_took_it() {
    let before = Shop::open().await;
    let old = Order::new("pm_card_visa", "8.00");
    before.request(&old).await;
    before.wait_for_event(&old, "PaymentProcessed", 1).await;
    let (test, peer) = (before.close().await, StripePeer::start().await);

    let config = config(&peer);
    let both = |database: &Database| {
        Providers::new(Arc::new(Stripe::new(&config, database.clone()).unwrap())).and(test_provider(database))
    };
    let stripe = StripeShop { shop: Shop::open_on(test, fast_polling(), both).await, peer };
    let new = stripe.paid("9.00").await;
    assert_eq!(stripe.shop.shown(&new).await.provider, "stripe");
    stripe.shop.request_refund(&old).await;
    stripe.shop.wait_for_event(&old, "PaymentRefunded", 1).await;
    assert_eq!(
        (stripe.shop.net(&old).await.as_str(), stripe.shop.shown(&old).await.provider.as_str()),
        ("0.00", "test")
    );
    assert!(stripe.intents(&old).await.is_empty(), "Stripe was never called for it");
    let StripeShop { shop, peer } = stripe;

    // Switch back, without Stripe's key: work for Stripe's payments waits for the key.
    let only_test = |database: &Database| Providers::new(test_provider(database));
    let shop = Shop::open_on(shop.close().await, fast_polling(), only_test).await;
    let payment = shop.shown(&new).await.id;
    let refused = shop.service.refund(&admin(), payment, full_refund()).await.unwrap_err();
    assert_eq!((refused.code.as_ref(), refused.status.as_u16()), ("payment_provider_missing", 409));
    shop.request_refund(&new).await;
    shop.wait_until_idle().await;
    let tried = Order::new("pm_card_visa", "1.00");
    shop.request(&tried).await;
    shop.wait_for_event(&tried, "PaymentProcessed", 1).await;
    assert_eq!(shop.events_of(&new).await.len(), 1, "a Stripe refund cannot complete without the key");

    let stripe = StripeShop::open_on(shop.close().await, peer).await;
    stripe.shop.wait_for_event(&new, "PaymentRefunded", 1).await;
    assert_eq!(stripe.net(&new).await, 0);
    stripe.shop.close().await;
}

/// Returns an order that has requested a refund of a Stripe payment, in a shop that no longer has a Stripe key.
async fn without_stripe_key() -> (Shop, StripePeer, Order) {
    let stripe = StripeShop::open().await;
    let order = stripe.paid("9.00").await;
    let StripeShop { shop, peer } = stripe;
    let only_test = |database: &Database| Providers::new(test_provider(database));
    let shop = Shop::open_on(shop.close().await, fast_polling(), only_test).await;
    shop.request_refund(&order).await;
    shop.wait_until_idle().await;
    assert_eq!(shop.events_of(&order).await.len(), 1, "its refund stays pending");
    (shop, peer, order)
}

/// Follows docs/merchants/stripe.md for payments that no configured key can reach.
#[tokio::test]
async fn a_refund_made_in_stripes_dashboard_can_be_recorded_manually() {
    let (shop, peer, order) = without_stripe_key().await;
    let payment = shop.shown(&order).await.id;
    let elsewhere = CreateRefund { returned_elsewhere: true, ..full_refund() };
    let booked = shop.service.refund(&admin(), payment, elsewhere.clone()).await.unwrap();
    assert_eq!((booked.status, booked.amount), (RefundStatus::Succeeded, euro("9.00")));
    let published = shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"9.00".into(), &true.into()));
    let shown = shop.shown(&order).await;
    assert_eq!((shown.status, shown.refunded, shown.refunds.len()), (PaymentStatus::Refunded, euro("9.00"), 1));
    assert_eq!(shop.service.refund(&admin(), payment, elsewhere).await.unwrap_err().code, "refund_exceeds_captured");

    let stripe = StripeShop::open_on(shop.close().await, peer).await;
    stripe.shop.wait_until_idle().await;
    assert_eq!(stripe.net(&order).await, 900, "it is not refunded a second time");
    stripe.shop.close().await;
}

#[tokio::test]
async fn reversing_a_manual_record_reopens_the_pending_refund() {
    let an_admins = "UPDATE payments.refunds SET requested_by = NULL, asked_by = gen_random_uuid()";
    for whose in ["", an_admins] {
        let (shop, peer, order) = without_stripe_key().await;
        shop.owner.batch_execute(whose).await.unwrap();
        let payment = shop.shown(&order).await.id;
        let elsewhere = CreateRefund { returned_elsewhere: true, ..full_refund() };
        let booked = shop.service.refund(&admin(), payment, elsewhere).await.unwrap().id;
        let mistaken = TakeBackRefund { reason: "the transfer was never made".to_owned() };
        let open = shop.service.take_back_refund(&admin(), payment, booked, mistaken).await.unwrap();
        assert_eq!(open.status, RefundStatus::Pending, "{whose}");

        let stripe = StripeShop::open_on(shop.close().await, peer).await;
        stripe.shop.wait_for_event(&order, "PaymentRefunded", 2).await;
        assert_eq!(stripe.net(&order).await, 0);
        assert_eq!(stripe.shop.shown(&order).await.refunds.len(), 1, "only the originally requested refund exists");
        stripe.shop.close().await;
    }
}

/// Returns an order whose refund attempt has failed because the shop's key belongs to another Stripe account.
async fn with_another_key() -> (StripeShop, StripePeer, Order) {
    let stripe = StripeShop::open().await;
    let order = stripe.paid("9.00").await;
    let StripeShop { shop, peer } = stripe;
    let other = StripeShop::open_on(shop.close().await, StripePeer::start().await).await;
    other.shop.request_refund(&order).await;
    eventually(SOON, || async {
        let open = "SELECT 1 FROM payments.refunds WHERE status = 'pending' AND attempts > 0";
        let open = other.shop.owner.query_opt(open, &[]).await.unwrap();
        open.map(drop).ok_or("no failed attempt yet".to_owned())
    })
    .await;
    (other, peer, order)
}

#[tokio::test]
async fn a_wrong_api_key_does_not_fail_a_refund() {
    let (wrong, peer, order) = with_another_key().await;
    let stripe = StripeShop::open_on(wrong.shop.close().await, peer).await;
    stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((stripe.net(&order).await, stripe.shop.shown(&order).await.refunds.len()), (0, 1));
    stripe.shop.close().await;
}

/// Follows docs/merchants/stripe.md for a shop that changed its Stripe account.
#[tokio::test]
async fn a_payment_of_a_previous_stripe_account_is_refunded_there_and_recorded_manually() {
    let (stripe, _peer, order) = with_another_key().await;
    stripe.paid("1.00").await;
    let payment = eventually(SOON, || async {
        let shown = stripe.shop.shown(&order).await;
        let is_refused = shown.refunds[0].status == RefundStatus::Failed;
        if is_refused { Ok(shown.id) } else { Err("its refund is still open".to_owned()) }
    })
    .await;
    let elsewhere = CreateRefund { returned_elsewhere: true, ..full_refund() };
    stripe.shop.service.refund(&admin(), payment, elsewhere).await.unwrap();
    let published = stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"9.00".into(), &true.into()));
    stripe.shop.close().await;
}
