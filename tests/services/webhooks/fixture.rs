//! Fixture for webhook tests: the worker, the REST client, and fake sources and receivers on loopback.

use std::sync::atomic::{AtomicBool, AtomicU16, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use analytics::{Analytics, AnalyticsConfig};
use axum::http::{HeaderMap, StatusCode};
use axum::routing::{get, post};
use axum::{Json, Router};
use domain::{CorrelationId, UserId};
use events::Draft;
use messaging::Transport;
use serde_json::{Value, json};
use service::guarded_client::Hosts;
use service::jobs::Jobs;
use service::server::{AppConfig, DRAIN_TIMEOUT, app, serve};
use service::{Api, Caller, Claims, PageQuery, Role, TokenKeys};
use testkit::{TestDatabase, eventually, prepare_all, publish_to_postgres};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;
use webhooks::{Sources, Webhooks, WebhooksConfig};
use webhooks_client::{CreateWebhook, DeliveryFilter, WebhookDelivery, WebhookWithSecret, WebhooksApi, WebhooksClient};

pub const SOON: Duration = Duration::from_secs(30);
pub const ORDER: &str = "01994b5e-9a3f-7a6c-93b7-1d5e8f4c2a09";
pub const PRODUCT: &str = "01994a00-17f2-73c9-a1e4-d85b2c90f76e";
const USER: &str = "01994a02-3e58-7d14-9c6b-0b7f52e1a8d3";
const CREATED: &str = "2026-03-31T10:00:00Z";
const UPDATED: &str = "2026-03-31T14:00:00Z";

pub fn keyring() -> secrets::Keyring {
    secrets::Keyring::of_jwt_secret("the key of this shop")
}

fn eur(amount: &str) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

fn order() -> Value {
    let units = json!({"shipped": 1, "unshipped": 6, "cancelled": 2, "returned": 0, "refunded": 2, "refundable": 7,
        "returnable": 1, "refund_failed": 0});
    let item = json!({"id": "5f0c1d7e-83a2-5b64-9e17-c4d9a06b2f38", "product_id": PRODUCT, "name": "Mug", "sku": "MUG-1",
        "quantity": 9, "unit_price": eur("10.00"), "line_total": eur("90.00"), "discount": eur("0.00"),
        "tax": eur("17.10"), "total": eur("107.10"), "requires_shipping": true, "units": units,
        "metadata": [{"key": "engraving", "value": "For Ada"}]});
    let address = json!({"full_name": "Ines Probst", "line1": "Am Wall 1", "city": "Bremen", "postal_code": "28195",
        "country_code": "DE"});
    let method = json!({"id": "01994a01-7e19-7a53-b0c6-94d2e5f8a31b", "name": "Express"});
    let tracking = json!({"carrier": "DHL", "number": "0034043416"});
    let kept = json!({"item_id": item["id"], "name": "Mug", "quantity": 7, "unit_price": eur("10"), "line_total": eur("70"),
        "discount": eur("0"), "tax": eur("13.30"), "total": eur("83.30")});
    let current = json!({"items": [kept], "removed_items": [], "items_total": eur("70"), "discount_total": eur("0"),
        "discounts": [], "subtotal": eur("70"), "shipping_total": eur("0"), "shipping_discount": eur("0"),
        "adjustment": eur("4.20"), "tax_total": eur("12.50"), "included_tax": eur("0"), "tax_lines": [],
        "total": eur("78.30"), "paid": eur("107.10"), "refunded": eur("28.80"), "refund_pending": eur("0"), "due": eur("0"),
        "exchanged": false});
    json!({"id": ORDER, "number": "P-100001", "user_id": USER, "cart_id": ORDER, "correlation_id": ORDER,
        "fulfillment_status": "PARTIALLY_FULFILLED", "address_stamp": "5D41402A", "test": true,
        "customer_note": "Please ring twice.", "newsletter_consent_at": "2026-03-31T10:00:00Z",
        "status": "CONFIRMED", "cancellable": false, "version": 5, "items": [item], "shipping_address": address,
        "shipping_method": method, "tracking": tracking, "discount_total": eur("0.00"), "subtotal": eur("90.00"),
        "shipping_total": eur("0.00"), "tax_total": eur("17.10"), "included_tax": eur("0.00"), "total": eur("107.10"),
        "current": current, "created_at": CREATED, "updated_at": UPDATED})
}

fn product() -> Value {
    json!({"id": PRODUCT, "group_id": "01994a00-17f1-7e58-b6a2-40c9e7d13f85", "name": "Mug", "sku": "MUG-1",
        "price": eur("10.00"), "stock_quantity": 48, "in_stock": true, "weight_grams": 350, "version": 2,
        "options": [{"name": "Colour", "value": "Blue"}], "created_at": CREATED, "updated_at": UPDATED})
}

fn user() -> Value {
    json!({"id": USER, "email": "ines@example.com", "username": "ines", "role": "user", "email_verified": true,
        "created_at": CREATED, "updated_at": CREATED})
}

async fn bind() -> (TcpListener, String) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    (listener, url)
}

