//! Cards that are authorised at checkout, and captured later.

use chrono::{TimeDelta, Utc};
use payments::MovementKind;
use payments_client::holds::{CaptureHold, HoldsApi};
use payments_client::hosted::HostedPaymentsApi;
use payments_client::protection::ProtectionApi;
use payments_client::{Payment, PaymentStatus};
use testkit::eventually;
use tokio_util::sync::CancellationToken;

use super::webhooks::address;
use super::{StripeShop, WEBHOOK_SECRET, config, post};
use crate::payments::accounts::{reaches, refund};
use crate::payments::support::{Order, SOON, admin, euro};

fn order() -> Order {
    Order { hold: true, ..Order::new("hosted", "20.00") }
}

impl StripeShop {
    async fn hold_page(&self) -> (Order, String) {
        let order = order();
        let url = self.shop.open_page(&order).await;
        (order, url.rsplit('/').next().unwrap().to_owned())
    }

    /// Returns an accepted order with a hold of 20.00.
    pub(super) async fn held(&self) -> Order {
        let (order, session) = self.hold_page().await;
        self.pay(&session).await;
        self.shop.service.check_payment(&admin(), order.id).await.unwrap();
        let accepted = self.shop.wait_for_event(&order, "PaymentProcessed", 1).await;
        assert_eq!([&accepted["amount"], &accepted["held"]].map(|it| &it["amount"]), ["0.00", "20.00"]);
        order
    }

    pub(super) async fn capture(&self, order: &Order) -> Payment {
        self.shop.service.capture_hold(&admin(), order.id, CaptureHold::default()).await.unwrap()
    }

    async fn in_dashboard(&self, order: &Order, action: &str, form: &[(&str, &str)]) {
        let intent = self.intents(order).await.remove(0);
        post(&self.peer, &format!("/v1/payment_intents/{}/{action}", intent["id"].as_str().unwrap()), form).await;
    }

    /// Waits for the status of the order's only intent, and for the cents that the shop has kept.
    async fn ends_as(&self, order: &Order, status: &str, net: i64) {
        eventually(SOON, || async {
            let found = (
                Vec::from_iter(self.intents(order).await.iter().map(|it| it["status"].clone())),
                self.net(order).await,
            );
            if found.0 == [status] && found.1 == net { Ok(()) } else { Err(format!("{found:?}")) }
        })
        .await;
    }
}

