//! Test fixtures: a running cart service, a stub products service and callers.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::extract::{Query, State};
use axum::routing::{get, post};
use axum::{Json, Router};
use cart::pricing::Pricing;
use cart::pricing::discounts::Discounts;
use cart::{CartConfig, Carts};
use cart_client::{AddItem, Cart, CartApi, CheckoutCart, UpdateItem};
use database::{Database, outbox};
use domain::{Address, CartId, CorrelationId, Currency, Money, ProductId, UserId};
use events::{Draft, Event, ProductCreated};
use messaging::{Relay, Transport};
use products_client::Product;
use service::server::{AppConfig, app};
use service::{Caller, Claims, Error, IdempotencyKey, IdsQuery, Role, TokenKeys};
use testkit::TestDatabase;
use tokio_util::sync::CancellationToken;

/// Timeout for anything that a test waits for.
pub const SOON: Duration = Duration::from_secs(20);

/// Stub of the products endpoints that the cart calls. It has no categories and no customer groups.
#[derive(Clone, Default)]
pub struct OtherCatalogue {
    products: Arc<Mutex<HashMap<ProductId, Product>>>,
    pub calls: Arc<AtomicUsize>,
    /// Whether lookups of prices fail.
    pub is_down: Arc<AtomicBool>,
}

impl OtherCatalogue {
    pub fn put(&self, product: Product) {
        self.products.lock().expect("not poisoned").insert(product.id, product);
    }

    async fn serve(&self) -> String {
        async fn batch(
            State(catalogue): State<OtherCatalogue>,
            Query(query): Query<IdsQuery<ProductId>>,
        ) -> Json<Vec<Product>> {
            catalogue.calls.fetch_add(1, Ordering::Relaxed);
            let products = catalogue.products.lock().expect("not poisoned");
            Json(query.ids.iter().filter_map(|id| products.get(id).cloned()).collect())
        }
        async fn prices(
            State(catalogue): State<OtherCatalogue>,
            _: String,
        ) -> Result<Json<serde_json::Value>, service::Error> {
            match catalogue.is_down.load(Ordering::Relaxed) {
                true => Err(service::Error::unavailable("down")),
                false => Ok(Json(serde_json::json!({"currency": "EUR", "prices": []}))),
            }
        }
        /// Every upload exists, except [`MISSING_IMAGE`].
        async fn image(uri: axum::http::Uri) -> axum::response::Response {
            use axum::response::IntoResponse;
            match uri.path() == MISSING_IMAGE {
                true => service::Error::not_found("picture_not_found", "picture not found").into_response(),
                false => ([("content-type", "image/png"), ("etag", "\"1\"")], "an image").into_response(),
            }
        }
        let store = serde_json::json!([{"id": STORE, "name": "Store", "sells_online": true, "is_default": true}]);
        let locations = get(move || std::future::ready(Json(store.clone())));
        let router = Router::new()
            .route("/products/batch", get(batch))
            .route("/locations", locations)
            .route("/pictures/{file}", get(image))
            .route("/prices/lookup", post(prices))
            .route("/memberships/{id}", get(async || Json(serde_json::json!({"show_net_prices": false}))))
            .with_state(self.clone());
        format!("http://{}", listen(router).await)
    }
}

/// An upload that the products service lacks.
pub const MISSING_IMAGE: &str = "/pictures/fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0.png";

/// The only location of the products service.
pub const STORE: domain::LocationId = domain::LocationId(uuid::Uuid::max());

pub async fn listen(router: Router) -> SocketAddr {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("bound");
    tokio::spawn(async move { axum::serve(listener, router).await.expect("serve") });
    address
}

pub struct Shop {
    pub testbed: TestDatabase,
    pub database: Database,
    pub carts: Arc<Carts>,
    pub pricing: Arc<Pricing>,
    pub discounts: Arc<Discounts>,
    pub catalogue: OtherCatalogue,
    pub keys: TokenKeys,
    pub transport: Transport,
    running: CancellationToken,
}

impl Drop for Shop {
    fn drop(&mut self) {
        self.running.cancel();
    }
}

impl Shop {
    pub async fn open() -> Shop {
        Shop::open_with(default_config()).await
    }

    /// The stored settings, as a process with these `defaults` serves them.
    pub async fn settings(&self, defaults: shop_settings::Shop) -> Arc<content::ShopSettings> {
        let products = products_client::ProductsClient::http(&OtherCatalogue::default().serve().await).expect("a URL");
        content::ShopSettings::new(self.database.clone(), defaults.clone(), defaults.into(), Arc::new(products))
    }

    /// Starts the service with its relay and consumers.
    pub async fn open_with(config: CartConfig) -> Shop {
        let testbed = TestDatabase::reused(&[cart::migrations().expect("well-formed")]).await;
        let database = testbed.database(cart::SERVICE, cart::SCHEMA);
        let catalogue = OtherCatalogue::default();
        let products = products_client::ProductsClient::http(&catalogue.serve().await).expect("a URL");
        let keys = TokenKeys::new("a secret of at least thirty-two bytes", None).expect("long enough");
        let carts = Carts::new(database.clone(), Arc::new(products), keys.clone(), config);
        let transport = testbed.transport(&database);
        let running = CancellationToken::new();
        tokio::spawn(Relay::new(cart::SERVICE, database.clone(), transport.clone()).run(running.clone()));
        for consumer in cart::consumers(&carts) {
            tokio::spawn(consumer.run(transport.clone(), running.clone()));
        }

        let (pricing, discounts) = (carts.pricing.clone(), carts.pricing.discounts.clone());
        Shop { testbed, database, carts, pricing, discounts, catalogue, keys, transport, running }
    }

