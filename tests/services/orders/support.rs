//! Test fixture: the orders service on its own database, with a stub cart service, simulated events from other
//! services, and test users.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::body::Body;
use axum::extract::{Path, State};
use axum::http::{Request, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use cart_client::taxes::{CompareTaxes, TaxComparison};
use cart_client::{CartQuote, Quote, QuoteList};
use chrono::Utc;
use database::{Database, PoolLimits, outbox};
use domain::{
    Address, CartId, CorrelationId, Currency, Money, OrderId, OrderLine, OrderStatus, PaymentId, ProductId,
    RefusedLine, ReservationId, StockLine, StockRefusal, UserId,
};
use events::{
    CartCheckoutInitiated, CartReopened, Draft, Event, PaymentFailed, PaymentProcessed, PaymentRefunded,
    RefundReturned, StockReleased, StockReservationFailed, StockReserved,
};
use http_body_util::BodyExt;
use messaging::{Relay, Transport};
use orders::{Orders, OrdersConfig};
use orders_client::{CancelOrder, Order, OrdersApi, PlaceOrder, SagaDetail, ShipOrder};
use payments_client::hosted::ProviderStatus;
use serde_json::{Value, json};
use service::jobs::Jobs;
use service::server::{AppConfig, app};
use service::{Caller, Claims, Error, IdempotencyKey, Role, TokenKeys};
use testkit::{TestDatabase, drain_until_idle, eventually, foundation_with, publish_to_postgres};
use tokio_postgres::Client;
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;

pub const SOON: Duration = Duration::from_secs(20);

/// Stub of the cart service, limited to what orders calls.
#[derive(Clone, Default)]
pub struct OtherCarts {
    checkouts: Arc<Mutex<HashMap<CartId, CartCheckoutInitiated>>>,
    calls: Arc<Mutex<HashSet<CartId>>>,
}

impl OtherCarts {
    async fn serve(&self) -> String {
        async fn checkout(State(carts): State<OtherCarts>, Path(id): Path<CartId>) -> Response {
            carts.calls.lock().unwrap().insert(id);
            match carts.checkouts.lock().unwrap().get(&id) {
                Some(checkout) => Json(checkout.clone()).into_response(),
                None => {
                    let body = json!({ "error": "cart_not_found", "message": "there is no such cart", "code": 404 });
                    (StatusCode::NOT_FOUND, Json(body)).into_response()
                }
            }
        }
        async fn quotes(State(carts): State<OtherCarts>, uri: Uri) -> Json<QuoteList> {
            let checkouts = carts.checkouts.lock().unwrap();
            let wanted = checkouts.values().filter(|it| uri.to_string().contains(&it.cart_id.to_string()));
            let quote = |it: &CartCheckoutInitiated| CartQuote {
                cart_id: it.cart_id,
                quote: Some(Quote {
                    charges: it.due(),
                    total: it.total,
                    breakdown: None,
                    item_ids: Vec::new(),
                    discount_codes: Vec::new(),
                }),
            };
            Json(QuoteList { items: wanted.map(quote).collect() })
        }
        /// Ockham has its own rate for books.
        async fn compare_taxes(Json(input): Json<CompareTaxes>) -> Json<TaxComparison> {
            let has_books = input.tax_classes.iter().any(|class| class == "books");
            Json(TaxComparison { same: !has_books || input.to.city.as_deref() != Some("Ockham") })
        }
        let router = Router::new()
            .route("/tax-comparisons", post(compare_taxes))
            .route("/cart/{id}/checkout", post(checkout))
            .route("/carts/charges", get(quotes))
            .with_state(self.clone());
        listen(router).await
    }
}

/// Serves on a port of its own; returns the URL.
pub async fn listen(router: Router) -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
    format!("http://{address}")
}

pub struct Shop {
    pub test: TestDatabase,
    pub database: Database,
    pub orders: Arc<Orders>,
    pub owner: Client,
    pub admin: Caller,
    carts: OtherCarts,
    cart_url: String,
    config: OrdersConfig,
    keys: TokenKeys,
    elsewhere: Database,
    transport: Transport,
    running: CancellationToken,
    client: tokio::sync::OnceCell<orders_client::OrdersClient>,
}

impl Drop for Shop {
    fn drop(&mut self) {
        self.running.cancel();
    }
}

impl Shop {
    pub async fn open() -> Shop {
        let shop = Shop::closed(default_config()).await;
        shop.load_settings(shop_settings::Shop::default());
        shop.consume(&shop.orders);
        shop
    }

