//! The list of problems, its alerts and `/health/shop`. Outages and replicas are tested in `crates/admin-api`.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::routing::post;
use axum::{Json, Router};
use serde_json::{Value, json};
use service::Role;
use testkit::{FaultProxy, MailServer, PayPalPeer, connect, eventually};
use tokio::net::TcpListener;

use crate::support::{Client, Shop, client::http};

const SOON: Duration = Duration::from_secs(60);
const KINDS: [&str; 12] = [
    "backup_failed",
    "backup_overdue",
    "checkouts_failing",
    "dead_letters",
    "disk_low",
    "emails_failing",
    "events_unsent",
    "orders_stuck",
    "payment_key_refused",
    "proxy_unlisted",
    "secrets_unreadable",
    "webhooks_failing",
];

/// A database that is too full for new carts, and the states that take hours to reach.
const BREAK: &str = "
    CREATE FUNCTION cart.no_space() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE disk_full; END $$;
    CREATE TRIGGER no_space BEFORE INSERT ON cart.carts EXECUTE FUNCTION cart.no_space();
    UPDATE orders.saga_states SET status = 'STUCK', ending = 'FAILURE', compensation_log = '{REOPEN}', asked = 10
        WHERE status = 'COMPENSATED';
    UPDATE orders.orders SET status = 'FAILED' WHERE status = 'COMPENSATED';
    INSERT INTO cart.outbox (event_id, recorded_at, failed_at) SELECT event_id, recorded_at, now() FROM cart.events LIMIT 1;
    INSERT INTO users.backup_schedule (destination, due_at, failure) VALUES ('/backups', now() - interval '1 day', 'no space')";
const BREAK_WEBHOOK: &str = "
    UPDATE webhooks SET secret = 'encrypted:';
    UPDATE webhook_deliveries SET created_at = now() - interval '1 hour'";
const REPAIR: &str = "
    DROP TRIGGER no_space ON cart.carts;
    UPDATE orders.mails SET next_attempt_at = now();
    UPDATE users.backup_schedule SET due_at = now() + interval '1 day', failure = NULL";

/// Stores the requests to `/alerts`, and accepts those to `/working`.
struct Receiver {
    url: String,
    alerts: Arc<Mutex<Vec<Value>>>,
}

impl Receiver {
    async fn start() -> Receiver {
        let alerts = Arc::new(Mutex::new(Vec::new()));
        let stored = alerts.clone();
        let store = move |Json(alert): Json<Value>| async move { stored.lock().expect("a lock").push(alert) };
        let router = Router::new().route("/alerts", post(store)).route("/working", post(async || "ok"));
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        tokio::spawn(async move { axum::serve(listener, router).await });
        Receiver { url, alerts }
    }

    /// Waits until this list of the alerts has named each kind exactly once.
    async fn has_each_once(&self, list: &str) {
        eventually(SOON, || async {
            let alerts = self.alerts.lock().expect("a lock");
            let items = alerts.iter().flat_map(|alert| alert[list].as_array().expect("a list"));
            let mut kinds: Vec<&str> = items.filter_map(|item| item.get("kind").unwrap_or(item).as_str()).collect();
            kinds.sort_unstable();
            if kinds == KINDS { Ok(()) } else { Err(format!("{list}: {kinds:?}")) }
        })
        .await;
    }
}

async fn health(shop: &Shop, path: &str) -> u16 {
    http().get(format!("{}{path}", shop.url("gateway"))).send().await.expect("a response").status().as_u16()
}

