//! Load for chaos runs: shoppers who keep retrying, some of whom disconnect mid-request.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use domain::UserId;
use rand::rngs::SmallRng;
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use serde_json::json;
use service::{Claims, Role, TokenKeys};
use tokio::sync::{Notify, watch};
use tokio::task::JoinSet;
use tokio::time::timeout;
use uuid::Uuid;

use super::after_sale;
use super::mixed::Market;
use super::stockroom::Stockroom;
use crate::support::Client;
use crate::support::app::App;
use crate::support::drafts::{draft_input, eur};
use crate::support::hosted::Pages;
use crate::support::promises::{Promise, Reported};
use crate::support::shop::JWT_SECRET;

const PRODUCTS: usize = 6;
/// Number of concurrent shoppers.
const SHOPPERS: usize = 24;
/// How long a shopper retries. The database may be down for two minutes, and a slow machine needs time to recover.
pub const TIMEOUT: Duration = Duration::from_secs(600);
/// Longer than any response of a healthy shop. A half-open connection never responds.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(20);
/// Every nth order gets a short subscription, which sees the outcome if no fault interferes.
const SUBSCRIBE_EVERY: usize = 4;
const SUBSCRIPTION_TIME: Duration = Duration::from_secs(2);
/// Share of the confirmed orders that get parcels, refunds or returns.
const AFTER_SALE: f64 = 0.4;
/// Share of the confirmed orders that get a label. Its purchase races with the order's other steps after the sale.
const LABELLED: f64 = 0.4;
/// Share of the labels that staff void.
const VOIDED: f64 = 0.3;
/// Share of the orders that a count, a transfer or a change of the bundle follows.
const STOCKROOM: f64 = 0.25;
/// Share of the orders that staff enter.
const BY_STAFF: f64 = 0.1;
/// Every nth order has mixed payments and edits.
const MIXED_EVERY: usize = 10;

/// The settings that a shop needs for this load.
pub const SETTINGS: [(&str, &str); 1] = [("WEBHOOKS_ALLOW_PRIVATE", "true")];

/// A running load of orders.
pub struct Load {
    /// Takes some payments, sells labels, gives discounts, and checks and taxes every order. It loses the first response
    /// to each request for a payment or a label.
    pub app: App,
    shoppers: JoinSet<Vec<Promise>>,
    progress: Arc<Progress>,
}

/// The products on sale, and a limited discount code.
#[derive(Clone)]
struct Goods {
    products: Vec<String>,
    code: String,
    app_method: String,
    market: Market,
    stockroom: Stockroom,
}

#[derive(Default)]
struct Progress {
    /// Orders that shoppers have claimed.
    taken: AtomicUsize,
    begun: AtomicUsize,
    changed: Notify,
    /// Number of orders that may start. It grows as the storm proceeds.
    allowed: watch::Sender<usize>,
}

impl Load {
    /// Prepares `orders` orders, which start as they are allowed. Stock is too low for all of them.
    pub async fn start(pages: Pages, orders: usize, seed: u64) -> Load {
        let client = Client::new(pages.gateway.clone());
        let (admin, app) = (client.signed_in(Role::Admin), App::start().await);
        app.books().unreliable_for = Some(pages.gateway.clone());
        let app_method = app.connect(&admin, &["PAYMENT", "CHECKOUT_RULES", "TAX", "DISCOUNTS", "LABELS"]).await;
        let app_method = app_method.as_str().expect("a payment method").to_owned();
        admin.turn_invoices_on().await;
        let units = u32::try_from(orders * 3 / 2 / PRODUCTS / 2).expect("a number of units").max(1);
        let mut products = Vec::with_capacity(PRODUCTS);
        for number in 0..PRODUCTS {
            products.push(admin.create_product(&format!("Storm glass {number}"), "3.00", units).await);
        }
        for (product, policy) in products.iter().zip(["BACKORDER", "UNTRACKED"]) {
            let update =
                "mutation($input: UpdateProductInput!) { updateProduct(input: $input) { product { stockPolicy } } }";
            let data = admin.graphql(update, json!({"input": {"id": product, "stockPolicy": policy}})).await;
            assert_eq!(data["updateProduct"]["product"]["stockPolicy"], policy);
        }
        // The bundle has a tracked component, one on backorder and an untracked one.
        let stockroom =
            Stockroom::open(&admin, &[products[2].clone(), products[0].clone()], Some(products[1].clone())).await;
        products.push(stockroom.bundle.clone());
        Box::pin(prepare_for_app(&admin, &products)).await;
        // Every order may use the code, so no checkout is refused.
        let code = admin.create_code("10", orders).await.text;
        let market = Market::open(admin, pages.clone(), products.clone(), (orders / MIXED_EVERY).clamp(3, 300)).await;
        let goods = Goods { products, code, app_method, market, stockroom };
        let progress = Arc::new(Progress::default());
        let mut shoppers = JoinSet::new();
        for number in 0..SHOPPERS {
            let (goods, progress, client) = (goods.clone(), Arc::clone(&progress), client.clone());
            let random = SmallRng::seed_from_u64(seed.wrapping_add(number as u64));
            let pages = pages.clone();
            shoppers.spawn(async move { run_shopper(client, &pages, goods, orders, random, &progress).await });
        }
        Load { app, shoppers, progress }
    }