    pub fn load_settings(&self, settings: shop_settings::Shop) {
        self.config.shop.set(settings);
    }

    /// Starts a shop with its consumers and a watchdog that polls continuously.
    pub async fn watched(config: OrdersConfig) -> Shop {
        let (watch_interval, hearing_time) = (Duration::from_millis(10), Duration::ZERO);
        let shop = Shop::closed(OrdersConfig { watch_interval, hearing_time, ..config }).await;
        shop.consume(&shop.orders);
        shop.watch(&shop.orders);
        shop
    }

    /// Creates a shop without consumers, so published events stay queued.
    pub async fn closed(config: OrdersConfig) -> Shop {
        let elsewhere = foundation_with("products", "catalog", "");
        let test = TestDatabase::reused(&[orders::migrations().unwrap(), elsewhere]).await;
        let (database, elsewhere) = (test.database("orders", "orders"), test.database("products", "catalog"));
        let carts = OtherCarts::default();
        let cart_url = carts.serve().await;
        let cart = Arc::new(cart_client::CartClient::http(&cart_url).unwrap());
        let orders = Orders::new(database.clone(), cart.clone(), cart, config.clone());
        let (transport, running) = (test.transport(&database), CancellationToken::new());
        tokio::spawn(Relay::new("orders", database.clone(), transport.clone()).run(running.clone()));
        let relay = Relay::new("products", elsewhere.clone(), test.transport(&elsewhere));
        tokio::spawn(relay.run(running.clone()));
        let keys = TokenKeys::new("a secret of at least thirty-two bytes", None).unwrap();
        let admin = someone(&keys, UserId::new(), Role::Admin);
        let owner = test.owner().await;
        let client = tokio::sync::OnceCell::new();
        Shop {
            test,
            database,
            orders,
            owner,
            admin,
            carts,
            cart_url,
            config,
            keys,
            elsewhere,
            transport,
            running,
            client,
        }
    }

    /// Creates a second instance of the service, as in another process.
    pub fn replica(&self) -> Arc<Orders> {
        let cart = Arc::new(cart_client::CartClient::http(&self.cart_url).unwrap());
        Orders::new(self.test.database("orders", "orders"), cart.clone(), cart, self.config.clone())
    }

    /// Creates an instance of the service whose payments service reports `status`, or an error if there is none.
    pub async fn replica_with_provider(&self, status: Option<ProviderStatus>) -> Arc<Orders> {
        let respond = move || async move { status.map(Json).ok_or(StatusCode::SERVICE_UNAVAILABLE) };
        self.replica_with_payments(Router::new().route("/payment-provider", get(respond))).await
    }

    /// Creates an instance of the service whose payments service has only these routes.
    pub async fn replica_with_payments(&self, routes: Router) -> Arc<Orders> {
        let payments = Some(Arc::new(payments_client::PaymentsClient::http(&listen(routes).await).unwrap()));
        self.replica_with(orders::Peers { payments, ..Default::default() })
    }

    pub fn replica_with(&self, peers: orders::Peers) -> Arc<Orders> {
        let cart = Arc::new(cart_client::CartClient::http(&self.cart_url).unwrap());
        Orders::with_peers(self.test.database("orders", "orders"), cart.clone(), cart, peers, self.config.clone())
    }

    /// Creates an instance of the service that cannot reach the cart service.
    pub async fn replica_without_cart(&self) -> Arc<Orders> {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let nowhere = format!("http://{}", listener.local_addr().unwrap());
        drop(listener);
        let cart = Arc::new(cart_client::CartClient::http(&nowhere).unwrap());
        Orders::new(self.test.database("orders", "orders"), cart.clone(), cart, self.config.clone())
    }

    pub fn consume(&self, orders: &Arc<Orders>) {
        for consumer in orders::consumers(orders) {
            let transport = self.test.transport(&consumer.database);
            tokio::spawn(consumer.run(transport, self.running.clone()));
        }
    }

    pub fn watch(&self, orders: &Arc<Orders>) {
        let transport = self.test.transport(&self.test.database("orders", "orders"));
        tokio::spawn(orders::background(Arc::clone(orders), transport, Jobs::new("orders", self.running.clone())));
    }

    pub fn shopper(&self) -> Caller {
        self.user(UserId::new())
    }

    pub fn user(&self, id: UserId) -> Caller {
        someone(&self.keys, id, Role::User)
    }

