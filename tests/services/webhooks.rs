//! Webhooks from the event to the receiver, managed through the REST client.

mod fixture;

use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::http::HeaderMap;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use domain::{CorrelationId, Currency, Money, OrderId, UserId};
use events::{Draft, Event, OrderDelivered, PaymentRefunded, ProductUpdated};
use fixture::{ORDER, PRODUCT, Receiver, Shop, subscription};
use hmac::{Hmac, KeyInit, Mac};
use serde_json::{Value, json};
use service::guarded_client::Hosts;
use service::jobs::Jobs;
use service::{Caller, Claims, IdempotencyKey, Permission, Role};
use sha2::Sha256;
use tokio_util::sync::CancellationToken;
use webhooks_client::WebhookDeliveryStatus::{Failed, Pending, Succeeded};
use webhooks_client::{UpdateWebhook, WebhooksApi};

fn eur(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

fn draft(event: &impl Event) -> Draft {
    Draft::new(event, 1, CorrelationId::new(), "test")
}

fn delivered(order_id: OrderId) -> Draft {
    draft(&OrderDelivered { order_id, user_id: UserId::new(), statuses: Vec::new() })
}

fn is_signed_with((headers, body): &(HeaderMap, String), secret: Option<&str>) -> bool {
    let header = |name: &str| headers[name].to_str().unwrap();
    let key = STANDARD.decode(secret.unwrap().strip_prefix("whsec_").unwrap()).unwrap();
    let signed = format!("{}.{}.{body}", header("webhook-id"), header("webhook-timestamp"));
    let mac = Hmac::<Sha256>::new_from_slice(&key).unwrap().chain_update(signed).finalize().into_bytes();
    header("webhook-signature").split(' ').any(|signature| signature == format!("v1,{}", STANDARD.encode(mac)))
}

/// Returns the JSON example under a heading of the manual.
fn documented(heading: &str) -> Value {
    let page = include_str!("../../docs/developers/webhooks.md");
    let (_, rest) = page.split_once(&format!("### {heading}\n\n```json")).unwrap();
    serde_json::from_str(rest.split_once("```").unwrap().0).unwrap()
}

#[tokio::test]
async fn payloads_are_signed_sent_once_and_as_documented() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    let events = ["order.refunded", "order.delivered", "product.updated", "inventory.changed"];
    let created = shop.subscribe(&receiver.url, &events).await;
    let order_id = ORDER.parse().unwrap();
    let refund = PaymentRefunded { order_id, payment_id: None, amount: Some(eur("5.00")), complete: false };
    let edit = json!({"product_id": PRODUCT, "sku": "MUG-1", "name": "Mug", "price": eur("10.00"), "deleted": false,
        "stock_change": "also"});
    let edit: ProductUpdated = serde_json::from_value(edit).unwrap();
    let unknown = OrderId::new();
    shop.publish(&[draft(&refund), draft(&edit), delivered(unknown)]).await;
    shop.idle().await;
    testkit::eventually(fixture::SOON, async || {
        let log = shop.log(&shop.admin, created.webhook.id).await;
        let sent = log.iter().filter(|delivery| delivery.status == Succeeded).count();
        if sent == 4 { Ok(()) } else { Err(format!("{log:#?}")) }
    })
    .await;

    let requests = receiver.received(4).await;
    assert!(requests.iter().all(|request| is_signed_with(request, created.secret.as_deref())));
    let bodies: Vec<Value> = requests.iter().map(|(_, body)| serde_json::from_str(body).unwrap()).collect();
    let data = |kind: &str| bodies.iter().find(|body| body["type"] == kind).unwrap()["data"].clone();
    let mut test_order = documented("Order");
    assert_eq!(std::mem::replace(&mut test_order["test"], json!(true)), false);
    assert_eq!(data("order.refunded"), test_order);
    assert_eq!(data("product.updated"), documented("Product"));
    assert_eq!(data("inventory.changed"), documented("Inventory"));
    assert_eq!(data("order.delivered"), json!({"id": unknown, "deleted": true}));

    shop.publish(&[draft(&refund)]).await;
    shop.idle().await;
    assert_eq!(shop.log(&shop.admin, created.webhook.id).await.len(), 4, "the refund was repeated under a new id");
}