    /// Waits until `orders` orders have started, for at most `limit`.
    pub async fn wait_for(&mut self, orders: usize, limit: Duration) {
        let reached = async {
            loop {
                let changed = self.progress.changed.notified();
                if self.progress.begun.load(Ordering::Relaxed) >= orders {
                    return;
                }
                changed.await;
            }
        };
        // The storm continues after a timeout.
        drop(timeout(limit, reached).await);
    }

    /// Allows up to `orders` orders to start. Pacing them ensures that every fault hits a shop under load.
    pub fn allow(&self, orders: usize) {
        self.progress.allowed.send_replace(orders);
    }

    /// Returns the number of orders started.
    pub fn begun(&self) -> usize {
        self.progress.begun.load(Ordering::Relaxed)
    }

    /// Waits until every shopper has a response.
    pub async fn finish(self) -> Vec<Promise> {
        self.shoppers.join_all().await.into_iter().flatten().collect()
    }
}

/// Gives all products the customs data for a label. An untracked and a tracked one get the app's discounts, and a price
/// that leaves something to pay.
async fn prepare_for_app(admin: &Client, products: &[String]) {
    let category = admin.mutate("CreateCategory", "category { id }", json!({"name": "ByApp"})).await["category"].take();
    for (number, product) in products.iter().enumerate() {
        let mut input = json!({"id": product, "weightGrams": 200, "tariffCode": "701337", "originCountry": "DE"});
        if matches!(number, 1 | 3) {
            (input["categoryId"], input["price"]) = (category["id"].clone(), eur("9.00"));
        }
        admin.mutate("UpdateProduct", "", input).await;
    }
}

/// Returns a new guest. The token has the email address, from which the app derives its redemption key.
async fn new_guest(client: &Client, email: &str, random: &mut SmallRng) -> Client {
    let guest = after_sale::mutate(client, "ContinueAsGuest", "user { id }", json!({"email": email}), random).await;
    let id: UserId = serde_json::from_value(guest["user"]["id"].clone()).expect("a guest");
    let keys = TokenKeys::new(JWT_SECRET, None).expect("a valid secret");
    client.with_token(keys.sign(&Claims::new(id, email, id.to_string(), Role::User)).expect("sign").reveal())
}

async fn run_shopper(
    client: Client,
    pages: &Pages,
    goods: Goods,
    orders: usize,
    mut random: SmallRng,
    progress: &Progress,
) -> Vec<Promise> {
    let mut bought: Vec<(Client, Promise)> = Vec::new();
    let admin = client.signed_in(Role::Admin);
    let mut label = None;
    let mut allowed = progress.allowed.subscribe();
    loop {
        let number = progress.taken.fetch_add(1, Ordering::Relaxed);
        if number >= orders {
            return bought.into_iter().map(|(_, promise)| promise).collect();
        }
        allowed.wait_for(|allowed| number < *allowed).await.expect("the load is running");
        progress.begun.fetch_add(1, Ordering::Relaxed);
        progress.changed.notify_waiters();
        // A customer's orders are close together, so that they compete for the customer's redemption key.
        let email = format!("customer{}@example.com", (number + random.random_range(0..SHOPPERS)) / 3);
        let (shopper, mut promise) = if random.random_bool(BY_STAFF) {
            (admin.clone(), Box::pin(enter_order(&admin, &email, &goods, &mut random)).await)
        } else {
            let shopper = new_guest(&client, &email, &mut random).await;
            let promise = if number % MIXED_EVERY == 1 {
                let order = Box::pin(goods.market.trade(&shopper, 3, &mut random)).await.parse().expect("an id");
                Promise { order, reported: Reported::PerhapsCancelled, disconnected: false }
            } else {
                buy(&shopper, pages, &goods, &mut random).await
            };
            (shopper, promise)
        };
        if number.is_multiple_of(SUBSCRIBE_EVERY) {
            subscribe(&shopper, &mut promise).await;
        }
        if let Some(label) = label.take().filter(|_| random.random_bool(VOIDED)) {
            after_sale::mutate(&admin, "VoidLabel", "", label, &mut random).await;
        }
        if let Some((shopper, promise)) = bought.last_mut() {
            poll_status(shopper, promise).await;
            if promise.reported == Reported::Confirmed && random.random_bool(LABELLED) {
                label = after_sale::buy_label(&admin, promise.order, &mut random).await;
            }
            if promise.reported == Reported::Confirmed && random.random_bool(AFTER_SALE) {
                Box::pin(after_sale::process(&admin, shopper, &goods.stockroom, promise, &mut random)).await;
            }
        }
        if random.random_bool(STOCKROOM) {
            Box::pin(goods.stockroom.work(&admin, &mut random)).await;
        }
        bought.push((shopper, promise));
    }
}

