//! Refunds whose outcome Stripe leaves open.

use payments::{PaymentProvider, Reversal, Stripe};
use payments_client::{
    CreateRefund, PaymentFlag, PaymentsApi, Refund, RefundResolution, RefundStatus, ResolveRefund, StalledRefundsApi,
};
use service::Error;

use super::{StripeShop, config, post};
use crate::payments::support::{Order, admin, euro};

/// Removes the delay between the first attempts at a refund.
const HURRY: &str = "
    CREATE FUNCTION hurry() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.next_attempt_at := now(); RETURN NEW; END';
    CREATE TRIGGER hurry BEFORE UPDATE ON payments.refunds
        FOR EACH ROW WHEN (NEW.lease IS NULL AND NEW.origin = 'shop' AND NEW.attempts < 8) EXECUTE FUNCTION hurry();";

impl StripeShop {
    async fn hurried() -> StripeShop {
        let stripe = StripeShop::open().await;
        stripe.shop.owner.batch_execute(HURRY).await.unwrap();
        stripe
    }

    /// Refunds 10.00 of a new order of 50.00.
    async fn refund_a_part(&self) -> (Order, Refund) {
        let order = self.paid("50.00").await;
        let request = CreateRefund { amount: Some(euro("10.00")), reason: "late".to_owned(), ..Default::default() };
        let refund = self.shop.service.refund(&admin(), self.shop.shown(&order).await.id, request).await.unwrap();
        (order, refund)
    }

    /// Returns a refund that has stalled on a fault of this kind.
    async fn stalled(&self, how: &str) -> (Order, Refund) {
        self.inject_fault("POST /v1/refunds", how, 1).await;
        let (order, refund) = self.refund_a_part().await;
        self.until(&order, |payment| payment.flags() == [PaymentFlag::RefundStalled]).await;
        assert_eq!(self.net(&order).await, 5000, "no new key was taken");
        (order, refund)
    }

    async fn resolve(&self, refund: &Refund, resolution: RefundResolution) -> Result<Refund, Error> {
        let request = ResolveRefund { resolution, reason: "not in Stripe's dashboard".to_owned() };
        self.shop.service.resolve_refund(&admin(), refund.payment_id, refund.id, request).await
    }
}

#[tokio::test]
async fn a_refund_that_stripe_completes_after_a_500_is_paid_once() {
    let stripe = StripeShop::hurried().await;
    let (order, _) = stripe.stalled("late").await;
    post(&stripe.peer, "/_config/complete", &[]).await;
    let payment = stripe.until(&order, |payment| payment.refunded == euro("10.00")).await;
    assert_eq!((stripe.net(&order).await, payment.refunds.len(), payment.flags()), (4000, 1, vec![]));
    stripe.shop.close().await;
}

#[tokio::test]
async fn an_admin_resends_or_abandons_a_stalled_refund_and_a_late_one_is_still_recorded() {
    let stripe = StripeShop::hurried().await;
    let (resent, refund) = stripe.stalled("refuse").await;
    stripe.resolve(&refund, RefundResolution::Resend).await.unwrap();
    assert_eq!(stripe.resolve(&refund, RefundResolution::Resend).await.unwrap_err().code, "refund_not_stalled");
    stripe.until(&resent, |payment| payment.refunded == euro("10.00")).await;
    assert_eq!(stripe.net(&resent).await, 4000);

    let (abandoned, refund) = stripe.stalled("late").await;
    assert_eq!(stripe.resolve(&refund, RefundResolution::Abandon).await.unwrap().status, RefundStatus::Failed);
    post(&stripe.peer, "/_config/complete", &[]).await;
    stripe.shop.owner.batch_execute("UPDATE payments.payment_checks SET due_at = now()").await.unwrap();
    let payment = stripe.until(&abandoned, |payment| payment.refunded == euro("10.00")).await;
    assert_eq!((stripe.net(&abandoned).await, payment.flags()), (4000, vec![PaymentFlag::RefundedAtProvider]));
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_key_that_stripe_may_have_forgotten_is_not_sent_again() {
    let stripe = StripeShop::hurried().await;
    let (order, refund) = stripe.stalled("late").await;
    let owner = &stripe.shop.owner;
    owner
        .batch_execute("UPDATE payments.stripe_refund_keys SET first_used_at = now() - interval '1 day'")
        .await
        .unwrap();
    let provider = Stripe::new(&config(&stripe.peer), stripe.shop.database.clone()).unwrap();
    let test = stripe.shop.close().await;
    post(&stripe.peer, "/_config/forget", &[]).await;
    let reversal = Reversal { key: refund.id, charge: refund.payment_id, amount: refund.amount, resends: 0 };
    let unknown = provider.refund(&reversal).await.unwrap_err();
    assert!(unknown.0.contains("resend or abandon"), "{unknown}");

    let stripe = StripeShop::open_on(test, stripe.peer).await;
    assert_eq!(stripe.net(&order).await, 5000);
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_refund_pending_at_stripe_is_not_stalled_and_its_later_failure_is_found_without_a_webhook() {
    let stripe = StripeShop::hurried().await;
    post(&stripe.peer, "/_config/hold_refunds", &[]).await;
    let (order, _) = stripe.refund_a_part().await;
    testkit::eventually(crate::payments::support::SOON, || async {
        let retried = stripe.shop.owner.query_opt("SELECT 1 FROM payments.refunds WHERE attempts > 5", &[]).await;
        retried.unwrap().map(drop).ok_or("not retried yet".to_owned())
    })
    .await;
    assert_eq!(stripe.shop.shown(&order).await.flags(), []);
    post(&stripe.peer, "/_config/pay_refunds", &[]).await;
    stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await;

    post(&stripe.peer, "/_config/return_refunds", &[]).await;
    stripe.shop.owner.batch_execute("UPDATE payments.payment_checks SET due_at = now()").await.unwrap();
    assert_eq!(stripe.shop.wait_for_event(&order, "RefundReturned", 1).await["amount"]["amount"], "10.00");
    assert_eq!(stripe.shop.shown(&order).await.refunds[0].status, RefundStatus::Failed);
    stripe.shop.close().await;
}