async fn listen(router: Router) -> String {
    let (listener, url) = bind().await;
    tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
    url
}

/// An endpoint that records its requests and responds with a status that the test sets.
#[derive(Clone, Default)]
pub struct Receiver {
    pub url: String,
    status: Arc<AtomicU16>,
    requests: Arc<Mutex<Vec<(HeaderMap, String)>>>,
}

impl Receiver {
    /// The status of a receiver that never responds.
    pub const SILENT: u16 = 0;

    pub async fn start(status: u16) -> Receiver {
        let receiver = Receiver::default();
        receiver.respond_with(status);
        let shared = receiver.clone();
        let receive = move |headers: HeaderMap, body: String| async move {
            let status = shared.status.load(Ordering::SeqCst);
            shared.requests.lock().unwrap().push((headers, body));
            if status == Receiver::SILENT {
                std::future::pending::<()>().await;
            }
            (StatusCode::from_u16(status).unwrap(), [("location", "/")], "noted\0".repeat(500))
        };
        Receiver { url: listen(Router::new().route("/", post(receive))).await, ..receiver }
    }

    pub fn respond_with(&self, status: u16) {
        self.status.store(status, Ordering::SeqCst);
    }

    pub fn requests(&self) -> Vec<(HeaderMap, String)> {
        self.requests.lock().unwrap().clone()
    }

    /// Waits for at least `count` requests.
    pub async fn received(&self, count: usize) -> Vec<(HeaderMap, String)> {
        eventually(SOON, || async {
            let requests = self.requests();
            if requests.len() >= count { Ok(requests) } else { Err(format!("{} requests", requests.len())) }
        })
        .await
    }
}

pub struct Shop {
    pub db: TestDatabase,
    pub keys: TokenKeys,
    transport: Transport,
    pub api: WebhooksClient,
    pub admin: Caller,
    pub orders_are_down: Arc<AtomicBool>,
    pub webhooks: Arc<Webhooks>,
}