/// Enters a paid order with a special price, a custom line and a discount, and completes it twice.
async fn enter_order(admin: &Client, email: &str, goods: &Goods, random: &mut SmallRng) -> Promise {
    let items = json!([{"productId": goods.products.choose(random), "quantity": 2, "unitPrice": eur("2.10")},
        {"name": "Engraving", "quantity": 1, "unitPrice": eur("5.00")}]);
    let input = draft_input(email, json!({"items": items, "discount": {"percent": "5"}}));
    let draft = after_sale::mutate(admin, "CreateDraftOrder", "draftOrder { id }", input, random).await;
    let input = json!({"id": draft["draftOrder"]["id"], "paymentMethod": "paid"});
    let placed = after_sale::mutate(admin, "CompleteDraftOrder", "order { id }", input.clone(), random).await;
    assert_eq!(after_sale::mutate(admin, "CompleteDraftOrder", "order { id }", input, random).await, placed);
    let order = serde_json::from_value(placed["order"]["id"].clone()).unwrap_or_else(|_| panic!("{draft} {placed}"));
    Promise { order, reported: Reported::Placed, disconnected: false }
}

/// Buys one to three products with a random payment method, and sometimes cancels.
async fn buy(shopper: &Client, pages: &Pages, goods: &Goods, random: &mut SmallRng) -> Promise {
    let lines = random.random_range(1..=3);
    let mut wanted: Vec<&String> = goods.products.sample(random, lines).collect();
    wanted.shuffle(random);
    let mut disconnected = false;
    let mut cart = None;
    for product in wanted {
        let key = Uuid::new_v4().to_string();
        let (into, quantity) = (cart.clone(), if random.random_bool(0.2) { 2 } else { 1 });
        let input =
            json!({"input": {"cartId": into, "productId": product, "quantity": quantity, "idempotencyKey": key}});
        let request = || async {
            let document = "mutation($input: AddToCartInput!) { addToCart(input: $input) { cart { id } } }";
            let data = shopper.try_graphql(document, input.clone()).await?;
            data["addToCart"]["cart"]["id"].as_str().map(str::to_owned).ok_or_else(|| data.to_string())
        };
        cart = Some(retry_until_response(request, random, &mut disconnected).await);
    }
    let cart = cart.expect("at least one product");
    if random.random_bool(0.3) {
        let input = json!({"cartId": cart, "code": goods.code});
        let apply =
            || async { shopper.try_mutate("ApplyDiscountCode", "", input.clone()).await.map(|_| String::new()) };
        Box::pin(retry_until_response(apply, random, &mut disconnected)).await;
    }
    let method = *METHODS.choose(random).expect("there are methods");
    let has_page = matches!(method, "hosted" | "app");
    let method = if method == "app" { &goods.app_method } else { method };
    let key = Uuid::new_v4().to_string();
    let check_out = || try_checkout(shopper, &cart, method, &key);
    let order = retry_until_response(check_out, random, &mut disconnected).await;
    // A repeated checkout returns the same order.
    if random.random_bool(0.1) {
        assert_eq!(
            retry_until_response(check_out, random, &mut disconnected).await,
            order,
            "a repeated checkout gave another order"
        );
    }
    let mut reported = Reported::Placed;
    if has_page {
        reported = Box::pin(visit_page(shopper, pages, &order, random)).await;
    }
    if reported == Reported::Placed && random.random_bool(0.1) {
        reported = cancel(shopper, &order).await;
    }
    Promise { order: order.parse().expect("an id"), reported, disconnected }
}