#[tokio::test]
async fn a_capture_follows_the_edits_of_its_order() {
    let stripe = StripeShop::open().await;
    let shop = &stripe.shop;

    let lowered = stripe.held().await;
    let hold = shop.shown(&lowered).await.hold.unwrap();
    assert_eq!(
        ((hold.expires_at - Utc::now()).num_hours(), hold.expires_at - hold.capture_at),
        (167, TimeDelta::days(1))
    );
    let listed = config(&stripe.peer).movements_since(Utc::now() - TimeDelta::hours(1)).await.unwrap();
    assert_eq!(Vec::from_iter(listed.iter().map(|it| it.kind)), [MovementKind::Hold]);
    refund(shop, &lowered, "20.00", "8.00").await;
    stripe.ends_as(&lowered, "requires_capture", 0).await;
    let (first, second) = tokio::join!(stripe.capture(&lowered), stripe.capture(&lowered));
    assert_eq!([first.captured, second.captured], [euro("12.00"); 2]);
    refund(shop, &lowered, "20.00", "12.00").await;
    stripe.ends_as(&lowered, "succeeded", 0).await;

    let raised = stripe.held().await;
    refund(shop, &raised, "27.00", "2.00").await;
    reaches(shop, &raised, "25.00", &["authorized 20.00 0.00", "pending 5.00 0.00"]).await;
    assert_eq!(stripe.capture(&raised).await.captured, euro("20.00"));
    reaches(shop, &raised, "5.00", &["captured 20.00 0.00", "pending 5.00 0.00"]).await;

    let emptied = stripe.held().await;
    refund(shop, &emptied, "20.00", "20.00").await;
    stripe.ends_as(&emptied, "canceled", 0).await;
    assert!(!reaches(shop, &emptied, "0.00", &["failed 20.00 0.00"]).await[0].has_lost_hold());

    let tiny = stripe.held().await;
    refund(shop, &tiny, "20.00", "19.80").await;
    assert_eq!(stripe.capture(&tiny).await.captured, euro("0.50"), "Stripe's minimum");
    stripe.ends_as(&tiny, "succeeded", 20).await;

    let unheard = stripe.held().await;
    let capture = async |amount| {
        shop.service.capture_hold(&admin(), unheard.id, CaptureHold { at_most: Some(euro(amount)) }).await
    };
    assert!(capture("0.00").await.is_err());
    assert_eq!(capture("15.00").await.unwrap().captured, euro("15.00"));
    refund(shop, &unheard, "20.00", "5.00").await;
    reaches(shop, &unheard, "0.00", &["captured 20.00 0.00"]).await;
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_capture_that_stripe_refuses_is_raised_to_its_minimum_or_given_up() {
    let stripe = StripeShop::open().await;
    let shop = &stripe.shop;
    let (tiny, below_minimum, declined) = tokio::join!(stripe.held(), stripe.held(), stripe.held());

    post(&stripe.peer, "/_config/account", &[("settlement_minimum", "54")]).await;
    refund(shop, &tiny, "20.00", "19.80").await;
    assert_eq!(stripe.capture(&tiny).await.captured, euro("2.00"));
    stripe.ends_as(&tiny, "succeeded", 20).await;

    post(&stripe.peer, "/_config/account", &[("settlement_minimum", "2001")]).await;
    let reject = async |code| {
        post(&stripe.peer, "/_config/faults", &[("path", "/capture"), ("how", "reject"), ("code", code)]).await
    };
    reject("card_declined").await;
    for order in [&declined, &below_minimum] {
        let payment = stripe.capture(order).await;
        assert_eq!((payment.has_lost_hold(), payment.failure_code.as_deref()), (true, Some("CAPTURE_REFUSED")));
        assert_eq!(shop.wait_for_event(order, "BalanceChanged", 1).await["balance_due"]["amount"], "20.00");
        stripe.ends_as(order, "canceled", 0).await;
    }
    assert!(payments::holds_at_risk(&shop.service).await.unwrap().unwrap().contains("stripe refused the capture"));

    // The merchant can repair their account while the hold lasts.
    post(&stripe.peer, "/_config/account", &[("settlement_minimum", "0")]).await;
    let delayed = stripe.held().await;
    reject("account_invalid").await;
    stripe.capture(&delayed).await;
    stripe.ends_as(&delayed, "succeeded", 2000).await;
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_hold_ends_once_whichever_response_is_lost() {
    let stripe = StripeShop::open().await;
    let shop = &stripe.shop;
    for how in ["lose", "fail", "refuse"] {
        let (shipped, cancelled) = tokio::join!(stripe.held(), stripe.held());
        stripe.inject_fault("/capture", how, 2).await;
        stripe.inject_fault("/cancel", how, 2).await;
        assert!(stripe.capture(&shipped).await.hold.unwrap().capturing, "{how}");
        shop.request_refund(&cancelled).await;
        reaches(shop, &shipped, "0.00", &["captured 20.00 0.00"]).await;
        stripe.ends_as(&shipped, "succeeded", 2000).await;
        assert_eq!(shop.wait_for_event(&cancelled, "PaymentRefunded", 1).await["complete"], true);
        stripe.ends_as(&cancelled, "canceled", 0).await;
        let refused = shop.service.capture_hold(&admin(), cancelled.id, CaptureHold::default()).await;
        assert_eq!(refused.unwrap_err().code, "payment_not_held");
    }

    // A capture wins against the cancellation.
    let order = stripe.held().await;
    stripe.in_dashboard(&order, "capture", &[]).await;
    shop.request_refund(&order).await;
    reaches(shop, &order, "0.00", &["refunded 20.00 20.00"]).await;
    stripe.ends_as(&order, "succeeded", 0).await;

    let forgotten = stripe.held().await;
    let age = "UPDATE payments.payments SET capture_at = now(), next_attempt_at = now() WHERE order_id = $1";
    shop.owner.execute(age, &[&forgotten.id]).await.unwrap();
    stripe.ends_as(&forgotten, "succeeded", 2000).await;
    stripe.shop.close().await;
}

#[tokio::test]
async fn what_happens_at_stripe_is_recorded() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let shop = &stripe.shop;

    // Without a webhook, shipping finds that the hold has expired.
    let expired = stripe.held().await;
    stripe.in_dashboard(&expired, "cancel", &[]).await;
    assert!(stripe.capture(&expired).await.has_lost_hold());
    assert_eq!(shop.wait_for_event(&expired, "BalanceChanged", 1).await["balance_due"]["amount"], "20.00");
    assert_eq!(shop.service.payments_to_review(&admin()).await.unwrap()[0].order_id, expired.id);
    assert_eq!(payments::holds_at_risk(&shop.service).await.unwrap().as_deref(), Some("P-100001: the hold is lost"));
    shop.request_refund(&expired).await;
    shop.wait_for_event(&expired, "PaymentRefunded", 1).await;
    assert_eq!(payments::holds_at_risk(&shop.service).await.unwrap(), None);

    post(
        &stripe.peer,
        "/_config/webhooks/shop",
        &[("url", &address(shop, &shutdown).await), ("secret", WEBHOOK_SECRET)],
    )
    .await;
    let (released, partial) = tokio::join!(stripe.held(), stripe.held());
    stripe.in_dashboard(&released, "cancel", &[]).await;
    stripe.until(&released, Payment::has_lost_hold).await;
    stripe.in_dashboard(&partial, "capture", &[("amount_to_capture", "1500")]).await;
    assert_eq!(reaches(shop, &partial, "5.00", &["captured 20.00 0.00"]).await[0].captured, euro("15.00"));

    // The checkout ends before, or while, the customer approves the hold.
    let (late, session) = stripe.hold_page().await;
    shop.request_refund(&late).await;
    stripe.until(&late, |payment| payment.status == PaymentStatus::Failed).await;
    stripe.pay(&session).await;
    stripe.ends_as(&late, "canceled", 0).await;
    let (tampered, session) = stripe.hold_page().await;
    post(&stripe.peer, "/_config/pay_session", &[("id", &session), ("amount", "100")]).await;
    assert_eq!(shop.wait_for_event(&tampered, "PaymentFailed", 1).await["code"], "AMOUNT_MISMATCH");
    stripe.ends_as(&tampered, "canceled", 0).await;
    shutdown.cancel();
    stripe.shop.close().await;
}
