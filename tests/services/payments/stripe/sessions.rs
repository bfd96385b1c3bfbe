//! Hosted payments with Checkout Sessions.

use std::sync::Arc;
use std::time::Duration;

use payments::{PageRequest, PaymentProvider, PaymentsConfig, Providers, Stripe, StripeConfig, StripeMode};
use payments_client::hosted::{HostedPaymentsApi, MarkPaid};
use payments_client::{CreateRefund, PaymentStatus, PaymentsApi};
use serde_json::json;
use service::Role;
use testkit::{StripePeer, TestDatabase};
use tokio_util::sync::CancellationToken;

use super::webhooks::{address, send};
use super::{StripeShop, WEBHOOK_SECRET, config, list, post};
use crate::payments::support::{
    Order, Shop, admin, caller, charge, euro, fast_polling, migrations, page, page_id, test_provider,
};

impl StripeShop {
    /// Requests a hosted payment of 12.50. Returns its order, and the id of the session whose URL is shown.
    pub(super) async fn session(&self) -> (Order, String) {
        let order = Order::new("hosted", "12.50");
        let url = self.shop.open_page(&order).await;
        (order, url.rsplit('/').next().unwrap().to_owned())
    }

    pub(super) async fn pay(&self, session: &str) {
        post(&self.peer, "/_config/pay_session", &[("id", session)]).await;
    }

    async fn refunded(&self, order: &Order) {
        self.until(order, |payment| payment.status == PaymentStatus::Refunded).await;
        assert_eq!(self.net(order).await, 0);
    }
}

#[tokio::test]
async fn webhook_and_return_give_one_result_in_any_order_three_times_or_never() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let url = address(&stripe.shop, &shutdown).await;
    // No trigger at all: the poll finds the payment.
    let (polled, session) = stripe.session().await;
    stripe.pay(&session).await;
    stripe.shop.wait_for_event(&polled, "PaymentProcessed", 1).await;

    stripe.shop.stop_polling().await;
    // `w` is a webhook, `r` a return and `p` the payment.
    for steps in ["pw", "pr", "pwr", "prw", "pwwwrrr"] {
        let (order, session) = stripe.session().await;
        let event = json!({"type": "checkout.session.completed",
            "data": {"object": {"payment_status": "paid", "metadata": {"payment_id": order.id}}}});
        for step in steps.chars() {
            match step {
                'p' => stripe.pay(&session).await,
                'w' => assert!(send(&url, &event, WEBHOOK_SECRET, Duration::ZERO).await.0.is_success()),
                _ => drop(stripe.shop.service.check_payment(&caller(order.user, Role::User), order.id).await.unwrap()),
            }
        }
        stripe.shop.wait_for_event(&order, "PaymentProcessed", 1).await;
        stripe.shop.wait_until_idle().await;
        assert_eq!((stripe.shop.events_of(&order).await.len(), stripe.net(&order).await), (1, 1250), "{steps}");
    }

    // A return proves nothing.
    let (unpaid, _) = stripe.session().await;
    let before = stripe.shop.service.check_payment(&admin(), unpaid.id).await.unwrap();
    let shown = stripe.until(&unpaid, |payment| payment.updated_at > before.updated_at).await;
    assert_eq!((shown.status, shown.payment_url.is_some()), (PaymentStatus::Pending, true));
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_session_survives_lost_responses_and_a_rejected_email_address() {
    let stripe = StripeShop::open().await;
    stripe.inject_fault("POST /v1/checkout/sessions", "lose", 1).await;
    let order = Order { email: Some("ada@reader.test".to_owned()), ..Order::new("hosted", "12.50") };
    let url = stripe.shop.open_page(&order).await;
    let sessions = list(&stripe.peer, "/v1/checkout/sessions").await;
    assert_eq!(sessions.len(), 1, "the retry sends the same key and expiry");
    assert_eq!((&sessions[0]["url"], &sessions[0]["customer_email"]), (&json!(url), &json!("ada@reader.test")));
    assert_eq!(sessions[0]["success_url"], format!("http://127.0.0.1:8080/orders/{}?payment=returned", order.id));

    stripe.shop.open_page(&Order { email: Some("ada@reader".to_owned()), ..Order::new("hosted", "12.50") }).await;
    let small = Order::new("hosted", "0.10");
    stripe.shop.request(&small).await;
    assert_eq!(stripe.shop.wait_for_event(&small, "PaymentFailed", 1).await["code"], "AMOUNT_TOO_SMALL");
    stripe.shop.close().await;
}