/// Checks out, and returns the order's id. If the cart has lost the app's discount, a new quote accepts that.
async fn try_checkout(shopper: &Client, cart: &str, method: &str, key: &str) -> Result<String, String> {
    let payload = shopper.try_checkout(cart, method, Some(key)).await?;
    if payload["userErrors"][0]["code"] == "APP_DISCOUNT_UNAVAILABLE" {
        let quote = "query($id: ID!) { cart(id: $id) { discountTotal { amount } } }";
        shopper.try_graphql(quote, json!({"id": cart})).await?;
    }
    payload["order"]["id"].as_str().map(str::to_owned).ok_or_else(|| payload.to_string())
}

/// Pays on the hosted page and returns up to three times, or cancels, or abandons the order.
async fn visit_page(shopper: &Client, pages: &Pages, order: &str, random: &mut SmallRng) -> Reported {
    let Some(visit) = pages.open(shopper, order).await else { return Reported::Placed };
    let (choice, returns) = (random.random_range(0..5_u8), random.random_range(0..=3_u8));
    match choice {
        0 => return if visit.cancel().await { Reported::Cancelled } else { Reported::Placed },
        1 => visit.abandon().await,
        _ => {
            visit.pay().await;
            for _ in 0..returns {
                visit.come_back().await;
            }
        }
    }
    Reported::Placed
}

const METHODS: &[&str] = &[
    "app",
    "app",
    "hosted",
    "hosted",
    "hosted",
    "pm_card_visa",
    "pm_card_visa",
    "pm_card_visa",
    "pm_card_visa",
    "pm_card_visa",
    "pm_card_visa",
    "pm_card_chargeDeclined",
    "pm_test_timeout",
    "pm_test_error",
];

/// Retries until a request succeeds. Sometimes disconnects before the response.
pub async fn retry_until_response<T, F>(request: impl Fn() -> F, random: &mut SmallRng, disconnected: &mut bool) -> T
where
    F: Future<Output = Result<T, String>>,
{
    let deadline = tokio::time::Instant::now() + TIMEOUT;
    loop {
        let disconnects_early = random.random_bool(0.1);
        let wait = if disconnects_early { Duration::from_millis(random.random_range(0..60)) } else { RESPONSE_TIMEOUT };
        let response = timeout(wait, request()).await;
        match response {
            Ok(Ok(response)) => return response,
            Ok(Err(error)) if tokio::time::Instant::now() > deadline => panic!("no response in {TIMEOUT:?}: {error}"),
            Ok(Err(_)) => {}
            Err(_) => *disconnected = true,
        }
        tokio::time::sleep(Duration::from_millis(random.random_range(50..300))).await;
    }
}

async fn cancel(shopper: &Client, order: &str) -> Reported {
    let document = "mutation($input: CancelOrderInput!) { cancelOrder(input: $input) { order { status } } }";
    let response = timeout(RESPONSE_TIMEOUT, shopper.try_graphql(document, json!({"input": {"id": order}}))).await;
    match response {
        Ok(Ok(data)) if data["cancelOrder"]["order"].is_object() => Reported::Cancelled,
        _ => Reported::PerhapsCancelled,
    }
}

async fn subscribe(shopper: &Client, promise: &mut Promise) {
    let order = promise.order.to_string();
    let subscription = shopper.try_watch(&order, |status| record_status(status, promise));
    // Statuses that arrived before an interruption still count.
    drop(timeout(SUBSCRIPTION_TIME, subscription).await);
}

async fn poll_status(shopper: &Client, promise: &mut Promise) {
    let document = "query($id: ID!) { order(id: $id) { status } }";
    if let Ok(Ok(data)) = timeout(RESPONSE_TIMEOUT, shopper.try_graphql(document, json!({"id": promise.order}))).await {
        record_status(data["order"]["status"].as_str().unwrap_or_default(), promise);
    }
}

fn record_status(status: &str, promise: &mut Promise) {
    if status == "CONFIRMED" && promise.reported == Reported::Placed {
        promise.reported = Reported::Confirmed;
    }
}