    /// Returns an API key named "Warehouse" with these permissions.
    pub fn key(&self, permissions: &[service::Permission]) -> Caller {
        let scopes = permissions.iter().copied().collect();
        let claims = Claims { scopes, api_key: true, ..Claims::new(UserId::new(), "", "Warehouse", Role::User) };
        let token = self.keys.sign(&claims).unwrap();
        Caller::anonymous(CorrelationId::new()).with_token(&self.keys, token.reveal()).unwrap()
    }

    /// Creates a cart that is ready to check out.
    pub fn cart(&self) -> Checkout {
        self.cart_of(Checkout::new())
    }

    /// Creates a cart that returns this checkout.
    pub fn cart_of(&self, checkout: Checkout) -> Checkout {
        self.carts.checkouts.lock().unwrap().insert(checkout.0.cart_id, checkout.0.clone());
        checkout
    }

    /// Returns whether checkout was ever called for this cart.
    pub fn checkout_was_called(&self, checkout: &Checkout) -> bool {
        self.carts.calls.lock().unwrap().contains(&checkout.0.cart_id)
    }

    pub async fn place(&self, checkout: &Checkout) -> Order {
        self.orders.place(&self.user(checkout.0.user_id), checkout.input()).await.unwrap()
    }

    /// Publishes events in one batch, each twice to simulate redelivery, and waits until they are handled.
    pub async fn deliver_events(&self, drafts: Vec<Draft>) {
        for draft in drafts.iter().rev() {
            self.publish(draft).await;
        }
        self.elsewhere.write(move |tx| Box::pin(async move { outbox::record(tx, &drafts).await })).await.unwrap();
        self.wait_until_idle().await;
    }

    /// Enqueues a message without waking a consumer.
    pub async fn publish(&self, draft: &Draft) {
        let body = serde_json::to_string(&draft.envelope).unwrap();
        publish_to_postgres(&self.owner, draft.exchange.name(), draft.routing_key, &body).await;
    }

    pub async fn wait_until_idle(&self) {
        drain_until_idle(&self.test, &self.transport, &["orders"], SOON).await;
    }

    /// Counts the service's dead letters.
    pub async fn dead_letters(&self) -> i64 {
        let depths = self.transport.depths().await.unwrap();
        depths.iter().filter(|depth| depth.service == "orders").map(|depth| depth.dead).sum()
    }

    /// Creates an order and advances its saga to `status`.
    pub async fn order_in(&self, status: OrderStatus) -> Checkout {
        let it = self.cart();
        self.place(&it).await;
        // Published one at a time, because each event carries its own timestamp.
        let steps: &[fn(&Checkout) -> Draft] = match status {
            OrderStatus::Pending => &[],
            OrderStatus::CartValidated => &[Checkout::initiated],
            OrderStatus::InventoryReserved | OrderStatus::Cancelling | OrderStatus::Cancelled => {
                &[Checkout::initiated, Checkout::reserved]
            }
            OrderStatus::PaymentProcessed | OrderStatus::Confirmed | OrderStatus::Shipped | OrderStatus::Delivered => {
                &[Checkout::initiated, Checkout::reserved, Checkout::processed]
            }
            OrderStatus::Failed => &[Checkout::initiated, Checkout::reserved, Checkout::declined],
            OrderStatus::Compensated => {
                &[Checkout::initiated, Checkout::reserved, Checkout::declined, Checkout::released, Checkout::reopened]
            }
        };
        for step in steps {
            self.deliver_events(vec![step(&it)]).await;
        }
        match status {
            OrderStatus::Cancelling => self.cancel(&it, None).await.map(drop).unwrap(),
            OrderStatus::Cancelled => {
                self.cancel(&it, Some("by mistake")).await.unwrap();
                for step in [it.refunded(), it.released(), it.reopened()] {
                    self.deliver_events(vec![step]).await;
                }
            }
            OrderStatus::Shipped => {
                self.orders.ship(&self.admin, it.id(), ShipOrder::default()).await.map(drop).unwrap()
            }
            OrderStatus::Delivered => {
                self.orders.ship(&self.admin, it.id(), ShipOrder::default()).await.unwrap();
                self.orders.deliver(&self.admin, it.id(), Default::default()).await.map(drop).unwrap();
            }
            _ => {}
        }
        assert_eq!(self.order(&it).await.status, status);
        it
    }

