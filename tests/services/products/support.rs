//! Test fixtures: a products service with its own database, and simulated orders.

use std::sync::Arc;
use std::time::{Duration, Instant};

use cache::Backend;
use database::{Database, outbox};
use domain::{CartId, CorrelationId, Currency, Money, OrderId, OrderLine, ProductId, UserId};
use events::{Draft, Event, OrderConfirmed, OrderDeleted, OrderPlaced, ReleaseRequested};
use messaging::{Relay, Transport};
use products::{Products, ProductsConfig};
use products_client::{
    CreateProduct, Precondition, Product, ProductFilter, ProductSort, ProductsApi, StockAdjustment, UpdateProduct,
};
use service::{Caller, Claims, Error, PageQuery, Role, TokenKeys};
use testkit::{TestDatabase, drain_until_idle, foundation_with};
use tokio_postgres::Client;
use tokio_util::sync::CancellationToken;

/// Timeout for anything that a test waits for.
pub const SOON: Duration = Duration::from_secs(20);

pub struct Shop {
    pub db: TestDatabase,
    pub owner: Client,
    pub products: Arc<Products>,
    pub orders: Database,
    pub admin: Caller,
    pub anyone: Caller,
    pub keys: TokenKeys,
    /// The service's cache backend; see [`cache_of_run`].
    pub cache: Backend,
    transport: Option<Transport>,
    pub shutdown: CancellationToken,
}

impl Shop {
    /// Starts a service without consumers.
    pub async fn without_consumers() -> Shop {
        Shop::with(default_config()).await
    }

    pub async fn with(config: ProductsConfig) -> Shop {
        let deploy = [products::migrations().unwrap(), foundation_with("orders", "orders", "")];
        let db = TestDatabase::reused(&deploy).await;
        let database = db.database(products::SERVICE, products::SCHEMA);
        let keys = TokenKeys::new("a secret of the tests, 32 bytes or more", None).unwrap();
        let cache = cache_of_run(&database).await;
        Shop {
            owner: db.owner().await,
            products: Products::with_cache(database, config, cache.clone()),
            orders: db.database("orders", "orders"),
            admin: caller(&keys, Role::Admin),
            anyone: Caller::anonymous(CorrelationId::new()),
            keys,
            transport: None,
            shutdown: CancellationToken::new(),
            db,
            cache,
        }
    }

    /// Starts another instance on the same database, with its own pool and cache.
    pub async fn another(&self, cache: Backend) -> Arc<Products> {
        let database = self.db.database(products::SERVICE, products::SCHEMA);
        let config = default_config();
        Products::with_cache(database, config, cache)
    }

    /// A service whose consumers run, `replicas` of each.
    pub async fn with_consumers(replicas: usize) -> Shop {
        let mut shop = Shop::without_consumers().await;
        shop.listen(replicas);
        shop
    }

    pub fn listen(&mut self, replicas: usize) {
        let transport = self.db.transport(&self.orders);
        tokio::spawn(Relay::new("orders", self.orders.clone(), transport.clone()).run(self.shutdown.clone()));
        self.transport = Some(transport);
        for _ in 0..replicas {
            let database = self.db.database(products::SERVICE, products::SCHEMA);
            let transport = self.db.transport(&database);
            let relay = Relay::new(products::SERVICE, database.clone(), transport.clone());
            tokio::spawn(relay.run(self.shutdown.clone()));
            // One process: its consumers and its readers share the versions.
            let replica = Products::with_cache(database, default_config(), self.cache.clone());
            for consumer in products::consumers(&replica) {
                tokio::spawn(consumer.run(transport.clone(), self.shutdown.clone()));
            }
        }
    }

    pub async fn settle(&self) {
        drain_until_idle(&self.db, self.transport.as_ref().unwrap(), &["products"], SOON).await;
    }

    /// Counts the service's dead letters.
    pub async fn dead_letters(&self) -> i64 {
        let depths = self.transport.as_ref().unwrap().depths().await.unwrap();
        depths.iter().filter(|depth| depth.service == products::SERVICE).map(|depth| depth.dead).sum()
    }