#[tokio::test]
async fn retries_and_replays_repeat_the_id_and_body() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(307).await);
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    shop.publish(&[delivered(ORDER.parse().unwrap())]).await;
    let retried = shop.newest(id, |delivery| delivery.attempts.len() >= 2).await;
    assert_eq!((retried.status, retried.attempts[0].status_code), (Pending, Some(307)));
    assert_eq!(retried.attempts[0].response_body.as_ref().unwrap().len(), 1000);

    shop.sql("UPDATE webhook_deliveries SET failures = 24, next_attempt_at = now()").await;
    shop.newest(id, |delivery| delivery.status == Failed).await;
    assert_eq!(shop.api.webhook(&shop.admin, id).await.unwrap().failed_count, 1);
    receiver.respond_with(200);
    assert_eq!(shop.api.replay_failed(&shop.admin, id).await.unwrap().count, 1);
    shop.newest(id, |delivery| delivery.status == Succeeded).await;
    assert_eq!(shop.api.replay(&shop.admin, retried.id).await.unwrap().status, Pending);
    let replayed = shop.newest(id, |delivery| delivery.status == Succeeded).await;

    let requests = receiver.requests();
    assert_eq!(requests.len(), replayed.attempts.len(), "no redirect was followed");
    for (headers, body) in requests {
        assert_eq!(headers["webhook-id"], replayed.message_id.as_str());
        assert_eq!(Some(body), replayed.payload);
    }
}

#[tokio::test]
async fn deliveries_wait_for_their_source_without_an_attempt() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    shop.orders_are_down.store(true, Ordering::SeqCst);
    shop.publish(&[delivered(OrderId::new())]).await;
    let waiting = shop.newest(id, |delivery| delivery.waiting_reason.is_some()).await;
    assert!(waiting.waiting_reason.unwrap().contains("orders service"));
    shop.orders_are_down.store(false, Ordering::SeqCst);
    let sent = shop.newest(id, |delivery| delivery.status == Succeeded).await;
    assert_eq!((sent.attempts.len(), sent.waiting_reason), (1, None));
}

#[tokio::test]
async fn a_message_that_has_long_failed_to_load_is_tried_less_often() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    shop.orders_are_down.store(true, Ordering::SeqCst);
    shop.publish(&[delivered(OrderId::new())]).await;
    shop.newest(id, |delivery| delivery.waiting_reason.is_some()).await;
    shop.sql("UPDATE webhook_messages SET created_at = now() - interval '1 day', load_at = now()").await;
    shop.until("SELECT load_at - now() BETWEEN '1 minute' AND '3 minutes' FROM webhook_messages").await;
}

#[tokio::test]
async fn a_silent_endpoint_delays_no_other_and_its_deliveries_keep_their_place() {
    let shop = Shop::start(Hosts::Any).await;
    let (silent, healthy) = (Receiver::start(Receiver::SILENT).await, Receiver::start(200).await);
    shop.subscribe(&silent.url, &["order.delivered"]).await;
    shop.subscribe(&healthy.url, &["order.delivered"]).await;
    shop.publish(&Vec::from_iter((0..60).map(|_| delivered(OrderId::new())))).await;
    healthy.received(60).await;
    assert_eq!(silent.received(16).await.len(), 16, "its first requests are still open");
    // 16 are running, and 16 stay leased to follow them.
    shop.until("SELECT count(*) = 28 FROM webhook_deliveries WHERE next_attempt_at = 'epoch'").await;
}

#[tokio::test]
async fn a_failing_endpoint_gets_only_probes_until_one_succeeds() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(503).await);
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    shop.api.send_test(&shop.admin, id).await.unwrap();
    let backlog = "INSERT INTO webhook_deliveries (id, webhook_id, message_id, awaits_body, next_attempt_at)
        SELECT lpad(n::text, 32, 'f')::uuid, webhook_id, message_id, false, now()
        FROM webhook_deliveries, generate_series(1, 500) AS n";
    shop.sql(backlog).await;
    receiver.received(50).await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    let sent = receiver.requests().len();
    assert!(sent < 300, "{sent} is more than 50 failures, the 200 that were leased by then, and the probes");

    receiver.respond_with(200);
    shop.until("SELECT bool_and(status = 'SUCCEEDED') FROM webhook_deliveries").await;
}