    /// Returns a client that calls the service in this process.
    pub fn client(&self) -> cart_client::CartClient {
        cart::api(Arc::clone(&self.carts)).client()
    }

    /// Serves the same service over HTTP and returns a client.
    pub async fn over_http(&self) -> cart_client::CartClient {
        let router = cart::api(Arc::clone(&self.carts)).into_router();
        let address = listen(app(router, AppConfig::new(cart::SERVICE, self.keys.clone()))).await;
        cart_client::CartClient::http(&format!("http://{address}")).expect("a URL")
    }

    pub fn anonymous(&self) -> Caller {
        Caller::anonymous(CorrelationId::new())
    }

    pub fn shopper(&self) -> Caller {
        self.someone(Role::User)
    }

    pub fn someone(&self, role: Role) -> Caller {
        let claims = Claims::new(UserId::new(), "ada@example.com", "ada", role);
        let token = self.keys.sign(&claims).expect("signs");
        self.anonymous().with_token(&self.keys, token.reveal()).expect("valid")
    }

    /// Adds a product to the read model by publishing its event.
    pub async fn product(&self, price: &str) -> ProductId {
        let product_id = ProductId::new();
        self.deliver_event(&created(product_id, price), 1).await;
        product_id
    }

    /// Delivers an event from another service twice, as a broker may, and waits until it is applied.
    pub async fn deliver_event<E: Event>(&self, event: &E, version: i64) {
        self.deliver_events(vec![Draft::new(event, version, CorrelationId::new(), "elsewhere")]).await;
    }

    /// Delivers several events at once, each twice.
    pub async fn deliver_events(&self, drafts: Vec<Draft>) {
        self.testbed.enqueue(drafts.iter().rev()).await;
        // The duplicate goes through the cart's own outbox, which wakes the consumers.
        let record = self.database.write(move |tx| Box::pin(async move { outbox::record(tx, &drafts).await }));
        record.await.expect("recorded");
        self.wait_until_idle().await;
    }

    pub async fn wait_until_idle(&self) {
        testkit::drain_until_idle(&self.testbed, &self.transport, &[cart::SERVICE], SOON).await;
    }

    /// Creates a cart with `quantity` units of one product.
    pub async fn cart_with(&self, caller: &Caller, product_id: ProductId, quantity: i32) -> Cart {
        self.carts
            .add_item(caller, AddItem { cart_id: None, product_id, quantity, metadata: Vec::new() })
            .await
            .expect("added")
    }

    pub async fn get(&self, caller: &Caller, cart_id: CartId) -> Cart {
        self.carts.get(caller, cart_id).await.expect("readable")
    }

    /// Runs a query that returns one number in the cart's schema.
    pub async fn number(&self, sql: &str) -> i64 {
        let db = self.database.read().await.expect("connected");
        db.query_one(sql, &[]).await.expect("a response").get(0)
    }

    /// Counts the recorded events of this type.
    pub async fn recorded(&self, event_type: &str) -> i64 {
        let db = self.database.read().await.expect("connected");
        let sql = "SELECT count(*) FROM events WHERE event_type = $1";
        db.query_one(sql, &[&event_type]).await.expect("a response").get(0)
    }

    /// Returns the latest event of this type.
    pub async fn latest<E: Event>(&self) -> (events::Envelope, E) {
        let db = self.database.read().await.expect("connected");
        let sql = "SELECT envelope::text FROM events WHERE event_type = $1 ORDER BY event_id DESC LIMIT 1";
        let text: String = db.query_one(sql, &[&E::TYPE]).await.expect("recorded").get(0);
        let envelope = events::Envelope::parse(text.as_bytes()).expect("an envelope");
        let payload = envelope.decode().expect("readable");
        (envelope, payload)
    }
}

pub fn eur(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).expect("an amount")
}

pub fn created(product_id: ProductId, price: &str) -> ProductCreated {
    ProductCreated {
        product_id,
        sku: format!("SKU-{product_id}"),
        name: "Morning Coffee".to_owned(),
        price: eur(price),
        category_id: None,
        image_url: None,
        draft: false,
        supplier_id: None,
        group_id: Some(domain::ProductGroupId(product_id.0)),
        other_category_ids: Vec::new(),
        tax_class: None,
        shipping_class: None,
        weight_grams: None,
        needs_no_shipping: false,
        rules: Default::default(),
    }
}

pub fn checkout() -> CheckoutCart {
    CheckoutCart {
        gift_cards: Vec::new(),
        minimum_charges: Vec::new(),
        vat_id: None,
        payment_method: "pm_card_visa".to_owned(),
        billing_address: None,
        shipping_address: Address {
            full_name: "Ada Lovelace".to_owned(),
            company: None,
            line1: "St James's Square 12".to_owned(),
            line2: None,
            city: "London".to_owned(),
            region_code: None,
            postal_code: "SW1Y 4JH".to_owned(),
            country_code: "gb".to_owned(),
            phone: None,
        },
        expected_total: None,
        language: None,
        terms_version: None,
        note: None,
        newsletter_consent: false,
        download_consent: false,
        shipping_method_id: None,
    }
}

/// Sets a line's quantity, and nothing else.
pub fn set(quantity: i32) -> UpdateItem {
    UpdateItem { quantity, take_present_price: false }
}

pub fn with_key(caller: &Caller, key: &str) -> Caller {
    caller.with_idempotency_key(Some(IdempotencyKey::new(key).expect("a key")))
}

/// Returns the error code of a failed call.
pub fn refusal<T: std::fmt::Debug>(result: Result<T, Error>) -> String {
    result.expect_err("refused").code.into_owned()
}

/// The configuration of a shop whose merchant has set nothing.
pub fn default_config() -> CartConfig {
    CartConfig::new(shop_settings::Shop::default().into())
}
