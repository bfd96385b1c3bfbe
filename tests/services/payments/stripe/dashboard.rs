//! Refunds made in Stripe's dashboard, and disputes.

use std::time::Duration;

use domain::{GiftCardUse, Money, RefundDestination};
use payments_client::protection::{KnownDisputes, ProtectionApi};
use payments_client::{DisputeStatus, PaymentFlag, PaymentStatus, RefundOrigin, RefundStatus};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::webhooks::{address, send};
use super::{StripeShop, WEBHOOK_SECRET, list, post};
use crate::payments::gift_cards::{card_line, card_of, pay, refund_lines, wait_for_balances};
use crate::payments::support::{Order, admin, euro};

impl StripeShop {
    /// Creates a refund or dispute of the order's payment at Stripe, and returns it.
    async fn at_stripe(&self, order: &Order, path: &str, field: (&str, &str)) -> Value {
        let intent = self.intents(order).await.remove(0);
        let form = [("payment_intent", intent["id"].as_str().unwrap()), field];
        serde_json::from_slice(&post(&self.peer, path, &form).await).unwrap()
    }

    pub(super) async fn refund_in_dashboard(&self, order: &Order, cents: &str) -> Value {
        self.at_stripe(order, "/v1/refunds", ("amount", cents)).await
    }

    pub(super) async fn dispute(&self, order: &Order, status: &str) -> Value {
        self.at_stripe(order, "/_config/disputes", ("status", status)).await
    }

    async fn cancel(&self, order: &Order) {
        self.shop.request_refund(order).await;
        self.until(order, |payment| payment.status == PaymentStatus::Refunded).await;
        let published = self.shop.events_of(order).await;
        assert!(published.iter().any(|(_, event)| event["payload"]["complete"] == true), "{published:?}");
    }
}

async fn deliver(url: &str, kind: &str, object: &Value) {
    let event = json!({"type": kind, "data": {"object": object}});
    assert_eq!(send(url, &event, WEBHOOK_SECRET, Duration::ZERO).await.0.as_u16(), 200, "{event}");
}

