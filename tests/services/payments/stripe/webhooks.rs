use std::time::{Duration, UNIX_EPOCH};

use hmac::{Hmac, KeyInit, Mac};
use payments_client::{CreateRefund, PaymentStatus, PaymentsApi, PaymentsClient, RefundStatus};
use reqwest::StatusCode;
use serde_json::{Value, json};
use service::TokenKeys;
use service::server::{AppConfig, DRAIN_TIMEOUT, app, serve};
use sha2::Sha256;
use testkit::eventually;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use super::{StripeShop, WEBHOOK_SECRET, post, reqwest_client};
use crate::payments::support::{Order, SOON, Shop, admin};

/// Serves the webhook endpoint until the token is cancelled, and returns its URL.
pub(crate) async fn address(shop: &Shop, shutdown: &CancellationToken) -> String {
    let router = payments::api(shop.service.clone()).into_router();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/webhooks/stripe", listener.local_addr().unwrap());
    let keys = TokenKeys::new("a secret of the tests, long enough for HS256", None).unwrap();
    let app = app(router, AppConfig::new("payments", keys));
    tokio::spawn(serve(listener, app, shutdown.clone(), DRAIN_TIMEOUT));
    url
}

/// Delays every retry of a payment by an hour.
const DELAY_RETRIES: &str = "
    CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql AS
        'BEGIN NEW.next_attempt_at := now() + interval ''1 hour''; RETURN NEW; END';
    CREATE TRIGGER wait BEFORE UPDATE ON payments.payments
        FOR EACH ROW WHEN (OLD.lease IS NOT NULL AND NEW.lease IS NULL) EXECUTE FUNCTION wait();";

#[tokio::test]
async fn a_webhook_settles_a_payment_that_was_still_processing() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    stripe.shop.owner.batch_execute(DELAY_RETRIES).await.unwrap();
    let url = address(&stripe.shop, &shutdown).await;
    post(&stripe.peer, "/_config/webhooks/shop", &[("url", &url), ("secret", WEBHOOK_SECRET)]).await;
    // The fake's only asynchronous method: the bank declines after half a second, and a webhook follows a second later.
    let debit = [("type", "sepa_debit"), ("sepa_debit[iban]", "DE62370400440532013001")];
    let debit: Value = serde_json::from_slice(&post(&stripe.peer, "/v1/payment_methods", &debit).await).unwrap();

    let order = Order::new(debit["id"].as_str().unwrap(), "6.00");
    stripe.shop.request(&order).await;
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentFailed", 1).await["code"], "PAYMENT_DECLINED");
    let row = "SELECT attempts FROM payments.payments WHERE order_id = $1";
    let attempts: i32 = stripe.shop.owner.query_one(row, &[&order.id]).await.unwrap().get(0);
    assert_eq!(attempts, 1, "only the first attempt was inconclusive");
    shutdown.cancel();
    stripe.shop.close().await;
}

pub(super) async fn send(url: &str, event: &Value, secret: &str, signed_ago: Duration) -> (StatusCode, Value) {
    let (body, at) = (event.to_string(), (UNIX_EPOCH.elapsed().unwrap() - signed_ago).as_secs());
    let mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes()).unwrap();
    let signature = hex::encode(mac.chain_update(format!("{at}.{body}")).finalize().into_bytes());
    let request = reqwest_client().post(url).header("Stripe-Signature", format!("t={at},v1={signature}"));
    let response = request.header("Content-Type", "application/json; charset=utf-8").body(body).send().await.unwrap();
    (response.status(), response.json().await.unwrap_or_default())
}