    pub async fn cancel(&self, checkout: &Checkout, reason: Option<&str>) -> Result<Order, Error> {
        let input = CancelOrder { reason: reason.map(str::to_owned) };
        self.orders.cancel(&self.user(checkout.0.user_id), checkout.id(), input).await
    }

    pub async fn order(&self, checkout: &Checkout) -> Order {
        self.orders.order(&self.admin, checkout.id()).await.unwrap()
    }

    pub async fn status(&self, checkout: &Checkout) -> OrderStatus {
        self.order(checkout).await.status
    }

    pub async fn saga(&self, checkout: &Checkout) -> SagaDetail {
        self.orders.saga(&self.admin, checkout.id().uuid()).await.unwrap()
    }

    /// Returns the types and envelopes of the events published for this order, oldest first.
    pub async fn events_of(&self, checkout: &Checkout) -> Vec<(String, Value)> {
        let sql = "SELECT event_type, envelope FROM orders.events WHERE aggregate_id = $1 ORDER BY event_id";
        let rows = self.owner.query(sql, &[&checkout.id()]).await.unwrap();
        rows.iter().map(|row| (row.get("event_type"), row.get("envelope"))).collect()
    }

    pub async fn event_types(&self, checkout: &Checkout) -> Vec<String> {
        self.events_of(checkout).await.into_iter().map(|(event_type, _)| event_type).collect()
    }

    /// Returns the status of each line of the order's stock reservation.
    pub async fn reservation_statuses(&self, checkout: &Checkout) -> Vec<String> {
        let sql = "SELECT status FROM orders.inventory_reservations WHERE order_id = $1 ORDER BY id";
        let rows = self.owner.query(sql, &[&checkout.id()]).await.unwrap();
        rows.iter().map(|row| row.get("status")).collect()
    }

    pub async fn number(&self, sql: &str) -> i64 {
        self.owner.query_one(sql, &[]).await.unwrap().get(0)
    }

    pub async fn wait_for_blocked_saga(&self) {
        let sql = "SELECT count(*) FROM pg_stat_activity
                   WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE '%saga_states%'";
        eventually(SOON, || async {
            if self.number(sql).await == 1 { Ok(()) } else { Err("no session is blocked on the saga".to_owned()) }
        })
        .await;
    }

    /// Expires the deadline of the order's current state.
    pub async fn expire_deadline(&self, checkout: &Checkout) {
        let sql = "UPDATE orders.saga_states SET expires_at = now() WHERE order_id = $1 AND expires_at IS NOT NULL";
        assert_eq!(self.owner.execute(sql, &[&checkout.id()]).await.unwrap(), 1, "no deadline is set");
    }

    /// Makes all messages that await a retry due now.
    pub async fn retries_are_due(&self) {
        self.owner.batch_execute("UPDATE messaging.delayed_messages SET due_at = now()").await.unwrap();
    }

    fn app(&self) -> Router {
        self.app_of(&self.orders)
    }

    fn app_of(&self, orders: &Arc<Orders>) -> Router {
        let router = orders::api(Arc::clone(orders)).into_router();
        app(router, AppConfig::new("orders", self.keys.clone()))
    }

    /// Returns the service's router, backed by a single database connection.
    pub fn app_over_a_pool_of_one(&self) -> Router {
        let limits = PoolLimits { max: 1, warm: 0, ..PoolLimits::default() };
        let cart = Arc::new(cart_client::CartClient::http(&self.cart_url).unwrap());
        let database = self.test.database_with("orders", "orders", &limits);
        self.app_of(&Orders::new(database, cart.clone(), cart, self.config.clone()))
    }

    /// Returns an HTTP client for the service.
    pub async fn client(&self) -> orders_client::OrdersClient {
        let connect = async || orders_client::OrdersClient::http(&listen(self.app()).await).unwrap();
        self.client.get_or_init(connect).await.clone()
    }

    /// Downloads a CSV file as the admin. Returns its content type and text.
    pub async fn csv(&self, path: &str) -> (String, String) {
        let token = format!("Bearer {}", self.admin.token.as_ref().unwrap().reveal());
        let request = Request::get(path).header("authorization", token).header("accept", "text/csv");
        let (head, body) = self.app().oneshot(request.body(Body::empty()).unwrap()).await.unwrap().into_parts();
        let text = String::from_utf8(body.collect().await.unwrap().to_bytes().to_vec()).unwrap();
        (head.headers["content-type"].to_str().unwrap().to_owned(), text)
    }

