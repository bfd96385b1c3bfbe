//! Refunds and disputes in a shop without a webhook.

use std::sync::Arc;

use payments::{Providers, Stripe, StripeConfig};
use payments_client::protection::{KnownDisputes, ProtectionApi};
use payments_client::{CreateRefund, DisputeStatus, Payment, PaymentFlag, PaymentsApi};
use service::Token;

use super::{StripeShop, config, post};
use crate::payments::support::{Order, Shop, admin, euro, fast_polling};

const LISTS: &[&str] = &["refunds", "disputes"];

impl StripeShop {
    async fn stops_shipping(&self, order: &Order) -> bool {
        let listed = self.shop.service.disputed_orders(&admin(), KnownDisputes::default()).await.unwrap();
        listed.order_ids.unwrap().contains(&order.id)
    }

    async fn until_refunded(&self, order: &Order, amount: &str) -> Payment {
        self.shop.poll(LISTS).await;
        self.until(order, |payment| payment.refunded == euro(amount)).await
    }
}

#[tokio::test]
async fn a_poll_finds_refunds_and_follows_a_dispute_through_its_appeals() {
    let stripe = StripeShop::open().await;
    post(&stripe.peer, "/_config/account", &[("page_size", "1")]).await;
    let (first, second, disputed) = tokio::join!(stripe.paid("50.00"), stripe.paid("50.00"), stripe.paid("50.00"));
    let known = stripe.shop.service.disputed_orders(&admin(), KnownDisputes::default()).await.unwrap().revision;
    for order in [&first, &second] {
        stripe.refund_in_dashboard(order, "500").await;
    }
    for order in [&first, &second] {
        assert_eq!(stripe.until_refunded(order, "5.00").await.flags(), [PaymentFlag::RefundedAtProvider]);
    }
    let listed = stripe.shop.service.disputed_orders(&admin(), KnownDisputes { revision: Some(known) }).await;
    assert_eq!(listed.unwrap().order_ids.map(|ids| ids.len()), Some(2));

    for (at_stripe, status, refunded) in [
        ("appeal_needs_response", DisputeStatus::Open, "50.00"),
        ("lost", DisputeStatus::Lost, "50.00"),
        ("appeal_under_review", DisputeStatus::Open, "50.00"),
        ("won", DisputeStatus::Won, "0.00"),
        ("appeal_needs_response", DisputeStatus::Open, "50.00"),
        ("won", DisputeStatus::Won, "0.00"),
    ] {
        stripe.dispute(&disputed, at_stripe).await;
        stripe.shop.poll(LISTS).await;
        let is_booked =
            |it: &Payment| it.disputes.iter().any(|it| it.status == status) && it.refunded == euro(refunded);
        stripe.until(&disputed, is_booked).await;
        assert_eq!(stripe.stops_shipping(&disputed).await, status != DisputeStatus::Won, "{at_stripe}");
    }
    assert_eq!(stripe.shop.shown(&first).await.refunds.len(), 1);
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_failing_poll_is_a_problem_and_loses_nothing() {
    let stripe = StripeShop::open().await;
    let (refunded, disputed) = tokio::join!(stripe.paid("50.00"), stripe.paid("50.00"));
    stripe.inject_fault("GET /v1/disputes", "forbid", 1000).await;
    stripe.inject_fault("GET /v1/refunds", "refuse", 1000).await;
    stripe.refund_in_dashboard(&refunded, "500").await;
    stripe.dispute(&disputed, "needs_response").await;
    stripe.shop.poll_until_problem(LISTS, Some("cannot read: stripe (disputes), stripe (refunds)")).await;

    // The outage has lasted for three days, and the shop restarts.
    post(&stripe.peer, "/_config/age", &[("days", "3")]).await;
    let age = "UPDATE payments.provider_polls SET read_until = read_until - interval '3 days'";
    stripe.shop.owner.batch_execute(age).await.unwrap();
    let stripe = StripeShop::open_on(stripe.shop.close().await, stripe.peer).await;
    post(&stripe.peer, "/_config/repair", &[]).await;
    stripe.inject_fault("GET /v1/disputes", "forbid", 1000).await;
    stripe.until_refunded(&refunded, "5.00").await;
    stripe.shop.poll_until_problem(LISTS, Some("cannot read: stripe (disputes)")).await;

    post(&stripe.peer, "/_config/repair", &[]).await;
    stripe.shop.poll_until_problem(LISTS, None).await;
    stripe.until_refunded(&disputed, "50.00").await;
    stripe.shop.close().await;
}

#[tokio::test]
async fn the_first_poll_of_a_key_reads_the_past_and_keeps_what_staff_recorded() {
    let stripe = StripeShop::open().await;
    let (recorded, missed) = tokio::join!(stripe.paid("50.00"), stripe.paid("50.00"));
    stripe.inject_fault("GET /v1/refunds", "refuse", 1000).await;
    let (amount, reason) = (Some(euro("10.00")), "refunded at Stripe".to_owned());
    let by_hand = CreateRefund { amount, reason, returned_elsewhere: true, ..CreateRefund::default() };
    stripe.shop.service.refund(&admin(), stripe.shop.shown(&recorded).await.id, by_hand).await.unwrap();
    for order in [&recorded, &missed] {
        stripe.refund_in_dashboard(order, "1200").await;
    }
    post(&stripe.peer, "/_config/age", &[("days", "100")]).await;
    let (test, peer) = (stripe.shop.close().await, stripe.peer);
    post(&peer, "/_config/repair", &[]).await;

    // Two replicas start with another key.
    let rotated = StripeConfig { secret_key: Token::new("sk_test_rotated".to_owned()), ..config(&peer) };
    let providers =
        |database: &database::Database| Providers::new(Arc::new(Stripe::new(&rotated, database.clone()).unwrap()));
    let (database, shutdown) = (test.database("payments", "payments"), tokio_util::sync::CancellationToken::new());
    let replica = payments::Payments::new(database.clone(), providers(&database), fast_polling());
    let replica = tokio::spawn(payments::background(replica, service::jobs::Jobs::new("payments", shutdown.clone())));
    let stripe = StripeShop { shop: Shop::open_on(test, fast_polling(), providers).await, peer };
    let found = stripe.until(&missed, |payment| payment.refunded == euro("12.00")).await.refunds;
    assert!(matches!(&found[..], [only] if only.was_found_late()), "{found:?}");
    let found = stripe.until(&recorded, |payment| payment.refunds.len() > 1).await.refunds;
    assert_eq!(Vec::from_iter(found.iter().map(|refund| refund.amount)), [euro("10.00"), euro("2.00")]);
    shutdown.cancel();
    replica.await.unwrap();
    stripe.shop.close().await;
}