    pub async fn product(&self, sku: &str, stock_quantity: i32) -> Product {
        self.products.create_product(&self.admin, new_product(sku, stock_quantity)).await.unwrap()
    }

    pub async fn create(&self, new: CreateProduct) -> Product {
        self.products.create_product(&self.admin, new).await.unwrap()
    }

    pub async fn update(&self, id: ProductId, change: UpdateProduct) -> Result<Product, Error> {
        self.products.update_product(&self.admin, id, Precondition::Exists, change).await
    }

    /// The names on the first page of a list, as a shopper sees it.
    pub async fn listed(&self, filter: &ProductFilter) -> Vec<String> {
        let filter = ProductFilter { sort: filter.sort.or(Some(ProductSort::Name)), ..filter.clone() };
        let page = self.products.products(&self.anyone, &filter, &PageQuery::default()).await.unwrap();
        page.items.into_iter().map(|product| product.name).collect()
    }

    pub async fn stock_of(&self, id: ProductId) -> Stock {
        let sql = "SELECT (SELECT stock_quantity::bigint FROM catalog.products WHERE id = $1) AS available,
            (SELECT coalesce(sum(change), 0)::bigint FROM catalog.inventory_history WHERE product_id = $1) AS received,
            coalesce(sum(quantity - restocked) FILTER (WHERE status = 'held'), 0)::bigint AS held,
            coalesce(sum(quantity - restocked) FILTER (WHERE status = 'committed'), 0)::bigint
                + coalesce((SELECT quantity FROM catalog.past_sales WHERE product_id = $1), 0) AS sold
            FROM catalog.inventory_reservations WHERE product_id = $1";
        let row = self.owner.query_one(sql, &[&id]).await.unwrap();
        let stock = Stock { available: row.get("available"), held: row.get("held"), sold: row.get("sold") };
        let received: i64 = row.get("received");
        assert_eq!(stock.available + stock.held + stock.sold, received, "{stock:?}");
        stock
    }

    /// Returns the events of this type that the service recorded, oldest first.
    pub async fn published<E: Event>(&self) -> Vec<E> {
        let sql = "SELECT envelope::text AS envelope FROM catalog.events WHERE event_type = $1 ORDER BY event_id";
        let rows = self.owner.query(sql, &[&E::TYPE]).await.unwrap();
        let envelope = |text: String| events::Envelope::parse(text.as_bytes()).unwrap();
        rows.iter().map(|row| envelope(row.get("envelope")).decode::<E>().unwrap()).collect()
    }

    /// Publishes order events in one transaction.
    pub async fn publish(&self, drafts: Vec<Draft>) {
        let record = self.orders.write(move |tx| Box::pin(async move { outbox::record(tx, &drafts).await }));
        record.await.map_err(|error: database::Error| error).unwrap();
    }

    pub async fn adjust(&self, id: ProductId, by: i32) -> Result<i32, Error> {
        let adjusted = self.products.adjust_stock(&self.admin, id, StockAdjustment::adjust(by, "a test")).await;
        adjusted.map(|entry| entry.stock_quantity)
    }
}

/// By default the in-process cache is trusted, as for a single writer. `PRODUCTS_TEST_CACHE=redis` runs the whole suite
/// with Redis, `=none` without a cache.
async fn cache_of_run(database: &Database) -> Backend {
    match std::env::var("PRODUCTS_TEST_CACHE").as_deref() {
        Ok("redis") => products::redis_cache(database, &testkit::redis_url().await).await.unwrap(),
        Ok("none") => Backend::in_process(),
        _ => trusted(),
    }
}

/// Returns an in-process cache that is trusted, as if this process were the only writer.
pub fn trusted() -> Backend {
    let backend = Backend::in_process();
    backend.trust_for(Instant::now(), Duration::from_secs(3600));
    backend
}

impl Drop for Shop {
    fn drop(&mut self) {
        self.shutdown.cancel();
    }
}

#[derive(Debug, PartialEq, Eq, Clone, Copy)]
pub struct Stock {
    pub available: i64,
    pub held: i64,
    pub sold: i64,
}

pub fn stock(available: i64, held: i64, sold: i64) -> Stock {
    Stock { available, held, sold }
}