#[tokio::test]
async fn every_kind_of_account_gets_one_session_and_stripe_is_never_the_seller() {
    let stripe = StripeShop::open().await;
    let sessions_of = async |order: &Order| {
        let mut sessions = list(&stripe.peer, "/v1/checkout/sessions?limit=100").await;
        sessions.retain(|session| session["metadata"]["order_id"] == order.id.to_string());
        sessions
    };
    for (account, email) in [("default", "ada@reader"), ("unknown", "ada@reader.test"), ("unknown", "ada@reader")] {
        post(&stripe.peer, "/_config/account", &[("managed_payments", account)]).await;
        // The first two responses are lost, whether they are refusals or sessions.
        stripe.inject_fault("POST /v1/checkout/sessions", "lose", 2).await;
        let order = Order { email: Some(email.to_owned()), ..Order::new("hosted", "12.50") };
        let url = stripe.shop.open_page(&order).await;
        let sessions = sessions_of(&order).await;
        assert!(matches!(&sessions[..], [only] if only["url"] == url), "{account}, {email}: {sessions:?}");
        assert_eq!(sessions[0]["customer_email"].is_string(), email == "ada@reader.test");
    }

    post(&stripe.peer, "/_config/account", &[("managed_payments", "enforced")]).await;
    let order = Order::new("hosted", "12.50");
    stripe.shop.request(&order).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentFailed", 1).await["code"], "PAYMENT_UNAVAILABLE");
    assert_eq!(sessions_of(&order).await[0]["status"], "expired");
    stripe.shop.close().await;
}

#[tokio::test]
async fn the_connection_test_creates_and_expires_a_session_as_a_checkout_would() {
    let peer = StripePeer::start().await;
    let settings = PaymentsConfig { shop_url: Some("https://grüntee.example.com".to_owned()), ..fast_polling() };
    settings.shop.set(shop_settings::Shop { currency: "IDR".parse().unwrap(), ..Default::default() });
    let shop = Shop::open_on(TestDatabase::new(&migrations()).await, settings, |database| {
        Providers::new(Arc::new(Stripe::new(&config(&peer), database.clone()).unwrap()))
    })
    .await;
    shop.service.test_provider_connection(&admin()).await.unwrap();
    let sessions = list(&peer, "/v1/checkout/sessions").await;
    let [session] = &sessions[..] else { panic!("{sessions:?}") };
    assert_eq!((&session["status"], &session["currency"]), (&json!("expired"), &json!("idr")));
    assert!(session["cancel_url"].as_str().unwrap().starts_with("https://xn--grntee-4ya.example.com/orders/"));

    let fault = [("path", "POST /v1/checkout/sessions"), ("how", "reject"), ("code", "testmode_charges_only")];
    post(&peer, "/_config/faults", &fault).await;
    let refused = shop.service.test_provider_connection(&admin()).await.unwrap_err();
    assert!(refused.message.contains("testmode_charges_only"), "{refused:?}");
    shop.close().await;
}