#[tokio::test]
async fn a_dashboard_refund_is_recorded_once_whichever_webhooks_arrive() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let url = address(&stripe.shop, &shutdown).await;
    deliver(&url, "refund.created", &json!({"id": "re_1", "payment_intent": "pi_of_another_shop"})).await;
    for kind in ["refund.created", "refund.updated", "charge.refunded"] {
        let order = stripe.paid("50.00").await;
        let refund = stripe.refund_in_dashboard(&order, "500").await;
        deliver(&url, kind, &json!({"payment_intent": refund["payment_intent"]})).await;
        let published = stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
        assert_eq!((&published["amount"]["amount"], &published["complete"]), (&"5.00".into(), &false.into()));
        assert_eq!(stripe.shop.shown(&order).await.flags(), [PaymentFlag::RefundedAtProvider]);
        deliver(&url, "refund.created", &refund).await;

        stripe.cancel(&order).await;
        let refunds = stripe.shop.shown(&order).await.refunds;
        assert_eq!(refunds.iter().map(|refund| refund.amount).collect::<Vec<_>>(), [euro("5.00"), euro("45.00")]);
        assert_eq!(stripe.net(&order).await, 0);
    }

    post(&stripe.peer, "/_config/hold_refunds", &[]).await;
    let order = stripe.paid("50.00").await;
    let refund = stripe.refund_in_dashboard(&order, "500").await;
    deliver(&url, "refund.created", &refund).await;
    let payment = stripe.until(&order, |payment| !payment.refunds.is_empty()).await;
    assert_eq!((payment.refunds[0].status, payment.refunded), (RefundStatus::Pending, euro("0.00")));
    post(&stripe.peer, "/_config/return_refunds", &[]).await;
    deliver(&url, "refund.failed", &refund).await;
    stripe.until(&order, |payment| payment.flags().is_empty()).await;
    assert_eq!(stripe.net(&order).await, 5000, "the shop never sent it");
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_cancellation_refunds_only_what_is_left_even_without_webhooks() {
    let stripe = StripeShop::open().await;
    for (cents, expected) in [("500", vec![euro("5.00"), euro("45.00")]), ("5000", vec![euro("50.00")])] {
        let order = stripe.paid("50.00").await;
        stripe.refund_in_dashboard(&order, cents).await;
        stripe.cancel(&order).await;
        let refunds = stripe.shop.shown(&order).await.refunds;
        let paid = refunds.iter().filter(|refund| refund.status == RefundStatus::Succeeded);
        assert_eq!(paid.map(|refund| refund.amount).collect::<Vec<_>>(), expected);
        assert_eq!(stripe.net(&order).await, 0);
    }

    let order = stripe.paid("50.00").await;
    stripe.dispute(&order, "needs_response").await;
    stripe.cancel(&order).await;
    assert_eq!(stripe.net(&order).await, 5000, "the chargeback repaid the customer");
    stripe.dispute(&order, "won").await;
    stripe.shop.owner.batch_execute("UPDATE payments.payment_checks SET due_at = now()").await.unwrap();
    stripe.shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!(stripe.net(&order).await, 0, "the cancelled order is refunded after all");
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_dispute_flags_the_payment_and_follows_the_money_in_any_order_of_webhooks() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let url = address(&stripe.shop, &shutdown).await;
    let order = stripe.paid("50.00").await;
    deliver(&url, "charge.dispute.created", &stripe.dispute(&order, "warning_needs_response").await).await;
    let payment = stripe.shop.shown(&order).await;
    assert_eq!((payment.flags(), payment.refunded), (vec![PaymentFlag::Disputed], euro("0.00")));

    let open = stripe.dispute(&order, "needs_response").await;
    deliver(&url, "charge.dispute.updated", &open).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await["amount"]["amount"], "50.00");
    assert_eq!(stripe.shop.shown(&order).await.refunds[0].origin, RefundOrigin::Dispute);

    deliver(&url, "charge.dispute.closed", &stripe.dispute(&order, "won").await).await;
    deliver(&url, "charge.dispute.funds_withdrawn", &open).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "RefundReturned", 1).await["amount"]["amount"], "50.00");
    let payment = stripe.shop.shown(&order).await;
    assert_eq!((payment.status, payment.flags()), (PaymentStatus::Captured, vec![]));
    assert_eq!(payment.disputes.iter().map(|dispute| dispute.status).collect::<Vec<_>>(), [DisputeStatus::Won]);
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn refunds_and_disputes_are_recorded_from_snapshot_and_thin_events_in_any_order() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    stripe.shop.stop_polling().await;
    let url = address(&stripe.shop, &shutdown).await;
    let disputed_orders =
        async |revision| stripe.shop.service.disputed_orders(&admin(), KnownDisputes { revision }).await.unwrap();
    let (mut seen, mut revision) = (0, disputed_orders(None).await.revision);
    assert_eq!(disputed_orders(Some(revision)).await.order_ids, None);
    for format in ["snapshot", "thin"] {
        post(&stripe.peer, "/_config/account", &[("events", format)]).await;
        for (statuses, disputed, refunded) in [
            (&[][..], None, "2.50"),
            (&["needs_response"], Some(DisputeStatus::Open), "12.50"),
            (&["needs_response", "lost"], Some(DisputeStatus::Lost), "12.50"),
            (&["needs_response", "won"], Some(DisputeStatus::Won), "2.50"),
        ] {
            let (order, session) = stripe.session().await;
            stripe.pay(&session).await;
            stripe.refund_in_dashboard(&order, "250").await;
            for status in statuses {
                stripe.dispute(&order, status).await;
            }
            let events = list(&stripe.peer, "/v1/events?limit=1000").await.split_off(seen);
            seen += events.len();
            // Newest first, so that the payment's own events come last.
            for event in events.iter().rev() {
                assert_eq!(send(&url, event, WEBHOOK_SECRET, Duration::ZERO).await.0.as_u16(), 200, "{event}");
            }
            let payment = stripe.until(&order, |payment| payment.refunded == euro(refunded)).await;
            let found: Vec<_> = payment.disputes.iter().map(|dispute| dispute.status).collect();
            assert_eq!(found, Vec::from_iter(disputed), "{format}");
            let list = disputed_orders(Some(revision)).await;
            let is_listed = list.order_ids.is_some_and(|ids| ids.contains(&order.id));
            assert!(is_listed, "its refund stops the order, whatever becomes of the dispute: {statuses:?}");
            revision = list.revision;
        }
    }
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_dispute_before_its_payment_flags_the_order_even_if_disputes_cannot_be_listed() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    stripe.shop.stop_polling().await;
    stripe.inject_fault("GET /v1/disputes", "forbid", 100).await;
    let url = address(&stripe.shop, &shutdown).await;
    let (order, session) = stripe.session().await;
    stripe.pay(&session).await;
    deliver(&url, "charge.dispute.created", &stripe.dispute(&order, "needs_response").await).await;
    assert_eq!(stripe.shop.shown(&order).await.flags(), [PaymentFlag::Disputed]);
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await["amount"]["amount"], "12.50");
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_thin_event_is_refused_until_its_object_can_be_read() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let url = address(&stripe.shop, &shutdown).await;
    stripe.inject_fault("GET /v1/disputes", "forbid", 100).await;
    let order = stripe.paid("50.00").await;
    let dispute = stripe.dispute(&order, "needs_response").await;
    let status_of = async |id: &str| {
        let event = json!({"type": "v1.charge.dispute.created", "related_object": {"id": id, "type": "dispute"}});
        send(&url, &event, WEBHOOK_SECRET, Duration::ZERO).await.0.as_u16()
    };
    let id = dispute["id"].as_str().unwrap();
    for how in ["refuse", "forbid"] {
        stripe.inject_fault(id, how, 1).await;
        assert_eq!(status_of(id).await, 503, "{how}");
    }
    assert_eq!(status_of("dp_of_another_account").await, 200);
    assert!(stripe.shop.shown(&order).await.flags().is_empty());
    assert_eq!(status_of(id).await, 200);
    assert_eq!(stripe.shop.shown(&order).await.flags(), [PaymentFlag::Disputed]);
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn gift_cards_and_store_credit_follow_refunds_at_the_provider_and_their_failures() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let (shop, url) = (&stripe.shop, address(&stripe.shop, &shutdown).await);
    let (plain, by_line) = (Order::new("pm_card_visa", "62.50"), Order::new("pm_card_visa", "162.50"));
    let (line, credited) = (card_line("50"), stripe.paid("62.50").await);
    for order in [&plain, &by_line] {
        pay(shop, order, &[], std::slice::from_ref(&line)).await;
    }
    refund_lines(shop, &credited, store_credit(euro("50"))).await;
    let lines = json!([{"product_id": line["product_id"], "total": euro("37.50")}]);
    refund_lines(shop, &by_line, json!({"amount": euro("37.50"), "gift_cards_sold": lines})).await;
    shop.wait_for_event(&by_line, "PaymentRefunded", 1).await;
    for order in [&plain, &credited] {
        deliver(&url, "refund.created", &stripe.refund_in_dashboard(order, "5000").await).await;
    }
    for order in [&plain, &by_line, &credited] {
        wait_for_balances(shop, order, &["12.50"]).await;
    }

    post(&stripe.peer, "/_config/return_refunds", &[]).await;
    shop.owner.batch_execute("UPDATE payments.payment_checks SET due_at = now()").await.unwrap();
    for order in [&plain, &by_line, &credited] {
        wait_for_balances(shop, order, &["50.00"]).await;
    }
}