pub fn caller(keys: &TokenKeys, role: Role) -> Caller {
    let token = keys.sign(&Claims::new(UserId::new(), "ann@example.com", "ann", role)).unwrap();
    Caller::anonymous(CorrelationId::new()).with_token(keys, token.reveal()).unwrap()
}

/// A grey JPEG.
pub fn jpeg(width: u32, height: u32, shade: u8) -> Vec<u8> {
    let mut bytes = std::io::Cursor::new(Vec::new());
    let image = image::GrayImage::from_pixel(width, height, image::Luma([shade]));
    image.write_to(&mut bytes, image::ImageFormat::Jpeg).unwrap();
    bytes.into_inner()
}

pub fn euros(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

pub fn new_product(sku: &str, stock_quantity: i32) -> CreateProduct {
    CreateProduct { stock_quantity, ..CreateProduct::new(format!("Product {sku}"), sku, euros("5.00")) }
}

/// A simulated order, which builds the events that the orders service would publish.
#[derive(Debug, Clone, Copy)]
pub struct Order {
    pub id: OrderId,
    pub cart_id: CartId,
    pub user_id: UserId,
    pub correlation_id: CorrelationId,
}

impl Order {
    pub fn new() -> Order {
        Order {
            id: OrderId::new(),
            cart_id: CartId::new(),
            user_id: UserId::new(),
            correlation_id: CorrelationId::new(),
        }
    }

    pub fn placed(&self, lines: &[(&Product, u32)]) -> Draft {
        self.placed_in(domain::Market::default(), lines)
    }

    pub fn placed_in(&self, market: domain::Market, lines: &[(&Product, u32)]) -> Draft {
        let line = |(product, quantity): &(&Product, u32)| OrderLine {
            product_id: product.id,
            line_key: None,
            name: product.name.clone(),
            sku: Some(product.sku.clone()),
            quantity: *quantity,
            unit_price: product.price,
            compare_at_price: None,
            discount: None,
            download: false,
            final_sale: false,
            by_staff: None,
            inputs: Vec::new(),
        };
        self.draft(&OrderPlaced {
            order_id: self.id,
            user_id: self.user_id,
            cart_id: self.cart_id,
            statuses: Vec::new(),
            lines: lines.iter().map(line).collect(),
            total: euros("0.00"),
            payment_wait_s: None,
            market,
        })
    }

    pub fn confirmed(&self) -> Draft {
        self.draft(&OrderConfirmed {
            order_id: self.id,
            user_id: self.user_id,
            cart_id: self.cart_id,
            statuses: Vec::new(),
            lines: Vec::new(),
            total: euros("0.00"),
            discounts: Vec::new(),
            test: false,
        })
    }

    pub fn release(&self) -> Draft {
        self.release_except(Vec::new())
    }

    pub fn release_except(&self, written_off: Vec<domain::StockLine>) -> Draft {
        self.draft(&ReleaseRequested {
            written_off,
            order_id: self.id,
            user_id: self.user_id,
            cart_id: self.cart_id,
            statuses: Vec::new(),
        })
    }

    pub fn restock(&self, product: &Product, total: u32) -> Draft {
        let lines = vec![domain::StockLine { product_id: product.id, quantity: total }];
        self.draft(&events::RestockRequested { order_id: self.id, lines, written_off: Vec::new(), units: None })
    }

    pub fn write_off(&self, product: &Product, total: u32) -> Draft {
        let written_off = vec![domain::StockLine { product_id: product.id, quantity: total }];
        self.draft(&events::RestockRequested { order_id: self.id, lines: Vec::new(), written_off, units: None })
    }

    pub fn deleted_shipped(&self) -> Draft {
        self.draft(&OrderDeleted { order_id: self.id, was_shipped: true })
    }

    pub fn deleted_compensated(&self) -> Draft {
        self.draft(&OrderDeleted { order_id: self.id, was_shipped: false })
    }

    fn draft<E: Event>(&self, event: &E) -> Draft {
        Draft::new(event, 1, self.correlation_id, "orders")
    }
}

/// The configuration of a shop whose merchant has set nothing.
pub fn default_config() -> ProductsConfig {
    ProductsConfig::new(shop_settings::Shop::default().into())
}