#[tokio::test]
async fn money_for_an_order_that_has_ended_or_of_another_amount_is_refunded() {
    let stripe = StripeShop::open().await;
    stripe.shop.stop_polling().await;

    let (unnoticed, session) = stripe.session().await;
    stripe.pay(&session).await;
    stripe.shop.request_refund(&unnoticed).await;
    stripe.refunded(&unnoticed).await;

    // Stripe completes the payment after the session was expired, and no webhook says so.
    let (cancelled, session) = stripe.session().await;
    stripe.shop.request_refund(&cancelled).await;
    assert_eq!(stripe.shop.wait_for_event(&cancelled, "PaymentRefunded", 1).await["complete"], true);
    let sessions = list(&stripe.peer, "/v1/checkout/sessions").await;
    assert!(sessions.iter().any(|listed| listed["id"] == session && listed["status"] == "expired"), "{sessions:?}");
    stripe.pay(&session).await;
    stripe.refunded(&cancelled).await;

    let (expired, session) = stripe.session().await;
    post(&stripe.peer, "/_config/age_session", &[("id", &session)]).await;
    stripe.shop.service.check_payment(&admin(), expired.id).await.unwrap();
    assert_eq!(stripe.shop.wait_for_event(&expired, "PaymentFailed", 1).await["code"], "EXPIRED");
    stripe.pay(&session).await;
    stripe.shop.service.check_payment(&admin(), expired.id).await.unwrap();
    stripe.refunded(&expired).await;

    let (short, session) = stripe.session().await;
    post(&stripe.peer, "/_config/pay_session", &[("id", &session), ("amount", "1200")]).await;
    stripe.shop.service.check_payment(&admin(), short.id).await.unwrap();
    assert_eq!(stripe.shop.wait_for_event(&short, "PaymentFailed", 1).await["code"], "AMOUNT_MISMATCH");
    assert_eq!((stripe.intents(&short).await.len(), stripe.net(&short).await), (1, 0));
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_page_is_closed_before_the_deadline_so_that_a_last_payment_confirms_its_order() {
    let stripe = StripeShop::open().await;
    stripe.shop.stop_polling().await;
    let ((paid, session), (unpaid, _)) = (stripe.session().await, stripe.session().await);
    stripe.pay(&session).await;
    let almost_due = "UPDATE payments.payments SET due_at = now() + interval '14 seconds', next_attempt_at = now()";
    stripe.shop.owner.batch_execute(almost_due).await.unwrap();
    stripe.shop.wait_for_event(&paid, "PaymentProcessed", 1).await;
    assert_eq!(stripe.shop.wait_for_event(&unpaid, "PaymentFailed", 1).await["code"], "EXPIRED");
    assert_eq!((stripe.net(&paid).await, stripe.net(&unpaid).await), (1250, 0));
    stripe.shop.close().await;
}

#[tokio::test]
async fn open_test_pages_and_transfers_outlast_a_switch_to_stripe() {
    let shop = Shop::open().await;
    let (page, transfer) = (Order::new("hosted", "5.00"), Order::new("bank_transfer", "5.00"));
    shop.request(&transfer).await;
    let url = shop.open_page(&page).await;
    shop.wait_until_idle().await;
    assert_eq!(shop.service.provider_status(&admin()).await.unwrap().stripe, None);

    let peer = StripePeer::start().await;
    let shop = Shop::open_on(shop.close().await, fast_polling(), |database| {
        Providers::new(Arc::new(Stripe::new(&config(&peer), database.clone()).unwrap())).and(test_provider(database))
    })
    .await;
    let status = shop.service.provider_status(&admin()).await.unwrap().stripe.unwrap();
    assert_eq!((status.live_key, status.webhook_secret), (false, true));
    shop.service.pay_test_page(&admin(), url.rsplit('/').next().unwrap()).await.unwrap();
    shop.service.mark_paid(&admin(), transfer.id, MarkPaid::default()).await.unwrap();
    for order in [&page, &transfer] {
        shop.wait_for_event(order, "PaymentProcessed", 1).await;
    }
    assert!(list(&peer, "/v1/checkout/sessions").await.is_empty());
    shop.close().await;
}

#[tokio::test]
async fn sessions_of_a_test_key_end_unpaid_after_the_switch_to_a_live_key() {
    let stripe = StripeShop::open().await;
    stripe.shop.stop_polling().await;
    let ((read, read_session), (cancelled, cancelled_session)) = (stripe.session().await, stripe.session().await);
    stripe.pay(&read_session).await;
    stripe.pay(&cancelled_session).await;

    let StripeShop { shop, peer } = stripe;
    let live = StripeConfig { mode: StripeMode::Live, ..config(&peer) };
    let shop = Shop::open_on(shop.close().await, fast_polling(), |database| {
        Providers::new(Arc::new(Stripe::new(&live, database.clone()).unwrap()))
    })
    .await;
    shop.service.check_payment(&admin(), read.id).await.unwrap();
    assert_eq!(shop.wait_for_event(&read, "PaymentFailed", 1).await["code"], "EXPIRED");
    shop.request_refund(&cancelled).await;
    shop.wait_for_event(&cancelled, "PaymentRefunded", 1).await;
    assert_eq!(shop.status(&cancelled).await, "failed");
    shop.close().await;
}

/// Makes every kind of request that the shop has, with real webhooks, and compiles the traffic.
#[tokio::test]
async fn all_traffic_fits_the_official_types_and_a_typo_does_not() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    stripe.shop.stop_polling().await;
    let url = address(&stripe.shop, &shutdown).await;
    post(&stripe.peer, "/_config/webhooks/shop", &[("url", &url), ("secret", WEBHOOK_SECRET)]).await;
    stripe.shop.service.test_provider_connection(&admin()).await.unwrap();
    stripe.paid("10.00").await;
    let declined = Order::new("pm_card_chargeDeclined", "10.00");
    stripe.shop.request(&declined).await;
    stripe.shop.wait_for_event(&declined, "PaymentFailed", 1).await;
    let cancelled = Order { email: Some("ada@reader.test".to_owned()), ..Order::new("hosted", "12.50") };
    stripe.shop.open_page(&cancelled).await;
    stripe.shop.request_refund(&cancelled).await;
    stripe.shop.wait_for_event(&cancelled, "PaymentRefunded", 1).await;

    assert_eq!(stripe.capture(&stripe.held().await).await.status, PaymentStatus::Captured);
    let released = stripe.held().await;
    stripe.shop.request_refund(&released).await;
    stripe.shop.wait_for_event(&released, "PaymentRefunded", 1).await;

    // Refunds and disputes find a hosted payment by its session's payment intent.
    post(&stripe.peer, "/_config/account", &[("events", "thin")]).await;
    let (order, session) = stripe.session().await;
    stripe.pay(&session).await;
    stripe.shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    let refund = CreateRefund { amount: Some(euro("2.50")), reason: "late".to_owned(), ..CreateRefund::default() };
    let payment = stripe.shop.shown(&order).await;
    stripe.shop.service.refund(&admin(), payment.id, refund).await.unwrap();
    stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    let intent = stripe.intents(&order).await.remove(0);
    let dispute = [("payment_intent", intent["id"].as_str().unwrap()), ("status", "needs_response")];
    post(&stripe.peer, "/_config/disputes", &dispute).await;
    stripe.until(&order, |payment| payment.disputes.len() == 1 && payment.status == PaymentStatus::Refunded).await;

    let provider = Stripe::new(&config(&stripe.peer), stripe.shop.database.clone()).unwrap();
    let (charge, page) = (charge("hosted"), PageRequest { all_methods: true, ..page() });
    let session = page_id(provider.hosted_page(&charge, &page).await);
    post(&stripe.peer, "/_config/pay_session", &[("id", &session), ("method", "sepa_debit")]).await;
    post(&stripe.peer, "/_config/settle", &[("id", &session), ("outcome", "failed")]).await;
    provider.void(&charge).await.unwrap();
    provider.new_refunds(chrono::DateTime::UNIX_EPOCH, Some("re_unknown")).await.unwrap();
    assert_eq!(provider.changed_disputes(chrono::Utc::now(), None).await.unwrap().disputes.len(), 1);

    let traffic = String::from_utf8(post(&stripe.peer, "/_config/typescript", &[]).await).unwrap();
    let create = traffic.lines().find(|line| line.contains("SessionCreateParams")).unwrap();
    let typo = create.replace("const value", "const typo").replace("cancel_url", "cancle_url");
    // One run of the compiler shows both: the line with the typo is the only one that fails.
    let errors = StripePeer::check_types(&format!("{traffic}{typo}\n")).await.unwrap_err();
    let failed: Vec<&str> = errors.lines().filter(|line| !line.starts_with(' ')).collect();
    assert!(matches!(failed[..], [only] if only.contains("cancle_url")), "{errors}\n{traffic}");
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn closing_a_page_for_the_cart_keeps_a_payment_that_was_just_made() {
    let stripe = StripeShop::open().await;
    stripe.shop.stop_polling().await;
    let ((left, _), (paid, session)) = (stripe.session().await, stripe.session().await);
    stripe.pay(&session).await;
    for order in [&left, &paid] {
        stripe.shop.service.close_payment_page(&caller(order.user, Role::User), order.id).await.unwrap();
    }
    assert_eq!(stripe.shop.wait_for_event(&left, "PaymentFailed", 1).await["code"], "BACK_TO_CART");
    stripe.shop.wait_for_event(&paid, "PaymentProcessed", 1).await;
    assert_eq!((stripe.net(&paid).await, stripe.shop.shown(&paid).await.failure_code), (1250, None));
}