#[tokio::test]
async fn deliveries_and_payloads_are_deleted_after_30_days() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    let mut messages = Vec::new();
    for days in [31, 29] {
        let delivery = shop.api.send_test(&shop.admin, id).await.unwrap();
        shop.newest(id, |delivery| delivery.status == Succeeded).await;
        let old_id = database::first_id_days_ago!("DAYS").replace("DAYS", &days.to_string());
        let age = format!(
            "WITH aged AS (UPDATE webhook_deliveries SET id = {old_id} WHERE id = '{}' RETURNING message_id)
             UPDATE webhook_messages SET created_at = now() - interval '{days} days' FROM aged WHERE id = message_id",
            delivery.id
        );
        shop.sql(&age).await;
        messages.push(delivery.message_id);
    }
    // A worker prunes when it starts.
    tokio::spawn(webhooks::work(shop.webhooks.clone(), Jobs::new("analytics", CancellationToken::new())));
    shop.until("SELECT count(*) = 1 FROM webhook_messages").await;
    shop.until("SELECT count(*) = 1 FROM webhook_deliveries").await;
    assert_eq!(shop.log(&shop.admin, id).await[0].message_id, messages[1]);
}

#[tokio::test]
async fn gone_disables_a_webhook_which_keeps_its_pending_deliveries() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(410).await);
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    shop.api.send_test(&shop.admin, id).await.unwrap();
    shop.newest(id, |delivery| !delivery.attempts.is_empty()).await;
    shop.publish(&[delivered(OrderId::new())]).await;
    shop.idle().await;
    let gone = shop.api.webhook(&shop.admin, id).await.unwrap();
    assert_eq!((gone.enabled, gone.disabled_reason.is_some(), gone.pending_count), (false, true, 1));

    receiver.respond_with(200);
    let enable = UpdateWebhook { enabled: Some(true), ..Default::default() };
    assert_eq!(shop.api.update(&shop.admin, id, enable).await.unwrap().disabled_reason, None);
    shop.newest(id, |delivery| delivery.status == Succeeded).await;
}

#[tokio::test]
async fn replaced_secrets_sign_until_they_expire_and_a_rotation_stores_none_in_its_response() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    let old = shop.subscribe(&receiver.url, &["order.delivered"]).await;
    let id = old.webhook.id;
    let once = shop.admin.with_idempotency_key(Some(IdempotencyKey::new("rotate").unwrap()));
    let new = shop.api.rotate_secret(&once, id).await.unwrap();
    assert_eq!(shop.api.rotate_secret(&once, id).await.unwrap(), new);
    let owner = shop.db.owner().await;
    let leaks = owner.query("SELECT 1 FROM idempotency_records WHERE result::text LIKE '%whsec%'", &[]).await;
    assert!(leaks.unwrap().is_empty());

    let newest = shop.api.rotate_secret(&shop.admin, id).await.unwrap();
    shop.api.send_test(&shop.admin, id).await.unwrap();
    receiver.received(1).await;
    shop.sql("UPDATE webhooks SET previous_secret_expires_at = now()").await;
    shop.api.send_test(&shop.admin, id).await.unwrap();
    let requests = receiver.received(2).await;
    let signers =
        |index: usize| [&old, &new, &newest].map(|issued| is_signed_with(&requests[index], issued.secret.as_deref()));
    assert_eq!([signers(0), signers(1)], [[true, true, true], [true, false, true]]);
}

#[tokio::test]
async fn an_upgraded_shop_encrypts_on_request_and_deliveries_wait_for_a_lost_secret() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    let vault = |keyring| webhooks::vault(shop.db.database(analytics::SERVICE, analytics::SCHEMA), keyring, None);
    shop.sql("DELETE FROM secret_encryption").await;
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    let old = shop.api.rotate_secret(&shop.admin, id).await.unwrap();
    assert_eq!(vault(fixture::keyring()).survey().await.unwrap().plain, 2);
    shop.api.encrypt_secrets(&shop.admin).await.unwrap();
    shop.until("SELECT w::text NOT LIKE '%whsec%' FROM webhooks w").await;
    shop.api.send_test(&shop.admin, id).await.unwrap();
    assert!(is_signed_with(&receiver.received(1).await[0], old.secret.as_deref()));
    shop.newest(id, |delivery| delivery.status == Succeeded).await;

    let lost = secrets::Keyring::of_jwt_secret("a lost key").with_exported(&fixture::keyring().export()).unwrap();
    assert_eq!(vault(lost).reseal().await.unwrap(), 2);
    assert_eq!(vault(fixture::keyring()).survey().await.unwrap().unreadable, 1);
    // A sequence is not rolled back, so it shows that the worker has tried.
    shop.sql(
        "CREATE SEQUENCE leases; GRANT ALL ON leases TO PUBLIC;
         ALTER TABLE webhook_deliveries ADD CHECK (CASE WHEN next_attempt_at > now() THEN nextval('leases') > 0 END)",
    )
    .await;
    shop.api.send_test(&shop.admin, id).await.unwrap();
    shop.until("SELECT is_called FROM leases").await;
    let new = shop.api.rotate_secret(&shop.admin, id).await.unwrap();
    assert!(is_signed_with(&receiver.received(2).await[1], new.secret.as_deref()));
    assert_eq!(shop.newest(id, |delivery| delivery.status == Succeeded).await.attempts.len(), 1);
    assert_eq!(vault(fixture::keyring()).survey().await.unwrap().unreadable, 0);
}

