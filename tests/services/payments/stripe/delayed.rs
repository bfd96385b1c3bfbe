//! Methods that Stripe's dashboard chooses, some of which take days.

use std::sync::Arc;

use payments::{PageRequest, PaymentProvider, Providers, Stripe};
use payments_client::PaymentStatus;
use testkit::{StripePeer, TestDatabase};
use tokio_util::sync::CancellationToken;

use super::webhooks::address;
use super::{StripeShop, WEBHOOK_SECRET, config, list, post};
use crate::payments::support::{Shop, charge, fast_polling, migrations, page, page_id};

#[tokio::test]
async fn a_debit_waits_for_its_webhook_and_is_refunded_if_its_order_was_cancelled() {
    let (peer, settings, shutdown) = (StripePeer::start().await, fast_polling(), CancellationToken::new());
    settings.shop.set(shop_settings::Shop { stripe_dashboard_methods: true, ..Default::default() });
    let shop = Shop::open_on(TestDatabase::new(&migrations()).await, settings, |database| {
        Providers::new(Arc::new(Stripe::new(&config(&peer), database.clone()).unwrap()))
    })
    .await;
    shop.stop_polling().await;
    post(&peer, "/_config/webhooks/shop", &[("url", &address(&shop, &shutdown).await), ("secret", WEBHOOK_SECRET)])
        .await;
    let stripe = StripeShop { shop, peer };

    let debit = async |outcome: &str, expected: PaymentStatus| {
        let (order, session) = stripe.session().await;
        post(&stripe.peer, "/_config/pay_session", &[("id", &session), ("method", "sepa_debit")]).await;
        stripe.shop.wait_for_event(&order, "PaymentDelayed", 1).await;
        let shown = stripe.shop.shown(&order).await;
        assert_eq!(
            (shown.processing, shown.method_used.as_deref(), shown.payment_url),
            (true, Some("sepa_debit"), None)
        );
        if expected == PaymentStatus::Refunded {
            stripe.shop.request_refund(&order).await;
            stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
        }
        post(&stripe.peer, "/_config/settle", &[("id", &session), ("outcome", outcome)]).await;
        stripe.until(&order, |payment| payment.status == expected && !payment.processing).await;
        stripe.net(&order).await
    };
    let at_once = async {
        let (order, session) = stripe.session().await;
        post(&stripe.peer, "/_config/pay_session", &[("id", &session), ("method", "ideal")]).await;
        stripe.until(&order, |payment| payment.status == PaymentStatus::Captured).await.method_used
    };
    let results = tokio::join!(
        debit("succeeded", PaymentStatus::Captured),
        debit("failed", PaymentStatus::Declined),
        debit("succeeded", PaymentStatus::Refunded),
        at_once
    );
    assert_eq!(results, (1250, 0, 0, Some("ideal".to_owned())));
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_retry_sends_the_same_methods_after_the_setting_has_changed() {
    let (test, peer, charge) = (TestDatabase::new(&migrations()).await, StripePeer::start().await, charge("hosted"));
    let stripe = Stripe::new(&config(&peer), test.database("payments", "payments")).unwrap();
    post(&peer, "/_config/faults", &[("path", "POST /v1/checkout/sessions"), ("how", "lose")]).await;
    stripe.hosted_page(&charge, &page()).await.unwrap_err();
    let id = page_id(stripe.hosted_page(&charge, &PageRequest { all_methods: true, ..page() }).await);
    let sessions = list(&peer, "/v1/checkout/sessions").await;
    assert!(
        matches!(&sessions[..], [only] if only["id"] == id && only["payment_method_types"][1].is_null()),
        "{sessions:?}"
    );
}