async fn listed(admin: &Client) -> Value {
    admin.graphql(r#"{ shopProblems(language: "de-AT") { title } }"#, json!({})).await["shopProblems"].take()
}

#[tokio::test(flavor = "multi_thread")]
async fn each_problem_is_reported_once_and_clears() {
    let (mut mail, paypal, receiver) = tokio::join!(MailServer::start(), PayPalPeer::start(), Receiver::start());
    let smtp = FaultProxy::of_url(mail.url()).await;
    let (smtp_url, alert_url) = (smtp.rewrite(mail.url()), format!("{}/alerts", receiver.url));
    let settings = [
        ("SMTP_URL", smtp_url.as_str()),
        ("MAIL_FROM", "orders@example.com"),
        ("SHOP_URL", "https://shop.example.com"),
        ("ALERT_URL", alert_url.as_str()),
        ("WEBHOOKS_ALLOW_PRIVATE", "true"),
        ("PAYPAL_CLIENT_SECRET", "revoked"),
        ("PAYMENTS_SWEEP_S", "1"),
        ("PROBLEMS_CHECK_S", "1"),
        ("PROBLEMS_DISK_PATH", "."),
        ("PROBLEMS_DISK_MIN_MB", "999999999999"),
    ];
    let mut shop = Shop::with_settings(&[&paypal.settings()[..], &settings[..]].concat(), None).await;
    let admin = shop.client().signed_in(Role::Admin);
    admin.mutate("UpdateShop", "", json!({"name": "Teahouse", "notificationEmails": ["owner@example.com"]})).await;
    let product = admin.create_product("Ceylon", "3.90", 9).await;
    let shopper = shop.client().signed_in(Role::User);
    let declined = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_chargeDeclined").await;
    shopper.order_in(&declined, &["COMPENSATED"], SOON).await;
    assert_eq!(mail.next_email().await.subject, "[Teahouse] The server is running out of disk space");
    assert_eq!(listed(&admin).await, json!([{"title": "Der Speicherplatz des Servers wird knapp"}]));
    let owner = shop.database.owner().await;
    let recorded = "SELECT FROM users.problem_alerts WHERE ledger::text LIKE '%owner@%'";
    eventually(SOON, || async { owner.query_one(recorded, &[]).await.map_err(|error| error.to_string()) }).await;

    smtp.cut();
    let guest = shop.client().as_guest("ada@example.com").await;
    guest.checkout(&guest.cart_with(&product, 1).await, "pm_card_visa").await;
    admin.mutate("TestPayPalConnection", "", json!({})).await;
    shop.publish("cart.events", &[("cart.checkout_initiated", "not JSON")]).await;
    let input = json!({"url": format!("{}/missing", receiver.url), "events": ["order.shipped"]});
    let webhook = admin.mutate("CreateWebhook", "webhook { id }", input).await["webhook"].take();
    admin.mutate("TestWebhook", "", webhook.clone()).await;
    connect(shop.analytics_url()).await.batch_execute(BREAK_WEBHOOK).await.expect("break the webhook");
    owner.batch_execute(BREAK).await.expect("break the shop");
    for _ in 0..3 {
        shop.client().try_mutate("CreateCart", "", json!({})).await.expect_err("a full disk");
    }
    shop.client().with_header("x-forwarded-for", "198.51.100.7").graphql("{ __typename }", json!({})).await;
    receiver.has_each_once("problems").await;
    assert_eq!([health(&shop, "/health/shop").await, health(&shop, "/health").await], [503, 200]);
    let doctor = shop.command(&["doctor"]).env_remove("SMTP_URL").output().expect("run prost");
    let found = String::from_utf8_lossy(&doctor.stdout);
    assert!(found.contains("bad   problems: Emails cannot be sent"), "{found}");

    shop.stop_gracefully("all").await;
    smtp.pass();
    owner.batch_execute(REPAIR).await.expect("repair the shop");
    shop.change_setting("PROBLEMS_DISK_MIN_MB", Some("1"));
    shop.start_with("all", &paypal.settings());
    shop.ready().await;
    shop.run(&["saga", "retry", &declined]);
    shop.run(&["outbox", "retry", "--all"]);
    shop.run(&["dlq", "discard", "--all", "--reason", "made by a test"]);
    admin.mutate("RotateWebhookSecret", "", webhook.clone()).await;
    admin.mutate("UpdateWebhook", "", json!({"id": webhook["id"], "url": format!("{}/working", receiver.url)})).await;
    admin.mutate("TestWebhook", "", webhook).await;

    receiver.has_each_once("resolved").await;
    receiver.has_each_once("problems").await;
    assert_eq!((health(&shop, "/health/shop").await, listed(&admin).await), (200, json!([])));
    loop {
        let text = mail.next_email().await.text;
        if text.contains("running out of disk space") {
            assert!(text.contains("Resolved: The server is running out of disk space"), "{text}");
            break;
        }
    }
}