    /// Sends an HTTP request. Returns the status, whether `WWW-Authenticate` is set, and the body.
    pub async fn http(&self, caller: Option<&Caller>, method: &str, path: &str, body: Option<Value>) -> TestResponse {
        send_request(self.app(), caller, method, path, body).await
    }
}

/// Sends an HTTP request to a router.
pub async fn send_request(
    app: Router,
    caller: Option<&Caller>,
    method: &str,
    path: &str,
    body: Option<Value>,
) -> TestResponse {
    let mut request = Request::builder().method(method).uri(path);
    if let Some(token) = caller.and_then(|caller| caller.token.as_ref()) {
        request = request.header("authorization", format!("Bearer {}", token.reveal()));
    }
    if let Some(key) = caller.and_then(|caller| caller.idempotency_key.as_ref()) {
        request = request.header("idempotency-key", key.as_str());
    }
    let request = match body {
        Some(body) => request.header("content-type", "application/json").body(Body::from(body.to_string())),
        None => request.body(Body::empty()),
    };
    let response = app.oneshot(request.unwrap()).await.unwrap();
    let (head, body) = response.into_parts();
    TestResponse {
        status: head.status.as_u16(),
        challenges: head.headers.contains_key("www-authenticate"),
        body: body.collect().await.unwrap().to_bytes().to_vec(),
    }
}

pub struct TestResponse {
    pub status: u16,
    /// Whether the response has a `WWW-Authenticate` challenge.
    pub challenges: bool,
    pub body: Vec<u8>,
}

impl TestResponse {
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap()
    }

    /// Returns the status and error code of an error response.
    pub fn refusal(&self) -> (u16, String) {
        (self.status, self.json()["error"].as_str().unwrap().to_owned())
    }
}

fn someone(keys: &TokenKeys, id: UserId, role: Role) -> Caller {
    let token = keys.sign(&Claims::new(id, "ada@example.com", "ada", role)).unwrap();
    Caller::anonymous(CorrelationId::new()).with_token(keys, token.reveal()).unwrap()
}

/// Returns a bundle of two cups.
pub fn gift_box(product_id: domain::ProductId) -> domain::SoldBundle {
    let (name, sku) = ("Cup".to_owned(), "CUP".to_owned());
    let cups = domain::BundleComponent { product_id: domain::ProductId(uuid::Uuid::nil()), name, sku, quantity: 2 };
    domain::SoldBundle { product_id, components: vec![cups] }
}

pub fn with_key(caller: &Caller, key: &str) -> Caller {
    caller.with_idempotency_key(Some(IdempotencyKey::new(key).unwrap()))
}

pub fn refusal<T: std::fmt::Debug>(result: Result<T, Error>) -> String {
    result.expect_err("refused").code.into_owned()
}