impl Shop {
    pub async fn start(hosts: Hosts) -> Shop {
        let db = TestDatabase::reused(&[analytics::migrations().unwrap()]).await;
        let database = db.database(analytics::SERVICE, analytics::SCHEMA);
        prepare_all(&database, &webhooks::statements()).await;
        let keys = TokenKeys::new("a secret of at least thirty-two bytes", None).unwrap();
        let orders_are_down = Arc::new(AtomicBool::new(false));
        let is_down = orders_are_down.clone();
        let orders = move || async move {
            if is_down.load(Ordering::SeqCst) { Err(StatusCode::SERVICE_UNAVAILABLE) } else { Ok(Json([order()])) }
        };
        let fakes = Router::new()
            .route("/orders/by-ids", get(orders))
            .route("/products/batch", get(|| async { Json([product()]) }))
            .route("/users/by-ids", get(|| async { Json([user()]) }));
        let url = listen(fakes).await;
        let sources = Sources {
            shop: None,
            orders: Arc::new(orders_client::OrdersClient::http(&url).unwrap()),
            products: Arc::new(products_client::ProductsClient::http(&url).unwrap()),
            users: Arc::new(users_client::UsersClient::http(&url).unwrap()),
            keys: keys.clone(),
        };
        let webhooks = Webhooks::new(database.clone(), WebhooksConfig { hosts, max_webhooks: 3 }, keyring(), sources);
        tokio::spawn(webhooks::work(webhooks.clone(), Jobs::new("analytics", CancellationToken::new())));
        let router = Api::default().with::<dyn WebhooksApi>(webhooks.clone()).into_router();
        let router = app(router, AppConfig::new(analytics::SERVICE, keys.clone()));
        let (listener, url) = bind().await;
        tokio::spawn(serve(listener, router, CancellationToken::new(), DRAIN_TIMEOUT));
        let transport = db.transport(&database);
        let analytics = Analytics::new(database, AnalyticsConfig::new(shop_settings::Shop::default().into()));
        for consumer in analytics::consumers(&analytics, vec![webhooks.clone()]) {
            tokio::spawn(consumer.run(transport.clone(), CancellationToken::new()));
        }
        let token = keys.sign(&Claims::new(UserId::new(), "a@example.com", "a", Role::Admin)).unwrap();
        let admin = Caller::anonymous(CorrelationId::new()).with_token(&keys, token.reveal()).unwrap();
        Shop { api: WebhooksClient::http(&url).unwrap(), db, keys, transport, admin, orders_are_down, webhooks }
    }

    pub async fn publish(&self, drafts: &[Draft]) {
        let owner = self.db.owner().await;
        for draft in drafts {
            let body = serde_json::to_string(&draft.envelope).unwrap();
            assert!(publish_to_postgres(&owner, draft.exchange.name(), draft.routing_key, &body).await > 0);
        }
    }

    /// Waits until the consumers have handled every event.
    pub async fn idle(&self) {
        eventually(SOON, || async {
            let depths = self.transport.depths().await.map_err(|error| error.to_string())?;
            let own = depths.iter().filter(|depth| depth.service == analytics::SERVICE);
            let waiting: i64 = own.map(|depth| depth.ready + depth.delayed).sum();
            if waiting == 0 { Ok(()) } else { Err(format!("{waiting} messages wait")) }
        })
        .await;
    }

    pub async fn subscribe(&self, url: &str, events: &[&str]) -> WebhookWithSecret {
        self.api.create(&self.admin, subscription(url, events)).await.unwrap()
    }

    pub async fn log(&self, caller: &Caller, webhook: Uuid) -> Vec<WebhookDelivery> {
        self.api.deliveries(caller, webhook, DeliveryFilter::default(), PageQuery::first(100)).await.unwrap().items
    }

    /// Waits until the newest delivery of a webhook meets a condition.
    pub async fn newest(&self, webhook: Uuid, is_ready: fn(&WebhookDelivery) -> bool) -> WebhookDelivery {
        eventually(SOON, || async {
            let newest = self.log(&self.admin, webhook).await.into_iter().next().ok_or("no delivery".to_owned())?;
            if is_ready(&newest) { Ok(newest) } else { Err(format!("{newest:?}")) }
        })
        .await
    }

    /// Waits until a query returns true.
    pub async fn until(&self, query: &str) {
        let owner = self.db.owner().await;
        eventually(SOON, || async {
            let is_true: bool = owner.query_one(query, &[]).await.unwrap().get(0);
            if is_true { Ok(()) } else { Err(query.to_owned()) }
        })
        .await;
    }

    pub async fn sql(&self, sql: &str) {
        self.db.owner().await.batch_execute(sql).await.unwrap();
    }
}

pub fn subscription(url: &str, events: &[&str]) -> CreateWebhook {
    let events = events.iter().map(ToString::to_string).collect();
    CreateWebhook { url: url.to_owned(), events, description: None, enabled: None }
}
