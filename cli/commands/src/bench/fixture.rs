//! Benchmark fixtures: the users and products that the scenarios use.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use domain::{Currency, Money};
use products_client::{CreateProduct, ProductsApi};
use servers::Progress;
use service::{Caller, Claims, Role};
use tokio::task::JoinSet;
use users_client::Secret;

use super::shop::Shop;
use crate::error::Result;
use crate::wire;

const USERS: usize = 1_000;
const PRODUCTS: usize = 1_000;
/// Initial stock, high enough that no run sells out.
pub const STOCK: i32 = 1_000_000;
/// Number of products created concurrently.
const WORKERS: usize = 8;
/// A preloaded shop has one user and one product per order, up to this limit. Must match `growth/begin.sql`.
const MOST_GROWN: u32 = 1_000_000;
/// Samples users (and below, products) from across a preloaded table; `$1` is its row count.
const SOME_USERS: &str = "
    SELECT id, email, username FROM users.users TABLESAMPLE SYSTEM (least(100, 100 * 20000 / $1::float8)::real)
    ORDER BY random() LIMIT 1000";
const SOME_PRODUCTS: &str = "
    SELECT id, round(price, 2)::text AS price
    FROM catalog.products TABLESAMPLE SYSTEM (least(100, 100 * 200000 / $1::float8)::real)
    ORDER BY random() LIMIT 20000";

/// A registered user.
pub struct Buyer {
    /// Login email address.
    pub email: String,
    /// Their bearer token.
    pub token: String,
}

/// A product.
pub struct Product {
    /// Its id.
    pub id: String,
    /// Price in euros, formatted as the API returns it.
    pub price: String,
}

/// The users and products of a benchmark shop.
pub struct Fixture {
    /// Registered users.
    pub buyers: Vec<Buyer>,
    /// Password shared by all users.
    pub password: String,
    /// Products on sale.
    pub wares: Vec<Product>,
    next: AtomicUsize,
}

impl Fixture {
    /// Registers the users and creates the products.
    pub async fn open(shop: &Shop, progress: &Progress) -> Result<Arc<Fixture>> {
        progress.step(format!("registering {USERS} users"));
        let password = uuid::Uuid::new_v4().to_string();
        let accounts = wire::bulk_register(&shop.settings, USERS, Secret::new(password.clone())).await?;
        let buyers = accounts.into_iter().map(|account| Buyer { email: account.email, token: account.token }).collect();
        progress.step(format!("creating {PRODUCTS} products"));
        let wares = make_products(shop).await?;
        Ok(Arc::new(Fixture { buyers, password, wares, next: AtomicUsize::new(0) }))
    }

    /// Samples users and products from a shop preloaded with `orders` orders. The users have tokens but no known
    /// password.
    pub async fn of_grown(shop: &Shop, orders: u32) -> Result<Arc<Fixture>> {
        let owner = shop.owner().await?;
        let size = f64::from(orders.min(MOST_GROWN));
        let users = owner.query(SOME_USERS, &[&size]).await?;
        let products = owner.query(SOME_PRODUCTS, &[&size]).await?;
        let keys = shop.settings.keys()?;
        let buyer = |row: &tokio_postgres::Row| {
            let email: String = row.get("email");
            let claims = Claims::new(row.get("id"), &email, row.get::<_, &str>("username"), Role::User);
            let token = keys.sign(&claims)?.reveal().to_owned();
            Ok(Buyer { email, token })
        };
        let ware = |row: &tokio_postgres::Row| Product {
            id: row.get::<_, uuid::Uuid>("id").to_string(),
            price: row.get("price"),
        };
        Ok(Arc::new(Fixture {
            buyers: users.iter().map(buyer).collect::<Result<_>>()?,
            password: String::new(),
            wares: products.iter().map(ware).collect(),
            next: AtomicUsize::new(0),
        }))
    }

    /// Returns products round-robin, so that no row is hotter than another.
    pub fn next_product(&self) -> &Product {
        &self.wares[self.next.fetch_add(1, Ordering::Relaxed) % self.wares.len()]
    }

    /// Returns users round-robin.
    pub fn next_buyer(&self) -> &Buyer {
        &self.buyers[self.next.fetch_add(1, Ordering::Relaxed) % self.buyers.len()]
    }
}

/// Creates a separate product with the given stock.
pub async fn make_product(shop: &Shop, stock: u32) -> Result<Product> {
    let sku = format!("FLASH-{}", uuid::Uuid::new_v4().simple());
    let wanted = CreateProduct { sku, stock_quantity: stock.cast_signed(), ..product(0)? };
    Ok(Supplier::new(shop)?.bring(wanted).await?)
}

/// Returns the bearer token of an admin who has no account.
pub fn admin_token(shop: &Shop) -> Result<String> {
    let claims = Claims::new(domain::UserId::new(), "bench@prost.example", "bench", Role::Admin);
    Ok(shop.settings.keys()?.sign(&claims)?.reveal().to_owned())
}

async fn make_products(shop: &Shop) -> Result<Vec<Product>> {
    let supplier = Supplier::new(shop)?;
    let mut workers = JoinSet::new();
    for worker in 0..WORKERS {
        let supplier = supplier.clone();
        workers.spawn(async move {
            let mut made = Vec::new();
            for number in (worker..PRODUCTS).step_by(WORKERS) {
                made.push(supplier.bring(product(number)?).await?);
            }
            Ok::<_, service::Error>(made)
        });
    }
    let mut wares = Vec::with_capacity(PRODUCTS);
    for made in workers.join_all().await {
        wares.extend(made?);
    }
    Ok(wares)
}

/// Creates products through the products service's REST API, as an admin.
#[derive(Clone)]
struct Supplier {
    products: Arc<products_client::ProductsClient>,
    admin: Caller,
}

impl Supplier {
    fn new(shop: &Shop) -> Result<Supplier> {
        let keys = shop.settings.keys()?;
        let admin = Caller::anonymous(domain::CorrelationId::new()).with_token(&keys, &admin_token(shop)?)?;
        let products = Arc::new(products_client::ProductsClient::http(&shop.products_url).map_err(wire::Error::from)?);
        Ok(Supplier { products, admin })
    }

    async fn bring(&self, wanted: CreateProduct) -> Result<Product, service::Error> {
        let made = self.products.create_product(&self.admin, wanted).await?;
        Ok(Product { id: made.id.to_string(), price: made.price.amount() })
    }
}

fn product(number: usize) -> Result<CreateProduct, service::Error> {
    let price = Money::from_minor(199 + 10 * number as i64, Currency::EUR).map_err(service::Error::internal)?;
    Ok(CreateProduct {
        description: Some("Made for the load test.".to_owned()),
        stock_quantity: STOCK,
        image_url: Some(format!("/images/bench-{number}.svg")),
        ..CreateProduct::new(format!("Bench product {number}"), format!("BENCH-{number:05}"), price)
    })
}