pub fn eur(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

/// A cart's checkout, with builders for the other services' events about its order.
pub struct Checkout(pub CartCheckoutInitiated);

impl Checkout {
    pub fn new() -> Checkout {
        let line = |name: &str, quantity, price| OrderLine {
            product_id: ProductId::new(),
            line_key: None,
            name: name.to_owned(),
            sku: Some(name.to_uppercase()),
            quantity,
            unit_price: eur(price),
            compare_at_price: None,
            discount: None,
            download: false,
            final_sale: false,
            by_staff: None,
            inputs: Vec::new(),
        };
        Checkout(CartCheckoutInitiated {
            gift_cards: Vec::new(),
            metadata: Default::default(),
            private_metadata: Default::default(),
            pricing: None,
            cart_id: CartId::new(),
            order_id: OrderId::new(),
            correlation_id: CorrelationId::new(),
            user_id: UserId::new(),
            lines: vec![line("Morning Coffee", 2, "9.99"), line("Evening Tea", 1, "4.50")],
            total: eur("24.48"),
            charges: None,
            tax_rate: None,
            breakdown: None,
            payment_method: "pm_card_visa".to_owned(),
            minimum_charge: None,
            transfer_days: None,
            email: None,
            billing_address: None,
            shipping_address: Address {
                full_name: "Ada Lovelace".to_owned(),
                company: None,
                line1: "St James's Square 12".to_owned(),
                line2: None,
                city: "London".to_owned(),
                region_code: None,
                postal_code: "SW1Y 4JH".to_owned(),
                country_code: "GB".to_owned(),
                phone: None,
            },
            language: None,
            terms_version: None,
            customer_note: None,
            newsletter_consent_at: None,
            download_consent_at: None,
            market: domain::Market::default(),
            vat: Box::default(),
            network: None,
        })
    }

    pub fn id(&self) -> OrderId {
        self.0.order_id
    }

    pub fn input(&self) -> PlaceOrder {
        PlaceOrder {
            gift_card_codes: Vec::new(),
            cart_id: self.0.cart_id,
            payment_method: self.0.payment_method.clone(),
            billing_address: None,
            shipping_address: self.0.shipping_address.clone(),
            expected_total: None,
            note: None,
            newsletter_consent: false,
            download_consent: false,
            vat_id: None,
            language: None,
            terms_version: None,
            shipping_method_id: None,
        }
    }

    fn draft<E: Event>(&self, event: &E, source: &str) -> Draft {
        Draft::new(event, 1, self.0.correlation_id, source)
    }

    pub fn initiated(&self) -> Draft {
        self.draft(&self.0, "cart")
    }

    pub fn reserved(&self) -> Draft {
        self.reserved_at(Vec::new())
    }

    pub fn reserved_at(&self, lowered_prices: Vec<domain::ProductPrice>) -> Draft {
        self.reserved_with(lowered_prices, Vec::new())
    }

    /// Reserves the order, whose first line is a bundle.
    pub fn reserved_as_bundle(&self) -> Draft {
        self.reserved_with(Vec::new(), vec![gift_box(self.0.lines[0].product_id)])
    }

    fn reserved_with(&self, lowered_prices: Vec<domain::ProductPrice>, bundles: Vec<domain::SoldBundle>) -> Draft {
        let lines = self.stock();
        let (order_id, cart_id) = (self.id(), self.0.cart_id);
        let expires_at = Utc::now() + Duration::from_secs(3600);
        let event = StockReserved {
            order_id,
            cart_id,
            reservation_id: ReservationId::new(),
            lines,
            expires_at,
            lowered_prices,
            bundles,
        };
        self.draft(&event, "products")
    }

    pub fn refused(&self, refusal: StockRefusal) -> Draft {
        let line = &self.0.lines[0];
        let lines = vec![RefusedLine { product_id: line.product_id, name: line.name.clone(), refusal }];
        let event = StockReservationFailed { order_id: self.id(), cart_id: self.0.cart_id, refusal, lines };
        self.draft(&event, "products")
    }

    pub fn released(&self) -> Draft {
        let event = StockReleased { order_id: self.id(), reservation_id: None, lines: self.stock() };
        self.draft(&event, "products")
    }

    fn payment(&self) -> PaymentProcessed {
        PaymentProcessed {
            order_id: self.id(),
            payment_id: PaymentId::new(),
            amount: self.0.total,
            test: false,
            balance_due: None,
            held: None,
        }
    }

    pub fn processed(&self) -> Draft {
        self.draft(&self.payment(), "payments")
    }

    pub fn processed_as_test(&self) -> Draft {
        self.draft(&PaymentProcessed { test: true, ..self.payment() }, "payments")
    }

    pub fn declined(&self) -> Draft {
        let (code, reason) = ("PAYMENT_DECLINED".to_owned(), "Your card was declined.".to_owned());
        self.draft(
            &PaymentFailed { order_id: self.id(), payment_id: PaymentId::new(), code, reason, test: false },
            "payments",
        )
    }

    pub fn refunded(&self) -> Draft {
        let event = PaymentRefunded { order_id: self.id(), payment_id: None, amount: None, complete: true };
        self.draft(&event, "payments")
    }

    pub fn partly_refunded(&self) -> Draft {
        let amount = Some(eur("1.00"));
        let event =
            PaymentRefunded { order_id: self.id(), payment_id: Some(PaymentId::new()), amount, complete: false };
        self.draft(&event, "payments")
    }

    pub fn refund_returned(&self) -> Draft {
        let event = RefundReturned { order_id: self.id(), payment_id: PaymentId::new(), amount: eur("1.00") };
        self.draft(&event, "payments")
    }

    pub fn reopened(&self) -> Draft {
        self.draft(&CartReopened { cart_id: self.0.cart_id, order_id: self.id() }, "cart")
    }

    fn stock(&self) -> Vec<StockLine> {
        let line = |line: &OrderLine| StockLine { product_id: line.product_id, quantity: line.quantity };
        self.0.lines.iter().map(line).collect()
    }
}

/// The configuration of a shop whose merchant has set nothing.
pub fn default_config() -> OrdersConfig {
    OrdersConfig::new(shop_settings::Shop::default().into())
}