#[tokio::test]
async fn only_webhooks_with_a_recent_valid_signature_are_accepted() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    stripe.shop.owner.batch_execute(DELAY_RETRIES).await.unwrap();
    let url = address(&stripe.shop, &shutdown).await;
    stripe.inject_fault("/confirm", "lose", 1).await;
    let order = Order::new("pm_card_visa", "6.00");
    stripe.shop.request(&order).await;
    let unknown = eventually(SOON, || async {
        let row = "SELECT id::text FROM payments.payments WHERE order_id = $1 AND attempts = 1 AND lease IS NULL";
        let row = stripe.shop.owner.query_opt(row, &[&order.id]).await.unwrap();
        row.map(|row| row.get::<_, String>(0)).ok_or("not called yet".to_owned())
    })
    .await;
    let event =
        |id: &str| json!({"type": "payment_intent.succeeded", "data": {"object": {"metadata": {"payment_id": id}}}});
    let now = Duration::ZERO;

    for (secret, signed_ago) in [("whsec_of_others", now), (WEBHOOK_SECRET, Duration::from_secs(310))] {
        let (status, outcome) = send(&url, &event(&unknown), secret, signed_ago).await;
        assert_eq!((status.as_u16(), &outcome["error"]), (400, &"invalid_signature".into()));
    }
    let unsigned = reqwest_client().post(&url).body(event(&unknown).to_string()).send().await.unwrap();
    assert_eq!(unsigned.status().as_u16(), 400);
    for foreign in [event("42"), event(&uuid::Uuid::now_v7().to_string()), json!({"type": "customer.created"})] {
        assert_eq!(send(&url, &foreign, WEBHOOK_SECRET, now).await.0.as_u16(), 200, "{foreign}");
    }
    assert_eq!(stripe.shop.status(&order).await, "pending", "no attempt has been made since");

    assert_eq!(send(&url, &event(&unknown), WEBHOOK_SECRET, now).await.0.as_u16(), 200);
    stripe.shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    assert_eq!(stripe.net(&order).await, 600);
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn a_refund_returned_by_the_bank_restores_the_captured_amount() {
    let (stripe, shutdown) = (StripeShop::open().await, CancellationToken::new());
    let url = address(&stripe.shop, &shutdown).await;
    let order = stripe.paid("6.00").await;
    stripe.shop.request_refund(&order).await;
    stripe.shop.wait_for_event(&order, "PaymentRefunded", 1).await;

    post(&stripe.peer, "/_config/return_refunds", &[]).await;
    let shown = stripe.shop.shown(&order).await;
    let about = json!({"payment_id": shown.id, "refund_id": shown.refunds[0].id});
    let event = json!({"type": "refund.failed", "data": {"object": {"status": "failed", "metadata": about}}});
    for _ in 0..2 {
        assert_eq!(send(&url, &event, WEBHOOK_SECRET, Duration::ZERO).await.0.as_u16(), 200);
        let shown = eventually(SOON, || async {
            let shown = stripe.shop.shown(&order).await;
            if shown.refunds[0].status == RefundStatus::Failed { Ok(shown) } else { Err(format!("{shown:?}")) }
        })
        .await;
        assert_eq!((shown.status, shown.refunded.is_zero()), (PaymentStatus::Captured, true));
    }
    assert_eq!(stripe.shop.wait_for_event(&order, "RefundReturned", 1).await["amount"]["amount"], "6.00");
    let transferred =
        CreateRefund { reason: "by bank transfer".to_owned(), returned_elsewhere: true, ..CreateRefund::default() };
    let booked = stripe.shop.service.refund(&admin(), shown.id, transferred).await.unwrap();
    assert_eq!(stripe.shop.wait_for_event(&order, "PaymentRefunded", 2).await["complete"], true);
    let about = json!({"payment_id": shown.id, "refund_id": booked.id});
    let event = json!({"type": "refund.failed", "data": {"object": {"status": "failed", "metadata": about}}});
    assert_eq!(send(&url, &event, WEBHOOK_SECRET, Duration::ZERO).await.0.as_u16(), 200);
    assert_eq!(stripe.shop.shown(&order).await.status, PaymentStatus::Refunded, "Stripe was not involved");
    shutdown.cancel();
    stripe.shop.close().await;
}

#[tokio::test]
async fn webhooks_are_rejected_without_a_configured_secret() {
    let (shop, shutdown) = (Shop::open().await, CancellationToken::new());
    let url = address(&shop, &shutdown).await;
    let (status, outcome) = send(&url, &json!({}), "", Duration::ZERO).await;
    assert_eq!((status.as_u16(), &outcome["error"]), (404, &"webhooks_not_configured".into()));
    // Sends the webhook as the gateway forwards it.
    let http = PaymentsClient::http(url.strip_suffix("/webhooks/stripe").unwrap()).unwrap();
    let refused = http.receive_stripe_event(&admin(), "t=1,v1=00", "{}".into()).await.unwrap_err();
    assert_eq!(refused.code, "webhooks_not_configured");
    shutdown.cancel();
    shop.close().await;
}
