//! Crash recovery of PayPal payments, SEPA debits and an unreliable app for payments and labels, with orders at every
//! step when the kill comes.
//!
//! By default, the three services of the saga are killed together. `CRASH_EACH_SERVICE=1` kills every service alone, and
//! also takes every step while that service is down.

use serde_json::{Value, json};
use service::Role;
use testkit::{PayPalPeer, StripePeer, eventually};
use tokio::task::JoinSet;

use self::Step::{Cancel, CheckOut, Decline, Delay, Fail, Pay, Succeed};
use super::{RECOVERY, labels};
use crate::paying::paypal::control;
use crate::paying::stripe;
use crate::support::app::App;
use crate::support::hosted::persist;
use crate::support::shop::SERVICES;
use crate::support::{Client, Shop, Transport, oracle};

const PRICE_CENTS: i64 = 300;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Step {
    CheckOut,
    Pay,
    Decline,
    /// Pays with a delayed method, which goes on to `Succeed` or `Fail`.
    Delay,
    Succeed,
    Fail,
    Cancel,
}

/// A payment method, its steps, and the order's final status.
type Script = (&'static str, &'static [Step], &'static str);

const SCRIPTS: [Script; 12] = [
    ("app", &[CheckOut, Pay], "CONFIRMED"),
    ("app", &[CheckOut, Pay, Cancel], "CANCELLED"),
    ("app", &[CheckOut, Cancel, Pay], "CANCELLED"),
    ("app", &[CheckOut, Delay, Fail], "COMPENSATED"),
    ("paypal", &[CheckOut, Pay], "CONFIRMED"),
    ("paypal", &[CheckOut, Decline], "COMPENSATED"),
    ("paypal", &[CheckOut, Cancel, Pay], "CANCELLED"),
    ("paypal", &[CheckOut, Delay, Succeed, Cancel], "CANCELLED"),
    ("paypal", &[CheckOut, Delay, Cancel, Succeed], "CANCELLED"),
    ("hosted", &[CheckOut, Delay, Succeed], "CONFIRMED"),
    ("hosted", &[CheckOut, Delay, Fail], "COMPENSATED"),
    ("hosted", &[CheckOut, Delay, Cancel, Succeed], "CANCELLED"),
];

struct Purchase {
    script: Script,
    method: String,
    steps_done: usize,
    shopper: Client,
    cart: String,
    order: String,
    page: String,
}

impl Purchase {
    async fn new(shop: &Shop, product: &str, script: Script) -> Purchase {
        let shopper = shop.client().signed_in(Role::User);
        let cart = shopper.cart_with(product, 1).await;
        Purchase {
            script,
            method: script.0.to_owned(),
            steps_done: 0,
            shopper,
            cart,
            order: String::new(),
            page: String::new(),
        }
    }

    /// Takes the steps up to, and not including, the one with the index `end`.
    async fn advance(mut self, end: usize) -> Purchase {
        for step in &self.script.1[self.steps_done..end] {
            Box::pin(self.take(*step)).await;
        }
        Purchase { steps_done: end, ..self }
    }

    async fn finish(self) -> Script {
        let script = self.script;
        let order = self.advance(script.1.len()).await.until(|_| true).await;
        assert_eq!(order["status"], script.2, "{script:?}");
        script
    }

    /// Takes a step, and waits for its effect on the order.
    async fn take(&mut self, step: Step) {
        match step {
            CheckOut => self.order = persist(|| self.check_out()).await,
            Pay => self.at_provider("approve", ("outcome", "pay")).await,
            Decline => self.at_provider("approve", ("outcome", "refuse")).await,
            Delay if self.script.0 != "hosted" => self.at_provider("approve", ("outcome", "delay")).await,
            Delay => self.at_provider("pay_session", ("method", "sepa_debit")).await,
            Succeed => self.at_provider("settle", ("outcome", "succeeded")).await,
            Fail => self.at_provider("settle", ("outcome", "failed")).await,
            Cancel => self.send("mutation($id: ID!) { cancelOrder(input: {id: $id}) { order { id } } }").await,
        }
        let order = self
            .until(|order| match step {
                CheckOut => order["paymentUrl"].is_string(),
                Delay => order["paymentProcessing"] == true && order["status"] == "INVENTORY_RESERVED",
                Cancel => order["status"] == "CANCELLED",
                Pay | Decline | Succeed | Fail => {
                    matches!(order["status"].as_str(), Some("CONFIRMED" | "COMPENSATED" | "CANCELLED"))
                }
            })
            .await;
        if step == CheckOut {
            order["paymentUrl"].as_str().expect("a page").clone_into(&mut self.page);
        }
    }

    async fn check_out(&self) -> Result<String, String> {
        let payload = self.shopper.try_checkout(&self.cart, &self.method, Some("the only checkout")).await?;
        payload["order"]["id"].as_str().map(str::to_owned).ok_or_else(|| payload.to_string())
    }

    /// Changes the payment at its provider, and returns to the shop.
    async fn at_provider(&self, route: &str, field: (&str, &str)) {
        let origin = reqwest::Url::parse(&self.page).expect("a URL").origin().ascii_serialization();
        control(&origin, route, &[("id", self.page.rsplit(['/', '=']).next().expect("an id")), field]).await;
        self.send("mutation($id: ID!) { checkPayment(input: {orderId: $id}) { userErrors { code } } }").await;
    }

    async fn send(&self, mutation: &str) {
        persist(|| self.shopper.try_graphql(mutation, json!({"id": self.order}))).await;
    }

    async fn until(&self, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let query = "query($id: ID!) { order(id: $id) { status paymentUrl paymentProcessing } }";
        let wait = persist(|| async {
            let order = self.shopper.try_graphql(query, json!({"id": self.order})).await?["order"].take();
            if is_wanted(&order) { Ok(order) } else { Err(order.to_string()) }
        });
        let Ok(order) = tokio::time::timeout(RECOVERY, wait).await else {
            panic!("{:?} is stuck: {:?}", self.script, self.shopper.try_graphql(query, json!({"id": self.order})).await)
        };
        order
    }
}

/// Returns a purchase before each step of each script.
async fn at_every_step(shop: &Shop, product: &str, app_method: &str) -> Vec<Purchase> {
    let mut purchases = JoinSet::new();
    for script in SCRIPTS {
        for step in 0..script.1.len() {
            let method = if script.0 == "app" { app_method } else { script.0 }.to_owned();
            purchases.spawn(Purchase { method, ..Purchase::new(shop, product, script).await }.advance(step));
        }
    }
    purchases.join_all().await
}

async fn payments_survive_kills(transport: Transport) {
    let (paypal, stripe) = tokio::join!(PayPalPeer::start(), StripePeer::start());
    let settings = [
        ("STRIPE_SECRET_KEY", stripe::KEY),
        ("STRIPE_API_BASE", stripe.url()),
        ("PAYMENTS_CALL_TIMEOUT_S", "2"),
        ("PAYMENTS_LEASE_S", "3"),
        ("WEBHOOKS_ALLOW_PRIVATE", "true"),
    ];
    let mut shop = Shop::in_processes_with(transport, &[&settings[..], &paypal.settings()].concat()).await;
    control(paypal.url(), "settings", &[("webhook", &format!("{}/webhooks/paypal", shop.url("gateway")))]).await;
    let admin = shop.client().signed_in(Role::Admin);
    admin
        .graphql("mutation { updateShop(input: {stripeDashboardMethods: true}) { userErrors { code } } }", json!({}))
        .await;
    let product = admin.create_product("Crash test", "3.00", 1_000).await;
    let app = App::start().await;
    app.books().unreliable_for = Some(shop.url("gateway"));
    let method = app.connect(&admin, &["PAYMENT"]).await;
    let method = method.as_str().expect("a payment method");
    admin.turn_labels_on(&app).await;
    wait_for_dashboard_methods(&shop, &product).await;

    let is_complete = std::env::var_os("CRASH_EACH_SERVICE").is_some();
    let rounds: Vec<&[&str]> =
        if is_complete { SERVICES.chunks(1).collect() } else { vec![&["payments", "orders", "products"]] };
    let mut ended = Vec::new();
    for killed in rounds {
        let delayed = if is_complete { at_every_step(&shop, &product, method).await } else { Vec::new() };
        let (interrupted, labels) = tokio::join!(
            Box::pin(at_every_step(&shop, &product, method)),
            Box::pin(labels::Interrupted::at_every_step(&shop, &app, &product)),
        );
        control(paypal.url(), "settings", &[("stall", "yes")]).await;
        app.books().stalled = Some(Default::default());
        let mut purchases: JoinSet<Script> = interrupted.into_iter().map(Purchase::finish).collect();
        // The providers have created payments, taken money and refunded some, and the shop knows of none of it.
        eventually(RECOVERY, || async {
            let stalled = control(paypal.url(), "books", &[]).await["stalled"].to_string();
            let (at_paypal, at_app) =
                (["orders", "capture", "refund"], ["payment.create", "payment.void", "payment.refund"]);
            let of_app = app.books().stalled.clone().unwrap_or_default();
            if at_app.iter().all(|call| of_app.contains(*call)) && at_paypal.iter().all(|call| stalled.contains(call)) {
                Ok(())
            } else {
                Err(format!("{stalled} {of_app:?}"))
            }
        })
        .await;
        for service in killed {
            shop.crash(service);
        }
        for purchase in delayed {
            purchases.spawn(purchase.finish());
        }
        control(paypal.url(), "settings", &[("stall", "")]).await;
        app.books().stalled = None;
        labels::Interrupted::resume(&shop, &app).await;
        for service in killed {
            shop.start(service);
        }
        shop.ready().await;
        Box::pin(labels.finish(&app)).await;
        ended.extend(purchases.join_all().await);
    }

    let sold = |method| ended.iter().filter(|script| (script.0, script.2) == (method, "CONFIRMED")).count() as i64;
    let expected = Value::from_iter(["paypal", "hosted", "app"].map(|method| sold(method) * PRICE_CENTS));
    eventually(RECOVERY, || async {
        let held = json!([control(paypal.url(), "books", &[]).await["net"], stripe::held(&stripe).await, app.held()]);
        if held == expected { Ok(()) } else { Err(format!("PayPal, Stripe and the app hold {held}, not {expected}")) }
    })
    .await;
    oracle::holds(&shop, 0, RECOVERY).await;
}

/// Opens and cancels Stripe pages until the payments service has heard of the setting.
async fn wait_for_dashboard_methods(shop: &Shop, product: &str) {
    let owner = shop.database.owner().await;
    eventually(RECOVERY, || async {
        Purchase::new(shop, product, ("hosted", &[CheckOut, Cancel], "CANCELLED")).await.finish().await;
        let pages = oracle::count(&owner, "SELECT count(*) FROM payments.stripe_sessions WHERE all_methods").await;
        if pages > 0 { Ok(()) } else { Err("only cards are offered".to_owned()) }
    })
    .await;
}

#[tokio::test]
async fn paypal_sepa_and_app_payments_and_labels_survive_kills_at_every_step() {
    Box::pin(payments_survive_kills(Transport::Postgres)).await;
    // Providers do not see the transport, and other tests kill each service on RabbitMQ.
    if testkit::is_exhaustive() {
        Box::pin(payments_survive_kills(Transport::Rabbit)).await;
    }
}