fn store_credit(amount: Money) -> Value {
    json!({"amount": amount, "destination": RefundDestination::StoreCredit})
}

#[tokio::test]
async fn a_chargeback_takes_all_cards_that_its_money_became_until_the_dispute_is_won() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let (shop, url) = (&stripe.shop, address(&stripe.shop, &shutdown).await);
    let (first, second) = (stripe.paid("50.00").await, Order::new("gift_card", "30"));
    refund_lines(shop, &first, store_credit(euro("50"))).await;
    pay(shop, &second, &[card_of(shop, &first, &second).await], &[card_line("30")]).await;
    let yen = Money::parse("1630", "JPY".parse().unwrap()).unwrap();
    let third = Order { amount: yen, ..Order::new("gift_card", "0") };
    let converted = GiftCardUse { amount: yen, debit: Some(euro("10")), ..card_of(shop, &second, &third).await };
    assert_eq!(pay(shop, &third, &[converted], &[]).await, "PaymentProcessed");

    deliver(&url, "charge.dispute.created", &stripe.dispute(&first, "needs_response").await).await;
    wait_for_balances(shop, &first, &["0.00"]).await;
    wait_for_balances(shop, &second, &["0.00"]).await;
    refund_lines(shop, &third, store_credit(yen)).await;
    wait_for_balances(shop, &third, &["0"]).await;

    deliver(&url, "charge.dispute.closed", &stripe.dispute(&first, "won").await).await;
    for (order, left) in [(&first, "20.00"), (&second, "20.00"), (&third, "1630")] {
        wait_for_balances(shop, order, &[left]).await;
    }
}
