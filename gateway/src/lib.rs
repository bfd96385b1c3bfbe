//! The gateway: one GraphQL API for all services, which it calls only through their clients.
//!
//! Each domain has a module with its types, queries and mutations. [`router`] returns the HTTP routes. The gateway
//! makes no business decisions, and each service verifies the forwarded caller itself.

mod address;
mod after_sale;
mod api_keys;
mod assets;
mod books;
mod cart;
mod clients;
mod connections;
mod demo;
mod destinations;
mod discounts;
mod document;
mod errors;
mod execution;
mod fulfillments;
mod graphiql;
mod hosted_payments;
mod http;
mod imports;
mod invoices;
mod live;
mod loaders;
mod metadata;
mod openapi;
mod operations;
mod order_notes;
mod orders;
mod pages;
mod permissions;
mod persisted;
mod pictures;
mod prices;
mod products;
mod quotes;
mod refunds;
mod reports;
mod response_cache;
mod returns;
mod scalars;
mod schema;
mod scope;
mod session;
mod setup;
mod shipping;
mod shop;
mod site;
mod spans;
mod staff;
mod stalled_refunds;
mod stripe_webhook;
mod subscription;
mod sync;
mod tax_report;
mod taxes;
mod test_payments;
#[cfg(test)]
mod tests_support;
mod totp;
mod users;
mod webhooks;
mod websocket;
mod withdrawals;

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::http::header::{CONTENT_TYPE, HeaderValue};
use axum::middleware::from_fn_with_state;
use axum::routing::{get, post, put};
use service::{ConcurrencyLimiter, Shutdown, TokenKeys};
use shop_settings::CurrentShop;
use tokio::sync::Semaphore;

pub use clients::{Clients, Operated};
pub use demo::{Demo, DemoLogin, SendPoison, poison_over};
pub use document::{DocumentLimits, Documents};
pub use execution::ResponseLimits;
pub use live::{TapSource, tap_source};
pub use openapi::openapi;
pub use schema::sdl;
pub use websocket::WebSocketLimits;

use api_keys::exchange::{KeyExchange, accept_keys};
use execution::Executor;
use live::LiveOrders;
use persisted::PersistedQueries;
use response_cache::ResponseCache;

/// The service's name in logs, metrics and configuration.
pub const SERVICE: &str = "gateway";

/// The default complexity limit of an operation.
pub const MAX_COMPLEXITY: usize = 20_000;

/// The gateway's configuration.
#[derive(Clone)]
pub struct GatewayConfig {
    /// The shop settings.
    pub shop: CurrentShop,
    /// Verifies tokens that come over WebSockets.
    pub keys: TokenKeys,
    /// Origins other than the gateway's own that may open WebSockets (`CORS_ALLOWED_ORIGINS`).
    pub allowed_origins: Vec<HeaderValue>,
    /// Limits on GraphQL documents.
    pub document: DocumentLimits,
    /// Maximum estimated cost of an operation, checked before it runs. Each field costs 1, multiplied by `first` in a
    /// connection and by the typical length in other lists.
    pub max_complexity: usize,
    /// Limits on a response, checked while it is built.
    pub response: ResponseLimits,
    /// Limits on WebSockets.
    pub websocket: WebSocketLimits,
    /// The demo features; `None` unless the shop has demo data.
    pub demo: Option<Arc<Demo>>,
    /// Maximum age of an entry in the response cache; 1 second by default.
    pub response_cache_max_age: Duration,
    /// How long the order event tap stays open after the last subscription ends; 30 seconds by default.
    pub tap_linger: Duration,
    /// The storefront's public URL (`SHOP_URL`). Without it, absolute URLs use the request's `Host`.
    pub shop_url: Option<String>,
}

impl GatewayConfig {
    /// Returns the default configuration: standard limits, and no additional origins.
    pub fn new(keys: TokenKeys) -> Self {
        Self {
            shop: CurrentShop::default(),
            keys,
            allowed_origins: Vec::new(),
            document: DocumentLimits::default(),
            max_complexity: MAX_COMPLEXITY,
            response: ResponseLimits::default(),
            websocket: WebSocketLimits::default(),
            demo: None,
            response_cache_max_age: response_cache::MAX_AGE,
            tap_linger: Duration::from_secs(30),
            shop_url: None,
        }
    }
}

/// The gateway's shared state: schema, service clients, caches and subscriptions.
pub struct Gateway {
    clients: Arc<Clients>,
    config: GatewayConfig,
    key_exchange: KeyExchange,
    executor: Executor,
    documents: Documents,
    persisted: PersistedQueries,
    response_cache: ResponseCache,
    site: site::Site,
    live: LiveOrders,
    book_downloads: Arc<Semaphore>,
    places: ConcurrencyLimiter,
    shutdown: Shutdown,
}

impl Gateway {
    /// Creates a gateway. `tap` is opened while any order has a subscriber. Subscriptions and WebSockets end on
    /// `shutdown`.
    pub fn new(clients: Clients, tap: TapSource, config: GatewayConfig, shutdown: Shutdown) -> Arc<Gateway> {
        Arc::new(Gateway {
            key_exchange: KeyExchange::new(clients.users.clone(), config.keys.clone()),
            clients: Arc::new(clients),
            executor: Executor::new(&config),
            persisted: PersistedQueries::default(),
            documents: Documents::new(config.document.clone()),
            response_cache: ResponseCache::new(config.response_cache_max_age),
            site: site::Site::new(config.response_cache_max_age),
            live: LiveOrders::new(tap, config.tap_linger, shutdown.clone()),
            book_downloads: Arc::new(Semaphore::new(books::downloads::MAX_DOWNLOADS)),
            places: ConcurrencyLimiter::new(config.websocket.max_connections),
            config,
            shutdown,
        })
    }
}

/// Returns the gateway's routes. The caller must wrap them in [`service::server::app`] and add the routes that all
/// services share.
pub fn router(gateway: Arc<Gateway>) -> Router {
    let sdl: axum::body::Bytes = sdl().into();
    let schema = async move || ([(CONTENT_TYPE, "text/plain; charset=utf-8")], sdl);
    let events = async || ([(CONTENT_TYPE, "application/json")], asyncapi::DOCUMENT);
    Router::new()
        .route("/graphql", get(http::get).post(http::post))
        .route("/graphiql", get(graphiql::page))
        .route("/graphiql/", get(graphiql::page))
        .route("/graphiql/{*file}", get(graphiql::asset))
        .route("/downloads/invoices/{file}", get(invoices::download))
        .route("/images/{file}", get(pictures::of_demo))
        .route("/pictures", post(pictures::upload))
        .route("/pictures/{file}", get(pictures::uploaded))
        .route("/imports/{id}/chunks/{number}", put(imports::upload_chunk))
        .route("/downloads/books/{file}", get(books::downloads::file))
        .route("/tax-rate-imports", post(taxes::import_file))
        .route("/schema.graphql", get(schema))
        .route("/test-payments/{token}", get(test_payments::show).post(test_payments::submit))
        .route("/webhooks/stripe", post(stripe_webhook::stripe))
        .route("/asyncapi.json", get(events))
        .route("/robots.txt", get(site::robots))
        .route("/sitemap.xml", get(site::sitemap_file))
        .route("/feeds/google.xml", get(site::google_feed))
        .fallback(site::page_or_file)
        .layer(from_fn_with_state(gateway.clone(), accept_keys))
        .with_state(gateway)
}
