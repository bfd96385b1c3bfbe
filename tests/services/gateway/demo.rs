//! Tests of the demo shop's features.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use domain::EventId;
use events::topology::Exchange;
use futures_util::FutureExt;
use gateway::{Demo, DemoLogin};
use messaging::Poison;
use serde_json::json;
use service::Role;
use shop_settings::{OptionalShop, Shop};

use crate::gateway::support::Running;

const LOGINS: &str = "{ demo { logins { email password role } } }";
const POISON: &str = "mutation { sendPoisonMessage(input: {}) { queue queues eventId userErrors { code } } }";

fn demo(sent: Arc<AtomicU32>, event_id: EventId) -> Arc<Demo> {
    let login = DemoLogin { email: "demo@prost.example".into(), password: "demo".into(), role: Role::Admin };
    let queues = vec!["products.orders.events.queue".to_owned(), "analytics.orders.events.queue".to_owned()];
    let poison = Poison { event_id, exchange: Exchange::Orders, queues };
    let send = move || {
        sent.fetch_add(1, Ordering::SeqCst);
        let poison = poison.clone();
        async move { Ok(poison) }.boxed()
    };
    Demo::new(vec![login], Arc::new(send))
}

/// Starts a demo's gateway. Without `settings`, the cart service has never responded.
fn running_demo(demo: Arc<Demo>, settings: Option<Shop>) -> Running {
    Running::with(|config| {
        (config.demo, config.shop) = (Some(demo), OptionalShop::default());
        if let Some(settings) = settings {
            config.shop.set(settings);
        }
    })
}

#[tokio::test]
async fn a_demo_shop_lists_its_logins_and_lets_admins_send_poison_messages() {
    let (sent, event_id) = (Arc::new(AtomicU32::new(0)), EventId::new());
    let running = running_demo(demo(sent.clone(), event_id), Some(Shop::default()));
    let login = json!({"email": "demo@prost.example", "password": "demo", "role": "ADMIN"});
    assert_eq!(running.post(LOGINS, None).await["data"], json!({"demo": {"logins": [login]}}));
    assert!(running.get("/favicon.ico").await.2.contains("<path"), "the icon is the demo's glass");
    let customer = running.shop.token(Role::User);
    for (token, code) in [(None, "UNAUTHENTICATED"), (Some(customer.as_str()), "FORBIDDEN")] {
        assert_eq!(running.post(POISON, token).await["errors"][0]["extensions"]["code"], code);
    }
    assert_eq!(sent.load(Ordering::SeqCst), 0);
    let payload =
        running.post(POISON, Some(&running.shop.token(Role::Admin))).await["data"]["sendPoisonMessage"].clone();
    assert_eq!((&payload["queue"], &payload["eventId"]), (&json!("products.orders.events.queue"), &json!(event_id)));
    assert_eq!((payload["queues"].as_array().unwrap().len(), sent.load(Ordering::SeqCst)), (2, 1));
}

#[tokio::test]
async fn sending_a_poison_message_is_idempotent() {
    let sent = Arc::new(AtomicU32::new(0));
    let running = running_demo(demo(sent.clone(), EventId::new()), Some(Shop::default()));
    let admin = running.shop.token(Role::Admin);
    let keyed = |key: &str| POISON.replace("{}", &format!("{{idempotencyKey: \"{key}\"}}"));
    let (first, again, other) = (keyed("once"), keyed("once"), keyed("another"));
    let responses = tokio::join!(running.post(&first, Some(&admin)), running.post(&again, Some(&admin)));
    assert_eq!((&responses.0, sent.load(Ordering::SeqCst)), (&responses.1, 1));
    running.post(&other, Some(&admin)).await;
    for _ in 0..2 {
        running.post(POISON, Some(&admin)).await;
    }
    assert_eq!(sent.load(Ordering::SeqCst), 4, "a different or missing key sends a new poison message");
}

#[tokio::test]
async fn a_former_demo_has_its_initial_as_its_icon() {
    for shop in [Shop { live: true, ..Shop::default() }, Shop { demo_removed: true, ..Shop::default() }] {
        let running = running_demo(demo(Arc::default(), EventId::new()), Some(shop));
        assert!(running.get("/favicon.ico").await.2.contains(">P</text>"));
    }
}

#[tokio::test]
async fn demo_features_are_unavailable_outside_a_demo_shop() {
    let ended =
        [Some(Shop { live: true, ..Shop::default() }), Some(Shop { demo_removed: true, ..Shop::default() }), None];
    let ended = ended.map(|settings| running_demo(demo(Arc::default(), EventId::new()), settings));
    for running in ended.into_iter().chain([Running::new()]) {
        assert_eq!(running.post(LOGINS, None).await, json!({"data": {"demo": null}}));
        let payload =
            running.post(POISON, Some(&running.shop.token(Role::Admin))).await["data"]["sendPoisonMessage"].clone();
        let refused = json!([{"code": "NO_DEMO"}]);
        assert_eq!(payload, json!({"queue": null, "queues": [], "eventId": null, "userErrors": refused}));
    }
}