#[tokio::test]
async fn a_shop_encrypts_only_its_own_secrets_in_a_shared_database() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    shop.sql("DELETE FROM secret_encryption").await;
    for name in ["one", "two"] {
        shop.subscribe(&receiver.url, &["order.delivered"]).await;
        shop.sql(&format!("UPDATE webhooks SET shop = '{name}' WHERE shop IS NULL")).await;
    }
    shop.sql(
        "INSERT INTO secret_encryption VALUES ('one');
         DO $$ BEGIN EXECUTE format('COMMENT ON DATABASE %I IS %L', current_database(),
             'Reports of the Prost shop one, Reports of the Prost shop two'); END $$",
    )
    .await;
    for (name, encrypted) in [("two", 0), ("one", 1)] {
        let database = shop.db.database(analytics::SERVICE, analytics::SCHEMA);
        let vault = webhooks::vault(database, fixture::keyring(), Some(name.to_owned()));
        assert_eq!(vault.reseal().await.unwrap(), encrypted);
    }
}

#[tokio::test]
async fn loopback_is_refused_by_address_and_by_name() {
    let (shop, receiver) = (Shop::start(Hosts::Public).await, Receiver::start(200).await);
    for host in ["127.0.0.1", "localhost"] {
        let id = shop.subscribe(&receiver.url.replace("127.0.0.1", host), &["order.delivered"]).await.webhook.id;
        shop.api.send_test(&shop.admin, id).await.unwrap();
        let refused = shop.newest(id, |delivery| !delivery.attempts.is_empty()).await;
        assert!(refused.attempts[0].error.as_ref().unwrap().contains("WEBHOOKS_ALLOW_PRIVATE=true"), "{refused:?}");
    }
    assert!(receiver.requests().is_empty());
}

#[tokio::test]
async fn webhooks_are_limited_and_reveal_nothing_without_the_permission_of_their_events() {
    let (shop, receiver) = (Shop::start(Hosts::Any).await, Receiver::start(200).await);
    let id = shop.subscribe(&receiver.url, &["order.delivered"]).await.webhook.id;
    shop.publish(&[delivered(ORDER.parse().unwrap())]).await;
    shop.newest(id, |delivery| delivery.status == Succeeded).await;
    let products = UpdateWebhook { events: Some(vec!["product.created".to_owned()]), ..Default::default() };
    shop.api.update(&shop.admin, id, products).await.unwrap();

    let scopes = [Permission::SystemWrite, Permission::CatalogueRead].into_iter().collect();
    let claims = Claims { scopes, ..Claims::new(UserId::new(), "a@example.com", "a", Role::User) };
    let token = shop.keys.sign(&claims).unwrap();
    let staff = Caller::anonymous(CorrelationId::new()).with_token(&shop.keys, token.reveal()).unwrap();
    let seen = shop.log(&staff, id).await.remove(0);
    assert_eq!((&seen.payload, &seen.attempts[0].response_body), (&None, &None));
    assert_eq!(shop.api.delivery(&staff, seen.id).await.unwrap(), seen);
    assert!(shop.api.delivery(&shop.admin, seen.id).await.unwrap().payload.is_some());
    assert_eq!(shop.api.replay(&staff, seen.id).await.unwrap_err().status, 403);
    assert_eq!(shop.api.update(&staff, id, UpdateWebhook::default()).await.unwrap_err().status, 403);

    let mut codes = Vec::new();
    for event in ["order.confirmed", "order.placed", "product.created", "product.created", "product.created"] {
        let created = shop.api.create(&staff, subscription(&receiver.url, &[event])).await;
        codes.push(created.map_or_else(|error| error.code.into_owned(), |_| "created".to_owned()));
    }
    assert_eq!(codes, ["forbidden", "validation_failed", "created", "created", "too_many_webhooks"]);

    shop.api.delete(&shop.admin, id).await.unwrap();
    assert_eq!(shop.api.delivery(&shop.admin, seen.id).await.unwrap_err().code, "webhook_delivery_not_found");
}
