//! Stripe provider tests against a stateful fake Stripe server.

mod charges;
mod connections;
mod dashboard;
mod delayed;
mod double;
mod holds;
mod movements;
mod polls;
mod refunds;
mod sessions;
mod stalled;
mod switched;
mod test_mode;
pub(crate) mod webhooks;

use std::sync::Arc;

use database::Database;
use payments::{Providers, Stripe, StripeConfig};
use payments_client::Payment;
use serde_json::Value;
use service::Env;
use testkit::{StripePeer, TestDatabase, eventually};

use crate::payments::support::{Order, SOON, Shop, fast_polling, migrations};

const WEBHOOK_SECRET: &str = "whsec_of_the_tests";

/// A shop and its fake Stripe.
struct StripeShop {
    shop: Shop,
    peer: StripePeer,
}

fn config(peer: &StripePeer) -> StripeConfig {
    let variables = [
        ("STRIPE_SECRET_KEY", "sk_test_of_the_tests"),
        ("STRIPE_WEBHOOK_SECRET", WEBHOOK_SECRET),
        ("STRIPE_API_BASE", peer.url()),
    ];
    StripeConfig::from_env(&Env::map(variables)).unwrap().unwrap()
}

impl StripeShop {
    async fn open() -> StripeShop {
        StripeShop::open_on(TestDatabase::reused(&migrations()).await, StripePeer::start().await).await
    }

    async fn open_on(test: TestDatabase, peer: StripePeer) -> StripeShop {
        let config = config(&peer);
        let stripe = |database: &Database| Providers::new(Arc::new(Stripe::new(&config, database.clone()).unwrap()));
        StripeShop { shop: Shop::open_on(test, fast_polling(), stripe).await, peer }
    }

    async fn paid(&self, amount: &str) -> Order {
        let order = Order::new("pm_card_visa", amount);
        self.shop.request(&order).await;
        self.shop.wait_for_event(&order, "PaymentProcessed", 1).await;
        order
    }

    /// Waits until the order's payment satisfies `is_wanted`, and returns it.
    async fn until(&self, order: &Order, is_wanted: impl Fn(&Payment) -> bool) -> Payment {
        eventually(SOON, || async {
            let payment = self.shop.shown(order).await;
            if is_wanted(&payment) { Ok(payment) } else { Err(format!("{payment:?}")) }
        })
        .await
    }

    /// Injects a fault into the next requests whose path ends with `path`; see [`StripePeer`].
    async fn inject_fault(&self, path: &str, how: &str, times: u32) {
        post(&self.peer, "/_config/faults", &[("path", path), ("how", how), ("times", &times.to_string())]).await;
    }

    /// Returns the payment intents of an order, in any status.
    async fn intents(&self, order: &Order) -> Vec<Value> {
        let listed = list(&self.peer, "/v1/payment_intents?limit=1000").await;
        let of_order = |intent: &Value| intent["metadata"]["order_id"] == order.id.to_string();
        listed.into_iter().filter(of_order).collect()
    }

    /// Returns the order's net amount at Stripe in cents: charged minus refunded.
    async fn net(&self, order: &Order) -> i64 {
        let mut net = 0;
        for intent in self.intents(order).await.iter().filter(|intent| intent["status"] == "succeeded") {
            let id = intent["id"].as_str().unwrap();
            let refunds = list(&self.peer, &format!("/v1/refunds?limit=1000&payment_intent={id}")).await;
            net += intent["amount_received"].as_i64().unwrap();
            net -= refunds
                .iter()
                .filter(|refund| refund["status"] != "failed")
                .map(|refund| refund["amount"].as_i64().unwrap())
                .sum::<i64>();
        }
        net
    }
}

async fn list(peer: &StripePeer, path: &str) -> Vec<Value> {
    let request = reqwest_client().get(format!("{}{path}", peer.url())).bearer_auth("sk_test_of_the_tests");
    let response: Value = request.send().await.unwrap().json().await.unwrap();
    response["data"].as_array().unwrap_or_else(|| panic!("{path}: {response}")).clone()
}

async fn post(peer: &StripePeer, path: &str, form: &[(&str, &str)]) -> Vec<u8> {
    let request = reqwest_client().post(format!("{}{path}", peer.url())).bearer_auth("sk_test_of_the_tests");
    let response = request.form(form).send().await.unwrap();
    assert!(response.status().is_success(), "{path}: {}", response.status());
    response.bytes().await.unwrap().to_vec()
}

/// Returns a client that needs no certificates.
pub(crate) fn reqwest_client() -> reqwest::Client {
    let url = "http://127.0.0.1".parse().unwrap();
    service::client::plain_client(&url, SOON).unwrap()
}
